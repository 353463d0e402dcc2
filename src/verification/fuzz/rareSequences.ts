/**
 * Sequences that produce rare messages: a lost answer to a re-registration, a scheduler takeover, a reservation that
 * never reached its agent, tasks that return when their framework has forgotten them.
 * `step(rng, [minMs, maxMs], action, keys)` is one action of the fuzzer after a random delay, with its fixed arguments.
 * The fuzzer draws the missing arguments. Reordering any calls with `rng` changes the scenario that a seed generates.
 */
import { nextInt } from '#base/rng.ts'
import type { FrameworkDocument, ScenarioDocument } from '#model/scenario/document.ts'
import { frameworkIdsOfKind } from './actions.ts'
import { chance, pick, weighted } from './cluster.ts'
import { forFramework, step, type Step, type Sequence, NOW } from './sequence.ts'

/** Frameworks that use the v0 driver. */
function v0Frameworks(document: ScenarioDocument): readonly FrameworkDocument[] {
  return document.frameworks.filter((framework) => framework.kind !== 'batch' || framework.api !== 'v1')
}

/** A new master's first answer is lost, so the driver retries a registration that the master has already accepted. */
const lostRegistration: Sequence = (rng, document) => {
  const marathons = frameworkIdsOfKind(document, 'marathon')
  const framework =
    chance(rng, 70) && marathons.length > 0 ? pick(rng, marathons) : pick(rng, v0Frameworks(document))?.id
  if (framework === undefined) return []
  const answer = { from: 'master', to: `driver:${framework}`, name: 'FrameworkRegisteredMessage' }
  const count = nextInt(rng, 1, 2)
  return [
    step(rng, [0, 4000], 'crashMaster'),
    step(rng, NOW, 'loseNext', { ...answer, count }),
    step(rng, [200, 4000], 'restartMaster'),
  ]
}

/** A second scheduler instance registers while the first runs: the first receives an error, aborts and unregisters. */
const takeover: Sequence = (rng, document) => {
  const framework = pick(rng, v0Frameworks(document))?.id
  return framework === undefined ? [] : [step(rng, NOW, 'restartScheduler', { framework, takeover: true })]
}

/** The agent never receives a reservation, so that master and agent disagree when it returns. */
const forgottenReservation: Sequence = (rng, document) => {
  const agent = pick(rng, document.agents).id
  return [
    step(rng, NOW, 'loseNext', { from: 'master', to: agent, name: 'ApplyOperationMessage', count: 1 }),
    step(rng, NOW, 'reserve', { agent, role: pick(rng, ['prod', 'dev']), resources: 'cpus:0.5' }),
    step(rng, [500, 3000], 'crashAgent', { agent }),
    step(rng, [500, 3000], 'restartAgent', { agent }),
  ]
}

/** Longest time in ms until the master removes a silent agent: the allowed timeouts, plus the wait for a ping. */
function unreachableAfterMs({ master }: ScenarioDocument): number {
  return (master?.agentPingTimeoutMs ?? 15_000) * ((master?.maxAgentPingTimeouts ?? 5) + 1)
}

/** Delays the first step; the others follow it as before. */
const delayedBy = (afterMs: number, steps: readonly Step[]) => steps.with(0, { ...(steps[0] as Step), afterMs })

/** Agents are removed and their instances forgotten; when they return, Marathon does not know their tasks. */
const unknownTasks: Sequence = (rng, document) => {
  const ids = frameworkIdsOfKind(document, 'marathon')
  const timeoutMs = unreachableAfterMs(document)
  if (ids.length === 0 || timeoutMs > 20_000) return [] // Too long for a fuzzed run.
  const framework = pick(rng, ids)
  const app = { id: '/lost', cmd: 'sleep 600', cpus: 0.1, mem: 32, instances: nextInt(rng, 1, 3) }
  const links = document.agents.map(({ id }) => ['master', id])
  const heals = links.map((between) => step(rng, NOW, 'healLink', { between }))
  const cuts = links.map((between) => step(rng, NOW, 'cutLink', { between }))
  const delayedCuts = delayedBy(nextInt(rng, 4000, 7000), cuts)
  const delayedHeals = delayedBy(nextInt(rng, timeoutMs, timeoutMs + 8000), heals)
  return [step(rng, NOW, 'submitApp', { framework, app }), ...delayedCuts, ...delayedHeals]
}

/** Two or three nearly simultaneous requests: a lock or too many deployments may get a later one refused. */
const simultaneousRequests = forFramework('marathon', (rng, framework) => {
  const app = { cmd: 'sleep 600', cpus: 0.1, mem: 32, portDefinitions: [{ port: 0 }, { port: 0 }] }
  const ids = ['/one', '/two', '/three'].slice(0, nextInt(rng, 2, 3))
  return ids.map((id) => step(rng, [0, 400], 'submitApp', { framework, app: { id, ...app } }))
})

/** Health checks over the network fail. */
const failingChecks = forFramework('marathon', (rng, framework) => {
  const timing = { intervalSeconds: 1, gracePeriodSeconds: 1, timeoutSeconds: 1 }
  const protocol = pick(rng, ['HTTP', 'TCP'])
  const healthChecks = [{ protocol, portIndex: 0, ...timing, maxConsecutiveFailures: pick(rng, [0, 2]) }]
  const app = { id: '/unwell', cmd: 'sleep 600', cpus: 0.1, mem: 32, healthChecks }
  const failures = Array.from({ length: 3 }, () => step(rng, [500, 3000], 'setHealth', { healthy: false }))
  const submit = step(rng, NOW, 'submitApp', { framework, app })
  const failureAfterLaunch = step(rng, [4000, 7000], 'setHealth', { healthy: false })
  return [submit, failureAfterLaunch, ...failures]
})

/** App fields that add a persistent volume. Marathon refuses them in the role `*`. */
const RESIDENT = {
  container: { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent: { size: 50 } }] },
}

/** Three changes of one app, with or without waiting in between. */
const manyChanges = forFramework('marathon', (rng, framework) => {
  const id = '/wish'
  const app = {
    id,
    cmd: pick(rng, ['sleep 600', 'sleep 2; exit 1']),
    cpus: 0.1,
    mem: 32,
    instances: nextInt(rng, 1, 3),
    ...(chance(rng, 40) ? RESIDENT : {}),
  }
  const change = (): Step => {
    const name = pick(rng, ['updateApp', 'scaleApp', 'scaleApp', 'restartApp', 'killTask'] as const)
    if (name === 'killTask')
      return step(rng, [1000, 4000], name, { framework, [pick(rng, ['scale', 'wipe'])]: chance(rng, 40) })
    const subject = name === 'updateApp' ? { id, cpus: pick(rng, [0.2, 0.3]) } : id
    return step(rng, [500, 5000], name, { framework, app: subject })
  }
  return [
    step(rng, NOW, 'submitApp', { framework, app }),
    { ...change(), afterMs: nextInt(rng, 3000, 6000) },
    change(),
    change(),
  ]
})

/** An app is submitted, followed by random requests to Marathon's REST API. */
const requests = forFramework('marathon', (rng, framework) => {
  const app = { id: '/web', cmd: 'sleep 600', cpus: 0.1, mem: 32 }
  const more = Array.from({ length: nextInt(rng, 4, 8) }, () => step(rng, [200, 2000], 'request', { framework }))
  return [step(rng, NOW, 'submitApp', { framework, app }), ...more]
})

/** A group is submitted, sometimes cancelled, and submitted again. */
const group = forFramework('marathon', (rng, framework) => {
  const cancelled = { framework, app: pick(rng, ['/shop/db', '/shop/cart']), force: chance(rng, 50) }
  return [
    step(rng, NOW, 'submitGroup', { framework }),
    ...(chance(rng, 60) ? [step(rng, [100, 4000], 'cancelDeployment', cancelled)] : []),
    step(rng, [500, 5000], 'submitGroup', { framework }),
  ]
})

/** One direction of a link is cut, and usually healed later. */
const oneWay: Sequence = (rng, document) => {
  const ends = [pick(rng, document.agents).id, 'master']
  const [from, to] = chance(rng, 50) ? ends : ends.toReversed()
  const heal = step(rng, [500, 9000], 'healLink', { between: ends })
  return [step(rng, NOW, 'cutOneWay', { from, to }), ...(chance(rng, 80) ? [heal] : [])]
}

/** The user answers an offer in place of the scheduler. */
const manualOfferAnswers: Sequence = (rng) => [step(rng, NOW, 'answerOffer'), step(rng, [500, 5000], 'answerOffer')]

/** Maintenance of a machine is scheduled, and then cancelled or carried out. */
const maintenance: Sequence = (rng, document) => {
  const agent = pick(rng, document.agents).id
  const scheduled = step(rng, NOW, 'scheduleMaintenance', { agent, startMs: 60_000 })
  if (chance(rng, 30)) return [scheduled, step(rng, [500, 6000], 'cancelMaintenance', { agent })]
  return [
    scheduled,
    step(rng, [500, 9000], 'startMaintenance', { agent }),
    step(rng, [500, 5000], 'stopMaintenance', { agent }),
    step(rng, [0, 3000], 'restartAgent', { agent }),
    // A second maintenance, now of an agent without tasks.
    step(rng, [500, 4000], 'scheduleMaintenance', { agent, startMs: 90_000 }),
  ]
}

/** One end of a connection with the master considers it closed. */
const halfOpen: Sequence = (rng, document) => {
  const peer = chance(rng, 50) ? pick(rng, document.agents).id : pick(rng, document.frameworks).id
  const [of, other] = chance(rng, 70) ? ['master', peer] : [peer, 'master']
  return [step(rng, NOW, 'closeConnection', { of, peer: other })]
}

export const RARE_SEQUENCES: readonly Sequence[] = [
  ...weighted(2, requests),
  ...weighted(2, group),
  oneWay,
  manualOfferAnswers,
  ...weighted(5, maintenance),
  halfOpen,
  ...weighted(2, lostRegistration),
  takeover,
  forgottenReservation,
  ...weighted(3, unknownTasks),
  simultaneousRequests,
  ...weighted(2, failingChecks),
  ...weighted(3, manyChanges),
]

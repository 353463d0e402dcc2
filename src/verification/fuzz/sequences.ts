/**
 * The fuzzer's sequences: single actions, or actions that have an effect only together, such as a crash and a restart.
 * A sequence draws its agent or framework at once; a step's other arguments are drawn when the run reaches the step.
 * `step(rng, [minMs, maxMs], action, keys)` is an action after a random delay; `keys` are its fixed arguments.
 */
import { nextInt, type RngState } from '#base/rng.ts'
import { ACTION_NAMES, type ActionName } from '#model/actions/actions.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Keys } from '#model/actions/chooser.ts'
import { chance, pick, weighted } from './cluster.ts'
import { extraSteps } from './extraSequences.ts'
import { RARE_SEQUENCES } from './rareSequences.ts'
import { forFramework, step, type Step, type Sequence, type TimedStep, NOW, withTimes } from './sequence.ts'

const SOON = [50, 3000] as const
const LATER = [1000, 9000] as const

function anAgent(rng: RngState, document: ScenarioDocument): Keys {
  return { agent: pick(rng, document.agents).id }
}

function aFramework(rng: RngState, document: ScenarioDocument): Keys {
  return { framework: pick(rng, document.frameworks).id }
}

/** Two actions on the same subject, such as a crash and a restart, a short or a long time apart. */
function twoSteps(first: ActionName, second: ActionName, subject: typeof anAgent = () => ({})): Sequence {
  return (rng, document) => {
    const keys = subject(rng, document)
    return [step(rng, NOW, first, keys), step(rng, chance(rng, 70) ? SOON : LATER, second, keys)]
  }
}

/** The answer to a returning scheduler is lost, and sometimes a second instance then takes over. */
const failover: Sequence = (rng, document) => {
  const { framework } = aFramework(rng, document) as { framework: string }
  const answers = ['FrameworkRegisteredMessage', 'SUBSCRIBED'] as const
  const lost = { from: 'master', to: `driver:${framework}`, name: pick(rng, answers), count: 1 }
  return [
    step(rng, NOW, 'crashScheduler', { framework }),
    step(rng, SOON, 'loseNext', lost),
    step(rng, NOW, 'restartScheduler', { framework, takeover: false }),
    ...(chance(rng, 30) ? [step(rng, SOON, 'restartScheduler', { framework, takeover: true })] : []),
  ]
}

const cutAndHeal: Sequence = (rng, document) => {
  const between = [pick(rng, document.agents).id, pick(rng, ['master', pick(rng, document.frameworks).id])]
  return [step(rng, NOW, 'cutLink', { between }), step(rng, chance(rng, 50) ? SOON : LATER, 'healLink', { between })]
}

/** All agents become unreachable and return about when the master removes them. */
const partitionAllAgents: Sequence = (rng, document) => {
  const all = document.agents.map(({ id }) => ['master', id])
  const heals = all.map((between) => step(rng, [3000, 9000], 'healLink', { between }))
  const cuts = all.map((between) => step(rng, NOW, 'cutLink', { between }))
  // The first heal keeps its long delay; the others follow it closely.
  return [...cuts, ...heals.map((heal, i) => (i === 0 ? heal : { ...heal, afterMs: nextInt(rng, 0, 500) }))]
}

/** An app is submitted, followed by one or two changes. Ids are drawn separately, so a change may name a missing app. */
const changedApp = forFramework('marathon', (rng, framework) => {
  const id = pick(rng, ['/web', '/db', '/shop/cart'])
  const deployments = ['updateApp', 'scaleApp', 'restartApp', ...weighted(2, 'destroyApp')] as const
  const changes = [...deployments, 'resetDelay', 'killTask', 'setHealth'] as const
  const followUps = Array.from({ length: nextInt(rng, 1, 2) }, (): Step => {
    const name = pick(rng, changes)
    if (name === 'killTask' || name === 'setHealth') return step(rng, LATER, name, {})
    return step(rng, LATER, name, name === 'updateApp' ? { framework } : { framework, app: id })
  })
  return [step(rng, NOW, 'submitApp', { framework }), ...followUps]
})

/** Marathon checks an app over the network, and cannot reach the agents or finds the task unhealthy. */
const unhealthy = forFramework('marathon', (rng, framework, document) => {
  const timing = { intervalSeconds: 1, gracePeriodSeconds: 2, delaySeconds: 1, timeoutSeconds: 1 }
  const protocol = pick(rng, ['HTTP', 'TCP', 'MESOS_HTTP', 'COMMAND'] as const)
  const probe = protocol === 'COMMAND' ? { command: { value: 'true' } } : { portIndex: 0 }
  const healthChecks = [{ protocol, ...probe, ...timing, maxConsecutiveFailures: pick(rng, [1, 2]) }]
  const app = { id: '/web', cmd: 'sleep 600', cpus: 0.1, mem: 32, instances: nextInt(rng, 1, 3), healthChecks }
  const cuts = document.agents.map(({ id }) => step(rng, NOW, 'cutLink', { between: [framework, id] }))
  const heals = document.agents.map(({ id }) => step(rng, NOW, 'healLink', { between: [framework, id] }))
  // A delay needs an action, so `resetDelay` and `revive` serve as pauses before the cuts and before the heals.
  const fault = chance(rng, 60)
    ? [step(rng, [6000, 9000], 'resetDelay', { framework, app: '/web' }), ...cuts, step(rng, LATER, 'revive'), ...heals]
    : [step(rng, [6000, 9000], 'setHealth', { healthy: false }), step(rng, LATER, 'setHealth', { healthy: true })]
  const end = chance(rng, 60) ? [step(rng, LATER, 'destroyApp', { framework, app: '/web' })] : []
  return [step(rng, NOW, 'submitApp', { framework, app }), ...fault, ...end]
})

const processes = forFramework('bcs', (rng, framework) => {
  const faults = ['crashDaemon', 'restartDaemon', 'crashExecutor', 'killTask', 'finishTask'] as const
  const commands = ['reloadProcess', 'restartProcess'] as const
  return [
    step(rng, NOW, 'submitProcess', { framework }),
    ...(chance(rng, 80) ? [step(rng, [5000, 12_000], pick(rng, commands), { framework })] : []),
    ...(chance(rng, 30) ? [step(rng, LATER, pick(rng, faults))] : []),
    step(rng, LATER, 'stopProcess', { framework }),
  ]
})

/** The launches on an agent fail at one step for a while. */
const brokenAgent: Sequence = (rng, document) => {
  const keys = anAgent(rng, document)
  return [step(rng, NOW, 'failLaunches', keys), step(rng, LATER, 'repairLaunches', keys)]
}

/** One of several actions, with equal probability. */
function oneOf(...names: readonly ActionName[]): Sequence {
  return (rng) => [step(rng, NOW, pick(rng, names))]
}

const network = oneOf('loseNext', 'loseMessage', 'duplicateNext', 'delayNext', 'deliverAt', 'setLatency')
const tasks = oneOf(
  ...weighted(3, 'failTask'),
  ...weighted(3, 'exceedMemory'),
  'finishTask',
  'killTask',
  'setHealth',
  'crashExecutor',
  'submitTasks',
)
const commands = oneOf('suppress', 'revive', 'reconcile', 'setQuota', 'setWeight', 'teardown')
const agents = oneOf('addAgent', 'unregisterAgent', 'markAgentGone', 'drainAgent')

const SEQUENCES: readonly Sequence[] = [
  oneOf(...ACTION_NAMES.filter((name) => name !== 'stopJob')), // It needs a job, so `extraSequences.ts` has it.
  ...weighted(3, network),
  ...weighted(4, tasks),
  ...weighted(2, commands),
  ...weighted(2, agents),
  ...weighted(2, twoSteps('crashMaster', 'restartMaster')),
  twoSteps('powerOff', 'restartAgent', anAgent),
  ...weighted(2, twoSteps('crashAgent', 'restartAgent', anAgent)),
  twoSteps('crashScheduler', 'restartScheduler', (r, d) => ({ ...aFramework(r, d), takeover: false })),
  twoSteps('crashDaemon', 'restartDaemon', anAgent),
  twoSteps('deactivateAgent', 'reactivateAgent', anAgent),
  twoSteps('reserve', 'unreserve', (r, d) => ({ ...anAgent(r, d), role: 'prod', resources: 'cpus:0.5' })),
  twoSteps('submitTasks', 'finishTask'),
  brokenAgent,
  failover,
  cutAndHeal,
  ...weighted(2, partitionAllAgents),
  ...weighted(2, changedApp),
  ...weighted(2, unhealthy),
  ...weighted(7, processes),
  ...RARE_SEQUENCES,
]

/** Steps of some random sequences with their times, in order. */
export function randomTimeline(rng: RngState, document: ScenarioDocument, maxSequences: number): readonly TimedStep[] {
  const untilMs = document.untilMs ?? 30_000
  const timeline: TimedStep[] = []
  let begin = nextInt(rng, 500, 4000)
  for (let k = nextInt(rng, 2, maxSequences); k > 0; k -= 1) {
    timeline.push(...withTimes(pick(rng, SEQUENCES)(rng, document), begin))
    begin = Math.min(begin + nextInt(rng, 1, Math.floor(untilMs / 3)), untilMs - 1)
  }
  return [...timeline, ...extraSteps(document)].filter(({ atMs }) => atMs < untilMs).sort((a, b) => a.atMs - b.atMs)
}

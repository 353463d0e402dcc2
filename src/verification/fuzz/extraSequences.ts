/**
 * Action sequences that make the fuzzer reach the rarest messages. Each needs one kind of framework, and has its own
 * random stream so that it does not change the draws of other sequences. `step(rng, [minMs, maxMs], action, args)` is
 * one action after a random delay.
 */
import { makeRng, type RngState } from '#base/rng.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { frameworkIdsOfKind } from './actions.ts'
import { chance, pick, weighted } from './cluster.ts'
import { podSteps } from './podSequence.ts'
import { type Step, step, type TimedStep, withTimes } from './sequence.ts'

interface ExtraSequence {
  readonly kind: string
  /** Chance that a cluster with a framework of this `kind` gets the sequence. */
  readonly percent: number
  readonly steps: (rng: RngState, framework: string, document: ScenarioDocument) => readonly Step[]
}

const APP = { cmd: 'sleep 600', cpus: 0.1, mem: 32 }

/** The first answer of a new master is lost, so that a driver that has stayed alive re-registers. Marathon's does not. */
const reregistration: ExtraSequence['steps'] = (rng, framework, { master, untilMs }) => {
  // A driver finds a new master only through ZooKeeper, and only after the old one's session has expired.
  if (master?.detector !== 'leader' || (untilMs ?? 0) < 30_000) return []
  const registeredMessage = { from: 'master', to: `driver:${framework}`, name: 'FrameworkRegisteredMessage', count: 1 }
  return [
    step(rng, [3000, 5000], 'crashMaster'),
    step(rng, [0, 0], 'loseNext', registeredMessage),
    step(rng, [200, 1000], 'restartMaster'),
  ]
}

/** A process that is not ready refuses the connection of one health check, and answers the other with 503. */
const failingChecks: ExtraSequence['steps'] = (rng, framework) => {
  const timing = { portIndex: 0, intervalSeconds: 1, timeoutSeconds: 1, gracePeriodSeconds: 2 }
  const healthChecks = ['TCP', 'HTTP'].map((protocol) => ({ protocol, ...timing }))
  const env = { MESOSCOPE_HEALTHY_AFTER: pick(rng, ['3', 'never']) }
  return [step(rng, [1000, 3000], 'submitApp', { framework, app: { id: '/late', ...APP, env, healthChecks } })]
}

/** An agent restarts under a running task, whose executor reconnects. */
const recovery: ExtraSequence['steps'] = (rng, framework, { agents }) => {
  const agent = pick(rng, agents).id
  const app = { id: '/steady', ...APP, instances: 3 }
  return [
    step(rng, [500, 1500], 'submitApp', { framework, app }),
    step(rng, [0, 500], 'resetDelay', { framework, app: app.id }),
    step(rng, [9000, 11_000], 'crashAgent', { agent }),
    step(rng, [100, 1000], 'restartAgent', { agent, rebooted: false, newId: false }),
  ]
}

/** A BCS process is submitted, then reloaded or restarted. */
const reload: ExtraSequence['steps'] = (rng, framework) => {
  const commands = { startCmd: './start.sh', stopCmd: './stop.sh', reloadCmd: './reload.sh' }
  const resources = { limits: { cpu: '0.1', memory: '32' } }
  const processes = [{ procName: 'conf', workPath: '/conf', pidFile: '/conf/pid', ...commands, resources }]
  const metadata = { name: 'conf', namespace: 'fuzz' }
  const process = { kind: 'process', metadata, spec: { instance: 1, template: { spec: { processes } } } }
  const change = pick(rng, ['reloadProcess', 'reloadProcess', 'restartProcess'] as const)
  return [
    step(rng, [1000, 3000], 'submitProcess', { framework, process }),
    step(rng, [10_000, 15_000], change, { framework, process: metadata.name }),
  ]
}

const pause: ExtraSequence['steps'] = (rng, framework) => [
  step(rng, [4500, 8000], 'suppress', { framework }),
  step(rng, [500, 5000], 'revive', { framework }),
]

/** A job is stopped, often with tasks that are waiting or still to arrive. */
const stoppedJob: ExtraSequence['steps'] = (rng, framework) => {
  const job = { id: 'queue', cpus: pick(rng, [0.1, 2]), mem: 32, count: 6, runMs: pick(rng, [null, 3000]) }
  const tasks = [chance(rng, 30) ? { ...job, intervalMs: 2000 } : job]
  return [
    step(rng, [1000, 3000], 'submitTasks', { framework, tasks }),
    step(rng, [500, 9000], 'stopJob', { framework, job: job.id }),
  ]
}

/** Most of these need a running task or a message under way, which a random moment often lacks. */
const SINGLE_ACTIONS = [
  ...weighted(3, 'exceedMemory'),
  ...(['failTask', 'finishTask', 'crashExecutor', 'loseMessage', 'deliverAt'] as const).flatMap((name) => [name, name]),
  ...(['delayNext', 'duplicateNext', 'setWeight', 'setQuota', 'reconcile', 'teardown', 'unregisterAgent'] as const),
] as const

const singleActions: ExtraSequence['steps'] = (rng, framework) => [
  step(rng, [500, 1500], 'submitApp', { framework, app: { id: '/target', ...APP, instances: 2 } }),
  ...Array.from({ length: 5 }, () => step(rng, [2000, 4000], pick(rng, SINGLE_ACTIONS))),
]

const requests: ExtraSequence['steps'] = (rng, framework) => [
  step(rng, [500, 1500], 'submitApp', { framework, app: { id: '/web', ...APP } }),
  ...Array.from({ length: 8 }, () => step(rng, [500, 2000], 'request', { framework })),
]

/** An app with a health check ignores SIGTERM, and is destroyed. Then the deployment of one that cannot fit is cancelled. */
const stubbornApp: ExtraSequence['steps'] = (rng, framework) => {
  const healthChecks = [{ protocol: 'TCP', portIndex: 0 }]
  const app = { id: '/stubborn', ...APP, cmd: "trap '' TERM; sleep 600", healthChecks }
  return [
    step(rng, [500, 1500], 'submitApp', { framework, app }),
    step(rng, [5000, 7000], 'destroyApp', { framework, app: app.id }),
    step(rng, [500, 1500], 'submitApp', { framework, app: { id: '/huge', ...APP, cpus: 1000 } }),
    step(rng, [500, 1500], 'cancelDeployment', { framework, app: '/huge' }),
  ]
}

/** All agents fall silent, and return while the rate limit still holds back the removal of some. */
const lateReturn: ExtraSequence['steps'] = (rng, _framework, { agents, master = {} }) => {
  const { agentRemovalRateLimit, agentPingTimeoutMs = 15_000, maxAgentPingTimeouts = 5 } = master
  const timeoutMs = agentPingTimeoutMs * (maxAgentPingTimeouts + 1)
  if (!agentRemovalRateLimit || agents.length < 2 || timeoutMs > 15_000) return []
  const onAllLinks = (name: 'cutLink' | 'healLink', afterMs: number) =>
    agents.map(({ id }, n) => step(rng, n === 0 ? [afterMs, afterMs] : [0, 0], name, { between: ['master', id] }))
  return [...onAllLinks('cutLink', 3000), ...onAllLinks('healLink', timeoutMs + 1000)]
}

const daemonRestart: ExtraSequence['steps'] = (rng, _framework, { agents }) => {
  const agent = pick(rng, agents).id
  return [step(rng, [2000, 6000], 'crashDaemon', { agent }), step(rng, [500, 3000], 'restartDaemon', { agent })]
}

/** The chances let each message and action occur in about 3% of the runs, three times the minimum of `coverage.ts`. */
const SEQUENCES: Readonly<Record<string, ExtraSequence>> = {
  pods: { kind: 'marathon', percent: 24, steps: podSteps },
  reregistration: { kind: 'batch', percent: 30, steps: reregistration },
  failingChecks: { kind: 'marathon', percent: 10, steps: failingChecks },
  recovery: { kind: 'marathon', percent: 10, steps: recovery },
  reload: { kind: 'bcs', percent: 25, steps: reload },
  pause: { kind: 'batch', percent: 5, steps: pause },
  stoppedJob: { kind: 'batch', percent: 12, steps: stoppedJob },
  singleActions: { kind: 'marathon', percent: 12, steps: singleActions },
  requests: { kind: 'marathon', percent: 10, steps: requests },
  stubbornApp: { kind: 'marathon', percent: 5, steps: stubbornApp },
  lateReturn: { kind: 'batch', percent: 100, steps: lateReturn },
  daemonRestart: { kind: 'bcs', percent: 5, steps: daemonRestart },
}

export function extraSteps(document: ScenarioDocument): readonly TimedStep[] {
  return Object.entries(SEQUENCES).flatMap(([name, { kind, percent, steps }]) => {
    const rng = makeRng(document.seed ?? 0, name)
    const ids = frameworkIdsOfKind(document, kind)
    if (ids.length === 0 || !chance(rng, percent)) return []
    // These sequences begin with the run.
    return withTimes(steps(rng, pick(rng, ids), document), 0)
  })
}

/**
 * Generates random arguments (`Keys`) for each kind of scenario action, for the fuzzer (`verification/fuzz`).
 * `random.chance` takes a percentage.
 * `random.agent()` and `random.framework()` return keys of an action, such as `{ agent: 'agent-1' }`.
 */
import { LAUNCH_STEPS } from '../launchFailures.ts'
import type { ActionName } from './actions.ts'
import type { Chooser, Keys } from './chooser.ts'

/** Generates an action on a random framework of this kind, if the scenario has one. */
function onFramework(kind: 'marathon' | 'batch' | 'bcs', generateKeys: (random: Chooser) => Keys) {
  return (random: Chooser): Keys | null => {
    const framework = random.framework(kind)
    return framework && { ...framework, ...generateKeys(random) }
  }
}

const onRandomApp = onFramework('marathon', (random) => ({ app: random.appId() }))
const onRandomProcess = onFramework('bcs', (random) => ({ process: random.processName() }))

function onRandomTask(random: Chooser, keys: Keys = {}): Keys | null {
  const target = random.task()
  return target && { task: target.task, ...keys }
}

function onRandomRoute(random: Chooser, keys: Keys): Keys | null {
  const route = random.messageRoute()
  return route && { ...route, ...keys }
}

function keyUnlessNull(key: string, value: unknown): Keys | null {
  return value === null ? null : { [key]: value }
}

/** Marathon requests that have no dedicated action; `app` is the id of an app. */
const REQUESTS: readonly ((app: string) => Keys)[] = [
  (app) => ({ method: 'PUT', path: '/v2/apps', list: [{ id: app, instances: 2 }], query: { force: 'true' } }),
  (app) => ({ method: 'PATCH', path: '/v2/apps', list: [{ id: app, instances: 1 }] }),
  (app) => ({ method: 'PATCH', path: `/v2/apps${app}`, body: { instances: 3 }, query: { force: 'true' } }),
  (app) => ({ method: 'DELETE', path: `/v2/apps${app}/tasks` }),
  (app) => ({ method: 'DELETE', path: `/v2/apps${app}/tasks`, query: { scale: 'true' } }),
  () => ({ method: 'POST', path: '/v2/tasks/delete', body: { ids: [] } }),
  () => ({ method: 'DELETE', path: '/v2/deployments/none' }),
  () => ({ method: 'POST', path: '/v2/groups', body: { id: '/made', apps: [{ id: 'x', cmd: 'sleep 9', mem: 32 }] } }),
  () => ({ method: 'DELETE', path: '/v2/groups', query: { force: 'true' } }),
  () => ({ method: 'DELETE', path: '/v2/leader' }),
]

/** Generates the keys of an action, or null if it has no possible target. `fixed`: keys that the caller has chosen. */
type ActionGenerator = (random: Chooser, fixed: Keys) => Keys | null

export const ACTION_GENERATORS: Readonly<Record<ActionName, ActionGenerator>> = {
  submitApp: onFramework('marathon', (random) => ({ app: random.app() })),
  updateApp: onFramework('marathon', (random) => ({
    app: { id: random.appId(), cpus: random.pick([0.2, 0.4]) },
    force: random.chance(60),
  })),
  submitGroup: onFramework('marathon', (random) => {
    const apps = ['db', 'cart'].map((id, i) => ({ ...random.app(), id, ...(i > 0 ? { dependencies: ['db'] } : {}) }))
    return { group: { id: '/shop', apps }, force: random.chance(60) }
  }),
  scaleApp: onFramework('marathon', (random) => ({
    app: random.appId(),
    instances: random.integer(0, 4),
    force: random.chance(60),
  })),
  restartApp: onFramework('marathon', (random) => ({ app: random.appId(), force: random.chance(60) })),
  destroyApp: onRandomApp,
  resetDelay: onRandomApp,
  request: onFramework('marathon', (random) => random.pick(REQUESTS)(random.appId())),
  call: () => null, // Only a real scheduler sends calls.
  cancelDeployment: onFramework('marathon', (random) => ({ app: random.appId(), force: random.chance(50) })),
  submitTasks: onFramework('batch', (random) => ({
    tasks: [{ id: `x${random.atMs}`, cpus: 0.1, mem: 32, runMs: random.pick([null, 1000]) }],
  })),
  stopJob: onFramework('batch', (random) => ({ job: random.task()?.task.replace(/-\d+$/, '') ?? 'job' })),
  submitProcess: onFramework('bcs', (random) => ({ process: random.process() })),
  stopProcess: onRandomProcess,
  reloadProcess: onRandomProcess,
  restartProcess: onRandomProcess,
  killTask: (random, { framework }) => {
    const task = random.task(framework)
    if (!task) return null
    const keys = { framework: task.framework, task: task.task }
    if (random.chance(20)) return { ...keys, scale: true }
    return random.chance(20) ? { ...keys, wipe: true } : keys
  },
  finishTask: (random) => onRandomTask(random),
  failTask: (random) => onRandomTask(random, { exitCode: 1 }),
  exceedMemory: (random) => onRandomTask(random),
  failLaunches: (random) => ({
    step: random.pick(LAUNCH_STEPS),
    ...(random.chance(80) ? random.agent() : { app: random.appId() }),
  }),
  repairLaunches: (random) => (random.chance(50) ? random.agent() : {}),
  setHealth: (random) => onRandomTask(random, { healthy: random.chance(50) }),
  answerOffer: (random) => {
    const launch = random.chance(60) ? [random.appId()] : []
    const framework = random.framework(random.pick(['marathon', 'batch']))
    return framework && { ...framework, ...random.agent(), launch, refuseMs: random.pick([1000, 60_000]) }
  },
  suppress: (random) => random.framework(),
  revive: (random) => random.framework(),
  reconcile: (random) => random.framework(),
  teardown: (random) => random.framework(),
  crashScheduler: (random) => random.framework(),
  restartScheduler: (random) => ({ ...random.framework(), takeover: random.chance(30) }),
  setWeight: (random) => ({ role: random.pick(['prod', 'dev']), weight: random.pick([0.5, 1, 3]) }),
  setQuota: (random) => ({
    role: random.pick(['prod', 'dev']),
    guarantees: random.pick(['', 'cpus:1']),
    limits: random.pick(['cpus:1', 'cpus:4']),
  }),
  reserve: (random) => ({ ...random.agent(), role: 'prod', resources: 'cpus:0.5' }),
  unreserve: (random) => ({ ...random.agent(), role: 'prod', resources: 'cpus:0.5' }),
  crashMaster: () => ({}),
  restartMaster: () => ({}),
  addAgent: (random) => ({ agent: { id: `late-${random.atMs}`, resources: 'cpus:2;mem:1024;ports:[31000-31009]' } }),
  unregisterAgent: (random) => random.agent(),
  powerOff: (random) => random.agent(),
  crashAgent: (random) => random.agent(),
  restartAgent: (random) => random.agent(),
  markAgentGone: (random) => random.agent(),
  deactivateAgent: (random) => random.agent(),
  reactivateAgent: (random) => random.agent(),
  drainAgent: (random) => ({
    ...random.agent(),
    markGone: random.chance(30),
    ...(random.chance(50) ? { maxGraceMs: 1000 } : {}),
  }),
  scheduleMaintenance: (random) => ({
    ...random.agent(),
    startMs: random.integer(0, 60_000),
    ...(random.chance(50) ? { durationMs: 10_000 } : {}),
  }),
  cancelMaintenance: (random) => random.agent(),
  startMaintenance: (random) => random.agent(),
  stopMaintenance: (random) => random.agent(),
  crashExecutor: (random) => keyUnlessNull('executor', random.executor()),
  crashDaemon: (random) => random.agent(),
  restartDaemon: (random) => random.agent(),
  cutLink: (random) => ({ between: random.linkEnds() }),
  cutOneWay: (random) => {
    const [from, to] = random.linkEnds()
    return { from, to }
  },
  healLink: (random) => keyUnlessNull('between', random.cutEnds()),
  closeConnection: (random) => {
    const [of, peer] = random.linkEnds()
    return { of, peer }
  },
  setLatency: (random) => ({ latencyMs: random.chance(50) ? [0, 1] : [1, 50] }),
  loseNext: (random) => onRandomRoute(random, { count: random.integer(1, 2) }),
  duplicateNext: (random) => random.messageRoute(),
  delayNext: (random) => onRandomRoute(random, { byMs: random.integer(10, 3000) }),
  loseMessage: (random) => keyUnlessNull('message', random.message()),
  deliverAt: (random) => {
    const message = random.message()
    return message === null ? null : { message, deliverMs: random.atMs + random.integer(1, 500) }
  },
}

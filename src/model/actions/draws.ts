/** Generators of random arguments for each scenario action, used by the fuzzer (`verification/fuzz`). */
import { LAUNCH_STEPS } from '../launchFailures.ts'
import type { ActionName } from './actions.ts'
import type { Chooser, Keys } from './chooser.ts'

function withFramework(c: Chooser, kind: 'marathon' | 'batch' | 'bcs', keys: () => Keys): Keys | null {
  const framework = c.framework(kind)
  return framework && { ...framework, ...keys() }
}

function drawApp(c: Chooser): Keys | null {
  return withFramework(c, 'marathon', () => ({ app: c.appId() }))
}

function drawProcess(c: Chooser): Keys | null {
  return withFramework(c, 'bcs', () => ({ process: c.processName() }))
}

function drawTask(c: Chooser, keys: Keys = {}): Keys | null {
  const found = c.task()
  return found && { task: found.task, ...keys }
}

function drawMessageRoute(c: Chooser, keys: Keys): Keys | null {
  const way = c.way()
  return way && { ...way, ...keys }
}

function found(key: string, value: unknown): Keys | null {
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
type Draw = (chooser: Chooser, fixed: Keys) => Keys | null

export const DRAWS: Readonly<Record<ActionName, Draw>> = {
  submitApp: (c) => withFramework(c, 'marathon', () => ({ app: c.app() })),
  updateApp: (c) =>
    withFramework(c, 'marathon', () => ({ app: { id: c.appId(), cpus: c.pick([0.2, 0.4]) }, force: c.chance(60) })),
  submitGroup: (c) =>
    withFramework(c, 'marathon', () => {
      const apps = ['db', 'cart'].map((id, k) => ({ ...c.app(), id, ...(k > 0 ? { dependencies: ['db'] } : {}) }))
      return { group: { id: '/shop', apps }, force: c.chance(60) }
    }),
  scaleApp: (c) =>
    withFramework(c, 'marathon', () => ({ app: c.appId(), instances: c.whole(0, 4), force: c.chance(60) })),
  restartApp: (c) => withFramework(c, 'marathon', () => ({ app: c.appId(), force: c.chance(60) })),
  destroyApp: drawApp,
  resetDelay: drawApp,
  request: (c) => withFramework(c, 'marathon', () => c.pick(REQUESTS)(c.appId())),
  call: () => null,
  cancelDeployment: (c) => withFramework(c, 'marathon', () => ({ app: c.appId(), force: c.chance(50) })),
  submitTasks: (c) =>
    withFramework(c, 'batch', () => ({ tasks: [{ id: `x${c.at}`, cpus: 0.1, mem: 32, runMs: c.pick([null, 1000]) }] })),
  submitProcess: (c) => withFramework(c, 'bcs', () => ({ process: c.process() })),
  stopProcess: drawProcess,
  reloadProcess: drawProcess,
  restartProcess: drawProcess,
  killTask: (c, { framework }) => {
    const task = c.task(framework)
    return (
      task && {
        framework: task.framework,
        task: task.task,
        ...(c.chance(20) ? { scale: true } : c.chance(20) ? { wipe: true } : {}),
      }
    )
  },
  finishTask: (c) => drawTask(c),
  failTask: (c) => drawTask(c, { exitCode: 1 }),
  exceedMemory: (c) => drawTask(c),
  failLaunches: (c) => ({ step: c.pick(LAUNCH_STEPS), ...(c.chance(80) ? c.agent() : { app: c.appId() }) }),
  repairLaunches: (c) => (c.chance(50) ? c.agent() : {}),
  setHealth: (c) => drawTask(c, { healthy: c.chance(50) }),
  answerOffer: (c) => {
    const launch = c.chance(60) ? [c.appId()] : []
    return withFramework(c, c.pick(['marathon', 'batch']), () => ({
      ...c.agent(),
      launch,
      refuseMs: c.pick([1000, 60_000]),
    }))
  },
  suppress: (c) => c.framework(),
  revive: (c) => c.framework(),
  reconcile: (c) => c.framework(),
  teardown: (c) => c.framework(),
  crashScheduler: (c) => c.framework(),
  restartScheduler: (c) => ({ ...c.framework(), takeover: c.chance(30) }),
  setWeight: (c) => ({ role: c.pick(['prod', 'dev']), weight: c.pick([0.5, 1, 3]) }),
  setQuota: (c) => ({
    role: c.pick(['prod', 'dev']),
    guarantees: c.pick(['', 'cpus:1']),
    limits: c.pick(['cpus:1', 'cpus:4']),
  }),
  reserve: (c) => ({ ...c.agent(), role: 'prod', resources: 'cpus:0.5' }),
  unreserve: (c) => ({ ...c.agent(), role: 'prod', resources: 'cpus:0.5' }),
  crashMaster: () => ({}),
  restartMaster: () => ({}),
  addAgent: (c) => ({ agent: { id: `late-${c.at}`, resources: 'cpus:2;mem:1024;ports:[31000-31009]' } }),
  unregisterAgent: (c) => c.agent(),
  crashAgent: (c) => c.agent(),
  restartAgent: (c) => c.agent(),
  markAgentGone: (c) => c.agent(),
  deactivateAgent: (c) => c.agent(),
  reactivateAgent: (c) => c.agent(),
  drainAgent: (c) => ({ ...c.agent(), markGone: c.chance(30), ...(c.chance(50) ? { maxGraceMs: 1000 } : {}) }),
  scheduleMaintenance: (c) => ({
    ...c.agent(),
    startMs: c.whole(0, 60_000),
    ...(c.chance(50) ? { durationMs: 10_000 } : {}),
  }),
  cancelMaintenance: (c) => c.agent(),
  startMaintenance: (c) => c.agent(),
  stopMaintenance: (c) => c.agent(),
  crashExecutor: (c) => found('executor', c.executor()),
  crashDaemon: (c) => c.agent(),
  restartDaemon: (c) => c.agent(),
  cutLink: (c) => ({ between: c.ends() }),
  cutOneWay: (c) => {
    const [from, to] = c.ends()
    return { from, to }
  },
  healLink: (c) => found('between', c.cutEnds()),
  closeConnection: (c) => {
    const [of, peer] = c.ends()
    return { of, peer }
  },
  setLatency: (c) => ({ latencyMs: c.chance(50) ? [0, 1] : [1, 50] }),
  loseNext: (c) => drawMessageRoute(c, { count: c.whole(1, 2) }),
  duplicateNext: (c) => c.way(),
  delayNext: (c) => drawMessageRoute(c, { byMs: c.whole(10, 3000) }),
  deliverAt: (c) => {
    const message = c.message()
    return message === null ? null : { message, deliverMs: c.at + c.whole(1, 500) }
  },
}

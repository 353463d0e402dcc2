/**
 * Updates and removes the applications of BCS (Tencent's Mesos framework), and records each change in the trace, the
 * log of the run. The UI reads two kinds of entries: an `AppPoint` is a snapshot of an application, and a
 * `WorkloadNote` says that it was created or deleted.
 *
 * In BCS' terms, a taskgroup is one instance, `spec.instance` is the wanted number of them, and a transaction is a
 * launch, reschedule or delete that is still being retried. Source: docs/reference/bcs.md#scheduler-states.
 */
import { type AppPoint, type AppTask, appSeries, MAX_TASKS_SHOWN } from '#model/trace/series.ts'
import { appMachineId, type BcsApi, groupMachineId, taskgroupsOfApp, type Taskgroup } from './data.ts'
import { appStatus, isFinalStatus } from './status.ts'
import { recordCause } from '../../causes.ts'
import type { WorkloadNote } from '#model/trace/causes.ts'
import { needsOf } from './fit.ts'

export function updateAppStatus(api: BcsApi, name: string): void {
  const { store } = api.data
  const app = store.apps.get(name)
  if (!app || !api.hasMachine(appMachineId(api, name))) return
  const ongoing = [...store.transactions.values()].filter((transaction) => transaction.app === name)
  const status = appStatus({
    stopping: app.stopping,
    launching: ongoing.some(({ kind }) => kind === 'launch'),
    rescheduling: ongoing.some(({ kind }) => kind === 'reschedule'),
    gaveUp: app.gaveUp,
    groups: taskgroupsOfApp(api.data, name).map((group) => group.status),
  })
  if (status === app.status) return recordAppPoint(api, name)
  app.status = status
  // The state machine records the point when it enters the new status (`recordOnStatusEntry`).
  api.sendEvent(appMachineId(api, name), { type: status })
}

export function forgetGroup(api: BcsApi, id: string): void {
  api.data.store.groups.delete(id)
  api.removeMachine(groupMachineId(api, id))
}

export function forgetApp(api: BcsApi, name: string): void {
  const { store, framework } = api.data
  for (const { id } of taskgroupsOfApp(api.data, name)) forgetGroup(api, id)
  store.apps.delete(name)
  api.removeMachine(appMachineId(api, name))
  api.recordPoint(appSeries(framework, name), 0)
  recordAppPresence(api, name, 'gone')
}

/** Records in the trace that an application was created (`present`), is being stopped (`deleted`) or is `gone`. */
export function recordAppPresence(api: BcsApi, id: string, presence: WorkloadNote['presence']): void {
  const { framework, store } = api.data
  const wanted = presence === 'present' ? (store.apps.get(id)?.spec.instance ?? 0) : 0
  const firstVersion = { key: api.now, cause: 'created', changes: [] } as const // `key` is the version number.
  const created = presence === 'present' ? { definition: firstVersion } : {}
  recordCause(api, { note: 'workload', framework, id, kind: 'process', wanted, deploying: false, presence, ...created })
}

/** Entry action of every state of an application's state machine, whose context holds the application's name. */
export function recordOnStatusEntry(api: BcsApi): void {
  recordAppPoint(api, (api.context as { readonly id: string }).id)
}

/** Why an ended or lost taskgroup is not replaced: its restarts are used up (`maxtimes`), or its `policy` has none. */
function whyNotReplaced({ status, replaced, isOutOfRestarts }: Taskgroup): Pick<AppTask, 'hold'> {
  if (replaced || (!isFinalStatus(status) && status !== 'lost')) return {}
  return { hold: isOutOfRestarts ? 'maxtimes' : 'policy' }
}

/** Writes an application's current state to the trace, in the format of Marathon's apps. */
export function recordAppPoint(api: BcsApi, name: string): void {
  const { store, framework } = api.data
  const app = store.apps.get(name)
  if (!app) return
  const groups = taskgroupsOfApp(api.data, name)
  const tasks = groups.flatMap((group) => [...group.tasks].map(([id, state]) => ({ id, group, state })))
  const ongoing = [...store.transactions.values()].filter((transaction) => transaction.app === name)
  const waiting = ongoing.filter(({ indexesToLaunch }) => indexesToLaunch.length > 0)
  const rescheduleTimes = ongoing
    .filter(({ kind }) => kind === 'reschedule')
    .map(({ createdAt, delayMs }) => createdAt + delayMs)
  const count = (...states: readonly string[]): number => groups.filter(({ status }) => states.includes(status)).length
  const { policy, maxtimes } = app.spec.restartPolicy
  const point: AppPoint = {
    id: name,
    wanted: app.stopping ? 0 : app.spec.instance,
    staged: count('staging', 'starting'),
    running: count('running'),
    healthy: 0,
    unhealthy: 0,
    status: app.status.charAt(0).toUpperCase() + app.status.slice(1),
    queued: ongoing.reduce((sum, { indexesToLaunch }) => sum + indexesToLaunch.length, 0),
    since: waiting.length === 0 ? null : Math.min(...waiting.map(({ createdAt }) => createdAt)),
    tokens: 0, // Only Marathon has launch tokens and deployments.
    deployments: [],
    needs: needsOf(app.spec),
    restartPolicy: { policy, maxtimes },
    ...(app.gaveUp ? { gaveUp: true } : {}),
    ...app.unusableAgents, // The fields `excluded` (by a constraint) and `avoided` (recently lost).
    delayUntilMs: rescheduleTimes.length === 0 ? null : Math.min(...rescheduleTimes),
    tasks: tasks.slice(0, MAX_TASKS_SHOWN).map(({ id, group, state }) => ({
      instance: group.id,
      id,
      agent: group.agent,
      condition: state,
      healthy: null,
      ports: [],
      ...whyNotReplaced(group),
    })),
    tasksOmitted: Math.max(0, tasks.length - MAX_TASKS_SHOWN),
  }
  api.recordPoint(appSeries(framework, name), point.wanted, point)
}

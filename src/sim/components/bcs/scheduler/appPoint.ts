/**
 * Keeps the status of BCS applications up to date (BCS is Tencent's Mesos framework), and reports it to the UI through
 * the trace, the log of the run. It writes to two time series:
 * - The application's own series. A point's value is the wanted number of instances, and its body is an `AppPoint`.
 * - The series of causes (`recordCause`), from which the UI explains events. It gets a note on creation and deletion.
 *
 * In BCS' terms, a taskgroup is one instance, `spec.instance` is the wanted number of them, and a transaction is a
 * launch, reschedule or delete that is still being retried. Source: docs/reference/bcs.md#scheduler-states.
 */
import { getOrAdd } from '#base/collections.ts'
import type { StoredPoint } from '#model/trace/appPoints.ts'
import { instancesSeries, MAX_INLINE_TASKS } from '#model/trace/instanceLog.ts'
import { type AppTask, appSeries } from '#model/trace/series.ts'
import {
  appMachineId,
  type BcsApi,
  groupMachineId,
  schedulerComponentId,
  taskgroupsOfApp,
  type Taskgroup,
} from './data.ts'
import { appStatus, isFinalStatus } from './status.ts'
import { recordCause } from '../../causes.ts'
import { logInstance, startInstanceLog } from '../../instanceLog.ts'
import type { WorkloadNote } from '#model/trace/causes.ts'
import { needsOf } from './fit.ts'

export function updateAppStatus(api: BcsApi, name: string): void {
  const { store } = api.data
  const app = store.apps.get(name)
  if (!app || !api.hasMachine(appMachineId(api, name))) return
  const ongoing = transactionsOf(api, name)
  const status = appStatus({
    stopping: app.stopping,
    launching: ongoing.some(({ kind }) => kind === 'launch'),
    rescheduling: ongoing.some(({ kind }) => kind === 'reschedule'),
    gaveUp: app.gaveUp,
    groups: taskgroupsOfApp(api.data, name).map((group) => group.status),
  })
  if (status === app.status) return recordAppState(api, name)
  app.status = status
  // The state machine records the point when it enters the new status (`recordOnStatusEntry`).
  api.sendEvent(appMachineId(api, name), { type: status })
}

function transactionsOf({ data }: BcsApi, name: string) {
  return [...data.store.transactions.values()].filter(({ app }) => app === name)
}

export function forgetGroup(api: BcsApi, id: string): void {
  api.data.store.groups.delete(id)
  api.removeMachine(groupMachineId(api, id))
}

export function forgetApp(api: BcsApi, name: string): void {
  for (const { id } of taskgroupsOfApp(api.data, name)) forgetGroup(api, id)
  api.data.store.apps.delete(name)
  api.data.instanceLogs.delete(name)
  api.removeMachine(appMachineId(api, name))
  recordAppGone(api, name)
}

export function recordAppGone(api: BcsApi, name: string): void {
  api.recordPoint(appSeries(api.data.framework, name), 0) // A last point, with no instances and no body.
  recordAppPresence(api, name, 'gone')
}

/** Records in the trace that an application was created (`present`), is being stopped (`deleted`) or is `gone`. */
export function recordAppPresence(api: BcsApi, name: string, presence: WorkloadNote['presence']): void {
  const { framework, store } = api.data
  const note = { note: 'workload', framework, id: name, kind: 'process', wanted: 0, deploying: false } as const
  if (presence !== 'present') return recordCause(api, { ...note, presence })
  const wanted = store.apps.get(name)?.spec.instance ?? 0
  // A new application also announces the first version of its definition. The current time identifies that version.
  recordCause(api, { ...note, wanted, presence, definition: { key: api.now, cause: 'created', changes: [] } })
}

/** Entry action of every state of an application's state machine, whose context holds the application's name. */
export function recordOnStatusEntry(api: BcsApi): void {
  recordAppState(api, (api.context as { readonly id: string }).id)
}

/** Writes an application's current state to the trace, in the format of Marathon's apps. */
export function recordAppState(api: BcsApi, name: string): void {
  const { store, framework } = api.data
  const app = store.apps.get(name)
  if (!app || !api.recordsSeries) return
  const groups = taskgroupsOfApp(api.data, name)
  const tasks = groups.flatMap((group) => [...group.tasks].map(([id, state]) => describeTask(id, group, state)))
  const ongoing = transactionsOf(api, name)
  const waitingForOffers = ongoing.filter(({ indexesToLaunch }) => indexesToLaunch.length > 0)
  const reschedules = ongoing.filter(({ kind }) => kind === 'reschedule')
  const count = (...states: readonly string[]): number => groups.filter(({ status }) => states.includes(status)).length
  const { policy, maxtimes } = app.spec.restartPolicy
  const { stopSinceMs } = app
  const awaitsStop = stopSinceMs !== undefined && groups.some(({ status }) => !isFinalStatus(status))
  const point: StoredPoint = {
    id: name,
    wanted: app.stopping ? 0 : app.spec.instance,
    staged: count('staging', 'starting'),
    running: count('running'),
    healthy: 0,
    unhealthy: 0,
    status: app.status.charAt(0).toUpperCase() + app.status.slice(1),
    queued: waitingForOffers.reduce((sum, { indexesToLaunch }) => sum + indexesToLaunch.length, 0),
    since: earliest(waitingForOffers.map(({ createdAt }) => createdAt)),
    tokens: 0, // Only Marathon has launch tokens and deployments.
    deployments: [],
    ...(awaitsStop && { stopSinceMs, deleting: true }),
    needs: needsOf(app.spec), // The resources of one taskgroup.
    restartPolicy: { policy, maxtimes },
    ...(app.gaveUp ? { gaveUp: true } : {}),
    ...app.unusableAgents, // The fields `excluded` (by a constraint) and `avoided` (recently lost).
    delayUntilMs: earliest(reschedules.map(({ createdAt, delayMs }) => createdAt + delayMs)),
    tasks: tasks.length > MAX_INLINE_TASKS ? logTasks(api, name, tasks) : tasks,
    tasksOmitted: 0,
  }
  api.recordPoint(appSeries(framework, name), point.wanted, point)
}

/** Brings the log of a large application's tasks up to date, and returns its name. */
function logTasks(api: BcsApi, name: string, tasks: readonly AppTask[]): string {
  const series = instancesSeries(schedulerComponentId(api), name)
  const log = getOrAdd(api.data.instanceLogs, name, () => startInstanceLog(api, series))
  for (const task of tasks) logInstance(api, log, task.id, task)
  if (log.entries.size > tasks.length) {
    const ids = new Set(tasks.map(({ id }) => id))
    for (const id of log.entries.keys()) if (!ids.has(id)) logInstance(api, log, id, undefined)
  }
  return series
}

const earliest = (times: readonly number[]): number | null => (times.length === 0 ? null : Math.min(...times))

function describeTask(id: string, group: Taskgroup, condition: AppTask['condition']): AppTask {
  const task = { instance: group.id, id, agent: group.agent, condition, healthy: null, ports: [] }
  const isDown = isFinalStatus(group.status) || group.status === 'lost'
  if (!isDown || group.replaced) return task
  // `hold` says what holds back a replacement: the restarts are used up, or the restart policy allows none.
  return { ...task, hold: group.isOutOfRestarts ? 'maxtimes' : 'policy' }
}

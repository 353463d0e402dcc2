/**
 * Failures of an app's tasks: the last one as Marathon shows it, and a count for the current configuration, which
 * only the simulator keeps. Source: TaskFailure.scala.
 */
import { formatIso } from '#base/units.ts'
import { type EndStatus, failureKind, type FailureKind, isSpoiledRelaunch } from '#model/failureKind.ts'
import type { TaskStatus } from '#model/messages/objects.ts'
import { isTerminal } from '#model/taskState.ts'
import type { AppFailures } from '#model/trace/series.ts'
import { type MarathonApi, type MarathonData, markAppChanged } from './data.ts'
import type { InstanceRecord } from './store.ts'
import { containerName, failedContainer } from './podState.ts'

const FAILED_STATES: ReadonlySet<string> = new Set([
  'TASK_ERROR',
  'TASK_FAILED',
  'TASK_LOST',
  'TASK_DROPPED',
  'TASK_GONE',
  'TASK_GONE_BY_OPERATOR',
  'TASK_UNKNOWN',
])

export function noteIfFailed(api: MarathonApi, instance: InstanceRecord, status: TaskStatus): void {
  const { state, healthy } = status
  if (FAILED_STATES.has(state)) storeLastFailure(api, instance, status)
  if (instance.task?.isCountedAsFailure && isTerminal(state)) noteEndOfKilledTask(api, instance, status)
  // Marathon expects a task to keep running, so an exit with code 0 counts too.
  if (FAILED_STATES.has(state) || state === 'TASK_FINISHED' || (state === 'TASK_KILLED' && healthy === false))
    countFailure(api, instance, status, failureKind(status))
}

/** Source: TaskFailure.scala, FromUnhealthyInstanceKillEvent. */
export function noteUnhealthyKill(api: MarathonApi, instance: InstanceRecord, cause: string): void {
  const status = { state: 'TASK_KILLED', message: `Task was killed since health check failed. Reason: ${cause}` }
  storeLastFailure(api, instance, status)
  countFailure(api, instance, status, 'health')
}

/** The task has no final status yet. */
export function noteOverdueKill(api: MarathonApi, instance: InstanceRecord, timeoutMs: number): void {
  countFailure(api, instance, { state: instance.task?.state ?? 'TASK_STAGING' }, 'overdue', { timeoutMs })
}

/** A kill counts as a failure when it is decided. Mesos then reports how the task has ended, which may be otherwise. */
function noteEndOfKilledTask({ data }: MarathonApi, { spec, task }: InstanceRecord, status: EndStatus): void {
  const counted = data.store.failureCounts.get(spec.app.id)
  if (!counted || counted.taskId !== task?.id) return
  const { state, reason = null, message } = status
  const { kind } = counted.failures
  if ((kind !== 'overdue' && kind !== 'health') || state === counted.failures.state) return
  const failures = { ...counted.failures, state, reason, message: message ?? '' }
  data.store.failureCounts.set(spec.app.id, { ...counted, failures })
  markAppChanged(data, spec.app.id)
}

function storeLastFailure({ data, now }: MarathonApi, { spec, task }: InstanceRecord, status: EndStatus): void {
  if (!task) return
  data.store.failures.set(spec.app.id, {
    appId: spec.app.id,
    host: task.placement.hostname,
    message: status.message ?? '',
    slaveId: task.placement.slaveId,
    state: status.state,
    taskId: task.id,
    timestamp: formatIso(now),
    version: formatIso(spec.version),
  })
}

/** Counts a task at most once, and only if it has the app's current configuration and was meant to keep running. */
function countFailure(
  api: MarathonApi,
  instance: InstanceRecord,
  status: EndStatus,
  kind: FailureKind,
  details?: Pick<AppFailures, 'timeoutMs'>,
): void {
  const { data, now } = api
  const { spec, task, goal } = instance
  const { id } = spec.app
  const isCurrent = goal === 'Running' && spec.configVersion === data.store.apps.get(id)?.configVersion
  if (!task || task.isCountedAsFailure || !isCurrent) return
  task.isCountedAsFailure = true
  const before = countedFailures(data, id)
  const container = failedContainer(task, kind)
  const wasHealthy = kind === 'health' && (container ? container.check?.hasPassed : task.hasBeenHealthy)
  const latest: AppFailures = {
    count: (before?.count ?? 0) + 1,
    state: status.state,
    reason: status.reason ?? null,
    message: status.message ?? '',
    kind,
    agent: task.placement.agent,
    atMs: now,
    ranMs: task.startedAt === null ? 0 : now - task.startedAt,
    ...(wasHealthy ? { wasHealthy } : {}),
    ...(container && { container: containerName(container) }),
    ...details,
  }
  const isPod = Boolean(spec.app.pod)
  const isSpoiled = (one: AppFailures): boolean => isSpoiledRelaunch(one, isPod && one.ranMs === 0)
  // A spoiled relaunch only follows from the failure before it, which says what is wrong with the pod.
  const failures =
    before && before.kind !== 'lost' && !isSpoiled(before) && isSpoiled(latest)
      ? { ...before, count: latest.count, rejectedRelaunches: (before.rejectedRelaunches ?? 0) + 1 }
      : latest
  data.store.failureCounts.set(id, { configVersion: spec.configVersion, taskId: task.id, failures })
  markAppChanged(data, id)
}

function countedFailures({ store }: MarathonData, app: string): AppFailures | null {
  const history = store.failureCounts.get(app)
  return history && history.configVersion === store.apps.get(app)?.configVersion ? history.failures : null
}

/** Failures of the app's current configuration. A single task that finished does not count. */
export function failuresOf(data: MarathonData, app: string): AppFailures | null {
  const failures = countedFailures(data, app)
  return failures?.kind === 'finished' && failures.count === 1 ? null : failures
}

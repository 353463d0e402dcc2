/** State of a pod's instance, from the states of its containers. Source: Instance.scala, InstanceState. */
import type { FailureKind } from '#model/failureKind.ts'
import { parsePodTaskId } from '#model/marathon/ids.ts'
import type { TaskStatus } from '#model/messages/objects.ts'
import { isTerminal } from '#model/taskState.ts'
import type { ContainerRecord, InstanceRecord, TaskRecord } from './store.ts'

/** The first of these states that any container has is the instance's. Null: no status yet. */
const PRECEDENCE: readonly (string | null)[] = [
  'TASK_ERROR',
  'TASK_FAILED',
  'TASK_GONE',
  'TASK_GONE_BY_OPERATOR',
  'TASK_DROPPED',
  'TASK_LOST',
  'TASK_UNREACHABLE',
  'TASK_KILLING',
  'TASK_STARTING',
  'TASK_STAGING',
  'TASK_UNKNOWN',
  null,
  'TASK_RUNNING',
  'TASK_FINISHED',
  'TASK_KILLED',
]

function rank({ status }: ContainerRecord): number {
  return PRECEDENCE.indexOf(status?.state ?? null)
}

/** Whether a container has ended for good. A lost one may return. */
export function hasEnded({ status }: ContainerRecord): boolean {
  return status !== null && status.state !== 'TASK_LOST' && isTerminal(status.state)
}

/** False if any container is unhealthy; true if all have started and at least one is healthy; else undefined. */
function combinedHealth(containers: readonly ContainerRecord[]): boolean | undefined {
  if (containers.some(({ status }) => status?.healthy === false)) return false
  const haveStarted = containers.every(({ status }) => ['TASK_RUNNING', 'TASK_FINISHED'].includes(status?.state ?? ''))
  return haveStarted && containers.some(({ status }) => status?.healthy === true) ? true : undefined
}

/** The status of the container that is first by PRECEDENCE (null if it has none), with the health of all containers. */
export function combinedStatus(containers: readonly ContainerRecord[]): TaskStatus | null {
  const status = containers.toSorted((a, b) => rank(a) - rank(b))[0]?.status
  if (!status) return null
  const { healthy: _ownHealth, ...rest } = status
  const healthy = combinedHealth(containers)
  return healthy === undefined ? rest : { ...rest, healthy }
}

/** Ids of the tasks in Mesos: the one of an app, or those of a pod's containers that have not ended. */
export function unfinishedTaskIds({ id, containers }: TaskRecord): readonly string[] {
  return containers ? containers.filter((container) => !hasEnded(container)).map((container) => container.id) : [id]
}

export const containerName = ({ id }: ContainerRecord): string => parsePodTaskId(id)?.container ?? ''

/**
 * For the trace: whether a running container has yet to pass its first health check. Marathon calls the instance
 * healthy as soon as one container has passed, but it is not serving until all have.
 */
export function awaitsContainerCheck({ spec, task }: InstanceRecord): boolean {
  const declared = spec.app.pod?.containers
  if (!declared || !task?.containers) return false
  return task.containers.some(
    (container) =>
      container.status?.state === 'TASK_RUNNING' &&
      !container.check &&
      declared.some(({ name, healthCheck }) => healthCheck && name === containerName(container)),
  )
}

/**
 * The container that caused an instance's failure. Undefined if it failed as a whole, as when its executor dies.
 * After a health check kill, the executor reports every container's end as unhealthy, so we look at the checks.
 */
export function failedContainer({ containers = [] }: TaskRecord, kind: FailureKind): ContainerRecord | undefined {
  const isAtFault = ({ check, status }: ContainerRecord): boolean =>
    kind === 'health'
      ? check?.isPassing === false
      : status?.state === 'TASK_FAILED' && status.source === 'SOURCE_EXECUTOR'
  return containers.filter(isAtFault).sort((a, b) => (a.status?.timestamp ?? 0) - (b.status?.timestamp ?? 0))[0]
}

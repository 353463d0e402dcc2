/** Pods as Marathon's REST interface shows them. Source: PodStatusConversion.scala, AppInfoBaseData.scala. */
import { formatIso } from '#base/units.ts'
import { podJson } from '#model/marathon/writePod.ts'
import { DEFAULT_EXECUTOR_RESOURCES } from '#model/marathon/podDocument.ts'
import type { Pod, PodContainer, PodResources } from '#model/marathon/readPod.ts'
import { toMilli } from '#model/resources.ts'
import { instancesOf, type MarathonData } from '../data.ts'
import { isScheduled } from '../conditions.ts'
import { hostPortsByName } from '../podLaunch.ts'
import { hasEnded } from '../podState.ts'
import type { ContainerRecord, InstanceRecord, RunSpec, TaskRecord } from '../store.ts'
import { volumesOf } from '../taskKiller.ts'
import type { MarathonView } from './view.ts'

/** Task states from Mesos that Marathon shows as a different state. */
const SHOWN_STATES: Readonly<Record<string, string>> = {
  TASK_LOST: 'TASK_UNREACHABLE',
  TASK_GONE_BY_OPERATOR: 'TASK_GONE',
}

/**
 * `GET /v2/pods/{id}::status`. Instances that never had an agent are left out. A pod is stable if as many instances are
 * stable as it should have.
 */
export function podStatus({ data, now }: MarathonView, { app, version }: RunSpec): object {
  const records = instancesOf(data, app.id).filter(({ task, reservation }) => task !== null || reservation !== null)
  const instances = records.map(instanceStatus)
  const isStable = instances.filter(({ status }) => status === 'STABLE').length >= app.instances
  const lastChangeAt = records.reduce((last, record) => Math.max(last, record.since), 0)
  const since = formatIso(records.length === 0 ? now : lastChangeAt)
  return {
    id: app.id,
    spec: podJson(app, version),
    status: isStable ? 'STABLE' : 'DEGRADED',
    statusSince: since,
    instances,
    terminationHistory: terminationHistory(data, app.id, records),
    lastUpdated: formatIso(now),
    lastChanged: since,
  }
}

function instanceStatus(instance: InstanceRecord) {
  const { id, spec, task, reservation } = instance
  const containers = (spec.app.pod?.containers ?? []).flatMap((container, index) => {
    const record = task?.containers?.[index]
    return task && record ? [containerStatus(instance, task, record, container)] : []
  })
  const isUnhealthy = containers.some(({ conditions }) => conditions.some((healthy) => healthy.value === 'false'))
  const since = formatIso(instance.since)
  return {
    id,
    ...instanceState(instance, isUnhealthy),
    statusSince: since,
    conditions: [],
    agentHostname: (task?.placement ?? reservation)?.hostname,
    agentId: (task?.placement ?? reservation)?.slaveId,
    agentRegion: task?.placement.region ?? undefined,
    agentZone: task?.placement.zone ?? undefined,
    resources: totalResources(containers),
    networks: [],
    containers,
    specReference: `/v2/pods${spec.app.id}::versions/${formatIso(spec.version)}`,
    localVolumes: volumesOf(instance),
    lastUpdated: since,
    lastChanged: since,
    role: spec.app.role,
  }
}

function instanceState(instance: InstanceRecord, isUnhealthy: boolean): { status: string; message?: string } {
  const { condition } = instance
  if (isScheduled(instance) || condition === 'Provisioned') return { status: 'PENDING' }
  if (condition === 'Staging' || condition === 'Starting') return { status: 'STAGING' }
  if (condition.startsWith('Unreachable')) return { status: 'DEGRADED', message: 'pod instance has become unreachable' }
  if (condition !== 'Running') return { status: 'TERMINAL' }
  return isUnhealthy ? { status: 'DEGRADED', message: 'at least one container is not healthy' } : { status: 'STABLE' }
}

function containerStatus(instance: InstanceRecord, task: TaskRecord, record: ContainerRecord, spec: PodContainer) {
  const { state = 'TASK_STAGING', healthy } = record.status ?? {}
  const time = formatIso(task.startedAt ?? task.stagedAt)
  const timestamps = { lastUpdated: time, lastChanged: time }
  const isActive = !hasEnded(record)
  const isReserved = instance.reservation !== null
  const hasStarted = state !== 'TASK_STAGING' && state !== 'TASK_STARTING'
  const isOnlyReservation = isReserved && !isActive
  const showsHealth = spec.healthCheck !== null && hasStarted && !isOnlyReservation
  // An ended container keeps only the result of a command check, not that of an HTTP or TCP check.
  const result = isActive || spec.healthCheck?.exec ? healthy : undefined
  const reason = result === undefined ? 'health-unreported-by-mesos' : 'health-reported-by-mesos'
  const holdsResources = isReserved || (isActive && record.status !== null)
  return {
    name: spec.name,
    status: SHOWN_STATES[state] ?? state,
    statusSince: time,
    conditions: showsHealth ? [{ name: 'healthy', value: String(result ?? false), reason, ...timestamps }] : [],
    containerId: isActive ? record.id : undefined,
    endpoints: isActive && instance.spec.app.pod ? endpointStatuses(instance.spec.app.pod, task, spec, healthy) : [],
    resources: holdsResources ? spec.resources : undefined,
    ...timestamps,
  }
}

/** The endpoints with a host port come first, and the one with the health check last. */
function endpointStatuses(pod: Pod, task: TaskRecord, { endpoints, healthCheck }: PodContainer, healthy?: boolean) {
  const hostPorts = hostPortsByName(pod, task)
  const checkedEndpoint = (healthCheck?.http ?? healthCheck?.tcp)?.endpoint
  const rank = (name: string): number => {
    if (name === checkedEndpoint) return 2
    return hostPorts.get(name) === null ? 1 : 0
  }
  return endpoints
    .toSorted((a, b) => rank(a.name) - rank(b.name))
    .map(({ name }) => ({
      name,
      allocatedHostPort: hostPorts.get(name) ?? undefined,
      healthy: name === checkedEndpoint ? healthy : undefined,
    }))
}

/** Marathon adds the default resources of an executor, whatever the pod's own are. */
function totalResources(containers: readonly { readonly resources: PodResources | undefined }[]): PodResources {
  const parts = [{ ...DEFAULT_EXECUTOR_RESOURCES, gpus: 0 }, ...containers.flatMap(({ resources }) => resources ?? [])]
  const total = (name: keyof PodResources): number => parts.reduce((sum, part) => sum + toMilli(part[name]), 0) / 1000
  return { cpus: total('cpus'), mem: total('mem'), disk: total('disk'), gpus: total('gpus') }
}

/** `lastKnownState` is the name of a Scala class in Marathon. States without a class are shown as `TaskError`. */
const STATE_CLASSES: Readonly<Record<string, string>> = {
  TASK_FAILED: 'TaskFailed',
  TASK_KILLED: 'TaskKilled',
  TASK_LOST: 'TaskLost',
}

/** The pod's last failure, until the failed instance is launched again. */
function terminationHistory({ store }: MarathonData, pod: string, instances: readonly InstanceRecord[]) {
  const failure = store.failures.get(pod)
  const failed = instances.find(({ task }) => task?.containers?.some(({ id }) => id === failure?.taskId))
  if (!failure || !failed?.task) return []
  const { taskId, state, message, timestamp } = failure
  return [
    {
      instanceID: failed.id,
      startedAt: formatIso(failed.task.startedAt ?? failed.task.stagedAt),
      terminatedAt: timestamp,
      message,
      containers: [{ containerId: taskId, lastKnownState: STATE_CLASSES[state] ?? 'TaskError' }],
    },
  ]
}

/** An instance in the answer to its kill. */
export function killedInstanceJson({ id, spec, task, condition, goal, since }: InstanceRecord): object {
  return {
    instanceId: id,
    ...(task ? { agentInfo: { host: task.placement.hostname, agentId: task.placement.slaveId } } : {}),
    runSpecVersion: formatIso(spec.version),
    state: { condition, goal, since: formatIso(since) },
    role: spec.app.role,
  }
}

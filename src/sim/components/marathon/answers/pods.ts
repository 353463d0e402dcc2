/** Pods as Marathon's REST interface shows them. Source: PodStatusConversion.scala, AppInfoBaseData.scala. */
import { formatIso, type SimTime } from '#base/units.ts'
import { podJson } from '#model/marathon/pod.ts'
import type { Pod, PodContainer } from '#model/marathon/podShape.ts'
import { instancesOf, type MarathonBooks } from '../books.ts'
import { isScheduled } from '../conditions.ts'
import { hostPortsByName } from '../podLaunch.ts'
import type { InstanceRecord, RunSpec, TaskRecord } from '../store.ts'

function times(at: SimTime) {
  const time = formatIso(at)
  return { statusSince: time, lastUpdated: time, lastChanged: time }
}

function containerStatus(
  pod: Pod,
  task: TaskRecord,
  { name, resources, endpoints, healthCheck }: PodContainer,
  index: number,
) {
  const { state = 'TASK_STAGING', healthy } = task.containers?.[index]?.status ?? {}
  const { statusSince, ...changed } = times(task.startedAt ?? task.stagedAt)
  const hostPorts = hostPortsByName(pod, task)
  const reason = healthy === undefined ? 'health-unreported-by-mesos' : 'health-reported-by-mesos'
  const isChecked = healthCheck !== null && state !== 'TASK_STAGING' && state !== 'TASK_STARTING'
  return {
    name,
    status: state,
    statusSince,
    conditions: isChecked ? [{ name: 'healthy', value: String(healthy ?? false), reason, ...changed }] : [],
    containerId: task.containers?.[index]?.id,
    endpoints: endpoints.map((endpoint) => {
      const port = hostPorts.get(endpoint.name) ?? null
      return { name: endpoint.name, ...(port === null ? {} : { allocatedHostPort: port }) }
    }),
    resources,
    ...changed,
  }
}

function instanceState(instance: InstanceRecord, isUnhealthy: boolean): string {
  const { condition } = instance
  if (isScheduled(instance) || condition === 'Provisioned') return 'PENDING'
  if (condition === 'Staging' || condition === 'Starting') return 'STAGING'
  if (condition === 'Running') return isUnhealthy ? 'DEGRADED' : 'STABLE'
  return condition.startsWith('Unreachable') ? 'DEGRADED' : 'TERMINAL'
}

function instanceStatus(instance: InstanceRecord) {
  const { id, spec, task, since } = instance
  const { pod, cpus, mem, disk, gpus, role } = spec.app
  const containers = pod && task ? pod.containers.map((one, index) => containerStatus(pod, task, one, index)) : []
  const isUnhealthy = containers.some(({ conditions }) => conditions.some(({ value }) => value === 'false'))
  return {
    id,
    status: instanceState(instance, isUnhealthy),
    ...(task ? { agentHostname: task.placement.agent, agentId: task.placement.slaveId } : {}),
    resources: { cpus, mem, disk, gpus },
    networks: [],
    containers,
    specReference: `/v2/pods${spec.app.id}::versions/${formatIso(spec.version)}`,
    role,
    ...times(since),
  }
}

/** `GET /v2/pods/{id}::status`. A pod is stable if as many instances are stable as it should have. */
export function podStatus(books: MarathonBooks, { app, version }: RunSpec): object {
  const records = instancesOf(books, app.id)
  const instances = records.map(instanceStatus)
  const isStable = instances.filter(({ status }) => status === 'STABLE').length >= app.instances
  return {
    id: app.id,
    spec: podJson(app, version),
    status: isStable ? 'STABLE' : 'DEGRADED',
    instances,
    terminationHistory: [],
    ...times(records.reduce((last, { since }) => Math.max(last, since), version)),
  }
}

/** An instance in the answer to its kill. */
export function killedInstanceJson({ id, spec, task, condition, goal, since }: InstanceRecord): object {
  return {
    instanceId: id,
    ...(task ? { agentInfo: { host: task.placement.agent, agentId: task.placement.slaveId } } : {}),
    runSpecVersion: formatIso(spec.version),
    state: { condition, goal, since: formatIso(since) },
    role: spec.app.role,
  }
}

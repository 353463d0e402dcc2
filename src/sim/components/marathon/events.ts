/** Marathon's event stream. Source: Events.scala; docs/reference/marathon.md#events. */
import type { Fields } from '#base/json.ts'
import type { EventType } from '#model/messages/marathon.ts'
import { formatIso } from '#base/units.ts'
import type { TaskStatus } from '#model/messages/objects.ts'
import type { MarathonApi } from './data.ts'
import type { InstanceRecord } from './store.ts'

/** Sends an event to every attached client. */
export function publish(api: MarathonApi, eventType: EventType, fields: Fields): void {
  for (const to of api.data.streams) {
    api.send(to, eventType, { eventType, timestamp: formatIso(api.now), ...fields })
  }
}

export function publishInstanceChanged(api: MarathonApi, instance: InstanceRecord): void {
  const { id, condition, spec, task, reservation } = instance
  const place = task?.placement ?? reservation
  publish(api, 'instance_changed_event', {
    instanceId: id,
    condition,
    runSpecId: spec.app.id,
    agentId: place?.slaveId ?? null,
    host: place?.hostname ?? null,
    runSpecVersion: formatIso(spec.version),
  })
}

export function publishStatusUpdate(api: MarathonApi, instance: InstanceRecord, status: TaskStatus): void {
  const { task, spec } = instance
  if (!task) return
  publish(api, 'status_update_event', {
    slaveId: task.placement.slaveId,
    taskId: status.taskId,
    taskStatus: status.state,
    message: status.message ?? '',
    appId: spec.app.id,
    host: task.placement.hostname,
    ipAddresses: [],
    ports: task.hostPorts.filter((port) => port !== null),
    version: formatIso(spec.version),
  })
}

export function publishHealth(api: MarathonApi, instance: InstanceRecord, healthy: boolean | null): void {
  publish(api, 'instance_health_changed_event', {
    instanceId: instance.id,
    runSpecId: instance.spec.app.id,
    healthy,
    runSpecVersion: formatIso(instance.spec.version),
  })
}

/** `group`: group of the change; `reason`: reason of its refusal. Source: GroupManagerImpl.scala, updateRootEither. */
export function publishGroupChange(api: MarathonApi, group: string, version: number, reason?: string): void {
  const about = { groupId: group, version: formatIso(version) }
  if (reason === undefined) publish(api, 'group_change_success', about)
  else publish(api, 'group_change_failed', { ...about, reason })
}

/** Tasks, executors and offers in the format of the master's endpoints. Source: common/http.cpp, json. */
import type { Json, JsonObject } from '#model/marathon/jsonText.ts'
import type { StoredStatus } from '../../seenStatuses.ts'
import { containerStatus } from '../../served.ts'
import type { ExecutorRecord, OfferRecord, TaskRecord } from '../data.ts'
import { resourcesJson } from './values.ts'
import type { MasterView } from './view.ts'

/** `served` has extra task details, and exists only if real HTTP clients use the simulation (`mesoscope serve`). */
export function containerStatusOf({ served }: MasterView, task: TaskRecord, { source }: StoredStatus): JsonObject {
  return served && source !== 'SOURCE_MASTER' ? containerStatus(served, task.frameworkId, task.taskId) : {}
}

function statusJson(view: MasterView, task: TaskRecord, status: StoredStatus): JsonObject {
  const { state, timestamp, healthy } = status
  return { state, timestamp, ...containerStatusOf(view, task, status), ...(healthy === undefined ? {} : { healthy }) }
}

/** Fields of the launched TaskInfo, without the kill policy. The protobuf's `labels.labels` becomes a plain list. */
function launchJson({ served }: MasterView, { frameworkId, taskId }: TaskRecord): JsonObject {
  const { labels, kill_policy: _killPolicy, ...others } = served?.detailsOf(frameworkId, taskId).jsonFields ?? {}
  const plainLabels = labels === undefined ? {} : { labels: (labels as JsonObject)['labels'] ?? [] }
  return { ...plainLabels, ...(others as JsonObject) }
}

export function taskJson(view: MasterView, task: TaskRecord): JsonObject {
  const { taskId, name, frameworkId, executorId = '', slaveId, state, resources, role, statuses } = task
  return {
    id: taskId,
    name,
    framework_id: frameworkId,
    executor_id: executorId,
    slave_id: slaveId,
    state,
    resources: resourcesJson(resources),
    role,
    statuses: statuses.map((status) => statusJson(view, task, status)),
    ...launchJson(view, task),
  }
}

function commandJson({ command }: ExecutorRecord['info']): JsonObject {
  return {
    ...(command?.shell === undefined ? {} : { shell: command.shell }),
    ...(command?.value === undefined ? {} : { value: command.value }),
    argv: [...(command?.arguments ?? [])],
    uris: (command?.uris ?? []).map((uri) => ({ value: String(uri), executable: false })),
  }
}

export function executorJson({ info, resources, role }: ExecutorRecord, slaveId: string): JsonObject {
  return {
    executor_id: info.executorId,
    name: info.name ?? '',
    framework_id: info.frameworkId ?? '',
    command: commandJson(info),
    resources: resourcesJson(resources),
    ...(resources.length === 0 ? {} : { role }),
    ...(info.type === undefined ? {} : { type: info.type }),
    slave_id: slaveId,
  }
}

export function offerJson({ id, framework, agent, role, resources }: OfferRecord): Json {
  return {
    id,
    framework_id: framework.id,
    allocation_info: { role },
    slave_id: agent.id,
    resources: resourcesJson(resources),
  }
}

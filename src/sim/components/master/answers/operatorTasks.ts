/** Tasks and executors in the v1 operator API's format. Source: include/mesos/v1/master/master.proto, Response. */
import { uuidToBytes } from '#model/scheduler/bytes.ts'
import { wrapId } from '#model/scheduler/events.ts'
import { omitUndefined } from '#model/scheduler/reader.ts'
import { resourcesProtobuf } from '#model/scheduler/resources.ts'
import type { StoredStatus } from '../../seenStatuses.ts'
import type { FrameworkRecord, TaskRecord } from '../data.ts'
import { containerStatusOf } from './tasks.ts'
import { type MasterView, allFrameworks } from './view.ts'

export function statusResponse(view: MasterView, task: TaskRecord, status: StoredStatus): object {
  const { state, timestamp, healthy, message, source, reason, executorId, uuid } = status
  return omitUndefined({
    task_id: wrapId(task.taskId),
    agent_id: wrapId(task.slaveId),
    state,
    timestamp,
    healthy,
    message,
    source: source === 'SOURCE_SLAVE' ? 'SOURCE_AGENT' : source,
    reason: reason?.replace('_SLAVE_', '_AGENT_'),
    executor_id: executorId === undefined ? undefined : wrapId(executorId),
    uuid: uuid === undefined ? undefined : uuidToBytes(uuid),
    ...containerStatusOf(view, task, status),
  })
}

export function taskResponse(view: MasterView, record: TaskRecord): object {
  const { name, taskId, frameworkId, executorId, slaveId, state, role, resources, statuses } = record
  return {
    name,
    task_id: wrapId(taskId),
    framework_id: wrapId(frameworkId),
    ...(executorId === undefined ? {} : { executor_id: wrapId(executorId) }),
    agent_id: wrapId(slaveId),
    state,
    resources: resourcesProtobuf(resources, role),
    statuses: statuses.map((status) => statusResponse(view, record, status)),
    ...view.served?.detailsOf(frameworkId, taskId).jsonFields, // Labels etc. of the launch; only the live server has them.
    ...(record.forwardedState === undefined ? {} : { status_update_state: record.forwardedState }),
  }
}

export function tasksResponse(view: MasterView): object {
  const renderTasks = (tasksOf: (record: FrameworkRecord) => ReadonlyMap<string, TaskRecord>) =>
    allFrameworks(view).flatMap((framework) => [...tasksOf(framework).values()].map((task) => taskResponse(view, task)))
  return {
    tasks: renderTasks(({ tasks }) => tasks),
    unreachable_tasks: renderTasks(({ unreachable }) => unreachable),
    completed_tasks: renderTasks(({ completed }) => completed),
  }
}

export function executorsResponse({ data }: MasterView): object {
  const executors = [...data.agents.values()].flatMap((agent) =>
    [...agent.executors.values()].flatMap((byId) =>
      [...byId.values()].map(({ info, resources, role }) => ({
        executor_info: {
          ...(info.type === undefined ? {} : { type: info.type }),
          executor_id: wrapId(info.executorId),
          framework_id: wrapId(info.frameworkId ?? ''),
          name: info.name ?? '',
          ...(info.command?.value === undefined ? {} : { command: { value: info.command.value } }),
          resources: resourcesProtobuf(resources, role),
        },
        agent_id: wrapId(agent.id),
      })),
    ),
  )
  return { executors }
}

/** Counts tasks as instances, and reads the tasks that a launch, a kill, a status update or an agent's report names. */
import { getOrAdd, groupBy, unique } from '#base/collections.ts'
import { asObjects, asText, memberAt } from '#base/json.ts'
import type { DiagramRow } from '../diagram/types.ts'
import { stepAt, workloadOwner } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import { oneTaskPerInstance } from '#facts/history/census.ts'
import { cargoOf, frameworkOf, payloadOf } from '#facts/records/cargo.ts'
import type { ContentsContext, Instances, ReportContents, StatusContents, TaskContents } from './types.ts'

export function instanceOf({ workload, id, version }: Task, ordinal: number): Instances {
  const hasVersions = (stepAt(workload.versions, ordinal)?.number ?? 1) > 1
  return { owner: workloadOwner(workload), name: workload.id || id, version: hasVersions ? version : null, count: 1 }
}

/** Adds up the instances that differ only in their count. */
export function grouped<T extends Instances>(instances: readonly T[]): T[] {
  const groups = new Map<string, T>()
  for (const one of instances) {
    const key = JSON.stringify({ ...one, count: 0 })
    groups.set(key, { ...one, count: one.count + (groups.get(key)?.count ?? 0) })
  }
  return [...groups.values()]
}

function taskIdsOf({ run, trace }: ContentsContext, sent: number): readonly string[] {
  const { role, component } = run.to(sent)
  if (role === 'task' || role === 'process') return [component.slice(role.length + 1)]
  if (role === 'daemon') return [trace.bodyString(sent, 'id') ?? '']
  const group = /group/i.test(trace.nameAt(sent)) ? asObjects(memberAt(trace.body(sent), ['taskGroup', 'tasks'])) : []
  return group.length > 0 ? group.map(({ taskId }) => String(taskId)) : [trace.bodyString(sent, 'taskId') ?? '']
}

/** Two frameworks may use the same id, and one may use an id again. */
export function tasksOfRow(context: ContentsContext, row: DiagramRow, messages: readonly number[]): readonly Task[] {
  const { run, history, ordinal } = context
  const [first] = messages
  const framework = row.owner?.framework ?? (first === undefined ? null : frameworkOf(run, first))
  const ids = row.tasks?.length ? row.tasks : unique(messages.flatMap((sent) => taskIdsOf(context, sent)))
  return ids.flatMap((id) => {
    const candidates = history.tasksWithId(id, messages.at(-1) ?? ordinal)
    return candidates.findLast((task) => task.framework === framework) ?? candidates.at(-1) ?? []
  })
}

function groupsAndAgents(tasks: readonly Task[], ordinal: number): Omit<TaskContents, 'kind'> {
  // A row may have thousands of tasks, of which most are alike.
  const alike = new Map<Task['workload'], Map<number, Task[]>>()
  for (const task of oneTaskPerInstance(tasks))
    getOrAdd(
      getOrAdd(alike, task.workload, () => new Map<number, Task[]>()),
      task.version,
      () => [],
    ).push(task)
  const groups = [...alike.values()]
    .flatMap((byVersion) => [...byVersion.values()])
    .flatMap((same) =>
      same[0]?.workload.id
        ? [{ ...instanceOf(same[0], ordinal), count: same.length }]
        : same.map((task) => instanceOf(task, ordinal)),
    )
  return { groups, agents: unique(tasks.map(({ agent }) => agent)).filter((agent) => agent !== '') }
}

export function taskContents(kind: TaskContents['kind'], tasks: readonly Task[], ordinal: number): TaskContents | null {
  return tasks.length === 0 ? null : { kind, ...groupsAndAgents(tasks, ordinal) }
}

export function statusContents(context: ContentsContext, tasks: readonly Task[], sent: number): StatusContents | null {
  const { run, trace, ordinal } = context
  const state = trace.bodyString(sent, 'state') ?? asText(memberAt(payloadOf(run, sent), ['taskStatus']))
  if (tasks.length === 0 || state === undefined) return null
  const isHealthy = trace.bodyBoolean(sent, 'healthy')
  const isChecking =
    state === 'TASK_RUNNING' && tasks.every(({ steps }) => stepAt(steps, ordinal)?.state === 'checking')
  const withoutResult = isChecking ? 'unchecked' : null
  const health = isHealthy === undefined ? withoutResult : isHealthy ? 'healthy' : 'unhealthy'
  return { kind: 'status', state, health, ...groupsAndAgents(tasks, ordinal) }
}

function reportedTasks({ trace, history }: ContentsContext, agent: string, sent: number) {
  return asObjects(memberAt(trace.body(sent), ['tasks'])).flatMap(({ taskId, frameworkId, state }) => {
    const candidates = history.tasksWithId(String(taskId), sent).filter((task) => task.agent === agent)
    const task = candidates.findLast((one) => one.frameworkId === frameworkId) ?? candidates.at(-1)
    return task ? { task, state: String(state) } : []
  })
}

/** An agent repeats its report until the master answers, so only the newest of each counts. */
export function reportContents(context: ContentsContext, messages: readonly number[]): ReportContents | null {
  const { run, ordinal } = context
  const reports = messages.filter((sent) => sent <= ordinal && cargoOf(run, sent) === 'report')
  const newest = new Map(reports.map((sent) => [run.from(sent).component, sent]))
  const reported = [...newest].flatMap(([agent, sent]) => reportedTasks(context, agent, sent))
  const groups = [...groupBy(reported, ({ state }) => state)].flatMap(([state, same]) => {
    const tasks = same.map(({ task }) => task)
    return groupsAndAgents(tasks, ordinal).groups.map((group) => ({ ...group, state }))
  })
  return groups.length === 0 ? null : { kind: 'report', groups, agents: unique(reported.map(({ task }) => task.agent)) }
}

/** Lists the frameworks, agents, tasks and executors in an event log; names.ts pairs them with another log's. */
import { isTerminal } from '#model/taskState.ts'
import { pushTo } from '#base/collections.ts'
import { isUpdate, type LoggedEvent, type EventLog } from './eventLog.ts'

type IdLists = ReadonlyMap<string, readonly string[]>

export type NameIndex = ReturnType<typeof indexNames>

/** Includes the framework, because several frameworks may have tasks with the same id. */
export const taskKey = (framework: string | null, task: string | null): string => `${framework ?? ''}/${task ?? ''}`

/** Lists are in order of appearance, unless noted. */
export function indexNames({ items }: EventLog) {
  const schedulersByFramework = new Map<string, string[]>()
  const agentsByResources = new Map<string, string[]>()
  const tasksByFramework = new Map<string, string[]>()
  for (const { framework, from, to, task, name, resources, launches } of items) {
    if (name === 'RegisterSlaveMessage') addOnce(agentsByResources, resources ?? '', from.id)
    for (const launch of launches) addOnce(tasksByFramework, framework ?? '', launch.task)
    if (framework === null) continue
    if (task !== null) addOnce(tasksByFramework, framework, task)
    for (const { role, id } of [from, to]) if (role === 'framework') addOnce(schedulersByFramework, framework, id)
  }
  return {
    frameworks: frameworksOf(items),
    /** Scheduler processes; the second is one that took over. */
    schedulersByFramework,
    /** By the resources with which the agents registered. */
    agentsByResources,
    tasksByFramework,
    /** The same tasks in the order in which their framework was informed of their end; running ones are last. */
    endOrderByFramework: inOrderOfEnd(items, tasksByFramework),
    /** The `executorKey`s of the executors that are not made for a single task. */
    executorsByFramework: customExecutors(items, tasksByFramework),
    agentByTaskKey: agentsByTask(items),
    frameworkByExecutorKey: frameworksByExecutor(items),
  }
}

function addOnce(lists: Map<string, string[]>, key: string, value: string): void {
  if (!lists.get(key)?.includes(value)) pushTo(lists, key, value)
}

const REGISTRATIONS: ReadonlySet<string> = new Set(['FrameworkRegisteredMessage', 'SUBSCRIBED'])

/** In order of registration; frameworks whose registration is not in the log come last. */
function frameworksOf(items: readonly LoggedEvent[]): readonly string[] {
  const registered = items.filter(({ name, to }) => REGISTRATIONS.has(name) && to.role === 'framework')
  return [...new Set([...registered, ...items].flatMap(({ framework }) => framework ?? []))]
}

export function agentAtEitherEnd({ from, to }: LoggedEvent): string | null {
  return [from, to].find(({ role }) => role === 'agent')?.id ?? null
}

/** Agent of each task: that of the offer that launched it, or where it first appeared. */
function agentsByTask(items: readonly LoggedEvent[]): ReadonlyMap<string, string> {
  const offers = new Map<string, string>()
  const taskAgents = new Map<string, string>()
  const assignAgent = (framework: string | null, task: string, agent: string | null | undefined): void => {
    const key = taskKey(framework, task)
    if (agent && !taskAgents.has(key)) taskAgents.set(key, agent)
  }
  for (const event of items) {
    for (const { id, agent } of event.offers) offers.set(id, agent)
    for (const { task } of event.launches) assignAgent(event.framework, task, offers.get(event.offerIds[0] ?? ''))
    if (event.task !== null) assignAgent(event.framework, event.task, agentAtEitherEnd(event))
  }
  return taskAgents
}

/** Key `ID@AGENT`, because several agents may have executors with the same id. */
export function executorKey(event: LoggedEvent): string | null {
  const agent = agentAtEitherEnd(event) ?? event.agent
  return event.executor === null ? null : `${event.executor}@${agent ?? ''}`
}

function inOrderOfEnd(items: readonly LoggedEvent[], tasks: IdLists): IdLists {
  const endings = new Map<string, string[]>()
  for (const event of items)
    if (isUpdate(event) && event.to.role === 'framework' && isTerminal(event.state ?? ''))
      addOnce(endings, event.framework ?? '', event.task ?? '')
  for (const [framework, list] of tasks) for (const task of list) addOnce(endings, framework, task)
  return endings
}

/** Sorts executors by the launch of their first task, because it is random which of them starts first. */
function sortByLaunch(executors: Map<string, string[]>, tasks: IdLists, items: readonly LoggedEvent[]): void {
  const firstLaunchIndex = new Map<string, number>()
  for (const event of items) {
    const key = executorKey(event)
    const launchIndex = tasks.get(event.framework ?? '')?.indexOf(event.task ?? '') ?? -1
    if (key !== null && launchIndex >= 0)
      firstLaunchIndex.set(key, Math.min(firstLaunchIndex.get(key) ?? launchIndex, launchIndex))
  }
  const rank = (key: string): number => firstLaunchIndex.get(key) ?? Number.MAX_SAFE_INTEGER
  for (const list of executors.values()) list.sort((a, b) => rank(a) - rank(b))
}

function frameworksByExecutor(items: readonly LoggedEvent[]): ReadonlyMap<string, string> {
  const frameworks = new Map<string, string>()
  for (const event of items) {
    const key = executorKey(event)
    if (key !== null && event.framework !== null && !frameworks.has(key)) frameworks.set(key, event.framework)
  }
  return frameworks
}

/** Leaves out command executors, which have the id of their task and are paired through that task. */
function customExecutors(items: readonly LoggedEvent[], tasks: IdLists): IdLists {
  const frameworks = frameworksByExecutor(items)
  const executors = new Map<string, string[]>()
  for (const event of items) {
    const key = executorKey(event) ?? ''
    const framework = frameworks.get(key)
    if (framework !== undefined && !tasks.get(framework)?.includes(event.executor ?? ''))
      addOnce(executors, framework, key)
  }
  sortByLaunch(executors, tasks, items)
  return executors
}

/**
 * Adds the framework to messages that an executor receives over HTTP, which name only the task. Source:
 * executor.proto, Event.
 */
export function withExecutorFrameworks(log: EventLog): EventLog {
  const frameworks = frameworksByExecutor(log.items)
  const items = log.items.map((event) => {
    if (event.framework !== null || event.task === null) return event
    return { ...event, framework: frameworks.get(executorKey(event) ?? '') ?? null }
  })
  return { ...log, items }
}

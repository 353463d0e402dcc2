/**
 * Maps the names in a recording (`theirs`) to those in the simulated run (`ours`): frameworks by name or order of
 * registration, agents with the same resources by order of registration, tasks of a framework by name or order of
 * launch, executors by their tasks or order of appearance.
 */
import { isTerminal } from '#model/taskState.ts'
import { isUpdate, type LoggedEvent, type EventLog } from './eventLog.ts'

/** Names in an event log, in order of appearance. */
export interface Components {
  readonly frameworks: readonly string[]
  /** Processes of each framework; the second is a scheduler that took over. */
  readonly instances: ReadonlyMap<string, readonly string[]>
  /** Agents by the resources with which they registered. */
  readonly agents: ReadonlyMap<string, readonly string[]>
  readonly tasks: ReadonlyMap<string, readonly string[]>
  /** Tasks in the order in which their framework was informed of their end; running ones are last. */
  readonly endings: ReadonlyMap<string, readonly string[]>
  /** Executors `ID@AGENT` that are not made for a single task, by framework. */
  readonly executors: ReadonlyMap<string, readonly string[]>
  /** Agent of each task `FRAMEWORK/TASK`. */
  readonly taskAgents: ReadonlyMap<string, string>
  /** Framework of each executor `ID@AGENT`. */
  readonly executorFrameworks: ReadonlyMap<string, string>
}

class UniqueLists {
  readonly map = new Map<string, string[]>()

  add(key: string, value: string): void {
    const list = this.map.get(key)
    if (!list) this.map.set(key, [value])
    else if (!list.includes(value)) list.push(value)
  }
}

const REGISTRATIONS: ReadonlySet<string> = new Set(['FrameworkRegisteredMessage', 'SUBSCRIBED'])

function frameworksOf(items: readonly LoggedEvent[]): readonly string[] {
  const registered = items.filter(({ name, to }) => REGISTRATIONS.has(name) && to.role === 'framework')
  const all = [...registered, ...items].flatMap(({ framework }) => (framework === null ? [] : [framework]))
  return [...new Set(all)]
}

export function agentEndpoint({ from, to }: LoggedEvent): string | null {
  return [from, to].find(({ role }) => role === 'agent')?.id ?? null
}

/** Agent of each task: that of the offer that launched it, or where it first appeared. */
function agentsByTask(items: readonly LoggedEvent[]): ReadonlyMap<string, string> {
  const offers = new Map<string, string>()
  const taskAgents = new Map<string, string>()
  const assignAgent = (framework: string | null, task: string, agent: string | null | undefined): void => {
    const key = `${framework ?? ''}/${task}`
    if (agent && !taskAgents.has(key)) taskAgents.set(key, agent)
  }
  for (const item of items) {
    for (const { id, agent } of item.offers) offers.set(id, agent)
    for (const { task } of item.launches) assignAgent(item.framework, task, offers.get(item.offerIds[0] ?? ''))
    if (item.task !== null) assignAgent(item.framework, item.task, agentEndpoint(item))
  }
  return taskAgents
}

/** Key `ID@AGENT`, because several agents may have executors with the same id. */
export function executorKey(item: LoggedEvent): string | null {
  const agent = agentEndpoint(item) ?? item.agent
  return item.executor === null ? null : `${item.executor}@${agent ?? ''}`
}

function endingsOf(items: readonly LoggedEvent[], tasks: UniqueLists['map']): ReadonlyMap<string, readonly string[]> {
  const endings = new UniqueLists()
  for (const item of items)
    if (isUpdate(item) && item.to.role === 'framework' && isTerminal(item.state ?? ''))
      endings.add(item.framework ?? '', item.task ?? '')
  for (const [framework, list] of tasks) for (const task of list) endings.add(framework, task)
  return endings.map
}

/** Sorts executors by the launch of their first task, because it is random which of them starts first. */
function sortByTask(executors: UniqueLists['map'], tasks: UniqueLists['map'], items: readonly LoggedEvent[]): void {
  const firstLaunchIndex = new Map<string, number>()
  for (const item of items) {
    const key = executorKey(item)
    const launchIndex = tasks.get(item.framework ?? '')?.indexOf(item.task ?? '') ?? -1
    if (key !== null && launchIndex >= 0)
      firstLaunchIndex.set(key, Math.min(firstLaunchIndex.get(key) ?? launchIndex, launchIndex))
  }
  const rank = (key: string): number => firstLaunchIndex.get(key) ?? Number.MAX_SAFE_INTEGER
  for (const list of executors.values()) list.sort((a, b) => rank(a) - rank(b))
}

export function componentsOf({ items }: EventLog): Components {
  const instances = new UniqueLists()
  const agents = new UniqueLists()
  const tasks = new UniqueLists()
  const executors = new UniqueLists()
  const owners = new Map<string, string>()
  for (const item of items) {
    const { framework, from, to, task, name } = item
    for (const actor of [from, to])
      if (actor.role === 'framework' && framework !== null) instances.add(framework, actor.id)
    if (name === 'RegisterSlaveMessage') agents.add(item.resources ?? '', from.id)
    for (const launch of item.launches) tasks.add(framework ?? '', launch.task)
    if (task !== null && framework !== null) tasks.add(framework, task)
    const key = executorKey(item)
    if (key !== null && framework !== null && !owners.has(key)) owners.set(key, framework)
  }
  for (const item of items) {
    const key = executorKey(item)
    const owner = key === null ? undefined : owners.get(key)
    // A command executor has the id of its task, and is paired through that task.
    if (key === null || owner === undefined || tasks.map.get(owner)?.includes(item.executor ?? '')) continue
    executors.add(owner, key)
  }
  sortByTask(executors.map, tasks.map, items)
  const maps = { instances: instances.map, agents: agents.map, tasks: tasks.map, executors: executors.map }
  const endings = endingsOf(items, tasks.map)
  return {
    frameworks: frameworksOf(items),
    ...maps,
    endings,
    taskAgents: agentsByTask(items),
    executorFrameworks: owners,
  }
}

/**
 * Adds the framework to messages that an executor receives over HTTP, which name only the task. Source:
 * executor.proto, Event.
 */
export function withOwners(log: EventLog): EventLog {
  const { executorFrameworks: owners } = componentsOf(log)
  const items = log.items.map((item) => {
    if (item.framework !== null || item.task === null) return item
    return { ...item, framework: owners.get(executorKey(item) ?? '') ?? null }
  })
  return { ...log, items }
}

/** Translates the names of an event log. A name without a counterpart gets a question mark as prefix. */
export interface Names {
  readonly framework: (id: string) => string
  readonly agent: (id: string) => string
  readonly task: (framework: string, id: string) => string
  /** Whether a scheduler that took over is distinguished from its predecessor. */
  readonly distinguishesInstances: boolean
}

/** A log with its names, and their translation. */
export interface ComparedLog {
  readonly log: EventLog
  readonly components: Components
  readonly names: Names
}

export const OWN_NAMES: Names = {
  framework: (id) => id,
  agent: (id) => id,
  task: (_framework, id) => id,
  distinguishesInstances: true,
}

/** Pairs equal names first, then the remaining ones in order. */
function pairNames(
  theirs: readonly string[],
  ours: readonly string[],
  aliasesOf: (id: string) => readonly string[],
): ReadonlyMap<string, string> {
  const map = new Map<string, string>()
  for (const id of theirs) {
    const same = aliasesOf(id).find((name) => ours.includes(name))
    if (same !== undefined) map.set(id, same)
  }
  const taken = new Set(map.values())
  const free = ours.filter((id) => !taken.has(id))
  for (const id of theirs) {
    if (map.has(id)) continue
    const next = free.shift()
    if (next !== undefined) map.set(id, next)
  }
  return map
}

/** Pairs tasks by name, else in order of launch, or in order of their end for the frameworks in `byEnding`. */
function pairTasks(
  theirs: Components,
  ours: Components,
  frameworks: ReadonlyMap<string, string>,
  byEnding: ReadonlySet<string>,
): ReadonlyMap<string, string> {
  const map = new Map<string, string>()
  for (const framework of theirs.tasks.keys()) {
    const listOf = ({ endings, tasks }: Components, id: string) =>
      (byEnding.has(framework) ? endings : tasks).get(id) ?? []
    const theirTasks = listOf(theirs, framework)
    const ourTasks = listOf(ours, frameworks.get(framework) ?? '')
    const hasSameNames = !byEnding.has(framework) && theirTasks.every((task) => ourTasks.includes(task))
    for (const [index, task] of theirTasks.entries()) {
      const ourTask = hasSameNames ? task : ourTasks[index]
      if (ourTask !== undefined) map.set(`${framework}/${task}`, ourTask)
    }
  }
  return map
}

/** Alternative pairings of equal agents and tasks, tried if the usual order leads to differences. */
export interface Pairing {
  /** Frameworks whose tasks are paired in the order in which they ended. */
  readonly byEnding: ReadonlySet<string>
  /** Whether agents with the same resources are paired by their tasks instead of by their registration. */
  readonly byTasks: boolean
}

/** Pairs equal agents with the most tasks in common; those without a common task in their order. */
function pairAgents(
  theirs: Components,
  ours: Components,
  ourTaskKey: (key: string) => string,
  byTasks: boolean,
): ReadonlyMap<string, string> {
  const sharedTaskCount = (agent: string, ourAgent: string): number =>
    [...theirs.taskAgents].filter(([key, home]) => home === agent && ours.taskAgents.get(ourTaskKey(key)) === ourAgent)
      .length
  const map = new Map<string, string>()
  for (const [resources, list] of theirs.agents) {
    const free = ours.agents.get(resources) ?? []
    const pairs = list.flatMap((agent) =>
      free.map((ourAgent) => ({ agent, ourAgent, tasks: byTasks ? sharedTaskCount(agent, ourAgent) : 0 })),
    )
    const taken = new Set<string>()
    for (const { agent, ourAgent } of pairs.sort((a, b) => b.tasks - a.tasks)) {
      if (map.has(agent) || taken.has(ourAgent)) continue
      map.set(agent, ourAgent)
      taken.add(ourAgent)
    }
  }
  return map
}

export function pairAllNames(theirs: Components, ours: Components, { byEnding, byTasks }: Pairing): Names {
  const frameworks = pairNames(theirs.frameworks, ours.frameworks, (id) => [id, ...(theirs.instances.get(id) ?? [])])
  const tasks = pairTasks(theirs, ours, frameworks, byEnding)
  // Translates both parts of a recorded `FRAMEWORK/TASK`.
  const ourTaskKey = (key: string): string =>
    `${frameworks.get(key.split('/', 1)[0] ?? '') ?? ''}/${tasks.get(key) ?? ''}`
  const agents = pairAgents(theirs, ours, ourTaskKey, byTasks)
  const distinguishesInstances = theirs.frameworks.every((id) => {
    const ourInstances = ours.instances.get(frameworks.get(id) ?? '')
    return theirs.instances.get(id)?.length === ourInstances?.length
  })
  return {
    framework: (id) => frameworks.get(id) ?? `?${id}`,
    agent: (id) => agents.get(id) ?? `?${id}`,
    task: (framework, id) => tasks.get(`${framework}/${id}`) ?? `?${id}`,
    distinguishesInstances,
  }
}

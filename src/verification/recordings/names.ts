/**
 * Maps the names in a recording (`theirs`) to those in the simulated run (`ours`): frameworks by name or order of
 * registration, agents with the same resources by order of registration, tasks of a framework by name or order of
 * launch.
 */
import type { EventLog } from './eventLog.ts'
import { type NameIndex, taskKey } from './nameIndex.ts'

/** Translates the names of an event log. A name without a counterpart gets a question mark as prefix. */
export interface Names {
  readonly framework: (id: string) => string
  readonly agent: (id: string) => string
  readonly task: (framework: string, id: string) => string
  /** Whether a scheduler that took over is distinguished from its predecessor. */
  readonly distinguishesSchedulers: boolean
}

/** A log with its names, and their translation. */
export interface ComparedLog {
  readonly log: EventLog
  readonly index: NameIndex
  readonly names: Names
}

export const OWN_NAMES: Names = {
  framework: (id) => id,
  agent: (id) => id,
  task: (_framework, id) => id,
  distinguishesSchedulers: true,
}

/** Pairs frameworks by their id or their scheduler's name first, then the remaining ones in order. */
function pairFrameworks(theirs: NameIndex, ours: NameIndex): ReadonlyMap<string, string> {
  const map = new Map<string, string>()
  for (const id of theirs.frameworks) {
    const same = [id, ...(theirs.schedulersByFramework.get(id) ?? [])].find((name) => ours.frameworks.includes(name))
    if (same !== undefined) map.set(id, same)
  }
  const taken = new Set(map.values())
  const free = ours.frameworks.filter((id) => !taken.has(id))
  for (const id of theirs.frameworks) {
    if (map.has(id)) continue
    const next = free.shift()
    if (next !== undefined) map.set(id, next)
  }
  return map
}

/** Our task, by the `taskKey` of theirs. */
type TaskPairs = Map<string, { readonly id: string; readonly agent: string | undefined }>

/** Pairs tasks by name, else in order of launch, or in order of their end for the frameworks in `byEnding`. */
function pairTasks(
  theirs: NameIndex,
  ours: NameIndex,
  frameworks: ReadonlyMap<string, string>,
  byEnding: ReadonlySet<string>,
): TaskPairs {
  const pairs: TaskPairs = new Map()
  for (const framework of theirs.tasksByFramework.keys()) {
    const ourFramework = frameworks.get(framework) ?? ''
    const order = byEnding.has(framework) ? 'endOrderByFramework' : 'tasksByFramework'
    const [theirTasks, ourTasks] = [theirs[order].get(framework) ?? [], ours[order].get(ourFramework) ?? []]
    const hasSameNames = !byEnding.has(framework) && theirTasks.every((task) => ourTasks.includes(task))
    for (const [index, task] of theirTasks.entries()) {
      const id = hasSameNames ? task : ourTasks[index]
      if (id !== undefined)
        pairs.set(taskKey(framework, task), { id, agent: ours.agentByTaskKey.get(taskKey(ourFramework, id)) })
    }
  }
  return pairs
}

/** Alternative pairings of equal agents and tasks, tried if the usual order leads to differences. */
export interface Pairing {
  /** Frameworks whose tasks are paired in the order in which they ended. */
  readonly byEnding: ReadonlySet<string>
  /** Whether agents with the same resources are paired by their tasks instead of by their registration. */
  readonly byTasks: boolean
}

/** Pairs agents with equal resources: if `byTasks`, by the most tasks in common; otherwise in order of registration. */
function pairAgents(
  theirs: NameIndex,
  ours: NameIndex,
  ourTasks: TaskPairs,
  byTasks: boolean,
): ReadonlyMap<string, string> {
  const sharedTaskCount = (agent: string, ourAgent: string): number =>
    [...theirs.agentByTaskKey].filter(([key, home]) => home === agent && ourTasks.get(key)?.agent === ourAgent).length
  const map = new Map<string, string>()
  for (const [resources, theirAgents] of theirs.agentsByResources) {
    const ourAgents = ours.agentsByResources.get(resources) ?? []
    const pairs = theirAgents.flatMap((agent) =>
      ourAgents.map((ourAgent) => ({ agent, ourAgent, tasks: byTasks ? sharedTaskCount(agent, ourAgent) : 0 })),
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

export function pairAllNames(theirs: NameIndex, ours: NameIndex, { byEnding, byTasks }: Pairing): Names {
  const frameworks = pairFrameworks(theirs, ours)
  const tasks = pairTasks(theirs, ours, frameworks, byEnding)
  const agents = pairAgents(theirs, ours, tasks, byTasks)
  const distinguishesSchedulers = theirs.frameworks.every((id) => {
    const ourSchedulers = ours.schedulersByFramework.get(frameworks.get(id) ?? '')
    return theirs.schedulersByFramework.get(id)?.length === ourSchedulers?.length
  })
  return {
    framework: (id) => frameworks.get(id) ?? `?${id}`,
    agent: (id) => agents.get(id) ?? `?${id}`,
    task: (framework, id) => tasks.get(taskKey(framework, id))?.id ?? `?${id}`,
    distinguishesSchedulers,
  }
}

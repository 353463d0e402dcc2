/**
 * Maps the names in a recording (`real`) to those in the simulated run (`sim`): frameworks by name or order of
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
  /** Whether to tell schedulers apart after a failover. That needs the same number of them in both logs. */
  readonly distinguishesSchedulers: boolean
}

/** A log with its names, and their translation. */
export interface ComparedLog {
  readonly log: EventLog
  readonly index: NameIndex
  readonly names: Names
}

export const UNTRANSLATED_NAMES: Names = {
  framework: (id) => id,
  agent: (id) => id,
  task: (_framework, id) => id,
  distinguishesSchedulers: true,
}

/** Alternative pairings of equal agents and tasks, tried if the usual order leads to differences. */
export interface Pairing {
  /** Frameworks whose tasks are paired in the order in which they ended. */
  readonly pairedByEnd: ReadonlySet<string>
  /** Whether agents with the same resources are paired by their tasks instead of by their registration. */
  readonly agentsByTasks: boolean
}

export function pairAllNames(real: NameIndex, sim: NameIndex, pairing: Pairing): Names {
  const frameworks = pairFrameworks(real, sim)
  const tasks = pairTasks(real, sim, frameworks, pairing)
  const agents = pairAgents(real, sim, tasks, pairing)
  const distinguishesSchedulers = real.frameworks.every((id) => {
    const simSchedulers = sim.schedulersByFramework.get(frameworks.get(id) ?? '')
    return real.schedulersByFramework.get(id)?.length === simSchedulers?.length
  })
  return {
    framework: (id) => frameworks.get(id) ?? `?${id}`,
    agent: (id) => agents.get(id) ?? `?${id}`,
    task: (framework, id) => tasks.get(taskKey(framework, id))?.id ?? `?${id}`,
    distinguishesSchedulers,
  }
}

/** The simulated id, by the real one. */
type IdPairs = ReadonlyMap<string, string>

/** Pairs frameworks by their id or their scheduler's name first, then the remaining ones in order. */
function pairFrameworks(real: NameIndex, sim: NameIndex): IdPairs {
  const map = new Map<string, string>()
  for (const id of real.frameworks) {
    const same = [id, ...(real.schedulersByFramework.get(id) ?? [])].find((name) => sim.frameworks.includes(name))
    if (same !== undefined) map.set(id, same)
  }
  const taken = new Set(map.values())
  const free = sim.frameworks.filter((id) => !taken.has(id))
  for (const id of real.frameworks) {
    if (map.has(id)) continue
    const next = free.shift()
    if (next !== undefined) map.set(id, next)
  }
  return map
}

/** The simulated task, by the `taskKey` of the real one. */
type TaskPairs = Map<string, { readonly id: string; readonly agent: string | undefined }>

/** Pairs tasks by name, else in order of launch, or in order of their end for the frameworks in `pairedByEnd`. */
function pairTasks(real: NameIndex, sim: NameIndex, frameworks: IdPairs, { pairedByEnd }: Pairing): TaskPairs {
  const pairs: TaskPairs = new Map()
  for (const framework of real.tasksByFramework.keys()) {
    const simFramework = frameworks.get(framework) ?? ''
    const order = pairedByEnd.has(framework) ? 'endOrderByFramework' : 'tasksByFramework'
    const [realTasks, simTasks] = [real[order].get(framework) ?? [], sim[order].get(simFramework) ?? []]
    const hasSameNames = !pairedByEnd.has(framework) && realTasks.every((task) => simTasks.includes(task))
    for (const [index, task] of realTasks.entries()) {
      const id = hasSameNames ? task : simTasks[index]
      if (id !== undefined)
        pairs.set(taskKey(framework, task), { id, agent: sim.agentByTaskKey.get(taskKey(simFramework, id)) })
    }
  }
  return pairs
}

/** Pairs agents with equal resources: by the most tasks in common, or else in order of registration. */
function pairAgents(real: NameIndex, sim: NameIndex, simTasks: TaskPairs, { agentsByTasks }: Pairing): IdPairs {
  const sharedTaskCount = (agent: string, simAgent: string): number =>
    [...real.agentByTaskKey].filter(([key, home]) => home === agent && simTasks.get(key)?.agent === simAgent).length
  const map = new Map<string, string>()
  for (const [resources, realAgents] of real.agentsByResources) {
    const simAgents = sim.agentsByResources.get(resources) ?? []
    const pairs = realAgents.flatMap((agent) =>
      simAgents.map((simAgent) => ({ agent, simAgent, tasks: agentsByTasks ? sharedTaskCount(agent, simAgent) : 0 })),
    )
    const taken = new Set<string>()
    for (const { agent, simAgent } of pairs.sort((a, b) => b.tasks - a.tasks)) {
      if (map.has(agent) || taken.has(simAgent)) continue
      map.set(agent, simAgent)
      taken.add(simAgent)
    }
  }
  return map
}

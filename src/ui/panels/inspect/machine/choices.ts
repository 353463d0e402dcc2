/**
 * Chooses, names and groups the state machines in the menu of the state chart. A machine's id is one of these:
 * - a component: `master`, `agent-1`, `task:ID`, `observer:AGENT` (the master's pinger of that agent), `updates:AGENT`
 *   (its status update manager), `driver:FRAMEWORK` (scheduler driver) or `execdriver:…` (executor driver);
 * - an object inside a component, which is its owner: `master/task:ID` is the master's view of a task.
 *
 * `shown` is the id of the machine whose chart is open. `ordinal` is the playback position, as the index of a record in
 * the run's trace.
 */
import type { Words } from '#content/locales/words.ts'
import { stateIndex } from '#derive/trace/stateIndex.ts'
import { agentOf, ownerOf } from '#model/roles.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { groups } from 'd3'
import { componentName } from '../../../widgets/names.ts'

export const MAX_COMPONENTS = 80
/** Of the machines within one component, only those that changed last are considered. */
export const MAX_MACHINES_PER_COMPONENT = 24
/** Number of listed machines of the shown machine's kind, such as the other agents. */
const MAX_OF_SHOWN_KIND = 4
/** Low-level machines, listed only while one of their kind is shown. The sequence diagram can still open them. */
const LOW_LEVEL_ID = /^(?:client$|observer:|driver:|execdriver:|updates:[^/]*$)/
const UUID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/

/** The component that a machine is listed under: its process or its agent. All `task:ID` share the group `task`. */
function groupOf(id: string): string {
  const component = ownerOf(id) ?? id
  if (component === 'allocator' || component.startsWith('observer:')) return 'master'
  if (component.startsWith('driver:')) return component.slice('driver:'.length)
  return agentOf(component) ?? (component.startsWith('task:') ? 'task' : component)
}

/** Several components keep a machine for the same task, so the name includes the owner. */
export function machineName(words: Words, id: string): string {
  const owner = ownerOf(id)
  const name = componentName(words, id)
  if (id.startsWith('execdriver:')) return words.t('name.driverOf', { name })
  if (owner === null) return name
  return words.with('machine').t('machine.keptBy', { name, owner: componentName(words, owner) })
}

/** An id without its names: `agent-2/executor:web.1` and `agent-1/executor:db.7` both give `agent/executor`. */
function kindOf(id: string, agents: ReadonlySet<string>): string {
  const withoutName = (part: string): string => part.replace(/:.*/s, '')
  const component = ownerOf(id) ?? id // `agent-2`
  const object = id.slice(component.length) // `/executor:web.1`
  return (agents.has(component) ? 'agent' : withoutName(component)) + withoutName(object)
}

/** The machines that exist at a record, and `shown` even if it has ended. */
function liveMachinesAt(trace: TraceStore, ordinal: number, shown: string): readonly string[] {
  const index = stateIndex(trace)
  const components = new Set([...index.components(ordinal, MAX_COMPONENTS), ownerOf(shown) ?? shown])
  const objects = index.childMachineStates([...components], ordinal, MAX_MACHINES_PER_COMPONENT).map(({ of: id }) => id)
  return [...new Set([...components, ...objects, shown])]
}

/** Whether two machines are about the same thing. All machines of a task have the task's UUID in their ids. */
function isRelated(id: string, shown: string): boolean {
  const taskUuid = UUID.exec(shown)?.[0]
  return id.includes(taskUuid ?? shown)
}

/** The live machines: first `shown`, then related ones, then those of the same agent, then the rest. */
function byRelevance(trace: TraceStore, agents: ReadonlySet<string>, ordinal: number, shown: string): Set<string> {
  const index = stateIndex(trace)
  const live = liveMachinesAt(trace, ordinal, shown)
  const lastChangeOrdinal = (id: string): number => index.at(id, ordinal)?.ordinal ?? -1
  const newestFirst = live.toSorted((a, b) => lastChangeOrdinal(b) - lastChangeOrdinal(a))
  const related = newestFirst.filter((id) => isRelated(id, shown))
  const relatedGroups = live.filter((id) => isRelated(id, shown)).map(groupOf)
  const agent = relatedGroups.find((group) => agents.has(group))
  // `observer:agent-2` is listed under the master, but is about agent-2 too.
  const ofSameAgent = agent ? newestFirst.filter((id) => groupOf(id) === agent || id.endsWith(`:${agent}`)) : []
  return new Set([shown, ...related, ...ofSameAgent, ...newestFirst])
}

/**
 * The ids for the menu. A run has too many machines to list, so we keep the most relevant one of each kind. While a
 * task on agent-2 is `shown`, the listed agent is agent-2, and the listed executor is that of the task.
 */
export function machineShortlist(trace: TraceStore, agents: ReadonlySet<string>, ordinal: number, shown: string) {
  const idsByKind = groups(byRelevance(trace, agents, ordinal, shown), (id) => kindOf(id, agents))
  return idsByKind.flatMap(([, ids]) => {
    if (ids.includes(shown)) return ids.slice(0, MAX_OF_SHOWN_KIND)
    return ids.slice(0, 1).filter((id) => !LOW_LEVEL_ID.test(id))
  })
}

/** All live machines. */
export function allMachineChoices(words: Words, trace: TraceStore, ordinal: number, shown = 'master') {
  return groupMachineChoices(words, liveMachinesAt(trace, ordinal, shown))
}

/** Groups the machines by component. No two choices have the same name. */
export function groupMachineChoices(words: Words, ids: readonly string[]) {
  const countByName = new Map<string, number>()
  const named: { id: string; name: string }[] = []
  for (const id of ids) {
    const name = machineName(words, id)
    const n = (countByName.get(name) ?? 0) + 1
    countByName.set(name, n)
    named.push({ id, name: n === 1 ? name : words.with('machine').t('machine.numbered', { name, n }) })
  }
  return groups(named, ({ id }) => groupOf(id)).map(([group, members]) => {
    const byName = members.toSorted((a, b) => a.name.localeCompare(b.name, words.locale, { numeric: true }))
    const componentFirst = [...byName.filter(({ id }) => id === group), ...byName.filter(({ id }) => id !== group)]
    return { name: group === 'task' ? words.t('lane.task') : componentName(words, group), choices: componentFirst }
  })
}

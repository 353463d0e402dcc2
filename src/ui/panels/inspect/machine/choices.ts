/**
 * The state machines in the chart's picker. An id names a component, or an object that a component owns
 * (`master/task:ID`). Besides `master` or `agent-1`, components include `observer:AGENT` (pings the agent),
 * `updates:AGENT` (status update manager), `driver:FRAMEWORK`, `execdriver:…` (executor driver) and `task:ID`.
 */
import { MACHINE_TEXTS } from '#content/locales/features/machine.ts'
import type { Words } from '#content/locales/words.ts'
import { stateIndex } from '#derive/trace/stateIndex.ts'
import { agentOf, ownerOf } from '#model/roles.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { groups, sort } from 'd3'
import { componentName } from '../../../widgets/names.ts'

const MAX_COMPONENTS = 80
/** Of the machines within one component, only those that changed last are considered. */
const MAX_MACHINES_PER_COMPONENT = 24
/** Number of listed machines of the shown machine's kind, such as the other agents. */
const MAX_SIBLINGS = 4
/** Low-level machines, listed only while one of their kind is shown. The diagram can still open them. */
const LOW_LEVEL_ID = /^(?:client$|observer:|driver:|execdriver:|updates:[^/]*$)/
const UUID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/

/** The component that a machine is listed under: its process, or the agent on which it runs. */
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
  return words.with(MACHINE_TEXTS).t('machine.keptBy', { name, owner: componentName(words, owner) })
}

/** An id without its names: `agent-2/executor:web.1` and `agent-1/executor:db.7` both give `agent/executor`. */
function kindOf(id: string, agents: ReadonlySet<string>): string {
  const beforeColon = (text: string): string => text.replace(/:.*/s, '')
  const component = ownerOf(id) ?? id
  return (agents.has(component) ? 'agent' : beforeColon(component)) + beforeColon(id.slice(component.length))
}

/** The machines that exist at a record, and `shown` even if it has ended. */
function liveAt(trace: TraceStore, ordinal: number, shown: string): readonly string[] {
  const index = stateIndex(trace)
  const components = new Set([...index.components(ordinal, MAX_COMPONENTS), ownerOf(shown) ?? shown])
  return [...new Set([...components, ...index.childMachineIds(components, ordinal, MAX_MACHINES_PER_COMPONENT), shown])]
}

/**
 * The ids for the picker: one live machine of each kind. While a task on agent-2 is `shown`, the list has that task's
 * executor and agent-2. Of a kind that is unrelated to the task, it has the machine that changed last.
 */
export function machineShortlist(trace: TraceStore, agents: ReadonlySet<string>, ordinal: number, shown: string) {
  const index = stateIndex(trace)
  const live = liveAt(trace, ordinal, shown)
  // All machines of a task have its UUID in their ids. Without a UUID, a related id contains the whole shown id.
  const sharedIdPart = UUID.exec(shown)?.[0] ?? shown
  const relatedIds = new Set(live.filter((id) => id.includes(sharedIdPart)))
  const agent = [...relatedIds].map(groupOf).find((group) => agents.has(group))
  const isOfSameAgent = (id: string): boolean => groupOf(id) === agent || id.endsWith(`:${agent}`)
  const lastChangeOrdinal = (id: string): number => index.at(id, ordinal)?.ordinal ?? -1
  const newestFirst = live.toSorted((a, b) => lastChangeOrdinal(b) - lastChangeOrdinal(a))
  const ofSameTask = newestFirst.filter((id) => relatedIds.has(id))
  const mostRelevantFirst = new Set([shown, ...ofSameTask, ...newestFirst.filter(isOfSameAgent), ...newestFirst])
  return groups(mostRelevantFirst, (id) => kindOf(id, agents)).flatMap(([, idsOfKind]) => {
    if (idsOfKind.includes(shown)) return idsOfKind.slice(0, MAX_SIBLINGS)
    return idsOfKind.slice(0, 1).filter((id) => !LOW_LEVEL_ID.test(id))
  })
}

/** All live machines, for the author of a lesson. */
export function allMachineChoices(words: Words, trace: TraceStore, ordinal: number, shown = 'master') {
  return groupMachineChoices(words, liveAt(trace, ordinal, shown))
}

/** Groups the machines by component. No two choices have the same name. */
export function groupMachineChoices(words: Words, ids: readonly string[]) {
  const countByName = new Map<string, number>()
  const named: { id: string; name: string }[] = []
  for (const id of ids) {
    const name = machineName(words, id)
    const n = (countByName.get(name) ?? 0) + 1
    countByName.set(name, n)
    named.push({ id, name: n === 1 ? name : words.with(MACHINE_TEXTS).t('machine.numbered', { name, n }) })
  }
  return groups(named, ({ id }) => groupOf(id)).map(([group, members]) => {
    const byName = members.toSorted((a, b) => a.name.localeCompare(b.name, words.locale, { numeric: true }))
    const componentFirst = sort(byName, ({ id }) => id !== group)
    return { name: group === 'task' ? words.t('lane.task') : componentName(words, group), choices: componentFirst }
  })
}

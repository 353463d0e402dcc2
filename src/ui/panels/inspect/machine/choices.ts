/** The machines that the picker offers, grouped by the component that keeps them. */
import { pushTo } from '#base/collections.ts'
import { MACHINE_TEXTS } from '#content/locales/features/machine.ts'
import type { Words } from '#content/locales/words.ts'
import { stateIndex } from '#derive/trace/stateIndex.ts'
import { agentOf, ownerOf } from '#model/roles.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { componentName } from '../../../widgets/names.ts'

interface ChoiceGroup {
  readonly name: string
  /** No two choices have the same name. */
  readonly choices: readonly { readonly id: string; readonly name: string }[]
}

const MAX_COMPONENTS = 80
/** Of the machines within one component, those that changed last are offered. */
const MAX_WITHIN = 24

/** The component that a machine is listed under: its process, or the agent on which it runs. */
function groupOf(id: string): string {
  const component = ownerOf(id) ?? id
  if (component === 'allocator' || component.startsWith('observer:')) return 'master'
  if (component.startsWith('driver:')) return component.slice('driver:'.length)
  return agentOf(component) ?? (component.startsWith('task:') ? 'task' : component)
}

/** Several components keep a machine for the same task, so the name includes the keeper. */
export function machineName(words: Words, id: string): string {
  const owner = ownerOf(id)
  const name = componentName(words, id)
  if (id.startsWith('execdriver:')) return words.t('name.driverOf', { name })
  if (owner === null) return name
  return words.with(MACHINE_TEXTS).t('machine.keptBy', { name, owner: componentName(words, owner) })
}

/** The machines that exist at a record, and `shown` even if it has ended. */
export function choicesAt(words: Words, trace: TraceStore, ordinal: number, shown: string): readonly ChoiceGroup[] {
  const index = stateIndex(trace)
  const components = new Set([...index.components(ordinal, MAX_COMPONENTS), ownerOf(shown) ?? shown])
  const within = index.within(components, ordinal, MAX_WITHIN)
  const groups = new Map<string, { id: string; name: string }[]>()
  const uses = new Map<string, number>()
  for (const id of new Set([...components, ...within, shown])) {
    const name = machineName(words, id)
    const n = (uses.get(name) ?? 0) + 1
    uses.set(name, n)
    const choice = { id, name: n === 1 ? name : words.with(MACHINE_TEXTS).t('machine.numbered', { name, n }) }
    pushTo(groups, groupOf(id), choice)
  }
  return [...groups].map(([group, choices]) => ({
    name: group === 'task' ? words.t('lane.task') : componentName(words, group),
    choices: choices.toSorted(
      (a, b) =>
        Number(b.id === group) - Number(a.id === group) ||
        a.name.localeCompare(b.name, words.locale, { numeric: true }),
    ),
  }))
}

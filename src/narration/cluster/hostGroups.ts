/** The same action on several agents at one moment is one event, such as a rack that loses power. */
import { getOrAdd } from '#base/collections.ts'
import { fieldOf, listOf, sameJson } from '#base/json.ts'
import type { ActionName } from '#model/actions/actions.ts'
import { actsOn } from '#model/actions/traits.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { placeOf } from './places.ts'
import type { Phrases } from '../text/phrases.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { agentsStartedBy } from '#facts/why/agentSnapshots.ts'

type AnyAction = { readonly do: ActionName }

const AGENT_IDS = new WeakMap<Scenario, ReadonlySet<string>>()
export const agentIdsOf = (scenario: Scenario): ReadonlySet<string> =>
  getOrAdd(AGENT_IDS, scenario, () => new Set(agentsStartedBy({ scenario, at: Infinity }).map(({ id }) => id)))

/** The agent that an action is aimed at, or whose link to the master it cuts or repairs. */
export function hostOf(scenario: Scenario, action: AnyAction): string | undefined {
  const [agent, ends] = [fieldOf(action, 'agent'), listOf(action, 'between')]
  if (ends.includes('master')) return ends.map(String).find((end) => agentIdsOf(scenario).has(end))
  return actsOn(action, 'agent', 'agentUse', 'machine') ? String(fieldOf(agent, 'id') ?? agent) : undefined
}

/** With a group's name in the place of its agent, an action's own texts describe the group. */
export const aimedAt = <A extends AnyAction>(action: A, name: string): A =>
  'between' in action ? { ...action, between: ['master', name] } : { ...action, agent: name }

/** Whether two actions are aimed at hosts, and have the same options. Either may have had no effect. */
export function isSameButForHost(scenario: Scenario, action: AnyAction, model: AnyAction): boolean {
  const optionsOf = (one: AnyAction) => ({ ...aimedAt(one, ''), impossible: '' })
  return (
    action.do === model.do &&
    sameJson(optionsOf(action), optionsOf(model)) &&
    [action, model].every((one) => hostOf(scenario, one) !== undefined)
  )
}

/** `rack a` or `zone b` for exactly the agents of one, else `4 hosts`. `count` is the grammatical number. */
export function hostGroupName(phrases: Phrases, moment: Pick<TraceMoment, 'scenario' | 'at'>, ids: readonly string[]) {
  const members = new Set(ids)
  const all = agentsStartedBy(moment).map((spec) => ({ isMember: members.has(spec.id), ...placeOf(spec) }))
  const { rack, zone } = all.find(({ isMember }) => isMember) ?? {}
  const isExactly = (isInside: (one: (typeof all)[number]) => boolean) =>
    all.every((one) => one.isMember === isInside(one))
  if (rack && isExactly((one) => one.rack === rack)) return { name: phrases.t('hosts.rack', { name: rack }), count: 1 }
  if (zone && isExactly((one) => one.zone === zone)) return { name: phrases.t('hosts.zone', { name: zone }), count: 1 }
  if (rack && zone && isExactly((one) => one.rack === rack && one.zone === zone))
    return { name: phrases.t('hosts.rackInZone', { rack, zone }), count: 1 }
  return { name: phrases.t('hosts', { count: ids.length }), count: ids.length }
}

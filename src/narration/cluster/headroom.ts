/**
 * Finds the headroom: what the allocator offers to no other role, because a role has not used its quota guarantee.
 * The allocator keeps only a total for the cluster. To draw it, we place it on the agents with the most room.
 */
import { sort } from 'd3'
import { allocatorRecordAt } from '#facts/trace/allocatorRecord.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { quotasAt } from '#facts/why/quota.ts'
import type { AgentView } from './agents.ts'
import { type Amounts, mapAmounts, MEASURES, subtractAmounts, sumAmounts } from './amounts.ts'

const hasAny = (amounts: Amounts): boolean => MEASURES.some((measure) => amounts[measure] > 0)

/** What is neither used, offered, reserved nor held back already. */
function roomOn({ unused, offeredTo, reservedFor, heldBackFor = [] }: AgentView): Amounts {
  const taken = [...offeredTo, ...reservedFor, ...heldBackFor].map(([, amounts]) => amounts)
  return subtractAmounts(unused, sumAmounts(taken))
}

function holdBack(agents: readonly AgentView[], role: string, unmet: Amounts): readonly AgentView[] {
  const changed = new Map<AgentView, AgentView>()
  const active = agents.filter(({ status }) => status === 'active')
  let rest = unmet
  for (const agent of sort(active, ({ unused }) => -unused.cpus)) {
    if (!hasAny(rest)) break
    const [room, wanted] = [roomOn(agent), rest]
    const held = mapAmounts((measure) => Math.max(0, Math.min(room[measure], wanted[measure])))
    if (hasAny(held)) changed.set(agent, { ...agent, heldBackFor: [...(agent.heldBackFor ?? []), [role, held]] })
    rest = subtractAmounts(rest, held)
  }
  return agents.map((agent) => changed.get(agent) ?? agent)
}

/** An open offer counts towards the guarantee of its framework's role. */
function offeredToRole({ scenario }: TraceMoment, agents: readonly AgentView[], role: string): Amounts {
  const members = scenario.frameworks.filter(({ roles }) => roles.some((path) => path.split('/')[0] === role))
  const offers = agents.flatMap(({ offeredTo }) => offeredTo)
  return sumAmounts(
    offers.flatMap(([framework, amounts]) => (members.some(({ id }) => id === framework) ? amounts : [])),
  )
}

export function withHeadroom(moment: TraceMoment, agents: readonly AgentView[]): readonly AgentView[] {
  if (quotasAt(moment).size === 0) return agents
  const quotas = quotasAt({ ...moment, ordinal: allocatorRecordAt(moment.trace, moment.ordinal) })
  return [...quotas].reduce((views, [role, { guarantees, allocated }]) => {
    const unused = mapAmounts((measure) => ((guarantees[measure] ?? 0) - (allocated[measure] ?? 0)) / 1000)
    return hasAny(unused) ? holdBack(views, role, subtractAmounts(unused, offeredToRole(moment, agents, role))) : views
  }, agents)
}

/** Lists the agents on which one more instance would nearly fit, for the picture. */
import type { AgentRoom, Misfit } from '#model/questions.ts'
import { formatResources, subtractResources } from '#model/resources.ts'
import type { Cause } from './moment.ts'
import { hardRefusal, lackOf, type Search, type Trial } from './search.ts'

const MAX_AGENTS = 100

/** Misfits of an agent; of one that has room and is not offered, the allocator's refusal. */
function misfitsWithRefusal(search: Search, { room, returned }: Trial): readonly Misfit[] {
  const refusal = returned.misfits.length === 0 ? hardRefusal(search, room.agent) : null
  return refusal ? [{ reason: refusal.reason as Cause['why'] }] : returned.misfits
}

/** Agents with the best fit, for the picture; those that the cause names come first. */
export function nearest(search: Search, cause: Cause | null): readonly AgentRoom[] {
  const { trials } = search
  const { agent: first, busy: second } = cause?.facts ?? {}
  const rankOf = ({ room: { agent, standing } }: Trial): number =>
    agent === first ? 3 : agent === second ? 2 : Number(standing === 'active')
  return trials
    .toSorted((a, b) => rankOf(b) - rankOf(a) || lackOf(a) - lackOf(b))
    .slice(0, MAX_AGENTS)
    .map((trial) => {
      const { room, free, returned } = trial
      return {
        agent: room.agent,
        standing: room.standing,
        total: formatResources(room.total),
        free: formatResources(returned.free),
        closed: formatResources(subtractResources(room.unused, free)),
        misfits: misfitsWithRefusal(search, trial),
        ...(room.holders.length === 0 ? {} : { heldBy: room.holders.join(', ') }),
      }
    })
}

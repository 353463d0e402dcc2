/** Selects the relevant lanes at a moment, for pictures with room for few lanes. */
import type { Depth } from '#model/trace/records.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { type Components, LaneRegistry } from '../diagram/lanes.ts'
import { sequence } from '../text/sequence.ts'
import { DEFAULT_VIEW } from '../view.ts'

export interface LaneContext {
  readonly components: Components
  readonly depth: Depth
  readonly ordinal: number
}

/** Number of records before a part that are searched for its messages. */
const REACH = 2000

/** Components that the record itself names. */
function spokenOf(trace: TraceStore, ordinal: number): readonly string[] {
  const record = recordAt(trace, ordinal) as unknown as Readonly<Record<string, unknown>>
  const keys = record['type'] === 'state' ? ['of'] : ['of', 'from', 'to']
  return keys.flatMap((key) => (typeof record[key] === 'string' ? [record[key]] : []))
}

/**
 * Ids of the lanes to hide, so that `most` remain: those that the record names, and those of the newest messages
 * before it. Empty if there are no more than that.
 */
export function quietLanes(
  trace: TraceStore,
  { components, depth, ordinal }: LaneContext,
  most: number,
): readonly string[] {
  const { lanes, messages } = sequence(trace, {
    components,
    depth,
    from: Math.max(0, ordinal - REACH),
    to: ordinal + 1,
  })
  const entry = new LaneRegistry(components, { ...DEFAULT_VIEW, depth })
  const all = new Set([...entry.lanes, ...lanes].map(({ id }) => id))
  if (all.size <= most) return []
  const kept = new Set(spokenOf(trace, ordinal).map((component) => entry.laneOf(component).id))
  for (const { from, to } of messages.toReversed()) {
    const more = new Set([...kept, from.id, to.id])
    if (more.size > most) break
    for (const id of more) kept.add(id)
  }
  return [...all].filter((id) => !kept.has(id))
}

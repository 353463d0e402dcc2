/**
 * Describes a trace record for a shared link, and finds the record again even if a newer release simulates the run
 * differently. An ordinal is a record's index. A position that was written by hand has no time (`UNTIMED`).
 */
import type { RecordType } from '../trace/records.ts'
import type { TraceStore } from '../trace/store.ts'
import { TraceChecksums } from './checksum.ts'
import { type LinkPosition, UNTIMED } from './types.ts'

const MESSAGES: ReadonlySet<RecordType> = new Set(['sent', 'delivered', 'lost'])

/** Name of a record in a link: message, event, timer or state; the type if it has no name. */
export function recordName(trace: TraceStore, ordinal: number): string {
  return trace.nameAt(ordinal) || trace.typeOf(ordinal)
}

/** Position of an existing record, for a link. */
export function positionOf(trace: TraceStore, ordinal: number, sums = new TraceChecksums(trace)): LinkPosition {
  return {
    ordinal,
    at: trace.at[ordinal] as number,
    name: recordName(trace, ordinal),
    ...(hasNamesake(trace, ordinal) ? { type: trace.typeOf(ordinal) } : {}),
    checksum: sums.at(ordinal),
  }
}

function isMessage(trace: TraceStore, ordinal: number): boolean {
  return MESSAGES.has(trace.typeOf(ordinal))
}

/** Whether a record that is no message shares its name, such as "exit", and its time with a message. */
function hasNamesake(trace: TraceStore, ordinal: number): boolean {
  if (ordinal < 0 || isMessage(trace, ordinal)) return false
  const name = recordName(trace, ordinal)
  const isNamesake = (i: number): boolean => isMessage(trace, i) && recordName(trace, i) === name
  const at = trace.at[ordinal]
  for (let i = ordinal - 1; i >= 0 && trace.at[i] === at; i -= 1) if (isNamesake(i)) return true
  for (let i = ordinal + 1; i < trace.count && trace.at[i] === at; i += 1) if (isNamesake(i)) return true
  return false
}

/** Whether the trace has grown past the position, so that the result of `locatePosition` is final. */
export function traceReaches(trace: TraceStore, position: LinkPosition): boolean {
  return trace.count > position.ordinal && (trace.at[trace.count - 1] ?? -1) > position.at
}

export interface FoundMoment {
  /** Ordinal of the record; -1 if the trace is empty. */
  readonly ordinal: number
  /**
   * `same`: the run replays as it did when the link was created. `moved`: it replays differently, and this is the
   * nearest record with that name and type. `lost`: no record has that name, and this is the last one at that time.
   */
  readonly how: 'same' | 'moved' | 'lost'
}

/**
 * Record of a position: the same one, or the nearest by time and then by ordinal. O(records) only if the run replays
 * differently.
 */
export function locatePosition(trace: TraceStore, position: LinkPosition): FoundMoment {
  const { ordinal, at, name, checksum } = position
  const isAtSameOrdinal =
    ordinal < trace.count &&
    (at === UNTIMED || trace.at[ordinal] === at) &&
    (name === '' || recordName(trace, ordinal) === name)
  if (isAtSameOrdinal && (checksum === null || new TraceChecksums(trace).at(ordinal) === checksum))
    return { ordinal, how: 'same' }
  if (at === UNTIMED) return { ordinal: Math.min(ordinal, trace.count - 1), how: 'lost' }
  const nearest = nearestNamed(trace, position)
  return nearest < 0 ? { ordinal: trace.ordinalAt(at), how: 'lost' } : { ordinal: nearest, how: 'moved' }
}

/** Nearest record with the name, by time, then type, then ordinal; or -1. A link without a type prefers messages. */
function nearestNamed(trace: TraceStore, { ordinal, at, name, type }: LinkPosition): number {
  let best = -1
  let bestDistanceMs = Infinity
  const isOfType = (i: number): boolean => (type === undefined ? isMessage(trace, i) : trace.typeOf(i) === type)
  const winsTie = (i: number): boolean =>
    isOfType(i) === isOfType(best) ? Math.abs(i - ordinal) < Math.abs(best - ordinal) : isOfType(i)
  for (let i = 0; i < trace.count; i += 1) {
    const distanceMs = Math.abs((trace.at[i] as number) - at)
    if (distanceMs > bestDistanceMs || recordName(trace, i) !== name) continue
    if (distanceMs === bestDistanceMs && !winsTie(i)) continue
    best = i
    bestDistanceMs = distanceMs
  }
  return best
}

/**
 * Describes a trace record for a shared link, and finds the record again even if a newer release simulates the run
 * differently. The description, a `LinkPosition`, has the record's index (`ordinal`), time (`at`), name and checksum.
 * In a link that was written by hand, the time may be `UNTIMED`, the name empty and the checksum null.
 */
import type { RecordType } from '../trace/records.ts'
import type { TraceStore } from '../trace/store.ts'
import { TraceChecksums } from './checksum.ts'
import { type LinkPosition, UNTIMED } from './types.ts'

const MESSAGE_TYPES: ReadonlySet<RecordType> = new Set(['sent', 'delivered', 'lost'])

/** Name of a record in a link: message, event, timer or state; the type if it has no name. */
export function recordName(trace: TraceStore, ordinal: number): string {
  return trace.nameAt(ordinal) || trace.typeOf(ordinal)
}

/** The checksum covers the run up to the record, and so shows later whether the run is still the same. */
export function positionOf(trace: TraceStore, ordinal: number, checksums = new TraceChecksums(trace)): LinkPosition {
  return {
    ordinal,
    at: trace.at[ordinal] as number,
    name: recordName(trace, ordinal),
    // To keep links short, the type is stored only if the search would otherwise prefer a message to this record.
    ...(isConfusableWithMessage(trace, ordinal) ? { type: trace.typeOf(ordinal) } : {}),
    checksum: checksums.at(ordinal),
  }
}

function isMessage(trace: TraceStore, ordinal: number): boolean {
  return MESSAGE_TYPES.has(trace.typeOf(ordinal))
}

/** Whether the record is not a message, but a message at the same time has the same name, such as "exit". */
function isConfusableWithMessage(trace: TraceStore, ordinal: number): boolean {
  if (ordinal < 0 || isMessage(trace, ordinal)) return false
  const name = recordName(trace, ordinal)
  const isMessageOfName = (i: number): boolean => isMessage(trace, i) && recordName(trace, i) === name
  const at = trace.at[ordinal]
  for (let i = ordinal - 1; i >= 0 && trace.at[i] === at; i -= 1) if (isMessageOfName(i)) return true
  for (let i = ordinal + 1; i < trace.count && trace.at[i] === at; i += 1) if (isMessageOfName(i)) return true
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

/** Finds the record that a position describes. Searches the whole trace only if the run replays differently. */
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
  return nearest === null ? { ordinal: trace.ordinalAt(at), how: 'lost' } : { ordinal: nearest, how: 'moved' }
}

/** The nearest record with the name: by time, then type, then ordinal. A link without a type prefers messages. */
function nearestNamed(trace: TraceStore, { ordinal, at, name, type }: LinkPosition): number | null {
  const distanceMs = (i: number): number => Math.abs((trace.at[i] as number) - at)
  const hasPreferredType = (i: number): boolean => (type === undefined ? isMessage(trace, i) : trace.typeOf(i) === type)
  const isNearer = (a: number, b: number): boolean => {
    if (distanceMs(a) !== distanceMs(b)) return distanceMs(a) < distanceMs(b)
    if (hasPreferredType(a) !== hasPreferredType(b)) return hasPreferredType(a)
    return Math.abs(a - ordinal) < Math.abs(b - ordinal)
  }
  let best: number | null = null
  for (let i = 0; i < trace.count; i += 1)
    if ((best === null || isNearer(i, best)) && recordName(trace, i) === name) best = i
  return best
}

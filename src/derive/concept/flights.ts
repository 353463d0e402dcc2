/**
 * The flights in the concept figure, an animated architecture diagram: the messages that are on their way at the
 * playback cursor, or have just arrived. A message is identified by the ordinal (index) of its `sent` trace record.
 * The cursor has both an ordinal and a time (`at`). The transcript lists the records that the user sees, one per row.
 */
import { historyOf } from '../history/history.ts'
import { type MessageStyle, messageStyle } from '../records/messageStyle.ts'
import type { MessageType } from '../records/runIndex.ts'
import type { Transcript } from '../panels/transcript.ts'
import type { Cursor } from '../view.ts'
import type { Box, ConceptComponents } from './components.ts'

export interface Flight extends MessageStyle {
  /** Ordinal of the `sent` record. */
  readonly sent: number
  readonly messageType: MessageType
  /** The message's number, 1 to 12, in docs/reference/launch-steps.md; 0 if it has none. */
  readonly launchStep: number
  readonly from: Box
  readonly to: Box
  /** Travelled fraction of the path, 0..1; 1 if delivered, the position of the loss if lost. */
  readonly pathFraction: number
  readonly phase: 'flying' | 'delivered' | 'lost'
  /** 0 for a message in flight or just arrived; 1 and 2 for the two arrivals before the newest. */
  readonly age: number
}

export interface Flights {
  readonly flights: readonly Flight[]
  /** Number of further messages in flight that are not listed. */
  readonly more: number
}

/** Limits on the messages that are drawn. A lost message counts as arrived. */
const MAX_IN_FLIGHT = 14
const MAX_ARRIVED = 3
const LOST_AT_PATH_FRACTION = 0.6

/** An arrived message is no longer drawn after this time, unless it is the newest. */
const RECENT_MS = 200
/** Number of transcript rows before the cursor that are searched for messages in flight. */
const MAX_SEARCHED_ROWS = 2000

export function flightsAtCursor(transcript: Transcript, components: ConceptComponents, cursor: Cursor): Flights {
  const { trace } = transcript
  // `trace.outcomeOrdinal` is the record at which a message arrives or is lost; negative if there is none yet.
  const outcomeOrdinalOf = (sent: number): number =>
    (trace.outcomeOrdinal[sent] as number) < 0 ? Infinity : (trace.outcomeOrdinal[sent] as number)
  const outcomeMsOf = (sent: number): number => trace.at[outcomeOrdinalOf(sent)] ?? Infinity
  const messages = sentUntil(transcript, cursor.ordinal)
  const inFlight = messages.filter((sent) => outcomeOrdinalOf(sent) > cursor.ordinal)
  const shownInFlight = inFlight.slice(-MAX_IN_FLIGHT).flatMap((sent) => {
    const sentMs = trace.at[sent] as number
    const pathFraction = cursor.at === sentMs ? 0 : Math.min(1, (cursor.at - sentMs) / (outcomeMsOf(sent) - sentMs))
    return flightOf(transcript, components, { sent, pathFraction, phase: 'flying', age: 0 })
  })
  const arrivedNewestFirst = messages
    .filter((sent) => outcomeOrdinalOf(sent) <= cursor.ordinal)
    .sort((a, b) => outcomeOrdinalOf(b) - outcomeOrdinalOf(a))
  const arrived = arrivedNewestFirst.slice(0, MAX_ARRIVED).flatMap((sent, age) => {
    if (age > 0 && cursor.at - outcomeMsOf(sent) > RECENT_MS) return []
    const phase = trace.typeOf(outcomeOrdinalOf(sent)) === 'lost' ? 'lost' : 'delivered'
    const pathFraction = phase === 'lost' ? LOST_AT_PATH_FRACTION : 1
    return flightOf(transcript, components, { sent, pathFraction, phase, age })
  })
  return { flights: [...arrived.toReversed(), ...shownInFlight], more: Math.max(0, inFlight.length - MAX_IN_FLIGHT) }
}

/** The `sent` records of the last messages up to a record, oldest first. */
function sentUntil(transcript: Transcript, ordinal: number): readonly number[] {
  const end = transcript.rowAt(ordinal) + 1
  const from = Math.max(0, end - MAX_SEARCHED_ROWS)
  return [...transcript.ordinals.data.subarray(from, end)].filter((record) => transcript.run.isSent(record))
}

/**
 * The cursor at a fraction of an animated step from `cursor` to a later record. The pause before the first message is
 * skipped, so that the whole animation shows motion.
 */
export function cursorDuringAnimation(
  transcript: Transcript,
  cursor: Cursor,
  targetOrdinal: number,
  fraction: number,
): Cursor {
  const { trace } = transcript
  const arrivesDuringAnimation = (sent: number): boolean =>
    (trace.outcomeOrdinal[sent] as number) > cursor.ordinal && (trace.outcomeOrdinal[sent] as number) <= targetOrdinal
  const firstMessage = sentUntil(transcript, targetOrdinal).find(arrivesDuringAnimation)
  const fromMs = Math.max(cursor.at, trace.at[firstMessage ?? targetOrdinal] as number)
  const at = fromMs + fraction * ((trace.at[targetOrdinal] as number) - fromMs)
  return { ordinal: Math.max(cursor.ordinal, Math.min(targetOrdinal, trace.ordinalAt(at))), at }
}

/** Returns one flight, or none if the sender or the receiver has no box. */
function flightOf(
  { trace, scenario, run }: Transcript,
  components: ConceptComponents,
  progress: Pick<Flight, 'sent' | 'pathFraction' | 'phase' | 'age'>,
): Flight[] {
  const { sent } = progress
  const [sender, receiver] = [trace.fromAt(sent), trace.toAt(sent)]
  const agentOfTask = (task: string): string | null => historyOf({ trace, scenario }).task(task)?.agent ?? null
  // `boxOf` also takes the message's other end, which can tell on which agent a task is.
  const from = components.boxOf(sender, receiver, agentOfTask)
  const to = components.boxOf(receiver, sender, agentOfTask)
  if (!from || !to) return []
  return [
    {
      ...messageStyle(run, sent),
      messageType: run.messageTypeOf(sent),
      launchStep: trace.stepOf(sent),
      from,
      to,
      ...progress,
    },
  ]
}

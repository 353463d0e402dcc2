/**
 * Decides what playback does next, without changing anything; `rowPlayer.ts` carries the move out.
 *
 * Playback moves the cursor from one row of the sequence diagram to the next. A row's "stop" is the trace record on
 * which the cursor lands, and an `ordinal` is a record's index. The worker simulates concurrently: it has reached
 * `simulatedUntilMs`, and `halted` says why the run ended (null while it goes on).
 */
import type { DiagramStops } from '#derive/diagram/types.ts'
import type { PlaybackStop } from '#derive/overview/chapter.ts'
import { isLive, liveStore } from '../live/live.ts'
import { type Branch, currentBranch, type Cursor, cursorAtRecord, type Session } from '../session/session.ts'

/** Records after the cursor in which the next row is searched. */
const SEARCH_RECORDS = 20_000
/** A run without a new row for so many virtual ms has become quiet. */
const QUIET_MS = 600_000
/** With more rows than this left until its target, playback speeds up. */
const HURRY_ROWS = 15
/** The backlog is the rows that are left to play. When it reaches this length, playback skips them. */
const SKIP_ROWS = 60

export type Move =
  /** Nothing can be done until the worker sends more records. */
  | { readonly kind: 'wait' }
  | { readonly kind: 'simulateUpTo'; readonly ordinal: number }
  | { readonly kind: 'animateRow'; readonly stop: PlaybackStop; readonly speedUp: number }
  | { readonly kind: 'pauseAtTarget'; readonly ordinal: number }
  | { readonly kind: 'jumpToPresent'; readonly cursor: Cursor }
  | { readonly kind: 'skipRecordsWithoutRows' }
  | { readonly kind: 'pauseInQuietRun' }
  | { readonly kind: 'pauseAtEnd' }

const WAIT: Move = { kind: 'wait' }

/** After an edit, the trace still holds records of the former run beyond `simulatedUntilMs`. They do not count. */
function isSimulated({ trace, halted, simulatedUntilMs }: Branch, ordinal: number): boolean {
  return ordinal < trace.count && (halted !== null || (trace.at[ordinal] ?? Infinity) <= simulatedUntilMs)
}

export function nextMove(session: Session, stopsIn: (session: Session) => DiagramStops): Move {
  const { playing, playUntil, cursor, view } = session
  const branch = currentBranch(session)
  const isWorkerAhead = branch.halted !== null || branch.simulatedUntilMs > cursor.at
  // In a large cluster the worker may pause within the cursor's millisecond. Then one more record is enough to go on.
  if (!isWorkerAhead && !isSimulated(branch, cursor.ordinal + 1)) return WAIT

  const stops = stopsIn(session)
  const next = stops.nextStop(cursor.ordinal)
  const stop = next && isSimulated(branch, next.ordinal) ? next : null

  // A lesson, for example, plays up to a target record and pauses there.
  const target = playing ? playUntil : null
  const finalMove = target === null ? null : finalMoveToTarget(session, stop, target)
  if (finalMove) return finalMove

  const followsLiveCluster = playing && liveStore.getState().followsPresent && isLive(session)
  if (followsLiveCluster) return moveInLiveRun(branch, cursor, backlogOf(stops, stop, Infinity))
  if (!stop) return moveWithoutRow(branch, cursor)
  // The Overview, the least detailed diagram, never speeds up: it has few rows, and all of them matter.
  if (target === null || view.figure === 'overview') return { kind: 'animateRow', stop, speedUp: 1 }
  return hurryThrough(stop, backlogOf(stops, stop, target))
}

/** Animates the next row, the faster the more rows are left. With too many, skips to the last of the backlog. */
function hurryThrough(next: PlaybackStop, backlog: readonly PlaybackStop[]): Move {
  return { kind: 'animateRow', stop: backlog[SKIP_ROWS - 1] ?? next, speedUp: Math.max(1, backlog.length / HURRY_ROWS) }
}

/** The move that ends on the record `target`, if that comes before the next stop; else null. */
function finalMoveToTarget(session: Session, stop: PlaybackStop | null, target: number): Move | null {
  if (stop && stop.ordinal <= target) return null
  const { cursor, view } = session
  const branch = currentBranch(session)
  const { trace } = branch
  // A row can span several records of one millisecond. If the target is among them, the row is played up to it.
  const isInsideNextRow = stop !== null && cursor.ordinal < target && trace.at[target] === trace.at[stop.ordinal]
  if (isInsideNextRow && view.figure !== 'overview')
    return { kind: 'animateRow', stop: { ...stop, ordinal: target }, speedUp: 1 }
  return isSimulated(branch, target) ? { kind: 'pauseAtTarget', ordinal: Math.max(target, cursor.ordinal) } : null
}

/** The stops from `first` up to the record `target`, at most `SKIP_ROWS` of them. */
function backlogOf(stops: DiagramStops, first: PlaybackStop | null, target: number): readonly PlaybackStop[] {
  const backlog: PlaybackStop[] = []
  for (let stop = first; stop && stop.ordinal <= target; stop = stops.nextStop(stop.ordinal)) {
    backlog.push(stop)
    if (backlog.length === SKIP_ROWS) break
  }
  return backlog
}

/** A live run halts at the cluster's present and is then extended, so playback waits at its end instead of pausing. */
function moveInLiveRun({ trace, halted }: Branch, cursor: Cursor, backlog: readonly PlaybackStop[]): Move {
  const [stop] = backlog
  if (stop && backlog.length < SKIP_ROWS) return hurryThrough(stop, backlog)
  // The last record only marks the end, and is replaced when the run grows. The cursor stays before it.
  const end = cursorAtRecord(trace, trace.count - 1)
  const present = { ordinal: end.ordinal - 1, at: end.at }
  const isCursorBehind = cursor.ordinal < present.ordinal || cursor.at < present.at
  return halted !== null && isCursorBehind ? { kind: 'jumpToPresent', cursor: present } : WAIT
}

/** No row follows the cursor in the simulated part of the run. */
function moveWithoutRow({ trace, halted, scenario }: Branch, cursor: Cursor): Move {
  if (halted !== null) return { kind: 'pauseAtEnd' }
  const searchEnd = cursor.ordinal + SEARCH_RECORDS
  if (trace.count < searchEnd) return { kind: 'simulateUpTo', ordinal: searchEnd }
  const lastMs = trace.at[trace.count - 1] ?? 0
  const isQuiet = lastMs - cursor.at >= QUIET_MS && scenario.actions.every(({ atMs }) => atMs <= lastMs)
  return { kind: isQuiet ? 'pauseInQuietRun' : 'skipRecordsWithoutRows' }
}

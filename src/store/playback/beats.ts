/**
 * A beat is one move of the cursor, with its times at speed 1: to a row, or through a wait. This file makes the beats
 * between two sentences. A round of many repeated rows, such as the offers to 50 frameworks, is one beat.
 */
import type { PlaybackStop } from '#narration/chapters/chapter.ts'
import { type Course, countTopic, headsForResult, playedStop, timeOf, type Topics } from './course.ts'
import type { Sentence } from './sentence.ts'

interface Times {
  /** The row's arrow is animated for this long. Then the cursor moves, and playback rests. */
  readonly flightMs: number
  readonly restMs: number
}

export interface RowBeat extends Times {
  readonly stop: PlaybackStop
}

/** While playback rests, the clock runs up to the time of a record. */
interface WaitBeat extends Times {
  readonly waitsFor: number
}

/** `sentence` appears with the beat. Null ends the current one. */
export type Beat = (RowBeat | WaitBeat) & { readonly sentence?: Sentence | null }

/** The pace of Next, of lessons and of a live cluster. */
export const EVEN = { flightMs: 700, restMs: 350 }
export const NARRATED = { flightMs: 700, restMs: 200 }
/** A note has no arrow to wait for, so the cluster changes soon after its sentence has appeared. */
export const NOTE = { flightMs: 250, restMs: 650 }
/** One of steps 9 to 12. */
export const HOP = { flightMs: 420, restMs: 180 }
export const MINOR = { flightMs: 280, restMs: 100 }
const ROUND = { flightMs: 140, restMs: 560 }
/** At the even pace, more rows than this share the same time, and no wait takes longer than `waitMs`. */
const EVEN_LIMIT = { rows: 15, waitMs: 900 }
/** If rows would be shorter than this, only some of them are played. */
const MIN_ROW_MS = 120
/** The real ms for a wait of at least so many virtual ms. */
const WAITS = [
  { minMs: 30_000, waitMs: 2000 },
  { minMs: 3000, waitMs: 900 },
  { minMs: 300, waitMs: 250 },
]
/** Virtual ms of repetitions that one beat may cover until the result is found. */
const SEARCH_HOP_MS = 20_000
/** More than a launch or an upgrade has in that time. */
const MIN_ROWS_OF_ROUND = 24
/** In a large cluster, the worker is ahead by fewer rows than that, of hundreds of records each. */
const MIN_RECORDS_OF_ROUND = 5000
/** Bounds the work in a large run. */
const MAX_ROWS_AHEAD = 400
const MAX_BEATS = { toResult: 150, otherwise: 4 }

export const durationOf = (...beats: readonly Times[]): number =>
  beats.reduce((ms, beat) => ms + beat.flightMs + beat.restMs, 0)

export const waitMsFor = (gapMs: number): number => WAITS.find(({ minMs }) => gapMs >= minMs)?.waitMs ?? 0

const isRepetition = (topics: Topics, { topic }: PlaybackStop): boolean => topic !== undefined && topics.has(topic)

/** If many rows follow a repetition within `spanMs`: the last of them before a new topic. */
function endOfRound(first: PlaybackStop, spanMs: number, topics: Topics, { now: { trace }, stops, target }: Course) {
  const endMs = (trace.at[first.ordinal] ?? 0) + spanMs
  let [last, count, isRepeating] = [first, 1, true]
  for (let stop = stops.nextStop(first.ordinal); stop; stop = stops.nextStop(stop.ordinal)) {
    if (stop.ordinal > (target ?? Infinity) || (trace.at[stop.ordinal] ?? Infinity) >= endMs) break
    isRepeating &&= isRepetition(topics, stop)
    if (isRepeating) last = stop
    count += 1
    if (count >= (isRepeating ? MAX_ROWS_AHEAD : MIN_ROWS_OF_ROUND)) break
  }
  const isRound = count >= MIN_ROWS_OF_ROUND || last.ordinal - first.ordinal >= MIN_RECORDS_OF_ROUND
  return isRound && last !== first ? last : null
}

/** The rows after the record `from`, up to `end`. `isCut`: whether there are more. */
export function rowsBetween(from: number, end: number, shown: Topics, course: Course) {
  const { now, stops } = course
  const [topics, bounded] = [new Map(shown), { ...course, target: end }]
  // In a busy run the worker stays near the cursor, so a far result is found by moving on.
  const spanMs = course.awaitsTarget ? SEARCH_HOP_MS : now.scenario.master.allocationIntervalMs
  // On a short way to a known result, `fitted` spreads the rows over the time that there is.
  const hasRounds = course.target === null || end - from >= MIN_RECORDS_OF_ROUND
  const rows: RowBeat[] = []
  for (let stop = stops.nextStop(from); stop; stop = stops.nextStop(stop.ordinal)) {
    stop = playedStop(stop, course)
    if (stop.ordinal > end) break
    if (rows.length === MAX_BEATS[headsForResult(course) ? 'toResult' : 'otherwise']) return { rows, isCut: true }
    const last: PlaybackStop | null =
      hasRounds && isRepetition(topics, stop) ? endOfRound(stop, spanMs, topics, bounded) : null
    stop = last ?? stop
    rows.push({ stop, ...(last ? ROUND : MINOR) })
    countTopic(topics, stop)
  }
  return { rows, isCut: false }
}

/** Adds the waits on the way from the record `from` through the rows to `to`, and shrinks all to fit `budgetMs`. */
export function fitted(all: readonly RowBeat[], from: number, to: number | null, budgetMs: number, course: Course) {
  const stride = Math.max(1, Math.ceil((all.length * MIN_ROW_MS) / Math.max(1, budgetMs)))
  const rows = all.filter((_, n) => (all.length - 1 - n) % stride === 0)
  const waitBefore = (waitsFor: number, n: number): readonly Beat[] => {
    const fromMs = Math.max(course.now.at, timeOf(course, rows[n - 1]?.stop.ordinal ?? from))
    const restMs = waitMsFor(timeOf(course, waitsFor) - fromMs)
    return restMs > 0 ? [{ waitsFor, flightMs: 0, restMs }] : []
  }
  const beats = rows.flatMap((row, n) => [...waitBefore(row.stop.ordinal, n), row])
  if (to !== null) beats.push(...waitBefore(to, rows.length))
  const factor = Math.min(1, Math.max(0, budgetMs) / durationOf(...beats))
  return beats.map((beat): Beat => ({ ...beat, flightMs: beat.flightMs * factor, restMs: beat.restMs * factor }))
}

/** The next row at the even pace, and the real ms of the wait before it. `end`: where the rows after it end. */
export function evenBeat(next: PlaybackStop, end: number | undefined, course: Course): RowBeat & { waitMs: number } {
  const from = course.now.ordinal
  const ahead = end === undefined ? [] : rowsBetween(from, end, new Map(), { ...course, target: end }).rows
  const rows = (ahead.length > 0 ? ahead : [{ stop: next }]).map(({ stop }) => ({ stop, ...EVEN }))
  const beats = fitted(rows, from, null, EVEN_LIMIT.rows * durationOf(EVEN), course)
  const index = beats.findIndex((beat) => 'stop' in beat)
  return { ...(beats[index] as RowBeat), waitMs: Math.min(EVEN_LIMIT.waitMs, durationOf(...beats.slice(0, index))) }
}

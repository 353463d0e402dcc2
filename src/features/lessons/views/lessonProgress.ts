/**
 * Works out which part of a lesson to show, and whether the user has done its exercise. A lesson is a list of parts
 * that accompany a simulated run. For example, a part may say:
 *
 *     moment   pause when the first ACCEPT is sent
 *     task     an exercise, not a Mesos task: the user must crash an agent (`solution`), which causes a given `event`
 *
 * `PartScanner` finds both in the run's trace: the part's `stop`, and the record at which its task is `done`.
 * `lessonProgress` then compares those with the playback position (the cursor). An ordinal is the index of a trace
 * record. A part may also have an open-ended `goal`, which is judged elsewhere.
 */
import { type MomentSearch, searchMoment, searchPattern, RUN_START } from '#views/subjects/momentSearch.ts'
import type { Cursor } from '#facts/settings/view.ts'
import { isScripted, type Lesson, type Task } from '#model/lesson/document.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { findUnaskedChange } from '#features/lessons/narration/unaskedChanges.ts'

export interface PartPosition {
  /** Null if the simulated run does not contain the part's moment. */
  readonly stop: Cursor | null
  /** Ordinal of the record that completes the part's task; null without a task, or while it is open. */
  readonly done: number | null
}

export interface LessonProgress {
  /** Index of the part to show. */
  readonly part: number
  /** Where each part stops, and where its task is done. */
  readonly partPositions: readonly PartPosition[]
  /** `none`: the part has no task; `open`: it is unsolved; `ahead`: a record after the cursor completes it. */
  readonly task: 'none' | 'open' | 'ahead' | 'done'
  /** Where the next part stops; null if that is not simulated yet, or the task is open. */
  readonly next: Cursor | null
  /** Ordinals of the user's actions that completed no task. Empty while pinned or in free play (`isFreePlay`). */
  readonly strayActions: readonly number[]
}

export interface ScreenState {
  /** Ordinal of the cursor's record; -1 before the first record. */
  readonly ordinal: number
  /** Index of the part that is on the screen. */
  readonly shown: number
  /** Whether to keep the shown part wherever the cursor is, as while playback is seeking that part. */
  readonly isPinned?: boolean
}

/** Maximum time between an action and the record that completes its task, virtual ms. */
export const TASK_EFFECT_MS = 1000

export function lessonProgress(lesson: Lesson, trace: TraceStore, screen: ScreenState): LessonProgress {
  const { ordinal: cursorOrdinal, shown: shownIndex, isPinned } = screen
  const { positions, strayActions } = scanParts(lesson, trace)
  // The user may play and rewind freely while working on a goal, so its part stays on the screen.
  const hasGoal = lesson.parts[shownIndex]?.goal !== undefined
  const followsCursor = !isPinned && !hasGoal && canFollowCursor(trace, positions, screen)
  const index = followsCursor ? partIndexAt(positions, cursorOrdinal, shownIndex) : shownIndex
  const allowsAnyAction = isPinned || isAtOrAfterGoal(lesson, index)
  // The last part invites experiments, but its text still depends on the run before it.
  const freeFrom = isFreePlay(lesson, index) ? (positions[index]?.stop?.ordinal ?? -1) : Infinity
  return {
    part: index,
    partPositions: positions,
    task: lesson.parts[index]?.task ? taskState(positions[index]?.done ?? null, cursorOrdinal) : 'none',
    next: positions[index + 1]?.stop ?? null,
    strayActions: allowsAnyAction
      ? []
      : strayActions.filter((action) => action < freeFrom && shouldReportStray(trace, action, cursorOrdinal)),
  }
}

/** Whether the stops tell reliably which part the cursor is in. */
function canFollowCursor(trace: TraceStore, positions: readonly PartPosition[], screen: ScreenState): boolean {
  // An action truncates the trace at the cursor, so the shown part's stop may be missing until it is simulated again.
  const isAtEndOfTrace = screen.ordinal >= trace.count - 1
  if (isAtEndOfTrace && !positions[screen.shown]?.stop) return false
  // If the lesson jumps back in time, one cursor position belongs to several parts.
  const stops = positions.flatMap(({ stop }) => stop?.ordinal ?? [])
  const jumpsBack = stops.some((stop, i) => i > 0 && stop < (stops[i - 1] as number))
  return !jumpsBack
}

/**
 * The index of the last part that stops at or before a record. If several parts stop at the same record, we stay with
 * the shown part if it is one of them, and otherwise begin with the first.
 */
function partIndexAt(positions: readonly PartPosition[], ordinal: number, shownIndex: number): number {
  const lastStopOrdinal = positions.findLast(({ stop }) => stop !== null && stop.ordinal <= ordinal)?.stop?.ordinal
  if (lastStopOrdinal === undefined) return 0
  if (positions[shownIndex]?.stop?.ordinal === lastStopOrdinal) return shownIndex
  return positions.findIndex(({ stop }) => stop?.ordinal === lastStopOrdinal)
}

/** Where the latest part stops that comes before a part in the run as well as in the lesson; -1 without one. */
export function earlierStopOrdinal(positions: readonly PartPosition[], part: number): number {
  const own = positions[part]?.stop?.ordinal ?? Infinity
  return positions.slice(0, part).findLast(({ stop }) => stop && stop.ordinal < own)?.stop?.ordinal ?? -1
}

/** Whether the user may change the run at a part: at the last one, and from the first goal on. */
export function isFreePlay(lesson: Lesson, partIndex: number): boolean {
  return partIndex === lesson.parts.length - 1 || isAtOrAfterGoal(lesson, partIndex)
}

function isAtOrAfterGoal({ parts }: Lesson, partIndex: number): boolean {
  return parts.slice(0, partIndex + 1).some(({ goal }) => goal)
}

function taskState(doneOrdinal: number | null, cursorOrdinal: number): LessonProgress['task'] {
  if (doneOrdinal === null) return 'open'
  return doneOrdinal <= cursorOrdinal ? 'done' : 'ahead'
}

/** Whether to tell the user now that an action has left the lesson's script. */
function shouldReportStray(trace: TraceStore, actionOrdinal: number, cursorOrdinal: number): boolean {
  const isPlayed = actionOrdinal <= cursorOrdinal
  if (isPlayed) return true
  // We also report an action that the user has just added. It is placed right after the cursor: as the next record, or
  // among the records of the next millisecond.
  const msOf = (ordinal: number): number => trace.at[ordinal] ?? 0
  const isJustAdded = actionOrdinal === cursorOrdinal + 1 || msOf(actionOrdinal) <= msOf(cursorOrdinal) + 1
  return isJustAdded && areEffectsSimulated(trace, actionOrdinal)
}

/** Until an action's effects are simulated, it may still turn out to complete the task. */
export function areEffectsSimulated(trace: TraceStore, actionOrdinal: number): boolean {
  return (trace.at[trace.count - 1] ?? 0) - (trace.at[actionOrdinal] ?? 0) > TASK_EFFECT_MS
}

const SCANNERS = new WeakMap<TraceStore, PartScanner>()

/** The trace's scanner, brought up to date with the records that were simulated since the last call. */
function scanParts(lesson: Lesson, trace: TraceStore): PartScanner {
  const known = SCANNERS.get(trace)
  const isValid = known?.lesson === lesson && known.truncations === trace.truncationCount
  const scanner = isValid ? known : new PartScanner(lesson, trace)
  SCANNERS.set(trace, scanner)
  scanner.scanNewRecords()
  return scanner
}

export function findPartPositions(lesson: Lesson, trace: TraceStore): readonly PartPosition[] {
  return scanParts(lesson, trace).positions
}

/** Scans a growing trace for each part in turn: first for its moment, then for the record that completes its task. */
class PartScanner {
  readonly positions: PartPosition[]
  readonly lesson: Lesson
  /** How often edits had truncated the trace when the scan began. Another truncation invalidates the scan. */
  readonly truncations: number
  private readonly trace: TraceStore
  private readonly userActions: number[] = []
  private recordsScanned = 0
  private readonly search: Generator<void>

  constructor(lesson: Lesson, trace: TraceStore) {
    this.lesson = lesson
    this.trace = trace
    this.truncations = trace.truncationCount
    this.positions = lesson.parts.map(() => ({ stop: null, done: null }))
    this.search = this.searchParts()
  }

  get strayActions(): readonly number[] {
    const solvingActions = this.positions.flatMap(({ done }) => (done === null ? [] : causingAction(this.trace, done)))
    // From the first goal on, any action is allowed, also when the user goes back to an earlier part.
    const freeAfter = this.positions[this.lesson.parts.findIndex(({ goal }) => goal)]?.stop?.ordinal ?? Infinity
    return this.userActions.filter((action) => action <= freeAfter && !solvingActions.includes(action))
  }

  scanNewRecords(): void {
    const { trace } = this
    for (; this.recordsScanned < trace.count; this.recordsScanned += 1) {
      if (trace.typeOf(this.recordsScanned) !== 'action') continue
      const action = { atMs: trace.at[this.recordsScanned] as number, do: trace.nameAt(this.recordsScanned) }
      if (!isScripted(this.lesson, action)) this.userActions.push(this.recordsScanned)
    }
    this.search.next()
  }

  /** Pauses whenever the trace has no match yet. `scanNewRecords` resumes it. */
  private *searchParts(): Generator<void> {
    let from = RUN_START
    for (const [index, { moment, task }] of this.lesson.parts.entries()) {
      const stop = yield* waitForMatch(searchMoment(this.trace, moment, from))
      this.positions[index] = { stop, done: null }
      from = stop
      if (!task) continue
      const isSolved = (ordinal: number): boolean => this.isCausedBySolution(task, ordinal)
      const completion = yield* waitForMatch(searchPattern(this.trace, task.event, stop, isSolved))
      this.positions[index] = { stop, done: completion.ordinal }
      from = completion
    }
  }

  /** `solution` is the action that the task expects of the user, and `do` the name of that action. */
  private isCausedBySolution({ solution }: Task, ordinal: number): boolean {
    const actionOrdinal = causingAction(this.trace, ordinal)
    if (actionOrdinal < 0 || this.trace.nameAt(actionOrdinal) !== solution.do) return false
    // Built-in lessons are stricter: the action must change nothing beyond what the task asks for.
    const isBuiltIn = this.lesson.id !== undefined
    return !isBuiltIn || !findUnaskedChange(this.trace, actionOrdinal, solution)
  }
}

/** The ordinal of the action that caused a record, or -1. */
export function causingAction(trace: TraceStore, ordinal: number): number {
  let i = ordinal
  while (i >= 0 && trace.typeOf(i) !== 'action') i = trace.cause[i] as number
  return i
}

/** A run's document without what the user did after a time. */
export function withoutUserActionsAfter(lesson: Lesson, document: ScenarioDocument, atMs: number): ScenarioDocument {
  if (!document.actions) return document
  return {
    ...document,
    actions: document.actions.filter((action) => action.atMs <= atMs || isScripted(lesson, action)),
  }
}

/** Like `await` for a search: suspends the calling generator, and tries again whenever that is resumed. */
function* waitForMatch(search: MomentSearch): Generator<void, Cursor> {
  for (;;) {
    const match = search()
    if (match) return match
    yield
  }
}

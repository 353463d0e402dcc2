/**
 * Tracks progress through a lesson, which is a list of parts. Each part stops at a moment of the run and may set the
 * user an exercise (`task`, not a Mesos task) or an open-ended `goal`. An ordinal is the index of a trace record.
 */
import type { Lesson, Task } from '#model/lesson/document.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { ActionRecord } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Cursor } from '../view.ts'
import { type MomentSearch, searchMoment, searchPattern, RUN_START } from './momentSearch.ts'
import { hasUnaskedChanges } from './unaskedChanges.ts'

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
  readonly places: readonly PartPosition[]
  /** `none`: the part has no task; `ahead`: a record after the cursor completes it. */
  readonly task: 'none' | 'open' | 'ahead' | 'done'
  /** Where the next part stops; null if that is not simulated yet, or the task is open. */
  readonly next: Cursor | null
  /** Ordinals of the user's actions that completed no task. Empty where the lesson leaves the user free. */
  readonly strayActions: readonly number[]
}

/** The action that caused a record, or -1. */
function causingAction(trace: TraceStore, ordinal: number): number {
  let i = ordinal
  while (i >= 0 && trace.typeOf(i) !== 'action') i = trace.cause[i] as number
  return i
}

/** Scans a growing trace for each part in turn: first for its moment, then for the record that completes its task. */
class PartScanner {
  readonly places: { stop: Cursor | null; done: number | null }[]
  readonly lesson: Lesson
  /** How often edits had truncated the trace when the scan began. Another truncation invalidates the scan. */
  readonly cuts: number
  /** Whether no part stops before the one that precedes it. */
  isOrdered = true
  private readonly trace: TraceStore
  private readonly userActions: number[] = []
  private readonly taskActions = new Set<number>()
  private scanned = 0
  private part = 0
  private search: MomentSearch

  constructor(lesson: Lesson, trace: TraceStore) {
    this.lesson = lesson
    this.trace = trace
    this.cuts = trace.cuts
    this.places = lesson.parts.map(() => ({ stop: null, done: null }))
    this.search = searchMoment(trace, lesson.parts[0]?.moment, RUN_START)
  }

  get strayActions(): readonly number[] {
    return this.userActions.filter((action) => !this.taskActions.has(action))
  }

  scanNewRecords(): void {
    const { trace } = this
    for (; this.scanned < trace.count; this.scanned += 1)
      if (trace.typeOf(this.scanned) === 'action' && !this.isScripted(this.scanned)) this.userActions.push(this.scanned)
    while (this.part < this.places.length) {
      const found = this.search()
      if (!found) return
      this.advance(found)
    }
  }

  /** Stores the result of the current search, and starts the next: for this part's task, or the next part's moment. */
  private advance(found: Cursor): void {
    const { lesson, trace, part } = this
    const place = this.places[part] as PartScanner['places'][number]
    const task = lesson.parts[part]?.task
    if (place.stop) {
      place.done = found.ordinal
      this.taskActions.add(causingAction(trace, found.ordinal))
    } else {
      place.stop = found
      if (found.ordinal < (this.places[part - 1]?.stop?.ordinal ?? -1)) this.isOrdered = false
    }
    if (task && place.done === null) {
      this.search = searchPattern(trace, task.event, found, (ordinal) => this.isCausedBySolution(task, ordinal))
      return
    }
    this.part += 1
    this.search = searchMoment(trace, lesson.parts[this.part]?.moment, found)
  }

  private isCausedBySolution({ solution }: Task, ordinal: number): boolean {
    const action = causingAction(this.trace, ordinal)
    if (action < 0 || this.trace.nameAt(action) !== solution.do) return false
    // Built-in lessons are stricter: the action must change nothing beyond what the task asks for.
    const isBuiltIn = this.lesson.id !== undefined
    return !isBuiltIn || !hasUnaskedChanges(this.trace, action, solution)
  }

  /** Whether an action comes from the lesson's scenario and not from the user. */
  private isScripted(ordinal: number): boolean {
    const record = recordAt(this.trace, ordinal) as ActionRecord
    return (this.lesson.scenario.actions ?? []).some((action) => action.atMs === record.at && action.do === record.do)
  }
}

const SCANNERS = new WeakMap<TraceStore, PartScanner>()

function scanParts(lesson: Lesson, trace: TraceStore): PartScanner {
  const known = SCANNERS.get(trace)
  const scanner = known?.lesson === lesson && known.cuts === trace.cuts ? known : new PartScanner(lesson, trace)
  SCANNERS.set(trace, scanner)
  scanner.scanNewRecords()
  return scanner
}

export function findPartPositions(lesson: Lesson, trace: TraceStore): readonly PartPosition[] {
  return scanParts(lesson, trace).places
}

/** Maximum time between an action and the record that completes its task, virtual ms. */
export const TASK_EFFECT_MS = 1000

/**
 * Whether to report a stray action. One that the user has just added lies 1 ms after the cursor; it is reported once
 * the simulation is `TASK_EFFECT_MS` past it, and it can no longer complete a task.
 */
function shouldReportStray(trace: TraceStore, action: number, ordinal: number): boolean {
  const knownMs = trace.at[trace.count - 1] as number
  const actionMs = trace.at[action] as number
  const isJustAdded = action === ordinal + 1 || actionMs <= (trace.at[ordinal] ?? 0) + 1
  return action <= ordinal || (isJustAdded && knownMs - actionMs > TASK_EFFECT_MS)
}

/** The last part that stops at or before a record. Of several at the same record: the shown one, else the first. */
function partAt(places: readonly PartPosition[], ordinal: number, shown: number): number {
  const last = places.findLast(({ stop }) => stop !== null && stop.ordinal <= ordinal)?.stop?.ordinal
  if (last === undefined) return 0
  return places[shown]?.stop?.ordinal === last ? shown : places.findIndex(({ stop }) => stop?.ordinal === last)
}

/** Whether the user may change the run at a part: at the last one, and from the first goal on. */
export function isFreePlay({ parts }: Lesson, part: number): boolean {
  return part === parts.length - 1 || parts.slice(0, part + 1).some(({ goal }) => goal)
}

function taskState(doneAt: number | null, cursor: number): LessonProgress['task'] {
  if (doneAt === null) return 'open'
  return doneAt <= cursor ? 'done' : 'ahead'
}

export interface LessonPosition {
  /** Ordinal of the cursor's record; -1 before the first record. */
  readonly ordinal: number
  /** The part that is on the screen. */
  readonly shown: number
  /** Whether to keep the shown part wherever the cursor is. A part with a goal is always kept. */
  readonly isPinned?: boolean
}

export function lessonProgress(lesson: Lesson, trace: TraceStore, position: LessonPosition): LessonProgress {
  const { ordinal, shown, isPinned = false } = position
  const { places, isOrdered, strayActions } = scanParts(lesson, trace)
  // An action cuts the trace at the cursor; a moment given as a time is unknown until the run has passed it again.
  const awaitsResimulation = !places[shown]?.stop && ordinal >= trace.count - 1
  const keepsShownPart = isPinned || awaitsResimulation || !isOrdered || lesson.parts[shown]?.goal !== undefined
  const part = keepsShownPart ? shown : partAt(places, ordinal, shown)
  const task = lesson.parts[part]?.task ? taskState(places[part]?.done ?? null, ordinal) : 'none'
  const isFree = isPinned || isFreePlay(lesson, part)
  const strays = isFree ? [] : strayActions.filter((action) => shouldReportStray(trace, action, ordinal))
  return { part, places, task, next: places[part + 1]?.stop ?? null, strayActions: strays }
}

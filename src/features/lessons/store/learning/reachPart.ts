/**
 * Prepares the simulated run for a jump to any part (page) of a lesson. Each part pauses the run at one position, its
 * "stop", and may set an exercise, which lessons call `task`. A stop can depend on earlier exercises: if part 2 asks
 * the user to crash an agent and part 3 stops at TASK_LOST, then a jump to part 3 must first crash that agent. For that
 * we perform the exercise's `solution`, a scenario action. Actions go to a branch, a named variant of the run.
 */
import {
  causingAction,
  findPartPositions,
  TASK_EFFECT_MS,
  withoutUserActionsAfter,
} from '#features/lessons/views/lessonProgress.ts'
import { isScripted, type Lesson, type LessonAction, type Task } from '#model/lesson/document.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '#store/app.ts'
import { currentBranch, type Cursor } from '#store/session/session.ts'
import { editInNewBranch } from '#store/session/userEdits.ts'
import { branchNameFromText, performAction } from './lessonAnswer.ts'
import { type SearchResult, simulateUntil } from './lessonSearch.ts'

/**
 * Solves the open exercises before a part, and returns the part's stop. Returns `cancelled` if the user does something
 * else meanwhile, and `missing` if the run never reaches a stop.
 */
export async function reachStopOfPart(app: App, lesson: Lesson, targetPart: number): Promise<SearchResult> {
  for (const [part, { task: exercise }] of lesson.parts.slice(0, targetPart).entries()) {
    if (!exercise) continue
    const stop = await simulateToPart(app, lesson, part)
    if (stop === 'cancelled' || stop === 'missing') return stop
    if (isSolved(app, lesson, part)) continue

    const { document } = branchOf(app)
    const attempt = findAttempt(document, exercise, stop)
    if (!attempt) performSolution(app, lesson, part)
    else if (mustVerifyAttempts(lesson)) {
      if ((await simulateAttempt(app, lesson, part, attempt)) === 'cancelled') return 'cancelled'
      const wasEditedMeanwhile = branchOf(app).document !== document // A second jump may have added the solution.
      if (!isSolved(app, lesson, part) && !wasEditedMeanwhile) solveOnNewBranch(app, lesson, exercise, stop)
    }
  }
  return simulateToPart(app, lesson, targetPart)
}

const branchOf = (app: App) => currentBranch(app.store.getState())

/** Whether the run, as far as it is simulated, has the record (`done`) that completes the part's exercise. */
function isSolved(app: App, lesson: Lesson, part: number): boolean {
  return findPartPositions(lesson, branchOf(app).trace)[part]?.done !== null
}

/** Simulates until the run contains the part's stop, without solving any exercise. */
export function simulateToPart(app: App, lesson: Lesson, part: number): Promise<SearchResult> {
  const findStop = () => findPartPositions(lesson, branchOf(app).trace)[part]?.stop ?? null
  return simulateUntil(app, findStop, /* limits the search */ lesson.parts[part]?.moment)
}

/** Performs the solution of a part's exercise at the part's stop, wherever the cursor is. */
export function performSolution(app: App, lesson: Lesson, part: number): void {
  const exercise = lesson.parts[part]?.task
  const stop = findPartPositions(lesson, branchOf(app).trace)[part]?.stop
  if (!exercise || !stop) return
  if (userActionsAfter(app, lesson, stop).length > 0) return solveOnNewBranch(app, lesson, exercise, stop)
  app.playback.pauseAt(stop)
  performAction(app, exercise.solution, branchNameFor(app, exercise))
}

/** A branch is named by the exercise's instruction, without its final period. */
const branchNameFor = (app: App, exercise: Task) => branchNameFromText(app, exercise.text, /* omit */ /[.。]$/)

/** An action at `atMs` with which the user has tried to solve the exercise that was set at `stop`. */
interface Attempt {
  readonly stop: Cursor
  readonly atMs: number
}

/** The first action after the stop counts as an attempt if it is of the same kind as the solution. */
function findAttempt({ actions }: ScenarioDocument, exercise: Task, stop: Cursor): Attempt | null {
  const nextAction = actions?.toSorted((a, b) => a.atMs - b.atMs).find(({ atMs }) => atMs > stop.at)
  return nextAction?.do === exercise.solution.do ? { stop, atMs: nextAction.atMs } : null
}

/**
 * We normally assume that an attempt will work once it is simulated. But a built-in lesson, which is one with an id,
 * can have changed since an earlier release stored the attempt.
 */
const mustVerifyAttempts = (lesson: Lesson): boolean => lesson.id !== undefined

/** Simulates until the attempt has solved the exercise, or has had enough time to. Then returns the exercise's stop. */
function simulateAttempt(app: App, lesson: Lesson, part: number, { atMs, stop }: Attempt): Promise<SearchResult> {
  const isOutcomeKnown = () => isSolved(app, lesson, part) || branchOf(app).simulatedUntilMs > atMs + TASK_EFFECT_MS
  return simulateUntil(app, () => (isOutcomeKnown() ? stop : null))
}

/** Keeps the user's run as it is, and solves the exercise on a copy without the user's actions after `stop`. */
function solveOnNewBranch(app: App, lesson: Lesson, exercise: Task, stop: Cursor, solution = exercise.solution): void {
  app.playback.pauseAt(stop)
  const name = branchNameFor(app, exercise)
  editInNewBranch(app.opener.writer, withoutUserActionsAfter(lesson, branchOf(app).document, stop.at), name)
  performAction(app, solution, name)
}

function userActionsAfter(app: App, lesson: Lesson, stop: Cursor) {
  return (branchOf(app).document.actions ?? []).filter((action) => action.atMs > stop.at && !isScripted(lesson, action))
}

/**
 * The next parts describe one action at the exercise's stop. If the learner has solved it at a later time, or after
 * failed attempts, repeats the successful action alone at the stop. Returns whether it did.
 */
export function repeatSolutionAtStop(app: App, lesson: Lesson, part: number): boolean {
  const { trace } = branchOf(app)
  const exercise = lesson.parts[part]?.task
  const { stop, done = null } = findPartPositions(lesson, trace)[part] ?? {}
  if (!exercise || !stop || done === null) return false
  const attempts = userActionsAfter(app, lesson, stop)
  const last = attempts.at(-1)
  if (!last || attempts.some((action) => action.do !== exercise.solution.do)) return false
  const { atMs, ...solution } = last
  // A stored run may already contain the solution of a later exercise.
  if (atMs !== trace.at[causingAction(trace, done)]) return false
  if (attempts.length === 1 && atMs <= stop.at + 1) return false
  app.panels.setState({ isSeekingPart: true }) // Keeps the lesson from reacting to each of the edits.
  solveOnNewBranch(app, lesson, exercise, stop, solution as LessonAction)
  return true
}

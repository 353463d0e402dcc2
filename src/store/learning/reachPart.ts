/**
 * Prepares the simulated run for a jump to any part (page) of a lesson. Each part pauses the run at one position, its
 * "stop", and may set an exercise, which lessons call `task`. A stop can depend on earlier exercises: if part 2 asks
 * the user to crash an agent and part 3 stops at TASK_LOST, then a jump to part 3 must first crash that agent. For that
 * we perform the exercise's `solution`, a scenario action. Actions go to a branch, a named variant of the run.
 */
import { findPartPositions, isScripted, TASK_EFFECT_MS } from '#derive/lessons/lessonProgress.ts'
import type { Lesson, Task } from '#model/lesson/document.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '../app.ts'
import { currentBranch, type Cursor } from '../session/session.ts'
import { branchNameFromText, performAction } from './lessonAnswer.ts'
import { type SearchResult, simulateUntil } from './lessonSearch.ts'

/** Solves the open exercises before a part, and returns the part's stop. */
export async function solveExercisesUpToPart(app: App, lesson: Lesson, part: number): Promise<SearchResult> {
  const branch = () => currentBranch(app.store.getState())
  const isBuiltIn = lesson.id !== undefined
  for (const [earlierPart, { task: exercise }] of lesson.parts.slice(0, part).entries()) {
    if (!exercise) continue
    const stop = await simulateToPart(app, lesson, earlierPart)
    if (stop === 'cancelled' || stop === 'missing') return stop
    const isSolved = () => findPartPositions(lesson, branch().trace)[earlierPart]?.done !== null
    if (isSolved()) continue

    // The user may have made an attempt whose effect is not simulated yet. Normally we assume that it works. But a
    // built-in lesson can have changed since an earlier release stored the attempt, so there we simulate to find out.
    const { document } = branch()
    const attempt = findAttempt(document, exercise, stop)
    if (attempt && !isBuiltIn) continue
    if (attempt) {
      const isOutcomeKnown = () => isSolved() || branch().simulatedUntilMs > attempt.atMs + TASK_EFFECT_MS
      // `simulateUntil` goes on until its callback returns a position. Which one does not matter here.
      const search = await simulateUntil(app, () => (isOutcomeKnown() ? stop : null))
      if (search === 'cancelled') return search
      // While we waited, a second jump may have added the solution to the scenario document.
      if (isSolved() || branch().document !== document) continue
    }

    app.playback.pauseAt(stop)
    if (attempt) branchBeforeAttempt(app, lesson, exercise, stop)
    performSolution(app, lesson, earlierPart)
  }
  return simulateToPart(app, lesson, part)
}

/** Simulates until the run contains the part's stop, without solving any exercise. */
export function simulateToPart(app: App, lesson: Lesson, part: number): Promise<SearchResult> {
  const findStop = () => findPartPositions(lesson, currentBranch(app.store.getState()).trace)[part]?.stop ?? null
  return simulateUntil(app, findStop, lesson.parts[part]?.moment)
}

/** Performs the solution of a part's exercise at the playback position. */
export function performSolution(app: App, lesson: Lesson, part: number): void {
  const exercise = lesson.parts[part]?.task
  if (!exercise) return
  app.intents.setPlaying(false)
  performAction(app, exercise.solution, branchNameFor(app, exercise))
}

/** A branch is named by the exercise's instruction, without its final period. */
const branchNameFor = (app: App, exercise: Task) => branchNameFromText(app, exercise.text, /* omit */ /[.。]$/)

/** The user's attempt at an exercise: the first action after its stop, if it is of the solution's kind. */
function findAttempt({ actions }: ScenarioDocument, exercise: Task, stop: Cursor): Action | null {
  const nextAction = actions?.find(({ atMs }) => atMs > stop.at)
  return nextAction?.do === exercise.solution.do ? nextAction : null
}

/** Leaves the user's run as it is, and continues on a copy that has only the lesson's own actions after `stop`. */
function branchBeforeAttempt(app: App, lesson: Lesson, exercise: Task, stop: Cursor): void {
  const { document } = currentBranch(app.store.getState())
  const actions = (document.actions ?? []).filter((action) => action.atMs <= stop.at || isScripted(lesson, action))
  const name = branchNameFor(app, exercise)
  app.intents.branchHere(name)
  app.intents.edit({ ...document, actions }, name)
}

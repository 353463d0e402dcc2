/**
 * Prepares the run for a jump to any part of a lesson. A part stops at a moment of the run (`stop`), which may exist
 * only if the exercises (`task`) of the earlier parts were done. We do the missing ones with their `solution`.
 */
import { findPartPositions, isScripted, TASK_EFFECT_MS } from '#derive/lessons/lessonProgress.ts'
import type { Lesson, Task } from '#model/lesson/document.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '../app.ts'
import { currentBranch, type Cursor } from '../session/session.ts'
import { branchNameFromText, performAction } from './lessonAnswer.ts'
import { type SearchResult, simulateUntil } from './lessonSearch.ts'

const FINAL_FULL_STOP = /[.。]$/

export function simulateToPart(app: App, lesson: Lesson, part: number): Promise<SearchResult> {
  const stop = () => findPartPositions(lesson, currentBranch(app.store.getState()).trace)[part]?.stop ?? null
  return simulateUntil(app, stop, lesson.parts[part]?.moment)
}

/** Performs the solution of a part's task at the cursor. */
export function performSolution(app: App, lesson: Lesson, part: number): void {
  const task = lesson.parts[part]?.task
  if (!task) return
  app.intents.setPlaying(false)
  performAction(app, task.solution, branchNameFromText(app, task.text, FINAL_FULL_STOP))
}

/**
 * The user's attempt at an exercise: the first action after its stop, if it is of the solution's kind. We trust it,
 * except in a built-in lesson, whose stored run may have input that only an earlier release accepted.
 */
function findAttempt({ actions }: ScenarioDocument, task: Task, stop: Cursor): Action | null {
  const nextAction = actions?.find(({ atMs }) => atMs > stop.at)
  return nextAction?.do === task.solution.do ? nextAction : null
}

/** Leaves the user's run as it is, and continues on a copy without their actions after `stop`. */
function branchBeforeAttempt(app: App, lesson: Lesson, task: Task, stop: Cursor): void {
  const { document } = currentBranch(app.store.getState())
  const actions = (document.actions ?? []).filter((action) => action.atMs <= stop.at || isScripted(lesson, action))
  const name = branchNameFromText(app, task.text, FINAL_FULL_STOP)
  app.intents.branchHere(name)
  app.intents.edit({ ...document, actions }, name)
}

/** Solves the open exercises before a part. Returns the part's stop, or a string that says why there is none. */
export async function simulateUntilStop(app: App, lesson: Lesson, part: number): Promise<SearchResult> {
  const branch = () => currentBranch(app.store.getState())
  const isBuiltIn = lesson.id !== undefined
  for (const [earlierPart, { task }] of lesson.parts.slice(0, part).entries()) {
    if (!task) continue
    const stop = await simulateToPart(app, lesson, earlierPart)
    if (typeof stop === 'string') return stop
    const isDone = () => findPartPositions(lesson, branch().trace)[earlierPart]?.done !== null
    const { document } = branch()
    const attempt = findAttempt(document, task, stop)
    if (isDone() || (attempt && !isBuiltIn)) continue
    if (attempt) {
      const isDecided = () => isDone() || branch().simulatedUntilMs > attempt.atMs + TASK_EFFECT_MS
      const search = await simulateUntil(app, () => (isDecided() ? stop : null))
      if (search === 'cancelled') return search
      const isSolvedByConcurrentCall = branch().document !== document
      if (isDone() || isSolvedByConcurrentCall) continue
    }
    app.playback.pauseAt(stop)
    if (attempt) branchBeforeAttempt(app, lesson, task, stop)
    performSolution(app, lesson, earlierPart)
  }
  return simulateToPart(app, lesson, part)
}

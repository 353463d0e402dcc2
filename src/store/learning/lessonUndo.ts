/**
 * Returns to a lesson after the user has left its script, by editing the cluster or by stray actions: those that no
 * exercise of the lesson asked for. A lesson consists of parts (pages). Each part pauses the run at its `stop`, the
 * index (`ordinal`) and time of a trace record.
 */
import { sameJson } from '#base/json.ts'
import { isScripted } from '#derive/lessons/lessonProgress.ts'
import { RUN_START } from '#derive/lessons/momentSearch.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import type { App } from '../app.ts'
import type { BranchName } from '../session/branchName.ts'
import { currentBranch, cursorAtRecord } from '../session/session.ts'
import { currentLessonProgress } from './lessonPlay.ts'

/** Whether a run uses the lesson's cluster, regardless of the user's actions. An edited cluster does not count. */
export function usesLessonScenario(lesson: Lesson, document: ScenarioDocument): boolean {
  const actions = (document.actions ?? []).filter((action) => isScripted(lesson, action))
  // The run may last longer than the lesson's.
  const untilMs = null
  return sameJson(minimalDocument({ ...lesson.scenario, untilMs }), minimalDocument({ ...document, actions, untilMs }))
}

/** The stop to return to, and the time from which the user's actions are undone. */
function returnPoint(app: App, lesson: Lesson) {
  const { strayActions: strayOrdinals, partPositions: parts } = currentLessonProgress(app, lesson)
  const [firstStray] = strayOrdinals
  if (firstStray !== undefined) {
    const { trace } = currentBranch(app.store.getState())
    const partBeforeStray = parts.findLast(({ stop }) => stop && stop.ordinal < firstStray)
    return { stop: partBeforeStray?.stop ?? RUN_START, undoFromMs: cursorAtRecord(trace, firstStray).at }
  }
  const lastSolvedExercise = parts.findLast(({ stop, done }) => stop && done !== null)
  const stop = lastSolvedExercise?.stop ?? RUN_START
  return { stop, undoFromMs: stop.ordinal < 0 ? 0 : stop.at + 1 }
}

/**
 * Returns to the part at which the user deviated from the lesson: undoes the stray actions, or else the last exercise.
 * The run with these actions stays as a branch.
 */
export function returnToLesson(app: App, lesson: Lesson, name: BranchName): void {
  const session = app.store.getState()
  const { document } = currentBranch(session)
  if (!usesLessonScenario(lesson, document)) {
    const lessonBranch = session.branchIds.find((id) =>
      usesLessonScenario(lesson, session.branches[id]?.document as ScenarioDocument),
    )
    if (lessonBranch !== undefined) return app.intents.switchBranch(lessonBranch)
  }
  const { stop, undoFromMs } = returnPoint(app, lesson)
  const actions = (document.actions ?? []).filter((one) => one.atMs < undoFromMs || isScripted(lesson, one))
  app.playback.pauseAt(stop)
  const issues = app.intents.edit({ ...lesson.scenario, actions }, name)
  if (issues.length > 0) app.intents.notify({ key: 'notice.refused', params: {}, tone: 'error', details: issues })
}

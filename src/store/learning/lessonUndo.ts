/**
 * Returns to a lesson after the user has left its script, by editing the cluster or by stray actions: those that no
 * exercise (`task`) of the lesson asked for.
 */
import { sameJson } from '#base/json.ts'
import { RUN_START } from '#derive/lessons/momentSearch.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import type { App } from '../app.ts'
import type { BranchName } from '../session/branchName.ts'
import { currentBranch } from '../session/session.ts'
import { currentLessonProgress } from './lessonPlay.ts'
import { jumpTo } from './lessonSearch.ts'
import { isScripted } from './reachPart.ts'

/** Whether a run uses the lesson's cluster, regardless of the user's actions. An edited cluster does not count. */
export function usesLessonScenario(lesson: Lesson, document: ScenarioDocument): boolean {
  const actions = (document.actions ?? []).filter((action) => isScripted(lesson, action))
  // The run may last longer than the lesson's.
  const untilMs = null
  return sameJson(minimalDocument({ ...lesson.scenario, untilMs }), minimalDocument({ ...document, actions, untilMs }))
}

/**
 * Returns to the part at which the user deviated from the lesson: undoes the user's own actions, or else the last task.
 * The run with these actions stays as a branch.
 */
export function returnToLesson(app: App, lesson: Lesson, name: BranchName): void {
  const session = app.store.getState()
  const { trace, document } = currentBranch(session)
  if (!usesLessonScenario(lesson, document)) {
    const lessonBranch = session.branchIds.find((id) =>
      usesLessonScenario(lesson, session.branches[id]?.document as ScenarioDocument),
    )
    if (lessonBranch !== undefined) return app.intents.switchBranch(lessonBranch)
  }
  const { strayActions, places } = currentLessonProgress(app, lesson)
  const [firstStray] = strayActions
  // Find the last part before the first action that departs from the lesson, or else the last solved exercise.
  const place = places.findLast(
    ({ stop, done }) => stop && (firstStray === undefined ? done !== null : stop.ordinal < firstStray),
  )
  const to = place?.stop ?? RUN_START
  const afterPartMs = to.ordinal < 0 ? 0 : to.at + 1
  const sinceMs = firstStray === undefined ? afterPartMs : (trace.at[firstStray] as number)
  const actions = (document.actions ?? []).filter((one) => one.atMs < sinceMs || isScripted(lesson, one))
  jumpTo(app, to)
  const details = app.intents.edit({ ...lesson.scenario, actions }, name)
  if (details.length > 0) app.intents.notify({ key: 'notice.refused', params: {}, tone: 'error', details })
}

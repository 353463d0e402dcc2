/**
 * Takes a learner back to a lesson's script after they have edited its cluster or made stray actions, which are
 * actions that no exercise asked for.
 *
 * A lesson consists of parts (pages). Each part pauses the run at its `stop`: the index (`ordinal`) and time (`at`) of
 * a trace record. A branch is a variant of the scenario, with its own run.
 */
import { sameJson } from '#base/json.ts'
import { RUN_START } from '#views/subjects/momentSearch.ts'
import { isScripted, type Lesson } from '#model/lesson/document.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import type { App } from '#store/app.ts'
import type { BranchName } from '#store/session/branchName.ts'
import { currentBranch, cursorAtRecord } from '#store/session/session.ts'
import { currentLessonProgress, goToPart } from './lessonPlay.ts'

/**
 * If the cluster was edited and another branch still has the original, switches to that branch. Otherwise rewinds the
 * run and drops the learner's later actions. The run with these actions stays as a branch.
 */
export function returnToLesson(app: App, lesson: Lesson, newBranchName: BranchName): void {
  const session = app.store.getState()
  const { document } = currentBranch(session)
  if (!usesLessonScenario(lesson, document)) {
    const lessonBranch = session.branchIds.find((id) =>
      usesLessonScenario(lesson, session.branches[id]?.document as ScenarioDocument),
    )
    if (lessonBranch !== undefined) return app.intents.switchBranch(lessonBranch)
  }
  const { part, stop, undoFromMs } = returnPoint(app, lesson)
  const actions = (document.actions ?? []).filter((action) => action.atMs < undoFromMs || isScripted(lesson, action))
  app.playback.pauseAt(stop)
  app.intents.edit({ ...lesson.scenario, actions }, newBranchName)
  // Without these actions the run may end at the part's moment, which moves its stop to another record.
  if (part >= 0) void goToPart(app, part)
}

/** Whether a document equals the lesson's scenario, apart from the learner's actions and the run's end time. */
export function usesLessonScenario(lesson: Lesson, document: ScenarioDocument): boolean {
  const actions = (document.actions ?? []).filter((action) => isScripted(lesson, action))
  const withoutEnd = (scenario: ScenarioDocument) => minimalDocument({ ...scenario, untilMs: null })
  return sameJson(withoutEnd(lesson.scenario), withoutEnd({ ...document, actions }))
}

/** The part and stop to rewind to (-1: the start of the run), and the time from which the learner's actions are undone. */
function returnPoint(app: App, lesson: Lesson) {
  const { strayActions, partPositions } = currentLessonProgress(app, lesson)
  const [firstStrayOrdinal] = strayActions
  if (firstStrayOrdinal !== undefined) {
    const { trace } = currentBranch(app.store.getState())
    const part = partPositions.findLastIndex(({ stop }) => stop && stop.ordinal < firstStrayOrdinal)
    return {
      part,
      stop: partPositions[part]?.stop ?? RUN_START,
      undoFromMs: cursorAtRecord(trace, firstStrayOrdinal).at,
    }
  }
  // Without a stray action, we undo the last solved exercise, by dropping all actions that are later than its stop.
  const part = partPositions.findLastIndex(({ stop, done }) => stop && done !== null)
  const stop = partPositions[part]?.stop ?? RUN_START
  const isAtStart = stop.ordinal === RUN_START.ordinal
  return { part, stop, undoFromMs: isAtStart ? 0 : stop.at + 1 }
}

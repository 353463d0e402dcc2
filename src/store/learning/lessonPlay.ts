/** Shows a part (page) of the open lesson, and jumps to its `stop`: the moment at which it pauses the run. */
import { sameJson } from '#base/json.ts'
import { lessonProgress, type LessonProgress } from '#derive/lessons/lessonProgress.ts'
import { viewOfPart } from '#derive/lessons/lessonView.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '../app.ts'
import { currentBranch } from '../session/session.ts'
import { undoAnswer } from './lessonAnswer.ts'
import { solveExercisesUpToPart } from './reachPart.ts'
import { closePanelsOverSubjects } from './uncover.ts'

export function currentLessonProgress({ store, panels }: App, lesson: Lesson): LessonProgress {
  const session = store.getState()
  const { part: shown, answer, isSeekingPart } = panels.getState()
  const quizReturnPoint = answer?.from // Set while the run plays the consequences of a quiz answer.
  const isPinned = isSeekingPart || Boolean(quizReturnPoint) // A pinned part stays shown wherever the cursor is.
  return lessonProgress(lesson, currentBranch(session).trace, { ordinal: session.cursor.ordinal, shown, isPinned })
}

/** Shows a part's text. Its diagram settings replace the user's only if they differ from the previous part's. */
export function showPart({ panels, intents, store }: App, lesson: Lesson, part: number): void {
  const before = panels.getState().part
  if (before === part) return
  panels.setState({ part, answer: null })
  const view = viewOfPart(lesson, part)
  // The kind of diagram (`figure`) stays unless the lesson names one.
  if (!sameJson(view, viewOfPart(lesson, before))) intents.setView({ figure: store.getState().view.figure, ...view })
}

/** Jumps to a part of the open lesson. If the run lacks its moment, the cursor stays. */
export async function goToPart(app: App, part: number): Promise<void> {
  const { panels, intents } = app
  const { lesson } = panels.getState()
  if (!lesson?.parts[part]) return
  intents.setPlaying(false)
  undoAnswer(app)
  panels.setState({ isSeekingPart: true })
  showPart(app, lesson, part)
  const stop = await solveExercisesUpToPart(app, lesson, part)
  const latest = panels.getState()
  // If the user has opened another part or lesson meanwhile, that call owns `isSeekingPart`.
  if (latest.lesson !== lesson || latest.part !== part) return
  if (stop !== 'cancelled' && stop !== 'missing') app.playback.pauseAt(stop)
  panels.setState({ isSeekingPart: false })
}

/** Returns to the moment of the current part, or goes to the previous part if the cursor is already there. */
export function pressBack(app: App): void {
  const { lesson } = app.panels.getState()
  if (!lesson) return
  const { part, partPositions } = currentLessonProgress(app, lesson)
  const isPastStop = app.store.getState().cursor.ordinal > (partPositions[part]?.stop?.ordinal ?? Infinity)
  const target = isPastStop ? part : Math.max(0, part - 1)
  closePanelsOverSubjects(app, lesson.parts[target]) // Uncovers what the part points at, as the Next button does.
  void goToPart(app, target)
}

/** Shows a part (page) of the open lesson, and jumps to its `stop`: the moment at which it pauses the run. */
import { sameJson } from '#base/json.ts'
import { lessonProgress, type LessonProgress } from '#derive/lessons/lessonProgress.ts'
import { viewOfPart } from '#derive/lessons/lessonView.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '../app.ts'
import { currentBranch } from '../session/session.ts'
import { undoAnswer } from './lessonAnswer.ts'
import { reachPart } from './reachPart.ts'
import { closePanelsOverSubjects } from './uncover.ts'

export function currentLessonProgress({ store, panels }: App, lesson: Lesson): LessonProgress {
  const session = store.getState()
  const { part: shown, answer, isSeekingPart } = panels.getState()
  const isPlayingQuizAnswer = Boolean(answer?.from)
  const isPinned = isSeekingPart || isPlayingQuizAnswer // A pinned part stays shown wherever the cursor is.
  return lessonProgress(lesson, currentBranch(session).trace, { ordinal: session.cursor.ordinal, shown, isPinned })
}

/** Shows a part's text. The view changes only if the lesson changes it, so that the user's own choice holds. */
export function showPart({ panels, intents, store }: App, lesson: Lesson, part: number): void {
  const before = panels.getState().part
  if (before === part) return
  panels.setState({ part, answer: null })
  const view = viewOfPart(lesson, part)
  // Passing the present `figure` (kind of diagram) keeps `setView` from switching it along with the level of detail.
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
  const stop = await reachPart(app, lesson, part)
  const now = panels.getState()
  if (now.lesson !== lesson || now.part !== part) return // The user has moved on meanwhile.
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
  closePanelsOverSubjects(app, lesson.parts[target])
  void goToPart(app, target)
}

/**
 * Keeps playback and the open lesson in step. A lesson is a list of parts; each stops at a moment of the run and may
 * set an exercise (`task`). The shown part follows the cursor. Playback pauses at each part, and at an open exercise
 * until it is done. `strayActions` are the user's actions that depart from the lesson.
 */
import { combineCallbacks } from '#base/collections.ts'
import type { LessonProgress } from '#derive/lessons/lessonProgress.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '../app.ts'
import { isSimulatedPastCursor, playToNextPart } from './lessonNext.ts'
import { currentLessonProgress, showPart } from './lessonPlay.ts'

/** `onPlayBlocked` is called when the user tries to play past an open task. Returns a function that stops synchronizing. */
export function syncLessonWithPlayback(app: App, lesson: Lesson, onPlayBlocked: () => void): () => void {
  const { store, intents, panels } = app
  // As of the previous update, to detect that the user has just solved the exercise.
  let openTask: { readonly branch: string; readonly part: number } | null = null
  const update = (): void => {
    const { lesson: openLesson, part: shown, answer, isSeekingPart } = panels.getState()
    const isTryingQuizAnswer = Boolean(answer?.from)
    if (openLesson !== lesson || isSeekingPart || isTryingQuizAnswer) return void (openTask = null)
    const { current, cursor, playing, playUntil } = store.getState()
    const progress = currentLessonProgress(app, lesson)
    const { part, partPositions, task } = progress
    const wasOpen = openTask?.branch === current && openTask.part === part
    openTask = task === 'open' ? { branch: current, part } : null
    showPart(app, lesson, part)
    const stop = partPositions[part]?.stop
    // Playback pauses only at trace records, but a part's stop may lie between two of them.
    if (part !== shown && stop?.ordinal === cursor.ordinal && cursor.at < stop.at) return intents.seek(stop)
    const isTaskJustDone = wasOpen && task !== 'open'
    const mayPlayFreely = lesson.parts[part]?.goal || part === lesson.parts.length - 1 // A `goal` is a challenge.
    if (isTaskJustDone) void playToNextPart(app)
    else if (playing && playUntil === null && !mayPlayFreely)
      limitPlayback(app, progress, cursor.ordinal, onPlayBlocked)
  }
  update()
  return combineCallbacks(store.subscribe(update), panels.subscribe(update))
}

/** Gives the Play button a place to stop. `next` is the next part's stop, if the run so far contains it. */
function limitPlayback(app: App, progress: LessonProgress, cursorOrdinal: number, onPlayBlocked: () => void): void {
  const { task, next, strayActions } = progress
  if (next && next.ordinal > cursorOrdinal) return app.intents.playUntil(next.ordinal)
  if (strayActions.length > 0) return // The next part may never come.
  if (task !== 'open') return void playToNextPart(app)
  if (!isSimulatedPastCursor(app)) return // The newest action may yet solve the exercise.
  app.intents.setPlaying(false)
  onPlayBlocked()
}

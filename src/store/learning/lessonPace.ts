/**
 * Keeps playback and the open lesson in step. A lesson is a list of parts; each stops at a moment of the run and may
 * set an exercise (`task`). The shown part follows the cursor. Playback pauses at each part, and at an open exercise
 * until it is done. `strayActions` are the user's actions that depart from the lesson.
 */
import { combineCallbacks } from '#base/collections.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '../app.ts'
import { isSimulatedPastCursor, playToNextPart } from './lessonNext.ts'
import { currentLessonProgress, showPart } from './lessonPlay.ts'

/** `onPlayBlocked` is called when the user tries to play past an open task. Returns a function that stops synchronizing. */
export function syncLessonWithPlayback(app: App, lesson: Lesson, onPlayBlocked: () => void): () => void {
  const { store, intents, panels } = app
  let openTask: { readonly branch: string; readonly part: number } | null = null
  const update = (): void => {
    const { lesson: openLesson, part: shown, answer, isSeekingPart } = panels.getState()
    const isTryingQuizAnswer = Boolean(answer?.from)
    if (openLesson !== lesson || isSeekingPart || isTryingQuizAnswer) return void (openTask = null)
    const { current, cursor, playing, playUntil } = store.getState()
    const { part, places, task, next, strayActions } = currentLessonProgress(app, lesson)
    const wasOpen = openTask?.branch === current && openTask.part === part
    openTask = task === 'open' ? { branch: current, part } : null
    showPart(app, lesson, part)
    const stop = places[part]?.stop
    // Playback pauses only at trace records, but a part's stop may lie between two of them.
    if (part !== shown && stop?.ordinal === cursor.ordinal && cursor.at < stop.at) return intents.seek(stop)
    const isTaskJustDone = wasOpen && task !== 'open'
    if (isTaskJustDone) return void playToNextPart(app)
    // The rest gives plain Play a place to stop. A challenge (`goal`) and the last part play on freely.
    if (!playing || playUntil !== null || lesson.parts[part]?.goal || part === lesson.parts.length - 1) return
    if (next && next.ordinal > cursor.ordinal) return intents.playUntil(next.ordinal)
    if (strayActions.length > 0) return
    if (task !== 'open') return void playToNextPart(app)
    // The newest action may not be simulated yet.
    if (!isSimulatedPastCursor(app)) return
    intents.setPlaying(false)
    onPlayBlocked()
  }
  update()
  return combineCallbacks(store.subscribe(update), panels.subscribe(update))
}

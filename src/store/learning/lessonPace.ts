/**
 * Synchronizes playing with the lesson: the part follows the cursor, playing pauses at each part, and at a task until
 * it is done; then it continues to the next part.
 */
import { allOf } from '#base/collections.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '../app.ts'
import { isSettled, playToNextPart, progressNow, showPart } from './lessonPlay.ts'

/** `onHeld` is called when the user tries to play past an open task. Returns a function that stops synchronizing. */
export function syncPlayback(app: App, lesson: Lesson, onHeld: () => void): () => void {
  const { store, intents, panels } = app
  let openTask: { readonly branch: string; readonly part: number } | null = null
  const update = (): void => {
    const { lesson: open, part: shown, answer, isSeekingPart } = panels.getState()
    if (open !== lesson || isSeekingPart || answer?.from) return void (openTask = null)
    const { current, cursor, playing, playUntil } = store.getState()
    const { part, places, task, next, strayActions } = progressNow(app, lesson)
    const wasOpen = openTask?.branch === current && openTask.part === part
    openTask = task === 'open' ? { branch: current, part } : null
    showPart(app, lesson, part)
    const stop = places[part]?.stop
    // Playing stops at records; a part may stop at a later time.
    if (part !== shown && stop?.ordinal === cursor.ordinal && cursor.at < stop.at) return intents.seek(stop)
    if (wasOpen && task !== 'open') return void playToNextPart(app)
    if (!playing || playUntil !== null || lesson.parts[part]?.goal || part === lesson.parts.length - 1) return
    if (next && next.ordinal > cursor.ordinal) return intents.playUntil(next.ordinal)
    if (strayActions.length > 0) return
    if (task !== 'open') return void playToNextPart(app)
    // The newest action may not be simulated yet.
    if (!isSettled(app)) return
    intents.setPlaying(false)
    onHeld()
  }
  update()
  return allOf(store.subscribe(update), panels.subscribe(update))
}

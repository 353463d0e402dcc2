/**
 * Keeps playback and the open lesson in step. A lesson is a list of parts (pages). Each part has a "stop", the position
 * in the run at which playback pauses for it. A position is a record's index (`ordinal`) and a time (`at`).
 * - The shown part follows the cursor, the playback position.
 * - Play runs only as far as the next part's stop.
 * - A part may set an exercise (`task`). Play is blocked while that is unsolved (`open`), and resumes once solved.
 */
import { combineCallbacks } from '#base/collections.ts'
import type { LessonProgress } from '#derive/lessons/lessonProgress.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '../app.ts'
import { isSimulatedPastCursor, playToNextPart } from './lessonNext.ts'
import { currentLessonProgress, showPart } from './lessonPlay.ts'

/** Calls `onPlayBlocked` when the user tries to play past an open exercise. Returns a function that unsubscribes. */
export function syncLessonWithPlayback(app: App, lesson: Lesson, onPlayBlocked: () => void): () => void {
  const { store, intents, panels } = app
  // As of the previous update, to detect that the user has just solved the exercise. A branch is a variant of the run.
  let openExercise: { readonly branch: string; readonly part: number } | null = null
  const update = (): void => {
    if (isSyncSuspended(app, lesson)) {
      openExercise = null
      return
    }
    const { current: branch, cursor, playing, playUntil } = store.getState()
    const progress = currentLessonProgress(app, lesson)
    const { part, partPositions, task: exercise } = progress
    const isJustSolved = openExercise?.branch === branch && openExercise.part === part && exercise !== 'open'
    openExercise = exercise === 'open' ? { branch, part } : null

    const isNewPart = part !== panels.getState().part
    showPart(app, lesson, part)

    // Playback pauses only at records. If the stop is at 5 s and its last record at 4 s, we move the rest of the way.
    const stop = partPositions[part]?.stop
    const isShortOfStop = stop?.ordinal === cursor.ordinal && cursor.at < stop.at
    const isPlayingWithoutEnd = playing && playUntil === null
    if (isNewPart && isShortOfStop) intents.seek(stop)
    else if (isJustSolved) void playToNextPart(app)
    else if (isPlayingWithoutEnd && !allowsFreePlay(lesson, part))
      limitPlayback(app, progress, cursor.ordinal, onPlayBlocked)
  }
  update()
  return combineCallbacks(store.subscribe(update), panels.subscribe(update))
}

function isSyncSuspended({ panels }: App, lesson: Lesson): boolean {
  const { lesson: openLesson, answer: quizAnswer, isSeekingPart } = panels.getState()
  // An answer may move the run on to show its outcome. `from` is then the position to return to.
  const isShowingQuizOutcome = Boolean(quizAnswer?.from)
  return openLesson !== lesson || isSeekingPart || isShowingQuizOutcome
}

/** Playback has no limit in the last part, and in a part where the user experiments to reach an open-ended `goal`. */
function allowsFreePlay({ parts }: Lesson, part: number): boolean {
  return part === parts.length - 1 || parts[part]?.goal !== undefined
}

/** Makes running playback pause at the next part, or at once if an exercise is open. */
function limitPlayback(app: App, progress: LessonProgress, cursorOrdinal: number, onPlayBlocked: () => void): void {
  const { task: exercise, next: nextStop, strayActions } = progress
  if (nextStop && nextStop.ordinal > cursorOrdinal) return app.intents.playUntil(nextStop.ordinal)
  // The user has changed the cluster in a way that the lesson did not ask for, so the next stop may never come.
  if (strayActions.length > 0) return
  if (exercise !== 'open') return void playToNextPart(app) // Simulates further to find the next stop.
  if (!isSimulatedPastCursor(app)) return // The newest action may yet solve the exercise.
  app.intents.setPlaying(false)
  onPlayBlocked()
}

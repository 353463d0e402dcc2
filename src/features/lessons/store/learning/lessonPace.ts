/**
 * Keeps playback and the current lesson in step. A lesson has parts (pages). Each part has a "stop", the position
 * in the run at which playback pauses for it. A position is a record's index (`ordinal`) and a time (`at`).
 * - The shown part follows the cursor, the playback position.
 * - Play runs only as far as the next part's stop.
 * - A part may set an exercise (`task`). Play is blocked while that is unsolved (`open`), and resumes once solved.
 */
import { combineCallbacks } from '#base/collections.ts'
import type { LessonProgress } from '#features/lessons/views/lessonProgress.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import { isSimulatedPastCursor, playToNextPart } from './lessonNext.ts'
import { currentLessonProgress, goToPart, showPart } from './lessonPlay.ts'
import { repeatSolutionAtStop } from './reachPart.ts'

/** Calls `onPlayBlocked` on an attempt to play past an unsolved exercise. Returns a function that unsubscribes. */
export function syncLessonWithPlayback(app: App, lesson: Lesson, onPlayBlocked: () => void): () => void {
  const { store, intents, panels } = app
  // The exercise that was unsolved at the previous update, so that we notice when it is solved. We store its branch
  // (variant of the run) too, because switching to another branch does not count as solving it.
  let lastUnsolved: { readonly branch: string; readonly partIndex: number } | null = null
  const update = (): void => {
    if (isSyncSuspended(app, lesson)) {
      lastUnsolved = null
      return completeAnswerWait(app)
    }
    const { current: branch, cursor, playing, playUntil } = store.getState()
    const progress = currentLessonProgress(app, lesson)
    const { part: partIndex, partPositions, task: exerciseStatus } = progress
    const wasUnsolved = lastUnsolved?.branch === branch && lastUnsolved.partIndex === partIndex
    const isJustSolved = wasUnsolved && exerciseStatus !== 'open'
    lastUnsolved = exerciseStatus === 'open' ? { branch, partIndex } : null

    const isNewPart = partIndex !== panels.getState().part
    showPart(app, lesson, partIndex)

    // Playback pauses only at records. If the stop is at 5 s and its last record at 4 s, we move the rest of the way.
    const stop = partPositions[partIndex]?.stop
    const isShortOfStop = stop?.ordinal === cursor.ordinal && cursor.at < stop.at
    const isPlayingWithoutEnd = playing && playUntil === null
    if (isNewPart && isShortOfStop) intents.seek(stop)
    else if (isJustSolved) void continueAfterTask(app, lesson, partIndex)
    else if (isPlayingWithoutEnd && !allowsFreePlay(lesson, partIndex))
      limitPlayback(app, progress, cursor.ordinal, onPlayBlocked)
  }
  update()
  return combineCallbacks(store.subscribe(update), panels.subscribe(update))
}

/** Like a part's stop, an answer's outcome may lie some time after the last record that playback can pause at. */
function completeAnswerWait({ panels, store, intents }: App): void {
  const stop = panels.getState().answer?.stop
  const { cursor, playing } = store.getState()
  if (!playing && stop?.ordinal === cursor.ordinal && cursor.at < stop.at) intents.seek(stop)
}

function continueAfterTask(app: App, lesson: Lesson, part: number): Promise<unknown> {
  return repeatSolutionAtStop(app, lesson, part) ? goToPart(app, part + 1) : playToNextPart(app)
}

function isSyncSuspended({ panels }: App, lesson: Lesson): boolean {
  const { lesson: currentLesson, answer: quizAnswer, isSeekingPart, isAtEnding } = panels.getState()
  // An answer may move the run on to show its outcome. `from` is then the position to return to.
  const isShowingQuizOutcome = Boolean(quizAnswer?.from)
  return currentLesson !== lesson || isSeekingPart || isShowingQuizOutcome || isAtEnding
}

/** Playback has no limit in the last part, and in a part where the user experiments to reach an open-ended `goal`. */
function allowsFreePlay({ parts }: Lesson, partIndex: number): boolean {
  return partIndex === parts.length - 1 || parts[partIndex]?.goal !== undefined
}

/** Makes running playback pause at the next part, or at once if an exercise is unsolved. */
function limitPlayback(app: App, progress: LessonProgress, cursorOrdinal: number, onPlayBlocked: () => void): void {
  const { task: exerciseStatus, next: nextStop, strayActions } = progress
  if (nextStop && nextStop.ordinal > cursorOrdinal) return app.intents.playUntil(nextStop.ordinal)
  // The user has changed the cluster in a way that the lesson did not ask for, so the next stop may never come.
  if (strayActions.length > 0) return
  if (exerciseStatus !== 'open') return void playToNextPart(app) // Simulates further to find the next stop.
  if (!isSimulatedPastCursor(app)) return // The newest action may yet solve the exercise.
  app.intents.setPlaying(false)
  onPlayBlocked()
}

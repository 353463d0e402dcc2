/**
 * Keeps playback and the current lesson in step. A lesson has parts (pages). Each part has a "stop", the position
 * in the run at which playback pauses for it. A position is a record's index (`ordinal`) and a time (`at`).
 * - The shown part follows the cursor, the playback position.
 * - Play runs only as far as the next part's stop.
 * - A part may set an exercise (`task`). Play is blocked while that is unsolved (`open`), and resumes once solved.
 * - After a failed attempt, the run waits just before that action, so that the next attempt replaces it.
 */
import { combineCallbacks } from '#base/collections.ts'
import { findDifference } from '#features/lessons/narration/unaskedChanges.ts'
import { areEffectsSimulated, type LessonProgress } from '#features/lessons/views/lessonProgress.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import { currentBranch, type Cursor } from '#store/session/session.ts'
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
    // After a late solution, the cursor may already be past the stops of the following parts.
    const openPart = lastUnsolved?.branch === branch ? lastUnsolved.partIndex : -1
    const isJustSolved = partIndex >= openPart && typeof partPositions[openPart]?.done === 'number'
    lastUnsolved = exerciseStatus === 'open' ? { branch, partIndex } : null
    if (isJustSolved && repeatSolutionAtStop(app, lesson, openPart)) return void goToPart(app, openPart + 1)
    const beforeFailure = exerciseStatus === 'open' ? beforeFailedAttempt(app, lesson, progress) : null
    if (beforeFailure) return app.playback.pauseAt(beforeFailure)

    const isNewPart = partIndex !== panels.getState().part
    showPart(app, lesson, partIndex)

    // Playback pauses only at records. If the stop is at 5 s and its last record at 4 s, we move the rest of the way.
    const stop = partPositions[partIndex]?.stop
    const isShortOfStop = stop?.ordinal === cursor.ordinal && cursor.at < stop.at
    const isPlayingWithoutEnd = playing && playUntil === null
    if (isNewPart && isShortOfStop) intents.seek(stop)
    else if (isJustSolved && !isNewPart) void playToNextPart(app)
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

/** The position before an action that playback has passed, and that cannot complete the open task; else null. */
function beforeFailedAttempt({ store }: App, lesson: Lesson, progress: LessonProgress): Cursor | null {
  const session = store.getState()
  const { trace } = currentBranch(session)
  const task = lesson.parts[progress.part]?.task
  const stop = progress.partPositions[progress.part]?.stop
  const attempt = progress.strayActions.find((ordinal) => stop && ordinal > stop.ordinal)
  if (!task || attempt === undefined || attempt > session.cursor.ordinal) return null
  // A task may wait for an event that comes long after the right action.
  const maySucceed =
    trace.nameAt(attempt) === task.solution.do && task.event.type !== 'action' && !findDifference(trace, attempt, task)
  if (maySucceed || !areEffectsSimulated(trace, attempt)) return null
  const at = (trace.at[attempt] as number) - 1
  return { ordinal: trace.ordinalAt(at), at }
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

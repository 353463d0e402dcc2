/**
 * The Next button of the open lesson. A lesson is a list of parts (pages). Each part pauses the simulated run at one
 * playback position, its "stop", and may set the user an exercise (its `task`). Next does this:
 * - normally, it plays the run to the next part's stop;
 * - while the run is playing there, it skips the rest of the way;
 * - at an unsolved (`open`) exercise, it waits, except that `pressNext` (Page Down, Do it for me) performs the solution;
 * - in a presentation, it first reveals an answer that no later part shows;
 * - at the last part, it shows the closing page;
 * - during a jump to a part (`isSeekingPart`), it waits for the jump first.
 *
 * `app.panels` has the open lesson and part. `app.store` has the run (`currentBranch`) and the playback position
 * (`cursor`), whose `ordinal` is the index of a trace record. A worker simulates the run on demand, so the user can
 * press Next again or go elsewhere during any `await` below.
 */
import { lessonProgress, TASK_EFFECT_MS } from '#features/lessons/views/lessonProgress.ts'
import { judgingPart } from '#features/lessons/facts/questions.ts'
import { hasEnding, type Lesson } from '#model/lesson/document.ts'
import { viewOfPart } from '#model/lesson/lessonView.ts'
import type { App } from '#store/app.ts'
import { fitsFlow, showsFlow } from '#store/session/flow.ts'
import { failedNextCount, unsolvedGoal } from '#store/session/lessonStores.ts'
import { currentBranch, type Cursor, cursorAtRecord } from '#store/session/session.ts'
import { hasHiddenAnswer, revealAnswer, undoAnswer } from './lessonAnswer.ts'
import { currentLessonProgress, goToPart } from './lessonPlay.ts'
import { playTo, simulateUntil } from './lessonSearch.ts'
import { performSolution, simulateToPart } from './reachPart.ts'
import { uncoverWhatIsPointedAt } from './uncover.ts'

/** `missing` means that the run never reaches the next part. */
export type NextResult = 'handled' | 'openExercise' | 'missing'

export async function pressNext(app: App): Promise<NextResult> {
  const result = await advanceLesson(app)
  const { lesson } = app.panels.getState()
  if (lesson && result === 'openExercise') await solveExercise(app, lesson)
  return result
}

/** Next, without solving an open exercise. */
export async function advanceLesson(app: App): Promise<NextResult> {
  const panels = app.panels.getState()
  if (panels.presenting && !panels.isSeekingPart && !isPlayingToStop(app) && hasHiddenAnswer(panels)) {
    await revealAnswer(app)
    return 'handled'
  }
  return isBeforeEnding(app) ? showEnding(app) : playToNextPart(app)
}

/** In Flow, a guess plays its answer if the next part has it, and no exercise comes first. */
export function isGuessPlayedAtOnce({ store, panels }: App): boolean {
  const { lesson, part } = panels.getState()
  if (!lesson || !showsFlow(store.getState()) || store.getState().playing) return false
  const { task, goal } = lesson.parts[part] ?? {}
  return judgingPart(lesson, part) === part + 1 && !task && !goal
}

function isBeforeEnding(app: App): boolean {
  const { lesson, part, isSeekingPart } = app.panels.getState()
  if (!lesson || isSeekingPart || part < lesson.parts.length - 1 || isPlayingToStop(app)) return false
  return hasEnding(lesson) && currentLessonProgress(app, lesson).task !== 'open'
}

function isPlayingToStop({ store }: App): boolean {
  const { playing, playUntil } = store.getState()
  return playing && playUntil !== null
}

function reportSkippedGoal({ panels, intents }: App): void {
  const { lesson, part } = panels.getState()
  if (lesson?.parts[part]?.goal !== unsolvedGoal.getState()) return
  intents.notify({ key: 'notice.goalSkipped', params: {}, tone: 'warning' })
}

function showEnding(app: App): NextResult {
  reportSkippedGoal(app)
  app.intents.setPlaying(false)
  app.playback.deselectRow() // In Flow, its text would take the ending's place.
  undoAnswer(app)
  app.panels.setState({ isAtEnding: true })
  return 'handled'
}

/** Next, without solving an open exercise or leaving the last part. */
export async function playToNextPart(app: App): Promise<NextResult> {
  const { lesson, isSeekingPart } = app.panels.getState()
  const { playing, playUntil } = app.store.getState()
  if (!lesson) return 'handled'
  if (isSeekingPart) {
    const outcome = await waitForJump(app, lesson)
    return outcome === 'arrived' ? playToNextPart(app) : 'handled'
  }
  if (playing && playUntil !== null) {
    app.playback.jumpToRecord(playUntil)
    return 'handled'
  }
  const { part: partIndex, task: exercise } = currentLessonProgress(app, lesson)
  if (exercise === 'open') return 'openExercise'
  return partIndex === lesson.parts.length - 1 ? 'handled' : playOnFrom(app, lesson, partIndex)
}

/** If the jump reveals an exercise, Next must not go on, because the user has had no chance to read it. */
async function waitForJump(app: App, lesson: Lesson): Promise<'arrived' | 'userLeft' | 'revealedExercise'> {
  const { part: partIndex, task: exerciseBefore } = currentLessonProgress(app, lesson)
  const hasArrived = await new Promise<boolean>((resolve) => {
    const unsubscribe = app.panels.subscribe((panels) => {
      const isSamePart = panels.lesson === lesson && panels.part === partIndex
      if (isSamePart && panels.isSeekingPart) return
      unsubscribe()
      resolve(isSamePart)
    })
  })
  if (!hasArrived) return 'userLeft'
  const hasRevealedExercise = exerciseBefore !== 'open' && currentLessonProgress(app, lesson).task === 'open'
  return hasRevealedExercise ? 'revealedExercise' : 'arrived'
}

/** Finds where the part after `partIndex` pauses the run, simulating further if necessary, and plays to there. */
async function playOnFrom(app: App, lesson: Lesson, partIndex: number): Promise<NextResult> {
  // Pause first: while the run plays, `lessonPace.ts` would call us again on each change below.
  app.intents.setPlaying(false)
  const watchedOrdinal = ordinalWatchedByAnswer(app)
  undoAnswer(app) // Returns to the lesson's own run, if the user's answer to a quiz has changed it.
  uncoverWhatIsPointedAt(app, lesson.parts[partIndex + 1]) // Closes panels that hide what the next part points at.
  const { goal } = lesson.parts[partIndex] ?? {}
  if (goal) {
    const isShownByPresenter = app.panels.getState().presenting && goal.solution
    if (!isShownByPresenter) reportSkippedGoal(app)
    return goToPart(app, partIndex + 1).then(() => 'handled') // Goes on with a run that reaches the goal.
  }
  const { next: stopIfSimulated, partPositions } = currentLessonProgress(app, lesson)
  // A part that is shown in Flow, or written for it, has its text only at its stop. So the user has yet to see this one.
  const session = app.store.getState()
  const isFlow = viewOfPart(lesson, partIndex).isFlow ? fitsFlow(session) : showsFlow(session)
  const isBeforeStop = session.cursor.ordinal < (partPositions[partIndex]?.stop?.ordinal ?? -1)
  if (isBeforeStop && isFlow) return goToPart(app, partIndex).then(() => 'handled')
  const stop = stopIfSimulated ?? (await simulateToPart(app, lesson, partIndex + 1))
  if (stop === 'cancelled') return 'handled'
  if (stop === 'missing') return playToStrayAction(app, lesson)
  if (stop.ordinal > watchedOrdinal && wouldShowNextPart(app, lesson, partIndex, stop)) playOrSkipTo(app, stop)
  else await goToPart(app, partIndex + 1)
  return 'handled'
}

/** How far an answer without actions has played the lesson's own run, which Next need not play again; else -1. */
function ordinalWatchedByAnswer({ store, panels }: App): number {
  const { current, cursor } = store.getState()
  return panels.getState().answer?.from?.branch === current ? cursor.ordinal : -1
}

/** If Next is pressed twice while the worker simulates, both presses end here: the first plays, the second skips. */
function playOrSkipTo(app: App, stop: Cursor): void {
  if (app.store.getState().playing) app.playback.pauseAt(stop)
  else playTo(app, stop)
}

/**
 * The part on the screen normally follows the playback position, so playing to the next part's stop is enough to show
 * that part. This fails, for example, if two parts have the same stop.
 */
function wouldShowNextPart({ store }: App, lesson: Lesson, shownIndex: number, stop: Cursor): boolean {
  const { trace } = currentBranch(store.getState())
  return lessonProgress(lesson, trace, { ordinal: stop.ordinal, shown: shownIndex }).part === shownIndex + 1
}

/**
 * Called if the run never reaches the next part. The reason may be a stray action: something that the user did to the
 * cluster although no exercise asked for it. Plays to the next such action, so that the lesson reports it.
 */
function playToStrayAction(app: App, lesson: Lesson): NextResult {
  const session = app.store.getState()
  const { trace } = currentBranch(session)
  const shown = app.panels.getState().part
  const { strayActions } = lessonProgress(lesson, trace, { ordinal: trace.count - 1, shown })
  const ordinal = strayActions.find((actionOrdinal) => actionOrdinal > session.cursor.ordinal)
  if (ordinal === undefined) {
    failedNextCount.setState((count) => count + 1) // Makes the lesson card explain why Next did nothing.
    return 'missing'
  }
  playTo(app, cursorAtRecord(trace, ordinal))
  return 'handled'
}

/** Whether the run is simulated far enough to show the effect of an action at the cursor. */
export function isSimulatedPastCursor({ store }: App): boolean {
  const session = store.getState()
  const { simulatedUntilMs, halted } = currentBranch(session)
  return halted !== null || simulatedUntilMs - session.cursor.at > TASK_EFFECT_MS
}

/**
 * Performs the solution, unless the user has just done so. Their action only counts once its effect is in the trace, so
 * we first simulate a little beyond the cursor.
 */
async function solveExercise(app: App, lesson: Lesson): Promise<void> {
  const { cursor } = app.store.getState()
  // `simulateUntil` goes on until this function returns a position.
  const cursorOnceSimulated = () => (isSimulatedPastCursor(app) ? cursor : null)
  const reached = await simulateUntil(app, cursorOnceSimulated)
  if (reached === 'cancelled' || reached === 'missing') return
  const { part: partIndex, task: exercise } = currentLessonProgress(app, lesson)
  // Another press of Next may have performed the solution meanwhile, which restarts the simulation.
  if (exercise === 'open' && isSimulatedPastCursor(app)) performSolution(app, lesson, partIndex)
}

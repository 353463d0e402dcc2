/**
 * The Next button of the open lesson. A lesson is a list of parts, each of which pauses the run at one moment (`stop`).
 * A part may set the user an exercise (`task`, not a Mesos task), which is `open` until it is done. Next does this:
 * - normally, it plays the run to the next part;
 * - while the run is playing there, it skips the rest of the way;
 * - at an open exercise, it performs the solution;
 * - during a jump to a part, it waits for the jump first.
 */
import { lessonProgress, TASK_EFFECT_MS } from '#derive/lessons/lessonProgress.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '../app.ts'
import { currentBranch, cursorAtRecord } from '../session/session.ts'
import { undoAnswer } from './lessonAnswer.ts'
import { currentLessonProgress, goToPart } from './lessonPlay.ts'
import { playTo, simulateUntil } from './lessonSearch.ts'
import { failedNextCount } from './lessonStores.ts'
import { performSolution, simulateToPart } from './reachPart.ts'
import { closePanelsOverSubjects } from './uncover.ts'

/** `handled`: nothing is left to do. `task`: an open exercise blocks the way. `missing`: the run lacks the next part. */
export type NextResult = 'handled' | 'task' | 'missing'

export async function pressNext(app: App): Promise<NextResult> {
  const result = await playToNextPart(app)
  const { lesson } = app.panels.getState()
  if (lesson && result === 'task') await solveExercise(app, lesson)
  return result
}

/** Next, without solving an open exercise. */
export async function playToNextPart(app: App): Promise<NextResult> {
  const { lesson, isSeekingPart } = app.panels.getState()
  const { playing, playUntil } = app.store.getState()
  if (!lesson) return 'handled'
  if (isSeekingPart) {
    const shouldContinue = await waitForJump(app, lesson)
    return shouldContinue ? playToNextPart(app) : 'handled'
  }
  if (playing && playUntil !== null) {
    app.playback.jumpToRecord(playUntil)
    return 'handled'
  }
  const { part, task: exercise } = currentLessonProgress(app, lesson)
  if (exercise === 'open') return 'task'
  return part === lesson.parts.length - 1 ? 'handled' : playOnFrom(app, lesson, part)
}

/** Resolves when the running jump ends: to false if the user went elsewhere, or now has a new exercise to read. */
async function waitForJump(app: App, lesson: Lesson): Promise<boolean> {
  const { part, task: exerciseBefore } = currentLessonProgress(app, lesson)
  const hasArrived = await new Promise<boolean>((resolve) => {
    const unsubscribe = app.panels.subscribe((panels) => {
      const isSamePart = panels.lesson === lesson && panels.part === part
      if (isSamePart && panels.isSeekingPart) return
      unsubscribe()
      resolve(isSamePart)
    })
  })
  if (!hasArrived) return false
  const hasRevealedExercise = exerciseBefore !== 'open' && currentLessonProgress(app, lesson).task === 'open'
  return !hasRevealedExercise
}

/** Finds where the part after `part` pauses the run, simulating further if necessary, and plays to there. */
async function playOnFrom(app: App, lesson: Lesson, part: number): Promise<NextResult> {
  // Pause first, or each change below would make `syncLessonWithPlayback` ask for the next part again.
  app.intents.setPlaying(false)
  undoAnswer(app) // Returns to the lesson's own run, if the user's answer to a quiz has changed it.
  closePanelsOverSubjects(app, lesson.parts[part + 1]) // Closes panels that hide what the next part points at.
  const stop = currentLessonProgress(app, lesson).next ?? (await simulateToPart(app, lesson, part + 1))
  if (stop === 'cancelled') return 'handled'
  if (stop === 'missing') return playToStrayAction(app, lesson)
  const session = app.store.getState()
  // Moving the cursor normally turns the page. If it would not (two parts may share a stop), open the part directly.
  const partAtStop = lessonProgress(lesson, currentBranch(session).trace, { ordinal: stop.ordinal, shown: part }).part
  if (partAtStop !== part + 1) await goToPart(app, part + 1)
  // If Next was pressed twice while we simulated, the first press is playing already, and this one skips ahead.
  else if (session.playing) app.playback.pauseAt(stop)
  else playTo(app, stop)
  return 'handled'
}

/** The next part is unreachable: plays to the user's next action that departs from the lesson, if there is one. */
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

/** The user may have just solved the exercise themselves, so we first simulate past the cursor to find out. */
async function solveExercise(app: App, lesson: Lesson): Promise<void> {
  const { cursor } = app.store.getState()
  const reached = await simulateUntil(app, () => (isSimulatedPastCursor(app) ? cursor : null))
  if (reached === 'cancelled' || reached === 'missing') return
  const { part, task: exercise } = currentLessonProgress(app, lesson)
  // Another press of Next may have performed the solution meanwhile, which restarts the simulation.
  if (exercise === 'open' && isSimulatedPastCursor(app)) performSolution(app, lesson, part)
}

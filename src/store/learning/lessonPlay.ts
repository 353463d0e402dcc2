/**
 * Next and Back in the open lesson. A lesson is a list of parts. Each stops at a moment of the run (`stop`) and may set
 * the user an exercise (`task`, not a Mesos task), which is `open` until it is done. Its `solution` is an action that
 * does it. An `ordinal` is the index of a trace record.
 */
import { sameJson } from '#base/json.ts'
import { TASK_EFFECT_MS, lessonProgress, type LessonProgress } from '#derive/lessons/lessonProgress.ts'
import { viewOfPart } from '#derive/lessons/lessonView.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '../app.ts'
import { currentBranch } from '../session/session.ts'
import { undoAnswer } from './lessonAnswer.ts'
import { jumpTo, playTo, simulateUntil } from './lessonSearch.ts'
import { failedNextCount } from './lessonStores.ts'
import { performSolution, reachPart, simulateToPart } from './reachPart.ts'
import { uncoverSubjects } from './uncover.ts'

export function currentLessonProgress({ store, panels }: App, lesson: Lesson): LessonProgress {
  const session = store.getState()
  const { part: shown, answer, isSeekingPart } = panels.getState()
  // During a jump to a part, or while a quiz answer is tried out, the shown part does not follow the cursor.
  const isPinned = isSeekingPart || Boolean(answer?.from)
  return lessonProgress(lesson, currentBranch(session).trace, { ordinal: session.cursor.ordinal, shown, isPinned })
}

/** Shows a part's text. The view changes only if the lesson changes it, so that the user's own choice holds. */
export function showPart({ panels, intents, store }: App, lesson: Lesson, part: number): void {
  const before = panels.getState().part
  if (before === part) return
  panels.setState({ part, answer: null })
  const view = viewOfPart(lesson, part)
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
  if (now.lesson !== lesson || now.part !== part) return
  if (typeof stop !== 'string') jumpTo(app, stop)
  panels.setState({ isSeekingPart: false })
}

/** `moved`: done, or the user went elsewhere. `task`: an open task blocks. `missing`: the run lacks the next part. */
export type NextResult = 'moved' | 'task' | 'missing'

/** Waits for a running `goToPart` to finish. Resolves to false if the user has left that part in the meantime. */
function waitForSeek({ panels }: App): Promise<boolean> {
  const { lesson, part } = panels.getState()
  return new Promise((resolve) => {
    const unsubscribe = panels.subscribe((now) => {
      const isSame = now.lesson === lesson && now.part === part
      if (isSame && now.isSeekingPart) return
      unsubscribe()
      resolve(isSame)
    })
  })
}

/** Plays to the next part; a second call on the way jumps there. A call during a seek takes effect after it. */
export async function playToNextPart(app: App): Promise<NextResult> {
  const { lesson, isSeekingPart } = app.panels.getState()
  const { playing, playUntil } = app.store.getState()
  if (!lesson) return 'moved'
  if (isSeekingPart) {
    // Drop the press if the seek ends at a task that the user had not seen when pressing Next.
    const { task: taskBefore } = currentLessonProgress(app, lesson)
    const shouldAdvance =
      (await waitForSeek(app)) && (taskBefore === 'open' || currentLessonProgress(app, lesson).task !== 'open')
    return shouldAdvance ? playToNextPart(app) : 'moved'
  }
  if (playing && playUntil !== null) {
    app.playback.jumpToRecord(playUntil)
    return 'moved'
  }
  const { part, task } = currentLessonProgress(app, lesson)
  if (task === 'open') return 'task'
  if (part === lesson.parts.length - 1) return 'moved'
  // Pausing comes first: `syncPlayback` calls this function on every change while the run is playing.
  app.intents.setPlaying(false)
  undoAnswer(app)
  uncoverSubjects(app, lesson.parts[part + 1])
  const stop = currentLessonProgress(app, lesson).next ?? (await simulateToPart(app, lesson, part + 1))
  if (stop === 'left') return 'moved'
  if (stop === 'missing') return showStrayAction(app, lesson)
  const { trace } = currentBranch(app.store.getState())
  const reachesNextPart = lessonProgress(lesson, trace, { ordinal: stop.ordinal, shown: part }).part === part + 1
  // If an earlier Next started playback while we waited for the simulation, jump instead.
  if (reachesNextPart) (app.store.getState().playing ? jumpTo : playTo)(app, stop)
  else await goToPart(app, part + 1)
  return 'moved'
}

/** The next part is unreachable: plays to the user's next action that departs from the lesson, if there is one. */
function showStrayAction(app: App, lesson: Lesson): NextResult {
  const session = app.store.getState()
  const { trace } = currentBranch(session)
  const shown = app.panels.getState().part
  const { strayActions } = lessonProgress(lesson, trace, { ordinal: trace.count - 1, shown })
  const ordinal = strayActions.find((action) => action > session.cursor.ordinal)
  if (ordinal === undefined) {
    failedNextCount.setState((count) => count + 1)
    return 'missing'
  }
  playTo(app, { ordinal, at: trace.at[ordinal] as number })
  return 'moved'
}

/** Returns to the moment of the current part, or goes to the previous part if the cursor is already there. */
export function pressBack(app: App): void {
  const { lesson } = app.panels.getState()
  if (!lesson) return
  const { part, places } = currentLessonProgress(app, lesson)
  const isPast = app.store.getState().cursor.ordinal > (places[part]?.stop?.ordinal ?? Infinity)
  const target = isPast ? part : Math.max(0, part - 1)
  uncoverSubjects(app, lesson.parts[target])
  void goToPart(app, target)
}

/** Whether the run is simulated far enough to show the effect of an action at the cursor. */
export function isSimulatedPastCursor({ store }: App): boolean {
  const session = store.getState()
  const { simulatedUntilMs, halted } = currentBranch(session)
  return halted !== null || simulatedUntilMs - session.cursor.at > TASK_EFFECT_MS
}

/** The Next button and its key. At an open task, it performs the solution. */
export async function pressNext(app: App): Promise<NextResult> {
  const result = await playToNextPart(app)
  const { lesson } = app.panels.getState()
  if (!lesson || result !== 'task') return result
  // The user may have just solved the exercise. Simulate past the cursor to find out before solving it again.
  const { cursor } = app.store.getState()
  if ((await simulateUntil(app, undefined, () => (isSimulatedPastCursor(app) ? cursor : null))) !== cursor)
    return result
  const { part, task } = currentLessonProgress(app, lesson)
  if (task === 'open' && isSimulatedPastCursor(app)) performSolution(app, lesson, part)
  return result
}

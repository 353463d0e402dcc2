/** Steps through the open lesson: Next, Back, and its tasks. */
import { sameJson } from '#base/json.ts'
import { EFFECT_MS, lessonPlaces, lessonProgress, type LessonProgress } from '#derive/lessons/lessonProgress.ts'
import { viewOfPart } from '#derive/lessons/lessonView.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '../app.ts'
import { currentBranch } from '../session/session.ts'
import { nameByText, performAction, undoAnswer } from './lessonAnswer.ts'
import { jumpTo, playTo, type SearchResult, simulateUntil } from './lessonSearch.ts'
import { missedParts } from './subjectMessage.ts'
import { uncoverSubjects } from './uncover.ts'

export function progressNow({ store, panels }: App, lesson: Lesson): LessonProgress {
  const session = store.getState()
  const { part: shown, answer, isSeekingPart } = panels.getState()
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

function findPart(app: App, lesson: Lesson, part: number): Promise<SearchResult> {
  const stop = () => lessonPlaces(lesson, currentBranch(app.store.getState()).trace)[part]?.stop ?? null
  return simulateUntil(app, lesson.parts[part]?.moment, stop)
}

/** Performs the solution of a part's task at the cursor. */
function doTask(app: App, lesson: Lesson, part: number): void {
  const task = lesson.parts[part]?.task
  if (!task) return
  app.intents.setPlaying(false)
  performAction(app, task.solution, nameByText(app, task.text, /[.。]$/))
}

/** Performs the open tasks before a part by their solutions, and returns where that part stops. */
async function reachPart(app: App, lesson: Lesson, part: number): Promise<SearchResult> {
  for (const [n, { task }] of lesson.parts.slice(0, part).entries()) {
    if (!task) continue
    const stop = await findPart(app, lesson, n)
    if (typeof stop === 'string') return stop
    if (lessonPlaces(lesson, currentBranch(app.store.getState()).trace)[n]?.done !== null) continue
    // The run that was simulated ahead may contain the task's action, but not yet its effect.
    const next = currentBranch(app.store.getState()).document.actions?.find(({ atMs }) => atMs > stop.at)
    if (next?.do === task.solution.do) continue
    jumpTo(app, stop)
    doTask(app, lesson, n)
  }
  return findPart(app, lesson, part)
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

/** Waits until the part that is being sought is shown. Returns false if the user has left it in the meantime. */
function waitForSeek({ panels }: App): Promise<boolean> {
  const { lesson, part } = panels.getState()
  return new Promise((resolve) => {
    const stop = panels.subscribe((now) => {
      const isSame = now.lesson === lesson && now.part === part
      if (isSame && now.isSeekingPart) return
      stop()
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
    const { task: before } = progressNow(app, lesson)
    const isWanted = (await waitForSeek(app)) && (before === 'open' || progressNow(app, lesson).task !== 'open')
    return isWanted ? playToNextPart(app) : 'moved'
  }
  if (playing && playUntil !== null) {
    app.playback.land(playUntil)
    return 'moved'
  }
  const { part, task } = progressNow(app, lesson)
  if (task === 'open') return 'task'
  if (part === lesson.parts.length - 1) return 'moved'
  // Pausing comes first: `syncPlayback` calls this function on every change while the run is playing.
  app.intents.setPlaying(false)
  undoAnswer(app)
  uncoverSubjects(app, lesson.parts[part + 1])
  const stop = progressNow(app, lesson).next ?? (await findPart(app, lesson, part + 1))
  if (stop === 'left') return 'moved'
  if (stop === 'missing') return showStrayAction(app, lesson)
  const { trace } = currentBranch(app.store.getState())
  const follows = lessonProgress(lesson, trace, { ordinal: stop.ordinal, shown: part }).part === part + 1
  // A second call may have waited for the same search.
  if (follows) (app.store.getState().playing ? jumpTo : playTo)(app, stop)
  else await goToPart(app, part + 1)
  return 'moved'
}

/** When the next part is unreachable, plays to the user's next off-script action, where the card explains why. */
function showStrayAction(app: App, lesson: Lesson): NextResult {
  const session = app.store.getState()
  const { trace } = currentBranch(session)
  const shown = app.panels.getState().part
  const { strayActions } = lessonProgress(lesson, trace, { ordinal: trace.count - 1, shown })
  const ordinal = strayActions.find((action) => action > session.cursor.ordinal)
  if (ordinal === undefined) {
    missedParts.setState((count) => count + 1)
    return 'missing'
  }
  playTo(app, { ordinal, at: trace.at[ordinal] as number })
  return 'moved'
}

/** Returns to the moment of the current part, or goes to the previous part if the cursor is already there. */
export function pressBack(app: App): void {
  const { lesson } = app.panels.getState()
  if (!lesson) return
  const { part, places } = progressNow(app, lesson)
  const isPast = app.store.getState().cursor.ordinal > (places[part]?.stop?.ordinal ?? Infinity)
  const target = isPast ? part : Math.max(0, part - 1)
  uncoverSubjects(app, lesson.parts[target])
  void goToPart(app, target)
}

/** Whether the run is simulated far enough to show the effect of an action at the cursor. */
export function isSettled({ store }: App): boolean {
  const session = store.getState()
  const { aheadMs, halted } = currentBranch(session)
  return halted !== null || aheadMs - session.cursor.at > EFFECT_MS
}

/** The Next button and its key. At an open task, it performs the solution. */
export async function pressNext(app: App): Promise<NextResult> {
  const result = await playToNextPart(app)
  const { lesson } = app.panels.getState()
  if (!lesson || result !== 'task') return result
  // An action that completes the task may be on its way, so the run must first be simulated past the cursor.
  const { cursor } = app.store.getState()
  if ((await simulateUntil(app, undefined, () => (isSettled(app) ? cursor : null))) !== cursor) return result
  const { part, task } = progressNow(app, lesson)
  if (task === 'open' && isSettled(app)) doTask(app, lesson, part)
  return result
}

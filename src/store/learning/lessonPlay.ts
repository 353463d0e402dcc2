/**
 * Controls a lesson on the current run: next and previous step, tasks, and the return from the reader's own actions.
 */
import { documentLang } from '#content/locales/languages.ts'
import { sameJson } from '#base/json.ts'
import { lessonProgress, type LessonProgress, SHOWS_MS } from '#derive/lessons/lessonProgress.ts'
import { stopOf } from '#derive/lessons/lessonSubject.ts'
import type { Lesson } from '#model/lesson.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import type { App } from '../app.ts'
import { until } from '../links/opening.ts'
import { currentBranch, type Lang } from '../session/session.ts'
import type { BranchName } from '../session/branchName.ts'

/**
 * Virtual ms after the cursor that are searched for the next step of a lesson: a lost agent is replaced within minutes.
 */
const PATIENCE_MS = 300_000
/** Number of records after the cursor that are searched for the next step. */
const MAX_RECORDS = 20_000

/** Real time after which the rest of the way to the next step is skipped. */
const MAX_TRAVEL_MS = 3500

export function progressNow(app: App, lesson: Lesson): LessonProgress {
  const session = app.store.getState()
  return lessonProgress(lesson, currentBranch(session).trace, session.cursor.ordinal)
}

function go(app: App, to: number): void {
  if (app.reducedMotion()) return app.playback.land(to)
  app.intents.playUntil(to)
  setTimeout(() => {
    const { playing, playUntil } = app.store.getState()
    if (playing && playUntil === to) app.playback.land(to)
  }, MAX_TRAVEL_MS)
}

/**
 * Result of the Next button. `led`: the run continues, or the reader has moved elsewhere in the meantime. `waits`: the
 * reader's task is open. `over`: the run has no further step.
 */
export type Onward = 'led' | 'waits' | 'over'

/** Plays to the start of the lesson's next step; a second call on the way jumps there. */
export async function onward(app: App, lesson: Lesson): Promise<Onward> {
  const { playing, playUntil } = app.store.getState()
  if (playing && playUntil !== null) {
    app.playback.land(playUntil)
    return 'led'
  }
  const { step, next, goal } = progressNow(app, lesson)
  if (goal === 'open') return 'waits'
  if (step === lesson.steps.length - 1) return 'led'
  if (next !== null) {
    go(app, next)
    return 'led'
  }
  return lookedFor(app, lesson)
}

/** Simulates the run until the next step begins, and plays to it. */
async function lookedFor(app: App, lesson: Lesson): Promise<Onward> {
  const { store, opener } = app
  const { cursor, current } = store.getState()
  const { epoch } = currentBranch(store.getState())
  const isLeft = (): boolean => {
    const session = store.getState()
    return session.current !== current || session.cursor !== cursor || currentBranch(session).epoch !== epoch
  }
  const isOver = (): boolean => {
    const { halted, trace, aheadMs } = currentBranch(store.getState())
    return halted !== null || trace.count - cursor.ordinal > MAX_RECORDS || aheadMs - cursor.at > PATIENCE_MS
  }
  opener.writer.reach(cursor.ordinal + MAX_RECORDS + 1)
  await until(opener.writer, () => isLeft() || isOver() || progressNow(app, lesson).next !== null)
  if (isLeft()) return 'led'
  // An action of the user's may have made the next step impossible: the lesson says so at that action.
  const { trace } = currentBranch(store.getState())
  const { apart } = lessonProgress(lesson, trace, trace.count - 1)
  const next = progressNow(app, lesson).next ?? apart.find((action) => action > cursor.ordinal)
  if (next === undefined) return 'over'
  go(app, next)
  return 'led'
}

/** Jumps to the start of the current step, or of the previous one if the cursor is already there. */
export function backward(app: App, lesson: Lesson): void {
  const { step } = progressNow(app, lesson)
  const session = app.store.getState()
  const stop = (of: number): number => stopOf(lesson, currentBranch(session).trace, of) ?? -1
  app.playback.land(session.cursor.ordinal > stop(step) ? stop(step) : stop(Math.max(0, step - 1)))
}

/** Performs the solution of a step's task at the cursor. */
export function doGoal(app: App, lesson: Lesson, step: number, lang: Lang): void {
  const goal = lesson.steps[step]?.goal
  if (!goal) return
  app.intents.setPlaying(false)
  const named = { en: goal.text.en.replace(/\.$/, ''), zh: goal.text.zh.replace(/。$/, '') }
  const name: BranchName = { text: named[documentLang(lang)], lang, from: { is: 'sentence', ...named } }
  const issues = app.intents.act(goal.solution as Omit<Action, 'atMs'>, name)
  if (issues.length > 0) refused(app, issues)
}

/** Whether the run is simulated far enough to show the effect of an action at the cursor. */
export function isSettled({ store }: App): boolean {
  const session = store.getState()
  const { aheadMs, halted } = currentBranch(session)
  return halted !== null || aheadMs - session.cursor.at > SHOWS_MS
}

/** Runs the Next button and its key. At an open task, the page performs the solution. */
export async function lead(app: App, lesson: Lesson): Promise<Onward> {
  const led = await onward(app, lesson)
  if (led === 'waits' && isSettled(app)) doGoal(app, lesson, progressNow(app, lesson).step, app.store.getState().lang)
  return led
}

function refused(app: App, details: ReturnType<App['intents']['edit']>): void {
  app.intents.notify({ key: 'notice.refused', params: {}, tone: 'error', details })
}

function isScripted({ scenario }: Lesson, { atMs, do: name }: Action): boolean {
  return (scenario.actions ?? []).some((one) => one.atMs === atMs && one.do === name)
}

/** Whether a run uses the lesson's cluster, regardless of the reader's actions. An edited cluster does not count. */
export function isOfLesson(lesson: Lesson, document: ScenarioDocument): boolean {
  const actions = (document.actions ?? []).filter((action) => isScripted(lesson, action))
  // The run may last longer than the lesson's.
  const untilMs = null
  return sameJson(minimalDocument({ ...lesson.scenario, untilMs }), minimalDocument({ ...document, actions, untilMs }))
}

/**
 * Returns to the step at which the reader deviated from the lesson: undoes the reader's own actions, or else the last
 * task. The run with these actions stays as a branch.
 */
export function takeBack(app: App, lesson: Lesson, name: BranchName): void {
  const session = app.store.getState()
  const { trace, document } = currentBranch(session)
  if (!isOfLesson(lesson, document)) {
    const own = session.order.find((id) => isOfLesson(lesson, session.branches[id]?.document as ScenarioDocument))
    if (own !== undefined) return app.intents.switchBranch(own)
  }
  const { apart, places } = progressNow(app, lesson)
  const [first] = apart
  const begun = places.flatMap(({ begins }) => (begins !== null && begins < (first ?? 0) ? [begins] : []))
  const tasks = places.flatMap(({ begins, reached }) => (begins !== null && reached !== null ? [begins] : []))
  const to = (first === undefined ? tasks : begun).at(-1) ?? -1
  const sinceMs = first === undefined ? (to < 0 ? 0 : (trace.at[to] as number) + 1) : (trace.at[first] as number)
  const actions = (document.actions ?? []).filter((one) => one.atMs < sinceMs || isScripted(lesson, one))
  app.playback.land(to)
  const issues = app.intents.edit({ ...lesson.scenario, actions }, name)
  if (issues.length > 0) refused(app, issues)
}

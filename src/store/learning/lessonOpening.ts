/** Opens a lesson on the page, at its start or where the reader left it. */
import { documentLang } from '#content/locales/languages.ts'
import { LESSONS } from '#content/lessons/index.ts'
import { stopOf } from '#derive/lessons/lessonSubject.ts'
import type { Lesson } from '#model/lesson.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '../app.ts'
import { openKept, until } from '../links/opening.ts'
import { currentBranch, type Cursor } from '../session/session.ts'
import { SideRuns } from '../simulator/sideRuns.ts'
import { learningOf } from './learning.ts'
import { noteRun } from './learningNotes.ts'
import { lessonRun } from './lessonRun.ts'

const LOADED = new Map<string, Lesson>()

export function loadedLesson(id: string): Lesson | null {
  return LOADED.get(id) ?? null
}

export async function loadLesson(id: string): Promise<Lesson | null> {
  const known = LOADED.get(id)
  if (known) return known
  const lesson = await LESSONS.find((entry) => entry.id === id)?.load()
  if (!lesson) return null
  LOADED.set(id, lesson)
  return lesson
}

/** Whether the current branch runs the lesson's cluster; its branches keep the title. */
export function isOpen(app: App, lesson: Lesson): boolean {
  const { title } = currentBranch(app.store.getState()).document
  const wanted = lesson.scenario.title
  return typeof title === 'object' && typeof wanted === 'object' && title.en === wanted.en
}

/** Starts the lesson's text for the current run. */
function tell(app: App, { id }: Lesson): void {
  const { intents, panels, store } = app
  intents.setSettings({ invited: true })
  learningOf(app).setState({ current: id })
  noteRun(learningOf(app), id, store.getState().workspace)
  // A lesson from the address may finish loading after the reader has opened a dialog, which then stays open.
  panels.setState(({ sheet, dialog }) => ({
    lesson: id,
    sheet: { tab: 'explain', size: sheet.size },
    dialog: dialog?.name === 'learn' ? null : dialog,
  }))
}

function open(app: App, lesson: Lesson, document: ScenarioDocument, at?: Cursor): void {
  const { intents, store } = app
  intents.setPlaying(false)
  const name = lesson.title[documentLang(store.getState().lang)]
  if (intents.openDocument(document, { name, base: null, ...(at ? { at } : {}) }).length > 0) return
  const { dialect } = store.getState().settings
  intents.setView({
    figure: 'sequence',
    depth: lesson.steps[0]?.depth ?? 1,
    dialect,
    folded: {},
    hidden: [],
    open: [],
    ...lesson.view,
  })
  intents.select(null)
  tell(app, lesson)
}

/** Opens a lesson at its start, replacing the open scenario. */
export function beginLesson(app: App, lesson: Lesson): void {
  open(app, lesson, lesson.scenario)
  if (lesson.opensAt) void showOpening(app, lesson)
}

/** Moves to the first step's record once the run has reached it, unless the user has moved on. */
async function showOpening({ store, opener, playback }: App, lesson: Lesson): Promise<void> {
  const { workspace } = store.getState()
  const isLeft = (): boolean => {
    const session = store.getState()
    return session.workspace !== workspace || session.playing || session.cursor.ordinal >= 0
  }
  const stop = (): number | null => stopOf(lesson, currentBranch(store.getState()).trace, 0)
  await until(opener.writer, () => isLeft() || stop() !== null)
  if (!isLeft()) playback.land(stop() ?? -1)
}

/**
 * Reopens the reader's own run of a lesson. If the browser no longer has it, simulates a new run with the same
 * progress.
 */
export async function continueLesson(app: App, lesson: Lesson): Promise<void> {
  const { run, reached = 1 } = learningOf(app).getState().lessons[lesson.id] ?? {}
  if (run !== undefined && (await openKept(app.opener, run)) && isOpen(app, lesson)) return tell(app, lesson)
  const runs = new SideRuns(app.makeWorker)
  const played = await lessonRun(lesson, (document) => runs.run(document), reached - 1)
  runs.stop()
  const begins = played?.places[reached - 1]?.begins ?? -1
  if (!played || begins < 0) return beginLesson(app, lesson)
  const { untilMs: _, ...document } = played.document
  open(app, lesson, document, { ordinal: begins, at: played.trace.at[begins] as number })
}

export function endLesson(app: App): void {
  app.panels.setState({ lesson: null })
  learningOf(app).setState({ current: null })
}

/** Opens a lesson on the page: any lesson document, or a built-in lesson where the user left it. */
import { sameJson } from '#base/json.ts'
import { LESSONS } from '#content/lessons/index.ts'
import { documentText } from '#content/locales/documentText.ts'
import { viewOfPart } from '#derive/lessons/lessonView.ts'
import type { Lesson, LessonDocument } from '#model/lesson/document.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import type { App } from '../app.ts'
import { builtIn as builtInScenario, loadBuiltIn as loadBuiltInScenarios } from '../links/builtIn.ts'
import { openStoredWorkspace } from '../links/opening.ts'
import { currentBranch } from '../session/session.ts'
import { learnerProgressStore } from './learning.ts'
import { saveLessonWorkspace } from './saveProgress.ts'
import { goToPart } from './lessonPlay.ts'

/** Stops the subscription that ends the open lesson when another run is opened. */
const UNSUBSCRIBE_BY_APP = new WeakMap<App, () => void>()

/** A built-in lesson or challenge; null if none has the id. */
export async function loadLesson(id: string): Promise<Lesson | null> {
  const entry = LESSONS.find((lesson) => lesson.id === id)
  if (entry) return entry.load()
  const { INCIDENT_LESSONS } = await import('#content/gallery/lessons.ts')
  return INCIDENT_LESSONS.find((lesson) => lesson.id === id) ?? null
}

/**
 * The lesson with its scenario; null if no built-in scenario has that id. Progress is stored by lesson id, so an edited
 * copy of a built-in lesson loses its id.
 */
export async function resolveLesson(document: LessonDocument): Promise<Lesson | null> {
  const { id, scenario: scenarioOrId, ...rest } = document
  if (typeof scenarioOrId !== 'string') {
    const mayKeepId = id === undefined || sameJson(await loadLesson(id), document)
    return mayKeepId ? (document as Lesson) : { ...rest, scenario: scenarioOrId }
  }
  if (!builtInScenario(scenarioOrId)) await loadBuiltInScenarios()
  const scenario = builtInScenario(scenarioOrId)
  return scenario ? { ...rest, scenario } : null
}

/** Whether the lesson's scenario is open. Only titles are compared, because the user may have edited it. */
function isLessonRunOpen(app: App, lesson: Lesson): boolean {
  return sameJson(currentBranch(app.store.getState()).document.title, lesson.scenario.title)
}

/** Shows the lesson's text beside the current run. */
function showLessonCard(app: App, lesson: Lesson, part: number, { isSeekingPart = false } = {}): void {
  const { panels, store } = app
  const { workspace } = store.getState() // The id under which the open scenario and its branches are stored.
  learnerProgressStore(app).setState({ current: lesson.id ?? null })
  if (lesson.id !== undefined) saveLessonWorkspace(learnerProgressStore(app), lesson.id, workspace)
  // A lesson from the URL may finish loading after the user has opened a dialog, which then stays open.
  panels.setState(({ dialog, sheet }) => ({
    lesson,
    part,
    isSeekingPart,
    answer: null,
    sheet: { ...sheet, size: 'closed' }, // A phone's bottom sheet would cover the card.
    dialog: dialog?.name === 'learn' ? null : dialog,
  }))
  const unsubscribe = store.subscribe((session) => (session.workspace === workspace ? undefined : endLesson(app)))
  UNSUBSCRIBE_BY_APP.get(app)?.()
  UNSUBSCRIBE_BY_APP.set(app, unsubscribe)
}

export interface PlayOptions {
  /** Index of the part (page) to open; the exercises before it are solved automatically. */
  readonly part?: number
  /** Plays on the open run instead of opening the lesson's scenario. */
  readonly keepRun?: boolean
}

/** Opens a lesson's scenario and goes to a part. If the scenario is invalid, returns its errors instead. */
export function beginLesson(app: App, lesson: Lesson, options: PlayOptions = {}): readonly ParseIssue[] {
  const { intents, store } = app
  const part = Math.max(0, Math.min(options.part ?? 0, lesson.parts.length - 1))
  const { lang, view, settings } = store.getState()
  intents.setPlaying(false)
  if (!options.keepRun) {
    const name = documentText(lesson.title, lang)
    const issues = intents.openDocument(lesson.scenario, { name, base: null })
    if (issues.length > 0) return issues
    // Resets the user's changes to the diagram. The part's own view options follow below.
    intents.setView({ depth: 1, dialect: settings.dialect, folded: {}, hidden: [], open: [], follow: null })
  }
  intents.setView({ figure: view.figure, ...viewOfPart(lesson, part) })
  intents.select(null)
  showLessonCard(app, lesson, part, { isSeekingPart: true })
  void goToPart(app, part)
  return []
}

/** Shows the lesson that was open before a reload, if its run is open. The card then finds its part from the cursor. */
export async function restoreLessonAfterReload(app: App): Promise<void> {
  const { current: lessonId } = learnerProgressStore(app).getState()
  const lesson = lessonId === null ? null : await loadLesson(lessonId)
  if (lessonId === null || app.panels.getState().lesson) return
  if (lesson && isLessonRunOpen(app, lesson)) showLessonCard(app, lesson, 0)
  else endLesson(app)
}

/** Reopens the user's own run of a lesson. If the browser no longer has it, opens a new run at the same part. */
export async function continueLesson(app: App, lesson: Lesson): Promise<void> {
  const { lessons } = learnerProgressStore(app).getState()
  const { run: workspace, reached: partsReached = 1 } = lessons[lesson.id ?? ''] ?? {}
  const keepRun =
    workspace !== undefined && (await openStoredWorkspace(app.opener, workspace)) && isLessonRunOpen(app, lesson)
  beginLesson(app, lesson, { part: partsReached - 1, keepRun })
}

export function endLesson(app: App): void {
  UNSUBSCRIBE_BY_APP.get(app)?.()
  app.panels.setState({ lesson: null, part: 0, answer: null, isSeekingPart: false })
  learnerProgressStore(app).setState({ current: null })
}

/**
 * Plays the lesson of a link or a file, or reports why it cannot. A lesson is a guided run of a scenario. It is divided
 * into parts: pages of text that each pause the run at some moment. `app.panels` holds the open lesson and part, and
 * `app.store` holds the run and the cursor (the playback position).
 */
import '#model/errors/reporting.ts' // Loads the texts of parse errors, which the page starts without.
import { sameJson } from '#base/json.ts'
import type { Result } from '#base/result.ts'
import { lessonProgress } from '#derive/lessons/lessonProgress.ts'
import { coded } from '#model/errors/coded.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { parseLesson } from '#model/lesson/parse.ts'
import { briefingLesson } from '#model/link/briefingLesson.ts'
import type { DecodedLink } from '#model/link/types.ts'
import { issueAt } from '#model/scenario/read.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import type { App } from '../app.ts'
import { goToPart } from '../learning/lessonPlay.ts'
import { beginLesson, endLesson, loadLesson, resolveLesson } from '../learning/lessonOpening.ts'
import { markImported } from '../session/branches.ts'
import { currentBranch, type Cursor } from '../session/session.ts'
import { lessonForAddressBar } from './playingLesson.ts'

/**
 * Called for every link once its scenario is open. If the link has a playback position, `positionReached` resolves
 * when the cursor is there, and the lesson starts from there. Otherwise the lesson moves the cursor to its part.
 */
export async function playLinkedLesson(
  app: App,
  link: DecodedLink,
  positionReached: Promise<void> | null,
): Promise<void> {
  if (!link.lesson && !link.briefing) return endLessonOfPreviousUrl(app)
  const { workspace } = app.store.getState()
  const [lesson] = await Promise.all([lessonIn(app, link), positionReached])
  const hasUserLeftScenario = app.store.getState().workspace !== workspace
  if (!lesson || hasUserLeftScenario) return
  // Reuse an equal open lesson, so that the browser's Back and Forward keep the answers that the learner revealed.
  const openLesson = app.panels.getState().lesson
  const lessonToPlay = openLesson && sameJson(openLesson, lesson) ? openLesson : lesson
  const part = link.lesson?.part ?? 0
  if (positionReached) await playLessonOnOpenRun(app, lessonToPlay, part)
  else beginLesson(app, lessonToPlay, { part, keepWorkspace: true })
}

/** A custom lesson is kept in the URL, so a URL without it ends it. A built-in lesson is not, and goes on. */
function endLessonOfPreviousUrl(app: App): void {
  if (lessonForAddressBar(app.panels.getState()) !== null) endLesson(app)
}

/** A link holds a whole lesson, the id of a built-in one, or a briefing (the sender's note), made into a lesson. */
async function lessonIn(app: App, { lesson, briefing, position, scenario }: DecodedLink): Promise<Lesson | null> {
  if (!lesson) return briefing && scenario ? briefingLesson(briefing, position ?? null, scenario.document) : null
  const { source } = lesson
  if (typeof source !== 'string') return readLessonOrReport(app, source, null)
  const builtIn = await loadLesson(source)
  if (!builtIn) app.intents.notify({ key: 'notice.link.unknownLesson', params: { about: source }, tone: 'error' })
  return builtIn
}

/**
 * Starts a lesson without disturbing what is on the screen, such as the position to which a link has led. Going to a
 * part changes the view, the cursor and the selection, so they are saved first and restored afterwards.
 */
export async function playLessonOnOpenRun(app: App, lesson: Lesson, part: number): Promise<void> {
  const { store, panels, intents } = app
  const { cursor, selection, view } = store.getState()
  beginLesson(app, lesson, { part, keepWorkspace: true })
  await goToPart(app, panels.getState().part) // `beginLesson` has limited `part` to the lesson's length.
  if (panels.getState().lesson !== lesson) return // The user has left the lesson meanwhile.
  intents.setView(view)
  // A link of an older release may name part 3, but a position that now lies in part 2. Seeking there would show
  // part 2, so the position is then ignored.
  if (!belongsToEarlierPart(app, lesson, cursor)) intents.seek(cursor)
  intents.select(selection)
}

function belongsToEarlierPart({ store, panels }: App, lesson: Lesson, { ordinal }: Cursor): boolean {
  const shownPart = panels.getState().part
  const { trace } = currentBranch(store.getState())
  const partAtCursor = lessonProgress(lesson, trace, { ordinal, shown: shownPart }).part
  return partAtCursor < shownPart
}

/** Whether an imported file is meant to be a lesson, even if its JSON is broken. */
export function isLessonText(text: string): boolean {
  if (!/"kind"\s*:\s*"lesson"/.test(text)) return false
  try {
    return (JSON.parse(text) as { readonly kind?: unknown }).kind === 'lesson'
  } catch {
    // We cannot tell whether `kind` is at the top level. It could also be a label or a variable of a Marathon app.
    const textBeforeMatch = text.slice(0, text.indexOf('"lesson"'))
    const mayBeInsideApp = /"labels"|"env"/.test(textBeforeMatch)
    return !mayBeInsideApp
  }
}

export async function playLessonFile(app: App, text: string, name: string): Promise<void> {
  const lesson = await readLessonOrReport(app, text, name)
  if (!lesson) return
  const scenarioErrors = beginLesson(app, lesson)
  // A file may be private, and a scenario that is marked as imported is never written to the URL.
  if (scenarioErrors.length === 0) markImported(app.opener.writer)
}

/** Validates JSON text or a JSON value, and loads the built-in scenario that it may name. */
export async function readLessonInput(input: unknown): Promise<Result<Lesson, readonly ParseIssue[]>> {
  const parsed = parseLesson(input)
  if (!parsed.ok) return parsed
  const lesson = await resolveLesson(parsed.value)
  if (lesson) return { ok: true, value: lesson }
  const id = parsed.value.scenario as string // `resolveLesson` fails only if the scenario is given by an unknown id.
  return { ok: false, error: [issueAt('/scenario', coded('unknownBuiltIn', { id }))] }
}

/** Parses a lesson, or shows its errors in a notice and returns null. `name`: the file name; null for a link. */
export async function readLessonOrReport(
  { intents }: App,
  input: unknown,
  name: string | null,
): Promise<Lesson | null> {
  const read = await readLessonInput(input)
  if (read.ok) return read.value
  const key = name === null ? 'notice.link.lesson' : 'notice.import.lesson'
  intents.notify({ key, params: { name: name ?? '' }, tone: 'error', details: read.error })
  return null
}

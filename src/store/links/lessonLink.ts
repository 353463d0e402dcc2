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

/** Validates JSON text or a JSON value, and loads the built-in scenario that it may name. */
export async function readLessonInput(input: unknown): Promise<Result<Lesson, readonly ParseIssue[]>> {
  const parsed = parseLesson(input)
  if (!parsed.ok) return parsed
  const lesson = await resolveLesson(parsed.value)
  if (lesson) return { ok: true, value: lesson }
  return { ok: false, error: [issueAt('/scenario', coded('unknownBuiltIn', { id: parsed.value.scenario as string }))] }
}

/** Parses a lesson, or shows its errors in a notice and returns null. `name`: the file name; null for a link. */
export async function readOrReport({ intents }: App, input: unknown, name: string | null): Promise<Lesson | null> {
  const read = await readLessonInput(input)
  if (read.ok) return read.value
  const key = name === null ? 'notice.link.lesson' : 'notice.import.lesson'
  intents.notify({ key, params: { name: name ?? '' }, tone: 'error', details: read.error })
  return null
}

/** Also true for a lesson file that was cut off, so that its error is reported as that of a lesson. */
export function isLessonText(text: string): boolean {
  if (!/"kind"\s*:\s*"lesson"/.test(text)) return false
  try {
    return (JSON.parse(text) as { readonly kind?: unknown }).kind === 'lesson'
  } catch {
    // A Marathon app may have `"kind": "lesson"` in its labels or environment, so a match after those does not count.
    return !/"labels"|"env"/.test(text.slice(0, text.indexOf('"lesson"')))
  }
}

export async function playLessonFile(app: App, text: string, name: string): Promise<void> {
  const lesson = await readOrReport(app, text, name)
  if (!lesson) return
  const scenarioErrors = beginLesson(app, lesson)
  // A file may be private, and a scenario that is marked as imported is never written to the URL.
  if (scenarioErrors.length === 0) markImported(app.opener.writer)
}

/** A link holds a whole lesson, the id of a built-in one, or a briefing (the sender's note), made into a lesson. */
async function lessonIn(app: App, { lesson, briefing, position, scenario }: DecodedLink): Promise<Lesson | null> {
  if (!lesson) return briefing && scenario ? briefingLesson(briefing, position ?? null, scenario.document) : null
  const { source } = lesson
  if (typeof source !== 'string') return readOrReport(app, source, null)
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
  beginLesson(app, lesson, { part, keepRun: true })
  await goToPart(app, panels.getState().part) // `beginLesson` has limited `part` to the lesson's length.
  if (panels.getState().lesson !== lesson) return // The user has left the lesson meanwhile.
  intents.setView(view)
  if (!belongsToEarlierPart(app, lesson, cursor)) intents.seek(cursor)
  intents.select(selection)
}

/** The shown part follows the cursor. A link of an older release may have a cursor that would turn the page back. */
function belongsToEarlierPart({ store, panels }: App, lesson: Lesson, { ordinal }: Cursor): boolean {
  const shownPart = panels.getState().part
  const { trace } = currentBranch(store.getState())
  const partAtCursor = lessonProgress(lesson, trace, { ordinal, shown: shownPart }).part
  return partAtCursor < shownPart
}

/** Plays a link's lesson. `positionReached` resolves when the cursor is at the link's position; null without one. */
export async function playLinkedLesson(
  app: App,
  link: DecodedLink,
  positionReached: Promise<void> | null,
): Promise<void> {
  if (!link.lesson && !link.briefing) {
    const wasLessonInPreviousUrl = lessonForAddressBar(app.panels.getState()) !== null
    if (wasLessonInPreviousUrl) endLesson(app)
    return
  }
  const { workspace } = app.store.getState()
  const [lesson] = await Promise.all([lessonIn(app, link), positionReached])
  const isOtherScenarioOpen = app.store.getState().workspace !== workspace
  if (!lesson || isOtherScenarioOpen) return
  // Reuse an equal open lesson, so that the browser's Back and Forward keep the answers that the learner revealed.
  const openLesson = app.panels.getState().lesson
  const lessonToPlay = openLesson && sameJson(openLesson, lesson) ? openLesson : lesson
  const part = link.lesson?.part ?? 0
  if (positionReached) await playLessonOnOpenRun(app, lessonToPlay, part)
  else beginLesson(app, lessonToPlay, { part, keepRun: true })
}

/**
 * Plays the lesson of a link or a file, or reports why it cannot. A lesson is a guided run of a scenario. It is divided
 * into parts: pages of text that each pause the run at some moment. `app.panels` holds the open lesson and part, and
 * `app.store` holds the run and the cursor (the playback position). A workspace is the user's copy of a scenario. A
 * lesson normally opens its scenario in a new one, but a link has done that already, hence `keepWorkspace`.
 */
import { sameJson } from '#base/json.ts'
import type { Result } from '#base/result.ts'
import { lessonProgress } from '#features/lessons/views/lessonProgress.ts'
import { coded } from '#model/errors/coded.ts'
import { hasEnding, type Lesson } from '#model/lesson/document.ts'
import { parseLesson } from '#model/lesson/parse.ts'
import { briefingLesson } from '#model/link/briefingLesson.ts'
import { issueAt } from '#model/scenario/read.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import { goToPart } from './learning/lessonPlay.ts'
import { beginLesson, endLesson, loadBuiltInLesson, withScenarioLoaded } from './learning/lessonOpening.ts'
import type { App } from '#store/app.ts'
import type { LessonParts } from '#store/links/opening.ts'
import { asWritten, lessonForAddressBar } from '#store/links/playingLesson.ts'
import { staysOutOfAddress } from '#store/links/writeLink.ts'
import { markImported } from '#store/session/branches.ts'
import { currentBranch, type Cursor } from '#store/session/session.ts'

/**
 * Called for every link once its scenario is open. If the link has a playback position, `positionReached` resolves
 * when the cursor is there, and the lesson starts from there. Otherwise the lesson moves the cursor to its part.
 */
export async function playLinkedLesson(
  app: App,
  link: LessonParts,
  positionReached: Promise<void> | null,
): Promise<void> {
  if (!link.lesson && !link.briefing) return endLessonOfPreviousUrl(app)
  const { lifetime } = app.store.getState()
  const [lesson] = await Promise.all([lessonFromLink(app, link), positionReached])
  if (!lesson || lifetime.aborted) return
  // Reuse an equal open lesson, so that the browser's Back and Forward keep the answers that the learner revealed.
  const openLesson = app.panels.getState().lesson
  const lessonToPlay = openLesson && sameJson(asWritten(openLesson), lesson) ? openLesson : lesson
  const partIndex = link.lesson?.part ?? 0
  if (positionReached) await playLessonOnOpenRun(app, lessonToPlay, partIndex)
  else beginLesson(app, lessonToPlay, { part: partIndex, keepWorkspace: true })
  await storeRunOfPrivateLesson(app)
}

/** The address of a private lesson names its workspace, so a reload needs that even for an unchanged scenario. */
async function storeRunOfPrivateLesson({ opener, store, panels }: App): Promise<void> {
  const workspaceStore = await opener.persistence.workspaceStore()
  const session = store.getState()
  if (session.embed || !staysOutOfAddress(session, lessonForAddressBar(panels.getState()))) return
  await workspaceStore.save(session, { always: true })
}

/**
 * The page keeps a lesson in the address bar while it plays, so going to a URL without it ends the lesson. A built-in
 * one stays: the addresses of earlier releases and of private runs do not name it.
 */
function endLessonOfPreviousUrl(app: App): void {
  if (typeof lessonForAddressBar(app.panels.getState())?.source === 'object') endLesson(app)
}

/** A link holds a whole lesson, the id of a built-in one, or a briefing (the sender's note), made into a lesson. */
async function lessonFromLink(app: App, { lesson, briefing, position, scenario }: LessonParts): Promise<Lesson | null> {
  if (!lesson) return briefing && scenario ? briefingLesson(briefing, position ?? null, scenario.document) : null
  const { source } = lesson
  if (typeof source !== 'string') return readLessonOrReport(app, source, null)
  const builtIn = await loadBuiltInLesson(source, currentBranch(app.store.getState()).document)
  if (!builtIn) app.intents.notify({ key: 'notice.link.unknownLesson', params: { about: source }, tone: 'error' })
  return builtIn
}

/**
 * Starts a lesson without disturbing what is on the screen, such as the position to which a link has led. Going to a
 * part changes the view, the cursor and the selection, so they are saved first and restored afterwards.
 */
export async function playLessonOnOpenRun(app: App, lesson: Lesson, partIndex: number): Promise<void> {
  const { store, panels, intents } = app
  const { cursor, selection, view } = store.getState()
  beginLesson(app, lesson, { part: partIndex, keepWorkspace: true })
  // `beginLesson` starts moving to the part, but returns no promise. We repeat the move so that we can await its end.
  await goToPart(app, panels.getState().part)
  // After a goal, a copy that is fitted to the run is playing.
  const playing = panels.getState().lesson
  if (!playing || asWritten(playing) !== asWritten(lesson)) return // The user has left the lesson meanwhile.
  intents.setView(view)
  // A link of an older release may name part 3, but a position that now lies in part 2. Seeking there would show
  // part 2, so the position is then ignored.
  if (!liesBeforeShownPart(app, playing, cursor)) intents.seek(cursor)
  intents.select(selection)
  if (partIndex === lesson.parts.length && hasEnding(lesson)) panels.setState({ isAtEnding: true })
}

function liesBeforeShownPart({ store, panels }: App, lesson: Lesson, { ordinal }: Cursor): boolean {
  const shownPart = panels.getState().part
  const { trace } = currentBranch(store.getState())
  const { part, partPositions } = lessonProgress(lesson, trace, { ordinal, shown: shownPart })
  // Only a built-in lesson can begin later than it did when the link was made.
  const isBeforeLesson = lesson.id !== undefined && ordinal < (partPositions[0]?.stop?.ordinal ?? -1)
  return isBeforeLesson || part < shownPart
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

export async function playLessonFile(app: App, text: string, fileName: string): Promise<void> {
  const lesson = await readLessonOrReport(app, text, fileName)
  // A file may be private, and a scenario that is marked as imported is never written to the URL.
  if (lesson && beginLesson(app, lesson)) markImported(app.opener.writer)
}

/** Validates JSON text or a JSON value, and loads the built-in scenario that it may name. */
export async function readLessonInput(
  input: unknown,
  { isDraft = false } = {},
): Promise<Result<Lesson, readonly ParseIssue[]>> {
  const parsed = parseLesson(input, { isDraft })
  if (!parsed.ok) return parsed
  const lesson = await withScenarioLoaded(parsed.value)
  if (lesson) return { ok: true, value: lesson }
  const id = parsed.value.scenario as string // Loading fails only if the scenario is given by an unknown id.
  return { ok: false, error: [issueAt('/scenario', coded('unknownBuiltIn', { id }))] }
}

/** Like `readLessonInput`, but shows any errors in a notice and returns null. `fileName` is null for a link. */
export async function readLessonOrReport(
  { intents }: App,
  input: unknown,
  fileName: string | null,
  { isDraft = false } = {},
): Promise<Lesson | null> {
  const read = await readLessonInput(input, { isDraft })
  if (read.ok) return read.value
  const key = fileName === null ? 'notice.link.lesson' : 'notice.import.lesson'
  intents.notify({ key, params: { name: fileName ?? '' }, tone: 'error', details: read.error })
  return null
}

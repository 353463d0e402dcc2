/**
 * Encodes the open scenario, position and view as a link for others, or as the page's own address. The position has a
 * checksum of the trace, to detect a run that has changed. A lesson's `source` is a built-in id or the whole lesson.
 */
import { must } from '#base/assert.ts'
import { likelySecretsIn, redactForSharing, redactTogether } from '#content/scenarios/redaction.ts'
import { viewOfPart } from '#derive/lessons/lessonView.ts'
import { memoizePerTrace } from '#derive/trace/perTrace.ts'
import { TraceChecksums } from '#model/link/checksum.ts'
import { encodeLink } from '#model/link/encode.ts'
import { positionOf } from '#model/link/moment.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { LinkLesson, LinkParts } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { branchBeside } from '../compare/comparing.ts'
import { currentBranch, type Branch, type Session } from '../session/session.ts'
import { findBuiltInOrigin, builtIn } from './builtIn.ts'
import { deflate } from './deflate.ts'
import { lessonDocuments, redactLesson } from './lessonSecrets.ts'
import { linkViewOf } from './linkView.ts'
import { workspaceAddressOf } from './workspaceQuery.ts'
import { isPrivate, documentsOnScreen } from './privacy.ts'

/** Cached checksums of a trace; rebuilt when an edit truncates the trace. */
const checksumsOf = memoizePerTrace<TraceChecksums>((trace) => new TraceChecksums(trace))

export type PlayingLesson = LinkLesson<Lesson> | null

/** What a link contains. `base` is the built-in scenario that the user began with, if any. */
function linkPartsOf(session: Session, lesson: PlayingLesson): LinkParts {
  const branch = currentBranch(session)
  const { trace, document } = branch
  const { ordinal } = session.cursor
  const other = branchBeside(session) // The second run, while two are compared.
  const original = builtIn(session.base)
  return {
    document,
    base: original && session.base !== null ? { id: session.base, document: original } : null,
    position: ordinal >= 0 && ordinal < trace.count ? positionOf(trace, ordinal, checksumsOf(trace)) : null,
    view: linkViewOf(session),
    compared: other ? { document: other.document, names: [customNameOf(branch), customNameOf(other)] } : null,
    lesson,
  }
}

/** Null for the original branch (variant of the scenario), unless the user has named it. */
function customNameOf({ parent, isNamed, name }: Branch): string | null {
  return parent !== null || isNamed === true ? name : null
}

/** Computing the checksum of so many records takes a few ms. */
const RECORDS_PER_SLICE = 8192

/** Computes the checksum of a long run in slices, so that the page can draw in between. */
async function prepareChecksums(session: Session): Promise<void> {
  const { trace } = currentBranch(session)
  while (!checksumsOf(trace).prepare(session.cursor.ordinal, RECORDS_PER_SLICE)) {
    await new Promise((resolve) => setTimeout(resolve, 0))
  }
}

/** Whether the link contains the whole lesson, and not only the id of a built-in one. */
function isCustomLesson(lesson: LinkParts['lesson']): lesson is LinkLesson<Lesson> & { readonly source: Lesson } {
  return typeof lesson?.source === 'object'
}

/** Replaces the link's own document and, if there is one, the compared document. */
function withDocuments(parts: LinkParts, [main, other]: readonly ScenarioDocument[]): LinkParts {
  const compared = parts.compared && other ? { ...parts.compared, document: other } : null
  return { ...parts, document: must(main, 'a link has a document'), compared }
}

/**
 * Puts placeholders for values that can hold secrets. All documents of a link are redacted together, so that equal
 * values get equal placeholders. The run is the same, so the position stays.
 */
function redactedParts(parts: LinkParts): LinkParts {
  const { document, compared, lesson } = parts
  const documents = compared ? [document, compared.document] : [document]
  if (isCustomLesson(lesson)) {
    const redacted = redactLesson(lesson.source, documents)
    return { ...withDocuments(parts, redacted.runs), lesson: { ...lesson, source: redacted.lesson } }
  }
  if (compared) return withDocuments(parts, redactTogether(documents))
  return withDocuments(parts, [redactForSharing(document).document]) // A single document's result is cached.
}

/** Whether redaction replaces any value in a link to the session. */
export function isRedacted(session: Session, lesson: PlayingLesson): boolean {
  return sharedDocuments(session, lesson).some((document) => redactForSharing(document).replaced.length > 0)
}

/** Every document whose values a link to the session contains. */
export function sharedDocuments(session: Session, lesson: PlayingLesson): readonly ScenarioDocument[] {
  return [...documentsOnScreen(session), ...(isCustomLesson(lesson) ? lessonDocuments(lesson.source) : [])]
}

async function encodeFragment(parts: LinkParts, skipsRedaction: boolean): Promise<string | null> {
  const link = await encodeLink(skipsRedaction ? parts : redactedParts(parts), deflate)
  return link.ok ? link.value : null
}

/** The fragment that opens a lesson at its start, or null if it is too large. Redacted unless `skipsRedaction`. */
export async function linkOfLesson(lesson: Lesson, skipsRedaction: boolean): Promise<string | null> {
  const { scenario: document } = lesson
  const base = await findBuiltInOrigin(document)
  const { figure } = viewOfPart(lesson, 0)
  const view = figure ? { view: figure } : {} // The link's `view` parameter is the kind of diagram.
  return encodeFragment({ document, base, view, lesson: { source: lesson, part: 0 } }, skipsRedaction)
}

/** The fragment for the current position, or null if the scenario is too large for a link. */
export async function linkOf(
  session: Session,
  lesson: PlayingLesson = null,
  skipsRedaction = false,
): Promise<string | null> {
  await prepareChecksums(session)
  return encodeFragment(linkPartsOf(session, lesson), skipsRedaction)
}

/**
 * The fragment for the address bar. It must reopen the exact scenario, so it is never redacted. A scenario that is
 * private or too large is addressed by its id in the browser's storage instead. An embedded page stores nothing, so it
 * then gets null and keeps its address.
 */
export async function addressBarFragment(session: Session, lesson: PlayingLesson = null): Promise<string | null> {
  // `isPrivate` checks the session's own documents: imported, live, or with likely secrets. A lesson brings further ones.
  const hasLessonSecrets =
    lesson !== null && sharedDocuments(session, lesson).some((document) => likelySecretsIn(document).length > 0)
  const link = isPrivate(session) || hasLessonSecrets ? null : await linkOf(session, lesson, /* skipsRedaction */ true)
  return link ?? (session.embed ? null : workspaceAddressOf(session))
}

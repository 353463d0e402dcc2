/**
 * Encodes what the page shows as a URL fragment: for sharing (`linkOf`, `linkOfLesson`), by default with secrets
 * redacted, or for the page's own address (`addressBarFragment`). `LinkParts` has these fields:
 * - `document`: the scenario of the current branch. A branch is one of the user's variants of a scenario.
 * - `base`: the built-in scenario that the user began with, if any.
 * - `position`: the playback position (`cursor.ordinal`, an index into the run's trace), with a checksum of the trace
 *   up to there, so that the recipient notices if the run differs.
 * - `view`: the settings of the diagram.
 * - `compared`: the second branch, while two are shown side by side.
 * - `earlier`: the scenario as the user received it, if they have changed it. Never beside `compared` or `lesson`.
 * - `lesson`: the guided lesson that is playing. Its `source` is the id of a built-in lesson, or a whole custom lesson.
 */
import { must } from '#base/assert.ts'
import { redactForSharing, redactPosition, redactTogether } from '#content/scenarios/redaction.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import { viewOfPart } from '#model/lesson/lessonView.ts'
import { TraceChecksums } from '#model/link/checksum.ts'
import { encodeLink } from '#model/link/encode.ts'
import { positionOf } from '#model/link/moment.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { LinkCompared, LinkLesson, LinkLimits, LinkParts } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { branchInComparison, comparisonStore } from '../compare/comparing.ts'
import { relationTo } from '../compare/relation.ts'
import { currentBranch, type Branch, type Session } from '../session/session.ts'
import { STORES_WORK } from '../standalone.ts'
import { findBuiltInOrigin, builtIn } from './builtIn.ts'
import { deflate } from './deflate.ts'
import { lessonDocuments, redactLesson, unknownPatternsOf } from './lessonSecrets.ts'
import { linkViewOf } from './linkView.ts'
import { workspaceAddressOf } from './workspaceQuery.ts'
import { withReference } from './originalRun.ts'
import { isPrivate, documentsOnScreen, earlierVersionOf, sharedBranchName, showsRealData } from './privacy.ts'
import { cursorPosition } from './linkPosition.ts'

/** Cached checksums of a trace; rebuilt when an edit truncates the trace. */
const checksumsOf = memoizePerTrace<TraceChecksums>((trace) => new TraceChecksums(trace))

/** Null while no lesson is playing. */
export type PlayingLesson = LinkLesson<Lesson> | null

function linkPartsOf(session: Session, lesson: PlayingLesson): LinkParts {
  const branch = currentBranch(session)
  const { trace, document } = branch
  const position = cursorPosition(session)
  const other = branchInComparison(session)
  const baseDocument = builtIn(session.base)
  return {
    document,
    base: baseDocument && session.base !== null ? { id: session.base, document: baseDocument } : null,
    position:
      position && position.ordinal >= 0
        ? { ...position, ...positionOf(trace, position.ordinal, checksumsOf(trace)) }
        : position,
    view: linkViewOf(session),
    compared: other ? comparedPart(session, branch, other) : null,
    earlier: lesson ? null : earlierVersionOf(session),
    lesson,
  }
}

function comparedPart({ branches }: Session, own: Branch, other: Branch): LinkCompared {
  const relation = other.parent ? relationTo(branches, other, own.id) : relationTo(branches, own, other.id)
  const { names, namedIds = [] } = comparisonStore.getState()
  const shown = namedIds[0] === own.id && namedIds[1] === other.id ? names : null
  const sideNames = [customNameOf(own, shown?.left), customNameOf(other, shown?.right)] as const
  return { document: other.document, names: sideNames, ...(relation && { relation }) }
}

/**
 * Null for the main branch unless the user has renamed it, because each reader sees its default name translated. A
 * comparison may show another branch under the name of what differs, and the recipient gets that name.
 */
function customNameOf(branch: Branch, shownName = branch.name): string | null {
  const hasDefaultName = branch.parent === null && !branch.made && !branch.isNamed
  if (hasDefaultName) return null
  return shownName === branch.name ? sharedBranchName(branch) : shownName
}

/** Computing the checksum of so many records takes a few ms. */
const RECORDS_PER_SLICE = 8192

/** Computes the checksum of a long run in slices, so that the page can draw in between. */
async function prepareChecksums(session: Session): Promise<void> {
  const { trace } = currentBranch(session)
  // Each call of `prepare` computes one slice, and returns true once the cursor is reached.
  while (!checksumsOf(trace).prepare(session.cursor.ordinal, RECORDS_PER_SLICE))
    await new Promise((resolve) => setTimeout(resolve, 0))
}

function isCustomLesson(lesson: LinkParts['lesson']): lesson is LinkLesson<Lesson> & { readonly source: Lesson } {
  return typeof lesson?.source === 'object'
}

/** Replaces the link's own document and, if there is one, the compared document or the earlier version. */
function withDocuments(parts: LinkParts, [own, other]: readonly ScenarioDocument[]): LinkParts {
  const compared = parts.compared && other ? { ...parts.compared, document: other } : null
  const document = must(own, 'a link has a document')
  const position = parts.position ? redactPosition(parts.position, parts.document, document) : null
  return { ...parts, position, document, compared, earlier: (parts.earlier && other) ?? null }
}

/**
 * Puts placeholders for values that can hold secrets. All documents of a link are redacted together, so that equal
 * values get equal placeholders. A redacted scenario simulates the same, so the position stays valid.
 */
function redactedParts(parts: LinkParts): LinkParts {
  const { document, compared, earlier, lesson } = parts
  const other = compared?.document ?? earlier
  const documents = other ? [document, other] : [document]
  if (isCustomLesson(lesson)) {
    const { lesson: source, runs: redactedDocuments } = redactLesson(lesson.source, documents)
    return { ...withDocuments(parts, redactedDocuments), lesson: { ...lesson, source } }
  }
  // For a single document both functions give the same result, but `redactForSharing` caches it.
  return withDocuments(parts, other ? redactTogether(documents) : [redactForSharing(document).document])
}

/** Whether redaction replaces any value in a link to the session. */
export function isRedacted(session: Session, lesson: PlayingLesson): boolean {
  if (isCustomLesson(lesson) && unknownPatternsOf(lesson.source).length > 0) return true
  return sharedDocuments(session, lesson).some((document) => redactForSharing(document).replaced.length > 0)
}

/** Every document whose values a link to the session contains. */
export function sharedDocuments(session: Session, lesson: PlayingLesson): readonly ScenarioDocument[] {
  const shown = documentsOnScreen(session)
  if (isCustomLesson(lesson)) return [...shown, ...lessonDocuments(lesson.source)]
  const earlier = lesson ? null : earlierVersionOf(session)
  return earlier ? [...shown, earlier] : shown
}

async function encodeFragment(parts: LinkParts, skipsRedaction: boolean, limits?: LinkLimits): Promise<string | null> {
  const link = await encodeLink(skipsRedaction ? parts : redactedParts(parts), deflate, limits)
  return link.ok ? link.value : null
}

/** The fragment that opens a lesson at its start, or null if it is too large. Redacted unless `skipsRedaction`. */
export async function linkOfLesson(
  lesson: Lesson,
  skipsRedaction: boolean,
  limits?: LinkLimits,
): Promise<string | null> {
  const { scenario: document } = lesson
  const base = findBuiltInOrigin(document)
  const firstPart = 0 // A lesson is a sequence of parts, which have nothing to do with `LinkParts`.
  const { figure, isFlow } = viewOfPart(lesson, firstPart)
  const diagramKind = isFlow ? 'flow' : figure
  const viewParams = diagramKind ? { view: diagramKind } : {}
  const parts = { document, base, view: viewParams, lesson: { source: lesson, part: firstPart } }
  return encodeFragment(parts, skipsRedaction, limits)
}

/** The fragment for the current position, or null if the scenario is too large for a link. */
export async function linkOf(
  session: Session,
  lesson: PlayingLesson = null,
  skipsRedaction = false,
  limits?: LinkLimits,
): Promise<string | null> {
  await prepareChecksums(session)
  return encodeFragment(linkPartsOf(session, lesson), skipsRedaction, limits)
}

/**
 * The fragment for the address bar. It must reopen the exact scenario, and must not contain more than a shared link. So
 * a redacted link also refers to the stored original. A run without a link is addressed by its id in the browser's
 * storage. An embedded page then gets null and keeps its address.
 */
export async function addressBarFragment(
  session: Session,
  lesson: PlayingLesson = null,
  earlier?: ScenarioDocument,
): Promise<string | null> {
  // The user's own changes make a reply only in a shared link. `earlier` is that of a reply which the user is reading.
  const addressed = { ...session, isReceived: earlier !== undefined, opened: earlier }
  const link = staysOutOfAddress(session, lesson) ? null : await linkOf(addressed, lesson)
  if (link === null) return session.embed ? null : workspaceAddressOf(session)
  return isPrivate(session) ? withReference(link, session) : link
}

/** Whether the address must not hold even a redacted link. */
export function staysOutOfAddress(session: Session, lesson: PlayingLesson): boolean {
  if (showsRealData(session)) return true
  // Without a stored original, a reload would replace the run by the redacted one.
  if ((session.embed || !STORES_WORK) && isPrivate(session)) return true
  if (!isCustomLesson(lesson)) return false
  // A lesson's original is not stored with the run.
  const isLessonRedacted =
    lessonDocuments(lesson.source).some((one) => redactForSharing(one).replaced.length > 0) ||
    unknownPatternsOf(lesson.source).length > 0
  return isLessonRedacted || lesson.source.parts.some(({ notes }) => notes !== undefined)
}

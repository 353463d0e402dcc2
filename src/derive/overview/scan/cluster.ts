/**
 * Chooses the Overview's chapters for events of the master, agents and frameworks. Such an event goes to the chapter of
 * the action that explains it, or to the chapter about the start of the cluster. A member (an agent or a framework)
 * that joins or leaves without an action gets a chapter of its own. `ordinal` is the index of a trace record.
 */
import { createChapter, msSinceLastEvent } from './chapters.ts'
import type { MemberKind } from './latestChapters.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog, NewEvent } from './types.ts'

/** Agents and frameworks that start within this time belong to the start of the cluster. */
const CLUSTER_START_MS = 2500
/** Agents and frameworks that join later share a chapter if they join within this time of the first. */
const JOIN_TOGETHER_MS = 1000

/** Whether the run has just begun, or nothing has happened since but offers that nobody used (`idle`). */
export function isClusterStarting(scan: Scan, ordinal: number): boolean {
  if (scan.timeOf(ordinal) <= CLUSTER_START_MS) return true
  return scan.chapters.every(({ origin }) => origin === 'start' || origin === 'idle')
}

/** Adds an event about a component to the chapter that explains it. Without one, it is not shown. */
export function showIfExplained(scan: Scan, chapter: ChapterLog | null, event: NewEvent): void {
  if (!chapter) return
  const { ordinal, kind } = event
  const isMessage = scan.trace.typeOf(ordinal) === 'sent'
  // The playback's Next button skips a late SUPPRESS, because it would lead from the user's action back to the start.
  const hasUserActed = scan.latest.actionChapter !== null
  const isSkippedByNext = kind === 'suppress' && chapter.origin === 'start' && hasUserActed
  chapter.addEvent({ ...event, messages: isMessage ? [ordinal] : [], isSkippedByNext })
  // Remember the chapter, so that the event's consequences go to the same one.
  scan.latest.sideEffectChapter = chapter
  if (isMessage) scan.causes.chaptersByMessage.set(ordinal, chapter)
}

export function openDepartureChapter(scan: Scan, ordinal: number, memberKind: MemberKind, id: string): ChapterLog {
  const chapter = createChapter(scan, ordinal, { kind: 'fault', origin: 'leave', subject: id })
  scan.latest.setChapterAbout(memberKind, id, chapter)
  return chapter
}

function ensureJoinChapter(scan: Scan, ordinal: number, memberKind: MemberKind, id: string): ChapterLog {
  const { latest } = scan
  if (!latest.joinChapter || scan.timeOf(ordinal) - scan.timeOf(latest.joinChapter.firstOrdinal) > JOIN_TOGETHER_MS)
    latest.joinChapter = createChapter(scan, ordinal, { kind: 'other', origin: 'join', subject: id })
  latest.setChapterAbout(memberKind, id, latest.joinChapter)
  return latest.joinChapter
}

/** Finds or opens the chapter for the registration of an agent or a framework. */
export function ensureRegistrationChapter(scan: Scan, ordinal: number, memberKind: MemberKind, id: string): ChapterLog {
  const spec = memberKind === 'agent' ? scan.agents.get(id) : scan.frameworks.get(id)
  const causeChapter = scan.latest.chapterAboutMasterOr(memberKind, id)
  if (scan.timeOf(ordinal) <= CLUSTER_START_MS) return causeChapter ?? scan.startChapter
  // A chapter from before the component's own start, such as a restart of the master, does not explain it.
  if (causeChapter && scan.timeOf(causeChapter.firstOrdinal) >= (spec?.startAtMs ?? 0)) return causeChapter
  // A component that started with the cluster belongs to that start even if it is slow to register.
  const hasStartedWithCluster = spec !== undefined && spec.startAtMs <= CLUSTER_START_MS
  const isImported = scan.startChapter.kind === 'import'
  if (hasStartedWithCluster && (isImported || isClusterStarting(scan, ordinal))) return scan.startChapter
  return ensureJoinChapter(scan, ordinal, memberKind, id)
}

/** The chapter that got an action or an event of the cluster in this very millisecond. */
export function chapterOfSameInstant(scan: Scan, ordinal: number): ChapterLog | null {
  const chapter = scan.latest.sideEffectChapter
  return chapter && msSinceLastEvent(scan, chapter, ordinal) === 0 ? chapter : null
}

/** The chapter of the latest change of a weight or a quota, if a record follows from that change. */
export function roleChangeChapterBehind({ latest, causes }: Scan, ordinal: number): ChapterLog | null {
  return causes.chapterBehind(ordinal) === latest.roleChangeChapter ? latest.roleChangeChapter : null
}

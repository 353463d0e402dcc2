/**
 * Chooses the Overview's chapters for events of the master, agents and frameworks. Such an event goes to the chapter of
 * the action that explains it, or to the chapter about the start of the cluster. An agent or a framework that joins or
 * leaves without an action gets a chapter of its own. `ordinal` is the index of the trace record being read.
 */
import { createChapter, msSinceLastEvent } from './chapters.ts'
import type { ClusterEventKind } from './eventKinds.ts'
import type { MemberKind } from './latestChapters.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog } from './types.ts'

/** Agents and frameworks that start within this time belong to the start of the cluster. */
const START_MS = 2500
/** Agents and frameworks that join later share a chapter if they join within this time of the first. */
const TOGETHER_MS = 1000

/** Whether the run has just begun, or nothing has happened since but offers that nobody used (`idle`). */
export function isClusterStarting(scan: Scan, ordinal: number): boolean {
  if (scan.timeOf(ordinal) <= START_MS) return true
  return scan.chapters.every(({ origin }) => origin === 'start' || origin === 'idle')
}

/** Adds an event about the component `subject` to the chapter that explains it. Without one, the event is routine. */
export function showIfExplained(
  scan: Scan,
  chapter: ChapterLog | null,
  ordinal: number,
  kind: ClusterEventKind,
  subject: string,
): void {
  if (!chapter) return
  const isMessage = scan.trace.typeOf(ordinal) === 'sent'
  // Once the user has acted, the playback's Next button does not return to the start for a scheduler's SUPPRESS.
  const isSkippedByNext = kind === 'suppress' && chapter.origin === 'start' && scan.latest.actionChapter !== null
  chapter.addEvent({ ordinal, kind, messages: isMessage ? [ordinal] : [], subject, isSkippedByNext })
  // Remember the chapter, so that the event's consequences go to the same one.
  scan.latest.sideEffectChapter = chapter
  if (isMessage) scan.causes.clusterMessages.set(ordinal, chapter)
}

export function openDepartureChapter(scan: Scan, ordinal: number, kind: MemberKind, id: string): ChapterLog {
  const chapter = createChapter(scan, ordinal, { kind: 'fault', origin: 'leave', subject: id })
  scan.latest.setChapterAbout(kind, id, chapter)
  return chapter
}

function ensureJoinChapter(scan: Scan, ordinal: number, kind: MemberKind, id: string): ChapterLog {
  const { latest } = scan
  if (!latest.joinChapter || scan.timeOf(ordinal) - scan.timeOf(latest.joinChapter.firstOrdinal) > TOGETHER_MS)
    latest.joinChapter = createChapter(scan, ordinal, { kind: 'other', origin: 'join', subject: id })
  latest.setChapterAbout(kind, id, latest.joinChapter)
  return latest.joinChapter
}

/** Finds or opens the chapter for the registration of an agent or a framework. */
export function ensureRegistrationChapter(scan: Scan, ordinal: number, kind: MemberKind, id: string): ChapterLog {
  const spec = kind === 'agent' ? scan.agents.get(id) : scan.frameworks.get(id)
  const cause = scan.latest.aboutMasterOr(kind, id)
  if (scan.timeOf(ordinal) <= START_MS) return cause ?? scan.startChapter
  // A restart of the master before the component even started is not why the component registers.
  if (cause && scan.timeOf(cause.firstOrdinal) >= (spec?.startAtMs ?? 0)) return cause
  // A component that started with the cluster may be slow to register, above all in an imported cluster.
  const hasStartedWithCluster = spec !== undefined && spec.startAtMs <= START_MS
  if (hasStartedWithCluster && (isClusterStarting(scan, ordinal) || scan.startChapter.kind === 'import'))
    return scan.startChapter
  return ensureJoinChapter(scan, ordinal, kind, id)
}

/** The chapter that got an action or an event of the cluster in this very millisecond. */
export function chapterActiveNow(scan: Scan, ordinal: number): ChapterLog | null {
  const chapter = scan.latest.sideEffectChapter
  return chapter && msSinceLastEvent(scan, chapter, ordinal) === 0 ? chapter : null
}

/** The chapter of the latest change of a weight or a quota, if a record follows from that change. */
export function roleChangeChapterBehind({ latest, causes }: Scan, ordinal: number): ChapterLog | null {
  return causes.chapterBehind(ordinal) === latest.roleChangeChapter ? latest.roleChangeChapter : null
}

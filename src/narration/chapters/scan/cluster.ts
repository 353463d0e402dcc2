/**
 * Decides where the Overview shows an event of the master, an agent or a framework. The Overview lists a run as
 * chapters, each one cause and its outcome. The registration of agent-1, for example, goes to:
 *
 *     the chapter                      if                                  `origin` (what began the chapter)
 *     about the cluster's start        the agent starts with the cluster   start
 *     "Restart agent-1"                a user's action explains it         action
 *     about the agent joining          neither is the case                 join
 *
 * A member is an agent or a framework. `scan` is the state of one pass over the run's trace, `ordinal` is the index of
 * the record being read, and `scan.latest` remembers the most recent chapter about each topic.
 */
import { outageCandidates } from '#facts/history/contact.ts'
import { chapterOfCause, chapterOfReturn } from './causeChapters.ts'
import { createChapter, msSinceLastEvent } from './chapters.ts'
import type { MemberKind } from './latestChapters.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog, NewEvent } from './types.ts'

/** Agents and frameworks that start within this time belong to the start of the cluster. */
const CLUSTER_START_MS = 2500
/** Agents and frameworks that join later share a chapter if they join within this time of the first. */
const JOIN_TOGETHER_MS = 1000

/** Whether the run has just begun, or its only later chapters are about offers that nobody used (`idle`). */
export function isClusterStarting(scan: Scan, ordinal: number): boolean {
  if (scan.timeOf(ordinal) <= CLUSTER_START_MS) return true
  return scan.chapters.every(({ origin }) => origin === 'start' || origin === 'idle')
}

/** Adds an event of the master or a member to a chapter. Without a chapter, the event is not shown. */
export function addEventToChapter(scan: Scan, chapter: ChapterLog | null, event: NewEvent): void {
  if (!chapter) return
  const { ordinal, kind } = event
  const isMessage = scan.trace.typeOf(ordinal) === 'sent'
  // The playback's Next button steps from event to event, and opens each one's chapter. A scheduler's first SUPPRESS
  // may come after the user's first action. Stopping there would jump back to the chapter about the cluster's start.
  const hasUserActed = scan.latest.actionChapter !== null
  const isSkippedByNext = kind === 'suppress' && chapter.origin === 'start' && hasUserActed
  chapter.addEvent({ ...event, messages: isMessage ? [ordinal] : [], isSkippedByNext })
  // Remember the chapter, so that the event's side effects, such as a rescinded offer, go to the same one.
  scan.latest.sideEffectChapter = chapter
  // `scan.causes.chapterBehind` can then trace a later record back to this chapter, through the message that caused it.
  if (isMessage) scan.causes.chaptersByMessage.set(ordinal, chapter)
}

/** Opens a chapter for a member that leaves although no action, or more than one, explains it. */
export function openDepartureChapter(scan: Scan, ordinal: number, id: string): ChapterLog {
  const chapter = createChapter(scan, ordinal, { kind: 'fault', origin: 'leave', subject: id })
  scan.latest.setChapterAbout('member', id, chapter)
  for (const fault of outageCandidates(scan, id, ordinal)) chapterOfCause(scan, [fault])?.departures.push(chapter)
  return chapter
}

function ensureJoinChapter(scan: Scan, ordinal: number, id: string): ChapterLog {
  const { latest } = scan
  if (!latest.joinChapter || scan.timeOf(ordinal) - scan.timeOf(latest.joinChapter.firstOrdinal) > JOIN_TOGETHER_MS)
    latest.joinChapter = createChapter(scan, ordinal, { kind: 'other', origin: 'join', subject: id })
  latest.setChapterAbout('member', id, latest.joinChapter)
  return latest.joinChapter
}

/** Finds or opens the chapter for the registration of an agent or a framework. */
export function ensureRegistrationChapter(scan: Scan, ordinal: number, memberKind: MemberKind, id: string): ChapterLog {
  const spec = memberKind === 'agent' ? scan.agents.get(id) : scan.frameworks.get(id)
  const causeChapter = chapterOfReturn(scan, id, ordinal)
  if (scan.timeOf(ordinal) <= CLUSTER_START_MS) return causeChapter ?? scan.startChapter
  // A chapter from before the member's own start, such as a restart of the master, does not explain it.
  if (causeChapter && scan.timeOf(causeChapter.firstOrdinal) >= (spec?.startAtMs ?? 0)) return causeChapter
  // A member that started with the cluster belongs to that start even if it is slow to register.
  const hasStartedWithCluster = spec !== undefined && spec.startAtMs <= CLUSTER_START_MS
  const isImported = scan.startChapter.kind === 'import' // The run begins from the state of a real cluster.
  if (hasStartedWithCluster && (isImported || isClusterStarting(scan, ordinal))) return scan.startChapter
  return ensureJoinChapter(scan, ordinal, id)
}

/** The chapter for a side effect: that of the latest action or cluster event, if it got an event in this same ms. */
export function chapterOfSameInstant(scan: Scan, ordinal: number): ChapterLog | null {
  const chapter = scan.latest.sideEffectChapter
  return chapter && msSinceLastEvent(scan, chapter, ordinal) === 0 ? chapter : null
}

/** The chapter of the latest change of a weight or a quota, if that change has caused the record at `ordinal`. */
export function roleChangeChapterBehind({ latest, causes }: Scan, ordinal: number): ChapterLog | null {
  return causes.chapterBehind(ordinal) === latest.roleChangeChapter ? latest.roleChangeChapter : null
}

/**
 * Tells which events of an Overview chapter are similar enough to share a row of its sequence diagram. A round is one
 * offers message and its answers. A chapter may be about a workload (an app or job). `cursor` is the playback position.
 */
import { stepAt, TRANSIT_MS } from '#facts/history/steps.ts'
import { schedulerDisconnectionCause } from '#facts/why/connections.ts'
import { endCauseOf, taskStepAt } from '../facts.ts'
import { EVENT_TRAITS, type EventKind, isKind } from '../scan/eventKinds.ts'
import type { OfferRound } from '../scan/offers.ts'
import type { Scan } from '../scan/scan.ts'
import { isStartingOrRunning } from '../scan/taskEvents.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'

/** Events with the same key may share a row. */
export function similarityKey(scan: Scan, chapter: ChapterLog, event: ChapterEvent, cursor: number): string {
  const { kind, update, round, task } = event
  // Each framework gets its own rows. But a workload has only one, and a comparison of DRF shares is about them all.
  const isSplitByFramework = !chapter.workload && !chapter.isLargeRound && kind !== 'shareComparison'
  const framework = isSplitByFramework ? (task?.framework ?? round?.framework ?? '') : ''
  return `${kind} ${update?.state ?? ''} ${framework} ${distinguishingDetail(scan, chapter, event, cursor)}`
}

/** What must be equal for two events of one kind to share a row; empty if nothing more must be. */
function distinguishingDetail(scan: Scan, chapter: ChapterLog, event: ChapterEvent, cursor: number): string {
  const { kind, update, round, task, subject, ordinal } = event
  // Lost, late and duplicated messages are labelled with the message's name, their `subject`.
  if (EVENT_TRAITS[kind].subjectKind === 'message') return subject ?? ''
  // An offer that is used must not be counted as a repetition of unused ones: its ACCEPT would have no offer.
  if (isKind(kind, 'offer', 'decline') && chapter.workload) return round?.count('accepts', cursor) ? 'used' : ''
  if (!task) return ''
  // A repeated kill that gets through must not share the row of those that were lost on a cut link.
  if (kind === 'killAgain')
    return scan.history.links.cutAt([task.framework, task.agent], ['master'], ordinal) === null ? '' : 'lost'
  if (isLaunchOnLostHost(scan, event)) return 'lostHost'
  if (chapter.workload?.isAppOrBcsProcess && isStoppedByOutage(scan, event, cursor)) return 'stopped'
  const isKnownToMaster = taskStepAt(task, ordinal) !== undefined
  if (!isKnownToMaster) return ''
  // The labels about a kill say whether the instance is an old or a new one, so its app version must be equal.
  const version = chapter.isHostGroup ? '' : String(task.version)
  if (kind === 'kill') return `${version} ${endCauseOf(task, ordinal)}`
  return update?.state === 'TASK_KILLING' || update?.state === 'TASK_KILLED' ? version : ''
}

/** Whether a new instance's status does not get through, because the master or the scheduler has failed since its launch. */
export function isStoppedByOutage(scan: Scan, { kind, task, update, ordinal }: ChapterEvent, cursor: number): boolean {
  if (kind !== 'status' || !task || update?.firstHop !== 'toAgent' || !isStartingOrRunning(update.state)) return false
  if ((stepAt(scan.history.actions, cursor)?.ordinal ?? -1) < task.acceptOrdinal) return false
  if (scan.reachesScheduler(update.messages, cursor)) return false
  const due = Math.min(cursor, scan.trace.ordinalAt(scan.timeOf(ordinal) + TRANSIT_MS))
  return schedulerDisconnectionCause(scan.traceMomentAt(due), task.framework) !== null
}

/** Whether the master gives up a task that was sent to a host which was down or cut off already. */
export function isLaunchOnLostHost(scan: Scan, { kind, task, update }: ChapterEvent): boolean {
  if (kind !== 'status' || !task || (update?.state !== 'TASK_UNREACHABLE' && update?.state !== 'TASK_LOST'))
    return false
  return (['down', 'cutOff'] as const).some((state) => scan.isAgentInState(task.agent, state, task.acceptOrdinal))
}

/** Whether events of this kind are an offer, an answer to one, or the note on the DRF order before one. */
export function isPartOfRound(kind: EventKind): boolean {
  return isKind(kind, 'offer', 'decline', 'offerTimeout', 'shareComparison')
}

/** Rounds without an accept that have the same key are drawn once, as a loop. Null if a round needs its own rows. */
export function unusedRoundKey(chapter: ChapterLog, round: OfferRound, cursor: number): string | null {
  // A chapter about competing frameworks shows each of the allocator's decisions.
  if (chapter.origin === 'contest') return null
  if (chapter.isLargeRound) return null // Its rounds are merged first, and only then repeat.
  // A chapter about offers that nobody needs has one loop per framework.
  if (chapter.origin === 'idle') return round.framework
  const isUnused = round.count('accepts', cursor) === 0 && !round.hasOpenOffers(cursor)
  return isUnused ? round.contentKey : null
}

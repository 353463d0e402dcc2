/** Chooses the chapter that a result reports on, and the one that it opens. Neither has to be the one at the cursor. */
import { actsOn, losesMessage } from '#model/actions/traits.ts'
import type { Subject } from '#model/explanation.ts'
import { type Candidates, reportedLossCandidates } from '#facts/history/causes.ts'
import { outageFaultsOn, targetsOf } from '#facts/history/faults.ts'
import { isApp, stepAt, stepsUntil } from '#facts/history/steps.ts'
import type { Task, UserAction, Workload } from '#facts/history/types.ts'
import type { Chapter } from '../chapters/chapter.ts'
import { agentIdsOf, hostOf } from '../cluster/hostGroups.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import type { ChapterLog, TaskIncident } from '../chapters/scan/types.ts'
import { keepsArriving, keepsFailing } from '#facts/why/relaunching.ts'
import { isOwn } from './attribution.ts'
import { awaitsMessage, type Change, isOldConflict, momentBefore } from './change.ts'
import type { Period } from './period.ts'

export const isStuck = (chapter: Chapter | undefined): boolean =>
  chapter?.outcome === 'waiting' || chapter?.outcome === 'failing'

/** The app of a chapter, if it is waiting or failing. */
export const stuckAppOf = (chapter: Chapter): Subject | null =>
  isStuck(chapter) && chapter.owner?.app ? { app: chapter.owner.app, scheduler: chapter.owner.framework } : null

export function workloadOfChapter(scan: Scan, { id }: Pick<Chapter, 'id'>): Workload | null {
  const workload = scan.chaptersById.get(id)?.workload
  return workload?.history ?? workload?.jobParts[0]?.received?.history ?? null
}

/** The chapter of an app's upgrade that is waiting or failing while old instances remain. */
export function stuckUpgradeOf(
  scan: Scan,
  chapters: readonly Chapter[],
  workload: Workload,
  ordinal: number,
): Chapter | undefined {
  const { old = 0, running = 0, wanted = 0 } = stepAt(workload.counts, ordinal) ?? {}
  if (old === 0 || running >= wanted) return undefined
  const newest = chapters.findLast((one) => workloadOfChapter(scan, one) === workload && one.outcome !== 'refused')
  return isStuck(newest) ? newest : undefined
}

/** The chapter itself, or for an old conflict that of the deployment which has caused it. */
export function chapterBehindConflict(
  scan: Scan,
  chapters: readonly Chapter[],
  open: Chapter,
  cursor: number,
): Chapter {
  const log = scan.chaptersById.get(open.id)
  if (!log || !isOldConflict(scan, log, cursor)) return open
  const others = chapters.filter(({ outcome }) => outcome !== 'refused')
  return (
    others.findLast((one) => workloadOfChapter(scan, one) === workloadOfChapter(scan, open)) ?? others.at(-1) ?? open
  )
}

const candidatesOf = (scan: Scan, { task, ordinal }: TaskIncident): Candidates =>
  reportedLossCandidates(scan, task, ordinal)

/** The action that a chapter begins with, or the candidates of its first loss. */
export function causesOfChapter(scan: Scan, { root }: ChapterLog): Candidates {
  const [loss] = root.losses
  if (root.origin === 'loss' && loss) return candidatesOf(scan, loss)
  return root.action ? stepsUntil(scan.history.actions, root.firstOrdinal).slice(-1) : []
}

/** The agents at the ends of a link that an action cuts or repairs. */
function hostsOfLink({ history, scenario }: Scan, { firstOrdinal }: ChapterLog): readonly string[] {
  const action = stepAt(history.actions, firstOrdinal)?.action
  const ends = action && actsOn(action, 'link') ? targetsOf(action) : []
  return ends.filter((id) => agentIdsOf(scenario).has(id))
}

/** Whether a change has hit a launch that was under way: on its host, or in the control plane or the messages. */
function hasHitLaunch(scan: Scan, change: Change, log: ChapterLog, cursor: number): boolean {
  const [workload, { root }] = [log.workload?.history, log]
  if (!workload) return true
  const actions = change.actions.filter((action) => !awaitsMessage(action, cursor))
  const hosts = actions.flatMap((action) => [...action.subjectsAt(cursor), ...hostsOfLink(scan, action)])
  const isHit = ({ agent, acceptOrdinal, steps }: Task): boolean =>
    hosts.includes(agent) &&
    acceptOrdinal > root.firstOrdinal &&
    (stepAt(steps, cursor)?.ordinal ?? -1) > change.ordinal
  if (workload.tasks.some(isHit)) return true
  const hasFailed = [...root.failures, ...log.failures].some(({ ordinal }) => ordinal <= cursor)
  const isGeneralFault = (chapter: ChapterLog): boolean => {
    const { kind, action, workload: target } = chapter
    if (kind !== 'fault' || target || !action || hostOf(scan.scenario, action) !== undefined) return false
    return hostsOfLink(scan, chapter).length === 0 && (!actsOn(action, 'launches') || hasFailed)
  }
  if (root.origin !== 'action' || !actions.some(isGeneralFault)) return false
  return !keepsFailing(momentBefore(scan.traceMomentAt(cursor), change), workload)
}

/** The other action that a chapter follows from, unless the change has helped its workload. */
export function otherCauseOfChapter(scan: Scan, period: Period, chapter: Chapter, cursor: number) {
  const [log, workload] = [scan.chaptersById.get(chapter.id), workloadOfChapter(scan, chapter)]
  if (!log || !workload || period.helped.includes(workload)) return undefined
  const otherOf = (causes: Candidates): UserAction | undefined => causes.find((one) => !isOwn(period, one))
  const cause = otherOf(causesOfChapter(scan, log))
  if (!cause) return undefined
  const hasOwnLoss = [...log.root.losses, ...log.losses].some(
    (loss) => loss.ordinal > period.change.ordinal && loss.ordinal <= cursor && !otherOf(candidatesOf(scan, loss)),
  )
  return hasOwnLoss || hasHitLaunch(scan, period.change, log, cursor) ? undefined : cause
}

/** For a chapter about the master's loss of an agent: the fault that had silenced the agent before the change. */
export function olderCauseOfDeparture(scan: Scan, period: Period, log: ChapterLog | undefined): UserAction | undefined {
  if (!log?.subject || log.action || log.events[0]?.kind !== 'agentUnreachable') return undefined
  const first = outageFaultsOn(scan, log.subject, log.firstOrdinal).find(({ action }) => !losesMessage(action))
  return first && first.ordinal < period.change.ordinal && !isOwn(period, first) ? first : undefined
}

/**
 * The open chapter may be about a round of offers, an older crash loop or a recurring job, or say only that an agent
 * has joined. The news is then the app that the change has left waiting, or the one whose wait it has ended.
 */
export function subjectChapter(
  scan: Scan,
  chapters: readonly Chapter[],
  period: Period,
  open: Chapter,
  cursor: number,
): Chapter {
  const { change, helped } = period
  const [action] = change.actions
  if (!action) return open
  const logOf = ({ id }: Chapter) => scan.chaptersById.get(id)
  const own = chapters.findLast((chapter) => logOf(chapter)?.root === action)
  const isAboutOffers = open.kind === 'offer'
  if (own && isStuck(own) && (isAboutOffers || open.id === action.id)) return own
  if (own?.outcome === 'finished' && open.id === action.id) return own
  const isContest = isAboutOffers && !logOf(open)
  const ofHelped = helped
    .filter((workload) => !isContest || isApp(workload))
    .flatMap((workload) => chapters.findLast((chapter) => workloadOfChapter(scan, chapter) === workload) ?? [])
  const unblocked = ofHelped.findLast(({ outcome }) => outcome === 'running') ?? ofHelped.findLast(isStuck)
  const isOlder = (logOf(open)?.root.firstOrdinal ?? Infinity) < change.ordinal
  const ofOpen = workloadOfChapter(scan, open)
  const isUnrelated =
    (isOlder && action.workload !== null) ||
    (ofOpen && keepsArriving(scan.traceMomentAt(cursor), ofOpen)) ||
    olderCauseOfDeparture(scan, period, logOf(open)) ||
    otherCauseOfChapter(scan, period, open, cursor)
  if (unblocked || !isUnrelated) return unblocked ?? open
  const isAffected = (chapter: Chapter): boolean =>
    [...action.affectedChapters, ...action.departures].some(
      (one) => one === logOf(chapter)?.root && !olderCauseOfDeparture(scan, period, one),
    )
  return chapters.findLast(isAffected) ?? own ?? open
}

/**
 * The subject's newest chapter, unless that was complete before the change. For example, an app gets no chapter about
 * a dead host until the master notices, so the chapter of the fault opens instead.
 */
export function chapterToOpen(
  scan: Scan,
  chapters: readonly Chapter[],
  { change }: Period,
  subject: Workload | null,
  reported: Chapter,
): Chapter {
  if (!subject) return reported
  const newest = chapters.findLast((one) => workloadOfChapter(scan, one) === subject && one.outcome !== 'refused')
  const isCause = ({ id }: Chapter): boolean => change.actions.some((action) => action.id === id && !action.workload)
  // Without a master, an earlier wait gets no row about a later fault.
  const isFrozen = newest?.why === 'MasterGone' && newest.firstOrdinal < change.ordinal
  const fault = isFrozen && chapters.findLast((one) => isCause(one) && one.kind === 'fault' && one.subject !== 'master')
  if (fault) return fault
  if (workloadOfChapter(scan, reported) === subject) return reported
  if (newest && (newest.toMs >= change.atMs || isStuck(newest))) return newest
  if (isCause(reported)) return reported
  return chapters.findLast(isCause) ?? newest ?? reported
}

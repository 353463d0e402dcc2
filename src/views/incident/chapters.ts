/** Chooses the chapters of an incident, and the workloads whose processes it shows. */
import { losesMessage } from '#model/actions/traits.ts'
import { contestOf } from '#narration/contest/contest.ts'
import { isAlive } from '#facts/history/instances.ts'
import { stepAt, workloadsUntil } from '#facts/history/steps.ts'
import type { Task, Workload } from '#facts/history/types.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'
import { unique } from '#base/collections.ts'
import type { OfferRound } from '#narration/chapters/scan/offers.ts'
import type { Scan } from '#narration/chapters/scan/scan.ts'
import type { ChapterEvent, ChapterLog, RecordedWait } from '#narration/chapters/scan/types.ts'
import { lastChangeAt } from '#narration/result/change.ts'
import type { Period } from '#narration/result/period.ts'
import { workloadOfChapter } from '#narration/result/subject.ts'
import type { Result } from '#narration/result/types.ts'

const MAX_OPEN = 3
export const MAX_BARS = 12

export interface Situation {
  readonly scan: Scan
  readonly ordinal: number
  /** The listed chapters, from top to bottom. */
  readonly chapters: readonly Chapter[]
  readonly current: Chapter
  readonly period: Period
  /** Null while the run is on its way to a result. */
  readonly result: Result | null
}

/** The offer that keeps a workload waiting, because its framework declined it or another framework holds it. */
export interface BlockingOffer {
  readonly chapter: ChapterLog
  readonly round: OfferRound
  readonly wait: RecordedWait
}

export function blockingOffer({ scan, ordinal, current }: Situation): BlockingOffer | null {
  const log = scan.chaptersById.get(current.id)
  const previous = log?.isSequel ? log.previous : undefined
  const wait = [log?.recordedWait, previous?.recordedWait].find((one) => one && one.visibleFromOrdinal <= ordinal)
  const isHeld = wait?.why === 'HeldByOthers' && wait.facts.how === undefined
  if (!wait || (wait.why !== 'Filtered' && !isHeld)) return null
  const framework = scan.history.frameworkIdOfName(wait.facts.framework?.split(', ')[0] ?? '')
  const round = scan.roundsByFramework
    .get(framework)
    ?.findLast(
      (one) =>
        one.sentOrdinal <= wait.diagnosedAt.ordinal && one.offers.some(({ agent }) => agent === wait.facts.agent),
    )
  const chapter = round && scan.chapters.findLast(({ events }) => events.some((event) => event.round === round))
  return round && chapter ? { chapter, round, wait } : null
}

/** Of several actions at one time, the one that led to the current chapter. */
function mainAction(actions: readonly ChapterLog[], log: ChapterLog | undefined): ChapterLog | undefined {
  return (
    actions.find(({ affectedChapters }) => log && affectedChapters.includes(log.root)) ??
    actions.find(({ workload }) => workload !== null && workload === log?.workload) ??
    actions.find(({ workload }) => workload === null) ??
    actions[0]
  )
}

/** For a repair: the chapter in which the trouble began. */
function repairedChapter({ scan, current, period, result }: Situation): ChapterLog | undefined {
  const { opening, change, fault, helped } = period
  const log = scan.chaptersById.get(current.id)
  const workload = workloadOfChapter(scan, current)
  const isRepair = log && change.actions.includes(log.root)
  if (!result && !isRepair && !(workload && helped.includes(workload))) return undefined
  const start = fault && helped.length === 0 ? lastChangeAt(scan, fault.ordinal) : opening
  return start.ordinal < change.ordinal ? mainAction(start.actions, log) : undefined
}

/** A launch draws its own lost message, so the chapter of the action that lost it would add nothing. */
function showsLostMessage({ events }: ChapterLog, action: ChapterLog): boolean {
  const lost = action.action && losesMessage(action.action) && action.events.find(({ kind }) => kind === 'lost')
  return lost ? events.some(({ messages }) => messages.some((sent) => lost.messages.includes(sent))) : false
}

function lastAction({ scan, current, period, result }: Situation): ChapterLog | undefined {
  const log = scan.chaptersById.get(current.id)
  const action = mainAction(period.change.actions, log)
  if (action && log && showsLostMessage(log.root, action)) return undefined
  const [target, subject] = [action?.workload?.history, result?.subject]
  const isAboutOtherApp = target && target !== subject && !(subject && period.helped.includes(subject))
  return isAboutOtherApp ? undefined : action
}

/** The chapter with the launch that has ended the reported outage. */
function recoveryChapter({ scan, ordinal, result }: Situation): ChapterLog | undefined {
  const last = result?.affected && result.measure?.periods.at(-1)
  if (!last || last.open || !result.subject) return undefined
  const task = stepAt(result.subject.service, Math.min(ordinal, scan.trace.ordinalAt(last.toMs)))?.task
  if (!task || scan.timeOf(task.acceptOrdinal) < last.fromMs) return undefined
  const isLaunch = (event: ChapterEvent): boolean => event.kind === 'launch' && event.task === task
  return scan.chapters.findLast(({ workload, events }) => workload !== null && events.some(isLaunch))
}

export interface IncidentChapters {
  /** The open chapters, the most important first: the current one, the recovery, the cause and the last action. */
  readonly ids: readonly string[]
  /** At a result, the chapter whose line stays in view even if it is closed. */
  readonly causeId: string | undefined
}

export function incidentChapters(situation: Situation, blocking: BlockingOffer | null): IncidentChapters {
  const { scan, ordinal, chapters, current, period, result } = situation
  const log = scan.chaptersById.get(current.id)
  const root = log?.root
  const fault = scan.chapters.findLast(
    ({ affectedChapters, visibleFromOrdinal }) =>
      visibleFromOrdinal <= ordinal && affectedChapters.some((one) => one === log || one === root),
  )
  const listedIds = (candidates: readonly ({ readonly id: string } | undefined)[]): readonly string[] =>
    unique(candidates.flatMap((one) => (one && chapters.some(({ id }) => id === one.id) ? one.id : [])))
  const withCause = listedIds([current, repairedChapter(situation), blocking?.chapter, fault, root]).slice(0, 2)
  if (!result) return { ids: withCause, causeId: undefined }
  if (result.interrupted) {
    const { root: launch, fault: cause, isControlPlaneFault } = result.interrupted
    const [repair] = period.fault ? period.change.actions : []
    // The line of a crashed master or scheduler says all that its rows do.
    const others = repair ? [repair, launch] : [launch, isControlPlaneFault ? undefined : cause]
    return { ids: listedIds([current, recoveryChapter(situation), ...others]).slice(0, MAX_OPEN), causeId: cause.id }
  }
  const own = chapters.findLast(
    (one) =>
      one.firstOrdinal >= period.ordinal &&
      one.firstOrdinal <= ordinal &&
      result.subject &&
      workloadOfChapter(scan, one) === result.subject,
  )
  const first = listedIds([current, recoveryChapter(situation)])
  const action = lastAction(situation)
  const ids = unique([...first, ...withCause, ...listedIds([action, own, root])]).slice(0, MAX_OPEN)
  return { ids, causeId: withCause[1] ?? listedIds([action])[0] }
}

/** The workloads that had a process on a fault's target: all of them if their bars fit, and otherwise the first. */
function exposedWorkloads({ history, chaptersById }: Scan, { id, firstOrdinal }: Chapter): readonly Workload[] {
  const targets = chaptersById.get(id)?.subjectsAt() ?? []
  const exposed: Workload[] = []
  let barCount = 0
  for (const workload of workloadsUntil(history, firstOrdinal)) {
    const isOnTarget = ({ agent }: Task): boolean =>
      ['master', workload.framework, agent].some((one) => targets.includes(one))
    if (!workload.tasks.some((task) => isOnTarget(task) && isAlive(task, firstOrdinal - 1))) continue
    exposed.push(workload)
    barCount += stepAt(workload.counts, firstOrdinal)?.wanted ?? 0
    if (barCount > MAX_BARS) return exposed.slice(0, 1)
  }
  return exposed
}

/** A fault shows all that it has exposed, until the current chapter or a reported outage is about one workload. */
export function subjectsOf({ scan, current, result }: Situation, open: readonly Chapter[]): readonly Workload[] {
  const teams = contestOf(scan)?.phases.find(({ id }) => id === current.id)?.teams
  if (teams && !result?.subject)
    return unique(teams.flatMap(({ workload }) => workload.jobParts.flatMap(({ received }) => received?.history ?? [])))
  const own = workloadOfChapter(scan, current)
  const subject = result?.subject ?? own
  const fault = own || result?.measure ? undefined : open.find(({ kind }) => kind === 'fault')
  const exposed = fault ? exposedWorkloads(scan, fault) : []
  return subject && !exposed.includes(subject) ? [subject] : exposed
}

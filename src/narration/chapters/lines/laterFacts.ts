/**
 * A line is printed with the time at which its chapter began, but describes a later moment. So it dates what became
 * true only in between:
 *
 *      0.0 s  red is waiting: no agent has 2 CPUs free (from 5 s on; 3 of 20 running)
 *     40.0 s  /api loses 1 instance on agent-2 … (2 of 3 running since 101.1 s)
 */
import type { CensusGroup } from '#model/headcount.ts'
import { isLaunchPhase, isObstacle } from '#facts/waits/causeClasses.ts'
import { joinEqualCauses, lengthOf } from '#facts/waits/lastingCauses.ts'
import { censusAt } from '#facts/history/census.ts'
import { steadySinceMs } from '#facts/history/lostPeriods.ts'
import { serviceIn } from '#facts/history/service.ts'
import { stepsUntil } from '#facts/history/steps.ts'
import { isSampledCoarsely, LASTING_MS, NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import type { Span, Wait, Workload } from '#facts/history/types.ts'
import { isSameVariant } from '#facts/waits/stretches.ts'
import type { Diagnosis } from '#facts/why/explain.ts'
import { faultBetween, historiesOf } from '../facts.ts'
import { diagnoseAt, stretchesBetween } from '../waits.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** A request, a kill or a plain launch takes effect within this time. */
const SAME_MOMENT_MS = 1000

const startOf = ({ scan, chapter }: WorkloadContext): number => scan.timeOf(chapter.firstOrdinal)

interface CauseDate {
  /** When the cause arose, and "from 5 s on". */
  readonly fromMs?: number
  readonly remark?: string
  /** The cause with the details that it had first. */
  readonly firstCause?: Diagnosis
}

/** A scheduler that gives up, and an agent that returns with a new id, make a wait permanent. That is a new cause. */
const isSameCause = (earlier: Diagnosis, later: Diagnosis): boolean =>
  earlier.why === later.why &&
  earlier.facts.gaveUp === later.facts.gaveUp &&
  (earlier.facts.returned === later.facts.returned || !later.facts.returned)

/** Has no time if the chapter began with the cause. */
export function causeDate(context: WorkloadContext, cause: Diagnosis): CauseDate {
  const { scan, phrases, chapter, workload, moment } = context
  const { why } = cause
  if (why === null || phrases.words.hidesCauses) return {}
  const startMs = startOf(context)
  // A large run's samples cost too much to take them for a wait that still has its first cause.
  const early = startMs + LASTING_MS < moment.atMs ? scan.momentAtTime(startMs + LASTING_MS) : moment
  const hasFirstCause = (): boolean =>
    !faultBetween(scan, chapter.firstOrdinal, early.ordinal) &&
    (early === moment || isSameVariant(diagnoseAt(scan, workload, early), cause))
  if (isSampledCoarsely(scan.scenario) && hasFirstCause()) return {}
  const stretches = stretchesBetween(scan, workload, startMs, moment).map((one) => ({
    ...one,
    fromMs: Math.max(one.fromMs, startMs),
  }))
  const periods = joinEqualCauses(stretches, (a, b) => isSameCause(a.step, b.step))
  const other = periods.findLast(
    (one) => one.step.why && !isSameCause(one.step, cause) && lengthOf(one) >= NORMAL_WAIT_MS,
  )
  const firstLasting = (spans: readonly Span<Wait>[], afterMs: number, minMs: number) => {
    const own = spans.filter(({ step, fromMs }) => isSameCause(step, cause) && fromMs >= afterMs)
    return own.find((one) => lengthOf(one) >= minMs) ?? own.at(-1)
  }
  const { fromMs = 0 } = firstLasting(periods, other?.toMs ?? 0, LASTING_MS) ?? {}
  const first = firstLasting(stretches, fromMs, SAME_MOMENT_MS)
  // That launches are stuck shows only after a while, and for one after the other.
  const isStuckLaunch = isLaunchPhase(why) || cause.facts.how === 'launching'
  const details = first && first !== stretches.at(-1) && !isStuckLaunch && { firstCause: first.step }
  const isDueToAction = scan.history.actions.some(({ atMs }) => atMs === fromMs)
  const isLater = fromMs - startMs > SAME_MOMENT_MS
  const isNew = isLater && (other || isDueToAction || (isObstacle(why) && hasClusterChangedBy(context, fromMs)))
  return { ...details, ...(isNew && { fromMs, remark: phrases.t('remark.from', { at: phrases.timestamp(fromMs) }) }) }
}

/** The census without the groups that a later fault has hit, because a summary prints that fault below the line. */
export function withoutLaterFaults({ scan, chapter, workload, census }: WorkloadContext): WorkloadContext['census'] {
  const isHit = ({ reach, end }: CensusGroup): boolean => reach !== undefined || end !== undefined
  const fault = census.groups.some(isHit) && faultBetween(scan, chapter.firstOrdinal, census.moment.ordinal)
  if (!fault) return census
  const before = historiesOf(workload).flatMap((one) => censusAt(scan.traceMomentAt(fault.ordinal - 1), one))
  const wasHit = ({ end, agents }: CensusGroup): boolean =>
    agents.every((agent) => before.some((row) => row.agent === agent && (end ? row.end : row.reach)))
  return { ...census, groups: census.groups.filter((group) => !isHit(group) || wasHit(group)) }
}

/** Without a launch or an action, the obstacle was there before, and only hidden by another cause such as a filter. */
function hasClusterChangedBy({ scan, chapter, moment }: WorkloadContext, atMs: number): boolean {
  const [after, until] = [
    scan.trace.ordinalAt(scan.timeOf(chapter.firstOrdinal)),
    Math.min(moment.ordinal, scan.trace.ordinalAt(atMs)),
  ]
  const isWithin = (ordinal: number): boolean => ordinal > after && ordinal <= until
  const { tasks, actions } = scan.history
  return actions.some(({ ordinal }) => isWithin(ordinal)) || tasks.some(({ acceptOrdinal }) => isWithin(acceptOrdinal))
}

function serviceSinceMs({ workload, moment }: WorkloadContext): number {
  const lastChangeMs = ({ service }: Workload): number =>
    stepsUntil(service, moment.ordinal).findLast(({ task }) => task !== null)?.atMs ?? 0
  return Math.max(0, ...historiesOf(workload).map(lastChangeMs))
}

/** "after waiting until 47 s", for a running app whose instances came up long after its chapter began. */
export function lateStartRemark(context: WorkloadContext): string {
  const { phrases, workload } = context
  const sinceMs = workload.isAppOrBcsProcess ? serviceSinceMs(context) : 0
  return sinceMs - startOf(context) > NORMAL_WAIT_MS
    ? phrases.t('remark.until', { at: phrases.timestamp(sinceMs) })
    : ''
}

function countSinceMs(context: WorkloadContext, fromMs: number): number {
  const { workload, moment } = context
  return workload.isAppOrBcsProcess
    ? steadySinceMs(serviceIn(historiesOf(workload), fromMs, moment.atMs, moment.ordinal))
    : serviceSinceMs(context)
}

/** Whether a wait that is over had its count only in its last instant, so that the count says nothing about it. */
export function hasFleetingCount(context: WorkloadContext): boolean {
  if (!context.isChapterOver) return false
  const sinceMs = countSinceMs(context, startOf(context))
  return sinceMs - startOf(context) > SAME_MOMENT_MS && context.moment.atMs - sinceMs < SAME_MOMENT_MS
}

/** Adds "since 101.1 s" to a count that is not full, and did not hold yet at the time that its line names. */
export function datedCount(context: WorkloadContext, count: string, namedMs = startOf(context)): string {
  const { phrases, census } = context
  if (census.serving === census.wanted) return count
  const sinceMs = countSinceMs(context, namedMs)
  const isLater = count !== '' && sinceMs - namedMs > SAME_MOMENT_MS
  return isLater ? phrases.t('remark.since', { what: count, at: phrases.timestamp(sinceMs) }) : count
}

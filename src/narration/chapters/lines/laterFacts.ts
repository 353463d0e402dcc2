/**
 * A line is printed with the time at which its chapter began, but describes a later moment. So it dates what became
 * true only in between:
 *
 *      0.0 s  red is waiting: no agent has 2 CPUs free (from 5 s on; 3 of 20 running)
 *     40.0 s  /api loses 1 instance on agent-2 … (2 of 3 running since 101.1 s)
 */
import { type CensusGroup, oldServingCount } from '#model/headcount.ts'
import { max } from 'd3'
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
import { MIN_PRINTED_PERIOD_MS } from '../summary.ts'
import { diagnoseAt, stretchesBetween } from '../waits.ts'
import { lineCount } from './status.ts'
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
  const { workload, census } = context
  if (!workload.isAppOrBcsProcess) return serviceSinceMs(context)
  const { atMs, ordinal } = census.moment
  return steadySinceMs(serviceIn(historiesOf(workload), fromMs, atMs, ordinal))
}

/** Since when the count has had its mix of old and new instances; 0 if it has no mix. */
function mixSinceMs({ census }: WorkloadContext): number {
  if (oldServingCount(census) === 0) return 0
  const newRows = census.rows.filter(({ state, isOld }) => state === 'serving' && !isOld)
  return max(newRows, (row) => row.sinceMs) ?? 0
}

/** Whether a chapter that is over had its count only in its last instant, so that the count says nothing about it. */
export function hasFleetingCount(context: WorkloadContext): boolean {
  if (!context.isChapterOver || hasOutcome(context)) return false
  const sinceMs = Math.max(countSinceMs(context, startOf(context)), mixSinceMs(context))
  return sinceMs - startOf(context) > SAME_MOMENT_MS && context.moment.atMs - sinceMs < SAME_MOMENT_MS
}

/** The count for a line that covers a period. It has a time if it arose after `namedMs`, and is empty if it was fleeting. */
export function periodCount(context: WorkloadContext, namedMs = startOf(context)): string {
  const { phrases } = context
  const count = lineCount(context)
  if (count === '' || hasFleetingCount(context)) return ''
  const sinceMs = countSinceMs(context, namedMs)
  const mixMs = mixSinceMs(context)
  if (mixMs - Math.max(sinceMs, namedMs) > SAME_MOMENT_MS)
    return phrases.t('remark.mixFrom', { what: count, at: phrases.timestamp(mixMs) })
  if (sinceMs - namedMs <= SAME_MOMENT_MS) return count
  return lineCount(context, (what) => phrases.t('remark.since', { what, at: phrases.timestamp(sinceMs) }))
}

/** When a chapter's outcome became true, rounded like the times in sentences. The scheduler may have noticed later. */
export function outcomeMs(context: WorkloadContext): number {
  const atMs = context.census.serving > 0 ? serviceSinceMs(context) : context.moment.atMs
  return Math.max(startOf(context), Math.round(atMs / 100) * 100)
}

const hasOutcome = ({ state }: WorkloadContext): boolean =>
  state === 'running' || state === 'stopped' || state === 'ended'

/** Whether the chapter took a while to reach its outcome, which then goes on. Its period is not that of the outcome. */
export function hasLateOutcome(context: WorkloadContext): boolean {
  const { scan, moment } = context
  return (
    hasOutcome(context) && moment.atMs - startOf(context) >= MIN_PRINTED_PERIOD_MS && !scan.isEndOfRun(moment.ordinal)
  )
}

/** "/web had too many instances serving until 235.9 s", if the surplus that a chapter ended with is gone. */
export function surplusEndSentence(context: WorkloadContext): string | false {
  const { scan, phrases, workload, census, playbackOrdinal } = context
  if (census.isBatch || census.serving <= census.wanted) return false
  const levels = serviceIn(historiesOf(workload), census.moment.atMs, scan.timeOf(playbackOrdinal), playbackOrdinal)
  const end = levels.find(({ serving, wanted }) => serving <= wanted)
  if (!end) return false
  return phrases.t('tell.surplusUntil', { name: phrases.nameOf(workload), at: phrases.timestamp(end.fromMs) })
}

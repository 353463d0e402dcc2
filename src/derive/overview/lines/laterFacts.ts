/**
 * A line is printed with the time at which its chapter began, but describes a later moment. So it dates what became
 * true only in between:
 *
 *      0.0 s  red is waiting: no agent has 2 CPUs free (from 5 s on; 3 of 20 running)
 *     40.0 s  /api loses 1 instance on agent-2 … (2 of 3 running since 101.1 s)
 */
import { isObstacle } from '../../waits/causeClasses.ts'
import { joinEqualCauses } from '../../waits/lastingCauses.ts'
import { stepsUntil } from '../../history/steps.ts'
import { isSampledCoarsely, LASTING_MS } from '../../history/thresholds.ts'
import type { Diagnosis } from '../../why/explain.ts'
import { stretchesBetween } from '../waits.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** A request, a kill or a plain launch takes effect within this time. */
const SAME_MOMENT_MS = 1000

const startOf = ({ scan, chapter }: WorkloadContext): number => scan.timeOf(chapter.firstOrdinal)

/** When an obstacle arose; null if the chapter began with it, or if the samples of a large run are too few to tell. */
export function laterCauseMs(context: WorkloadContext, { why }: Diagnosis): number | null {
  const { scan, workload, moment } = context
  if (why === null || !isObstacle(why) || isSampledCoarsely(scan.scenario)) return null
  const causes = joinEqualCauses(stretchesBetween(scan, workload, startOf(context), moment))
  const own = causes.filter(({ step }) => step.why === why)
  const first = own.find(({ fromMs, toMs }) => toMs - fromMs >= LASTING_MS) ?? own.at(-1)
  const isLater = first && first.fromMs - startOf(context) > SAME_MOMENT_MS
  return isLater && hasClusterChangedBy(context, first.fromMs) ? first.fromMs : null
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

/** Adds "since 101.1 s" to a count of running instances that did not hold yet at the time that its line names. */
export function datedCount(context: WorkloadContext, count: string, namedMs = startOf(context)): string {
  const { phrases, workload, moment } = context
  const histories = workload.history
    ? [workload.history]
    : workload.jobParts.flatMap((part) => part.received?.history ?? [])
  const sinceMs = histories.reduce((latestMs, { counts }) => {
    const change = stepsUntil(counts, moment.ordinal).findLast(
      ({ confirmedRunning }, k) => confirmedRunning !== (counts[k - 1]?.confirmedRunning ?? 0),
    )
    return Math.max(latestMs, change?.atMs ?? 0)
  }, 0)
  const isLater = count !== '' && sinceMs - namedMs > SAME_MOMENT_MS
  return isLater ? phrases.t('remark.since', { what: count, at: phrases.timestamp(sinceMs) }) : count
}

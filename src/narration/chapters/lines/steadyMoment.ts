/**
 * Chooses the moment that describes a wait once it is over. The event that ends a wait first changes its facts: an
 * instance starts, CPUs become free, or an agent is marked unreachable. Those facts did not hold during the wait.
 */
import { partitionPoint } from '#base/search.ts'
import { serviceAt } from '#facts/history/service.ts'
import { IN_FLIGHT_MS } from '#facts/history/steps.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import { hasSameCause, isSameVariant } from '#facts/waits/stretches.ts'
import type { Diagnosis } from '#facts/why/explain.ts'
import { countsAt, historiesOf } from '../facts.ts'
import type { Moment } from '../scan/types.ts'
import { diagnoseAt, stretchesBetween } from '../waits.ts'
import type { ChapterQuery } from './reportedWait.ts'

/** The last moment before anything changed in the final half second of the wait. Its cause is the one at `end`. */
export function lastSteadyMoment(query: ChapterQuery, end: Moment): Moment {
  const { scan, chapter, workload } = query
  const cause = diagnoseAt(scan, workload, end)
  const last = endOfLastingVariant(query, cause, end)
  const earlier = scan.momentAtTime(last.atMs - IN_FLIGHT_MS)
  if (earlier.ordinal < chapter.firstOrdinal || !hasSameCause(cause, diagnoseAt(scan, workload, earlier))) return last
  const factsAt = (moment: Moment): string =>
    JSON.stringify([
      diagnoseAt(scan, workload, moment),
      countsAt(workload, moment.ordinal)?.running,
      countsAt(workload, moment.ordinal)?.confirmedRunning,
      historiesOf(workload).map((one) => serviceAt(one, moment.ordinal)),
    ])
  const steadyFacts = factsAt(earlier)
  if (factsAt(last) === steadyFacts) return last
  const changeMs = partitionPoint(earlier.atMs, last.atMs, (ms) => factsAt(scan.momentAtTime(ms)) === steadyFacts)
  return scan.momentAtTime(changeMs - 1)
}

/** The variants of a cause have different texts, so a brief one must not stand for one that lasted. */
function endOfLastingVariant({ scan, chapter, workload }: ChapterQuery, cause: Diagnosis, end: Moment): Moment {
  const wait = chapter.recordedWait
  if (!wait || isSameVariant(wait, cause)) return end
  const stretches = stretchesBetween(scan, workload, wait.diagnosedAt.atMs, end)
  const lastOver = (minMs: number) =>
    stretches.findLast(({ step, fromMs, toMs }) => hasSameCause(wait, step) && toMs - fromMs > minMs)
  const lasting = lastOver(LASTING_MS) ?? lastOver(IN_FLIGHT_MS)
  const moment = lasting && lasting !== stretches.at(-1) ? lasting.step.diagnosedAt : end
  return moment.atMs >= wait.diagnosedAt.atMs && hasSameCause(cause, diagnoseAt(scan, workload, moment)) ? moment : end
}

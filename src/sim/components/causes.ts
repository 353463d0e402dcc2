/** Lets components record why something happened, such as a kill, in the trace's `causes` series. */
import type { CausePoint } from '#model/trace/causes.ts'
import { causesSeries, type FailedCheckPoint, failedChecksSeries } from '#model/trace/series.ts'
import type { Api } from '../kernel/definition.ts'

type Writer = Pick<Api<object>, 'recordPoint' | 'recordsSeries'>

export function recordCause(api: Writer, point: CausePoint): void {
  if (api.recordsSeries) api.recordPoint(causesSeries(), 1, point)
}

/** `counted`: the failures in a row that count, with this one; 0 in the grace period. */
export function recordFailedCheck(api: Writer, counted: number, point: FailedCheckPoint): void {
  if (api.recordsSeries) api.recordPoint(failedChecksSeries(), counted, point)
}

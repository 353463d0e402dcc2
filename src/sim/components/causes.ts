/** Lets components record why something happened, such as a kill, in the trace's `causes` series. */
import type { CausePoint } from '#model/trace/causes.ts'
import { causesSeries } from '#model/trace/series.ts'
import type { Api } from '../kernel/definition.ts'

type Writer = Pick<Api<object>, 'recordPoint' | 'recordsSeries' | 'focus'>

/** A run that only tries a fix (its `focus` has a `serving` target) records no causes, because nobody reads them. */
export function isRecordingCauses({ recordsSeries, focus }: Writer): boolean {
  return recordsSeries && (focus === null || focus.serving < 0)
}

export function recordCause(api: Writer, point: CausePoint): void {
  if (isRecordingCauses(api)) api.recordPoint(causesSeries(), 1, point)
}

/** Writes the timeline `causes`. */
import type { CausePoint } from '#model/trace/causes.ts'
import { causesSeries } from '#model/trace/series.ts'
import type { Api } from '../kernel/definition.ts'

type Writer = Pick<Api<object>, 'point' | 'recordsSeries' | 'focus'>

/** A run with a focus is a trial of a fix, whose history nobody reads. */
export function recordsCauses({ recordsSeries, focus }: Writer): boolean {
  return recordsSeries && focus === null
}

export function noteCause(api: Writer, point: CausePoint): void {
  if (recordsCauses(api)) api.point(causesSeries(), 1, point)
}

/** Cause `backoff`: Marathon's delay after a failure, with the last message about the failed task. */
import type { WhyFacts } from '#model/questions.ts'
import { RECORD } from '#model/trace/records.ts'
import { appSeries } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import { appHead } from '#model/trace/appPoints.ts'
import type { Cause } from './moment.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { PendingWorkload } from './pendingWorkload.ts'

/** Conditions of an instance after which it is relaunched. */
const ENDED: ReadonlySet<string> = new Set(['Failed', 'Error', 'Finished'])
/** Maximum number of past records that are searched for the end of a task. */
const FAR = 100_000
/** Time from a revive to a launch: an allocation run and the answer to its offer. */
const ROUND_MS = 2000

interface Update {
  readonly status?: { readonly taskId?: string; readonly message?: string }
}

/** Mesos' message about the most recently ended task that is relaunched: `Command exited with status 1`. */
function lastWords({ trace, ordinal }: TraceMoment, { point }: PendingWorkload): WhyFacts {
  const { failures } = point ?? {}
  if (failures && failures.message !== '') return { message: failures.message }
  const update = trace.numberOf('statusUpdate')
  const ended = new Set((point?.tasks ?? []).flatMap(({ id, condition }) => (ENDED.has(condition) ? [id] : [])))
  if (update < 0 || ended.size === 0) return {}
  for (let i = ordinal; i >= Math.max(0, ordinal - FAR); i -= 1) {
    if (trace.type[i] !== RECORD.delivered || trace.name[i] !== update) continue
    const { status } = (trace.body(trace.link[i] as number) ?? {}) as Update
    if (ended.has(status?.taskId ?? '')) return status?.message === undefined ? {} : { message: status.message }
  }
  return {}
}

function seriesOf({ trace }: TraceMoment, { framework, point }: PendingWorkload): Series | undefined {
  return point ? trace.series.get(appSeries(framework, point.id)) : undefined
}

/** End of the newest delay of instances that wait for an offer. One that ended before `fromMs` may be missed. */
function delayEnd(moment: TraceMoment, pendingWorkload: PendingWorkload, fromMs: number): number | null {
  const { trace, ordinal } = moment
  const series = seriesOf(moment, pendingWorkload)
  for (let k = series ? trace.pointAt(series, ordinal) : -1; series && k >= 0; k -= 1) {
    const { delayUntilMs = null, unmatched } = appHead(trace, series, k) ?? {}
    if (delayUntilMs !== null) return delayUntilMs
    if (unmatched === 0 || (series.ats[k] as number) < fromMs) return null
  }
  return null
}

/**
 * Cause for a delay that continues. `isOver`: also for one that ended so recently that the scheduler could not get
 * offers yet.
 */
export function backoff(moment: TraceMoment, pendingWorkload: PendingWorkload, isOver = false): Cause | null {
  const { at, scenario } = moment
  const spec = scenario.frameworks.find(({ id }) => id === pendingWorkload.framework)
  const reviveMs = spec?.kind === 'marathon' ? spec.flags.minReviveOffersIntervalMs : 0
  const fromMs = isOver ? at - reviveMs - ROUND_MS : Infinity
  const untilMs = delayEnd(moment, pendingWorkload, fromMs)
  if (untilMs === null || untilMs > at === isOver || (isOver && untilMs < fromMs)) return null
  const facts: WhyFacts = { untilMs, ...lastWords(moment, pendingWorkload), ...(isOver ? { how: 'over' } : {}) }
  return { why: 'Backoff', facts }
}

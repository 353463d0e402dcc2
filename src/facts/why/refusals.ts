/**
 * Reads from the trace why a framework gets no offers: suppression and refusals. A refusal is the
 * allocator's reason for skipping an agent for a framework; it has nothing to do with `refuse_seconds`. An ordinal is a
 * record's index. A series is a recorded value over time, whose samples are called points.
 */
import { RECORD, type AllocationRecord } from '#model/trace/records.ts'
import { reviveSeries, suppressedSeries } from '#model/trace/series.ts'
import { baseComponentOf } from '#model/roles.ts'
import { memoizePerMoment, type TraceMoment } from '../trace/moment.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import type { Findings } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { pointAt } from '../trace/seriesIndex.ts'

/** How many allocation runs we search for the last periodic (batch) one, which considers every agent. */
const MAX_RUNS = 30

interface AllocationRun extends Pick<AllocationRecord, 'refusals' | 'trigger'> {
  readonly ordinal: number
  readonly at: number
}

const lastReadOf = memoizePerTrace(() => ({ runs: [] as readonly AllocationRun[] }))

/** The newest runs, back to the last batch. Those of the last moment are reused: a record may be megabytes long. */
const recentAllocationRuns = memoizePerMoment(({ trace, ordinal }) => {
  const lastRead = lastReadOf(trace)
  const runs: AllocationRun[] = []
  for (let i = ordinal; i >= 0 && runs.length < MAX_RUNS; i -= 1) {
    i = trace.type.lastIndexOf(RECORD.allocation, i)
    if (i < 0) break
    const { refusals, trigger } = lastRead.runs.find((run) => run.ordinal === i) ?? (trace.body(i) as AllocationRecord)
    runs.push({ ordinal: i, at: trace.at[i] as number, refusals, trigger })
    if (trigger.includes('batch')) break
  }
  return (lastRead.runs = runs)
})

/** The time of the first periodic allocation from `fromMs` on. */
export function nextAllocationMs(moment: TraceMoment, fromMs: number): number {
  const intervalMs = moment.scenario.master.allocationIntervalMs
  const lastMs = recentAllocationRuns(moment).at(-1)?.at ?? 0
  return lastMs + Math.ceil((fromMs - lastMs) / intervalMs) * intervalMs
}

/** The newest refusal for each agent since the last batch, sorted by agent. */
export function allocatorRefusals(moment: TraceMoment, framework: string): Findings['refusals'] {
  const newest = new Map<string, Findings['refusals'][number]>()
  for (const { at, refusals } of recentAllocationRuns(moment))
    for (const { framework: refused, agent, reason } of refusals)
      if (refused === framework && !newest.has(agent)) newest.set(agent, { agent, at, reason })
  return [...newest.values()].sort((a, b) => (a.agent < b.agent ? -1 : 1))
}

export function isSuppressed({ trace, ordinal }: TraceMoment, framework: string, roles: readonly string[]): boolean {
  return (
    roles.length > 0 && roles.every((role) => pointAt(trace, suppressedSeries(framework, role), ordinal)?.value === 1)
  )
}

/** Whether a request for offers was lost since the scheduler suppressed the role. It must still be suppressed. */
export function isReviveLost({ trace, ordinal }: TraceMoment, framework: string, role: string): boolean {
  const sinceOrdinal = trace.series.get(suppressedSeries(framework, role))?.ordinals.findLast((i) => i <= ordinal) ?? 0
  const types = trace.type.subarray(0, ordinal + 1)
  for (let i = types.indexOf(RECORD.lost, sinceOrdinal); i >= 0; i = types.indexOf(RECORD.lost, i + 1)) {
    const [name, sender] = [trace.nameAt(i), trace.fromAt(i)]
    if ((name === 'REVIVE' || name === 'UPDATE_FRAMEWORK') && baseComponentOf(sender) === framework) return true
  }
  return false
}

/** The scheduler's next request for offers, if it plans one before `untilMs`. */
export function reviveFacts(moment: TraceMoment, framework: string, role: string, untilMs = Infinity): WhyFacts {
  const revivesAtMs = pointAt(moment.trace, reviveSeries(framework, role), moment.ordinal)?.value ?? 0
  return revivesAtMs > moment.at && revivesAtMs < untilMs ? { how: 'revives', revivesAtMs } : {}
}

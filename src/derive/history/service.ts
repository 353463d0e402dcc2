/** Finds the periods in which an app is out of service: it has served, is still wanted, and no instance serves. */
import { partitionPoint } from '#base/search.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { historyOf } from './history.ts'
import { IN_FLIGHT_MS, stepAt, stepsToSpans } from './steps.ts'
import { isPlannedStop } from './taskEnd.ts'
import type { InstanceCounts, Span, Workload } from './types.ts'

/** An instance that ends sooner, as with the command `exit 1`, has not brought the app into service. */
const MIN_SERVICE_MS = 1000

export function serviceOutagesOf(workload: Workload, cursor: TraceMoment): readonly Span<InstanceCounts>[] {
  const outages: Span<InstanceCounts>[] = []
  let hasServed = false
  let servedMs = 0 // Since the last moment without an instance.
  for (const span of stepsToSpans(workload.counts, cursor)) {
    if (span.step.wanted === 0) [hasServed, servedMs] = [false, 0]
    else if (span.step.available > 0) servedMs += span.toMs - span.fromMs
    else {
      const last = outages.at(-1)
      if (servedMs >= MIN_SERVICE_MS) {
        hasServed = true
        outages.push(span)
      } else if (hasServed && last) outages[outages.length - 1] = { ...last, toMs: span.toMs, open: span.open }
      servedMs = 0
    }
  }
  return outages.map((outage) => untilUnreportedStart(workload, outage, cursor))
}

/** Whether the last instance was stopped on purpose, as in an upgrade, and did not fail. */
export function isPlannedOutage({ tasks }: Workload, { step: { ordinal } }: Span<InstanceCounts>): boolean {
  return tasks.some(({ steps }) => steps.some((step) => step.ordinal === ordinal && isPlannedStop(step)))
}

/** The counts are the master's. An outage ends earlier if a process has started and the master hears of it late. */
function untilUnreportedStart(
  workload: Workload,
  outage: Span<InstanceCounts>,
  cursor: TraceMoment,
): Span<InstanceCounts> {
  const { trace } = cursor
  const { processChanges } = historyOf(cursor)
  const lastOrdinal = trace.ordinalAt(outage.toMs - 1)
  const [first, end] = [outage.step.ordinal, lastOrdinal].map((ordinal) =>
    partitionPoint(0, processChanges.length, (k) => (processChanges[k]?.ordinal as number) <= ordinal),
  )
  const changes = processChanges.slice(first, end).filter(({ task }) => task.workload === workload)
  for (const { task, isAlive, ordinal } of new Map(changes.map((change) => [change.task, change])).values()) {
    const step = stepAt(task.steps, lastOrdinal)
    // BCS reports a task as stopping while it restarts the process.
    const isUnreported = (step?.state === 'launching' || step?.state === 'stopping') && step.stopping === null
    const toMs = trace.at[ordinal] as number
    if (isAlive && isUnreported && outage.toMs - toMs > IN_FLIGHT_MS) return { ...outage, toMs, open: false }
  }
  return outage
}

/** An instance that serves is only called "started" until its scheduler has heard TASK_RUNNING. */
import { getOrAdd } from '#base/collections.ts'
import { lastAtMost } from '#base/search.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { max } from 'd3'
import { memoizePerTrace } from '../trace/perTrace.ts'
import type { CensusRow } from './census.ts'
import { reallyServes } from './service.ts'
import { countStepsUntil } from './steps.ts'
import type { ServiceStep, Task, Workload } from './types.ts'

/** For each step of a workload's `service`, the highest `unreportedUntil` so far. This spares a scan of all tasks. */
const maximaOf = memoizePerTrace(() => {
  const byWorkload = new WeakMap<Workload, { readonly maxima: number[]; edits: number }>()
  const keptCounts: number[] = []
  const resume = (_trace: TraceStore, keptCount: number): boolean => {
    keptCounts.push(keptCount)
    return true
  }
  const get = (workload: Workload): number[] => {
    const entry = getOrAdd(byWorkload, workload, () => ({ maxima: [], edits: keptCounts.length }))
    for (const keptCount of keptCounts.slice(entry.edits))
      entry.maxima.length = lastAtMost(entry.maxima, keptCount - 1) + 1
    entry.edits = keptCounts.length
    return entry.maxima
  }
  return { get, resume }
})

/** Whether an instance serves at a record although its scheduler has yet to hear that it is running. */
export function hasUnreportedInstance(trace: TraceStore, workload: Workload, ordinal: number): boolean {
  const maxima = maximaOf(trace).get(workload)
  const count = countStepsUntil(workload.service, ordinal)
  for (const step of workload.service.slice(maxima.length, count)) {
    const until = unreportedUntil(trace, step)
    if (until === Infinity) return true // Not cached, because the trace may still grow.
    // With the step's own record, an entry is the last record that it depends on.
    maxima.push(Math.max(until, step.ordinal, maxima.at(-1) ?? -1))
  }
  return (maxima[count - 1] ?? -1) > ordinal
}

/** The record at which the instance that a step adds is reported, or ceases to serve. -1 if the step adds none. */
function unreportedUntil(trace: TraceStore, { task, ordinal }: ServiceStep): number {
  // A scheduler knows the tasks that ran before the scenario began.
  if (!task || task.acceptOrdinal < 0 || !reallyServes(task, ordinal)) return -1
  const { tasks, service } = task.launch
  const end = service.find((step) => step.ordinal > ordinal)?.ordinal ?? Infinity
  return Math.min(end, reportOrdinalOf(trace, tasks))
}

/** The record at which a scheduler has heard that all tasks of an instance are running; Infinity if it has not. */
export const reportOrdinalOf = (trace: TraceStore, tasks: readonly Task[]): number =>
  Math.max(...tasks.map((task) => reportOf(trace, task)))

/** A container of a pod may finish without having been reported as running. */
const HAS_RUN = /^TASK_(?:RUNNING|FINISHED)$/

function reportOf(trace: TraceStore, { records }: Task): number {
  return records.find((k) => trace.seenBy(k) === 'scheduler' && HAS_RUN.test(trace.nameAt(k))) ?? Infinity
}

/** Whether the status update that led to a task record says that the task is healthy. */
function reportsHealthy(trace: TraceStore, record: number): boolean {
  let update = record
  while (update >= 0 && trace.typeOf(update) !== 'delivered') update = trace.cause[update] ?? -1
  return update >= 0 && trace.bodyBoolean(trace.sentRecordOf(update), 'healthy') === true
}

/** An executor's check reaches the scheduler in a further update. The scheduler's own check is a step of the task. */
function servingReportOf(trace: TraceStore, task: Task): number {
  const checkers = task.checks?.checkers ?? []
  if (checkers.includes('scheduler')) return task.steps.find(({ state }) => state === 'running')?.ordinal ?? Infinity
  if (!checkers.includes('executor')) return reportOf(trace, task)
  return task.records.find((k) => trace.seenBy(k) === 'scheduler' && reportsHealthy(trace, k)) ?? Infinity
}

/** When the last of some instances began to serve, and when their scheduler knew that of all. Infinity for never. */
export function reportTimesOf(trace: TraceStore, instances: readonly CensusRow[]) {
  const reports = instances.flatMap(({ tasks }) => tasks.map((task) => servingReportOf(trace, task)))
  return {
    servingMs: max(instances, ({ state, sinceMs }) => (state === 'serving' ? sinceMs : Infinity)) ?? Infinity,
    reportedMs: trace.at[max(reports) ?? Infinity] ?? Infinity,
  }
}

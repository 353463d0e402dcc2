/** The rows for work that gets no offer: a decline filter keeps it waiting, or the master has nothing to offer. */
import { getOrAdd, unique } from '#base/collections.ts'
import { partitionPoint } from '#base/search.ts'
import type { AllocationRecord } from '#model/trace/records.ts'
import { historyOf } from '#facts/history/history.ts'
import { countStepsUntil, hasTooFewTasks, isApp, stepAt, workloadOwner } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'
import { openOffersAt } from '#facts/trace/offers.ts'
import { diagnoseWorkload } from '#facts/why/explain.ts'
import { isBackgroundScheduler } from './background.ts'
import { filtersOfRow } from './filters.ts'
import { queuedIn } from './schedulers.ts'
import type { FlowRow, RowPart } from './types.ts'

/** By then, a scheduler has asked for offers for an app, although Marathon asks only every few seconds. */
const REQUEST_MS = 6000
/** The allocator's reasons for skipping a scheduler that does not want the free resources. */
const OWN_REFUSALS = new Set(['Inactive', 'Suppressed', 'Filtered'])
/** With these causes, a scheduler has not asked for offers yet, or its next offer is about to come. */
const NOT_ASKING = /^(?:Backoff|LaunchTokens|OffersSuppressed|Filtered|NoOffers|Scheduler|Master|Deployment)/

export const noteAt = (record: number) => ({ record, last: record, framework: null, owner: null, isMinor: false })

export function itemsFrom<T>(items: readonly T[], positionOf: (item: T) => number, first: number): readonly T[] {
  return items.slice(partitionPoint(0, items.length, (index) => positionOf(items[index] as T) < first))
}

function waitPart(kind: RowPart['kind'], allocation: number, workload: Workload, lanes: readonly string[]): RowPart {
  const { id: key, framework } = workload
  return { ...noteAt(allocation), kind, key, framework, owner: workloadOwner(workload), lanes }
}

function filteredPart(run: RunIndex, allocation: number, workload: Workload): RowPart | null {
  const lanes = filtersOfRow(run, { last: allocation, framework: workload.framework }).map(({ agent }) => agent)
  const isFiltered = lanes.length > 0 && diagnoseWorkload(momentOfRecord(run, allocation), workload).why === 'Filtered'
  return isFiltered ? waitPart('filtered', allocation, workload, lanes) : null
}

function noOffersPart(run: RunIndex, allocation: number, workload: Workload): RowPart | null {
  const { id, framework } = workload
  if (!hasTooFewTasks(workload, allocation)) return null
  const name = historyOf(run).frameworkName(framework)
  const { grants, refusals } = run.trace.body(allocation) as AllocationRecord
  if (grants.length > 0 || refusals.some((one) => one.framework === name && OWN_REFUSALS.has(one.reason))) return null
  const moment = momentOfRecord(run, allocation)
  const isQueued = queuedIn(moment, framework).some((work) => work.name === id)
  if (!isQueued || isBackgroundScheduler(run, framework, allocation)) return null
  if (openOffersAt(run.trace, allocation).some(({ created }) => created.framework === name)) return null
  const { why } = diagnoseWorkload(moment, workload)
  return why && !NOT_ASKING.test(why) ? waitPart('noOffers', allocation, workload, ['master']) : null
}

/** Why a `noOffers` row has none; null for a cause that needs more than a few words. */
export function causeOfNoOffers(run: RunIndex, { key, framework, last }: FlowRow) {
  const history = historyOf(run)
  const holders = unique(openOffersAt(run.trace, last).map(({ created }) => created.framework))
  if (holders.length > 0) return { kind: 'held', who: holders.map((name) => history.frameworkIdOfName(name)) } as const
  const workload = history.workload(key, framework ?? '') as Workload
  const { why, facts } = diagnoseWorkload(momentOfRecord(run, last), workload)
  if (why === 'QuotaLimit') return { kind: 'quota', who: [workload.framework] } as const
  const isFull = (why === 'ClusterFull' || why?.startsWith('Insufficient')) && !facts.withheld
  return isFull ? ({ kind: 'full', who: [] } as const) : null
}

/** The notes at the allocations from the record `first` on. Each follows a change of what a scheduler lacks. */
export function waitsFrom(run: RunIndex, first: number): RowPart[] {
  const { allocations, events } = historyOf(run)
  const arrived = new Map<number, Set<Workload>>()
  const asking = new Map<number, Set<Workload>>()
  const sinceMs = (stepAt(allocations, first - 1)?.atMs ?? 0) - REQUEST_MS
  for (const event of itemsFrom(events, ({ step }) => step.atMs, sinceMs)) {
    if (event.kind !== 'counts') continue
    const { workload, step } = event
    const next = countStepsUntil(allocations, step.ordinal - 1)
    const addTo = (byAllocation: typeof asking, index: number): void => {
      const ordinal = allocations[index]?.ordinal ?? -1
      if (ordinal >= first) getOrAdd(byAllocation, ordinal, () => new Set()).add(workload)
    }
    // A scheduler that revives offers for new work has usually done so by the next allocation.
    if (step.wanted > (stepAt(workload.counts, step.ordinal - 1)?.wanted ?? 0)) {
      addTo(arrived, next)
      addTo(asking, next)
    }
    if (!isApp(workload) || step.running >= step.wanted) continue
    for (let index = next; (allocations[index]?.atMs ?? Infinity) <= step.atMs + REQUEST_MS; index += 1)
      addTo(asking, index)
  }
  const partsOf = (byAllocation: typeof asking, partOf: typeof filteredPart): (RowPart | null)[] =>
    [...byAllocation].flatMap(([allocation, workloads]) => [...workloads].map((one) => partOf(run, allocation, one)))
  return [...partsOf(arrived, filteredPart), ...partsOf(asking, noOffersPart)].filter((part) => part !== null)
}

/**
 * Finds the index of the trace record that first shows the result of a user's change, where playback then pauses. A fix
 * is a suggested change that gets waiting instances running. A chapter is an episode of the run, such as a launch.
 */
import { partitionPoint } from '#base/search.ts'
import { TRAITS } from '#model/actions/traits.ts'
import { least } from 'd3'
import { OFFER_FREE_SEARCH_MS, nearestMomentWithoutOffers } from './drf/change.ts'
import { historyOf } from './history/history.ts'
import { stepAt } from './history/steps.ts'
import type { HistoryEvent } from './history/types.ts'
import type { Overview } from './overview/chapter.ts'
import type { TraceMoment } from './trace/moment.ts'

/** An action or a new framework at `atMs`, or a fix with which more instances run at `worksAtMs`. */
export type Change = { readonly atMs: number } | { readonly worksAtMs: number }

/** The run as far as it is simulated; `at` is Infinity if it has ended. */
type SimulatedSoFar = Omit<TraceMoment, 'ordinal'>

/** After a fix's first instance, the others are awaited for this long. */
const WAIT_FOR_INSTANCES_MS = 30_000
/** Tolerance around `worksAtMs`, which is when the scheduler saw the launch; the history has the master's time. */
const LAUNCH_SLACK_MS = 5000
/** Time in which a status update gets from the master to the client. */
const REPORT_MS = 50

/** The record at which a fix has worked: its workload has all instances, or as many as it gets. */
function fixOutcome(overview: Overview, run: SimulatedSoFar, worksAtMs: number): number | null {
  const { trace } = run
  if (run.at <= worksAtMs + WAIT_FOR_INSTANCES_MS) return null
  const { events } = historyOf(run)
  const firstAfter = (ms: number): number =>
    partitionPoint(0, events.length, (k) => (events[k] as HistoryEvent).step.atMs < ms)
  // Find the rise in running instances nearest to `worksAtMs`, then follow that app or job until it is complete.
  const instanceGains = events
    .slice(firstAfter(worksAtMs - LAUNCH_SLACK_MS), firstAfter(worksAtMs + WAIT_FOR_INSTANCES_MS))
    .filter((event) => event.kind === 'counts')
    .filter(({ step, workload }) => step.running > (stepAt(workload.counts, step.ordinal - 1)?.running ?? 0))
  const first = least(instanceGains, ({ step }) => Math.abs(step.atMs - worksAtMs))
  if (!first || first.step.atMs > worksAtMs + LAUNCH_SLACK_MS) return trace.ordinalAt(worksAtMs)
  const own = instanceGains.slice(instanceGains.indexOf(first)).filter(({ workload }) => workload === first.workload)
  const { step } = own.find((one) => one.step.running >= one.step.wanted) ?? own.at(-1) ?? first
  // The master knows first. The chapter ends when the client has heard too.
  const chapter = overview
    .chaptersAt(step.ordinal)
    .findLast(
      ({ owner }) =>
        owner?.framework === first.workload.framework && (owner.app ?? first.workload.id) === first.workload.id,
    )
  const settled = (chapter && overview.settledAt(chapter.id)) ?? -1
  const isSoon = settled > step.ordinal && (trace.at[settled] as number) <= step.atMs + WAIT_FOR_INSTANCES_MS
  return isSoon ? settled : trace.ordinalAt(step.atMs + REPORT_MS)
}

/** Returns the record at which the first chapter after the action has its result (`settledAt`). */
function actionOutcome(overview: Overview, run: SimulatedSoFar, atMs: number): number | null {
  const { trace, scenario } = run
  const chapter = overview.chaptersAt(trace.count - 1).find(({ fromMs }) => fromMs >= atMs)
  if (!scenario.frameworks.some(({ startAtMs }) => startAtMs === atMs))
    return chapter && run.at > atMs ? overview.settledAt(chapter.id) : null
  // A framework that joins without a job has its outcome with its first offers.
  const offersMs = atMs + 2 * scenario.master.allocationIntervalMs
  if (run.at <= offersMs) return null
  const settled = chapter && chapter.fromMs <= offersMs ? overview.settledAt(chapter.id) : -1
  return settled === null ? null : Math.max(settled, trace.ordinalAt(offersMs))
}

/** Whether the result of a change is the order of offers, which an open offer would distort. */
function changesShares({ scenario: { frameworks, actions } }: SimulatedSoFar, atMs: number): boolean {
  const changesRole = actions.some((action) => action.atMs === atMs && TRAITS[action.do].subject === 'role')
  return changesRole || frameworks.some(({ startAtMs }) => startAtMs === atMs)
}

/** Null if the run is not simulated far enough yet. */
export function findOutcomeRecord(overview: Overview, run: SimulatedSoFar, change: Change): number | null {
  if ('worksAtMs' in change) return fixOutcome(overview, run, change.worksAtMs)
  const ordinal = actionOutcome(overview, run, change.atMs)
  if (ordinal === null || !changesShares(run, change.atMs)) return ordinal
  const at = run.trace.at[ordinal] as number
  return run.at <= at + OFFER_FREE_SEARCH_MS ? null : nearestMomentWithoutOffers({ ...run, ordinal, at }, 1).ordinal
}

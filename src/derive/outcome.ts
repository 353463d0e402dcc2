/**
 * Finds the index of the trace record that first shows the result of a user's change, where playback then pauses. A fix
 * is a suggested change that gets waiting instances running. A chapter is an episode of the run, such as a launch.
 * A workload is an app or a job. The `…Outcome` functions return null until the run is simulated far enough.
 * `overview.settledAt` is the record at which a chapter has its result. A gain is a rise in running instances.
 */
import { partitionPoint } from '#base/search.ts'
import { TRAITS } from '#model/actions/traits.ts'
import { least } from 'd3'
import { OFFER_FREE_SEARCH_MS, nearestMomentWithoutOffers } from './drf/change.ts'
import { historyOf } from './history/history.ts'
import { stepAt } from './history/steps.ts'
import type { HistoryEvent, Workload } from './history/types.ts'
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
const REPORT_TO_CLIENT_MS = 50

export function findOutcomeRecord(overview: Overview, run: SimulatedSoFar, change: Change): number | null {
  if ('worksAtMs' in change) return fixOutcome(overview, run, change.worksAtMs)
  const { atMs } = change
  const { frameworks, actions } = run.scenario
  const isJoin = frameworks.some(({ startAtMs }) => startAtMs === atMs)
  const ordinal = isJoin ? newFrameworkOutcome(overview, run, atMs) : actionOutcome(overview, run, atMs)
  const changesShares = isJoin || actions.some((action) => action.atMs === atMs && TRAITS[action.do].subject === 'role')
  if (ordinal === null || !changesShares) return ordinal
  // The result is the DRF order, which an open offer would distort. Search forwards (1) for a moment without one.
  const at = run.trace.at[ordinal] as number
  return run.at <= at + OFFER_FREE_SEARCH_MS ? null : nearestMomentWithoutOffers({ ...run, ordinal, at }, 1).ordinal
}

function actionOutcome(overview: Overview, run: SimulatedSoFar, atMs: number): number | null {
  const chapter = firstChapterFrom(overview, run, atMs)
  return chapter && run.at > atMs ? overview.settledAt(chapter.id) : null
}

/** A framework that joins has its outcome with its first offers, or with the result of a chapter that begins by then. */
function newFrameworkOutcome(overview: Overview, run: SimulatedSoFar, atMs: number): number | null {
  const offersMs = atMs + 2 * run.scenario.master.allocationIntervalMs // It may just miss the first allocation.
  if (run.at <= offersMs) return null
  const afterOffers = run.trace.ordinalAt(offersMs)
  const chapter = firstChapterFrom(overview, run, atMs)
  if (!chapter || chapter.fromMs > offersMs) return afterOffers
  const settledOrdinal = overview.settledAt(chapter.id)
  return settledOrdinal === null ? null : Math.max(settledOrdinal, afterOffers)
}

function fixOutcome(overview: Overview, run: SimulatedSoFar, worksAtMs: number): number | null {
  const { trace } = run
  if (run.at <= worksAtMs + WAIT_FOR_INSTANCES_MS) return null
  const gain = lastGainOfFix(run, worksAtMs)
  if (!gain) return trace.ordinalAt(worksAtMs)
  // The master knows of the gain first. We pause when the client knows too: when the chapter settles, if soon.
  const { ordinal, atMs } = gain.step
  const chapter = chapterOfWorkload(overview, gain.workload, ordinal)
  const settledOrdinal = chapter ? overview.settledAt(chapter.id) : null
  const deadlineOrdinal = trace.ordinalAt(atMs + WAIT_FOR_INSTANCES_MS)
  const settlesSoon = settledOrdinal !== null && settledOrdinal > ordinal && settledOrdinal <= deadlineOrdinal
  return settlesSoon ? settledOrdinal : trace.ordinalAt(atMs + REPORT_TO_CLIENT_MS)
}

/** The gains of all workloads within a period. */
function instanceGains(run: SimulatedSoFar, fromMs: number, toMs: number) {
  const { events } = historyOf(run)
  const indexAt = (ms: number) => partitionPoint(0, events.length, (k) => (events[k] as HistoryEvent).step.atMs < ms)
  return events
    .slice(indexAt(fromMs), indexAt(toMs))
    .filter((event) => event.kind === 'counts')
    .filter(({ step, workload }) => step.running > (stepAt(workload.counts, step.ordinal - 1)?.running ?? 0))
}

/** Finds the gain nearest to `worksAtMs`, and follows its workload until that has all instances, or as many as it gets. */
function lastGainOfFix(run: SimulatedSoFar, worksAtMs: number) {
  const gains = instanceGains(run, worksAtMs - LAUNCH_SLACK_MS, worksAtMs + WAIT_FOR_INSTANCES_MS)
  const nearest = least(gains, ({ step }) => Math.abs(step.atMs - worksAtMs))
  if (!nearest || nearest.step.atMs > worksAtMs + LAUNCH_SLACK_MS) return undefined
  const ofWorkload = gains.slice(gains.indexOf(nearest)).filter(({ workload }) => workload === nearest.workload)
  return ofWorkload.find(({ step }) => step.running >= step.wanted) ?? ofWorkload.at(-1)
}

/** The newest chapter about a workload, or about its whole framework. */
function chapterOfWorkload(overview: Overview, { framework, id }: Workload, ordinal: number) {
  const chapters = overview.chaptersAt(ordinal)
  return chapters.findLast(({ owner }) => owner?.framework === framework && (owner.app === null || owner.app === id))
}

function firstChapterFrom(overview: Overview, { trace }: SimulatedSoFar, atMs: number) {
  return overview.chaptersAt(trace.count - 1).find(({ fromMs }) => fromMs >= atMs)
}

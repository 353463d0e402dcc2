/**
 * Finds why a scheduler declined an offer. All views use this module, so that they give the same reason. A demand is
 * what one instance needs. A misfit (type `NoMatch`) is a need that an offer does not meet, such as too few CPUs.
 * Marathon records its own reasons while it matches an offer. Those of other schedulers are computed here.
 */
import { getOrAdd } from '#base/collections.ts'
import { once } from '#base/once.ts'
import { partitionPoint } from '#base/search.ts'
import { resourcesOf } from '#model/resources.ts'
import { initialCount } from '#model/scenario/arrivals.ts'
import type { BatchSpec, FrameworkSpec } from '#model/scenario/types.ts'
import { type DeclinePoint, declinesSeries, type NoMatch, type WaitingApp } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { historyOf } from '#facts/history/history.ts'
import { IN_FLIGHT_MS, stepAt } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import { frameworkOf } from '#facts/records/cargo.ts'
import { type AnsweredOffer as DeclinedOffer, answeredOffers } from '#facts/records/offers.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { appsAt } from '#facts/trace/seriesIndex.ts'
import { type Demand, demandOfTask, misfitsOf } from '#model/demand.ts'
import { momentOfRecord, type TraceMoment } from '#facts/trace/moment.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import { summarizeBatchTasks } from '#facts/why/batchTasks.ts'
import type { Diagnosis } from '#facts/why/explain.ts'
import { diagnoseAtDecline, mainMisfit } from '#facts/why/mainMisfit.ts'
import { demandOfProcess } from '#facts/why/processDemand.ts'

/** `subject`: the app or task that did not fit, or whose launch is delayed. */
export type DeclineReason =
  | (NoMatch & {
      readonly kind: 'misfit'
      readonly subject: string
      /** Set if the offer does not suit an instance that was queued before the app was updated. */
      readonly isOldVersion?: true
    })
  | { readonly kind: 'backoff'; readonly subject: string }
  /** Nothing waits for an offer. */
  | { readonly kind: 'idle' }

/** The app or job that a view asks about. `demand`: what its next instance needs; null if all are placed. */
interface Candidate {
  readonly id: string
  readonly demand: Demand | null
}

/** One reason for each waiting app or job. Empty if the trace shows none, as for a decline that the user chose. */
type ReasonsFinder = (offer: DeclinedOffer) => readonly DeclineReason[]

const IDLE: readonly DeclineReason[] = [{ kind: 'idle' }]
const NO_PLACEMENT_INFO = {
  site: { hostname: '', attributes: {}, region: null, zone: null },
  placed: [],
  mastersRegion: null,
}
/** A batch framework with more tasks gets no reason, because finding it reads all its tasks. */
const MAX_BATCH_TASKS = 2000

/** The reasons for each offer that the calls `declines` return. */
export function reasonsOfDeclines(
  run: RunIndex,
  declines: readonly number[],
): readonly (DeclinedOffer & { readonly reasons: readonly DeclineReason[] })[] {
  const finders = new Map<number, ReasonsFinder>()
  return declines.flatMap((sent) => {
    const offers = answeredOffers(run, sent)
    // BCS returns the pieces of an agent together, to be offered them as one. Their sizes are not the reason.
    if (new Set(offers.map(({ agent }) => agent)).size < offers.length)
      return offers.map((offer) => ({ ...offer, reasons: [] }))
    const moment = momentOfRecord(run, sent)
    const reasonsOf = getOrAdd(finders, moment.at, () => reasonsFinder(moment, frameworkOf(run, sent) ?? ''))
    return offers.map((offer) => ({ ...offer, reasons: reasonsOf(offer) }))
  })
}

/** For a view with space for one reason: that of the app that it is about, or else the first misfit. */
export function mainReason(reasons: readonly DeclineReason[], app?: string | null): DeclineReason | null {
  const own = reasons.find((reason) => reason.kind !== 'idle' && reason.subject === app)
  return own ?? reasons.find(({ kind }) => kind === 'misfit') ?? reasons[0] ?? null
}

/** Finds the main reason for each offer that a framework declines at a moment. */
export function declineReasonFinder(moment: TraceMoment, framework: string, candidate?: Candidate) {
  const reasonsOf = reasonsFinder(moment, framework, candidate)
  return (offer: DeclinedOffer): DeclineReason | null => mainReason(reasonsOf(offer), candidate?.id)
}

function reasonsFinder(moment: TraceMoment, framework: string, candidate?: Candidate): ReasonsFinder {
  const spec = moment.scenario.frameworks.find(({ id }) => id === framework)
  if (spec?.kind === 'marathon') return finderForMarathon(moment, framework)
  const waiting = candidate?.demand ? [candidate] : waitingWork(moment, spec)
  if (!waiting) return () => (candidate ? IDLE : [])
  const checks = waiting.flatMap(({ id, demand }) => (demand ? [{ id, misfitOf: makeResourceCheck(demand) }] : []))
  if (checks.length === 0) return () => IDLE
  return (offer) =>
    checks.flatMap(({ id, misfitOf }): DeclineReason[] => {
      const misfit = misfitOf(offer)
      return misfit ? [{ ...misfit, kind: 'misfit', subject: id }] : []
    })
}

/** For each of Marathon's logs of declines, each offer's point, which is decoded when it is first read. */
const declinesByOffer = memoizePerTrace(() => new Map<Series, Map<string, () => DeclinePoint>>())

/** Null unless the framework is a Marathon that had a waiting app when it declined the offer. */
export function recordedDecline(trace: TraceStore, framework: string, offer: string): DeclinePoint | null {
  const series = trace.series.get(declinesSeries(framework))
  if (!series) return null
  const points = getOrAdd(declinesByOffer(trace), series, () => new Map<string, () => DeclinePoint>())
  for (let i = points.size; i < series.points.length; i += 1) {
    const decode = once(() => trace.pointBody(series, i) as DeclinePoint)
    points.set(trace.pointMember(series, i, 'offer') ?? '', decode)
  }
  return points.get(offer)?.() ?? null
}

function finderForMarathon(moment: TraceMoment, framework: string): ReasonsFinder {
  const diagnoses = new Map<string, Diagnosis>()
  const reasonOf = ({ id: subject, reasons = [], isOldVersion, isDelayed }: WaitingApp): DeclineReason[] => {
    if (isDelayed) return [{ kind: 'backoff', subject }]
    const diagnosis = () => getOrAdd(diagnoses, subject, () => diagnoseAtDecline(moment, subject))
    const misfit = reasons.length > 1 ? mainMisfit(reasons, diagnosis()) : reasons[0]
    return misfit ? [{ ...misfit, kind: 'misfit', subject, ...(isOldVersion && { isOldVersion }) }] : []
  }
  return (offer) => recordedDecline(moment.trace, framework, offer.id)?.apps.flatMap(reasonOf) ?? IDLE
}

/** The jobs or BCS processes that need an offer. Null if the trace does not show them. */
function waitingWork(moment: TraceMoment, spec: FrameworkSpec | undefined): readonly Candidate[] | null {
  if (spec?.kind === 'batch') {
    if (spec.tasks.reduce((sum, job) => sum + initialCount(job), 0) > MAX_BATCH_TASKS) return null
    return waitingJobs(moment, spec).map(({ task, count }) => ({ id: task.id, demand: demandOfTask(task, count) }))
  }
  const queued = appsAt(moment.trace, moment.ordinal)
    .filter(({ framework, point }) => framework === spec?.id && point.queued > 0)
    .map(({ framework, point: { id } }) => ({ id, demand: demandOfProcess(moment, framework, id) }))
  return queued.length > 0 ? queued : null
}

/** The jobs for which a batch scheduler needs an offer. It needs none for tasks whose ACCEPT is still under way. */
export function waitingJobs(moment: TraceMoment, spec: BatchSpec) {
  const { trace, ordinal, at } = moment
  const history = historyOf(moment)
  return summarizeBatchTasks(moment, spec).missing.filter(({ task: job, count }) => {
    const accepted = history.workload(job.id, spec.id)?.acceptedTasks ?? []
    const countUntil = (last: number): number =>
      partitionPoint(0, accepted.length, (index) => (accepted[index] as Task).acceptOrdinal <= last)
    const recent = accepted.slice(countUntil(trace.ordinalAt(at - IN_FLIGHT_MS)), countUntil(ordinal))
    return count > recent.filter(({ steps }) => !stepAt(steps, ordinal)).length
  })
}

/** Checks only an offer's resources. Most agents of a large cluster offer the same, so the answers are cached. */
function makeResourceCheck(demand: Demand): (offer: DeclinedOffer) => NoMatch | undefined {
  const cache = new Map<string, NoMatch | undefined>()
  const withoutPlacementRules = { ...demand, constraints: [], staysInRegion: false }
  return ({ resources }) => {
    if (!cache.has(resources)) {
      const [first] = misfitsOf(withoutPlacementRules, resourcesOf(resources), NO_PLACEMENT_INFO)
      cache.set(resources, first as NoMatch | undefined)
    }
    return cache.get(resources)
  }
}

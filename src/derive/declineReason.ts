/**
 * Finds why a scheduler declined an offer. All views use this module, so that they give the same reason. A demand is
 * what one instance needs. A misfit (type `NoMatch`) is a need that an offer does not meet, such as too few CPUs.
 * An `AppPoint` is the snapshot that Marathon has recorded of an app at one point in time.
 */
import { getOrAdd } from '#base/collections.ts'
import { once } from '#base/once.ts'
import { partitionPoint } from '#base/search.ts'
import { resourcesOf } from '#model/resources.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import { initialCount } from '#model/scenario/arrivals.ts'
import type { BatchSpec, MarathonSpec } from '#model/scenario/types.ts'
import { insufficientResource } from '#model/shortages.ts'
import type { AppPoint, NoMatch } from '#model/trace/series.ts'
import { historyOf } from './history/history.ts'
import { IN_FLIGHT_MS, stepAt } from './history/steps.ts'
import type { Task } from './history/types.ts'
import { offersDeclinedBeforeLaunch } from './records/matchingOrder.ts'
import { frameworkOf } from './records/cargo.ts'
import { type AnsweredOffer as DeclinedOffer, answeredOffers } from './records/offers.ts'
import type { RunIndex } from './records/runIndex.ts'
import { appAt, appsAt } from './trace/seriesIndex.ts'
import { type Demand, demandOfApp, demandOfTask, misfitsOf } from '#model/demand.ts'
import type { TraceMoment } from './trace/moment.ts'
import { agentsStartedBy, siteOf, sitesOfAgents } from './why/agentSnapshots.ts'
import { summarizeBatchTasks } from './why/batchTasks.ts'
import { diagnoseAtDecline, mainMisfit } from './why/mainMisfit.ts'
import { demandOfProcess } from './why/processDemand.ts'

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

/** Null if the trace does not show the reason, as for an outside scheduler or a decline that the user chose. */
type ReasonFinder = (offer: DeclinedOffer) => DeclineReason | null

const ALWAYS_IDLE: ReasonFinder = () => ({ kind: 'idle' })
const ALWAYS_UNKNOWN: ReasonFinder = () => null
const NO_PLACEMENT_INFO = {
  site: { hostname: '', attributes: {}, region: null, zone: null },
  placed: [],
  mastersRegion: null,
}
const MILLI_PER_UNIT = 1000
/** A batch framework with more tasks gets no reason, because finding it reads all its tasks. */
const MAX_BATCH_TASKS = 2000

/** The reason for each offer that the calls `declines` return: for `app`, or else for whatever is waiting. */
export function reasonsOfDeclines(
  run: RunIndex,
  declines: readonly number[],
  app: string | null,
): readonly (DeclinedOffer & { readonly reason: DeclineReason | null })[] {
  const finders = new Map<number, ReasonFinder>()
  return declines.flatMap((sent) => {
    const offers = answeredOffers(run, sent)
    // BCS returns the pieces of an agent together, to be offered them as one. Their sizes are not the reason.
    if (new Set(offers.map(({ agent }) => agent)).size < offers.length)
      return offers.map((offer) => ({ ...offer, reason: null }))
    const moment = { trace: run.trace, scenario: run.scenario, ordinal: sent, at: run.timeOf(sent) }
    const framework = frameworkOf(run, sent) ?? ''
    const reasonOf = getOrAdd(finders, moment.at, () =>
      declineReasonFinder(moment, framework, candidateOf(moment, framework, app)),
    )
    return offers.map((offer) => ({ ...offer, reason: reasonOf(offer) }))
  })
}

/** The app to judge offers by. Marathon and a batch framework know what they wait for; BCS has to be told. */
function candidateOf(moment: TraceMoment, framework: string, app: string | null): Candidate | undefined {
  const { trace, scenario, ordinal } = moment
  if (scenario.frameworks.find(({ id }) => id === framework)?.kind !== 'bcs')
    return app === null ? undefined : { id: app, demand: null }
  const waiting = appsAt(trace, ordinal).filter((one) => one.framework === framework && one.point.queued > 0)
  const id = (waiting.find(({ point }) => point.id === app) ?? waiting[0])?.point.id
  return id === undefined ? undefined : { id, demand: demandOfProcess(moment, framework, id) }
}

/** Finds why a framework declines offers at a moment; without `candidate`, for whatever it has waiting. */
export function declineReasonFinder(moment: TraceMoment, framework: string, candidate?: Candidate): ReasonFinder {
  const spec = moment.scenario.frameworks.find(({ id }) => id === framework)
  if (spec?.kind === 'marathon') return finderForMarathon(moment, spec, candidate)
  if (candidate) return finderForCandidate(candidate)
  return spec?.kind === 'batch' ? finderForBatch(moment, spec) : ALWAYS_UNKNOWN
}

/** If several apps wait, the first misfit is the reason. Without any misfit, it is the first other reason. */
function finderForMarathon(moment: TraceMoment, spec: MarathonSpec, candidate?: Candidate): ReasonFinder {
  const { trace, ordinal } = moment
  const candidateApp = candidate && appAt(trace, spec.id, candidate.id, ordinal)
  const apps = candidateApp ? [candidateApp] : appsAt(trace, ordinal).filter((app) => app.framework === spec.id)
  const waiting = apps.filter(({ point }) => waitsForOffer(point)).map(({ point }) => finderForApp(point, spec, moment))
  const placed = apps
    .filter(({ point }) => isJustPlaced(point))
    .map(({ point }) => finderForPlaced(point, spec, moment))
  return (offer) => {
    const reasons = [...waiting, ...placed].flatMap((find) => find(offer) ?? [])
    const idle = waiting.length === 0 ? ({ kind: 'idle' } as const) : null
    return reasons.find(({ kind }) => kind === 'misfit') ?? reasons[0] ?? idle
  }
}

/** For an app whose last instance has just been placed. It has seen only the offers that were matched before that. */
function finderForPlaced(snapshot: AppPoint, spec: MarathonSpec, moment: TraceMoment): ReasonFinder {
  const misfitOf = finderForApp(snapshot, spec, moment)
  let seen: ReadonlySet<string> | undefined
  return (offer) => {
    const misfit = misfitOf(offer)
    if (!misfit) return null
    seen ??= offersDeclinedBeforeLaunch(moment, spec.id, snapshot.id)
    return seen.has(offer.id) ? misfit : null
  }
}

function finderForApp(snapshot: AppPoint, spec: MarathonSpec, moment: TraceMoment): ReasonFinder {
  const { id: subject, offers: unusedOffers = [], tasks, delayUntilMs } = snapshot
  const recordedMisfits = new Map(unusedOffers.map(({ offer, reasons }) => [offer, reasons]))
  const diagnosis = once(() => diagnoseAtDecline(moment, subject))
  const demand = demandOfApp(snapshot.app, spec.flags)
  const firstMisfitOf = makeResourceCheck(demand)
  const constraintFinder = once(() => finderForConstraints(moment, spec, subject))
  const isBackingOff = waitsForOffer(snapshot) && (delayUntilMs ?? 0) > moment.at
  const hasQueuedOldInstance = tasks.some(({ leaves: isOld, condition }) => isOld && condition === 'Scheduled')
  const reasonFor = (offer: DeclinedOffer, misfit: NoMatch): DeclineReason => {
    const isOldVersion = hasQueuedOldInstance && isAboutOlderVersion(misfit, demand, firstMisfitOf(offer))
    return { ...misfit, kind: 'misfit', subject, ...(isOldVersion && { isOldVersion }) }
  }
  return (offer) => {
    // Marathon records its reason only for the newest unused offer of each agent. For others we work it out.
    const misfits = recordedMisfits.get(offer.id) ?? []
    const recorded = misfits.length > 1 ? mainMisfit(misfits, diagnosis()) : misfits[0]
    if (recorded) return reasonFor(offer, recorded)
    if (isBackingOff) return { kind: 'backoff', subject }
    const computed = firstMisfitOf(offer)
    return computed ? reasonFor(offer, computed) : constraintFinder()(offer)
  }
}

function isJustPlaced(snapshot: AppPoint): boolean {
  return !waitsForOffer(snapshot) && snapshot.tasks.some(({ condition }) => condition === 'Provisioned')
}

/** For an offer without a recorded reason: tests the constraints as they stood before this round of offers. */
function finderForConstraints(moment: TraceMoment, spec: MarathonSpec, subject: string): ReasonFinder {
  const { trace, scenario, at } = moment
  const before = appAt(trace, spec.id, subject, trace.ordinalAt(at - 1))?.point
  const demand = before && waitsForOffer(before) && demandOfApp(before.app, spec.flags)
  if (!demand || demand.constraints.length === 0) return ALWAYS_UNKNOWN
  const agents = new Map(agentsStartedBy(moment).map((agent) => [agent.id, agent]))
  const placement = {
    ...NO_PLACEMENT_INFO,
    placed: sitesOfAgents(moment, before.placedOn),
    hosts: hostnamesAt(scenario, at),
  }
  return (offer) => {
    const agent = agents.get(offer.agent)
    const misfits = agent ? misfitsOf(demand, resourcesOf(offer.resources), { ...placement, site: siteOf(agent) }) : []
    const unmet = misfits.find(({ reason }) => reason === 'UnfulfilledConstraint') as NoMatch | undefined
    return unmet ? { ...unmet, kind: 'misfit', subject } : null
  }
}

function finderForBatch(moment: TraceMoment, spec: BatchSpec): ReasonFinder {
  if (spec.tasks.reduce((sum, job) => sum + initialCount(job), 0) > MAX_BATCH_TASKS) return ALWAYS_UNKNOWN
  const [next] = waitingJobs(moment, spec)
  return next ? finderForCandidate({ id: next.task.id, demand: demandOfTask(next.task, next.count) }) : ALWAYS_IDLE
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

function finderForCandidate({ id, demand }: Candidate): ReasonFinder {
  if (!demand) return ALWAYS_IDLE
  const firstMisfitOf = makeResourceCheck(demand)
  return (offer) => {
    const misfit = firstMisfitOf(offer)
    return misfit ? { ...misfit, kind: 'misfit', subject: id } : null
  }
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

/**
 * Marathon does not record which version of an app a misfit is about, so we infer it. "Needs 4 CPUs" is about an older
 * version if the newest needs 2. So is an unaccepted role, unless the newest version has the same misfit.
 */
function isAboutOlderVersion(misfit: NoMatch, newestDemand: Demand, newestMisfit: NoMatch | undefined): boolean {
  if (misfit.reason === 'UnfulfilledRole') return newestMisfit?.reason !== 'UnfulfilledRole'
  const resource = insufficientResource(misfit.reason)
  return resource !== undefined && newestDemand.scalars[resource] / MILLI_PER_UNIT !== Number(misfit.needed)
}

/** `unmatched` counts the queued instances that still lack an offer. A snapshot without it means all of them. */
function waitsForOffer({ queued, unmatched }: AppPoint): boolean {
  return (unmatched ?? queued) > 0
}

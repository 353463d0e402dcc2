/**
 * Finds why a scheduler declined an offer. All views use this module, so that they give the same reason. A demand is
 * what one instance needs; a misfit (`NoMatch` in Marathon) is a check that an offer fails, such as too few CPUs.
 */
import type { Misfit } from '#model/explanation.ts'
import { resourcesOf } from '#model/resources.ts'
import type { BatchSpec, MarathonSpec } from '#model/scenario/types.ts'
import { insufficientResource } from '#model/shortages.ts'
import type { AppPoint, NoMatch } from '#model/trace/series.ts'
import { appAt, appsAt } from './trace/seriesIndex.ts'
import { type Demand, demandOfApp, demandOfTask, misfitsOf } from '#model/demand.ts'
import type { TraceMoment } from './trace/moment.ts'
import { summarizeBatchTasks } from './why/batchTasks.ts'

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

export interface DeclinedOffer {
  readonly id: string
  readonly resources: string
}

/** The workload that a view asks about. `demand`: what its next instance needs; null if all are placed. */
export interface Candidate {
  readonly id: string
  readonly demand: Demand | null
}

/** Null if the trace does not show the reason, as for an outside scheduler or a decline that the user chose. */
type Finder = (offer: DeclinedOffer) => DeclineReason | null

const IDLE: Finder = () => ({ kind: 'idle' })
const UNKNOWN: Finder = () => null
const NO_PLACEMENT_INFO = {
  site: { hostname: '', attributes: {}, region: null, zone: null },
  placed: [],
  mastersRegion: null,
}
const MILLI_PER_UNIT = 1000
/** A larger framework gets no reason, because finding it reads all its tasks. */
const MAX_BATCH_TASKS = 2000

/** The reasons for the offers that a framework declines at a moment; without `candidate`, for whatever it has waiting. */
export function declineReasonFinder(moment: TraceMoment, framework: string, candidate?: Candidate): Finder {
  const spec = moment.scenario.frameworks.find(({ id }) => id === framework)
  if (spec?.kind === 'marathon') return finderForMarathon(moment, spec, candidate)
  if (candidate) return finderByAmounts(candidate)
  return spec?.kind === 'batch' ? finderForBatch(moment, spec) : UNKNOWN
}

function finderForMarathon({ trace, ordinal, at }: TraceMoment, spec: MarathonSpec, candidate?: Candidate): Finder {
  const candidateApp = candidate && appAt(trace, spec.id, candidate.id, ordinal)
  const apps = candidateApp
    ? [candidateApp]
    : appsAt(trace, ordinal).filter((app) => app.framework === spec.id && waitsForOffer(app.point))
  if (apps.length === 0) return IDLE
  const finders = apps.map(({ point }) => finderForApp(point, spec, at))
  return (offer) => {
    const reasons = finders.flatMap((find) => find(offer) ?? [])
    return reasons.find(({ kind }) => kind === 'misfit') ?? reasons[0] ?? null
  }
}

/** Uses the reason that Marathon recorded in its launch queue, or else the first resource that the offer lacks. */
function finderForApp(snapshot: AppPoint, spec: MarathonSpec, atMs: number): Finder {
  const { id: subject, offers = [], tasks, delayUntilMs } = snapshot
  const recorded = new Map(offers.map(({ offer, reasons }) => [offer, reasons[0]]))
  const demand = demandOfApp(snapshot.app, spec.flags)
  const findShortage = shortageFinder(demand)
  const isBackingOff = waitsForOffer(snapshot) && (delayUntilMs ?? 0) > atMs
  // `leaves` marks an outdated or stopping instance, and `Scheduled` one that waits for an offer.
  const hasQueuedOldInstance = tasks.some(({ leaves, condition }) => leaves && condition === 'Scheduled')
  return (offer) => {
    const recordedReason = recorded.get(offer.id)
    if (!recordedReason && isBackingOff) return { kind: 'backoff', subject }
    const misfit = recordedReason ?? findShortage(offer)
    if (!misfit) return waitsForOffer(snapshot) ? null : { kind: 'idle' }
    const isOldVersion = hasQueuedOldInstance && isAboutOlderVersion(misfit, demand, findShortage(offer))
    return { ...misfit, kind: 'misfit', subject, ...(isOldVersion ? { isOldVersion } : {}) }
  }
}

function finderForBatch(moment: TraceMoment, spec: BatchSpec): Finder {
  if (spec.tasks.reduce((sum, { count }) => sum + (count ?? 1), 0) > MAX_BATCH_TASKS) return UNKNOWN
  const [next] = summarizeBatchTasks(moment, spec).missing
  return next ? finderByAmounts({ id: next.task.id, demand: demandOfTask(next.task, next.count) }) : IDLE
}

/** The first resource that an offer lacks. Most agents of a large cluster offer the same, so answers are cached. */
function shortageFinder(demand: Demand): (offer: DeclinedOffer) => NoMatch | undefined {
  const cache = new Map<string, Misfit | undefined>()
  const withoutPlacementRules = { ...demand, constraints: [], staysInRegion: false }
  return ({ resources }) => {
    if (!cache.has(resources))
      cache.set(resources, misfitsOf(withoutPlacementRules, resourcesOf(resources), NO_PLACEMENT_INFO)[0])
    return cache.get(resources) as NoMatch | undefined
  }
}

function finderByAmounts({ id, demand }: Candidate): Finder {
  if (!demand) return IDLE
  const findShortage = shortageFinder(demand)
  return (offer) => {
    const misfit = findShortage(offer)
    return misfit ? { ...misfit, kind: 'misfit', subject: id } : null
  }
}

/** Whether Marathon's reason is about another amount or role than the app's newest version asks for. */
function isAboutOlderVersion({ reason, needed }: NoMatch, demand: Demand, ofNewest: NoMatch | undefined): boolean {
  if (reason === 'UnfulfilledRole') return ofNewest?.reason !== reason
  const resource = insufficientResource(reason)
  return resource !== undefined && demand.scalars[resource] / MILLI_PER_UNIT !== Number(needed)
}

/** Whether the app's snapshot has queued instances that no offer has matched yet. */
function waitsForOffer({ queued, unmatched = queued }: AppPoint): boolean {
  return unmatched > 0
}

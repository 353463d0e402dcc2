/** Finds what a fix costs each app, by comparing the app's service in the fix's trial with that in the waiting trial. */
import {
  isPlannedOutage,
  type Level,
  serviceIn,
  serviceSince,
  serviceSpansOf,
  summarize,
} from '#facts/history/service.ts'
import { workloadOwner } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { appKeys } from '#facts/trace/appName.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Harm, Price } from '#model/fixes.ts'
import { affectedOwners, type Comparison, type Displaced, isSameOwner, workloadsOf } from './displaced.ts'
import { harmTo, isClearlyLonger, lossIn, type LostService, NO_LOSS, volumesLostAfter } from './harm.ts'
import type { Plan } from './plan.ts'

/** A fix's own actions are over within this time. */
const ACTIONS_MS = 3000

/** The same moment of both trials. */
interface Futures {
  readonly withFix: TraceMoment
  readonly without: TraceMoment
  readonly divergedAtMs: number
  readonly questionMs: number
}

/** The app's service without the fix, from a time or from the question, whichever is earlier. */
function serviceWithout({ without, questionMs }: Futures, app: Workload, fromMs: number, toMs = without.at) {
  return summarize(serviceIn(workloadsOf(without, workloadOwner(app)), Math.min(fromMs, questionMs), toMs))
}

/** A fix that deletes an app takes away instances that the user still wants, even if it submits the app again. */
function lossWithFix({ withFix }: Futures, app: Workload, afterMs: number): LostService {
  const levels: Level[] = []
  for (const level of serviceIn([app], afterMs, withFix.at, withFix.ordinal)) {
    const previous = levels.at(-1) ?? level
    const wanted = level.wanted || previous.wanted
    levels.push({ ...level, wanted, expected: Math.max(level.expected, Math.min(previous.expected, wanted)) })
  }
  return lossIn(app, levels)
}

/** The most instances that the fix stops on purpose, of those that would be serving meanwhile. */
function largestStop(futures: Futures, app: Workload): Price['stops'] {
  const { withFix, divergedAtMs } = futures
  const spans = serviceSpansOf(app, withFix)
  const stops = spans
    .filter(
      ({ fromMs, step }, index) => fromMs >= divergedAtMs && step.instances < (spans[index - 1]?.step.instances ?? 0),
    )
    .filter((span) => isPlannedOutage(span) || span.fromMs <= divergedAtMs + ACTIONS_MS)
    .map(({ fromMs, toMs, step }) => ({ left: step.instances, usual: serviceWithout(futures, app, fromMs, toMs) }))
    .filter(({ left, usual }) => left < Math.min(usual.fewest, usual.wanted))
    .map(({ left, usual }) => ({ count: usual.fewest - left, serving: usual.fewest }))
  return stops.sort((a, b) => b.count - a.count)[0]
}

/** A failure may come at another time in each run, so it counts only if the app never gets as low without the fix. */
function fallsLower(futures: Futures, app: Workload, { service }: LostService): boolean {
  if (!service?.lowest || service.firstFallMs === null) return false
  const { fewest, wanted } = serviceWithout(futures, app, service.firstFallMs)
  return service.lowest.serving < Math.min(fewest, wanted)
}

function isShortForLonger(futures: Futures, app: Workload): boolean {
  const withFix = serviceSince(app, futures.questionMs, futures.withFix)
  const without = serviceWithout(futures, app, futures.questionMs)
  return isClearlyLonger(withFix.downMs, without.downMs) || isClearlyLonger(withFix.shortMs, without.shortMs)
}

/** The subject's outages and pending kills are stated even if the fix only fails to prevent them. */
function costTo(futures: Futures, app: Workload, isSubject: boolean, hasPendingKills = false) {
  const { withFix, without, divergedAtMs, questionMs } = futures
  const stops = largestStop(futures, app)
  // A fix that edits the past replays earlier faults, which are no price of it.
  const sinceFix = lossWithFix(futures, app, divergedAtMs - 1)
  const sinceQuestion = divergedAtMs < questionMs ? lossWithFix(futures, app, questionMs) : sinceFix
  const lower = [sinceFix, sinceQuestion].find((loss) => fallsLower(futures, app, loss))
  const worse = lower ?? (stops ? sinceFix : null)
  const isStatedAnyway = isSubject
    ? hasPendingKills || sinceQuestion.outages.length > 0
    : isShortForLonger(futures, app)
  const [same] = workloadsOf(without, workloadOwner(app))
  const usualVolumes = same && !isSubject ? volumesLostAfter(without, same, questionMs) : 0
  const losesVolume = volumesLostAfter(withFix, app, questionMs) > usualVolumes
  const harm = harmTo(withFix, app, worse ?? (isStatedAnyway ? sinceQuestion : NO_LOSS), losesVolume)
  const leftByStop = stops ? stops.serving - stops.count : Infinity
  return { harm, stops, leftByStop, fewest: Math.min(lower?.fewest?.serving ?? Infinity, leftByStop) }
}

const isHarmed = ({ service, losesVolume, displaced }: Harm): boolean =>
  service !== null || losesVolume || displaced !== undefined

/** The harm to each app, and the keys that sum it up. */
export function lostService(
  { owner, goal }: Plan,
  comparison: Comparison,
  losers: readonly Displaced[],
  hasPendingKills: boolean,
) {
  const { changed, waiting, divergedAtMs } = comparison
  const endMs = Math.min(changed.moment.at, waiting.moment.at)
  const withFix = changed.replay.momentAt(endMs)
  const futures = { withFix, without: waiting.replay.momentAt(endMs), divergedAtMs, questionMs: goal.questionMs }
  const [subject] = owner.app === null ? [] : workloadsOf(withFix, owner)
  const own = subject ? costTo(futures, subject, true, hasPendingKills) : null
  const others = affectedOwners(comparison)
    .filter((one) => one.app !== null && ![owner, ...losers].some((known) => isSameOwner(known, one)))
    .flatMap((one) => workloadsOf(withFix, one))
    .map((app) => costTo(futures, app, false).harm)
  const displaced: Harm[] = []
  for (const { app, framework, ...counts } of losers) {
    if (app === null) continue
    // An app that a later action submits is not in this run.
    const [known] = workloadsOf(withFix, { app, framework })
    const none = { ...appKeys(withFix.scenario, framework, app), ...NO_LOSS, losesVolume: false }
    displaced.push({ ...(known ? costTo(futures, known, false).harm : none), displaced: counts })
  }
  const harms = [...(own ? [own.harm] : []), ...displaced, ...others].filter(isHarmed)
  const degrades = others.filter(({ service }) => service).map(({ app }) => app)
  if (own && own.fewest > 0 && own.fewest < own.leftByStop) degrades.push(own.harm.app)
  return {
    ...(harms.length > 0 && { harms }),
    outageMs: own?.fewest === 0 ? (own.harm.service?.downMs ?? 0) : 0,
    ...(own?.stops && { stops: own.stops }),
    ...(degrades.length > 0 && { degrades: degrades.sort() }),
  }
}

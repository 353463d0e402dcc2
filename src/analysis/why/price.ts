/** What a fix costs the app that it helps: an outage, a safeguard, or instances that are still missing. */
import { historyOf } from '#derive/history/history.ts'
import { isPlannedOutage, periodsOf, serviceIn, summarize } from '#derive/history/service.ts'
import { stepAt } from '#derive/history/steps.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { appsAt } from '#derive/trace/seriesIndex.ts'
import { diagnose, pendingWorkloadOf } from '#derive/why/explain.ts'
import type { Why } from '#model/explanation.ts'
import type { Fix, FixKind, FixLabel, Price, RemovedSetting, Safeguard } from '#model/fixes.ts'
import { DOCKER_ONLY_SETTINGS } from '#model/marathon/dockerOnly.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { MAX_EVENTS_PER_RUN } from './budget.ts'
import type { Plan } from './plan.ts'
import type { Trial } from './trial.ts'

const SAFEGUARD_BY_KIND: Readonly<Partial<Record<FixKind, Safeguard>>> = {
  dropHealthChecks: 'healthCheck',
  dropHealthChecksAndAdd: 'healthCheck',
  dropReadiness: 'readinessCheck',
  dropReadinessAndAdd: 'readinessCheck',
  noBackoff: 'backoff',
  ignoreMaintenance: 'maintenance',
  shorterShutdown: 'shutdown',
  replaceAtOnce: 'unreachableStrategy',
  lowerGuarantee: 'guarantee',
}

function safeguardOf({ does, facts }: FixLabel): Safeguard | undefined {
  if (facts['loses'] === 'volumes') return 'volumes'
  if (does === 'dropConstraint' && /^\S+ (?:UNIQUE|GROUP_?BY|MAX_?PER)\b/i.test(String(facts['constraint'])))
    return 'spread'
  return SAFEGUARD_BY_KIND[does]
}

function removedSettingOf(label: FixLabel): RemovedSetting | readonly RemovedSetting[] | undefined {
  const { does, facts } = label
  if (does === 'correctValue') return DOCKER_ONLY_SETTINGS.filter((key) => String(facts['loses']).includes(key))
  if (safeguardOf(label)) return undefined
  if (does === 'anyPort') return 'fixedPort'
  return does === 'dropConstraint' || does === 'anyRole' || does === 'dropOfferConstraints' ? 'placement' : undefined
}

const NO_ROOM: ReadonlySet<Why | null> = new Set([...NO_MATCH_REASONS, 'QuotaLimit', 'Headroom', 'OtherRole'])

/** A large cluster is too slow to run on, so only the instances count that have no room right after the launch. */
function instancesWithoutRoom({ goal }: Plan, { moment }: Trial): number {
  const workload = pendingWorkloadOf(moment, goal.subject)
  if (!workload || workload.awaitingOfferCount === 0 || workload.runningOld > 0) return 0
  return NO_ROOM.has(diagnose(moment, goal.subject).why) ? workload.awaitingOfferCount : 0
}

/** Runs on until all instances serve, or none has come for as long as the first one was given. 0 if that is unknown. */
function* instancesStillMissing({ goal }: Plan, changed: Trial): Generator<void, number> {
  const patienceMs = goal.deadlineMs - goal.questionMs
  let fewest = Infinity
  let giveUpAtMs = Infinity
  while (changed.replay.events <= MAX_EVENTS_PER_RUN) {
    const { moment } = changed
    const { wanted = 0, serving = 0 } = pendingWorkloadOf(moment, goal.subject) ?? {}
    if (serving >= wanted) return 0
    if (wanted - serving < fewest) {
      fewest = wanted - serving
      giveUpAtMs = moment.at + patienceMs
    }
    if (moment.at >= giveUpAtMs) return fewest
    yield* changed.runUntil(moment.at + goal.stepMs)
  }
  return 0
}

/** The length of the longest outage that only the changed run has, and that no failure began; 0 if there is none. */
function addedOutageMs(changed: TraceMoment, unchanged: TraceMoment, framework: string, app: string): number {
  const workload = historyOf(changed).workload(app, framework)
  if (!workload) return 0
  // A workload that is deleted and submitted again is expected to be down, but that is the fix's price all the same.
  const outages = periodsOf(workload, changed, ({ serving }) => serving === 0).filter(
    (one) => !one.open && isPlannedOutage(one),
  )
  const original = outages.length > 0 && historyOf(unchanged).workload(app, framework)
  if (!original) return 0
  const added = outages.filter(({ fromMs, toMs }) => summarize(serviceIn([original], fromMs, toMs)).fewest > 0)
  return Math.max(0, ...added.map(({ fromMs, toMs }) => toMs - fromMs))
}

/** A fix's own actions are over within this time. */
const ACTIONS_MS = 3000

/** The deepest fall below the instances that serve at the question, if the fix causes it. */
function stoppedInstances(
  { problem }: Plan,
  changed: TraceMoment,
  unchanged: TraceMoment,
  app: string,
): Pick<Price, 'stops'> {
  const {
    moment,
    workload: { framework, wanted },
  } = problem
  const [withFix, original] = [changed, unchanged].map((run) => historyOf(run).workload(app, framework))
  if (!withFix || !original) return {}
  const fewestIn = (fromMs: number, toMs: number): number => summarize(serviceIn([original], fromMs, toMs)).fewest
  const before = Math.min(wanted, fewestIn(moment.at, moment.at))
  const [stops] = periodsOf(withFix, changed, ({ serving }) => serving < before)
    .filter((fall) => isPlannedOutage(fall) || (fall.fromMs >= moment.at && fall.fromMs <= moment.at + ACTIONS_MS))
    .map(({ fromMs, toMs, fewest }) => {
      const serving = Math.min(before, fewestIn(fromMs, toMs))
      return { count: serving - fewest, serving }
    })
    .sort((a, b) => b.count - a.count)
  return stops && stops.count > 0 ? { stops } : {}
}

/** Cancelling a deployment restores all of its apps to what they were before. */
function otherAppsOfRollback({ problem: { moment, workload } }: Plan, parts: readonly FixLabel[]) {
  const named = parts.find(({ does }) => does === 'cancelUpgrade')?.facts['app']
  if (typeof named !== 'string') return {}
  const apps = appsAt(moment.trace, moment.ordinal).flatMap(({ framework, point }) =>
    framework === workload.framework ? point : [],
  )
  const deployment = apps.find(({ id }) => id === named)?.deployments[0] ?? ''
  const others = apps.flatMap(({ id, deployments }) => (id !== named && deployments.includes(deployment) ? id : []))
  const versionOf = (id: string) =>
    stepAt(historyOf(moment).workload(id, workload.framework)?.versions ?? [], moment.ordinal)
  const deletes = others.filter(
    (id) => versionOf(id)?.cause === 'created' && versionOf(id)?.atMs === versionOf(named)?.atMs,
  )
  const reverts = others.filter((id) => !deletes.includes(id))
  return { ...(reverts.length > 0 && { reverts }), ...(deletes.length > 0 && { deletes }) }
}

/** Both trials must be without the scenario's later actions, whose effects are not the fix's. */
export function* priceOf(plan: Plan, label: FixLabel, changed: Trial, unchanged: Trial): Generator<void, Price> {
  const { subject, workload } = plan.goal
  const parts = [label, ...(label.also ?? [])]
  const safeguards = [...new Set(parts.flatMap((part) => safeguardOf(part) ?? []))]
  const removes = [...new Set(parts.flatMap((part) => removedSettingOf(part) ?? []))]
  const losses = { safeguards, ...(removes.length > 0 && { removes }), ...otherAppsOfRollback(plan, parts) }
  // A batch framework has no service, and its queue is meant to be worked off bit by bit.
  if (!('app' in subject)) return { outageMs: 0, ...losses, missing: 0 }
  const missing = plan.budget.fromMoment
    ? instancesWithoutRoom(plan, changed)
    : yield* instancesStillMissing(plan, changed)
  const isInService = workload.serving + workload.runningOld > 0
  const outageMs = isInService ? addedOutageMs(changed.moment, unchanged.moment, workload.framework, subject.app) : 0
  return { outageMs, ...stoppedInstances(plan, changed.moment, unchanged.moment, subject.app), ...losses, missing }
}

/** The harms of a fix, the gravest kind first. Nobody misses the tasks of an abandoned framework. */
function harmsOf({ does, displaces, displacesTasksOf, price }: Fix): readonly number[] {
  const displacesBatchTasks = displacesTasksOf.length > 0 && does !== 'removeAbandoned'
  const losesData = price.safeguards.includes('volumes')
  return [
    losesData,
    displaces.length > 0,
    price.outageMs > 0,
    price.stops !== undefined && price.stops.count > price.stops.serving / 2,
    displacesBatchTasks,
    price.safeguards.length,
    price.missing,
  ].map(Number)
}

export const isHarmless = (fix: Fix): boolean => harmsOf(fix).every((harm) => harm === 0)

/** Sorts the milder fix first. */
export function compareHarm(a: Fix, b: Fix): number {
  const harmsOfB = harmsOf(b)
  const differences = harmsOf(a).map((harm, index) => harm - (harmsOfB[index] ?? 0))
  return differences.find((difference) => difference !== 0) ?? 0
}

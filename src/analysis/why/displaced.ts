/**
 * Finds the side effects of a fix: a change to the scenario that should end an app's wait. We compare two simulated
 * runs (`Trial`s), one `changed` by the fix and one `unchanged`. An owner of tasks, which is an app or a batch
 * framework, is displaced if it lastingly has fewer tasks with the fix than without it.
 */
import { getOrAdd } from '#base/collections.ts'
import { taskPoint } from '#derive/trace/seriesIndex.ts'
import type { Fix } from '#model/fixes.ts'
import { appOfId, ownerOfTaskId } from '#model/taskOwner.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Trial } from './trial.ts'

/**
 * The runs are compared at these offsets, and an app is displaced only if it has fewer instances every time. That rules
 * out an app that is merely late or keeps restarting. The last offset outlasts Marathon's decline filter of 120 s.
 */
const CONFIRM_AFTER_MS = [0, 5000, 20_000, 60_000, 130_000]
const OFFER_ROUND_MS = 1000
const PLACED: ReadonlySet<string> = new Set(['TASK_STAGING', 'TASK_STARTING', 'TASK_RUNNING'])
/** A batch framework launches each task once, so that one which ran to its end counts too. */
const PLACED_OR_DONE: ReadonlySet<string> = new Set([...PLACED, 'TASK_FINISHED', 'TASK_FAILED'])

export interface Comparison {
  readonly changed: Trial
  readonly unchanged: Trial
  /** The apps or frameworks that the fix is meant to help, by `ownerKey`. */
  readonly helped: readonly string[]
  /** Virtual time from which the runs differ. */
  readonly divergedAtMs: number
  /** Virtual time of the first comparison. */
  readonly atMs: number
  /** Virtual ms by which the runs may be continued to confirm a difference. */
  readonly confirmMs: number
}

export interface SideEffects extends Pick<Fix, 'displaces' | 'displacesTasksOf'> {
  /** Whether the helped app merely wins an offer for which a displaced app of the same scheduler was waiting too. */
  readonly onlyWinsRace: boolean
}

const NO_SIDE_EFFECTS: SideEffects = { displaces: [], displacesTasksOf: [], onlyWinsRace: false }

/** The instances of an app, or the tasks of a batch framework, that got an agent, as the master sees them. */
interface Placements {
  readonly framework: string
  /** Null for a batch framework. */
  readonly app: string | null
  /** Virtual time of the launch, by instance. */
  readonly launchTimes: Map<string, number>
}

/** Key of an app or a batch framework. The prefix separates a framework from an app of the same name. */
export const ownerKey = (framework: string, app: string | null | undefined): string => app ?? `framework:${framework}`

/** Each comparison keeps only those owners that were behind in the previous one too. Yields while it simulates. */
export function* findSideEffects(comparison: Comparison): Generator<void, SideEffects> {
  const { changed, unchanged, helped, divergedAtMs, atMs, confirmMs } = comparison
  const times = CONFIRM_AFTER_MS.filter((ms) => ms <= confirmMs).map((ms) => atMs + ms)
  let displaced: readonly Placements[] = []
  for (const ms of times) {
    yield* changed.runUntil(ms)
    yield* unchanged.runUntil(ms)
    const displacedSoFar = displaced.map(({ framework, app }) => ownerKey(framework, app))
    const suspects = ms === times[0] ? affectedOwners(comparison) : displacedSoFar
    displaced = displacedAt(comparison, suspects, ms)
    if (displaced.length === 0) return NO_SIDE_EFFECTS
  }
  const inChanged = placementsAt(changed.replay.trace, Math.max(...times))
  const helpedPlacements = helped.flatMap((owner) => inChanged.get(owner) ?? [])
  return {
    displaces: displaced.flatMap(({ app }) => app ?? []).sort(),
    displacesTasksOf: displaced.flatMap(({ framework, app }) => (app === null ? [framework] : [])).sort(),
    onlyWinsRace: displaced.some((loser) =>
      helpedPlacements.some((winner) => isRaceBetween(winner, loser, divergedAtMs)),
    ),
  }
}

/** The keys of the other apps and frameworks whose tasks have changed in either run since the runs diverged. */
function affectedOwners({ changed, unchanged, helped, divergedAtMs }: Comparison): readonly string[] {
  const tasks = [changed, unchanged].flatMap(({ replay }) => [...taskSeriesOf(replay.trace, divergedAtMs)])
  return [...new Set(tasks.map(({ owner }) => owner))].filter((owner) => !helped.includes(owner))
}

/** The unchanged run's placements of those suspects that have fewer instances in the changed run at a time. */
function displacedAt({ changed, unchanged }: Comparison, suspects: readonly string[], atMs: number): Placements[] {
  // Most fixes affect nobody else, and then nothing needs to be counted.
  if (suspects.length === 0) return []
  const inChanged = placementsAt(changed.replay.trace, atMs)
  const inUnchanged = placementsAt(unchanged.replay.trace, atMs)
  return suspects.flatMap((owner) => {
    const placements = inUnchanged.get(owner)
    if (!placements) return []
    // A stuck upgrade has surplus instances. If the fix lets it finish, their end is no loss.
    const wanted = placements.app === null ? null : changed.replay.wantedInstances(placements.framework, placements.app)
    const expectedCount = Math.min(placements.launchTimes.size, wanted ?? Infinity)
    return (inChanged.get(owner)?.launchTimes.size ?? 0) < expectedCount ? [placements] : []
  })
}

/**
 * Whether a displaced app (`loser`) was already waiting when a helped app (`winner`) launched: without the fix, it
 * launches in that round of offers or before it. Marathon matches an offer with its waiting apps in random order, so
 * either could have won.
 */
function isRaceBetween(winner: Placements, loser: Placements, divergedAtMs: number): boolean {
  if (loser.app === null || loser.framework !== winner.framework) return false
  const loserLaunchMs = [...loser.launchTimes.values()].reduce((last, ms) => Math.max(last, ms), 0)
  if (loserLaunchMs < divergedAtMs) return false
  return [...winner.launchTimes.values()].some((winnerLaunchMs) => loserLaunchMs <= winnerLaunchMs + OFFER_ROUND_MS)
}

/** The recorded histories, named `task/<framework>/<task id>`, of the tasks that changed at or after a time. */
function* taskSeriesOf(trace: TraceStore, changedFromMs = 0) {
  for (const [name, series] of trace.series) {
    if (!name.startsWith('task/') || (series.timesMs.at(-1) ?? -1) < changedFromMs) continue
    const task = name.slice(name.indexOf('/', 'task/'.length) + 1)
    const parsed = ownerOfTaskId(task) // Null for a batch task.
    const [app, instance] = [parsed && appOfId(task, trace), parsed?.instance ?? task]
    yield { series, app, instance, owner: app ?? ownerKey(taskPoint(trace, series, 0).framework, null) }
  }
}

function placementsAt(trace: TraceStore, atMs: number): ReadonlyMap<string, Placements> {
  const ordinal = trace.ordinalAt(atMs)
  const byOwner = new Map<string, Placements>()
  for (const { series, app, instance, owner } of taskSeriesOf(trace)) {
    const index = trace.pointIndexAt(series, ordinal)
    const point = index < 0 ? null : taskPoint(trace, series, index)
    if (!point || !(app === null ? PLACED_OR_DONE : PLACED).has(point.state)) continue
    const placements = getOrAdd(byOwner, owner, () => ({ framework: point.framework, app, launchTimes: new Map() }))
    placements.launchTimes.set(instance, series.timesMs[0] as number)
  }
  return byOwner
}

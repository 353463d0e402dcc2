/**
 * Finds who fares worse with a fix than with waiting, by the census of both trials. An owner of tasks, which is an app
 * or a batch framework, is displaced if its final service is lower. `fixHarm.ts` compares the rest.
 */
import { pushTo } from '#base/collections.ts'
import { realEndOf } from '#facts/history/census.ts'
import { historyOf } from '#facts/history/history.ts'
import { reallyServes, serviceAt, serviceIn } from '#facts/history/service.ts'
import { stepAt, workloadOwner } from '#facts/history/steps.ts'
import type { Task, Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { Harm } from '#model/fixes.ts'
import { MAX_EVENTS } from './budget.ts'
import type { Plan } from './plan.ts'
import type { Trial } from './trial.ts'

/**
 * The runs are compared at these offsets, and an app is displaced only if it has fewer instances every time. That rules
 * out an app that is merely late or keeps restarting. The last offset outlasts Marathon's decline filter of 120 s.
 */
const CONFIRM_AFTER_MS = [0, 5000, 20_000, 60_000, 130_000]
const OFFER_ROUND_MS = 1000

export interface Comparison {
  readonly changed: Trial
  readonly waiting: Trial
  /** Virtual time from which the runs differ. */
  readonly divergedAtMs: number
}

/** How many of its instances serve with the fix, and without. */
export type Displaced = Owner & NonNullable<Harm['displaced']>

export const isSameOwner = (a: Owner, b: Owner): boolean => a.app === b.app && a.framework === b.framework

export function workloadsOf(
  run: Pick<TraceMoment, 'trace' | 'scenario'>,
  { framework, app }: Owner,
): readonly Workload[] {
  const history = historyOf(run)
  if (app === null) return history.workloads.filter((workload) => workload.framework === framework)
  return [history.workload(app, framework) ?? []].flat()
}

/** Those whose service has changed in either run since the runs diverged. */
export function affectedOwners({ changed, waiting, divergedAtMs }: Comparison): readonly Owner[] {
  const apps = new Map<string, (string | null)[]>()
  for (const workload of [changed, waiting].flatMap(({ replay }) => historyOf(replay).workloads))
    if ((workload.service.at(-1)?.atMs ?? 0) >= divergedAtMs)
      pushTo(apps, workload.framework, workloadOwner(workload).app)
  return [...apps].flatMap(([framework, ids]) => [...new Set(ids)].map((app) => ({ framework, app })))
}

const sumOver = (moment: TraceMoment, owner: Owner, countOf: (workload: Workload) => number): number =>
  workloadsOf(moment, owner).reduce((sum, workload) => sum + countOf(workload), 0)

export const wantedBy = (moment: TraceMoment, owner: Owner): number =>
  sumOver(moment, owner, ({ counts }) => stepAt(counts, moment.ordinal)?.wanted ?? 0)

export const servingOf = (moment: TraceMoment, owner: Owner): number =>
  sumOver(moment, owner, (workload) => serviceAt(workload, moment.ordinal))

function hasRunToItsEnd(moment: TraceMoment, task: Task): boolean {
  const step = stepAt(task.steps, moment.ordinal)
  if (!step) return false
  const end = step.state === 'ended' && step.end.cause !== 'lost' ? step.end.cause : realEndOf(moment, [task])?.end
  return end === 'finished' || end === 'failed'
}

/** Surplus instances are no gain. A batch framework launches each task once, so one that ran to its end counts too. */
function isBehind(withFix: TraceMoment, without: TraceMoment, owner: Owner): boolean {
  if (owner.app !== null)
    return servingOf(withFix, owner) < Math.min(servingOf(without, owner), wantedBy(without, owner))
  const tasksRun = (moment: TraceMoment): number =>
    workloadsOf(moment, owner)
      .flatMap(({ tasks }) => tasks)
      .filter((task) => reallyServes(task, moment.ordinal) || hasRunToItsEnd(moment, task)).length
  return tasksRun(withFix) < tasksRun(without)
}

/** Those of the suspects that are behind at a time, and stay so. */
function* lastinglyBehind(
  { budget }: Plan,
  { changed, waiting }: Comparison,
  suspects: readonly Owner[],
  fromMs: number,
) {
  let behind = suspects.map((owner) => ({ ...owner, serving: 0, otherwise: 0 }))
  for (const afterMs of CONFIRM_AFTER_MS) {
    if (behind.length === 0 || afterMs > budget.horizonMs) break
    const atMs = fromMs + afterMs
    yield* changed.runUntil(atMs)
    yield* waiting.runUntil(atMs)
    const withFix = changed.replay.momentAt(atMs)
    const without = waiting.replay.momentAt(atMs)
    behind = behind
      .filter((owner) => isBehind(withFix, without, owner))
      .map((owner) => ({ ...owner, serving: servingOf(withFix, owner), otherwise: servingOf(without, owner) }))
  }
  return behind
}

/** Compares the runs at `endMs`. An owner that gets more only later if nobody acts is compared again at that time. */
export function* findDisplaced(plan: Plan, comparison: Comparison, endMs: number): Generator<void, Displaced[]> {
  const { goal, budget, owner: subject } = plan
  const { changed, waiting } = comparison
  yield* changed.runUntil(endMs)
  yield* waiting.runUntil(endMs)
  const isAlone = waiting.replay.scenario.frameworks.length === 1 && historyOf(waiting.replay).workloads.length <= 1
  const lastMs = budget.fromMoment || isAlone ? endMs : goal.deadlineMs
  while (waiting.moment.at < lastMs && waiting.replay.events <= MAX_EVENTS)
    yield* waiting.runUntil(waiting.moment.at + goal.stepMs)
  const owners = affectedOwners(comparison).filter((owner) => owner.app === null || !isSameOwner(owner, subject))
  const displaced = yield* lastinglyBehind(plan, comparison, owners, endMs)
  for (const owner of owners.filter((one) => !displaced.some((loser) => isSameOwner(loser, one)))) {
    const serving = servingOf(changed.replay.momentAt(endMs), owner)
    const gain = serviceIn(workloadsOf(waiting.replay, owner), endMs, Math.max(endMs, lastMs)).reduce((most, level) =>
      level.serving > most.serving ? level : most,
    )
    if (gain.serving > serving && gain.fromMs > endMs)
      displaced.push(...(yield* lastinglyBehind(plan, comparison, [owner], gain.fromMs)))
  }
  return displaced
}

function launchTimes({ moment }: Trial, owner: Owner): readonly number[] {
  const tasks = workloadsOf(moment, owner).flatMap((workload) => workload.tasks)
  return tasks.flatMap(({ steps }) => (steps.at(-1)?.state === 'ended' ? [] : (steps[0]?.atMs ?? [])))
}

/**
 * Whether a displaced app (`loser`) was already waiting when a helped app (`winner`) launched: without the fix, it
 * launches in that round of offers or before it. Marathon matches an offer with its waiting apps in random order, so
 * either could have won.
 */
export function isRaceBetween({ changed, waiting, divergedAtMs }: Comparison, winner: Owner, loser: Owner): boolean {
  if (loser.app === null || loser.framework !== winner.framework || loser.app === winner.app) return false
  const loserLaunchMs = launchTimes(waiting, loser).reduce((last, ms) => Math.max(last, ms), 0)
  return (
    loserLaunchMs >= divergedAtMs && launchTimes(changed, winner).some((ms) => loserLaunchMs <= ms + OFFER_ROUND_MS)
  )
}

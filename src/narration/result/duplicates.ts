/**
 * Instances that the master has lost, but that keep running: behind a cut link, or without their agent process.
 * The oldest of these strays are replaced first, so a surplus belongs to them. A stray without a replacement adds none.
 */
import { once } from '#base/once.ts'
import { greatest, max, sort } from 'd3'
import { hostCandidates, orphanCandidates, requestBehind } from '#facts/history/causes.ts'
import { type CensusRow, censusAt } from '#facts/history/census.ts'
import { type Damage, straysOf } from '#facts/history/damage.ts'
import {
  durationOf,
  type Level,
  periodsOf,
  reallyServes,
  serviceAt,
  serviceIn,
  summarize,
} from '#facts/history/service.ts'
import { stepAt } from '#facts/history/steps.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import type { Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { blameOf, type Share, sharesOf } from './attribution.ts'
import { isPartOf } from './change.ts'
import type { Context } from './context.ts'
import type { Blame } from './types.ts'

/** The rows of an app's census that serve although the master has given them up. */
export function servingStrays(now: TraceMoment, app: Workload): readonly CensusRow[] {
  const strays = new Set(straysOf(now, app).flatMap(({ open, task }) => (open && task) || []))
  if (strays.size === 0) return []
  return censusAt(now, app).filter(({ state, tasks }) => state === 'serving' && tasks.some((task) => strays.has(task)))
}

/** The rows that serve on a host which the master cannot reach, whether or not it has given them up. */
export const outOfReach = (now: TraceMoment, app: Workload): readonly CensusRow[] =>
  censusAt(now, app).filter(({ state, reach }) => state === 'serving' && reach !== null)

/** The largest surplus for its size comes first, and then the smaller app: a single instance is often a database. */
function worstFirst<T>(entries: readonly T[], countsOf: (entry: T) => Record<'count' | 'expected', number>): T[] {
  return sort(
    entries,
    (entry) => countsOf(entry).expected / Math.max(1, countsOf(entry).count),
    (entry) => countsOf(entry).expected,
  )
}

/** Those of the apps that have such instances now, the worst first. */
export function appsWithStrays(now: TraceMoment, apps: readonly Workload[]): readonly Workload[] {
  return worstFirst(
    apps.filter((app) => servingStrays(now, app).length > 0),
    (app) => ({ count: serviceAt(app, now.ordinal), expected: stepAt(app.counts, now.ordinal)?.wanted ?? 0 }),
  )
}

/** BCS forgets a task that it replaces, and never stops it. A later fault therefore adds no duplicate. */
function isReplacedByBcs({ trace }: TraceMoment, { task }: Damage, ordinal: number): boolean {
  const app = task?.workload.kind === 'process' && appAt(trace, task.framework, task.app, ordinal)
  return app ? !app.point.tasks.some(({ id }) => id === task.id) : false
}

/** Marking an agent as gone has its instances replaced, so that action answers for the duplicates that follow. */
function attributedStrays({ now, period: { actions, change } }: Context, app: Workload): readonly Damage[] {
  const removals = actions.filter((one) => one.action.do === 'markAgentGone' && isPartOf(change, one))
  return straysOf(now, app).map((stray, index, strays) => {
    if (isReplacedByBcs(now, stray, stray.step.ordinal)) {
      const ofTask = strays.filter(({ task }, k) => task === stray.task && k <= index)
      return { ...stray, candidates: ofTask.flatMap(({ candidates }) => candidates) }
    }
    const removal = removals.find(({ action, atMs }) => action['agent'] === stray.task?.agent && atMs <= stray.toMs)
    if (!removal || isReplacedByBcs(now, stray, removal.ordinal)) return stray
    const surplusUntilMs = periodsOf(app, now, ({ serving, wanted }) => serving > wanted).at(-1)?.toMs ?? 0
    return Math.max(stray.fromMs, surplusUntilMs) >= removal.atMs ? { ...stray, candidates: [removal] } : stray
  })
}

/** Whose an app's present surplus is. It may outlast the return of its agent by a moment. */
export function blameOfSurplus(context: Context, app: Workload): Blame {
  const { now, period } = context
  const serving = attributedStrays(context, app).filter(({ task }) => task && reallyServes(task, now.ordinal))
  const lasting = onePerInstance(serving.filter(({ open }) => open))
  if (lasting.length === 0) {
    const { step, fromMs = now.at } = periodsOf(app, now, (level) => level.serving > level.wanted).at(-1) ?? {}
    // A step without a task is a scale-down.
    const candidates = step?.task === null ? requestBehind(now, step) : orphanCandidates(now, app, now.ordinal)
    if (candidates.length > 0) return blameOf(period, [{ fromMs, candidates }])
    const last = greatest(serving, ({ toMs }) => toMs)
    const cutOff = outOfReach(now, app).map(({ tasks }) => ({
      fromMs,
      candidates: hostCandidates(now, tasks[0], now.ordinal),
    }))
    if (last || cutOff.length > 0) return blameOf(period, last ? [last] : cutOff)
    // Without a candidate, only a request about the app itself explains a surplus.
    return period.change.actions.some(({ workload }) => workload?.history === app) ? {} : { isInherited: true }
  }
  const surplus = serviceAt(app, now.ordinal) - (stepAt(app.counts, now.ordinal)?.wanted ?? 0)
  return blameOf(period, surplus > 0 ? lasting.slice(0, surplus) : lasting)
}

/** A pod has a stray for each of its containers. */
const onePerInstance = (strays: readonly Damage[]): readonly Damage[] => [
  ...new Map(strays.map((stray) => [stray.task?.launch, stray])).values(),
]

function duplicatesOf(now: TraceMoment, app: Workload, { damage: strays, ...blame }: Share, all: readonly Damage[]) {
  const [first] = strays
  if (!first) return null
  const older = all.slice(0, all.indexOf(first)).filter(({ task }) => task && reallyServes(task, first.step.ordinal))
  const ownSurplus = ({ serving, wanted, fromMs }: Level): number =>
    serving - wanted - onePerInstance(older.filter(({ open, toMs }) => open || fromMs < toMs)).length
  const levels = serviceIn([app], first.candidates[0]?.atMs ?? first.fromMs, now.at, now.ordinal)
  const surplus = levels.filter(
    (level) => ownSurplus(level) > 0 && strays.some((one) => one.fromMs < level.toMs && level.fromMs <= one.toMs),
  )
  if (surplus.length === 0) return null
  // A scale-down has a surplus of its own until its kills arrive.
  const lasting = surplus.filter(({ fromMs, toMs }) => toMs - fromMs >= LASTING_MS)
  const { most } = summarize(lasting.length > 0 ? lasting : surplus)
  const highest = surplus.filter(({ serving }) => serving === most)
  const wanted = highest[0]?.wanted ?? 0
  // A duplicate outlasts the return of its agent until it is stopped.
  const isCurrent = surplus.at(-1) === levels.at(-1)
  return {
    app,
    ...blame,
    isOpen: strays.some(({ open, task }) => (open || isCurrent) && task && reallyServes(task, now.ordinal)),
    strayCount: onePerInstance(strays).length,
    count: Math.min(onePerInstance(strays).length, max(highest, ownSurplus) ?? 0),
    measure: { kind: 'surplus' as const, periods: highest, ms: durationOf(highest), count: most, expected: wanted },
  }
}

/** For each of the apps and each share: how its instances ran beside their replacements. The worst come first. */
export function duplicatesIn(context: Context, apps: readonly Workload[]) {
  const { now, period } = context
  const ofApp = (app: Workload) => {
    const surpluses = once(() => periodsOf(app, now, ({ serving, wanted }) => serving > wanted))
    // A duplicate outlasts the return of its agent until it is stopped.
    const strays = attributedStrays(context, app).map((stray) => {
      const surplus = surpluses().find(({ fromMs, toMs }) => fromMs <= stray.toMs && stray.toMs < toMs)
      return { ...stray, toMs: surplus?.toMs ?? stray.toMs }
    })
    return sharesOf(period, strays).flatMap((share) => duplicatesOf(now, app, share, strays) ?? [])
  }
  return worstFirst(apps.flatMap(ofApp), ({ measure }) => measure)
}

/** A value can move an app away from a later fault, or harm another app. A row's notes say so. */
import { launchKey } from '#facts/history/census.ts'
import { refusalsOf } from '#narration/refusals/actionRefusal.ts'
import { appName } from '#facts/trace/appName.ts'
import { starvedTeam } from '#narration/contest/starved.ts'
import { historyOf } from '#facts/history/history.ts'
import { durationOf, type Level, serviceIn, summarize } from '#facts/history/service.ts'
import { isProcessRunning, stepsUntil, workloadsUntil } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Circumstances, Outcome, ServiceTimes, Trial } from '#features/whatIf/model/trial.ts'
import { losesMessage } from '#model/actions/traits.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { extent, greatest, max, min, sum } from 'd3'
import { isTeam, workloadsOf } from '#features/whatIf/facts/subjects.ts'
import { hostHitBy } from './suggestion.ts'

/** Two runs differ by this much just because their offers come at other times. */
const NOISE_MS = 6000

export type Note = Readonly<
  | { kind: 'hit'; agent: string; count: number }
  | { kind: 'lacked'; count: number }
  | { kind: 'earlier'; measure: keyof ServiceTimes; ms: number; ownMs: number }
  | { kind: 'worse'; apps: readonly string[] }
  | { kind: 'starved'; team: string; rival: string }
  | { kind: 'idle'; action: number }
>

/** The most serious first. */
const SERVICE_TIMES = ['downMs', 'shortMs', 'incompleteMs', 'surplusMs'] as const

function serviceTimes(levels: readonly Level[]): ServiceTimes {
  const { downMs, shortMs } = summarize(levels)
  const incompleteMs = durationOf(levels.filter(({ serving, wanted }) => serving < wanted))
  const surplusMs = durationOf(levels.filter(({ serving, wanted }) => wanted > 0 && serving > wanted))
  return { downMs, shortMs, incompleteMs, surplusMs }
}

/** Any outage counts if the other run has none. */
function differs(measure: keyof ServiceTimes, a: number, b: number): boolean {
  const isLoss = measure === 'downMs' || measure === 'shortMs'
  return Math.abs(a - b) > (isLoss && Math.min(a, b) === 0 ? 0 : NOISE_MS)
}

function hasLostNothing({ trace, ordinal }: TraceMoment, action: Action): boolean {
  if (!losesMessage(action)) return false
  for (let i = trace.ordinalAt((action.atMs ?? 0) - 1) + 1; i <= ordinal; i += 1)
    if (trace.typeOf(i) === 'lost' && (action.name ?? trace.nameAt(i)) === trace.nameAt(i)) return false
  return true
}

export function circumstancesAt(
  now: TraceMoment,
  document: ScenarioDocument,
  { target, fromMs }: Trial,
): Circumstances {
  const history = historyOf(now)
  const own = workloadsOf(now, target)
  const lackingAt = (workloads: readonly Workload[], atMs: number): number =>
    sum(serviceIn(workloads, atMs, atMs, now.ordinal), ({ wanted, serving }) => Math.max(0, wanted - serving))
  const hits = stepsUntil(history.actions, now.ordinal).flatMap(({ action, atMs, ordinal }) => {
    const agent = atMs >= fromMs ? hostHitBy(now, action) : null
    if (agent === null) return []
    const held = history
      .tasksOn(agent)
      .filter((task) => own.includes(task.workload) && isProcessRunning(task, ordinal - 1))
    return { agent, instances: new Set(held.map(launchKey)).size }
  })
  const others = workloadsUntil(history, now.ordinal).flatMap((workload) => {
    if (isTeam(workload) || own.includes(workload)) return []
    const times = serviceTimes(serviceIn([workload], fromMs, now.at, now.ordinal))
    return times.incompleteMs + times.surplusMs > 0
      ? { id: appName(now.scenario, workload.framework, workload.id), ...times, lacking: lackingAt([workload], now.at) }
      : []
  })
  const refusals = refusalsOf(now.trace, document)
  const idleActions = (document.actions ?? []).flatMap((action, index) =>
    refusals.has(index) || hasLostNothing(now, action) ? index : [],
  )
  const earlier = serviceTimes(serviceIn(own, 0, fromMs, now.ordinal))
  return { hits, earlier, lackedBefore: lackingAt(own, fromMs - 1), others, starved: starvedTeam(now), idleActions }
}

/** How a row's circumstances differ from those of the run itself. */
export function notesOf(row: Circumstances, own: Circumstances): readonly Note[] {
  const ownOthers = new Map(own.others.map((other) => [other.id, other]))
  const isLonger = (ms: number, before = 0): boolean => ms > (before && before + NOISE_MS)
  const worse = row.others.filter(({ id, downMs, shortMs, lacking }) => {
    const before = ownOthers.get(id)
    if (lacking !== (before?.lacking ?? 0)) return lacking > (before?.lacking ?? 0)
    return isLonger(downMs, before?.downMs) || isLonger(shortMs, before?.shortMs)
  })
  const hit = row.hits.find(({ instances }, index) => instances !== own.hits[index]?.instances)
  const idle = row.idleActions.find((index) => !own.idleActions.includes(index))
  const changed = SERVICE_TIMES.filter((one) => differs(one, row.earlier[one], own.earlier[one]))
  // An app that never starts is never degraded either, so what has got worse comes first.
  const measure = changed.find((one) => row.earlier[one] > own.earlier[one]) ?? changed[0]
  const isStillMissing = measure === 'incompleteMs' && row.lackedBefore > own.lackedBefore
  const notes: readonly (Note | false)[] = [
    measure !== undefined &&
      !isStillMissing && { kind: 'earlier', measure, ms: row.earlier[measure], ownMs: own.earlier[measure] },
    hit !== undefined && { kind: 'hit', agent: hit.agent, count: hit.instances },
    row.lackedBefore > 0 && { kind: 'lacked', count: row.lackedBefore },
    worse.length > 0 && { kind: 'worse', apps: worse.map(({ id }) => id) },
    row.starved !== null && { kind: 'starved', ...row.starved },
    idle !== undefined && { kind: 'idle', action: idle },
  ]
  return notes.filter((note) => note !== false)
}

/** Whether the subject was down and degraded for about equally long in all rows, and for some time. */
export function hasSameLoss(rows: readonly Outcome[]): boolean {
  const isSame = (measure: 'downMs' | 'shortMs'): boolean => {
    const [least = 0, most = 0] = extent(rows, ({ service }) => service[measure])
    return !differs(measure, least, most)
  }
  return isSame('downMs') && isSame('shortMs') && rows.some(({ service }) => service.downMs + service.shortMs > 0)
}

/** The other app whose service differs most between some rows. */
export function mostVariedApp(rows: readonly Circumstances[]): string | undefined {
  const byId = rows.map(({ others }) => new Map(others.map((other) => [other.id, other])))
  const spreadOf = (id: string): number =>
    sum(SERVICE_TIMES, (measure) => {
      const times = byId.map((others) => others.get(id)?.[measure] ?? 0)
      const [least = 0, most = 0] = [min(times), max(times)]
      return differs(measure, least, most) ? most - least : 0
    })
  const app = greatest(new Set(byId.flatMap((others) => [...others.keys()])), spreadOf)
  return app !== undefined && spreadOf(app) > 0 ? app : undefined
}

/** Measures what each app has lost through a result's action, and picks the one that the result is about. */
import { actsOn } from '#model/actions/traits.ts'
import type { LowestService, ServicePeriod } from '#model/service.ts'
import { requestBehind } from '#facts/history/causes.ts'
import { type Damage, lossesOf } from '#facts/history/damage.ts'
import { historyOf } from '#facts/history/history.ts'
import { lostPeriods } from '#facts/history/lostPeriods.ts'
import {
  isShort,
  type Level,
  serviceAt,
  serviceIn,
  serviceOutagesOf,
  serviceSince,
  type ServiceSummary,
  shortfallsOf,
  summarize,
} from '#facts/history/service.ts'
import { failureAt, IN_FLIGHT_MS, isApp, stepAt, tasksUntil, workloadsUntil } from '#facts/history/steps.ts'
import type { ServiceStep, Span, Task, Workload } from '#facts/history/types.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { sharesOf, withSameCause } from './attribution.ts'
import { type Change, momentBefore } from './change.ts'
import type { Period } from './period.ts'
import type { AffectedApp, Blame } from './types.ts'

/** Trouble that lasts comes before trouble that is over. */
const SEVERITIES = ['isDown', 'isShort', 'wasDown', 'wasShort'] as const

/** The figures are those of the levels at which the app was short. */
export interface Impact extends Blame, Pick<ServiceSummary, 'downMs' | 'shortMs' | 'fewestMs'> {
  readonly lowest: LowestService
  readonly periods: readonly ServicePeriod[]
  readonly workload: Workload
  readonly severity: (typeof SEVERITIES)[number]
  /** The losses that the figures cover, and the time of the first one's cause. */
  readonly losses: readonly Omit<Damage, 'step' | 'task'>[]
  readonly fromMs: number
  /** Whether instances are still missing at the cursor. */
  readonly isOpen: boolean
  readonly affected: AffectedApp
}

export const isDestroyed = ({ counts }: Workload, ordinal: number): boolean =>
  (stepAt(counts, ordinal)?.presence ?? 'present') !== 'present'

/** The parts of some periods in which at least one of the losses lasted. Those are in order of their start. */
function during<T extends Pick<Level, 'fromMs' | 'toMs'>>(periods: readonly T[], losses: Impact['losses']) {
  const merged: Impact['losses'][number][] = []
  for (const loss of losses) {
    const last = merged.at(-1)
    if (!last || loss.fromMs > last.toMs) merged.push(loss)
    else merged[merged.length - 1] = { ...last, toMs: Math.max(last.toMs, loss.toMs), open: last.open || loss.open }
  }
  return periods.flatMap((period) =>
    merged.flatMap((loss) => {
      const [fromMs, toMs] = [Math.max(period.fromMs, loss.fromMs), Math.min(period.toMs, loss.toMs)]
      const open = loss.open && toMs === loss.toMs && (!('open' in period) || period.open === true)
      return toMs > fromMs || (open && toMs === fromMs) ? { ...period, fromMs, toMs, open } : []
    }),
  )
}

function impactOn(workload: Workload, now: TraceMoment, losses: Impact['losses']): Impact | null {
  const [last, fromMs] = [stepAt(workload.service, now.ordinal), losses[0]?.candidates[0]?.atMs ?? losses[0]?.fromMs]
  if (!last || fromMs === undefined) return null
  const levels = during(serviceIn([workload], fromMs, now.at, now.ordinal), losses).filter(isShort)
  const { downMs, shortMs, lowest, fewestMs } = summarize(levels)
  if (!lowest) return null
  const isOpen = last.instances < last.expected && losses.some(({ open }) => open)
  const lasting = last.instances === 0 ? 'isDown' : 'isShort'
  const past = downMs > 0 ? 'wasDown' : 'wasShort'
  const [severity, affected] = [isOpen ? lasting : past, { id: workload.id, downMs }] as const
  const periods = lostPeriods(levels, isOpen)
  return { workload, severity, losses, fromMs, isOpen, downMs, shortMs, lowest, periods, fewestMs, affected }
}

/** An app's own and inherited impact as one, if both are over and equally severe. */
export function jointImpact(one: Impact, other: Impact, now: TraceMoment): Impact | null {
  if (one.isOpen || one.severity !== other.severity) return null
  const losses = [...one.losses, ...other.losses].sort((a, b) => a.fromMs - b.fromMs)
  return impactOn(one.workload, now, losses)
}

export const rankOf = ({ severity }: Impact): number => SEVERITIES.indexOf(severity)
const worstFirst = (a: Impact, b: Impact): number =>
  rankOf(a) - rankOf(b) || b.downMs - a.downMs || b.shortMs - a.shortMs

/** The apps that have been short of instances at any time since `fromMs`. Most have had all since before. */
function appsShortSince(now: TraceMoment, fromMs: number): readonly Workload[] {
  return workloadsUntil(historyOf(now), now.ordinal).filter((workload) => {
    const last = stepAt(workload.service, now.ordinal)
    return isApp(workload) && last && (last.atMs >= fromMs || last.instances < last.expected)
  })
}

/** Whatever the cause, the worst first. */
export function impactsSince(now: TraceMoment, fromMs: number): readonly Impact[] {
  return appsShortSince(now, fromMs)
    .flatMap((workload) => impactOn(workload, now, [{ fromMs, toMs: now.at, open: true, candidates: [] }]) ?? [])
    .sort(worstFirst)
}

/** Whether an app's shortfall has lasted only until its scheduler got the request to want fewer instances. */
function endedWithRequest({ workload, shortMs }: Impact, now: TraceMoment, change: Change): boolean {
  const wantedAt = (ordinal: number): number => stepAt(workload.counts, ordinal)?.wanted ?? 0
  return shortMs < IN_FLIGHT_MS && wantedAt(now.ordinal) < wantedAt(change.ordinal - 1)
}

/** One for an app's losses through the change, or whose cause the change has overcome, and one for the others. */
function impactsOn(workload: Workload, now: TraceMoment, period: Period): readonly Impact[] {
  const { change, helped, fromMs } = period
  const losses = lossesOf(now, workload)
  const earlier = helped.includes(workload) ? losses.filter(({ step }) => step.ordinal < change.ordinal) : []
  // A crash loop may be between two losses.
  const isLooping = earlier.length > 0 && keepsFailing(momentBefore(now, change), workload)
  const version = stepAt(workload.versions, now.ordinal)
  const lasting = earlier.filter(({ toMs }) => toMs >= change.atMs)
  const ended = lasting.filter(({ open }) => !open)
  // A rollback that has not worked yet is meant to undo the last version. It does nothing about a fault or an older loss.
  const lastVersion = stepAt(workload.versions, change.ordinal - 1)
  const lastVersionMs = lastVersion?.atMs ?? 0
  const requestMs = requestBehind(now, lastVersion)[0]?.atMs ?? 0
  const undone = lasting.filter(
    ({ candidates, step }) =>
      step.atMs >= lastVersionMs &&
      candidates.every(({ action, atMs }) => atMs >= requestMs && actsOn(action, 'workload', 'request')),
  )
  // A crash loop is not overcome if new instances fail for the same cause, as after a restart.
  const recurs = (loss: Damage): boolean =>
    losses
      .filter((other) => withSameCause([loss])(other) || loss.candidates.some((one) => other.candidates.includes(one)))
      .some(({ task }) => task && task.acceptOrdinal > change.ordinal && task.version === version?.number)
  // Nor is it overcome before the app is back.
  const overcome = isLooping
    ? earlier.slice(-1).filter((loss) => !recurs(loss) && !loss.open && serviceAt(workload, now.ordinal) > 0)
    : ended.length > 0
      ? ended
      : undone
  const affected = { id: workload.id, downMs: serviceSince(workload, fromMs, now).downMs }
  return sharesOf(period, losses, overcome).flatMap(({ damage, ...blame }) => {
    const impact = impactOn(workload, now, damage)
    return impact && (impact.isOpen || !endedWithRequest(impact, now, change)) ? { ...impact, ...blame, affected } : []
  })
}

/** The worst first. Omits destroyed apps, and after a repair the only app of its fault: that was the last headline. */
export function impactsIn(now: TraceMoment, period: Period): readonly Impact[] {
  const impacts = appsShortSince(now, Math.min(period.fromMs, period.fault?.atMs ?? Infinity))
    .flatMap((workload) => (isDestroyed(workload, now.ordinal) ? [] : impactsOn(workload, now, period)))
    .sort(worstFirst)
  const [only, ...more] = impacts.filter(({ isInherited }) => !isInherited)
  const isTold = only && more.length === 0 && period.helped.length === 0 && endedBefore(only, period.change)
  return isTold ? impacts.filter((impact) => impact !== only) : impacts
}

export const endedBefore = ({ losses }: Impact, { atMs }: Change): boolean =>
  losses.every(({ open, toMs }) => !open && toMs <= atMs)

function outagesIn({ workload, losses }: Impact, now: TraceMoment): readonly Span<ServiceStep>[] {
  return during(serviceOutagesOf(workload, now), losses)
}

/** Whether the outages of `impact` are over, and each began with a loss of `other` alone, and lies within its figures. */
export function beganAllOutages(other: Impact, impact: Impact, now: TraceMoment): boolean {
  const others = outagesIn(other, now)
  return outagesIn(impact, now).every(
    ({ open, fromMs, toMs }) =>
      !open &&
      impact.losses.every((loss) => loss.fromMs !== fromMs) &&
      others.some((outage) => outage.fromMs <= fromMs && outage.toMs >= toMs),
  )
}

/** The times that the headline is about: the outages, or else the shortfalls. */
export function gapsOf(impact: Impact, now: TraceMoment): readonly Span<ServiceStep>[] {
  const { workload, severity, losses } = impact
  return severity === 'isDown' || severity === 'wasDown'
    ? outagesIn(impact, now)
    : during(shortfallsOf(workload, now), losses)
}

/** Whether the change has ended an app's trouble. In a crash loop, the tasks that it led to fail too. */
export function isRepaired(impact: Impact, now: TraceMoment, { helped, change, fault }: Period): boolean {
  const { workload, isOpen, downMs, losses } = impact
  const newest = stepAt(workload.versions, now.ordinal)?.number
  const hasFailed = (task: Task) =>
    task.acceptOrdinal > change.ordinal && task.version === newest && failureAt(task, now.ordinal)
  const wentDownAfterRepair = fault && downMs > 0 && losses.every(({ fromMs }) => fromMs > change.atMs)
  if (isOpen || wentDownAfterRepair || !helped.includes(workload)) return false
  return !(keepsFailing(now, workload) && tasksUntil(workload, now.ordinal).some(hasFailed))
}

/** Whether the app has lost or regained an instance through the change, or is its target and down. */
function isNews(
  { workload, losses, isInherited, severity }: Impact,
  now: TraceMoment,
  { change, helped }: Period,
): boolean {
  const isTarget = change.actions.some((chapter) => chapter.workload?.history === workload)
  if (isTarget && stepAt(workload.service, now.ordinal)?.wanted === 0) return false
  if (isInherited) return isTarget && severity === 'isDown'
  return helped.includes(workload) || losses.some(({ fromMs }) => fromMs >= change.atMs)
}

/**
 * The impact for the headline; null if the change has left all of them as they were. A repair of the cluster that has
 * helped one app is judged by the app that is worst off, also if it has done nothing for that one.
 */
export function mainImpact(impacts: readonly Impact[], now: TraceMoment, period: Period): Impact | null {
  const { change, helped } = period
  const allNews = impacts.filter((impact) => isNews(impact, now, period))
  const news = allNews.find(({ isInherited, isOpen }) => !isInherited && isOpen) ?? allNews[0]
  if (!news || !helped.includes(news.workload) || change.actions.some(({ workload }) => workload)) return news ?? null
  const before = momentBefore(now, change)
  return impacts.find((impact) => impact === news || (impact.isOpen && !keepsFailing(before, impact.workload))) ?? news
}

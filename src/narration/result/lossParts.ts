/** The first phase of an outage: from the loss of an instance until the master knows of it. */
import { haveOneCause, lossCandidates } from '#facts/history/causes.ts'
import { lossesOf } from '#facts/history/damage.ts'
import { historyOf } from '#facts/history/history.ts'
import { IN_FLIGHT_MS, outagesOf, stepAt, stepsUntil } from '#facts/history/steps.ts'
import type { ServiceStep, Span, Task, Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Part, PhaseKind } from './phases.ts'

/** So many of an app's lost instances are followed. */
const MAX_LOSSES = 100

/** From the loss of an instance until the master knows of its end. An unhealthy one may recover instead. */
export function lossPart(now: TraceMoment, { task, ordinal, atMs, isTaskUp }: ServiceStep): readonly Part[] {
  if (!task) return []
  const isKnown = ({ state }: Task['steps'][number]): boolean => state === 'ended' || state === 'unreachable'
  const current = stepAt(task.steps, ordinal)
  if (!current || (isKnown(current) && !isTaskUp)) return []
  const known = stepsUntil(task.steps, now.ordinal).find((step) => step.ordinal >= ordinal && isKnown(step))
  const isStopped = current.state !== 'ended' && current.stopping !== null
  let kind: PhaseKind = known ? 'notice' : 'unnoticed'
  if (isStopped) kind = 'stopping'
  if (isTaskUp) kind = 'unhealthy'
  const recovery = stepsUntil(task.workload.service, now.ordinal).find(
    (step) => step.task === task && step.ordinal > ordinal,
  )
  return [{ kind, fromMs: atMs, toMs: Math.min(known?.atMs ?? Infinity, recovery?.atMs ?? Infinity) }]
}

/** A master that is down cannot notice a loss, so that part of the wait is named after its outage. */
export function masterParts(now: TraceMoment, losses: readonly Part[]): readonly Part[] {
  const outages = outagesOf(historyOf(now).component('master'), now).filter(({ state }) => state === 'down')
  const unnoticed = losses.filter(({ kind }) => kind === 'notice' || kind === 'unnoticed')
  return outages.flatMap((outage) =>
    unnoticed.flatMap((loss): Part | [] => {
      const [fromMs, toMs] = [Math.max(loss.fromMs, outage.fromMs), Math.min(loss.toMs, outage.toMs)]
      return fromMs < toMs ? { kind: 'master', fromMs, toMs } : []
    }),
  )
}

function recentLosses(now: TraceMoment, { service }: Workload): readonly ServiceStep[] {
  const losses = stepsUntil(service, now.ordinal).filter(
    ({ instances }, k) => instances < (service[k - 1]?.instances ?? 0),
  )
  return losses.slice(-MAX_LOSSES)
}

/** A gap may also grow, or last, because of another loss than the one that began it. */
export const recentLossParts = (now: TraceMoment, workload: Workload): readonly Part[] =>
  recentLosses(now, workload).flatMap((step) => lossPart(now, step))

/** Whether one cause explains every instance that was missing during some gaps, or dead without the master knowing. */
export function hasOneCause(now: TraceMoment, app: Workload, gaps: readonly Span<ServiceStep>[]): boolean {
  const overlaps = (one: Pick<Part, 'fromMs' | 'toMs'>): boolean =>
    gaps.some(({ fromMs, toMs }) => one.fromMs < toMs && fromMs < one.toMs)
  const isUnnoticed = (part: Part): boolean => part.toMs - part.fromMs > IN_FLIGHT_MS && overlaps(part)
  return haveOneCause([
    ...lossesOf(now, app).flatMap((loss) => (overlaps(loss) ? [loss.candidates] : [])),
    ...recentLosses(now, app).flatMap((step) =>
      step.task && lossPart(now, step).some(isUnnoticed) ? [lossCandidates(now, step.task, step.ordinal)] : [],
    ),
  ])
}

/**
 * If a gap ends before the master notices a loss, its length says nothing about how long the master took. Of the hosts
 * that fail together, the first that the master notices may be enough to end it.
 */
export function withinGap(losses: readonly Part[], { open, toMs }: Span<ServiceStep>): readonly Part[] {
  const isUndetected = (loss: Part): boolean =>
    !open && (loss.kind === 'unnoticed' || (loss.kind === 'notice' && loss.toMs > toMs))
  const noticed = new Set(losses.flatMap((loss) => (loss.kind === 'notice' && !isUndetected(loss) ? loss.fromMs : [])))
  return losses.flatMap((loss): Part | [] => {
    if (!isUndetected(loss)) return loss
    return noticed.has(loss.fromMs) ? [] : { ...loss, kind: 'undetected' }
  })
}

/** Reads from the history what a crash has done to a launch. */
import { censusAt } from '#derive/history/census.ts'
import { isDown, isShort, serviceIn, summarize } from '#derive/history/service.ts'
import { reportTimesOf, sendsHealthUpdates } from '#derive/history/unreported.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { isLateReport, type StepEffect, type StepRow, type StepsQuestion } from '#features/whatIf/model/faultSteps.ts'
import type { TrackStep } from '#features/whatIf/model/trial.ts'
import { MARKS } from './marks.ts'
import { workloadsOf } from './subjects.ts'
import { trackOf } from './track.ts'

/** As for a lost message. */
const ON_TIME_MS = 100

/** `completeMs`: when all instances served for the first time. Each time is Infinity if it has not come. */
export function launchTimesOf(end: TraceMoment, { target, fromMs }: StepsQuestion) {
  const workloads = workloadsOf(end, target)
  const levels = serviceIn(workloads, fromMs, end.at, end.ordinal)
  const wanted = levels.at(-1)?.wanted ?? 0
  const launched = workloads
    .flatMap((workload) => censusAt(end, workload))
    .filter(({ state, tasks }) => state === 'serving' && tasks[0].acceptOrdinal > end.trace.ordinalAt(fromMs - 1))
  const completeMs = levels.find(({ serving }) => serving >= wanted)?.fromMs ?? Infinity
  const hasHealthUpdates = launched.some(({ tasks }) => tasks.some(sendsHealthUpdates))
  return { levels, wanted, completeMs, hasHealthUpdates, ...reportTimesOf(end.trace, launched) }
}

function effectOf(times: ReturnType<typeof launchTimesOf>, fromMs: number, plannedMs: number): StepEffect {
  const { levels, wanted, completeMs, servingMs, reportedMs } = times
  const service = summarize(levels)
  const lasting = (kind: StepEffect['kind'], ms: number, atMs: number): StepEffect =>
    Number.isFinite(ms) ? { kind, amount: ms, atMs } : { kind, amount: null, atMs: Infinity }
  const lateMs = reportedMs - servingMs
  if (service.downMs > 0)
    return lasting('down', service.isDown ? Infinity : service.downMs, levels.findLast(isDown)?.toMs ?? 0)
  // As in a result, a wait lasts until the scheduler sees its end.
  if (completeMs >= plannedMs + ON_TIME_MS)
    return lasting('waits', completeMs + (lateMs < ON_TIME_MS ? Math.max(0, lateMs) : 0) - fromMs, completeMs)
  if (service.shortMs > 0)
    return lasting('degraded', service.isShort ? Infinity : service.shortMs, levels.findLast(isShort)?.toMs ?? 0)
  if (service.most > wanted) return { kind: 'duplicates', amount: service.most - wanted, atMs: Infinity }
  if (lateMs < ON_TIME_MS) return { kind: 'onTime', amount: 0, atMs: Infinity }
  return lasting(times.hasHealthUpdates ? 'lateHealth' : 'late', lateMs, reportedMs)
}

/** Marks the new instances as unreported until `untilMs`. */
function withLateReport(track: readonly TrackStep[], untilMs: number): readonly TrackStep[] {
  const before = track
    .filter(({ atMs }) => atMs < untilMs)
    .map((step) => ({ ...step, unreported: step.serving - (track[0]?.serving ?? 0) }))
  const reported = before.slice(-1).map((step) => ({ ...step, atMs: untilMs, unreported: 0 }))
  return untilMs === Infinity ? before : [...before, ...reported, ...track.slice(before.length)]
}

/** `plannedMs`: when all instances serve without the crash. */
export function stepOutcomeAt(end: TraceMoment, question: StepsQuestion, plannedMs: number) {
  const { target, fromMs } = question
  const times = launchTimesOf(end, question)
  const [effect, track] = [effectOf(times, fromMs, plannedMs), trackOf(end, target, fromMs)]
  return {
    effect,
    track: isLateReport(effect) ? withLateReport(track, effect.atMs) : track,
    marks: MARKS.missedPing(end, fromMs, target),
    wanted: times.wanted,
  } satisfies StepRow['outcome']
}

/** Time without any instance counts alike, whether the app is down or still waiting. */
const RANKS = { onTime: 0, late: 1, lateHealth: 1, duplicates: 2, degraded: 3, waits: 4, down: 4 } as const

export function isWorse(one: StepEffect, other: StepEffect | undefined): boolean {
  const higher = RANKS[one.kind] - RANKS[other?.kind ?? 'onTime']
  return higher > 0 || (higher === 0 && (one.amount ?? Infinity) > (other ? (other.amount ?? Infinity) : 0))
}

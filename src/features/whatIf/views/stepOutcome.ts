/** A row's outcome is the result that it opens. */
import { must } from '#base/assert.ts'
import { serviceIn, summarize } from '#facts/history/service.ts'
import { compareService } from '#facts/history/serviceDifference.ts'
import { hasUnreportedInstance } from '#facts/history/unreported.ts'
import { completeFrom, findResult } from '#views/moment/findResult.ts'
import type { MomentWords } from '#views/moment/moment.ts'
import type { Verdict } from '#narration/result/types.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import type { StepRow } from '#features/whatIf/model/faultSteps.ts'
import type { TrackStep } from '#features/whatIf/model/trial.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { TraceStore } from '#model/trace/store.ts'
import { greatest } from 'd3'
import { runOfStep, type StepsPlan } from './faultSteps.ts'
import { MARKS } from '#features/whatIf/facts/marks.ts'
import { whenSettled } from './rowResult.ts'
import { workloadsOf } from '#features/whatIf/facts/subjects.ts'
import { trackOf } from '#features/whatIf/facts/track.ts'

/** Time without any instance counts alike, whether the app is down or waiting. A crash loop is the app's own fault. */
const RANKS = { none: 0, failing: 1, unreported: 2, duplicates: 3, degraded: 4, waiting: 5, down: 5 } as const

/** Positive if `one` is worse. Trouble that lasts is worse than trouble that is over. */
function compareVerdicts(one: Verdict, other: Verdict): number {
  const sizeOf = ({ count, ms }: Verdict): number => count ?? ms ?? Number.MAX_SAFE_INTEGER
  return RANKS[one.kind] - RANKS[other.kind] || sizeOf(one) - sizeOf(other)
}

/** Positive if `one` is worse. The verdict decides between equal service, because it also covers duplicates and reports. */
export function compareSteps(one: StepOutcome, other: StepOutcome): number {
  const hasLostService = [one, other].every(({ verdict }) => RANKS[verdict.kind] >= RANKS.degraded)
  return (
    (hasLostService ? compareService(one.service, other.service) : 0) || compareVerdicts(one.verdict, other.verdict)
  )
}

/** Marks the new instances as unreported until `untilMs`. */
function withLateReport(track: readonly TrackStep[], untilMs: number): readonly TrackStep[] {
  const before = track
    .filter(({ atMs }) => atMs < untilMs)
    .map((step) => ({ ...step, unreported: step.serving - (track[0]?.serving ?? 0) }))
  const reported = before.slice(-1).map((step) => ({ ...step, atMs: untilMs, unreported: 0 }))
  return untilMs === Infinity ? before : [...before, ...reported, ...track.slice(before.length)]
}

export type StepOutcome = ReturnType<typeof stepOutcomeOf>

export function stepOutcomeOf(plan: StepsPlan, row: StepRow, words: MomentWords) {
  const { target, fromMs, toMs } = plan.question
  const { document, periods } = runOfStep(plan, row)
  const parsed = parseScenario({ ...document, untilMs: toMs })
  const run = { trace: new TraceStore(), scenario: must(parsed.ok ? parsed.value : null, 'the scenario is valid') }
  for (const chunk of row.chunks ?? []) run.trace.append(chunk)
  const end = { ...run, ordinal: run.trace.count - 1, at: toMs }
  const [app] = workloadsOf(end, target)
  const results = periods.map((period) => {
    const found = findResult({ ...run, at: Infinity }, words, period.lastChangeMs, whenSettled(period))
    const { result, now } = found.momentIn({ ...DEFAULT_VIEW, figure: 'overview' })
    return {
      period,
      result,
      atMs: now.at,
      ordinal: now.ordinal,
      verdict: (app && result?.verdictOn(app)) ?? ({ kind: 'waiting' } as Verdict),
    }
  })
  // The result of a repair omits trouble that was over before it.
  const complete = results.filter((one) => one.verdict.ms !== undefined || one === results.at(-1))
  const shown = must(
    greatest(complete.toReversed(), (a, b) => compareVerdicts(a.verdict, b.verdict)),
    'the crash has a result',
  )
  const track = trackOf(end, target, fromMs)
  const service = summarize(serviceIn(app ? [app] : [], fromMs, toMs))
  const wanted = track.at(-1)?.wanted ?? 0
  const servingMs = track.find(({ serving }) => serving >= wanted)?.atMs ?? Infinity
  const isUnreported = shown.verdict.kind === 'unreported'
  // The result of an agent's restart can come before the status updates that the agent has held.
  const awaitsUpdate = app && hasUnreportedInstance(run.trace, app, shown.ordinal)
  const completeMs = awaitsUpdate ? (run.trace.at[completeFrom(app, shown.ordinal)] ?? Infinity) : Infinity
  const lateMs = shown.verdict.ms ?? completeMs - servingMs
  return {
    ...shown,
    ...(isUnreported && Number.isFinite(lateMs) && { verdict: { ...shown.verdict, ms: lateMs } }),
    step: row.step,
    track: isUnreported ? withLateReport(track, Number.isFinite(lateMs) ? servingMs + lateMs : Infinity) : track,
    marks: MARKS.missedPing(end, fromMs, target),
    wanted,
    service,
  }
}

/** Measures a run for one row. */
import { isRollback } from '#facts/history/changes.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceIn, summarize } from '#facts/history/service.ts'
import { stepAt, stepsUntil, workloadsUntil } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { measureUpgrade } from '#facts/history/upgradeMetrics.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'
import type { Outcome, TrackStep, Trial } from '#features/whatIf/model/trial.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import { max, sum } from 'd3'
import { circumstancesAt } from './circumstances.ts'
import { MARKS } from '#features/whatIf/facts/marks.ts'
import { peakInstances } from '#facts/history/peak.ts'
import { placementAt } from './placement.ts'
import { isTeam, workloadsOf } from '#features/whatIf/facts/subjects.ts'
import { trackOf } from '#features/whatIf/facts/track.ts'

/** A picture has no more pixels across. */
const MAX_DRAWN = 1000
/** Work that would need more periods than this is not waited for. */
const MAX_PERIODS_LEFT = 8

/** Keeps the first item, and the last of those that would share a pixel. */
function thinned<T>(items: readonly T[], timeOf: (item: T) => number, lengthMs: number): readonly T[] {
  if (items.length <= MAX_DRAWN) return items
  const pixels = items.map((item) => Math.floor((timeOf(item) * MAX_DRAWN) / lengthMs))
  return items.filter((_, index) => index === 0 || pixels[index] !== pixels[index + 1])
}

type Completion = Pick<Outcome, 'runsAtMs' | 'reportedAtMs' | 'isUnderWay'>

/** An instance that runs for a moment between two crashes does not make an app complete. */
function completionOfApp(now: TraceMoment, { target, fromMs }: Trial, track: readonly TrackStep[]): Completion {
  const isLooping = workloadsOf(now, target).some((app) => keepsFailing(now, app))
  if (isLooping) return { runsAtMs: null, reportedAtMs: null, isUnderWay: false }
  const current = ({ serving, old }: TrackStep): number => serving - old
  const since = (count: (step: TrackStep) => number): number | null => {
    // An app that is stopped on purpose was complete until then.
    const wanted = track.slice(0, track.findLastIndex((step) => step.wanted > 0) + 1)
    return wanted[wanted.findLastIndex((step) => count(step) < Math.max(1, step.wanted)) + 1]?.atMs ?? null
  }
  const last = track.at(-1) as TrackStep
  const earlier = track.filter(({ atMs }) => atMs < (fromMs + now.at) / 2)
  const gained = current(last) - (max(earlier, current) ?? 0)
  const left = last.wanted - current(last)
  return {
    runsAtMs: since(current),
    reportedAtMs: since((step) => current(step) - step.unreported),
    isUnderWay: left > 0 && left <= 2 * gained * MAX_PERIODS_LEFT,
  }
}

/** A job runs once its last task has started. */
function completionOfJobs(now: TraceMoment, { target, fromMs, steadyFromMs, setting }: Trial): Completion {
  const workloads = workloadsOf(now, target)
  const startsOf = (list: typeof workloads) =>
    list
      .flatMap(({ tasks }) => tasks)
      .flatMap(({ processChanges }) => stepsUntil(processChanges, now.ordinal)[0]?.atMs ?? [])
  const starts = startsOf(workloads)
  const left = sum(
    workloads.flatMap(({ counts }) => stepAt(counts, now.ordinal) ?? []),
    ({ wanted, serving }) => Math.max(0, wanted - serving),
  )
  const runsAtMs = left > 0 ? null : (max(starts) ?? null)
  const middleMs = (fromMs + now.at) / 2
  if (SETTINGS[setting].picture === 'track') {
    const gained = starts.filter((ms) => ms > middleMs).length
    return { runsAtMs, reportedAtMs: runsAtMs, isUnderWay: left > 0 && left <= 2 * gained * MAX_PERIODS_LEFT }
  }
  // A split is steady once the teams together no longer grow.
  const teams = workloadsUntil(historyOf(now), now.ordinal).filter(isTeam)
  const mostIn = (toMs: number): number => summarize(serviceIn(teams, fromMs, toMs, now.ordinal)).most
  return { runsAtMs, reportedAtMs: runsAtMs, isUnderWay: steadyFromMs === null && mostIn(now.at) > mostIn(middleMs) }
}

function upgradeOf(now: TraceMoment, workload: Workload, fromMs: number): Outcome['upgrade'] {
  const [first, ...later] = stepsUntil(workload.versions, now.ordinal).filter(
    ({ cause, atMs }) => cause !== 'created' && atMs >= fromMs,
  )
  const upgrade = first && measureUpgrade(workload, fromMs)
  if (!upgrade) return null
  const endMs = fromMs + (upgrade.tookMs ?? Infinity)
  return { tookMs: upgrade.tookMs, isRolledBack: later.some((version) => isRollback(version) && version.atMs <= endMs) }
}

/** Counts from the trial's start to the moment. */
export function outcomeAt(now: TraceMoment, document: ScenarioDocument, trial: Trial): Outcome {
  const { setting, target, fromMs } = trial
  const { marks: markKind, picture, figures } = SETTINGS[setting]
  const workloads = workloadsOf(now, target)
  const track = trackOf(now, target, fromMs)
  const marks = markKind ? MARKS[markKind](now, fromMs, target) : []
  const doubled = track.filter(({ duplicates }) => duplicates > 0)
  return {
    track: thinned(track, ({ atMs }) => atMs, now.at - fromMs),
    marks: thinned(marks, (atMs) => atMs, now.at - fromMs),
    markCount: marks.length,
    service: summarize(serviceIn(workloads, fromMs, now.at, now.ordinal)),
    wanted: track.at(-1)?.wanted ?? 0,
    ...(isTeam(target.workload) ? completionOfJobs(now, trial) : completionOfApp(now, trial, track)),
    duplicates: doubled[0] ? { count: max(doubled, (step) => step.duplicates) ?? 0, fromMs: doubled[0].atMs } : null,
    peak: workloads[0] && figures.includes('peak') ? peakInstances(workloads[0], fromMs, now.ordinal) : null,
    upgrade: workloads[0] ? upgradeOf(now, workloads[0], fromMs) : null,
    placement: picture === 'agents' ? placementAt(now, trial) : null,
    circumstances: circumstancesAt(now, document, trial),
  }
}

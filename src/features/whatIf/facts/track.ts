/** The levels of a subject's service in a period, with what they consist of: versions, duplicates, unreported starts. */
import { lastAtMost } from '#base/search.ts'
import { type Level, serviceIn } from '#facts/history/service.ts'
import { stepAt, stepsUntil } from '#facts/history/steps.ts'
import type { RecordStamp, Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Subject, TrackStep } from '#features/whatIf/model/trial.ts'
import { sort, sum } from 'd3'
import { isTeam, workloadsOf } from './subjects.ts'

/** How many serving instances have an older version than the last one. */
function oldInstances(
  { service, versions }: Workload,
  lastOrdinal: number,
): readonly (RecordStamp & { old: number })[] {
  const newest = stepAt(versions, lastOrdinal)
  const isCurrent = (version: number): boolean => !newest || version === newest.number || version === newest.restores
  let [before, old] = [0, 0]
  return stepsUntil(service, lastOrdinal).map(({ ordinal, atMs, instances, task }) => {
    if (task && !isCurrent(task.version)) old += instances - before
    before = instances
    return { ordinal, atMs, old }
  })
}

/** From the millisecond before `fromMs` to the moment. Neighbours differ. */
export function trackOf(now: TraceMoment, subject: Subject, fromMs: number): readonly TrackStep[] {
  const workloads = workloadsOf(now, subject)
  const levels = serviceIn(workloads, fromMs - 1, now.at, now.ordinal)
  const levelStarts = levels.map((level) => level.fromMs)
  const oldSteps = workloads[0] ? oldInstances(workloads[0], now.ordinal) : []
  const otherChanges = [...oldSteps, ...workloads.flatMap(({ counts }) => stepsUntil(counts, now.ordinal))]
  const times = new Set([...levelStarts, ...otherChanges.map(({ atMs }) => atMs).filter((ms) => ms >= fromMs)])
  const steps = sort(times).map((atMs): TrackStep => {
    const { serving, expected, wanted } = levels[lastAtMost(levelStarts, atMs)] as Level
    const ordinal = Math.min(now.ordinal, now.trace.ordinalAt(atMs))
    const counts = workloads.flatMap((workload) => stepAt(workload.counts, ordinal) ?? [])
    const plain = { atMs, serving, expected, wanted, old: 0, duplicates: 0, unreported: 0 }
    if (isTeam(subject.workload)) return { ...plain, wanted: sum(counts, (one) => one.wanted) }
    const { deploying = false, serving: reported = 0 } = counts[0] ?? {}
    return {
      ...plain,
      old: stepAt(oldSteps, ordinal)?.old ?? 0,
      duplicates: deploying || wanted === 0 ? 0 : Math.max(0, serving - wanted),
      unreported: subject.workload.kind === 'process' ? Math.max(0, Math.min(serving, wanted) - reported) : 0,
    }
  })
  const keyOf = (step: TrackStep | undefined): string => JSON.stringify({ ...step, atMs: 0 })
  return steps.filter((step, index) => keyOf(step) !== keyOf(steps[index - 1]))
}

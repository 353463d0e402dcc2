/** How much of a launch's time is due to an outage of the master or the scheduler. */
import { listOf } from '#base/json.ts'
import { stepsUntil } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import type { Part, PhaseKind } from './phases.ts'

/** Whether nobody can hear of a task meanwhile. Its agent goes on with the launch all the same. */
export const isOutage = (kind: PhaseKind): boolean => kind === 'master' || kind === 'scheduler'

/**
 * Splits the time in which an outage of the master or the scheduler holds up a task's status update. The outage counts
 * only once the task serves. Until then, the task is waiting for its health check, or still warming up.
 */
export function outageParts(
  now: TraceMoment,
  task: Task | null,
  launch: readonly Part[],
  waits: readonly Part[],
): Part[] {
  if (!task) return []
  const { workload } = task
  const servingMs = stepsUntil(workload.service, now.ordinal).find((step) => step.task === task)?.atMs ?? Infinity
  const outages = waits.filter(({ kind }) => isOutage(kind))
  const whileServing = outages
    .filter(({ toMs }) => toMs > servingMs)
    .map((part) => ({ ...part, fromMs: Math.max(part.fromMs, servingMs) }))
  const report = launch.find(({ kind }) => kind === 'reporting')
  const isHeldUp = report && outages.some(({ fromMs, toMs }) => fromMs < report.toMs && toMs > report.fromMs)
  if (!isHeldUp || workload.kind !== 'app') return whileServing
  const { app } = appAt(now.trace, workload.framework, workload.id, task.acceptOrdinal)?.point ?? {}
  const kind = listOf(app, 'healthChecks').length > 0 ? 'health' : 'warmUp'
  return [...whileServing, { kind, fromMs: report.fromMs, toMs: Math.min(report.toMs, servingMs) }]
}

/** The contents of a failing health check, whoever runs it: Marathon, a Mesos executor, or that of BCS. */
import { type FailedCheckPoint, failedChecksSeries } from '#model/trace/series.ts'
import { stepAt, tasksUntil } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import { failedChecksOf } from '#facts/trace/failedChecks.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { instanceOf } from './instances.ts'
import type { CheckContents, ContentsContext } from './types.ts'

/** Of an app's newest tasks, so many are searched for a failing one. */
const MAX_SEARCHED_TASKS = 200
const FAILING_ANSWERS = new Set(['503', 'refused', 'checked'])

/** The failures in a row of the first task that has one at or after `sinceMs`. */
export function checkOfTasks(
  { trace, ordinal }: ContentsContext,
  tasks: readonly Task[],
  sinceMs = 0,
): CheckContents | null {
  const series = trace.series.get(failedChecksSeries())
  if (!series) return null
  for (const task of tasks.slice(0, MAX_SEARCHED_TASKS)) {
    const points = failedChecksOf(trace, task.id, ordinal)
    const newest = points.at(-1)
    if (newest === undefined || (series.timesMs[newest] as number) < sinceMs) continue
    // The count begins anew after a check has passed. Failures in the grace period come only before the first does.
    const earlier = points.slice(0, points.length - (series.values[newest] as number))
    const inARow = earlier.some((point) => series.values[point] !== 0) ? points.slice(earlier.length) : points
    const failures = inARow.map((point) => ({
      atMs: series.timesMs[point] as number,
      isCounted: series.values[point] !== 0,
    }))
    const { limit } = trace.pointBody(series, newest) as FailedCheckPoint
    return { kind: 'check', instance: instanceOf(task, ordinal), failures, limit }
  }
  return null
}

/** The check that keeps one of an app's instances from serving. */
export function checkOfApp(context: ContentsContext, { framework, app }: Owner): CheckContents | null {
  const { trace, history, ordinal } = context
  const workload =
    app === null || !trace.series.has(failedChecksSeries()) ? undefined : history.workload(app, framework)
  if (!workload) return null
  const isFailing = ({ steps }: Task): boolean =>
    ['checking', 'unhealthy'].includes(stepAt(steps, ordinal)?.state ?? '')
  return checkOfTasks(context, tasksUntil(workload, ordinal).slice(-MAX_SEARCHED_TASKS).filter(isFailing))
}

/** The task that a detailed row checks, if its record is an executor's timer or an answer that may be a failure. */
export function tasksOfProbe({ run, trace, history }: ContentsContext, record: number): readonly Task[] {
  const [name = '', namedTask] = trace
    .nameAt(record)
    .replace(/\/\d+$/, '')
    .split(' ')
  const { role, component } = run.from(record)
  const id = component.slice(role.length + 1)
  if (role === 'task' || role === 'process')
    return FAILING_ANSWERS.has(name) ? history.tasksWithId(id, record).slice(-1) : []
  if (role !== 'executor' || name !== 'healthCheck' || trace.typeOf(record) !== 'timer') return []
  // An executor with a single task has the task's id, and does not name it in the timer.
  return history.tasksWithId(namedTask ?? id.slice(0, id.lastIndexOf('@')), record).slice(-1)
}

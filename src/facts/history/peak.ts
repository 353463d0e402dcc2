/** Measures what an upgrade costs in resources: an instance needs them long before it is serving. */
import { stepsUntil, tasksUntil } from './steps.ts'
import type { Task, TaskStep, Workload } from './types.ts'
import { sort } from 'd3'

/** As in Marathon's own limit, an instance no longer counts once it is being killed. */
const ACTIVE: ReadonlySet<TaskStep['state']> = new Set(['launching', 'checking', 'running', 'unhealthy'])

/** The most instances that were starting or running at once, from `fromMs` to a record. */
export function peakInstances(workload: Workload, fromMs: number, lastOrdinal: number): number {
  const changes = tasksUntil(workload, lastOrdinal).flatMap((task) =>
    stepsUntil(task.steps, lastOrdinal).map((step) => ({ task, step })),
  )
  const tasksByInstance = new Map<string, Set<Task>>()
  let peak = 0
  for (const { task, step } of sort(changes, (change) => change.step.ordinal)) {
    const tasks = tasksByInstance.get(task.instance) ?? new Set()
    if (ACTIVE.has(step.state)) tasksByInstance.set(task.instance, tasks.add(task))
    else if (tasks.delete(task) && tasks.size === 0) tasksByInstance.delete(task.instance)
    peak = Math.max(step.atMs < fromMs ? 0 : peak, tasksByInstance.size)
  }
  return peak
}

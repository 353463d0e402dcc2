/** When a workload's tasks started, and how soon the master heard of it. */
import { max } from 'd3'
import { stepsUntil, tasksUntil } from './steps.ts'
import type { TaskStep, Workload } from './types.ts'

/** When a job's last task started, or when an app last grew to a new size. A replacement is no growth. */
export function lastStartMs(workload: Workload, ordinal: number): number | null {
  if (workload.kind === 'job')
    return max(tasksUntil(workload, ordinal), (task) => stepsUntil(task.processChanges, ordinal)[0]?.atMs) ?? null
  const steps = stepsUntil(workload.service, ordinal)
  return steps.findLast((step, index) => step.expected > (steps[index - 1]?.expected ?? Infinity))?.atMs ?? null
}

/** The master may hear of a short task's end first. */
function showsStart(step: TaskStep): boolean {
  if (step.state === 'ended') return step.end.cause === 'finished'
  return step.state === 'checking' || step.state === 'running'
}

/** The longest time from the start of a process until the master knew that it runs. Earlier reports don't count. */
export function longestReportDelayMs(workload: Workload, fromMs: number, ordinal: number): number {
  const delays = tasksUntil(workload, ordinal).map(({ steps, processChanges: [start] }) => {
    const report = stepsUntil(steps, ordinal).find(showsStart)
    return start && report && report.atMs >= fromMs ? report.atMs - start.atMs : 0
  })
  return max(delays) ?? 0
}

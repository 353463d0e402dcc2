/**
 * Counts instances and tasks over time, as step functions. The judge of a challenge (judge.ts) checks conditions such
 * as "3 instances of /web run" against them.
 */
import { historyOf } from '#facts/history/history.ts'
import { isProcessRunning, stepAt } from '#facts/history/steps.ts'
import type { InstanceCounts, Task } from '#facts/history/types.ts'
import type { JudgedRun } from './judgedRun.ts'

/** `count` holds from `atMs` until the next step; it is null while the app does not exist. */
export interface CountStep {
  readonly atMs: number
  readonly count: number | null
}

/** Keeps the last step of each millisecond: values in between are never seen. */
function lastPerMillisecond(steps: readonly CountStep[]): readonly CountStep[] {
  return steps.filter((step, i) => steps[i + 1]?.atMs !== step.atMs)
}

/** Returns one of an app's instance counts over time. `select` picks it, for example `({ running }) => running`. */
export function appCounts(
  run: JudgedRun,
  app: string,
  select: (counts: InstanceCounts) => number,
): readonly CountStep[] {
  const { counts = [] } = historyOf(run).workload(app) ?? {}
  const steps = counts.map((step) => ({ atMs: step.atMs, count: step.presence === 'gone' ? null : select(step) }))
  return lastPerMillisecond([{ atMs: 0, count: null }, ...steps])
}

/**
 * The running instances of an app's newest version, without those that have died unnoticed by the master. An instance
 * behind a cut link counts until the master marks it unreachable.
 */
export function liveInstanceCounts(run: JudgedRun, app: string): readonly CountStep[] {
  const history = historyOf(run)
  const workload = history.workload(app)
  const deadTasks = new Set<Task>()
  const steps: CountStep[] = [{ atMs: 0, count: null }]
  for (const event of history.events) {
    if (event.kind === 'task' && event.task.workload === workload) {
      const { step, task } = event
      if (step.state === 'running' && step.stopping === null && step.discrepancy === 'dead') deadTasks.add(task)
      else deadTasks.delete(task)
    } else if (event.kind !== 'counts' || event.workload !== workload) continue
    const { ordinal, atMs } = event.step
    const { running = 0, confirmedRunning = 0, presence = 'gone' } = stepAt(workload.counts, ordinal) ?? {}
    const newest = stepAt(workload.versions, ordinal)?.number ?? 1
    const dead = new Set([...deadTasks].filter(({ version }) => version === newest).map(({ instance }) => instance))
    // A pod that died while it was starting has a dead task, but is not among the `running` instances.
    steps.push({ atMs, count: presence === 'gone' ? null : Math.max(confirmedRunning, running - dead.size) })
  }
  return lastPerMillisecond(steps)
}

/** Number of tasks whose processes run, also behind a partition. */
export function taskCounts(run: JudgedRun, isCounted: (task: Task) => boolean): readonly CountStep[] {
  const running = new Set<Task>()
  const steps: CountStep[] = [{ atMs: 0, count: 0 }]
  for (const event of historyOf(run).events) {
    if (event.kind !== 'task' || !isCounted(event.task)) continue
    if (isProcessRunning(event.task, event.step.ordinal)) running.add(event.task)
    else running.delete(event.task)
    steps.push({ atMs: event.step.atMs, count: running.size })
  }
  return lastPerMillisecond(steps)
}

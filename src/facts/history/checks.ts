/** The reported results of a task's health and readiness checks. */
import type { TraceStore } from '#model/trace/store.ts'
import { reallyServes } from './service.ts'
import { stepAt, stepsUntil } from './steps.ts'
import type { Task, TaskStep } from './types.ts'

/** `unchecked`: the task is running, but has not passed yet. */
export type ReportedCheck = 'unchecked' | 'healthy' | 'ready' | 'unhealthy'

export interface CheckResults {
  /** `ready` if the task has a readiness check, which it must pass in addition to any health check. */
  readonly goal: 'healthy' | 'ready'
  /** The master learns the results of the checks that the executor runs. */
  readonly holder: 'scheduler' | 'master'
  readonly results: readonly { readonly result: ReportedCheck; readonly ordinal: number }[]
  /** Null unless the task is reported as running. */
  readonly current: ReportedCheck | null
  /** Whether the task is stopping, unreachable or has ended. */
  readonly isOver: boolean
}

/** Null for a task without checks. */
export function checkResultsUntil({ checks, steps }: Task, ordinal: number): CheckResults | null {
  const past = stepsUntil(steps, ordinal)
  // Only Marathon announces its checks. Those of another scheduler show when they fail.
  if (!checks && !past.some(({ state }) => state === 'unhealthy')) return null
  const goal = checks?.needs?.includes('ready') ? 'ready' : 'healthy'
  const byState: Partial<Record<TaskStep['state'], ReportedCheck>> = {
    checking: 'unchecked',
    running: goal,
    unhealthy: 'unhealthy',
  }
  const results = past.flatMap((step, n) => {
    const result = byState[step.state]
    return result && step.state !== past[n - 1]?.state ? { result, ordinal: step.ordinal } : []
  })
  const state = past.at(-1)?.state ?? 'launching'
  const current = byState[state] ?? null
  const holder = checks?.checkers.includes('scheduler') ? 'scheduler' : 'master'
  return { goal, holder, results, current, isOver: current === null && state !== 'launching' }
}

/**
 * What the master or the scheduler knows of a task's checks. Only the scheduler waits for them, and it hears the
 * results of an executor's checks after the master.
 */
export function checkKnownTo(role: string, trace: TraceStore, task: Task, ordinal: number): ReportedCheck | null {
  const { holder, current = null } = checkResultsUntil(task, ordinal) ?? {}
  if (role === holder) return role === 'master' && current === 'unchecked' ? null : current
  if (role !== 'scheduler') return null
  const lastUpdate = task.records.findLast((record) => record <= ordinal && trace.seenBy(record) === 'scheduler')
  return checkResultsUntil(task, lastUpdate ?? -1)?.current ?? null
}

/** Whether the process has died, turned unhealthy or recovered, and no check has reported that yet. */
export function isStaleCheckResult(task: Task, { goal, results, current }: CheckResults, ordinal: number): boolean {
  if (current === goal && stepAt(task.processChanges, ordinal)?.isAlive === false) return true
  const change = stepAt(task.launch.service, ordinal)
  if (change?.task !== task) return false
  if (!reallyServes(task, ordinal)) return current === goal
  // A check can also fail on a healthy process, if the link to it is cut.
  return current === 'unhealthy' && change.ordinal > (results.at(-1)?.ordinal ?? ordinal)
}

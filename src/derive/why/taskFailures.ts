/** Counts the failed tasks of a batch framework or of Tencent's BCS. Unlike Marathon, these keep no count. */
import { failureKind } from '#model/failureKind.ts'
import { historyOf } from '../history/history.ts'
import { stepAt, tasksUntil } from '../history/steps.ts'
import type { EndCause } from '../history/types.ts'
import { hasRecovered, registrationTimeoutFacts } from './failures.ts'
import type { TraceMoment } from '../trace/moment.ts'

const FAILED: ReadonlySet<EndCause> = new Set(['failed', 'memory', 'health', 'lost', 'invalid'])

/**
 * Returns a summary with the details of the latest failure (`failures`), and the values for the sentence about it
 * (`facts`). Null if no task has failed. `bcsApp` limits the count to one app, and is absent for a batch framework.
 */
export function taskFailuresAt(moment: TraceMoment, framework: string, bcsApp?: string) {
  const tasks = historyOf(moment)
    .workloads.filter(({ framework: owner, id }) => owner === framework && (bcsApp === undefined || id === bcsApp))
    .flatMap((workload) => tasksUntil(workload, moment.ordinal))
  const failed = tasks.flatMap((task) => {
    const step = stepAt(task.steps, moment.ordinal) // A step is one state in the task's history.
    return step?.state === 'ended' && FAILED.has(step.end.cause) ? [{ task, ...step }] : []
  })
  const latest = failed.toSorted((a, b) => a.ordinal - b.ordinal).at(-1)
  if (!latest) return null
  const { task, end, atMs } = latest
  const status = { state: end.status, reason: end.reason, message: end.message }
  const kind = failureKind(status)
  const runningStep = task.steps.find(({ state }) => state === 'running')
  const details = { ...status, kind, agent: task.agent, atMs, ranMs: runningStep ? atMs - runningStep.atMs : 0 }
  // Only BCS relaunches failed tasks, and a lost task has not crashed.
  const hasCrashedAgain = bcsApp !== undefined && failed.length > 1 && kind !== 'lost'
  // A crash loop is over once the app has not failed for twice its last run time, plus a margin.
  const looping = hasCrashedAgain && !hasRecovered(moment.at - atMs, details.ranMs)
  const hasExecutorTimedOut = kind === 'register'
  const timeoutFacts = hasExecutorTimedOut ? registrationTimeoutFacts(moment, task.agent) : {}
  return {
    // `broken` would mean that no setting can cure the failure. We diagnose that only for Marathon's apps.
    failures: { count: failed.length, launched: tasks.length, ...details, looping, broken: false },
    facts: { failures: failed.length, lastFailure: end.message, ...timeoutFacts },
  }
}

/** The failures of a batch framework's tasks or of a process (an app of Tencent's BCS), which no scheduler counts. */
import { failureKind } from '#model/failureKind.ts'
import { historyOf } from '../history/history.ts'
import { stepAt, tasksUntil } from '../history/steps.ts'
import type { EndCause, EndStep, Task } from '../history/types.ts'
import { RECOVERY_MS, registrationTimeoutFacts } from './failures.ts'
import type { TraceMoment } from '../trace/moment.ts'

const FAILED: ReadonlySet<EndCause> = new Set(['failed', 'memory', 'health', 'lost', 'invalid'])

/** Without `process`, all tasks of the framework count. The details are those of the latest failure. */
export function taskFailuresAt(moment: TraceMoment, framework: string, process?: string) {
  const { ordinal } = moment
  const tasks = historyOf(moment)
    .workloads.filter(
      (workload) => workload.framework === framework && (process === undefined || workload.id === process),
    )
    .flatMap((workload) => tasksUntil(workload, ordinal))
  const failed = tasks.flatMap((task): readonly { task: Task; step: EndStep }[] => {
    const step = stepAt(task.steps, ordinal)
    return step?.state === 'ended' && FAILED.has(step.end.cause) ? [{ task, step }] : []
  })
  const last = failed.toSorted((a, b) => a.step.ordinal - b.step.ordinal).at(-1)
  if (!last) return null
  const { task, step } = last
  const { status: state, reason, message } = step.end
  const kind = failureKind({ state, reason, message })
  const startedMs = task.steps.find((one) => one.state === 'running')?.atMs ?? step.atMs
  const lastRun = { agent: task.agent, atMs: step.atMs, ranMs: step.atMs - startedMs }
  const counts = { count: failed.length, launched: tasks.length }
  // A batch framework does not launch a failed task again.
  const isRepeated = process !== undefined && failed.length > 1 && kind !== 'lost'
  // A crash loop is over once the process has not failed for twice its last run time, plus a margin.
  const looping = isRepeated && moment.at - step.atMs < 2 * lastRun.ranMs + RECOVERY_MS
  const timeoutFacts = kind === 'register' ? registrationTimeoutFacts(moment, task.agent) : {}
  return {
    failures: { ...counts, state, reason, message, kind, ...lastRun, looping, broken: false },
    facts: { failures: failed.length, lastFailure: message, ...timeoutFacts },
  }
}

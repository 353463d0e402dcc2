/** Counts the failed tasks that no scheduler counts: of a batch framework, of Tencent's BCS, or in Marathon's absence. */
import type { Failures } from '#model/explanation.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { schedulerDisconnectionCause } from './connections.ts'
import { failureKind } from '#model/failureKind.ts'
import { realEndOf } from '../history/census.ts'
import { historyOf } from '../history/history.ts'
import { stepAt, tasksUntil } from '../history/steps.ts'
import type { EndCause, EndStep, Task } from '../history/types.ts'
import { hasRecovered, registrationTimeoutFacts } from './failures.ts'
import type { TraceMoment } from '../trace/moment.ts'

const FAILED: ReadonlySet<EndCause> = new Set(['failed', 'memory', 'health', 'lost', 'invalid'])

type FailedTask = EndStep & { readonly task: Task }

/** In the order of their ends. */
function failedAmong(tasks: readonly Task[], moment: TraceMoment): readonly FailedTask[] {
  // A task that the master has lost may still run, or have finished.
  const isWell = (task: Task): boolean => (realEndOf(moment, [task])?.end ?? 'finished') === 'finished'
  const failed = tasks.flatMap((task) => {
    const step = stepAt(task.steps, moment.ordinal) // A step is one state in the task's history.
    if (step?.state !== 'ended' || !FAILED.has(step.end.cause)) return []
    return step.end.cause === 'lost' && isWell(task) ? [] : [{ task, ...step }]
  })
  return failed.sort((a, b) => a.ordinal - b.ordinal)
}

function detailsOf({ task, end, atMs }: FailedTask) {
  const status = { state: end.status, reason: end.reason, message: end.message }
  const runningStep = task.steps.find(({ state }) => state === 'running')
  return {
    ...status,
    kind: failureKind(status),
    agent: task.agent,
    atMs,
    ranMs: runningStep ? atMs - runningStep.atMs : 0,
  }
}

/** Adds to Marathon's count the instances that have failed while it is down or cut off, and that it still lists. */
export function withUnheardFailures(moment: TraceMoment, framework: string, app: AppPoint, known: Failures | null) {
  if (!known || known.reported || !schedulerDisconnectionCause(moment, framework)) return known
  const listed = app.tasks.flatMap(({ id, leaves, condition }) =>
    !leaves && /^(?:Provisioned|Staging|Starting|Running)$/.test(condition)
      ? historyOf(moment).tasksWithId(id, moment.ordinal).slice(-1)
      : [],
  )
  // Marathon counts a kill of its own when it decides on it.
  const isKilledByMarathon = ({ steps }: Task): boolean =>
    steps.some((step) => step.state !== 'ended' && step.stopping !== null && step.atMs <= known.atMs)
  const uncounted = listed.filter((task) => !isKilledByMarathon(task))
  const knownToMaster = failedAmong(uncounted, moment)
  // Without acknowledgements, an agent may not even tell the master.
  const hasFailed = ({ records }: Task): boolean =>
    records.some((record) => record <= moment.ordinal && moment.trace.nameAt(record) === 'TASK_FAILED')
  const count = known.count + new Set([...knownToMaster.map(({ task }) => task), ...uncounted.filter(hasFailed)]).size
  const latest = knownToMaster.at(-1)
  if (!latest) return { ...known, count }
  const details = detailsOf(latest)
  const { looping, broken } = known
  return details.kind === known.kind ? { ...known, ...details, count } : { count, ...details, looping, broken }
}

/**
 * Returns a summary with the details of the latest failure (`failures`), and the values for the sentence about it
 * (`facts`). Null if no task has failed. `bcsApp` limits the count to one app, and is absent for a batch framework.
 */
export function taskFailuresAt(moment: TraceMoment, framework: string, bcsApp?: string) {
  const name = historyOf(moment).frameworkName(framework)
  const tasks = historyOf(moment)
    .workloads.filter(({ framework: owner, id }) => owner === name && (bcsApp === undefined || id === bcsApp))
    .flatMap((workload) => tasksUntil(workload, moment.ordinal))
  const failed = failedAmong(tasks, moment)
  const latest = failed.at(-1)
  if (!latest) return null
  const { task, end, atMs } = latest
  const details = detailsOf(latest)
  const { kind } = details
  // Only BCS relaunches failed tasks, and a lost task has not crashed.
  const hasCrashedAgain = bcsApp !== undefined && failed.length > 1 && kind !== 'lost' && end.cause !== 'lost'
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

/** Describes an app's failures: whether they repeat, whether the scenario scripts them, which timeout struck. */
import { partitionPoint } from '#base/search.ts'
import type { Failures } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { type AppFailures, type AppPoint, appSeries } from '#model/trace/series.ts'
import { greatest } from 'd3'
import { historyOf } from '../history/history.ts'
import { stepAt, stepsToSpans } from '../history/steps.ts'
import type { Task, TaskEnd, TaskStep, Workload } from '../history/types.ts'
import { type AppSnapshot, servingConditionSince } from '../trace/seriesIndex.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { importedFacts, importedFailure } from './reported.ts'
import { agentsStartedBy } from './agentSnapshots.ts'
import { processesOf } from '#model/marathon/appProcesses.ts'
import { type Behavior, behaviorOf, failedProcess, instanceBehavior } from './behavior.ts'

const OOM_KILL_EXIT_CODE = 137
/** Marathon measures a task's run time between two status updates, and the first may be late. */
const RUN_TIME_TOLERANCE_MS = 2000

/** Whether the last failure is part of the `Behavior` that the scenario gives the app's program, and so inevitable. */
function isScripted({ kind, ranMs }: AppFailures, behavior: Behavior): boolean {
  const { steps: failingLaunchSteps, exit, memoryMb, startupMs } = behavior
  // A task that ended earlier than its command would, or with another result, was ended by the user.
  const scriptedExitCode = exit && ranMs >= exit.afterMs - RUN_TIME_TOLERANCE_MS ? exit.exitCode : null
  if (kind === 'exit') return scriptedExitCode !== null && scriptedExitCode !== 0
  if (kind === 'finished') return scriptedExitCode === 0
  if (kind === 'memory') return memoryMb === Infinity /* a leak */ || scriptedExitCode === OOM_KILL_EXIT_CODE
  if (kind === 'health') return startupMs === null // It never becomes healthy.
  return failingLaunchSteps.some((step) => step === kind)
}

/** An app has recovered once it stays up for twice as long as its last failed task ran, plus ten seconds. */
export const hasRecovered = (uptimeMs: number, lastRunMs: number): boolean => uptimeMs >= 2 * lastRunMs + 10_000

/** Whether an app failed repeatedly and has not recovered, even if it runs now. A lost task is not a crash. */
export function isCrashLooping(moment: TraceMoment, app: AppSnapshot): boolean {
  const { failures, wanted } = app.point
  if (!failures || failures.count < 2 || failures.kind === 'lost' || wanted === 0) return false
  const { trace, ordinal, at } = moment
  const series = trace.series.get(appSeries(app.framework, app.point.id))
  const allServingSince = servingConditionSince(trace, series, ordinal, 'all')
  if (hasOutlivedFailures(moment, app) || endWithExecutor(moment, app, failures)?.cause === 'lost') return false
  if (allServingSince === null) return true
  return !hasRecovered(at - (trace.at[allServingSince] ?? at), failures.ranMs) && hasReplacementFailed(moment, app)
}

/**
 * The history's view of a failure whose reason is only that the executor ended; null for other failures. A rebooted
 * agent reports its dead tasks in this way, so only the history can tell them from crashes.
 */
function endWithExecutor(moment: TraceMoment, { framework, point }: AppSnapshot, failure: AppFailures): TaskEnd | null {
  if (failure.reason !== 'REASON_EXECUTOR_TERMINATED') return null
  const ends = (historyOf(moment).workload(point.id, framework)?.tasks ?? []).flatMap(({ agent, steps }) => {
    const step = agent === failure.agent ? stepAt(steps, moment.ordinal) : undefined
    return step?.state === 'ended' && step.end.reason === failure.reason && step.atMs <= failure.atMs ? step : []
  })
  return greatest(ends, ({ ordinal }) => ordinal)?.end ?? null
}

/** Whether an instance that was launched after the last failure has stayed up, even if it was lost later. */
export function hasOutlivedFailures(moment: TraceMoment, { framework, point: { id, failures } }: AppSnapshot): boolean {
  if (!failures || !hasRecovered(moment.at - failures.atMs, failures.ranMs)) return false
  const workload = historyOf(moment).workload(id, framework)
  const survivor = workload && survivorOf(moment, workload, failures.atMs, longestUptime)
  return hasRecovered(survivor?.uptimeMs ?? 0, failures.ranMs)
}

const isUp = ({ state, discrepancy }: TaskStep): boolean => state === 'running' && discrepancy === null

function currentUptime({ steps }: Task, moment: TraceMoment): number {
  const step = stepAt(steps, moment.ordinal)
  return step && isUp(step) ? moment.at - step.atMs : 0
}

/** A task that has failed proves no recovery, although its scheduler may not have heard of that yet. */
function longestUptime({ steps }: Task, moment: TraceMoment): number {
  const spans = stepsToSpans(steps, moment)
  if (spans.some(({ step }) => isCrash(step))) return 0
  return Math.max(0, ...spans.map(({ step, fromMs, toMs }) => (isUp(step) ? toMs - fromMs : 0)))
}

const isCrash = (step: TaskStep): boolean => step.state === 'ended' && !step.end.planned && step.end.cause !== 'lost'

/** Of the instances that were launched after a failure, the one with the longest uptime. */
export function survivorOf(moment: TraceMoment, workload: Workload, failedAtMs: number, measure = currentUptime) {
  const { tasks } = workload
  const first = partitionPoint(0, tasks.length, (k) => (tasks[k]?.steps[0]?.atMs ?? Infinity) <= failedAtMs)
  const uptimeOf = (task: Task): number => {
    const step = stepAt(task.steps, moment.ordinal)
    if (step?.state === 'ended' && step.end.cause === 'finished') return Infinity // A pod outlives such a container.
    return measure(task, moment)
  }
  const byInstance = new Map<string, { readonly task: Task; readonly uptimeMs: number }>()
  for (let k = first; (tasks[k]?.steps[0]?.ordinal ?? Infinity) <= moment.ordinal; k += 1) {
    const task = tasks[k] as Task
    const key = `${task.instance} ${task.steps[0]?.atMs}`
    byInstance.set(key, { task, uptimeMs: Math.min(uptimeOf(task), byInstance.get(key)?.uptimeMs ?? Infinity) })
  }
  const serving = [...byInstance.values()].filter(({ uptimeMs }) => uptimeMs > 0 && uptimeMs < Infinity)
  return serving.sort((a, b) => b.uptimeMs - a.uptimeMs)[0]
}

/** Instances that failed together, and whose replacements all run, have failed only once. */
function hasReplacementFailed(moment: TraceMoment, { framework, point }: AppSnapshot): boolean {
  let firstFailureOrdinal = Infinity
  for (const { steps, acceptOrdinal } of historyOf(moment).workload(point.id, framework)?.tasks ?? []) {
    const step = stepAt(steps, moment.ordinal)
    if (!step || !isCrash(step)) continue
    if (acceptOrdinal > firstFailureOrdinal) return true
    firstFailureOrdinal = Math.min(firstFailureOrdinal, step.ordinal)
  }
  return false
}

/** Marathon notes TASK_KILLED as soon as it decides on a kill, which may never arrive. This is the state in Mesos. */
function stateAfterHealthKill(moment: TraceMoment, framework: string, { id, failures }: AppPoint): string | undefined {
  if (failures?.kind !== 'health') return undefined
  const isDecision = (step: TaskStep): boolean =>
    step.atMs === failures.atMs && step.state !== 'ended' && step.stopping === 'health'
  const task = historyOf(moment)
    .workload(id, framework)
    ?.tasks.findLast(({ agent, steps }) => agent === failures.agent && steps.some(isDecision))
  const step = task && stepAt(task.steps, moment.ordinal)
  if (step?.state === 'ended') return step.end.status
  return step && (step.state === 'unreachable' ? 'TASK_UNREACHABLE' : 'TASK_RUNNING')
}

function isCheckOfDeadHost(moment: TraceMoment, { kind, reported, agent, atMs }: AppFailures): boolean {
  if (kind !== 'health' || reported) return false
  const steps = historyOf(moment).component(agent)?.steps ?? []
  return stepAt(steps, Math.min(moment.ordinal, moment.trace.ordinalAt(atMs)))?.down === 'powerOff'
}

/** The failures in this run, or the one that a real Marathon `reported` in the imported app (`lastTaskFailure`). */
export function failuresAt(moment: TraceMoment, framework: string, appState: AppPoint): Failures | null {
  const failures = appState.failures ?? importedFailure(moment, appState.id)
  if (!failures) return null
  const process = failedProcess(appState)
  const behavior = process
    ? behaviorOf(moment, framework, appState.id, process)
    : instanceBehavior(moment, framework, appState)
  // An app is broken if the scenario makes its program, image or files fail, so that no simulated setting can cure it.
  const broken = !failures.reported && !failures.wasHealthy && isScripted(failures, behavior)
  const state = stateAfterHealthKill(moment, framework, appState) ?? failures.state
  const looping = isCrashLooping(moment, { framework, point: appState })
  const end = endWithExecutor(moment, { framework, point: appState }, failures)
  return {
    ...failures,
    state,
    looping,
    broken,
    ...(isCheckOfDeadHost(moment, failures) && { hostDown: true }),
    ...(end?.isLaunchAborted && { launchAborted: true }),
  }
}

/** Marathon quotes the error of the check for which it kills. Source: HealthCheckWorker.scala, http, tcp. */
export const hasCheckTimedOut = (failures: Failures | null): boolean =>
  failures?.kind === 'health' && !failures.hostDown && /idle-timeout|connect timed out/.test(failures.message)

export function registrationTimeoutFacts(moment: TraceMoment, agent: string): WhyFacts {
  const flags = agentsStartedBy(moment).find(({ id, hostname }) => id === agent || hostname === agent)?.flags
  return flags ? { timeout: 'executorRegistrationTimeoutMs', timeoutMs: flags.executorRegistrationTimeoutMs } : {}
}

/** The timeout that ended the last attempt, by the name of its setting. */
function timeoutFacts(moment: TraceMoment, framework: string, appState: AppPoint, failures: AppFailures): WhyFacts {
  const { kind, agent, wasHealthy, ranMs, timeoutMs } = failures
  if (kind === 'register') return registrationTimeoutFacts(moment, agent)
  if (kind === 'health') {
    const [check] =
      failedProcess(appState)?.healthChecks ?? processesOf(appState).flatMap((one) => one.healthChecks ?? [])
    const graceMs = (check?.gracePeriodSeconds ?? 0) * 1000
    // A passed check ends the grace period early. Source: HealthCheckActor.scala; health_checker.cpp, failure.
    return wasHealthy && ranMs >= graceMs ? {} : { timeout: 'gracePeriodSeconds', timeoutMs: graceMs }
  }
  const spec = moment.scenario.frameworks.find(({ id }) => id === framework)
  if (kind !== 'overdue' || spec?.kind !== 'marathon') return {}
  const timeout = timeoutMs === spec.flags.taskLaunchTimeoutMs ? 'taskLaunchTimeoutMs' : 'taskLaunchConfirmTimeoutMs'
  return { timeout, timeoutMs: spec.flags[timeout] }
}

export function failureFacts(moment: TraceMoment, framework: string, appState: AppPoint): WhyFacts {
  const { failures } = appState
  const imported = importedFacts(moment, appState.id)
  if (!failures) return imported
  const timeout = timeoutFacts(moment, framework, appState, failures)
  return { failures: failures.count, lastFailure: failures.message, ...timeout, ...imported }
}

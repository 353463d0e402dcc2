/** Describes an app's failures, and reads from the scenario whether its process would fail with any settings. */
import { type LaunchFailures, MEMORY_GROWTH_MS } from '#model/launchFailures.ts'
import { failuresOfLaunch, launchFaultsAt } from '#model/launchFaults.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import { behaviourInEnvironment, parseCommand } from '#model/process.ts'
import type { Failures } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { type AppFailures, type AppPoint, appSeries } from '#model/trace/series.ts'
import { type AppSnapshot, servingSince } from '../trace/seriesIndex.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { importedFacts, importedFailure } from './reported.ts'
import { agentsStartedBy } from './agentSnapshots.ts'

interface AppDocument {
  readonly cmd?: string | null
  readonly args?: readonly string[]
  readonly env?: Readonly<Record<string, unknown>>
  readonly healthChecks?: readonly { readonly gracePeriodSeconds?: number }[]
}

/** What the scenario says about an app's process, on whichever agent it runs. */
export interface Behavior extends LaunchFailures {
  /** Ms from the start until the process is healthy and ready; null for never. */
  readonly startupMs: number | null
  /** Ms from the start within which the process may fail by itself; 0 if it does not. */
  readonly failsWithinMs: number
}

type ScenarioTime = Pick<TraceMoment, 'scenario' | 'at'>

interface PodDocument {
  readonly environment?: AppDocument['env']
  readonly containers: readonly {
    readonly environment?: AppDocument['env']
    readonly image?: object
    readonly exec?: {
      readonly command: { readonly shell?: string; readonly argv?: readonly string[] }
      readonly overrideEntrypoint?: boolean
    }
  }[]
}

/** One for each process: that of an app, or those of a pod's containers. */
export function behaviorPerProcess(moment: ScenarioTime, { id, app }: AppPoint): readonly Behavior[] {
  const pod = embeddedPod(app) as PodDocument | null
  if (!pod) return [readProcess(moment, id, app ?? {})]
  return pod.containers.map(({ environment, exec, image }) => {
    const { shell = null, argv = [] } = exec?.command ?? {}
    // Without an image, Mesos runs `argv` only with `overrideEntrypoint`. Otherwise the task fails, like `exit 1`.
    const cmd = shell ?? (image || exec?.overrideEntrypoint ? null : 'exit 1')
    return readProcess(moment, id, { cmd, args: argv, env: { ...pod.environment, ...environment } })
  })
}

/** A pod fails with the first container that fails, and finishes with the last. */
export function instanceBehavior(moment: ScenarioTime, appState: AppPoint): Behavior {
  const all = behaviorPerProcess(moment, appState)
  const exits = all.flatMap(({ exit }) => exit ?? []).sort((a, b) => a.afterMs - b.afterMs)
  const memory = all.flatMap(({ memoryMb }) => memoryMb ?? [])
  const startups = all.flatMap(({ startupMs }) => startupMs ?? [])
  const firstFailure = exits.find(({ exitCode }) => exitCode !== 0)
  const lastFinish = exits.length === all.length ? exits.at(-1) : undefined
  return {
    steps: [...new Set(all.flatMap(({ steps }) => steps))],
    exit: firstFailure ?? lastFinish ?? null,
    memoryMb: memory.length > 0 ? Math.max(...memory) : null,
    startupMs: startups.length === all.length ? Math.max(...startups) : null,
    failsWithinMs: Math.max(...all.map(({ failsWithinMs }) => failsWithinMs)),
  }
}

/** Reads the command, the variables that script a simulated process, and the scenario's `failLaunches` actions. */
function readProcess({ scenario, at }: ScenarioTime, id: string, { cmd, args = [], env = {} }: AppDocument): Behavior {
  const texts = Object.entries(env).filter((entry): entry is [string, string] => typeof entry[1] === 'string')
  const environment = { MARATHON_APP_ID: id, ...Object.fromEntries(texts) }
  const faults = launchFaultsAt(scenario.actions, at).filter((fault) => fault.app !== undefined)
  // Only faults injected for an app count here, so no agent is named.
  const injected = failuresOfLaunch(faults, '', environment)
  const { runMs, exitCode } = parseCommand((cmd ?? args.join(' ')) || 'sleep infinity')
  const commandExit =
    runMs !== null && runMs <= (injected.exit?.afterMs ?? Infinity) ? { afterMs: runMs, exitCode } : null
  const exit = commandExit ?? injected.exit
  const { healthyAfterMs, readyAfterMs } = behaviourInEnvironment(environment)
  return {
    ...injected,
    exit,
    startupMs: healthyAfterMs === null || readyAfterMs === null ? null : Math.max(healthyAfterMs, readyAfterMs),
    failsWithinMs: Math.max(
      injected.memoryMb === null ? 0 : MEMORY_GROWTH_MS,
      exit && exit.exitCode !== 0 ? exit.afterMs + 1 : 0,
    ),
  }
}

const OOM_KILL_EXIT_CODE = 137
/** Marathon measures a task's run time between two status updates, and the first may be late. */
const RUN_TIME_TOLERANCE_MS = 2000

/** Whether the app fails like this wherever it runs, whatever its resources and timeouts. */
function isBroken({ kind, ranMs }: AppFailures, { steps, exit, memoryMb, startupMs }: Behavior): boolean {
  // A task that ended earlier than its command would, or with another result, was ended by the user.
  const ownExitCode = exit && ranMs >= exit.afterMs - RUN_TIME_TOLERANCE_MS ? exit.exitCode : null
  if (kind === 'exit') return ownExitCode !== null && ownExitCode !== 0
  if (kind === 'finished') return ownExitCode === 0
  if (kind === 'memory') return memoryMb === Infinity || ownExitCode === OOM_KILL_EXIT_CODE
  if (kind === 'health') return startupMs === null
  return steps.some((step) => step === kind)
}

/** An app has recovered once it stays up for twice as long as its last failed task ran, plus this time. */
export const RECOVERY_MS = 10_000

/** Whether an app failed repeatedly and has not stayed up since, also if an instance runs at the moment. */
export function isLooping(moment: TraceMoment, app: AppSnapshot): boolean {
  const { failures, wanted } = app.point
  if (!failures || failures.count < 2 || failures.kind === 'lost' || wanted === 0) return false
  const { trace, ordinal, at } = moment
  const since = servingSince(trace, trace.series.get(appSeries(app.framework, app.point.id)), ordinal, 'all')
  const uptimeMs = since === null ? 0 : at - (trace.at[since] ?? at)
  return uptimeMs < 2 * failures.ranMs + RECOVERY_MS
}

/** The failures in this run, or else the one that a real Marathon `reported` in the imported app (`lastTaskFailure`). */
export function failuresAt(moment: TraceMoment, framework: string, appState: AppPoint): Failures | null {
  const failures = appState.failures ?? importedFailure(moment, appState.id)
  if (!failures) return null
  const broken = !failures.reported && !failures.wasHealthy && isBroken(failures, instanceBehavior(moment, appState))
  return { ...failures, looping: isLooping(moment, { framework, point: appState }), broken }
}

export function registrationTimeoutFacts(moment: TraceMoment, agent: string): WhyFacts {
  const flags = agentsStartedBy(moment).find(({ id, hostname }) => id === agent || hostname === agent)?.flags
  return flags ? { timeout: 'executorRegistrationTimeoutMs', timeoutMs: flags.executorRegistrationTimeoutMs } : {}
}

/** The timeout that ended the last attempt, by the name of its setting. */
function timeoutFacts(moment: TraceMoment, framework: string, appState: AppPoint, failures: AppFailures): WhyFacts {
  const { kind, agent, wasHealthy, message } = failures
  if (kind === 'register') return registrationTimeoutFacts(moment, agent)
  if (kind === 'health' && !wasHealthy) {
    const [check] = ((appState.app ?? {}) as AppDocument).healthChecks ?? []
    return { timeout: 'gracePeriodSeconds', timeoutMs: (check?.gracePeriodSeconds ?? 0) * 1000 }
  }
  const spec = moment.scenario.frameworks.find(({ id }) => id === framework)
  if (kind !== 'overdue' || spec?.kind !== 'marathon') return {}
  // Marathon has two timeouts for an overdue task. The trace tells them apart only by the duration in the message.
  const namesLaunchTimeout = message.endsWith(` ${spec.flags.taskLaunchTimeoutMs / 1000} s`)
  const timeout = namesLaunchTimeout ? 'taskLaunchTimeoutMs' : 'taskLaunchConfirmTimeoutMs'
  return { timeout, timeoutMs: spec.flags[timeout] }
}

export function failureFacts(moment: TraceMoment, framework: string, appState: AppPoint): WhyFacts {
  const { failures } = appState
  const imported = importedFacts(moment, appState.id)
  if (!failures) return imported
  const timeout = timeoutFacts(moment, framework, appState, failures)
  return { failures: failures.count, lastFailure: failures.message, ...timeout, ...imported }
}

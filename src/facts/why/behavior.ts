/** Reads from the scenario how an app's simulated process behaves: when it is up, and whether it fails by itself. */
import { fieldOf, listOf } from '#base/json.ts'
import { type LaunchFailures, MEMORY_GROWTH_MS } from '#model/launchFailures.ts'
import { failuresOfLaunch, launchFaultsAt } from '#model/launchFaults.ts'
import { type AppDocument, commandOf, processesOf } from '#model/marathon/appProcesses.ts'
import { behaviourInEnvironment, isAssumedEndless, parseCommand } from '#model/process.ts'
import { UNKNOWN_COMMAND } from '#model/secrets/placeholders.ts'
import type { AppPoint } from '#model/trace/series.ts'
import type { TraceMoment } from '../trace/moment.ts'

/** How an app's process behaves on every agent. Also has the launch `steps` that fail, `exit` and peak `memoryMb`. */
export interface Behavior extends LaunchFailures {
  /** Ms from the start until the process is healthy and ready; null for never. */
  readonly startupMs: number | null
  /** Ms from the start within which the process may fail by itself; 0 if it does not. */
  readonly failsWithinMs: number
}

/** Combines an instance's processes: a pod fails with the first container that fails, and finishes with the last. */
export function instanceBehavior(moment: TraceMoment, framework: string, appState: AppPoint): Behavior {
  const processes = behaviorPerProcess(moment, framework, appState)
  const exits = processes.flatMap(({ exit }) => exit ?? []).sort((a, b) => a.afterMs - b.afterMs)
  const peakMemories = processes.flatMap(({ memoryMb }) => memoryMb ?? [])
  const startupTimes = processes.flatMap(({ startupMs }) => startupMs ?? [])
  const firstFailure = exits.find(({ exitCode }) => exitCode !== 0)
  const lastFinish = exits.length === processes.length ? exits.at(-1) : undefined
  return {
    steps: [...new Set(processes.flatMap(({ steps }) => steps))],
    exit: firstFailure ?? lastFinish ?? null,
    memoryMb: peakMemories.length > 0 ? Math.max(...peakMemories) : null,
    startupMs: startupTimes.length === processes.length ? Math.max(...startupTimes) : null,
    failsWithinMs: Math.max(...processes.map(({ failsWithinMs }) => failsWithinMs)),
  }
}

/** One for each process: that of an app, or those of a pod's containers. */
export function behaviorPerProcess(moment: TraceMoment, framework: string, appState: AppPoint): readonly Behavior[] {
  return processesOf(appState).map((process) => behaviorOf(moment, framework, appState.id, process))
}

/** The health checks that Marathon makes itself. Mesos makes all others. */
export const isMarathonProtocol = (protocol: unknown): boolean => /^(?:HTTPS?|TCP)$/.test(String(protocol))

export const hasOnlyMarathonChecks = (appState: AppPoint | null): boolean =>
  listOf(appState?.app, 'healthChecks').every((check) => isMarathonProtocol(fieldOf(check, 'protocol')))

export function hasUnsimulatedCommand(appState: AppPoint): boolean {
  return processesOf(appState)
    .map(commandOf)
    .some((command) => command !== UNKNOWN_COMMAND && isAssumedEndless(command))
}

/** The app, or the container that caused a pod's last failure. Undefined if the pod failed as a whole. */
export function failedProcess(appState: AppPoint): AppDocument | undefined {
  return processesOf(appState).find(({ name }) => name === appState.failures?.container)
}

/** Reads the command, the environment variables that script a simulated process, and `failLaunches` actions. */
export function behaviorOf(
  { scenario, at }: TraceMoment,
  framework: string,
  id: string,
  process: AppDocument,
): Behavior {
  const textVariables = Object.entries(process.env ?? {}).filter(
    (entry): entry is [string, string] => typeof entry[1] === 'string',
  )
  const environment = { MARATHON_APP_ID: id, ...Object.fromEntries(textVariables) }
  const faults = launchFaultsAt(scenario.actions, at).filter((fault) => fault.app !== undefined)
  // A fault finds its app by MARATHON_APP_ID. Faults of one agent do not count here, so we name no agent.
  const injected = failuresOfLaunch(faults, { agent: '', framework }, environment)

  // The process ends with its command (`sleep 5; exit 1`), unless an injected exit comes first.
  const { runMs, exitCode } = parseCommand(commandOf(process))
  const endsByCommand = runMs !== null && runMs <= (injected.exit?.afterMs ?? Infinity)
  const exit = endsByCommand ? { afterMs: runMs, exitCode } : injected.exit

  const { healthyAfterMs, readyAfterMs } = behaviourInEnvironment(environment)
  const startupMs = healthyAfterMs === null || readyAfterMs === null ? null : Math.max(healthyAfterMs, readyAfterMs)
  const memoryKillMs = injected.memoryMb === null ? 0 : MEMORY_GROWTH_MS
  const errorExitMs = exit && exit.exitCode !== 0 ? exit.afterMs + 1 : 0 // + 1, because 0 means no failure.
  return { ...injected, exit, startupMs, failsWithinMs: Math.max(memoryKillMs, errorExitMs) }
}

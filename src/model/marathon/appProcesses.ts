/** Reads the simulated processes from the definition of an app or pod. */
import { failuresFromEnvironment, outOfMemoryMs } from '../launchFailures.ts'
import { commandOfArguments, parseCommand } from '../process.ts'
import type { AppPoint } from '../trace/series.ts'
import { embeddedPod } from './podDocument.ts'

export interface AppDocument {
  /** Set for a pod's container. */
  readonly name?: string
  readonly cmd?: string | null
  readonly mem?: number
  readonly args?: readonly string[]
  readonly env?: Readonly<Record<string, unknown>>
  readonly healthChecks?: readonly { readonly gracePeriodSeconds?: number }[]
  readonly readinessChecks?: readonly object[]
}

interface PodDocument {
  readonly environment?: AppDocument['env']
  readonly containers: readonly {
    readonly environment?: AppDocument['env']
    readonly name: string
    readonly healthCheck?: { readonly gracePeriodSeconds?: number }
    readonly image?: object
    readonly exec?: {
      readonly command: { readonly shell?: string; readonly argv?: readonly string[] }
      readonly overrideEntrypoint?: boolean
    }
  }[]
}

export function processesOf({ app: definition }: Pick<AppPoint, 'app'>): readonly AppDocument[] {
  const pod = embeddedPod(definition) as PodDocument | null
  if (!pod) return [definition ?? {}]
  return pod.containers.map(({ name, environment, exec, image, healthCheck }) => {
    const { shell = null, argv = [] } = exec?.command ?? {}
    // Without an image, Mesos runs `argv` only with `overrideEntrypoint`. Otherwise the task fails, like `exit 1`.
    const cmd = shell ?? (image || exec?.overrideEntrypoint ? null : 'exit 1')
    return {
      name,
      healthChecks: healthCheck ? [healthCheck] : [],
      cmd,
      args: argv,
      env: { ...pod.environment, ...environment },
    }
  })
}

export const commandOf = ({ cmd, args = [] }: AppDocument): string =>
  (cmd ?? commandOfArguments(args)) || 'sleep infinity'

/** When a process ends by itself, through its command or its environment. `ms` is Infinity if it never does. */
function ownEndOf(process: AppDocument): { readonly ms: number; readonly fails: boolean } {
  const { runMs, exitCode } = parseCommand(commandOf(process))
  const failures = failuresFromEnvironment(process.env)
  const ends = [
    { ms: runMs ?? Infinity, fails: exitCode !== 0 },
    { ms: failures.exit?.afterMs ?? Infinity, fails: failures.exit?.exitCode !== 0 },
    { ms: outOfMemoryMs(failures, process.mem ?? Number.MAX_VALUE) ?? Infinity, fails: true },
  ]
  return ends.reduce((first, end) => (end.ms < first.ms ? end : first))
}

/** For how long an instance runs without any fault: until its first process fails, or its last one finishes. */
export function ownLifetimeMs(definition: AppPoint['app']): number {
  const ends = processesOf({ app: definition }).map(ownEndOf)
  const failures = ends.filter(({ fails }) => fails)
  return Math.min(...failures.map(({ ms }) => ms), Math.max(...ends.map(({ ms }) => ms)))
}

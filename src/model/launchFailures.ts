/** Simulated failures of a launch: set by variables in a task's environment, or by the action `failLaunches`. */

/** Steps of a container's launch on its agent, before the task starts. */
export const CONTAINER_STEPS = ['pull', 'fetch', 'start', 'register'] as const
export type ContainerStep = (typeof CONTAINER_STEPS)[number]

/** `exit`: the process exits with an error; `memory`: it exceeds its memory limit. */
export const LAUNCH_STEPS = [...CONTAINER_STEPS, 'exit', 'memory'] as const
export type LaunchStep = (typeof LAUNCH_STEPS)[number]

/** Examples: `MESOSCOPE_PULL=fail`, `MESOSCOPE_EXIT=3`, `MESOSCOPE_MEMORY=512` (MB) or `MESOSCOPE_MEMORY=leak`. */
export const FAILURE_VARIABLES = {
  pull: 'MESOSCOPE_PULL',
  fetch: 'MESOSCOPE_FETCH',
  start: 'MESOSCOPE_START',
  register: 'MESOSCOPE_REGISTER',
  exit: 'MESOSCOPE_EXIT',
  exitAfter: 'MESOSCOPE_EXIT_AFTER',
  memory: 'MESOSCOPE_MEMORY',
} as const

/** Time in which a process grows to its final size, at a constant rate. */
export const MEMORY_GROWTH_MS = 10_000
/** Run time of a process that exits, unless `MESOSCOPE_EXIT_AFTER` sets another. */
export const DEFAULT_EXIT_AFTER_MS = 1000

export interface ProcessExit {
  readonly afterMs: number
  readonly exitCode: number
}

export interface LaunchFailures {
  /** Steps that fail, if the launch has them: a task without an image has no pull. */
  readonly steps: readonly ContainerStep[]
  readonly exit: ProcessExit | null
  /** Final size of the process in MB; Infinity for a leak, null if it stays within any limit. */
  readonly memoryMb: number | null
}

type Environment = Readonly<Record<string, unknown>>

function textIn(environment: Environment, name: string): string {
  const value = environment[name]
  return typeof value === 'string' ? value.trim().toLowerCase() : ''
}

function numberIn(environment: Environment, name: string): number | null {
  const text = textIn(environment, name)
  return /^\d{1,9}(?:\.\d+)?$/.test(text) ? Number(text) : null
}

function exitIn(environment: Environment): ProcessExit | null {
  const code = numberIn(environment, FAILURE_VARIABLES.exit)
  const seconds = numberIn(environment, FAILURE_VARIABLES.exitAfter)
  if (code === null && seconds === null) return null
  return { afterMs: seconds === null ? DEFAULT_EXIT_AFTER_MS : Math.round(seconds * 1000), exitCode: (code ?? 1) & 255 }
}

export function failuresFromEnvironment(environment: Environment = {}): LaunchFailures {
  const leaks = textIn(environment, FAILURE_VARIABLES.memory) === 'leak'
  return {
    steps: CONTAINER_STEPS.filter((step) => textIn(environment, FAILURE_VARIABLES[step]) === 'fail'),
    exit: exitIn(environment),
    memoryMb: leaks ? Infinity : numberIn(environment, FAILURE_VARIABLES.memory),
  }
}

/** Time from the start of a process until it exceeds a limit, or null if it never does. A leak takes a fixed time. */
export function outOfMemoryMs({ memoryMb }: LaunchFailures, limitMb: number): number | null {
  if (memoryMb === null || memoryMb <= limitMb) return null
  if (memoryMb === Infinity) return MEMORY_GROWTH_MS / 2
  return Math.max(1, Math.floor((MEMORY_GROWTH_MS * limitMb) / memoryMb))
}

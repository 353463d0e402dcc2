/**
 * Behaviour of a task's process, parsed from its command: `sleep N`, `exit N`, `true`, `false` and a plain `echo`, joined
 * by `;` or `&&`, are simulated, a leading `trap '' TERM;` ignores SIGTERM, any other command runs until it is killed.
 */
export interface ProcessScript {
  /** Run time in ms, or null if the process runs until it is killed. */
  readonly runMs: number | null
  readonly exitCode: number
  readonly ignoresSigterm: boolean
}

/** What the menu entries for an upgrade and a broken version add to an app. Sharing keeps both. */
export const VERSION_VARIABLE = 'DEPLOYED_VERSION'
export const HEALTH_COMMAND = './healthy'

const STEP = /^(?:sleep\s+(\d+(?:\.\d+)?|infinity)|exit\s+(\d{1,3})|true|false)$/
const TRAP = /^trap\s+(?:''|"")\s+(?:SIG)?TERM$/
/** Text in which the shell sees no operators: a quotation, or an escaped character. */
const QUOTED = /'[^']*'|"(?:\\.|[^"\\])*"|\\./gs
const QUOTED_OR_SEPARATOR = new RegExp(`${QUOTED.source}|(;|&&)`, 'gs')

/** Splits a command at the separators outside quotes: `a; b && c` gives `['a', ';', ' b ', '&&', ' c']`. */
export function splitCommand(command: string): readonly string[] {
  const parts: string[] = []
  let start = 0
  for (const { 1: separator, index } of command.matchAll(QUOTED_OR_SEPARATOR)) {
    if (!separator) continue
    parts.push(command.slice(start, index), separator)
    start = index + separator.length
  }
  return [...parts, command.slice(start)]
}

/** The words of an `echo` that starts no other program, and so ends at once. Null for any other step. */
export function echoedWords(step: string): string | null {
  const words = /^echo(?:[ \t]+|$)(.*)$/s.exec(step)?.[1]
  if (words === undefined) return null
  // Double quotes do not prevent a command substitution.
  const unquoted = words.replace(QUOTED, (text) => (text.startsWith('"') && /\$\(|`/.test(text) ? '`' : '_'))
  return /[|&`()<'"\\\n]|(?:^|\s)#/.test(unquoted.replace(/>&\d/g, '')) ? null : words
}

/** Without a command, an image's entry point runs. Its duration is unknown, so it runs until it is killed. */
export function parseCommand(command = 'sleep infinity'): ProcessScript {
  const parts = splitCommand(command).map((part) => part.trim())
  const ignoresSigterm = TRAP.test(parts[0] ?? '')
  let runMs = 0
  let exitCode = 0
  for (const [n, part] of parts.entries()) {
    const isSeparator = n % 2 === 1
    if (isSeparator || part === '' || (n === 0 && ignoresSigterm)) continue
    if (exitCode !== 0 && parts[n - 1] === '&&') continue
    const match = STEP.exec(echoedWords(part) === null ? part : 'true')
    const [, sleepSeconds, exitArgument] = match ?? []
    if (!match || sleepSeconds === 'infinity') return { runMs: null, exitCode: 0, ignoresSigterm }
    if (sleepSeconds !== undefined) runMs += Math.round(Number(sleepSeconds) * 1000)
    else if (exitArgument !== undefined) return { runMs, exitCode: Number(exitArgument) & 255, ignoresSigterm }
    exitCode = part === 'false' ? 1 : 0
  }
  return { runMs, exitCode, ignoresSigterm }
}

const SHELL_CALL = /^(?:(?:\/usr)?\/bin\/)?(?:ba|da|a)?sh -[lx]*c$/

/** Whether an argument list passes a script to a shell, as `['sh', '-c', 'exit 1']` does. */
export const isShellCall = (args: readonly string[]): boolean =>
  args.length > 2 && SHELL_CALL.test(`${args[0]} ${args[1]}`)

/** The command that is simulated for an argument list. */
export const commandOfArguments = (args: readonly string[]): string =>
  (isShellCall(args) ? args.slice(2, 3) : args).join(' ')

/** Whether a command runs until it is killed only because it has a step that is not simulated. */
export function isAssumedEndless(command: string): boolean {
  return parseCommand(command).runMs === null && !/\bsleep\s+infinity\b/.test(command)
}

/** Behaviour of a process that its environment variables set. */
export interface ProcessBehaviour {
  /** Ms from the start until health checks succeed, and until readiness checks succeed; null for never. */
  readonly healthyAfterMs: number | null
  readonly readyAfterMs: number | null
  /** Ms from SIGTERM to the end of the process. */
  readonly shutdownMs: number
}

/** Variables of an app's `env` that set the behaviour, in seconds. The first two can also be `never`. */
export const BEHAVIOUR_VARIABLES = {
  healthyAfter: 'MESOSCOPE_HEALTHY_AFTER',
  readyAfter: 'MESOSCOPE_READY_AFTER',
  shutdown: 'MESOSCOPE_SHUTDOWN',
} as const

type Environment = Readonly<Record<string, string>>

function msIn(environment: Environment, name: string): number | null {
  const text = environment[name]?.trim() ?? ''
  if (text === 'never') return null
  const seconds = Number(text)
  return Number.isFinite(seconds) && seconds > 0 ? Math.round(seconds * 1000) : 0
}

/**
 * Parses the variables. By default a process is healthy at once, ends immediately after SIGTERM, and is ready as
 * soon as it is healthy.
 */
export function behaviourInEnvironment(environment: Environment = {}): ProcessBehaviour {
  const { healthyAfter, readyAfter, shutdown } = BEHAVIOUR_VARIABLES
  const healthyAfterMs = msIn(environment, healthyAfter)
  const readyAfterMs = readyAfter in environment ? msIn(environment, readyAfter) : healthyAfterMs
  return { healthyAfterMs, readyAfterMs, shutdownMs: msIn(environment, shutdown) ?? 0 }
}

/** The subset of the environment that sets the behaviour, or undefined if there is none. */
export function behaviourVariablesIn(environment: Environment = {}): Environment | undefined {
  const present = Object.values(BEHAVIOUR_VARIABLES).filter((name) => name in environment)
  return present.length === 0 ? undefined : Object.fromEntries(present.map((name) => [name, environment[name] ?? '']))
}

/** Command for a task of a batch framework. `parseCommand` parses it back to the same script. */
export function formatCommand(script: ProcessScript): string {
  const trap = script.ignoresSigterm ? "trap '' TERM; " : ''
  const sleep = script.runMs === null ? 'sleep infinity' : `sleep ${script.runMs / 1000}`
  const exit = script.runMs !== null && script.exitCode !== 0 ? `; exit ${script.exitCode}` : ''
  return `${trap}${sleep}${exit}`
}

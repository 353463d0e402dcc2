/**
 * The lines that Mesos 0.20 to 1.11, Marathon 0.8 to 1.11 and the kernel print about a launch (docs/logs.md). A pattern
 * is searched anywhere in a line, so prefixes do not matter, and it begins with four fixed characters, or a choice of such.
 */
import type { LogCause, Program } from './report.ts'

export interface LinePattern {
  readonly pattern: RegExp
  readonly program: Program | null
  /** Number among the twelve steps. */
  readonly step?: number
  readonly cause?: LogCause
  /** Whether the line only suggests its cause. */
  readonly isGuess?: true
  /** Causes that this line shows to be over. */
  readonly ends?: readonly LogCause[]
  /** A guessed cause that this line makes likely; without such a guess the line means nothing. */
  readonly confirms?: LogCause
}

const PLACEHOLDERS: Readonly<Record<string, string>> = {
  '<T>': `'?(?<task>[^\\s',]+?)'?(?=[\\s,]|$)`,
  '<TS>': `task(?: group containing tasks \\[ (?<tasks>[^\\]]{1,2000}) \\]| '?(?<task>[^\\s']+)'?)`,
  '<E>': `'{0,2}(?<executor>[^\\s']+)'?`,
  '<U>': `(?<state>TASK_[A-Z_]+) (?:\\([^)]{0,80}\\) )?for task '?(?<task>[^\\s']+)'?`,
  '<APP>': `\\[?(?<app>/?[^\\s\\]]+)`,
  '<N>': `[1-9]\\d*`,
}

type More = Omit<LinePattern, 'pattern' | 'program'>

function line(program: Program | null, source: string, more: More = {}): LinePattern {
  const filled = source.replace(/<[A-Z]+>/g, (name) => PLACEHOLDERS[name] as string)
  return { pattern: new RegExp(filled, 'y'), program, ...more }
}

const CONNECTED = ['no-leader', 'scheduler-not-registered', 'scheduler-refused'] as const

/** Messages and states. The first pattern that matches counts. */
export const STEP_PATTERNS: readonly LinePattern[] = [
  line('agent', 'Handling status update <U>', { step: 9 }),
  line('agent', 'Forwarding the update <U>', { step: 10 }),
  line('master', 'Status update <U>.{0,200} from (?:agent|slave)', { step: 10 }),
  line('master', 'Forwarding status update <U>', { step: 11 }),
  line('master', "Sending status update <U>[^']{0,300}(?:'(?<message>.*))?", { step: 11 }),
  line('scheduler', 'status update for task (?<task>\\S+?): (?<state>TASK_[A-Z_]+)(?: \\((?<message>.*))?', {
    step: 11,
  }),
  line('scheduler', "Received status update (?<state>TASK_[A-Z_]+) for task '(?<task>[^']+)'", { step: 11 }),
  line('events', '"taskStatus": ?"(?<state>TASK_[A-Z_]+)"', { step: 12 }),
  line(null, 'status update <U>'),
  line('master', 'Launching task <T> of framework', { step: 7 }),
  line('agent', 'Got assigned <TS>', { step: 7 }),
  line('agent', 'Launching <TS> for framework', { step: 7 }),
  line('agent', 'Queuing <TS> for executor <E>'),
  line('agent', 'Queued <TS> for executor <E>'),
  line('agent', 'Sending (?:queued )?<TS> to executor <E>', { step: 8 }),
  line('agent', 'Flushing queued task <T> for executor <E>', { step: 8 }),
  line('executor', 'Starting task <T>\\s*$', { step: 8 }),
  line('agent', 'Launching executor <E>'),
  line('agent', 'Got registration for executor <E>'),
  line('agent', 'Received Subscribe request for HTTP executor <E>'),
  line('executor', 'Executor registered on (?:agent|slave)'),
  line('master', 'Received (?:SUBSCRIBE call|subscription request|(?:re-)?registration request) for', { step: 1 }),
  line('scheduler', 'Registered as \\S+ to master', { step: 1, ends: CONNECTED }),
  line('scheduler', 'Framework (?:re-?)?registered with', { step: 1, ends: CONNECTED }),
  line('master', 'Added framework \\S', { ends: ['scheduler-refused'] }),
  line('master', 'Sending (?:\\d+ )?offers ', { step: 5, ends: ['no-agents', 'no-leader'] }),
  line('scheduler', 'Processing offer: ', { step: 5, ends: CONNECTED }),
  line('master', 'Processing DECLINE call', { step: 3 }),
  line('scheduler', 'No match for:', { step: 3 }),
  line('scheduler', 'Decline with default filter', { step: 3 }),
  line('scheduler', 'POST /v2/(?:apps|pods|groups)\\S* HTTP/[\\d.]+" 20', { step: 4 }),
  line('scheduler', 'Computed new deployment plan', { step: 4 }),
  line('master', 'Processing (?:ACCEPT call|reply) for offers', { step: 6 }),
  line('scheduler', 'Processing \\w+(?:\\(.{0,2000}\\))? for instance', { step: 6 }),
  line('master', 'Processing (?:SUPPRESS|REVIVE) call'),
  line('master', 'Processing ACKNOWLEDGE call', { ends: ['update-unacknowledged'] }),
  line('agent', 'status update acknowledgement', { ends: ['update-unacknowledged'] }),
  line('master', 'Elected as the leading master', { ends: ['no-leader'] }),
  line(null, 'connected to ZooKeeper', { ends: ['no-leader'] }),
  line('master', 'egistered (?:agent|slave) \\S', { ends: ['no-agents'] }),
  line('agent', 'Finished recovery', { ends: ['agent-start-failed'] }),
  line('events', '"eventType": ?"'),
  line(null, 'Failed to shutdown socket', { confirms: 'scheduler-not-registered' }),
]

const trouble = (cause: LogCause, program: Program | null, ...sources: string[]): readonly LinePattern[] =>
  sources.map((source) => line(program, source, { cause }))
const guess = (cause: LogCause, program: Program, ...sources: string[]): readonly LinePattern[] =>
  sources.map((source) => line(program, source, { cause, isGuess: true }))

/** Troubles, in a line of their own or in the message of a status update. The first pattern that matches counts. */
export const CAUSE_PATTERNS: readonly LinePattern[] = [
  ...trouble(
    'agent-start-failed',
    'agent',
    'Failed to perform recovery',
    'Failed to initialize systemd',
    'Failed to create a containerizer',
  ),
  ...trouble('no-leader', null, 'Timed out waiting to connect to ZooKeeper'),
  ...trouble('scheduler-refused', 'master', 'Refusing (?:subscription|(?:re-)?registration) of framework'),
  ...trouble(
    'image-pull-failed',
    null,
    "Failed to (?:run )?'docker [^']{0,300}pull ",
    "Failed to perform 'curl'",
    'Unexpected HTTP response .{0,80}(?:manifest|blob)',
  ),
  ...trouble('fetch-failed', null, "Failed to fetch(?: all URIs| URIs| '|: )", 'Failed to run mesos-fetcher'),
  ...trouble(
    'executor-timeout',
    null,
    'Terminating executor <E>.{0,300} did not register within',
    'Executor did not register within',
  ),
  ...trouble('out-of-memory', null, 'Memory limit exceeded', 'OOM detected for container'),
  ...trouble(
    'out-of-memory',
    'kernel',
    'Memory cgroup out of memory',
    'killed as a result of limit of',
    'Out of memory: Kill',
    'invoked oom-killer',
    'oom-kill:constraint',
  ),
  ...trouble(
    'health-check-failed',
    null,
    'Detected unhealthy .{0,300}? of app <APP>',
    'Detected unhealthy (?:task|instance)',
    "for task '(?<task>[^']+)' failed \\d+ times consecutively",
    'Received health result[^:]{0,200}: \\[Unhealthy\\((?:task \\[)?(?<task>[^,\\]]+)',
    'was killed for failing too many health checks',
  ),
  ...trouble(
    'command-failed',
    null,
    '(?:Command|Container) exited with status <N>',
    'Container exited on error: exited with status <N>',
  ),
  ...trouble(
    'container-start-failed',
    null,
    'None of the enabled containerizers',
    'failed to start: ',
    'Failed to launch container',
  ),
  ...trouble('staging-timeout', 'scheduler', 'Should kill: .{0,300} was staged'),
  ...trouble('stale-offer', null, 'ACCEPT call used invalid offers', 'Task launched with invalid offers'),
  ...trouble(
    'agent-lost',
    null,
    'Marking agent .{0,300}unreachable',
    'Shutting down (?:agent|slave) .{0,300}health check time',
    'attempted to re-?register after removal',
    '(?:Agent|Slave) \\S+ (?:removed|is unreachable)',
  ),
  ...trouble(
    'executor-exited',
    'agent',
    'Executor <E> of framework \\S+ (?:has )?(?:exited with status <N>|terminated with signal (?!Terminated))',
  ),
  ...trouble('executor-exited', null, 'Abnormal executor termination', 'Executor terminated'),
  ...trouble('kill-unanswered', 'scheduler', 'No kill ack received for'),
  ...trouble('scheduler-gone', 'master', 'Framework failover timeout, removing framework'),
  ...trouble(
    'constraint-unmet',
    'scheduler',
    'Constraints for (?:run spec|app) <APP>\\]? not satisfied',
    'did not satisfy constraints for app <APP>',
  ),
  ...trouble(
    'port-unavailable',
    'scheduler',
    "(?:Couldn't find host port|Cannot find range with host port|Insufficient ports in offer)(?:.{0,200} for (?:run spec|app) <APP>)?",
  ),
  ...trouble(
    'insufficient-resources',
    'scheduler',
    'Not all basic resources satisfied',
    ' NOT SATISFIED',
    '(?:cpus|cpu|mem|disk|gpus) not in offer',
  ),
  ...guess(
    'insufficient-resources',
    'scheduler',
    'Insufficient (?:resources )?for <APP>',
    'No matching offer for <APP>',
  ),
  ...trouble('update-unacknowledged', 'agent', 'Resending (?:task )?status update'),
  ...trouble('backoff', 'scheduler', 'Task launch delay for <APP>.{0,200}(?:is now|is set to| to) \\[?<N>'),
  ...guess('scheduler-not-registered', 'scheduler', 'Attempting to register without authentication'),
  ...guess('no-agents', 'master', 'Recovered 0 (?:agents|slaves) from the [Rr]egistry'),
]

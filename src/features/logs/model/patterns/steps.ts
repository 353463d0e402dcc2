/**
 * Patterns for the normal log lines of Mesos 0.20 to 1.11 and Marathon 0.8 to 1.11. Each row has the program that prints
 * the line (null: unspecified), a regular expression, and what the line means. `step` is its place in a launch, and a
 * `recovery` resolves problems that earlier lines have shown. pattern.ts defines placeholders such as `<TASK>`.
 *
 * A pattern must begin with literal text (or a choice of such texts), by which it is indexed. A condition on the text
 * before that is therefore written as a lookbehind at the pattern's end.
 */
import { STEP } from '../causes.ts'
import type { Program } from '../report.ts'
import { type StepPattern, stepPattern } from './pattern.ts'
import type { Recovery } from './recoveries.ts'

/** Without a `meaning`, the line only tells which program wrote the log, and which tasks and executors exist. */
function progress(program: Program | null, regex: string, meaning: { step?: number; recovery?: Recovery } = {}) {
  return stepPattern(program, regex, { kind: 'progress', ...meaning })
}

/** A line that resolves the problems of the one task that it is about. */
const taskRecovery = (program: Program | null, regex: string, recovery: Recovery) =>
  stepPattern(program, regex, { kind: 'taskRecovery', recovery })

/** The first pattern that matches counts. */
export const STEP_PATTERNS: readonly StepPattern[] = [
  // Status updates.
  progress('agent', 'Handling status update <UPDATE>', { step: STEP.updateToAgent }),
  progress('agent', 'Forwarding the update <UPDATE>', { step: STEP.updateToMaster }),
  progress('master', 'Status update <UPDATE>.{0,200}from <AGENT_WORD>', { step: STEP.updateToMaster }),
  progress('master', 'Forwarding status update <UPDATE>', { step: STEP.updateToScheduler }),
  progress('master', "Sending status update <UPDATE>[^']{0,300}(?:'(?<message>.*))?", { step: STEP.updateToScheduler }),
  progress('scheduler', 'status update for task (?<task>\\S+?): (?<state>TASK_[A-Z_]+)(?: \\((?<message>.*))?', {
    step: STEP.updateToScheduler,
  }),
  progress('scheduler', "Received status update (?<state>TASK_[A-Z_]+) for task '(?<task>[^']+)'", {
    step: STEP.updateToScheduler,
  }),
  progress('events', '"taskStatus": ?"(?<state>TASK_[A-Z_]+)"', { step: STEP.updateToClient }),
  progress(null, 'status update <UPDATE>'),

  // A task on its way to the executor.
  progress('master', 'Launching task group \\{ (?<tasks>[^}]{1,2000}) \\} of framework', { step: STEP.taskToAgent }),
  progress('master', 'Launching task <TASK> of framework', { step: STEP.taskToAgent }),
  progress('agent', 'Got assigned <TASK_OR_GROUP>', { step: STEP.taskToAgent }),
  progress('agent', 'Launching <TASK_OR_GROUP> for framework', { step: STEP.taskToAgent }),
  progress('agent', 'Queuing <TASK_OR_GROUP> for executor <EXECUTOR>'),
  progress('agent', 'Queued <TASK_OR_GROUP> for executor <EXECUTOR>'),
  progress(
    'agent',
    'Sending (?:queued task|task)(?: group containing tasks \\[ (?<tasks>[^\\]]{1,2000}) \\]| <TASK>) to executor <EXECUTOR>',
    { step: STEP.taskToExecutor },
  ),
  progress('agent', 'Flushing queued task <TASK> for executor <EXECUTOR>', { step: STEP.taskToExecutor }),
  progress('executor', 'Starting task <TASK>\\s*$', { step: STEP.taskToExecutor }),
  progress('executor', '(?:Finished launching|Successfully launched) tasks \\[ (?<tasks>[^\\]]{1,2000}) \\]', {
    step: STEP.taskToExecutor,
  }),

  // Exits, kills and health checks.
  stepPattern('executor', 'completed in state TASK_KILLED', { kind: 'kill', recovery: 'taskEnded' }),
  // But not "… failed: Command exited with status 1": that is a health check, and the task still runs.
  taskRecovery(
    null,
    '(?:Command|Container) (?:exited with status |terminated with signal)(?<!failed: Command (?:exited with status |terminated with signal))',
    'taskEnded',
  ),
  stepPattern('executor', '(?:Received killTask|Received kill for task|Killing docker task)', { kind: 'kill' }),
  stepPattern('executor', '(?:Sending SIGTERM to process tree|Executor asked to shutdown)', { kind: 'kill' }),
  stepPattern(null, '(?:Asked to kill|to kill|Processing KILL call for|Killing) task <TASK_OR_INSTANCE>', {
    kind: 'kill',
  }),
  stepPattern('scheduler', '(?:Send kill request for|Process kill for) <TASK_OR_INSTANCE>', { kind: 'kill' }),
  // "… [TASK] on host h … Performing no kill": the task is unhealthy, but unreachable.
  stepPattern('scheduler', 'Performing no kill(?<=\\[(?<task>[^\\s[\\]]+)\\] on host .{0,400})', {
    kind: 'killSkipped',
  }),
  taskRecovery(
    'executor',
    "Received task health update(?:, healthy: true| for task '(?<task>[^']+)', task is healthy)",
    'taskHealthy',
  ),
  taskRecovery(null, 'health check for task <TASK_OR_INSTANCE>. passed', 'taskHealthy'),
  taskRecovery('scheduler', 'Received health result.{0,300}?: \\[Healthy\\(<TASK_OR_INSTANCE>', 'taskHealthy'),

  // An executor starts.
  progress('agent', 'Launching executor <EXECUTOR>'),
  progress('agent', 'Got registration for executor <EXECUTOR>'),
  progress('agent', 'Received Subscribe request for HTTP executor <EXECUTOR>'),
  progress('executor', 'Executor registered on <AGENT_WORD>'),

  // A scheduler subscribes.
  progress(
    'master',
    'Received (?:SUBSCRIBE call|subscription request|registration request|re-registration request) (?:for|from (?:scheduler|framework))',
    { step: STEP.subscribe },
  ),
  progress('scheduler', '(?:Registered as \\S+ to master|Re-registered to id: )', {
    step: STEP.subscribe,
    recovery: 'schedulerSubscribed',
  }),
  progress('scheduler', 'Framework (?:registered|re-registered|reregistered) with', {
    step: STEP.subscribe,
    recovery: 'schedulerSubscribed',
  }),
  progress('master', 'Framework \\S+ .{0,300}failed over\\s*$', { recovery: 'frameworkReconnected' }),
  progress('master', '(?:Activated framework |Allowing framework )', { recovery: 'frameworkReconnected' }),
  stepPattern('scheduler', 'Disconnected \\(mesosphere\\.marathon\\.MarathonScheduler', {
    kind: 'schedulerDisconnected',
  }),
  progress('scheduler', 'Task launch delay for .{1,300} reset to zero', { recovery: 'delayReset' }),
  progress('master', '(?:Added|Adding|Subscribing|Registering) framework \\S', { recovery: 'frameworkAdded' }),

  // Offers, requests to Marathon, and calls to the master.
  progress('master', 'Sending (?:\\d+ )?offers ', { step: STEP.offer, recovery: 'offersSent' }),
  progress('scheduler', 'Processing offer: ', { step: STEP.offer, recovery: 'schedulerSubscribed' }),
  progress('master', 'Processing DECLINE call', { step: STEP.decline, recovery: 'schedulerCalled' }),
  progress('scheduler', 'No match for:', { step: STEP.decline }),
  progress('scheduler', 'Decline with default filter', { step: STEP.decline }),
  progress('scheduler', 'POST /v2/(?:apps|pods|groups)\\S* HTTP/[\\d.]+" 20', {
    step: STEP.submitApp,
    recovery: 'requestAccepted',
  }),
  progress('scheduler', '(?:POST|PUT) (?:/v2/|//)\\S{0,200}?(?:apps|pods|groups)\\S* HTTP/[\\d.]+" 20', {
    recovery: 'requestAccepted',
  }),
  progress('scheduler', 'Computed new deployment plan', { step: STEP.submitApp, recovery: 'requestAccepted' }),
  progress('master', 'Processing (?:ACCEPT call|reply) for offers', { step: STEP.accept, recovery: 'schedulerCalled' }),
  progress('scheduler', 'Processing \\w+(?:\\(.{0,2000}\\))? for instance', { step: STEP.accept }),
  progress('master', 'Processing (?:SUPPRESS|REVIVE) call', { recovery: 'schedulerCalled' }),
  taskRecovery('master', 'Processing ACKNOWLEDGE call', 'acknowledged'),
  taskRecovery(
    'agent',
    'status update acknowledgement(?<!(?:Ignoring|Dropping|Failed to handle) status update acknowledgement)',
    'acknowledged',
  ),

  // Masters and agents join the cluster.
  progress('master', 'Elected as the leading master', { recovery: 'masterElected' }),
  progress('master', 'The newly elected leader is master@', { recovery: 'leaderFound' }),
  progress('master', 'Successfully recovered registrar', { recovery: 'registryRead' }),
  progress('master', 'Successfully joined the Paxos group', { recovery: 'quorumReached' }),
  progress(null, '(?:connected to ZooKeeper|Session establishment complete|session establishment complete)', {
    recovery: 'zookeeperConnected',
  }),
  progress('agent', '(?:Registered|Re-registered) with master', { recovery: 'agentRegistered' }),
  // An agent that was only disconnected is reactivated; before 1.5 the master logs only that it begins to do so.
  progress(
    'master',
    '(?:Registered|Re-registered|Reregistered|Reactivating re-registered|Re-registering) <AGENT_WORD> \\S',
    { recovery: 'agentAdmitted' },
  ),
  progress('master', 'Received update of <AGENT_WORD> \\S', { recovery: 'agentCalled' }),
  progress('agent', 'Finished recovery', { recovery: 'agentRecovered' }),
  progress('events', '"eventType": ?"'),

  // Harmless alone, but they confirm an earlier guess that a registration got no answer.
  stepPattern(null, '(?:Failed to shutdown socket|Shutdown failed on fd)', {
    kind: 'confirmation',
    causes: ['scheduler-not-registered', 'agent-not-registered'],
  }),
  stepPattern(null, 'Master (?:attempted|attempting) to send message to disconnected', {
    kind: 'confirmation',
    causes: ['scheduler-not-registered'],
  }),
]

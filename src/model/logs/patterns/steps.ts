/**
 * Patterns for the normal log lines of Mesos 0.20 to 1.11 and Marathon 0.8 to 1.11. Each row has the program that prints
 * the line, a regular expression and what the line means: `step` is its place in a launch (`STEP` in ../report.ts), and
 * `shows` names a recovery, which ends earlier problems. pattern.ts defines the placeholders, such as `<TASK>`.
 */
import { line, type LinePattern } from './pattern.ts'

/** The first pattern that matches counts. */
export const STEP_PATTERNS: readonly LinePattern[] = [
  line('agent', 'Handling status update <UPDATE>', { step: 9 }),
  line('agent', 'Forwarding the update <UPDATE>', { step: 10 }),
  line('master', 'Status update <UPDATE>.{0,200}from <AGENT_WORD>', { step: 10 }),
  line('master', 'Forwarding status update <UPDATE>', { step: 11 }),
  line('master', "Sending status update <UPDATE>[^']{0,300}(?:'(?<message>.*))?", { step: 11 }),
  line('scheduler', 'status update for task (?<task>\\S+?): (?<state>TASK_[A-Z_]+)(?: \\((?<message>.*))?', {
    step: 11,
  }),
  line('scheduler', "Received status update (?<state>TASK_[A-Z_]+) for task '(?<task>[^']+)'", { step: 11 }),
  line('events', '"taskStatus": ?"(?<state>TASK_[A-Z_]+)"', { step: 12 }),
  line(null, 'status update <UPDATE>'),
  line('master', 'Launching task group \\{ (?<tasks>[^}]{1,2000}) \\} of framework', { step: 7 }),
  line('master', 'Launching task <TASK> of framework', { step: 7 }),
  line('agent', 'Got assigned <TASK_OR_GROUP>', { step: 7 }),
  line('agent', 'Launching <TASK_OR_GROUP> for framework', { step: 7 }),
  line('agent', 'Queuing <TASK_OR_GROUP> for executor <EXECUTOR>'),
  line('agent', 'Queued <TASK_OR_GROUP> for executor <EXECUTOR>'),
  line(
    'agent',
    'Sending (?:queued task|task)(?: group containing tasks \\[ (?<tasks>[^\\]]{1,2000}) \\]| <TASK>) to executor <EXECUTOR>',
    { step: 8 },
  ),
  line('agent', 'Flushing queued task <TASK> for executor <EXECUTOR>', { step: 8 }),
  line('executor', 'Starting task <TASK>\\s*$', { step: 8 }),
  line('executor', '(?:Finished launching|Successfully launched) tasks \\[ (?<tasks>[^\\]]{1,2000}) \\]', { step: 8 }),
  line('executor', 'completed in state TASK_KILLED', { isKill: true, shows: 'taskEnded' }),
  // After "failed: ", the command is that of a health check, and the task still runs.
  line(null, '(?:Command|Container) (?:exited with status |terminated with signal)(?<!failed: Command .{19,22})', {
    shows: 'taskEnded',
  }),
  line('executor', '(?:Received killTask|Received kill for task|Killing docker task)', { isKill: true }),
  line('executor', '(?:Sending SIGTERM to process tree|Executor asked to shutdown)', { isKill: true }),
  line(null, '(?:Asked to kill|to kill|Processing KILL call for|Killing) task <TASK_OR_INSTANCE>', { isKill: true }),
  line('scheduler', '(?:Send kill request for|Process kill for) <TASK_OR_INSTANCE>', { isKill: true }),
  line('scheduler', 'Performing no kill(?<=\\[(?<task>[^\\s[\\]]+)\\] on host .{0,400})', { skipsKill: true }),
  line('executor', "Received task health update(?:, healthy: true| for task '(?<task>[^']+)', task is healthy)", {
    shows: 'taskHealthy',
  }),
  line(null, 'health check for task <TASK_OR_INSTANCE>. passed', { shows: 'taskHealthy' }),
  line('scheduler', 'Received health result.{0,300}?: \\[Healthy\\(<TASK_OR_INSTANCE>', { shows: 'taskHealthy' }),
  line('agent', 'Launching executor <EXECUTOR>'),
  line('agent', 'Got registration for executor <EXECUTOR>'),
  line('agent', 'Received Subscribe request for HTTP executor <EXECUTOR>'),
  line('executor', 'Executor registered on <AGENT_WORD>'),
  line(
    'master',
    'Received (?:SUBSCRIBE call|subscription request|registration request|re-registration request) (?:for|from (?:scheduler|framework))',
    { step: 1 },
  ),
  line('scheduler', '(?:Registered as \\S+ to master|Re-registered to id: )', {
    step: 1,
    shows: 'schedulerSubscribed',
  }),
  line('scheduler', 'Framework (?:registered|re-registered|reregistered) with', {
    step: 1,
    shows: 'schedulerSubscribed',
  }),
  line('master', 'Framework \\S+ .{0,300}failed over\\s*$', { shows: 'frameworkReconnected' }),
  line('master', '(?:Activated framework |Allowing framework )', { shows: 'frameworkReconnected' }),
  line('scheduler', 'Disconnected \\(mesosphere\\.marathon\\.MarathonScheduler', { isContext: true }),
  line('scheduler', 'Task launch delay for .{1,300} reset to zero', { shows: 'delayReset' }),
  line('master', '(?:Added|Adding|Subscribing|Registering) framework \\S', { shows: 'frameworkAdded' }),
  line('master', 'Sending (?:\\d+ )?offers ', { step: 5, shows: 'offersSent' }),
  line('scheduler', 'Processing offer: ', { step: 5, shows: 'schedulerSubscribed' }),
  line('master', 'Processing DECLINE call', { step: 3, shows: 'schedulerCalled' }),
  line('scheduler', 'No match for:', { step: 3 }),
  line('scheduler', 'Decline with default filter', { step: 3 }),
  line('scheduler', 'POST /v2/(?:apps|pods|groups)\\S* HTTP/[\\d.]+" 20', { step: 4, shows: 'requestAccepted' }),
  line('scheduler', '(?:POST|PUT) (?:/v2/|//)\\S{0,200}?(?:apps|pods|groups)\\S* HTTP/[\\d.]+" 20', {
    shows: 'requestAccepted',
  }),
  line('scheduler', 'Computed new deployment plan', { step: 4, shows: 'requestAccepted' }),
  line('master', 'Processing (?:ACCEPT call|reply) for offers', { step: 6, shows: 'schedulerCalled' }),
  line('scheduler', 'Processing \\w+(?:\\(.{0,2000}\\))? for instance', { step: 6 }),
  line('master', 'Processing (?:SUPPRESS|REVIVE) call', { shows: 'schedulerCalled' }),
  line('master', 'Processing ACKNOWLEDGE call', { shows: 'acknowledged' }),
  line(
    'agent',
    'status update acknowledgement(?<!(?:Ignoring|Dropping|Failed to handle) status update acknowledgement)',
    { shows: 'acknowledged' },
  ),
  line('master', 'Elected as the leading master', { shows: 'masterElected' }),
  line('master', 'The newly elected leader is master@', { shows: 'leaderFound' }),
  line('master', 'Successfully recovered registrar', { shows: 'registryRead' }),
  line('master', 'Successfully joined the Paxos group', { shows: 'quorumReached' }),
  line(null, '(?:connected to ZooKeeper|ession establishment complete)', { shows: 'zookeeperConnected' }),
  line('agent', '(?:Registered|Re-registered) with master', { shows: 'agentRegistered' }),
  // An agent that was only disconnected is reactivated; before 1.5 the master logs only that it begins to do so.
  line(
    'master',
    '(?:Registered|Re-registered|Reregistered|Reactivating re-registered|Re-registering) <AGENT_WORD> \\S',
    { shows: 'agentAdmitted' },
  ),
  line('master', 'Received update of <AGENT_WORD> \\S', { shows: 'agentCalled' }),
  line('agent', 'Finished recovery', { shows: 'agentRecovered' }),
  line('events', '"eventType": ?"'),
  line(null, '(?:Failed to shutdown socket|Shutdown failed on fd)', {
    confirms: ['scheduler-not-registered', 'agent-not-registered'],
  }),
  line('master', 'Master (?:attempted|attempting) to send message to disconnected', {
    confirms: ['scheduler-not-registered'],
  }),
]

/** Messages and states that Mesos 0.20 to 1.11 and Marathon 0.8 to 1.11 print about a launch. */
import { line, type LinePattern } from './pattern.ts'

/** The first pattern that matches counts. */
export const STEP_PATTERNS: readonly LinePattern[] = [
  line('agent', 'Handling status update <U>', { step: 9 }),
  line('agent', 'Forwarding the update <U>', { step: 10 }),
  line('master', 'Status update <U>.{0,200}from <A>', { step: 10 }),
  line('master', 'Forwarding status update <U>', { step: 11 }),
  line('master', "Sending status update <U>[^']{0,300}(?:'(?<message>.*))?", { step: 11 }),
  line('scheduler', 'status update for task (?<task>\\S+?): (?<state>TASK_[A-Z_]+)(?: \\((?<message>.*))?', {
    step: 11,
  }),
  line('scheduler', "Received status update (?<state>TASK_[A-Z_]+) for task '(?<task>[^']+)'", { step: 11 }),
  line('events', '"taskStatus": ?"(?<state>TASK_[A-Z_]+)"', { step: 12 }),
  line(null, 'status update <U>'),
  line('master', 'Launching task group \\{ (?<tasks>[^}]{1,2000}) \\} of framework', { step: 7 }),
  line('master', 'Launching task <T> of framework', { step: 7 }),
  line('agent', 'Got assigned <TS>', { step: 7 }),
  line('agent', 'Launching <TS> for framework', { step: 7 }),
  line('agent', 'Queuing <TS> for executor <E>'),
  line('agent', 'Queued <TS> for executor <E>'),
  line(
    'agent',
    'Sending (?:queued task|task)(?: group containing tasks \\[ (?<tasks>[^\\]]{1,2000}) \\]| <T>) to executor <E>',
    { step: 8 },
  ),
  line('agent', 'Flushing queued task <T> for executor <E>', { step: 8 }),
  line('executor', 'Starting task <T>\\s*$', { step: 8 }),
  line('executor', '(?:Finished launching|Successfully launched) tasks \\[ (?<tasks>[^\\]]{1,2000}) \\]', { step: 8 }),
  line('executor', 'completed in state TASK_KILLED', { isKill: true, shows: 'taskEnded' }),
  // After "failed: ", the command is that of a health check, and the task still runs.
  line(null, '(?:Command|Container) (?:exited with status |terminated with signal)(?<!failed: Command .{19,22})', {
    shows: 'taskEnded',
  }),
  line('executor', '(?:Received killTask|Received kill for task|Killing docker task)', { isKill: true }),
  line('executor', '(?:Sending SIGTERM to process tree|Executor asked to shutdown)', { isKill: true }),
  line(null, '(?:Asked to kill|to kill|Processing KILL call for|Killing) task <I>', { isKill: true }),
  line('scheduler', '(?:Send kill request for|Process kill for) <I>', { isKill: true }),
  line('executor', "Received task health update(?:, healthy: true| for task '(?<task>[^']+)', task is healthy)", {
    shows: 'taskHealthy',
  }),
  line(null, 'health check for task <I>. passed', { shows: 'taskHealthy' }),
  line('scheduler', 'Received health result.{0,300}?: \\[Healthy\\(<I>', { shows: 'taskHealthy' }),
  line('agent', 'Launching executor <E>'),
  line('agent', 'Got registration for executor <E>'),
  line('agent', 'Received Subscribe request for HTTP executor <E>'),
  line('executor', 'Executor registered on <A>'),
  line(
    'master',
    'Received (?:SUBSCRIBE call|subscription request|registration request|re-registration request) (?:for|from (?:scheduler|framework))',
    {
      step: 1,
    },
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
  line('master', 'Successfully recovered registrar', { shows: 'registryRead' }),
  line('master', 'Successfully joined the Paxos group', { shows: 'quorumReached' }),
  line(null, '(?:connected to ZooKeeper|ession establishment complete)', { shows: 'zookeeperConnected' }),
  line('agent', '(?:Registered|Re-registered) with master', { shows: 'agentRegistered' }),
  // An agent that was only disconnected is reactivated; before 1.5 the master logs only that it begins to do so.
  line('master', '(?:Registered|Re-registered|Reregistered|Reactivating re-registered|Re-registering) <A> \\S', {
    shows: 'agentAdmitted',
  }),
  line('master', 'Received update of <A> \\S', { shows: 'agentCalled' }),
  line('agent', 'Finished recovery', { shows: 'agentRecovered' }),
  line('events', '"eventType": ?"'),
  line(null, '(?:Failed to shutdown socket|Shutdown failed on fd)', {
    confirms: ['scheduler-not-registered', 'agent-not-registered'],
  }),
  line('master', 'Master (?:attempted|attempting) to send message to disconnected', {
    confirms: ['scheduler-not-registered'],
  }),
]

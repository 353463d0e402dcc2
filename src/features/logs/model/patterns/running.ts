/**
 * Log patterns for failures of a task after its launch.
 *
 * A row is [pattern, upstream file (and release), example line]. Its group says how a match is reported:
 * - `provenCause`: as certain, unless a later line shows recovery (recoveries.ts).
 * - `irreversibleCause`: as certain, whatever follows. For example, an agent that is marked gone cannot return.
 * - `guessedCause`: as a guess. `guessedCauseAfter(n, …)` needs n such lines.
 *
 * A pattern must begin with literal text, by which it is indexed. A condition on the text before that, such as the name
 * of the source file, is therefore written as a lookbehind at the pattern's end.
 */
import { irreversibleCause, guessedCause, guessedCauseAfter, provenCause, type CausePattern } from './pattern.ts'

/** A shell's report of SIGKILL: the word alone, after any log prefix, or bash's `line 3: PID Killed COMMAND`. */
export const SHELL_KILL = /Killed(?<=(?:^[\s>]*|\]: |\| |"log":"|: line \d+: +\d+ )Killed)(?!\w)(?!(?<!\d Killed) +\S)/

/** Each group names a cause and the program that logs it (null: unspecified). pattern.ts expands `<…>`. */
export const RUNNING_PATTERNS: readonly CausePattern[] = [
  ...provenCause('out-of-memory', null, [
    ['Memory limit exceeded', 'memory.cpp', 'Memory limit exceeded: Requested: 96MB Maximum Used: 96MB'],
    ['OOM detected for container', 'memory.cpp', 'OOM detected for container c'],
    [
      'REASON_(?:CONTAINER_LIMITATION_MEMORY|MEMORY_LIMIT)',
      'mesos.proto',
      'job-1 TASK_FAILED REASON_CONTAINER_LIMITATION_MEMORY',
    ],
  ]),
  ...provenCause('out-of-memory', 'kernel', [
    [
      '(?:Memory cgroup out of memory|killed as a result of limit of)',
      'Linux, memcontrol.c',
      'Memory cgroup out of memory: Kill process 7 (node) score 999',
    ],
    [
      '(?:Out of memory: Kill|invoked oom-killer|oom-kill:constraint)',
      'Linux, oom_kill.c',
      'Out of memory: Killed process 7 (node)',
    ],
  ]),
  ...provenCause('out-of-memory', 'kernel', [
    ['Killed process \\d+.{1,80} total-vm:', 'Linux, oom_kill.c 3.10', 'Killed process 7 (node) total-vm:900000kB'],
  ]).map((pattern): CausePattern => ({ ...pattern, endsReport: true })),
  // Docker reports the kernel's kill only by the exit code.
  ...guessedCause('out-of-memory', null, [
    [
      'Container exited (?:on error: exited )?with status 137',
      'docker/executor.cpp',
      'Container exited with status 137',
    ],
  ]),
  ...provenCause('disk-limit', null, [
    ['Disk usage \\([^)]{1,40}\\) exceeds quota', 'posix/disk.cpp', 'Disk usage (150MB) exceeds quota (100MB)'],
    ['REASON_CONTAINER_LIMITATION_DISK', 'mesos.proto', 'job-1 TASK_FAILED REASON_CONTAINER_LIMITATION_DISK'],
  ]),
  ...provenCause('port-limit', null, [
    ['is listening on unallocated port', 'ports.cpp', 'Container c is listening on unallocated port(s): [8080-8080]'],
  ]),
  ...irreversibleCause('health-check-failed', null, [
    [
      'Detected unhealthy <TASK_OR_INSTANCE>.{0,300}? of app <APP>',
      'HealthCheckActor.scala',
      'Detected unhealthy instance [t] of app [/shop] version [v] on host h',
    ],
    ['Detected unhealthy <TASK_OR_INSTANCE>', 'HealthCheckActor.scala 0.13', 'Detected unhealthy task t on host h'],
    [
      'was killed for failing too many health checks',
      'MarathonScheduler.scala 0.8',
      'Task [t] for app [/shop] was killed for failing too many health checks',
    ],
    // Before 1.1 a program of its own runs the check, and prints this when it has the task killed.
    [
      'Health check failed (?!\\d+ times)(?<=main\\.cpp:\\d+\\] Health check failed )',
      'health-check/main.cpp 1.0',
      'main.cpp:387] Health check failed Health command check exited with status 7',
    ],
  ]),
  ...provenCause('health-check-failed', null, [
    [
      'Received health result(?: for app <APP>)?.{0,200}?: \\[Unhealthy\\(<TASK_OR_INSTANCE>',
      'HealthCheckActor.scala',
      'Received health result for app [/shop] version [2020-01-01T10:00:00Z]: [Unhealthy(instance [t],',
    ],
    [
      "health check for task '(?<task>[^']+)' failed(?: \\d+ times|: )",
      'health_checker.cpp',
      "HTTP health check for task 't' failed 3 times consecutively",
    ],
    [
      'Health check failed \\d+ times consecutively',
      'health_checker.cpp 1.2',
      'Health check failed 3 times consecutively: HTTP health check failed',
    ],
    ['Received task health update, healthy: false', 'executor.cpp', 'Received task health update, healthy: false'],
    [
      "Received task health update for task '(?<task>[^']+)', task is not healthy",
      'default_executor.cpp',
      "Received task health update for task 't', task is not healthy",
    ],
    ['in health state unhealthy', 'messages.cpp', 'for task t in health state unhealthy of framework F1'],
  ]),
  ...provenCause('command-failed', null, [
    [
      '(?:Command|Container) exited (?:on error: exited )?with status <NONZERO>',
      'executor.cpp',
      'Command exited with status 3 (pid: 88)',
    ],
    [
      '(?:Command|Container) terminated with signal',
      'status_utils.hpp',
      'Command terminated with signal Segmentation fault (core dumped) (pid: 88)',
    ],
    [
      "Failed to execute '[^']{1,300}': (?:No such file|Permission denied|Exec format)",
      'mesos/launch.cpp',
      "Failed to execute '/bin/shop': No such file or directory",
    ],
    ['Failed to execute command: ', 'mesos/launch.cpp 1.2', 'Failed to execute command: No such file or directory'],
  ]),
  ...irreversibleCause('agent-lost', null, [
    [
      'Shutting down <AGENT_WORD> .{0,300}health check time',
      'master.cpp 0.28',
      'Shutting down slave S1 due to health check timeout',
    ],
    [
      "because 'health check timed out",
      'slave.cpp',
      "Slave asked to shut down by m@h because 'health check timed out'",
    ],
    ['attempted to re-?register after removal', 'master.cpp 0.28', 'Slave attempted to re-register after removal'],
    [
      "(?:Agent has been marked gone|Operator initiated 'Machine DOWN'|Machine is `DOWN`)",
      'master.cpp',
      'Agent has been marked gone',
    ],
    [
      'is unreachable since \\S+ and will be expunged',
      'ExpungeOverdueLostTasksActor.scala',
      'Instance i is unreachable since 10:00 and will be expunged.',
    ],
  ]),
  ...provenCause('agent-lost', null, [
    [
      'Marking agent <SUBJECT> .{0,300}unreachable',
      'master.cpp',
      'Marking agent S1 (node-1) unreachable: health check timed out',
    ],
    [
      '(?:Agent|Slave) <SUBJECT> .{0,300}did not re-?register within',
      'master.cpp',
      'Agent S1 (node-1) did not re-register within 10mins after master failover',
    ],
    [
      '(?:Agent|Slave) <SUBJECT> (?:at \\S+ \\(\\S+\\) )?(?:removed|is unreachable|disconnected)',
      'master.cpp',
      'Agent node-1 disconnected',
    ],
    ['Reconciliation: Task is (?:unreachable|gone)', 'master.cpp', 'Reconciliation: Task is unreachable'],
    ['REASON_(?:SLAVE|AGENT)_(?:REMOVED|DISCONNECTED)', 'mesos.proto', 'job-1 TASK_LOST REASON_SLAVE_REMOVED'],
  ]),
  ...provenCause('executor-exited', 'agent', [
    [
      'Executor <EXECUTOR> of framework \\S+ (?:has )?(?:exited with status <NONZERO>|terminated with signal (?!Terminated))',
      'slave.cpp',
      "Executor 'e' of framework F1 exited with status 127",
    ],
  ]),
  ...provenCause('executor-exited', null, [
    ['Executor did not re-?register within', 'slave.cpp', 'Executor did not reregister within 2secs'],
    [
      '(?:Abnormal executor termination|Executor terminated)',
      'slave.cpp',
      'Abnormal executor termination: unknown container',
    ],
    ['(?:Agent|Slave) exited \\.\\.\\. shutting down', 'exec.cpp', 'Agent exited ... shutting down'],
    ['Recovery timeout of \\S+ exceeded', 'exec.cpp', 'Recovery timeout of 15mins exceeded; Shutting down'],
    ["Expecting 'MESOS_\\w+' to be set", 'exec.cpp', "Expecting 'MESOS_SLAVE_PID' to be set in the environment"],
    [
      'REASON_EXECUTOR_(?:TERMINATED|REREGISTRATION_TIMEOUT)',
      'mesos.proto',
      'job-1 TASK_FAILED REASON_EXECUTOR_TERMINATED',
    ],
  ]),
  // The agent logs this also for a container that was destroyed before its executor started.
  ...guessedCause('executor-exited', null, [
    [
      'Termination of executor <EXECUTOR> of framework \\S+ failed',
      'slave.cpp',
      "Termination of executor 'e' of framework F1 failed: unknown container",
    ],
  ]),
  ...provenCause('task-lost', null, [
    [
      'Reconciliation: (?:Task is unknown|task unknown to the)',
      'master.cpp',
      'Reconciliation: Task is unknown to the agent',
    ],
    [
      'Task (?:launched during <AGENT_WORD> restart|was received while agent was already draining)',
      'slave.cpp',
      'Task launched during agent restart',
    ],
    [
      'The checkpointed resources being used by the task',
      'slave.cpp',
      'The checkpointed resources being used by the task or task group are unknown to the agent',
    ],
    [
      'Could not launch the task because we failed to unschedule',
      'slave.cpp',
      'Could not launch the task because we failed to unschedule directories scheduled for gc',
    ],
    [
      'REASON_(?:MASTER_DISCONNECTED|SLAVE_RESTARTED|AGENT_RESTARTED|RESOURCES_UNKNOWN)',
      'mesos.proto',
      'job-1 TASK_LOST REASON_MASTER_DISCONNECTED',
    ],
  ]),
  ...provenCause('disk-full', null, [
    ['No space left on device', 'strerror', "Failed to write '/var/lib/mesos/meta/boot_id': No space left on device"],
  ]),
  ...provenCause('kill-unanswered', 'scheduler', [
    [
      'No kill ack received for <TASK_OR_INSTANCE>',
      'KillServiceActor.scala',
      'No kill ack received for instance [t], retrying (3 attempts so far)',
    ],
  ]),
  // Reported only from the third such line, because a slow shutdown gets a second kill too.
  ...guessedCauseAfter(3, 'kill-unanswered', null, [
    ['Received (?:killTask|kill for task)', 'docker/executor.cpp', 'Received killTask for task t'],
    [
      'Asked to kill task <TASK_OR_INSTANCE>(?<=slave\\.cpp:\\d+\\] .{1,300})',
      'slave.cpp',
      'slave.cpp:3571] Asked to kill task t of framework F1',
    ],
  ]),
  ...guessedCauseAfter(2, 'docker-hangs', null, [
    [
      '(?:Docker inspect timed out|Docker stop timed out|Previous docker stop has not terminated)',
      'docker/executor.cpp',
      "Docker inspect timed out after 5secs for container 'mesos-c'",
    ],
  ]),
  ...provenCause('update-unacknowledged', 'agent', [
    [
      'Resending (?:task status|status) update',
      'task_status_update_manager.cpp',
      'Resending task status update TASK_RUNNING for task t',
    ],
  ]),
  ...guessedCause('out-of-memory', null, [[SHELL_KILL.source, 'sh, bash', './run.sh: line 3:     7 Killed  node']]),
]

/** The fallback for the logs of other schedulers: any line with a timestamp and then a failed state. */
export const FAILED_STATE_PATTERNS: readonly CausePattern[] = provenCause('task-failed', null, [
  [
    'TASK_(?:FAILED|LOST|ERROR|DROPPED|GONE|UNREACHABLE)(?<=\\d\\d:\\d\\d:\\d\\d.{1,400})',
    'mesos.proto',
    '10:00:00 Mesos task 3 is now TASK_FAILED',
  ],
])

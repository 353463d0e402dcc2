/**
 * Log patterns for failures of masters, agents and schedulers.
 *
 * A row is [pattern, source file, example line]. Its group says how a matching line is reported:
 * - `provenCause`: as certain, unless a later line shows recovery (recoveries.ts).
 * - `guessedCause`: likewise, but as a guess. `guessedCauseAfter(n, …)` needs n such lines.
 *
 * `<SUBJECT>` captures the agent or framework that has failed. A later line then shows recovery only if it contains that
 * subject: "Re-registered agent S1" says nothing about agent S2. `<SUBJECT_PID>` captures an address instead.
 */
import { guessedCause, guessedCauseAfter, provenCause, type CausePattern } from './pattern.ts'

/** Each group names a cause and the program that logs it (null: unspecified). pattern.ts expands `<…>`. */
export const CLUSTER_PATTERNS: readonly CausePattern[] = [
  // A master without a quorum is elected and exits again and again, so a later election does not show recovery. With
  // "registrar" as their subject, these failures end only at a line such as "Successfully recovered registrar".
  ...provenCause('master-exited', 'master', [
    [
      'Recovery failed: ',
      'master.cpp',
      'Recovery failed: Failed to recover registrar: Failed to perform fetch within 1mins',
    ],
    ['Registrar aborting: ', 'registrar.cpp', 'Registrar aborting: Failed to update registry: version mismatch'],
    [
      'Failed to (?:admit|readmit|remove|mark|update registry for) <AGENT_WORD> .{0,300}Failed to update',
      'master.cpp',
      'Failed to admit agent S1 at a@h (h): Failed to update registry',
    ],
    [
      'Post-recovery <AGENT_WORD> removal limit exceeded',
      'master.cpp',
      'Post-recovery agent removal limit exceeded! After 10mins',
    ],
  ]).map((row) => ({ ...row, subject: 'registrar' })),
  ...provenCause('master-exited', 'master', [
    [
      '(?:Lost leadership|Lost candidacy|Conceded leadership).{0,40}committing suicide',
      'master.cpp',
      'Lost leadership... committing suicide!',
    ],
    [
      'Failed to (?:contend: |watch for candidacy|detect the leading master)',
      'master.cpp',
      'Failed to contend: Session expired',
    ],
    [
      '(?:--work_dir needed for|Need to specify --quorum for) replicated log',
      'master/main.cpp',
      '--work_dir needed for replicated log based registry',
    ],
    [
      'Failed to recover the log: ',
      'replica.cpp',
      'Failed to recover the log: IO error: lock /m/LOCK: Resource unavailable',
    ],
    [
      'Failed to (?:start master with auth|parse roles|create allocator|create a master contender)',
      'master.cpp',
      "Failed to create allocator 'drf': not loaded",
    ],
    [
      '(?:Credentials file must contain|Invalid weight: |Leading master uses domain)',
      'master.cpp',
      "Invalid weight: 'a=0'. Weights must be positive",
    ],
  ]),
  ...provenCause('agent-start-failed', 'agent', [
    ['Failed to perform recovery', 'slave.cpp', 'Failed to perform recovery: Incompatible agent info detected.'],
    ['Incompatible <AGENT_WORD> info detected', 'slave.cpp', 'Incompatible slave info detected.'],
    ['Failed to initialize systemd', 'slave/main.cpp', 'Failed to initialize systemd: no runtime directory'],
    [
      'Failed to create a containerizer',
      'slave/main.cpp',
      'Failed to create a containerizer: Failed to create docker: Timed out',
    ],
    [
      'Failed to determine <AGENT_WORD> resources',
      'slave.cpp',
      'Failed to determine agent resources: Bad value for resources',
    ],
    [
      'Failed to create (?:agent work|slave work|DiskInfo path) directory',
      'slave.cpp',
      "Failed to create agent work directory '/m': Permission denied",
    ],
    [
      '(?:Failed to find|Failed to found) mount .{0,200} in /proc/mounts',
      'slave.cpp',
      "Failed to find mount '/data' in /proc/mounts",
    ],
    [
      'Missing required option `?--master',
      'slave/main.cpp',
      'Missing required option `--master` or `--master_detector`',
    ],
    ["Flag 'work_dir' is required", 'flags.hpp', "Flag 'work_dir' is required, but it was not provided"],
    ['Failed to detect a master: ', 'slave.cpp', 'Failed to detect a master: Failed to parse data of unknown label'],
    [
      '(?:Registered|registered) but got wrong id',
      'slave.cpp',
      'Registered but got wrong id: S2 (expected: S1). Committing suicide',
    ],
    [
      'Failed to (?:sync checkpointed|checkpoint) resources',
      'slave.cpp',
      'Failed to sync checkpointed resources: Failed to create volume',
    ],
  ]),
  ...provenCause('address-unusable', null, [
    [
      'Failed to initialize(?:: Failed to bind|, bind)',
      'process.cpp',
      'Failed to initialize: Failed to bind on 0.0.0.0:5050: Address already in use',
    ],
    [
      'Failed to obtain the IP address for',
      'process.cpp',
      "Failed to obtain the IP address for 'node-1'; the DNS service may not be able",
    ],
    ['Failed to get hostname: ', 'master.cpp', 'Failed to get hostname: Name or service not known'],
    [
      'LIBPROCESS_(?:IP|PORT)=\\S* (?:was unparseable|failed: |is not a valid port)',
      'process.cpp 0.22',
      'LIBPROCESS_IP=node-1 was unparseable',
    ],
  ]),
  ...provenCause('master-unreachable', null, [
    [
      'Failed to create a master detector',
      'sched.cpp',
      "Got error 'Failed to create a master detector for 'm': Failed to parse 'm''",
    ],
  ]),
  ...provenCause('scheduler-refused', null, [
    [
      "Refusing (?:subscription|registration|re-registration)(?: request)? of framework(?: '<SUBJECT>)?",
      'master.cpp',
      "Refusing subscription of framework 'shop': Role 'x' is not present",
    ],
    ["Got error '", 'sched.cpp', "Got error 'Framework has been removed'"],
    [
      'Error: Framework (?:has been removed|failed over|disconnected)',
      'MarathonScheduler.scala',
      'Error: Framework has been removed',
    ],
    [
      'Completed framework (?:\\S+ .{0,200})?attempted to re-?register',
      'master.cpp 0.22',
      'Completed framework attempted to re-register',
    ],
    [
      'In case Mesos does not allow registration',
      'MarathonScheduler.scala',
      'In case Mesos does not allow registration with the current frameworkId',
    ],
    [
      'sched\\.cpp:\\d+\\] Master \\S+ refused authentication',
      'sched.cpp',
      'sched.cpp:520] Master master@10.0.0.1:5050 refused authentication',
    ],
  ]),
  ...provenCause('scheduler-exited', 'scheduler', [
    [
      '(?:Failed to load libmesos|Failed to load native Mesos library|no mesos in java\\.library\\.path)',
      'Main.scala',
      'Failed to load libmesos: no such file',
    ],
    [
      '(?:Mesos Master version|Found libmesos version) \\S+ (?:does not meet|is incompatible)',
      'MarathonScheduler.scala',
      'Mesos Master version 1.0.0 does not meet minimum required version 1.5.0',
    ],
    [
      '(?:Lost leadership; crashing|Terminating after loss of leadership|Terminating due to leadership abdication)',
      'ElectionService.scala',
      'Lost leadership; crashing',
    ],
    [
      '(?:abdicateLeadership was called|Leadership ended (?:gracefully|with failure); exiting)',
      'ElectionService.scala',
      'Leadership ended gracefully; exiting',
    ],
    [
      '(?:Fatal error while (?:acquiring|starting) leadership|Failed to take over leadership)',
      'CuratorElectionService.scala 1.4',
      'Fatal error while starting leadership of m:8080. Exiting now',
    ],
    [
      'Refusing to create a new Framework ID',
      'SchedulerDriverFactory.scala',
      'Refusing to create a new Framework ID while there are existing instances.',
    ],
  ]),
  ...guessedCause('scheduler-exited', 'scheduler', [
    ['Asked to abort the driver', 'sched.cpp', 'Asked to abort the driver'],
  ]),
  ...provenCause('scheduler-disconnected', 'master', [
    ['Framework <SUBJECT> (?:\\(.{0,300})?disconnected\\s*$', 'master.cpp', 'Framework F1 (shop) at s@h disconnected'],
    [
      'Giving framework <SUBJECT> .{0,300}(?<failover>to failover)',
      'master.cpp',
      'Giving framework F1 (shop) at s@h 0ns to failover',
    ],
  ]),
  ...provenCause('agent-refused', null, [
    [
      'Refusing (?:registration|re-registration) of <AGENT_WORD> (?:(?:\\S+ )?at <SUBJECT_PID>)?',
      'master.cpp',
      'Refusing registration of agent at a@h because it is not authenticated',
    ],
    [
      'attempted to re-?register with different IP',
      'master.cpp',
      'Agent attempted to reregister with different IP / hostname',
    ],
    [
      'Ignoring (?:registration|re-registration) attempt from old agent(?: at <SUBJECT_PID>)?',
      'master.cpp',
      'Ignoring registration attempt from old agent at a@h',
    ],
    [
      '(?:attempted to register without a domain|but the master has no configured domain)',
      'master.cpp',
      'Agent at a@h attempted to register without a domain, but this master',
    ],
    [
      'slave\\.cpp:\\d+\\] (?:EXIT with status 1: )?Master \\S+ refused authentication',
      'slave.cpp',
      'slave.cpp:1] EXIT with status 1: Master m@h refused authentication',
    ],
    [
      "because '(?:Agent|Slave) is not authenticated",
      'slave.cpp',
      "Agent asked to shut down by m@h because 'Agent is not authenticated'",
    ],
  ]),
  ...provenCause('no-leader', null, [
    [
      'Timed out waiting to (?:connect|reconnect) to ZooKeeper',
      'group.cpp',
      'Timed out waiting to connect to ZooKeeper. Forcing ZooKeeper session',
    ],
    [
      '(?:Committing suicide to avoid invalidating ZooKeeper|ZooKeeper initialization failed|ZooKeeper connection has been dropped)',
      'CuratorElectionService.scala 1.4',
      'ZooKeeper access failed - Committing suicide to avoid invalidating ZooKeeper state',
    ],
    [
      'Unable to connect to ZooKeeper',
      'TwitterCommonsElectionService.scala 1.4',
      'Unable to connect to ZooKeeper, retrying...',
    ],
    [
      'Connection timed out for connection string',
      'Curator',
      'Connection timed out for connection string (zk:2181) and timeout (15000)',
    ],
    [
      'Failed to create ZooKeeper, zookeeper_init',
      'zookeeper.cpp',
      'Failed to create ZooKeeper, zookeeper_init: No such file or directory [2]',
    ],
    [
      'zookeeper_init failed: ',
      'zookeeper.cpp',
      'zookeeper_init failed: No such file or directory ; retrying in 1 second',
    ],
    ['ZOO_ERROR@getaddrs', 'ZooKeeper’s C client', 'ZOO_ERROR@getaddrs@613: getaddrinfo: No such file or directory'],
  ]),
  // One server of several may be down without harm.
  ...guessedCause('no-leader', null, [
    [
      'ZOO_ERROR@handle_socket_error_msg',
      'ZooKeeper’s C client',
      'ZOO_ERROR@handle_socket_error_msg@1697: Socket [10.0.0.1:2181] zk retcode=-4',
    ],
    ['KeeperErrorCode = ConnectionLoss', 'ZooKeeper’s Java client', 'KeeperErrorCode = ConnectionLoss for /marathon'],
  ]),
  ...guessedCauseAfter(2, 'no-quorum', 'master', [
    [
      'Unable to finish the recover protocol',
      'recover.cpp',
      'Unable to finish the recover protocol in 10secs, retrying',
    ],
  ]),
  ...provenCause('master-unreachable', null, [
    ['No pings from master received within', 'slave.cpp', 'No pings from master received within 75secs'],
    [
      'Master disconnected! Waiting for a new master',
      'slave.cpp',
      'Master disconnected! Waiting for a new master to be elected',
    ],
    [
      'Too many subsequent heartbeats missed',
      'MesosHeartbeatMonitor.scala',
      'Too many subsequent heartbeats missed; inferring disconnected from mesos master',
    ],
  ]),
  ...provenCause('scheduler-gone', 'master', [
    [
      'Framework failover timeout, removing framework(?: (?<removed>\\S+))?',
      'master.cpp',
      'Framework failover timeout, removing framework F1 (shop)',
    ],
  ]),
  ...guessedCauseAfter(2, 'scheduler-not-registered', null, [
    [
      'sched\\.cpp:\\d+\\] No credentials provided\\. Attempting to register',
      'sched.cpp',
      'sched.cpp:341] No credentials provided. Attempting to register without authentication',
    ],
    [
      'Framework <SUBJECT> .{0,300}already (?:subscribed|registered), resending',
      'master.cpp',
      'Framework F1 (shop) at s@h already subscribed, resending acknowledgement',
    ],
  ]),
  ...guessedCauseAfter(3, 'agent-not-registered', null, [
    [
      'slave\\.cpp:\\d+\\] No credentials provided\\. Attempting to register',
      'slave.cpp',
      'slave.cpp:1527] No credentials provided. Attempting to register without authentication',
    ],
    [
      '(?:Agent|Slave) <SUBJECT> .{0,300}already registered, resending',
      'master.cpp',
      'Agent S1 at a@h (h) already registered, resending acknowledgement',
    ],
  ]),
  // Harmless on a single host, where the next lines show the registration.
  ...guessedCause('scheduler-not-registered', null, [
    ['Scheduler driver bound to loopback', 'sched.cpp', 'Scheduler driver bound to loopback interface!'],
  ]),
  ...guessedCause('agent-not-registered', null, [
    ['(?:Agent|Slave) bound to loopback', 'slave.cpp', 'Agent bound to loopback interface!'],
  ]),
  ...guessedCause('no-agents', 'master', [
    ['Recovered 0 <AGENT_WORD>s from the [Rr]egistry', 'master.cpp', 'Recovered 0 agents from the registry (135B)'],
  ]),
]

/** Logs of a real cluster: the steps of each task, and what each trouble means. */
export default {
  title: 'Your logs',
  reading: 'Reading the logs…',
  understood: '{understood} of {lines} lines understood.',
  private: 'Nothing leaves this browser, and no link contains these lines.',
  skipped: {
    one: '1 other file is not named like a log and was not read.',
    other: '{count} other files are not named like logs and were not read.',
  },
  moreTasks: 'The logs name more than {count} tasks; the later ones are left out.',
  notLog: '{name} has no line of Mesos, Marathon or the kernel’s OOM killer.',
  nothing:
    'Mesoscope found no launch in these lines, and no lasting trouble that it knows; that does not rule one out. Add the lines around the task’s id, from Marathon, the master and the agent.',
  add: 'Add a log…',
  addHow: 'You can also paste or drop more lines.',
  failed: 'The logs could not be read: {why}',
  postedApp: 'The import of the post’s app needs your attention.',
  offer: 'These files also contain logs.',
  lines: 'Log lines',
  task: 'Task',
  place: '{file}, line {line}',
  noLog: 'no log',
  simulate: 'See this failure simulated',
  pale: 'Pale steps have no line; they may still have happened.',
  alike: { one: 'and 1 more like it', other: 'and {count} more like it' },
  taskName: 'Task {id}',
  cluster: 'The cluster',
  'title.trouble': '{name}: {trouble}',
  'title.state': '{name} was last seen as {state}',
  'title.step': '{name} was last seen at step {step}',
  'stopped.at': 'The launch stopped at step {step}: {trouble}.',
  'stopped.later': '{name}: {trouble}.',
  'seen.state': '{name} was last seen as {state}, at step {step} of 12.',
  'seen.step': '{name} was last seen at step {step} of 12.',
  'seen.fine': 'No line that Mesoscope understood states a failure.',
  quote: '{place}: “{quote}”',
  guess: 'This line suggests the cause, but does not prove it.',
  next: 'Look next at {log}.',
  'next.inFile': 'Look next at {lines} in {file}.',
  'next.aroundTime': 'Look next at {lines} around {time} in {file}.',
  'loaded.agent': 'the agent’s lines',
  'loaded.master': 'the master’s lines',
  'loaded.scheduler': 'the scheduler’s lines',
  'loaded.kernel': 'the kernel’s lines',
  'seen.killed': 'Its kill was asked for, so its exit code is no failure.',
  'seen.errors': 'The errors that Mesoscope does not know may concern it.',
  noMatch: 'an offer does not match',
  unproven: '{trouble} (not proven)',
  unexplained: {
    one: 'Mesoscope does not know this error:',
    other: 'Mesoscope does not know this: {count} lines with errors.',
  },
  'unexplained.times': '{quote} ({count} times)',
  'unexplained.more': { one: '1 more line of another kind.', other: '{count} more lines of other kinds.' },
  warnings: {
    one: '1 warning was not understood. {quote}',
    other: '{count} warnings were not understood. The last is in {quote}',
  },
  empty:
    'Paste or drop logs of Marathon, a master, an agent or a sandbox here. A few lines are enough, and a whole post works too.',
  sample: 'Try a sample',
  read: 'Read the lines',
  clear: 'Clear',
  ended: 'Also seen, and since resolved: {trouble} ({place}).',
  posted: 'The document {id} ({place}) is no part of the log; an import reads it.',
  someApp: 'An app',
  someTask: 'A task',
  theApp: 'the app',
  'step.waits': 'waits',
  'log.master': 'the leading master’s log',
  'log.masters': 'the other masters’ logs, and ZooKeeper’s',
  'log.flags': 'the program’s --ip, --port and --hostname, or LIBPROCESS_IP',
  'log.check': 'the body of Marathon’s response, or `mesoscope app --check`',
  'log.agent': 'the agent’s log',
  'log.marathon': 'the scheduler’s log',
  'log.sandbox': 'stderr and stdout in the task’s sandbox',
  'log.docker': 'the agent’s log and the Docker daemon’s',
  'log.zookeeperAddress': 'the zk:// address in the program’s --zk or --master',
  'log.zookeeper': 'ZooKeeper’s log',
  'log.queue': 'Marathon’s /v2/queue?embed=lastUnusedOffers (since 1.4)',
  'log.kernel': 'the kernel’s log on the agent (dmesg)',
  'step.1': 'the scheduler subscribes',
  'step.2': 'offers',
  'step.3': 'declines',
  'step.4': 'run {name}',
  'step.5': 'offers',
  'step.6': 'accepts',
  'step.7': 'launch {name}',
  'step.8': 'start {name}',
  'step.status': 'status updates',
  'row.time': '{label} · {time}',
  'row.unseen': '{label} (no line)',
  'agent-start-failed': 'the agent exited with an error',
  'why.agent-start-failed': 'Until the agent runs again, it offers nothing and starts no task.',
  'no-leader': 'ZooKeeper cannot be reached',
  'why.no-leader':
    'Without ZooKeeper no master is elected or found, so nothing registers. Check the zk:// address and that a majority of the servers is up.',
  'scheduler-refused': 'the master refused the scheduler',
  'why.scheduler-refused': 'A scheduler that is not subscribed gets no offers. The line names the reason.',
  'image-pull-failed': 'the image could not be pulled',
  'why.image-pull-failed': 'The agent pulls the image before it starts the executor.',
  'fetch-failed': 'a download failed',
  'why.fetch-failed':
    'The agent fetches the app’s URIs into the sandbox before it starts the executor. One of them could not be fetched or unpacked.',
  'container-start-failed': 'the container did not start',
  'why.container-start-failed': 'The container could not be created, so the app’s process never ran.',
  'executor-timeout': 'the executor did not register in time',
  'why.executor-timeout':
    'The agent waits for --executor_registration_timeout, 1 minute by default, and then aborts the launch. That time includes downloads and the pull, which often takes longer for a large image.',
  'out-of-memory': 'the process ran out of memory',
  'why.out-of-memory': 'The kernel kills a process when its container or its host has no memory left.',
  'health-check-failed': 'the health check failed',
  'why.health-check-failed':
    'A task is killed after maxConsecutiveFailures failed checks. Until a check has passed, failures within gracePeriodSeconds do not count.',
  'command-failed': 'the command ended with an error',
  'why.command-failed': 'Mesos started the process, and the process itself failed.',
  'staging-timeout': 'the task stayed in staging for too long',
  'why.staging-timeout': 'Marathon kills a task that does not run within --task_launch_timeout.',
  'invalid-task': 'the master rejected the task',
  'why.invalid-task': 'The task’s description is invalid or does not fit the offer, so it never reached an agent.',
  'stale-offer': 'the master refused the list of offers',
  'why.stale-offer':
    'Each offer in an ACCEPT must be outstanding and appear only once, and all must belong to one agent and one role.',
  'title.offerExpired': 'the accepted offer was no longer valid',
  'advice.offerExpired':
    'The offer was rescinded, had timed out or was already used. The scheduler has to launch on a new one.',
  'agent-lost': 'the master lost the agent',
  'why.agent-lost': 'The agent’s tasks count as lost or unreachable.',
  'executor-exited': 'the executor exited',
  'why.executor-exited': 'The executor ended while its task was not done, so the agent failed the task.',
  'kill-unanswered': 'a kill gets no answer',
  'why.kill-unanswered':
    'The scheduler repeats a kill until a status update confirms it. The task may still be running.',
  'scheduler-gone': 'the scheduler did not come back',
  'why.scheduler-gone': 'After the framework’s failover timeout the master removes it and kills its tasks.',
  'title.notConfirmed': 'Marathon got no status update for this launch',
  'title.noFailover': 'the framework was removed as soon as its scheduler disconnected',
  'advice.noFailover':
    'The framework’s failover_timeout is 0, Mesos’ default, so any disconnection kills its tasks. Set a longer one in its FrameworkInfo.',
  'task-failed': 'the task failed',
  'why.task-failed': 'Mesoscope does not know this message.',
  'reason-not-logged': 'the task failed, and these lines do not say why',
  'why.reason-not-logged':
    'Master and agent do not log the message of a status update that they forward. The scheduler does.',
  'constraint-unmet': 'no offer meets the constraints',
  'why.constraint-unmet': 'Marathon declines offers of agents that break one of the app’s placement constraints.',
  'port-unavailable': 'the offer lacks the ports',
  'why.port-unavailable': 'Marathon declines an offer that lacks the app’s host ports.',
  'insufficient-resources': 'the offers are too small',
  'why.insufficient-resources': 'A task has to fit into the offer of one agent.',
  'update-unacknowledged': 'a status update is not acknowledged',
  'why.update-unacknowledged':
    'The agent resends an update until the scheduler acknowledges it, and holds back later ones. The scheduler or the master may be down.',
  backoff: 'Marathon delays the next launch',
  'why.backoff':
    'After each task that ends by itself, the delay grows by backoffFactor. The reason is in earlier lines.',
  'scheduler-not-registered': 'the scheduler’s registration gets no answer',
  'why.scheduler-not-registered':
    'The master has to be able to connect back to the scheduler. Check the master’s address and LIBPROCESS_IP.',
  'no-agents': 'no agent is registered',
  'why.no-agents': 'Without agents the master has nothing to offer.',
  'master-exited': 'the master exited',
  'why.master-exited': 'Until a master leads again, nothing is offered or launched. Running tasks go on.',
  'address-unusable': 'a program cannot use its network address',
  'why.address-unusable': 'Masters, agents and schedulers exit if they cannot listen on their address.',
  'scheduler-exited': 'the scheduler stopped',
  'why.scheduler-exited':
    'Until it runs again, nothing is launched or replaced. Running tasks go on until the framework’s failover timeout ends.',
  'agent-refused': 'the master refused the agent',
  'why.agent-refused': 'An agent that is not registered offers nothing. The line names the reason.',
  'disk-full': 'a disk is full',
  'why.disk-full': 'Mesos cannot write sandboxes or its own state on a full disk.',
  'disk-limit': 'the task exceeded its disk limit',
  'why.disk-limit':
    'The agent kills a task whose sandbox or persistent volume outgrows its size. Write less, logs included. Raising the app’s disk enlarges only the sandbox.',
  'port-limit': 'the task listens on a port that is not its own',
  'why.port-limit':
    'Mesos 1.5 and 1.6 kill such a task; later versions do so only with --enforce_container_ports, which is off by default. The port may be offered to another task. Listen on $PORT0, or request that port.',
  'task-lost': 'Mesos lost or dropped the task',
  'why.task-lost':
    'The task did not reach its executor, or Mesos no longer knows it. The scheduler has to launch a new one.',
  'master-unreachable': 'there is no connection to the master',
  'why.master-unreachable': 'Agents and schedulers wait for a leading master, and then register again.',
  'agent-in-maintenance': 'the agent is scheduled for maintenance',
  'why.agent-in-maintenance':
    'Marathon declines its offers from the start of the maintenance window, or --draining_seconds earlier.',
  'offer-timeout': 'Marathon did not match an offer in time',
  'why.offer-timeout': 'Marathon declines an offer that it cannot match within --offer_matching_timeout.',
  'app-refused': 'Marathon refused a request',
  'why.app-refused': 'Nothing is deployed for a refused request.',
  'docker-hangs': 'Docker does not answer',
  'why.docker-hangs':
    'The executor repeats the Docker command, and the task’s state does not change meanwhile. If the agent’s own `docker stop` times out, the agent kills the container’s process directly.',
  'no-quorum': 'the masters have no quorum',
  'why.no-quorum': 'A master reads its registry only if --quorum masters reach each other.',
  'agent-not-registered': 'the agent’s registration gets no answer',
  'why.agent-not-registered': 'The master and the agent have to be able to connect to each other.',
  'scheduler-disconnected': 'the master lost its connection to the scheduler',
  'why.scheduler-disconnected':
    'The scheduler stopped, or the master cannot reach its address. It gets no offers until it subscribes again.',
  'advice.aborted':
    'The driver aborts after an error from the master, or when a callback of the scheduler throws an exception.',
  'advice.masterAddress': 'The master’s address has to be HOST:PORT or zk://HOST:PORT/PATH.',
  'advice.diskFull':
    'The disk is full. Free space on it first, but keep Mesos’ own state and the persistent volumes: meta, replicated_log and volumes in the --work_dir.',
  'advice.quorum':
    'The registrar got no quorum: fewer than --quorum masters answered in time. Check that they run, that --quorum is a majority of them, their --ip and the speed of their disks.',
  'advice.leadership':
    'A leader exits on purpose when it loses the leadership, usually because its ZooKeeper session expired. Its supervisor has to start it again.',
  'advice.agentChanged':
    'The agent’s resources, attributes, domain, host name or port differ from its last run. Restore them; since Mesos 1.5, --reconfiguration_policy=additive accepts added resources and attributes. Otherwise remove meta/slaves/latest in its --work_dir, which ends its tasks.',
  'advice.dockerDown': 'The Docker daemon does not answer. Check that it runs, and that the agent may use its socket.',
  'advice.noDocker':
    'The agent cannot run the docker program: it is missing, or a library of it is. Install it where the agent runs, or take docker out of --containerizers.',
  'advice.noCurl':
    'The agent has no curl program, which the Mesos containerizer needs to pull images. Install curl where the agent runs.',
  'advice.noProgram': 'The agent cannot find the program that the line names. Install it where the agent runs.',
  'advice.cgroups':
    'The agent cannot use the cgroups that its Linux launcher needs. Give it root and the host’s /sys/fs/cgroup. On a test machine, --launcher=posix (since Mesos 0.25) works too, but not with isolators that need cgroups or namespaces, such as filesystem/linux.',
  'advice.addressInUse': 'Another process listens on that port, perhaps an earlier copy of this program.',
  'advice.zookeeperName':
    'A host name in the zk:// address does not resolve, so no connection was tried. Check its spelling and DNS.',
  'advice.hostname':
    'The host’s name and address do not resolve to each other. Add them to DNS or /etc/hosts, or set both explicitly.',
  'advice.libmesos':
    'libmesos is missing or too old for the scheduler. Install a version of Mesos that it supports on its host, and point MESOS_NATIVE_JAVA_LIBRARY to the library.',
  'advice.frameworkId':
    'The master has removed this framework and killed its tasks, and refuses its stored id. If a restart does not help, stop the scheduler and delete the id; Marathon keeps it in ZooKeeper. From Marathon 1.5.12, 1.6.564 and 1.7.174 on, use the Marathon Storage Tool and purge the instances too, or it refuses to start. The apps stay defined, but their old reservations and persistent volumes are neither reused nor freed.',
  'advice.failedOver': 'Another scheduler has subscribed with the same framework id and replaced this one.',
  'advice.credentials':
    'Authentication failed or is missing. Compare the principal and the secret with the master’s --credentials.',
  'advice.role': 'Add the role to the master’s --roles, or use one that is listed there.',
  'advice.acls': 'The --acls do not allow this for the principal of the framework or agent.',
  'advice.loopback':
    'It announces a loopback address, which a master on another host cannot reach. Set --ip or LIBPROCESS_IP to an address that it can.',
  'advice.wayBack':
    'It registers again and again, so the master’s answers do not arrive. The master has to reach the address in this line: check firewalls, NAT, and --ip or LIBPROCESS_IP.',
  'advice.unreachableHost':
    'The agent did not reach the server. Check its address, and DNS, proxy and firewall on the agent.',
  'advice.certificate':
    'The agent could not set up TLS with the server. Check that the server offers it, and that the agent trusts its certificate.',
  'advice.denied':
    'The server refused access. Check the credentials, and the name: registries answer like this for unknown images too.',
  'advice.notFound':
    'The server does not have it, or hides it from a client without credentials. Check the name and the version.',
  'advice.containerizers':
    'No containerizer of the agent takes this kind of container. A Docker app needs docker in the agent’s --containerizers.',
  'advice.portInUse':
    'Something that Mesos does not know of holds the host port, such as a leftover container. Find out what it is, then stop it or give the app another port.',
  'advice.user': 'The task’s user has to exist on the agent, and the agent has to be allowed to switch to it.',
  'advice.hostPath': 'Create the volume’s hostPath on every agent that may run the app.',
  'advice.noCommand': 'The command was not found. Check its path, and that the image or a download provides it.',
  'advice.dockerRun':
    'Code 125 is an error of `docker run` itself, so the app’s process never ran. Docker’s message is in stderr in the sandbox.',
  'advice.notExecutable': 'Code 126 means that the command was found, but cannot be executed. Check its permissions.',
  'advice.sigkill':
    'The process was killed with SIGKILL (code 137 is 128 + 9). Often the kernel does that at the memory limit, but the line does not say who did.',
  'advice.shellKill':
    'A shell prints “Killed” when a process gets SIGKILL. The memory limit is a likely cause, but the line does not say who sent the signal.',
  'advice.sigterm': 'The process got SIGTERM (code 143 is 128 + 15). These lines do not show who sent it.',
  'advice.crash': 'The process crashed.',
  'advice.memoryLimit':
    'The process exceeded its container’s memory limit. Raise the app’s mem, or make the process use less.',
  'advice.hostMemory': 'The host itself ran out of memory, not only one container.',
  'advice.agentLink':
    'The executor lost its connection to the agent, or never had one. Either the agent stopped, or the container’s network cannot reach it.',
  'advice.agentRestart':
    'The agent stopped or restarted, and the executor did not reconnect. Tasks outlive that only with checkpointing, and if the agent is back in time.',
  'advice.pings':
    'The agent did not answer the master’s pings in time (75 s by default). Its tasks count as lost or unreachable.',
  'advice.tooLate': 'The agent did not register again in time. Its tasks count as lost or unreachable.',
  'advice.agentDisconnected':
    'The connection to the agent broke, as it does at a restart. Tasks of frameworks with checkpointing, such as Marathon, are kept if the agent is back in time (75 s by default); others are lost.',
  'advice.noExecutor': 'The executor’s program, or a library that it needs, was not found.',
  'advice.operator': 'An operator took the agent out of the cluster, which ends its tasks.',
  'advice.checkRefused':
    'Nothing answered on the checked port. Check that the app listens on it, and give a slow app a longer gracePeriodSeconds.',
  'advice.checkTimeout': 'The check got no answer within its timeoutSeconds.',
  'advice.overOffer':
    'The task asks for resources that the offer does not have. Compare the roles in brackets as well as the amounts.',
  'advice.anyMismatch':
    'Marathon prints this for any mismatch: resources, roles, ports or constraints. The line before it has the reason.',
  'advice.noneOffered':
    'The offer has none of it in the roles that the app accepts. It is used up or reserved: check acceptedResourceRoles.',
  'advice.tooSmall':
    'A task has to fit into the offer of one agent. If no agent has that much free, request less or add a larger agent.',
  'advice.fixedPort':
    'The port is in use, outside the agents’ port range (31000–32000 by default), or reserved for a role that Marathon or the app does not use. Port 0 takes any free one.',
  'advice.fewPorts':
    'The offer has too few free ports in the roles that the app accepts. Check the ports in the agent’s --resources.',
  'log.agents': 'the agents’ resources and attributes on the master’s page',
  'advice.missingId':
    'Marathon has stored instances, but no framework id. If the master still lists the framework, restore that id with the Marathon Storage Tool: under a new id its tasks would run twice. Purge the instances only if the master has removed the framework.',
  'advice.masterChanged':
    'Marathon exits on purpose when it is disconnected: the leading master changed, or stopped answering. Its supervisor starts it again, and running tasks go on.',
  'advice.notConfirmed':
    'Marathon kills a task whose launch is not confirmed within --task_launch_confirm_timeout. The launch may never have reached Mesos, or a download may be slow.',
  'advice.portEnforced':
    'The agent’s network/ports isolator had the task killed. Listen on $PORT0, or request that port.',
  'advice.oldMismatch':
    'Marathon up to 0.9 prints this for any mismatch. Compare what the app needs with the offer in the following lines; only ports and constraints get a warning before it.',
  unmet: {
    one: 'The declined offer does not meet the constraint {constraints}.',
    other: 'The declined offer does not meet {count} constraints: {constraints}.',
  },
  shortage: 'The quoted offer is short of {resource}: it has {offered}, and the app needs {needed}.',
  'advice.locked': 'Status 409: the id exists already, or a running deployment locks the app.',
  'advice.linkBroken':
    'The master’s connection to the scheduler broke, so the scheduler has to restart and subscribe again. Keep its framework id: under a new id its tasks would run twice.',
  'advice.unreservedNeeded':
    'Marathon creates persistent volumes only from unreserved resources. Check that an agent has enough of them, and that the app’s acceptedResourceRoles include "*".',
} as const

/** What happens when each timer fires, and its purpose, which must also hold during the wait. */
export default {
  // The master and its allocator
  'happens.allocationRound': 'The allocator starts an allocation round',
  'purpose.allocationRound':
    'It hands out free resources at a fixed interval, not after every change. So a launch can wait even in an empty cluster.',
  'happens.allocate': 'The allocator goes through the agents',
  'purpose.allocate':
    'Requests for a round are collected and served together, so that a burst of changes costs only one.',
  'happens.filter': 'A filter expires',
  'purpose.filter': 'A framework’s needs can change, so declined resources are kept from it only for a while.',
  'happens.inverseFilter': 'The allocator may ask again to vacate an agent',
  'purpose.inverseFilter':
    'A framework’s answer can change as the maintenance comes closer, so it holds only for a while.',
  'happens.offerTimeout': 'An offer has had no answer for {span}',
  'purpose.offerTimeout':
    'Without this limit, a slow or stuck scheduler could keep resources from all others for ever.',
  'happens.pingDue': 'The next ping of {agent} is due',
  'purpose.pingDue':
    'If the last one has no answer by then, it counts as missed. Only several misses in a row make an agent unreachable.',
  'happens.lastPing': '{agent} reaches the missed ping limit',
  'purpose.lastPing':
    'Too many pings in a row had no answer. The master cannot tell a dead host from a cut link, so it says “unreachable”.',
  'happens.removalPermit': 'The master may mark one more agent unreachable',
  'purpose.removalPermit':
    'A network fault can silence many agents at once. The rate limit keeps all their tasks from being replaced together.',
  'happens.agentReregisterTimeout': 'The time for agents to return is over',
  'purpose.agentReregisterTimeout':
    'After a failover or a broken connection, an agent gets {span} to register again. Then it is marked unreachable.',
  'happens.allocatorRecovery': 'The allocator stops waiting for agents',
  'purpose.allocatorRecovery':
    'With quotas, a new master makes no offers until most agents are back. Some may never return, so the wait has a limit.',
  'happens.failoverTimeout': 'The master stops waiting for {scheduler}',
  'purpose.failoverTimeout':
    'A framework chooses how long its tasks may run without a scheduler. After that, the master removes it and ends them.',
  'happens.heartbeatDue': 'A heartbeat is due',
  'purpose.heartbeatDue':
    'Silence does not tell an idle program from a dead one, so a sign of life goes out every {span}.',
  'happens.registryGc': 'The master tidies its registry',
  'purpose.registryGc': 'The lists of unreachable and gone agents would grow for ever, so old entries are dropped.',
  'happens.registryFetch': 'The master has read its registry',
  'purpose.registryFetch':
    'The registry tells a new leader which agents to expect. Tasks are not in it: the agents have to report them.',
  'happens.registryTimeout': 'The registry has not answered for {span}',
  'purpose.registryTimeout':
    'A master that cannot use its registry cannot decide safely. It exits, so that another can lead.',
  'happens.registryStore': 'The registry has stored a change',
  'purpose.registryStore': 'The master writes first and acts afterwards, so that a successor knows of this change too.',
  'happens.agentLosesLeader': '{agent} learns that the old master is gone',
  'purpose.agentLosesLeader':
    'Agents take their leader from ZooKeeper, which waits for the old master’s session to expire. Only then can they turn to a new one.',
  'happens.driverLosesLeader': 'The driver learns that the old master is gone',
  'purpose.driverLosesLeader':
    'It takes its leader from ZooKeeper, which waits for the old master’s session to expire.',
  'happens.zkSession': 'ZooKeeper ends the old master’s session',
  'purpose.zkSession':
    'ZooKeeper elects the leader, and notices its death only by silence. Until then, nobody is told and no other master can lead.',
  // Agents
  'happens.registrationBackoff': '{agent} is due to register',
  'purpose.registrationBackoff':
    'Each agent waits a random time, with a higher limit after each try, so that thousands do not call a new master at once.',
  'happens.pingWatchdog': '{agent} has had no ping for {span}',
  'purpose.pingWatchdog':
    'After so long, the master may have marked it unreachable. The agent then looks for the leader and registers again; its tasks keep running.',
  'happens.executorRegistration': 'The executor’s time to register is over',
  'purpose.executorRegistration':
    'An executor that never calls would hold its resources for ever. After {span}, the agent destroys the container and fails its tasks.',
  'happens.executorReregistration': '{agent} stops waiting for its old executors',
  'purpose.executorReregistration':
    'It must know what still runs before it reports to the master. Executors that do not answer within {span} are destroyed.',
  'happens.executorReconnectRetry': '{agent} calls any silent executors again',
  'purpose.executorReconnectRetry':
    'An executor from before Mesos 1.1.2 may answer first on its dead connection to the old agent.',
  'happens.shutdownGrace': 'The executor’s time to shut down is over',
  'purpose.shutdownGrace':
    'A shutdown must not depend on the executor’s good will. After {span}, it is killed with all that is in its container.',
  'happens.recoveryTimeout': 'The executor stops waiting for {agent}',
  'purpose.recoveryTimeout':
    'With checkpointing, tasks survive a restart of the agent. They should not run unmanaged for ever, so the wait ends after {span}.',
  'happens.updateRetry': '{agent} has had no acknowledgement for {span}',
  'purpose.updateRetry':
    'Any message can be lost, so the agent repeats an update until the scheduler confirms it. The wait doubles, up to ten minutes.',
  'happens.operationRetry': '{agent} is due to repeat an operation’s result',
  'purpose.operationRetry':
    'Like a task’s update, the result of a reservation or volume is sent until it is acknowledged.',
  'happens.sandboxGc': '{agent} deletes an old sandbox',
  'purpose.sandboxGc': 'A sandbox outlives its executor so that you can read the logs, but must not fill the disk.',
  'happens.diskWatch': '{agent} checks how full its disk is',
  'purpose.diskWatch': 'The fuller the disk, the sooner old sandboxes are deleted.',
  'happens.reap': 'The end of a process is noticed',
  'purpose.reap':
    'Mesos polls the processes that it watches, about every 100 ms, so it learns of an exit a little late.',
  'happens.reapExecutor': '{agent} notices that an executor has ended',
  'purpose.reapExecutor':
    'It removes the container. If a task was still alive in it, the agent reports its end, as the executor no longer can.',
  'happens.authorize': '{agent} has authorised the task',
  'purpose.authorize':
    'An agent can have access rules of its own for the user that a task runs as. Without any, every task passes.',
  'happens.fetch': 'Fetching files on {agent} ends after {span}',
  'purpose.fetch': 'The files that a task or its executor names must be in the sandbox before it can start.',
  'happens.imagePull': 'The image pull on {agent} ends after {span}',
  'purpose.imagePull':
    'A container cannot start without its image. Except in a pod, the time counts against the executor’s deadline to register.',
  'happens.containerLaunch': 'The container’s start on {agent} takes {span}',
  'purpose.containerLaunch':
    'A container limits what a task can use. The agent does not run the task’s command itself: it starts an executor for that.',
  'happens.dockerExecutorLaunch': 'The Docker executor’s start on {agent} takes {span}',
  'purpose.dockerExecutorLaunch':
    'This executor is a process of the host. The task’s container does not exist yet: the executor creates it later.',
  'happens.memoryGrowth': 'A task reaches its memory limit',
  'purpose.memoryGrowth':
    'A process that wants too much CPU is slowed down. Memory cannot be reclaimed, so the container is killed.',
  'happens.containerUpdate': '{agent} has resized the container',
  'purpose.containerUpdate': 'Its limits must cover the executor and all its tasks before a new task is handed over.',
  'happens.dockerUpdate': '{agent} has noted the task’s resources',
  'purpose.dockerUpdate':
    'There is no container to resize yet. The Docker executor sets the limits when it creates one.',
  'happens.containerRecovery': '{agent} has looked for its old containers',
  'purpose.containerRecovery':
    'Containers outlive the agent’s process, but not a reboot. It compares what is left with its records on disk, to take that over.',
  // Executors and tasks
  'happens.executorConnect': 'The executor tries to reach {agent}',
  'purpose.executorConnect':
    'A restarted agent cannot call an HTTP executor, so the executor keeps trying at random intervals.',
  'happens.executorSubscribe': 'The executor is due to subscribe again',
  'purpose.executorSubscribe':
    'The agent may have been unready, or the call lost. Without a subscription, the executor gets no tasks.',
  'happens.killGrace': 'The grace period of {span} is over',
  'purpose.killGrace': 'A process gets this long to exit after SIGTERM. Then SIGKILL makes sure that the kill ends.',
  'happens.dockerInspect': 'The executor asks Docker about the container',
  'purpose.dockerInspect':
    'The executor has only called “docker run”, which does not say when the container is up. It has to ask before it reports the task as running.',
  'happens.nestedLaunch': 'Starting the group’s containers takes {span}',
  'purpose.nestedLaunch':
    'Each task of a group gets a container inside the executor’s, so that they can share network and volumes.',
  'happens.dockerKillRetry': 'The executor tries again to stop the container',
  'purpose.dockerKillRetry':
    '“docker stop” can hang or fail. No scheduler repeats a kill that a health check began, so the executor must.',
  'happens.selfExit': 'The executor begins to exit',
  'purpose.selfExit':
    'It lingers after its last task, so that the final status update can get out before its process ends.',
  'happens.executorCheck': 'The executor’s health check is due',
  'purpose.executorCheck':
    'A process can exist without working. This check runs on the task’s own host, so the network cannot make it fail.',
  'happens.maxCompletionTime': 'The task has used up its {span}',
  'purpose.maxCompletionTime':
    'Its framework set a deadline, so that a stuck job frees its resources. At the deadline it is killed, and counts as failed.',
  'happens.processEnds': 'The process of {task} exits',
  'purpose.processEnds':
    'The program decides this, not Mesos. Everybody else takes it for running until the exit is noticed and reported.',
  'happens.processWarm': 'The process of {task} has warmed up',
  'purpose.processWarm': 'A program needs time before it can serve. It tells nobody: only the next check finds out.',
  'happens.processStops': 'The process of {task} finishes shutting down',
  'purpose.processStops':
    'A program may need time after SIGTERM to finish its work. That is what the grace period is for.',
  // Schedulers
  'happens.subscribeAgain': '{scheduler} is due to try registering again',
  'purpose.subscribeAgain':
    'A master that is not ready drops the call, and any message can be lost. So it is repeated until an answer comes.',
  'happens.connectDelay': 'The driver of {scheduler} connects',
  'purpose.connectDelay': 'It waits a random time first, so that not all schedulers call a new master at once.',
  'happens.stopAt': '{scheduler} reaches the end of its run',
  'purpose.stopAt': 'The scenario sets this time. A framework that leaves frees resources for the others.',
  'happens.taskDue': '{scheduler} has new work',
  'purpose.taskDue': 'The scenario sets this time. The scheduler cannot launch by itself: it needs an offer that fits.',
  'happens.schedulerExit': 'The process of {scheduler} exits',
  'purpose.schedulerExit':
    'A scheduler ends when it is done, or cannot go on safely. Tasks do not depend on its process, only on the framework’s registration.',
  'happens.masterSilence': 'After {span}, {scheduler} checks whether the master is silent',
  'purpose.masterSilence':
    'A cut link closes no connection. A scheduler has to notice the silence itself, and reconnect if it lasts.',
  // Marathon
  'happens.launchTokens': '{scheduler} may launch more tasks',
  'purpose.launchTokens':
    'Each launch costs a token, so that not too many start at once. A healthy start gives one back, and this timer refills them.',
  'happens.reviveInterval': '{scheduler} may turn offers on or off again',
  'purpose.reviveInterval':
    'Each revive makes the master offer everything anew. So Marathon collects its changes, and keeps an interval between them.',
  'happens.reviveRepeat': '{scheduler} checks whether it still needs offers',
  'purpose.reviveRepeat':
    'A request for offers can be lost, or undone by a late decline. So Marathon repeats it once if instances still wait.',
  'happens.backoff': 'The launch delay of {span} ends',
  'purpose.backoff':
    'After a task fails or finishes, Marathon waits before the next launch. This backoff keeps a broken app from flooding the cluster.',
  'happens.delayCleanup': '{scheduler} looks for old launch delays',
  'purpose.delayCleanup': 'An app that has not failed for long enough should start again from the shortest backoff.',
  'happens.offerMatching': '{scheduler} stops matching an offer',
  'purpose.offerMatching':
    'An open offer is blocked for everybody else. After {span}, Marathon answers with what it has matched so far.',
  'happens.overdueTasks': '{scheduler} looks for launches that are stuck',
  'purpose.overdueTasks':
    'Mesos does not repeat a lost launch. So Marathon kills a task that takes too long to start, in order to launch another.',
  'happens.expunge': '{scheduler} reviews its unreachable instances',
  'purpose.expunge':
    'It no longer counts them, but they may still come back. After the app’s expungeAfterSeconds, it forgets them.',
  'happens.reconciliation': '{scheduler} is due to check its tasks',
  'purpose.reconciliation':
    'Some status updates from the master are sent only once. Regular reconciliation repairs what a lost message has left wrong.',
  'happens.scaleApps': '{scheduler} counts the instances of all apps',
  'purpose.scaleApps':
    'This is a safety net: an app with too few or too many instances is put right, unless a deployment locks it.',
  'happens.killRetry': '{scheduler} has no confirmation of a kill',
  'purpose.killRetry':
    'A kill can be lost on any hop. Marathon repeats it until it hears that the task has ended or is unreachable.',
  'happens.snapshot': '{scheduler} has loaded its instances',
  'purpose.snapshot':
    'Only its stored instances tell it whether anything waits to launch, and so whether to turn offers on or off.',
  'happens.recount': 'A deployment counts its instances',
  'purpose.recount':
    'Instances can be lost while it waits for them. It adds the missing ones, or it would never finish.',
  'happens.schedulerCheck': 'A health check by {scheduler} is due',
  'purpose.schedulerCheck':
    'A process can hang without exiting, and Mesos would still call it running. So Marathon asks the app itself at intervals.',
  'happens.healthTimeout': 'A health check has had no answer for {span}',
  'purpose.healthTimeout':
    'Silence counts as a failure. Marathon cannot tell a hung app from one that it cannot reach.',
  'happens.readinessCheck': 'A readiness check is due',
  'purpose.readinessCheck':
    'A deployment must not move on before a new instance can serve. It asks until the first good answer.',
  'happens.readinessTimeout': 'A readiness check has had no answer for {span}',
  'purpose.readinessTimeout':
    'Silence counts as “not ready”. The instance is not killed for it: the deployment just keeps waiting.',
  'happens.clientRetry': 'Your client tries the scheduler again',
  'purpose.clientRetry':
    'A scheduler does not know its clients, and cannot tell them that it is back. They have to keep asking.',
  // BCS
  'happens.ackWait': 'The executor stops waiting for acknowledgements',
  'purpose.ackWait':
    'Its last updates should be safe with the agent before it exits, but it waits no longer than {span} for that.',
  'happens.exitLook': 'The executor finds that it is done, and exits',
  'purpose.exitLook': 'Its main loop looks once a second. Only its exit frees the resources of the executor itself.',
  'happens.httpTimeout': 'The daemon has not answered within {span}',
  'purpose.httpTimeout':
    'The executor must not hang on one call. The daemon is not told, and may still carry the request out.',
  'happens.inspectLook': 'The executor’s next poll is due',
  'purpose.inspectLook':
    'The daemon reports nothing by itself. So Mesos hears of each change up to a second after the daemon knows it.',
  'happens.shutdownLook': 'The executor goes on with its shutdown',
  'purpose.shutdownLook':
    'Once a second it polls its processes, has running ones stopped, and has stopped ones deleted, until none is left.',
  'happens.daemonCheck': 'The daemon checks its processes',
  'purpose.daemonCheck':
    'They run in the background, so it looks up the IDs from their pid files every 5 s. A new one is skipped during its grace period.',
  'happens.startGrace': 'The start grace period of {span} ends',
  'purpose.startGrace': 'A program needs time to write its pid file. A check before that would take it for dead.',
  'happens.stopTimeout': 'The process has had {span} to stop',
  'purpose.stopTimeout':
    'A stop command may have no effect. If the process is still there after this time, the daemon sends SIGKILL.',
  'happens.stopPoll': 'The daemon looks whether the process has stopped',
  'purpose.stopPoll': 'A stop command may return before the process is gone, so the daemon checks once a second.',
  'happens.unpack': 'The daemon has unpacked the package',
  'purpose.unpack':
    'The start command needs the files from the archive. The daemon links them into the process’s directory.',
  'happens.transfer': 'The download ends after {span}',
  'purpose.transfer':
    'Nothing can start without the package. The executor is already registered, so no timeout of Mesos limits this wait.',
  'happens.startScript': 'The start command ends after {span}',
  'purpose.startScript':
    'It is only a script that puts the program into the background. The program can be running before the daemon or Mesos knows.',
  'happens.stopScript': 'The stop command ends after {span}',
  'purpose.stopScript':
    'The daemon sets this script no limit. Only after it does the daemon look whether the process is gone.',
  'happens.reloadScript': 'The reload command ends after {span}',
  'purpose.reloadScript': 'The process is the same before and after it, so there is no new state to report to Mesos.',
  'happens.transactionLifetime': 'A transaction reaches the end of its lifetime',
  'purpose.transactionLifetime':
    'A transaction is a job that BCS retries. Its code defines this limit, but only the simulation enforces it.',
  'happens.transactionLook': '{scheduler} works on a transaction',
  'purpose.transactionLook':
    'That is an open job, such as a launch, which BCS tries at intervals. An offer’s arrival starts nothing: it only goes into a pool.',
  'happens.offerLife': '{scheduler} has kept an offer for {span}',
  'purpose.offerLife':
    'BCS keeps offers so that it can launch without waiting. Other frameworks get a chance only when it gives one back.',
  'happens.silenceCheck': '{scheduler} looks for silent task groups',
  'purpose.silenceCheck':
    'Its executors report every 30 s, even without a change. A group counts as lost after 12 minutes of silence (9 to 12 in the real BCS).',
} as const

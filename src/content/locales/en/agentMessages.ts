/** What happens in each message on an agent’s host, and its purpose. */
export default {
  // The agent and its status update manager
  'happens.storeUpdate': '{agent} queues {state}',
  'purpose.storeUpdate':
    'Its update manager keeps one queue per task, so that updates arrive in order. With checkpointing, the queue is on disk.',
  'happens.dequeueUpdate': '{agent} hands the acknowledgement to its update manager',
  'purpose.dequeueUpdate':
    'If the uuid is that of the first update in the queue, its retries end and the next one may go. A duplicate changes nothing.',
  'happens.pauseUpdates': '{agent} holds back status updates',
  'purpose.pauseUpdates':
    'A master ignores updates from an agent that is not registered with it. They wait in their queues instead.',
  'happens.resumeUpdates': '{agent} lets status updates go out',
  'purpose.resumeUpdates':
    'The master or a scheduler can be reached now. The first update in each task’s queue is sent at once, not at its next retry.',
  'happens.cleanUpUpdates': '{agent} closes the update queues of {scheduler}',
  'purpose.cleanUpUpdates':
    'The framework has nothing left on this agent. An update that stayed in a queue would be repeated for ever.',
  'happens.forwardUpdate': 'The update manager releases {state}',
  'purpose.forwardUpdate':
    'This update is first in its task’s queue. The agent sends it to the master, and a timer repeats it until it is acknowledged.',
  'happens.updateStored': 'The update manager has stored {state}',
  'purpose.updateStored':
    'Delivery is now the agent’s job. Only from here on may it tell an executor to drop its own copy.',
  'happens.updateDequeued': 'The update manager has handled the acknowledgement',
  'purpose.updateDequeued':
    'The agent must remember an ended task until its last update is acknowledged. This tells it whether the queue is still open.',
  // From the agent to an executor
  'happens.executorRegistered': '{agent} admits the executor',
  'purpose.executorRegistered':
    'The executor learns about its framework and its agent. It takes no task before this answer.',
  'happens.executorReregistered': '{agent} re-registers the executor',
  'purpose.executorReregistered':
    'The executor would shut down if its agent did not return. Now its tasks carry on without a restart.',
  'happens.reconnectExecutor': '{agent} calls an executor from before its restart',
  'purpose.reconnectExecutor':
    'The agent has found the executor’s address on its disk. An executor that does not answer in time is destroyed.',
  'happens.launch': '{agent} hands {task} to the executor',
  'purpose.launch':
    'The executor is registered, and its container has the resources for the task. Only the executor knows how to start this kind of task.',
  'happens.launchDocker': '{agent} hands {task} to the executor',
  'purpose.launchDocker': 'The Docker executor is registered. It creates the task’s container itself, with docker run.',
  'happens.launchGroup': '{agent} hands the task group to the executor',
  'purpose.launchGroup':
    'The executor is registered, and its container has the resources for the tasks. It gets them together, as they belong together.',
  'happens.killOnExecutor': '{agent} asks the executor to kill {task}',
  'purpose.killOnExecutor':
    'Only the executor knows how to stop its task cleanly. The agent sets no deadline, and waits for a status update.',
  'happens.shutdownExecutor': '{agent} tells the executor to shut down',
  'purpose.shutdownExecutor':
    'The executor gets a grace period to stop its tasks cleanly. After that, its container is destroyed.',
  'happens.acknowledgeToExecutor': '{agent} confirms {acknowledged} to the executor',
  'purpose.acknowledgeToExecutor':
    'The agent has stored it, so the executor can drop its copy. This does not mean that the scheduler has it.',
  'happens.relayToExecutor': '{agent} delivers the scheduler’s message',
  'purpose.relayToExecutor':
    'Only a registered executor gets it. The agent does not queue such messages, and tells nobody if it drops one.',
  'happens.agentHeartbeat': '{agent} sends the executor a heartbeat',
  'purpose.agentHeartbeat':
    'The event stream can be silent for hours, and a firewall may drop a connection that looks idle.',
  'happens.executorStream': '{agent} opens the executor’s event stream',
  'purpose.executorStream':
    'The agent cannot call an HTTP executor. So this response stays open, and carries tasks, kills and acknowledgements.',
  'happens.executorCallTaken': '{agent} has received the executor’s call',
  'purpose.executorCallTaken':
    'This only ends the HTTP request. An update is safe once its acknowledgement comes on the event stream.',
  'happens.badExecutorCall': '{agent} rejects the executor’s call',
  'purpose.badExecutorCall': 'The call is malformed, or the agent does not know this executor or its framework.',
  'happens.executorNotSubscribed': '{agent} refuses an executor that has not subscribed',
  'purpose.executorNotSubscribed':
    'Without an event stream the agent could acknowledge nothing, so the executor has to subscribe first.',
  'happens.agentNotReady': '{agent} is not ready for the executor',
  'purpose.agentNotReady':
    'After a restart it first reads its records and waits for its old executors. The executor has to try again.',
  // From an executor to the agent
  'happens.registerExecutor': 'The executor registers with {agent}',
  'purpose.registerExecutor':
    'The agent started the container, but has no way to reach the executor in it. It holds tasks back until the executor calls.',
  'happens.registerDockerExecutor': 'The executor registers with {agent}',
  'purpose.registerDockerExecutor':
    'The agent started the executor’s process, but does not know its address. It holds the task back until the executor calls.',
  'happens.reregisterExecutor': 'The executor registers again with {agent}',
  'purpose.reregisterExecutor':
    'The agent may have missed something while it was down. So the call can include all tasks and updates that it never acknowledged.',
  'happens.updateToAgent': 'The executor reports {state} to {agent}',
  'purpose.updateToAgent':
    'The agent watches the container, not the task in it. It stores the update, which is “pending” until the scheduler acknowledges it.',
  'happens.updateQueued': '{state} has to wait on {agent}',
  'purpose.updateQueued':
    'The agent sends a task’s updates in order: each needs a master to go to, and the scheduler’s acknowledgement of the one before.',
  'happens.messageFromExecutor': 'The executor gives {agent} a message for its scheduler',
  'purpose.messageFromExecutor':
    'An executor talks only to its agent. Unlike a status update, this message is neither stored nor repeated.',
  'happens.executorHeartbeat': 'The executor sends {agent} a heartbeat',
  'purpose.executorHeartbeat':
    'Calls use a connection of their own. If a firewall dropped it as idle, the next status update would be late.',
  // An executor and its driver
  'happens.onExecutorRegistered': 'The executor learns that it is registered',
  'purpose.onExecutorRegistered':
    'Its driver, the Mesos library inside it, has handled the handshake. The executor’s own code can now get ready for tasks.',
  'happens.onExecutorReregistered': 'The executor learns that {agent} is back',
  'purpose.onExecutorReregistered':
    'The driver has handled the reconnection. The executor need not do anything: its tasks did not depend on the agent’s process.',
  'happens.onLaunch': 'The driver tells the executor to launch {task}',
  'purpose.onLaunch':
    'Here Mesos hands over. What a task is, a command, a Docker container or a thread, is up to the executor’s code.',
  'happens.onLaunchGroup': 'The driver tells the executor to launch the group',
  'purpose.onLaunchGroup':
    'Here Mesos hands over. The default executor gives each task a container inside its own, and stops all if one fails.',
  'happens.onKill': 'The driver tells the executor to kill {task}',
  'purpose.onKill':
    'The driver kills nothing itself. It is the executor’s job to stop the task, and to report when it has ended.',
  'happens.onShutdown': 'The driver tells the executor to shut down',
  'purpose.onShutdown':
    'This is its chance to stop its tasks cleanly and report their end, before it is ended by force.',
  'happens.onSchedulerMessage': 'The executor gets its scheduler’s message',
  'purpose.onSchedulerMessage':
    'Mesos has only carried the bytes. What they mean is agreed between the scheduler and its executor.',
  'happens.onAcknowledged': 'The executor learns that its update is stored',
  'purpose.onAcknowledged':
    'Before it exits, it waits a while for this. Otherwise the true end of a task could be lost with it.',
  'happens.sendUpdate': 'The executor announces {state}',
  'purpose.sendUpdate':
    'Nobody else in Mesos watches the task itself. Agent, master and scheduler know only what the executor tells them.',
  'happens.sendStarting': 'The executor announces {state}',
  'purpose.sendStarting':
    'Starting can take long. This tells the scheduler that the task has reached its executor, and was not lost on the way.',
  'happens.sendRunning': 'The executor announces {state}',
  'purpose.sendRunning':
    '“Running” means only that the process exists. Whether it does its job is a question for a health check.',
  'happens.sendHealth': 'The executor announces the result of a health check',
  'purpose.sendHealth':
    'Mesos has no message for health. The result travels as a field of a status update, whose state stays the same.',
  'happens.sendEnd': 'The executor announces {state}',
  'purpose.sendEnd':
    'The task’s resources stay booked until its end is reported. The state tells the scheduler how it ended.',
  'happens.sendMessage': 'The executor has a message for its scheduler',
  'purpose.sendMessage':
    'This is the way for data that is no change of a task’s state. Mesos does not promise that it arrives.',
  'happens.stopExecutorDriver': 'The executor stops its driver',
  'purpose.stopExecutorDriver':
    'It has nothing left to do. Once its process has exited, the agent can remove the container.',
  'happens.abortExecutor': 'The executor aborts',
  'purpose.abortExecutor':
    'It was told to kill a task that it never got. The agent notices its exit, and reports the end of the task.',
  // An executor and the process of its task
  'happens.fork': 'The executor starts the process of {task}',
  'purpose.fork':
    'Everything before was preparation: only now does the command run. The executor stays, to notice when it ends.',
  'happens.sigterm': 'The executor asks the process to exit',
  'purpose.sigterm':
    'A process can catch this signal and finish its work. If it is still there after the grace period, SIGKILL ends it by force.',
  'happens.sigkill': 'The process is killed by force',
  'purpose.sigkill': 'This signal cannot be caught or ignored, so a stuck process cannot keep its resources.',
  'happens.exit': 'The executor sees that the process has ended',
  'purpose.exit':
    'This decides the task’s last state: killed if that was asked for, else finished for exit code 0, and failed for anything else.',
} as const

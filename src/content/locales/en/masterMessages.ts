/** What happens in each message within the master, and between the master and its agents, and its purpose. */
export default {
  // The master and its allocator
  'happens.addFramework': 'The allocator learns of {scheduler}',
  'purpose.addFramework':
    'The allocator, a part of the master, decides who gets the next offer. It ranks each framework by what it already holds.',
  'happens.removeFramework': 'The allocator forgets {scheduler}',
  'purpose.removeFramework': 'What the framework held no longer counts towards its role’s share, and can go to others.',
  'happens.activateFramework': 'The allocator considers {scheduler} again',
  'purpose.activateFramework': 'Its scheduler is back and can answer offers, so an allocation round runs at once.',
  'happens.deactivateFramework': 'The allocator skips {scheduler} from now on',
  'purpose.deactivateFramework':
    'An offer that nobody answers would block resources. The framework’s tasks still count towards its share.',
  'happens.updateFramework': 'The allocator notes whether {scheduler} wants offers',
  'purpose.updateFramework':
    'It skips suppressed roles, and considers the others. This call starts no allocation round, so any offer waits for the next one.',
  'happens.addAgent': 'The allocator adds {agent} to its pool',
  'purpose.addAgent':
    'It can offer only what it knows of. Whatever tasks do not already use there is up for allocation at once.',
  'happens.removeAgent': 'The allocator drops {agent} from its pool',
  'purpose.removeAgent':
    'This comes before the agent’s tasks are written off, so that their resources are not offered to anybody.',
  'happens.updateAgent': 'The allocator refreshes its record of {agent}',
  'purpose.updateAgent':
    'An agent may come back with other resources or attributes, and offers must match what it really has.',
  'happens.activateAgent': 'The allocator may offer {agent} again',
  'purpose.activateAgent':
    'The agent can take tasks again, so its free resources count in the coming allocation rounds.',
  'happens.deactivateAgent': 'The allocator stops offering {agent}',
  'purpose.deactivateAgent':
    'No new task should go to an agent that is disconnected or out of service. What runs there still counts as used.',
  'happens.recoverOffered': 'The allocator recovers unused resources on {agent}',
  'purpose.recoverOffered':
    'An offer counts towards a framework’s share as if it were used. What comes back can be offered again in a later round.',
  'happens.recoverUsed': 'The allocator frees resources on {agent}',
  'purpose.recoverUsed':
    'The master no longer counts the task or executor that had them. The framework’s share falls, which moves it up in line.',
  'happens.updateAllocation': 'The allocator relabels resources on {agent}',
  'purpose.updateAllocation':
    'A framework has changed a reservation or a volume. The amounts stay, but later offers must show whose they are.',
  'happens.updateAvailable': 'The allocator applies an operator’s change on {agent}',
  'purpose.updateAvailable':
    'An operator holds no offer, so a reservation can change only on resources that the allocator has free.',
  'happens.allocated': 'The allocator records resources on {agent} as used',
  'purpose.allocated':
    'Until now they were only offered. They stay in the framework’s share, and count as consumed quota, until the task ends.',
  'happens.suppressOffers': 'The allocator suppresses offers to {scheduler}',
  'purpose.suppressOffers':
    'Unlike a filter, this covers all agents and never expires. The framework has to revive offers to get any.',
  'happens.reviveOffers': 'The allocator revives offers to {scheduler}',
  'purpose.reviveOffers':
    'What the framework declined earlier may suit its new work. So its filters go, and an allocation round runs at once.',
  'happens.requestResources': 'The allocator ignores the request from {scheduler}',
  'purpose.requestResources':
    'The built-in allocator only logs such requests. It goes by shares and quota, not by demand.',
  'happens.updateQuota': 'The allocator gets a new quota',
  'purpose.updateQuota':
    'Later rounds serve the guarantee first, and stop at the limit. No running task is killed for it.',
  'happens.updateWeights': 'The allocator gets a new weight',
  'purpose.updateWeights':
    'With twice the weight, a role can hold twice as much at the same place in line. Running tasks are not affected.',
  'happens.updateWhitelist': 'The allocator learns which agents it may offer',
  'purpose.updateWhitelist':
    'An operator can limit offers to listed hosts. Other agents stay registered; without a list, all are offered.',
  'happens.updateUnavailability': 'The allocator notes the maintenance plan of {agent}',
  'purpose.updateUnavailability':
    'It knows which frameworks hold resources there, and so whom to ask to leave while maintenance is planned.',
  'happens.updateInverseOffer': 'The allocator closes a request to vacate {agent}',
  'purpose.updateInverseOffer':
    'It keeps any answer for the operator. While maintenance is planned it asks again when the framework’s filter expires.',
  'happens.pauseAllocator': 'The master pauses the allocator',
  'purpose.pauseAllocator':
    'The next calls belong together. An allocation round between them would make offers from a half-finished change.',
  'happens.resumeAllocator': 'The master resumes the allocator',
  'purpose.resumeAllocator': 'The change is complete, so the next allocation round sees consistent figures.',
  'happens.recoverAllocator': 'The allocator learns how many agents to expect',
  'purpose.recoverAllocator':
    'If quotas are set, it waits until most are back. Otherwise the guarantees would use up the first few agents.',
  'happens.offerCallback': 'The allocator picks {scheduler} for {agent}',
  'purpose.offerCallback':
    'Quota guarantees go first. Then the lowest dominant share wins: among roles, each divided by its weight, and then within the role.',
  'happens.inverseOfferCallback': 'The allocator wants {agent} back from {scheduler}',
  'purpose.inverseOfferCallback':
    'The framework holds resources on a machine with planned maintenance, and should get time to move its tasks.',
  // The observer, which pings one agent
  'happens.markUnreachable': 'The observer reports {agent} as unreachable',
  'purpose.markUnreachable':
    'Too many pings in a row had no answer. The master cannot tell a dead host from a cut link, so it says “unreachable”.',
  'happens.ponged': 'The observer has heard from {agent} after all',
  'purpose.ponged': 'A rate limit can delay marking an agent unreachable. An answer during that wait cancels it.',
  'happens.observeDisconnected': 'The observer notes that {agent} is disconnected',
  'purpose.observeDisconnected':
    'It keeps pinging, and each ping now says so. An agent that has not noticed the break then registers again.',
  'happens.observeConnected': 'The observer notes that {agent} is back',
  'purpose.observeConnected': 'Its pings must stop saying “disconnected”, or the agent would register over and over.',
  'happens.ping': 'The master pings {agent}',
  'purpose.ping':
    'Not every failure closes a connection. Missing pings and answers reveal even a dead host or a cut link, to both sides.',
  'happens.pong': '{agent} answers the ping',
  'purpose.pong':
    'This resets the master’s count of missed pings. It shows that the agent lives, and says nothing about its tasks.',
  // From the master to an agent
  'happens.agentRegistered': 'The master admits {agent}',
  'purpose.agentRegistered':
    'The agent gets an ID, which it saves to be recognised after a restart. It also learns how long to wait for pings.',
  'happens.agentReregistered': 'The master re-registers {agent}',
  'purpose.agentReregistered':
    'The agent can send status updates again. If the master knows tasks that the agent did not list, it asks about them here.',
  'happens.frameworkToAgent': 'The master updates {agent} on {scheduler}',
  'purpose.frameworkToAgent':
    'The scheduler’s address or settings may have changed. An agent with its tasks then resends unacknowledged updates at once.',
  'happens.shutdownAgent': 'The master orders {agent} to shut down',
  'purpose.shutdownAgent':
    'The master refuses to have this agent. It must end its tasks, since schedulers may replace them elsewhere.',
  'happens.drain': 'The master tells {agent} to drain',
  'purpose.drain': 'The agent kills its tasks itself, so it can be drained without the help of each scheduler.',
  'happens.applyOperation': 'The master has {agent} change a reservation or volume',
  'purpose.applyOperation':
    'These are stored on the agent’s disk, not in the master’s registry. That is how they survive restarts of either.',
  'happens.acknowledgeOperation': 'The master confirms the result to {agent}',
  'purpose.acknowledgeOperation':
    'The agent repeats the result of an operation until it is acknowledged. Now it can forget it.',
  'happens.reconcileOperations': 'The master asks {agent} about missing operations',
  'purpose.reconcileOperations':
    'The agent did not list them, so they may have been lost on the way. It reports those that it never got as dropped.',
  'happens.runTask': 'The master sends {task} to {agent}',
  'purpose.runTask':
    'The master runs nothing itself. The agent needs an executor for the task, and starts one in a container unless it has one.',
  'happens.runDockerTask': 'The master sends {task} to {agent}',
  'purpose.runDockerTask':
    'The master runs nothing itself. The agent pulls the image if it must, and starts a Docker executor as a process of the host.',
  'happens.runTaskGroup': 'The master sends a task group to {agent}',
  'purpose.runTaskGroup':
    'Its tasks travel in one message, so that one executor gets all of them or none. The agent starts that executor if needed.',
  'happens.killOnAgent': 'The master tells {agent} to kill {task}',
  'purpose.killOnAgent':
    'Only the agent can reach the executor. The task’s resources stay in use until an update says that it has ended.',
  'happens.shutdownOnAgent': 'The master tells {agent} to end an executor',
  'purpose.shutdownOnAgent':
    'The agent owns the executor’s container, so it can enforce the shutdown if the executor does not comply.',
  'happens.shutdownFramework': 'The master tells {agent} that {scheduler} is removed',
  'purpose.shutdownFramework':
    'Nobody would manage the framework’s tasks any more, so each agent shuts down any executors that it has for it.',
  'happens.acknowledgeToAgent': 'The master passes the acknowledgement of {acknowledged} to {agent}',
  'purpose.acknowledgeToAgent':
    'Only this tells the agent that the scheduler has the update. It can stop repeating it, and send the task’s next one.',
  'happens.relayToAgent': 'The master relays a message of {scheduler} to {agent}',
  'purpose.relayToAgent':
    'An executor talks only to its own agent. The master neither reads the message nor keeps a copy.',
  // From an agent to the master
  'happens.registerAgent': '{agent} registers with the master',
  'purpose.registerAgent':
    'The master does not search for agents. Each agent reports what it has, and repeats that until it gets an answer.',
  'happens.reregisterAgent': '{agent} registers again, and lists what it runs',
  'purpose.reregisterAgent':
    'The master keeps tasks only in memory. After a restart or a break in contact, only the agent knows what really runs.',
  'happens.agentTotals': '{agent} brings the master up to date',
  'purpose.agentTotals':
    'Its registration does not list operations on reservations or volumes. From this list the master can tell if one was lost.',
  'happens.unregisterAgent': '{agent} unregisters',
  'purpose.unregisterAgent':
    'The master can remove it and tell the schedulers at once, instead of waiting for pings to go unanswered.',
  'happens.updateToMaster': '{agent} reports {state} to the master',
  'purpose.updateToMaster':
    'The master relies on these reports. The agent sends a task’s updates one by one, each after the scheduler has acknowledged the one before.',
  'happens.endToMaster': '{agent} reports {state} to the master',
  'purpose.endToMaster':
    'The master stops counting the task’s resources as used when it hears of the end, without waiting for the scheduler’s acknowledgement.',
  'happens.updateRetried': '{agent} sends {state} again',
  'purpose.updateRetried':
    'No acknowledgement came, and the agent cannot tell what was lost. So a scheduler may get the same update twice.',
  'happens.updateResent': '{agent} sends {state} again',
  'purpose.updateResent':
    'It has just heard that the master or a scheduler is there. So it repeats each task’s oldest unacknowledged update at once.',
  'happens.updateWithLatest': '{agent} reports {state} to the master',
  'purpose.updateWithLatest':
    '{latestState} waits behind this update, and is attached as “latest state”. The master records that; the scheduler gets each in turn.',
  'happens.operationStatus': '{agent} reports the result of an operation',
  'purpose.operationStatus':
    'The master changed the reservation or volume in advance. Only this tells it whether the agent has stored the change.',
  'happens.executorExited': '{agent} reports that an executor has ended',
  'purpose.executorExited': 'A framework’s executor has resources of its own, which no task’s update would free.',
  'happens.relayToMaster': '{agent} passes an executor’s message to the master',
  'purpose.relayToMaster':
    'The agent has no address for a scheduler on the HTTP API, so the message takes the way through the master.',
} as const

/** What happens in each message between a scheduler, its driver and the master, and its purpose. */
export default {
  // A scheduler calls its driver
  'happens.startDriver': '{scheduler} starts its driver',
  'purpose.startDriver':
    'The driver is the Mesos library inside a scheduler. It finds the leading master, and turns function calls into messages.',
  'happens.stopDriver': '{scheduler} stops its driver',
  'purpose.stopDriver':
    'With failover set, the tasks stay for a successor. Without it, the driver asks the master to remove the framework.',
  'happens.abortDriver': '{scheduler} aborts its driver',
  'purpose.abortDriver':
    'No more callbacks reach the scheduler, but the framework stays registered, so that another scheduler can take over.',
  'happens.callAccept': '{scheduler} chooses {agent} for {task}',
  'purpose.callAccept':
    'In Mesos the scheduler decides where a task runs, not the master. It describes the task, and the driver sends that on.',
  'happens.callOperate': '{scheduler} uses an offer without launching',
  'purpose.callOperate':
    'An offer is also the means to create or release a reservation or a volume. What is left of it goes back.',
  'happens.callDecline': '{scheduler} does not use the offer of {agent}',
  'purpose.callDecline':
    'No other framework can have these resources while the offer is open, so a scheduler should return what it does not need.',
  'happens.callRevive': '{scheduler} wants offers again',
  'purpose.callRevive':
    'It can only launch on an offer. Unless it asks, offers that it turned off stay off, and declined ones wait for their filters.',
  'happens.callSuppress': '{scheduler} needs no offers for now',
  'purpose.callSuppress':
    'It would only decline them, and each would keep resources from other frameworks for a moment.',
  'happens.callKill': '{scheduler} decides to kill {task}',
  'purpose.callKill':
    'A scheduler cannot signal the process itself. The request has to pass the master, the agent and the executor.',
  'happens.callReconcile': '{scheduler} lists the tasks that it knows',
  'purpose.callReconcile':
    'Its records can be out of date after a lost message or a failover, so it has them compared with the master’s.',
  'happens.callReconcileAll': '{scheduler} looks for tasks that it may have missed',
  'purpose.callReconcileAll':
    'It cannot name a task that it does not know, so it hands the driver an empty list, which means all tasks.',
  'happens.callRequest': '{scheduler} requests resources',
  'purpose.callRequest': 'The API allows such a hint for custom allocators. Resources still come only as offers.',
  'happens.callAcknowledge': '{scheduler} acknowledges {acknowledged} for {task}',
  'purpose.callAcknowledge':
    'The agent repeats an update, and holds back the task’s next one, until this confirmation reaches it through the master.',
  'happens.callMessage': '{scheduler} has a message for its executor',
  'purpose.callMessage':
    'Mesos has no calls for a framework’s own commands, such as a reload. They travel as bytes that Mesos does not read.',
  'happens.callUpdate': '{scheduler} lists which roles want offers',
  'purpose.callUpdate':
    'Offers are made per role. One call names all the roles that have nothing to launch; the others get offers.',
  'happens.callSend': '{scheduler} hands {call} to its driver',
  'purpose.callSend':
    'In the HTTP API the scheduler builds each call itself. The driver only posts it to the leading master.',
  // The driver calls its scheduler
  'happens.onRegistered': '{scheduler} learns that it is registered',
  'purpose.onRegistered':
    'From now on it can get offers. After a restart it needs this framework ID to get its tasks back.',
  'happens.onReregistered': '{scheduler} learns that it is connected again',
  'purpose.onReregistered':
    'Its calls reach a master again. What it sent in between may be lost, which reconciliation can reveal.',
  'happens.onDisconnected': '{scheduler} learns that it has lost the master',
  'purpose.onDisconnected':
    'Until it is registered again, it cannot launch or kill, and its offers are void. Running tasks do not need this connection.',
  'happens.onOffers': '{scheduler} looks at what is offered',
  'purpose.onOffers':
    'Only the scheduler knows what is waiting to run. It can use an offer, decline it, or keep it for later.',
  'happens.onOffersMatched': '{scheduler} finds an offer that fits',
  'purpose.onOffersMatched':
    'It stores the instance as “provisioned”, meaning assigned to an agent, before it answers. So a crash cannot make it forget the launch.',
  'happens.onRescinded': '{scheduler} learns that an offer was rescinded',
  'purpose.onRescinded': 'A scheduler that keeps offers has to forget this one: a launch on it would fail.',
  'happens.onUpdate': '{scheduler} receives {state} for {task}',
  'purpose.onUpdate':
    'A scheduler does not see the process. It knows the task’s state only from these updates, so it is always a little behind.',
  'happens.onEnded': '{scheduler} receives {state} for {task}',
  'purpose.onEnded': 'Mesos never restarts a task. Whether another one takes its place is up to the scheduler.',
  'happens.onOutOfContact': '{scheduler} receives {state} for {task}',
  'purpose.onOutOfContact':
    'This state does not prove that the process is dead. The scheduler can wait, or replace the task and risk having two.',
  'happens.onAgentLost': '{scheduler} learns that {agent} is lost',
  'purpose.onAgentLost':
    'This is only a hint, and is never repeated. What became of each task comes in status updates.',
  'happens.onExecutorLost': '{scheduler} learns that an executor has ended',
  'purpose.onExecutorLost':
    'An executor can end while it has no task, and no status update would tell the scheduler about that.',
  'happens.onMessage': '{scheduler} gets a message from its executor',
  'purpose.onMessage': 'Only the framework knows what these bytes mean. The driver passes them on unread.',
  'happens.onError': '{scheduler} is told of a fatal error',
  'purpose.onError': 'The master no longer takes calls from this scheduler. To go on, it has to register anew.',
  'happens.onConnected': '{scheduler} has a connection to the master',
  'purpose.onConnected':
    'In the HTTP API the driver only connects. The scheduler has to subscribe by itself before any other call counts.',
  'happens.onEvent': 'The driver hands {call} to {scheduler}',
  'purpose.onEvent':
    'In the HTTP API all events come through one callback, in the order in which the master sent them.',
  // Calls to the master
  'happens.subscribe': '{scheduler} registers with the master',
  'purpose.subscribe':
    'The master makes offers only to frameworks that it knows. The call names the roles, and how long tasks may outlive the scheduler.',
  'happens.resubscribe': '{scheduler} registers with its old framework ID',
  'purpose.resubscribe':
    'The ID tells the master that this is the same framework, so its running tasks still belong to it.',
  'happens.teardown': '{scheduler} tears down its framework',
  'purpose.teardown':
    'Merely disconnecting would keep its tasks until the failover timeout. This ends them at once, and retires the framework ID.',
  'happens.deactivate': '{scheduler} tells the master that it has aborted',
  'purpose.deactivate': 'An aborted driver answers no offers, so the master should make none. The tasks keep running.',
  'happens.accept': '{scheduler} accepts {agent} for {task}',
  'purpose.accept':
    'The master checks that the offer is still valid and large enough. If so, the task is “staging”: recorded, but not yet started.',
  'happens.acceptOperations': '{scheduler} accepts {agent} without a task',
  'purpose.acceptOperations':
    'The master applies any changes to reservations and volumes. The resources then come back in a later offer.',
  'happens.decline': '{scheduler} declines the offer from {agent}',
  'purpose.decline': 'Other frameworks can now have these resources.',
  'happens.acceptInverse': '{scheduler} agrees to vacate an agent',
  'purpose.acceptInverse':
    'The operator can see that this framework means to leave in time. Moving the tasks remains the scheduler’s job.',
  'happens.declineInverse': '{scheduler} cannot vacate an agent in time',
  'purpose.declineInverse': 'This warns the operator, but is no veto: the machine can still be taken down.',
  'happens.revive': '{scheduler} asks the master for offers',
  'purpose.revive':
    'The master does not know that work is waiting. This ends suppression, and clears the filters of earlier declines.',
  'happens.suppress': '{scheduler} suppresses offers',
  'purpose.suppress':
    'An idle framework often has the lowest share, and would be asked first again and again while others wait.',
  'happens.kill': '{scheduler} asks the master to kill {task}',
  'purpose.kill':
    'The master knows which agent has the task. Only a status update confirms the kill; without one, the scheduler has to ask again.',
  'happens.shutdown': '{scheduler} asks to shut down an executor',
  'purpose.shutdown':
    'Unlike a kill, this ends the executor with all its tasks, by force if need be. BCS stops its processes this way.',
  'happens.acknowledge': 'The acknowledgement of {acknowledged} goes to the master',
  'purpose.acknowledge':
    'It passes the master because the master keeps an ended task until the scheduler has confirmed its last update.',
  'happens.reconcile': '{scheduler} asks the master about {task}',
  'purpose.reconcile':
    'A launch or an update may have been lost. The master answers from its own records, also for a task that it has never heard of.',
  'happens.reconcileAll': '{scheduler} asks the master for all its tasks',
  'purpose.reconcileAll':
    'The master sends one update per task on its registered agents. This reveals tasks that run although the scheduler has forgotten them.',
  'happens.messageViaMaster': '{scheduler} writes to its executor through the master',
  'purpose.messageViaMaster':
    'The scheduler has no connection to the agent, so the master relays the bytes. Nobody confirms or repeats them.',
  'happens.request': '{scheduler} sends the master a resource request',
  'purpose.request': 'The master only passes it to the allocator. It promises nothing, and no offer has to follow.',
  'happens.update': '{scheduler} tells the master which roles want offers',
  'purpose.update': 'It need not register again for that. A role that is no longer suppressed also loses its filters.',
  'happens.updateAddsRole': '{scheduler} asks for offers in a new role',
  'purpose.updateAddsRole':
    'Offers are made per role. The call lists all of the framework’s roles, and the master acts on what has changed.',
  'happens.updateSame': '{scheduler} confirms which roles want offers',
  'purpose.updateSame':
    'No role is taken off the suppressed list, so the decline filters of these roles stay in place.',
  'happens.updateWants': '{scheduler} stops suppressing offers',
  'purpose.updateWants':
    'The master does not know that work is waiting. A role that is taken off the suppressed list gets offers again, and loses its filters.',
  // Past the master
  'happens.messageToAgent': '{scheduler} writes straight to {agent}',
  'purpose.messageToAgent':
    'The driver knows the agent’s address from an offer, and spares the master the work. Nobody confirms or repeats the message.',
  'happens.messageToScheduler': '{agent} passes an executor’s message to {scheduler}',
  'purpose.messageToScheduler':
    'The agent knows the scheduler’s address, so the master is not needed. Unlike a status update, it is sent only once.',
  // From the master
  'happens.subscribed': 'The master admits {scheduler}',
  'purpose.subscribed':
    'The answer has the framework ID, which every later call must name. Until it arrives, the registration is repeated.',
  'happens.resubscribed': 'The master re-registers {scheduler}',
  'purpose.resubscribed':
    'The framework keeps its ID and its tasks. The driver can stop repeating the registration, and send calls again.',
  'happens.offers': 'The master offers {agent} to {scheduler}',
  'purpose.offers':
    'The master does not know what is waiting to run. It shows what is free, and holds that for this framework while the offer is open.',
  'happens.offersMatched': 'The master offers {agent} to {scheduler}',
  'purpose.offersMatched':
    'The master shows what is free without knowing what is waiting to run. An instance that fits is then “provisioned”: assigned to an agent.',
  'happens.rescind': 'The master rescinds the offer of {agent}',
  'purpose.rescind':
    'An offer is not a grant. The master withdraws it if it times out, the agent is unavailable, or resources must be shared anew.',
  'happens.inverseOffers': 'The master asks {scheduler} to vacate {agent}',
  'purpose.inverseOffers':
    'Maintenance is planned, and Mesos cannot move tasks. Only schedulers on the HTTP API see this; the older driver drops it.',
  'happens.rescindInverse': 'The master withdraws its request to vacate',
  'purpose.rescindInverse':
    'The request has timed out, or the agent or its maintenance has changed. An answer would no longer count.',
  'happens.updateToScheduler': 'The master passes {state} to {scheduler}',
  'purpose.updateToScheduler':
    'Only the scheduler can act on it. The master does not repeat it: the agent does, until the scheduler acknowledges its ID, the uuid.',
  'happens.updateOfMaster': 'The master itself reports {state} to {scheduler}',
  'purpose.updateOfMaster':
    'This is the master’s own conclusion, not a report from the executor. It is sent only once, and needs no acknowledgement.',
  'happens.updateOfReturn': 'The master has found {task} again, as {state}',
  'purpose.updateOfReturn':
    'The scheduler may have given this task up. The master reports the state that the agent listed when it registered again.',
  'happens.updateReconciled': 'The master answers {state} for {task}',
  'purpose.updateReconciled':
    'Reconciliation tells what the master has on record, without asking the agent. The answer needs no acknowledgement.',
  'happens.agentLost': 'The master tells {scheduler} that {agent} is lost',
  'purpose.agentLost':
    'Schedulers do not watch agents themselves. Every connected framework is told, whether or not it had tasks there.',
  'happens.executorLost': 'The master tells {scheduler} that an executor has exited',
  'purpose.executorLost':
    'The framework brought this executor, and may want its exit status. The fate of its tasks comes in separate updates.',
  'happens.messageFromMaster': 'The master relays an executor’s message to {scheduler}',
  'purpose.messageFromMaster':
    'A scheduler on the HTTP API has no address that an agent could write to, only its connection to the master.',
  'happens.frameworkError': 'The master rejects {scheduler}',
  'purpose.frameworkError': 'If that scheduler is still running, it must stop acting for the framework.',
  'happens.schedulerHeartbeat': 'The master sends {scheduler} a heartbeat',
  'purpose.schedulerHeartbeat':
    'A quiet connection looks just like a dead one. If heartbeats stop, the scheduler knows that it should reconnect.',
  'happens.schedulerStream': 'The master opens the event stream of {scheduler}',
  'purpose.schedulerStream':
    'The master cannot call an HTTP scheduler. So this response stays open, and carries all offers and updates.',
  'happens.updateApplied': 'The master has updated {scheduler}',
  'purpose.updateApplied':
    'Most calls are only confirmed as received. This response says that the change was valid and is applied.',
  'happens.callTaken': 'The master has received the call',
  'purpose.callTaken': 'This says only that the call was well formed. Its result, if any, comes later as an event.',
  'happens.redirect': 'This master is not the leader',
  'purpose.redirect': 'Only the elected master may change the cluster. The others point the scheduler to it.',
  'happens.badCall': 'The master rejects an invalid call',
  'purpose.badCall':
    'The call is malformed, or names a framework or stream that the master does not know. Repeating it unchanged does not help.',
  'happens.notSubscribed': 'The master refuses a call of {scheduler}',
  'purpose.notSubscribed':
    'Calls count only while the scheduler’s event stream is open. It has to subscribe again first.',
  'happens.masterNotReady': 'The master is not ready for calls',
  'purpose.masterNotReady':
    'A master must be elected, and read its registry, before it can answer correctly. The scheduler has to try again.',
} as const

/** What happens in each message of Marathon’s API, event stream and checks, and its purpose. */
export default {
  // Requests
  'happens.info': 'You look up {scheduler}',
  'purpose.info':
    'A client talks to a scheduler, not to the master. It first makes sure that one answers at this address.',
  'happens.events': 'You subscribe to the events of {scheduler}',
  'purpose.events':
    'Requests are answered long before their work is done. This connection stays open to tell you what happens later.',
  'happens.createApp': 'You ask {scheduler} to run {app}',
  'purpose.createApp':
    'You say what should run, not where. Each instance of a valid app is then “scheduled”: waiting for an offer, not yet placed.',
  'happens.updateApp': 'You change {app}',
  'purpose.updateApp':
    'A running task cannot be changed. A new number of instances adds or kills tasks; other changes replace them all.',
  'happens.updateApps': 'You change several apps at once',
  'purpose.updateApps':
    'They are accepted or rejected together, and one deployment changes them in the order of their dependencies.',
  'happens.deleteApp': 'You delete {app}',
  'purpose.deleteApp':
    'Killing its tasks would not be enough: Marathon replaces them for as long as the definition exists.',
  'happens.restartApp': 'You restart {app}',
  'purpose.restartApp':
    'Mesos cannot restart a task. Marathon makes a new version of the same definition, and replaces the instances as in an upgrade.',
  'happens.resetDelay': 'You reset the launch delay of {app}',
  'purpose.resetDelay':
    'Marathon cannot know that the cause of the failures is fixed, and would sit out the whole backoff.',
  'happens.killTasks': 'You ask {scheduler} for a kill',
  'purpose.killTasks':
    'The app still wants as many instances, so Marathon replaces what it kills, unless the request also scales the app down.',
  'happens.cancelDeployment': 'You cancel a deployment',
  'purpose.cancelDeployment':
    'A deployment never times out, and locks its apps. Marathon rolls it back; with force, it only stops it where it is.',
  'happens.putGroup': 'You send {scheduler} a group of apps',
  'purpose.putGroup': 'One deployment covers the whole group, so an app can wait for those that it depends on.',
  'happens.deleteGroup': 'You delete a group of apps',
  'purpose.deleteGroup':
    'All definitions below this path go in one deployment, which kills their tasks without replacing them.',
  'happens.createPod': 'You ask {scheduler} to run the pod {app}',
  'purpose.createPod':
    'A pod’s containers must run together on one agent. So each instance needs one offer that fits them all.',
  'happens.killPodInstances': 'You ask {scheduler} to kill instances of a pod',
  'purpose.killPodInstances':
    'All containers of an instance end together. The pod’s definition stays, so Marathon launches replacements.',
  'happens.abdicate': 'You ask {scheduler} to step down',
  'purpose.abdicate':
    'Its process exits, and the next leader loads the stored apps and instances. Tasks keep running meanwhile.',
  // Responses and events
  'happens.accepted': '{scheduler} accepts your request',
  'purpose.accepted':
    'The response does not wait for Mesos. It means that the request is recorded, not that any task has started or stopped.',
  'happens.infoAnswer': '{scheduler} says who it is',
  'purpose.infoAnswer': 'The response names its version and its leader. Your client now knows where to send apps.',
  'happens.eventsAnswer': '{scheduler} opens your event stream',
  'purpose.eventsAnswer': 'This response does not end: each event is added to it. Events from before are not repeated.',
  'happens.done': '{scheduler} has done what you asked',
  'purpose.done': 'The change needed no deployment, so there is nothing to return or to wait for.',
  'happens.badRequest': '{scheduler} cannot use your request',
  'purpose.badRequest': 'The body or the parameters are malformed. Nothing is stored, and nothing reaches Mesos.',
  'happens.forbidden': '{scheduler} refuses your request',
  'purpose.forbidden': 'It limits how many deployments run at once, and that limit is reached. Nothing has changed.',
  'happens.notFound': '{scheduler} does not know what you named',
  'purpose.notFound': 'It goes by its own records. The ID is wrong, or what it named is already gone.',
  'happens.conflict': 'Your request conflicts with an earlier one',
  'purpose.conflict':
    'The ID is taken, or a change of this app is still under way. Two changes at once would work against each other.',
  'happens.invalid': '{scheduler} finds the definition invalid',
  'purpose.invalid':
    'It checks its rules before it stores anything, so that a mistake shows now instead of in failing tasks.',
  'happens.serverError': '{scheduler} fails on your request',
  'purpose.serverError': 'It has no specific status for this error. Only the message tells what went wrong.',
  'happens.statusEvent': '{scheduler} reports {state} to you',
  'purpose.statusEvent':
    'You are last in the chain of updates. Load balancers use the same event to learn where an app can be reached.',
  'happens.streamAttached': '{scheduler} announces a new listener',
  'purpose.streamAttached': 'The new listener gets this event too, and so knows that its stream works.',
  'happens.streamDetached': '{scheduler} announces that a listener has left',
  'purpose.streamDetached': 'Events are not kept for it. If it returns, it has to read the current state anew.',
  'happens.definitionEvent': '{scheduler} announces a request that it took',
  'purpose.definitionEvent':
    'Only the sender gets the HTTP response. This tells all listeners which address sent a change, and to which path.',
  'happens.groupChanged': '{scheduler} has stored the change',
  'purpose.groupChanged':
    'All definitions form one tree with versions. The new version says what should run; a deployment has yet to make it so.',
  'happens.groupNotChanged': '{scheduler} could not apply the change',
  'purpose.groupNotChanged':
    'The change was refused, for example because a deployment locks the app. The old definitions hold.',
  'happens.deploymentStep': '{scheduler} begins a step of a deployment',
  'purpose.deploymentStep':
    'A change is carried out in steps, such as creating an app and then scaling it. Listeners can follow which one is under way.',
  'happens.deploymentStepDone': '{scheduler} has finished a step of a deployment',
  'purpose.deploymentStepDone':
    'The next step may begin only now. That is how an app waits for those that it depends on.',
  'happens.deploymentStepFailed': 'A step of a deployment has not completed',
  'purpose.deploymentStepFailed': 'Later steps build on it, so they do not run. What was already done stays.',
  'happens.deploymentDone': '{scheduler} has finished the deployment',
  'purpose.deploymentDone':
    'This, not the HTTP response, tells a script that its change is complete. The app is unlocked for the next one.',
  'happens.deploymentFailed': 'A deployment has ended unfinished',
  'purpose.deploymentFailed':
    'Usually it was cancelled, or a forced change replaced it. Whoever waits for its success can stop waiting.',
  'happens.instanceChanged': '{scheduler} announces a change of an instance',
  'purpose.instanceChanged':
    'An instance exists before its task and can outlive it. So Marathon has states of its own, beside those of Mesos.',
  'happens.instanceHealth': '{scheduler} announces an instance’s health',
  'purpose.instanceHealth': 'It is healthy only if all its checks pass. A deployment counts a new instance only then.',
  'happens.unknownInstance': '{scheduler} writes off a task that it does not know',
  'purpose.unknownInstance':
    'The task belongs to none of its instances, and has ended or is unreachable. Any attempts to kill it stop.',
  'happens.checkAdded': '{scheduler} starts tracking a health check',
  'purpose.checkAdded':
    'Checks belong to a version of the app, so that old and new instances are each judged by their own.',
  'happens.checkRemoved': '{scheduler} drops a health check',
  'purpose.checkRemoved': 'Its app is being deleted, or its old version has no instance left to judge.',
  'happens.checkFailed': '{scheduler} announces a failed health check',
  'purpose.checkFailed': 'One failure may be a hiccup. Only enough of them in a row get an instance killed.',
  'happens.checkChanged': 'A health check has a new result',
  'purpose.checkChanged':
    'A running task need not be a working one. Load balancers use this to send traffic only to healthy instances.',
  'happens.unhealthyKill': '{scheduler} kills an unhealthy instance',
  'purpose.unhealthyKill':
    'It has failed too many checks in a row. Marathon’s kill gives Mesos no reason, so listeners learn it from this event.',
  'happens.appTerminated': '{scheduler} announces that {app} is gone',
  'purpose.appTerminated':
    'Its deployment has waited until the last instance was gone. Listeners can drop what they keep about it.',
  'happens.registeredEvent': '{scheduler} tells you that it has a master',
  'purpose.registeredEvent':
    'Clients do not see its connection to Mesos, without which it can neither launch nor kill.',
  'happens.disconnectedEvent': '{scheduler} tells you that it has lost the master',
  'purpose.disconnectedEvent':
    'Its view of the tasks may go stale. It exits rather than act on that, and starts afresh from its stored state.',
  'happens.messageEvent': '{scheduler} passes on an executor’s message',
  'purpose.messageEvent': 'Marathon has no use for such messages itself, and leaves them to its listeners.',
  // Health and readiness checks
  'happens.httpProbe': '{scheduler} checks {task} over HTTP',
  'purpose.httpProbe':
    'Mesos knows only that the process exists. This request goes straight to the app, so a cut link fails it too.',
  'happens.tcpProbe': '{scheduler} tries the port of {task}',
  'purpose.tcpProbe':
    'Mesos knows only that the process exists. Opening a connection shows whether it listens, whatever its protocol.',
  'happens.probePassed': '{task} answers the check',
  'purpose.probePassed':
    'A deployment waits for good answers before it counts a new instance. For a health check, one also resets the count of failures.',
  'happens.probeFailed': '{task} fails the check',
  'purpose.probeFailed':
    'The process exists, but does not serve. A readiness check just tries again; failed health checks can get the task killed.',
} as const

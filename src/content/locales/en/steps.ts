/** Headlines and explanations of the twelve steps, for the story and the lab's narration. */
export default {
  'step.0.headline': 'An idle cluster.',
  'step.0.text':
    'A client, a scheduler, the Mesos master and its agents are about to start. Press Next to play up to the first step, or Play to watch the whole launch.',
  'step.1.headline': 'The client finds the scheduler.',
  'step.1.text':
    'Before anything can start, the client must know where the scheduler listens. It looks the address up, for instance through Mesos-DNS, or lets the DC/OS command line do it. Meanwhile the scheduler has registered with the Mesos master as a framework.',
  'step.2.headline': 'The master offers resources.',
  'step.2.text':
    "Agents report what they have; the master's allocator decides, by Dominant Resource Fairness, which framework may use it next. It packs free resources of an agent into an offer and sends it to the scheduler. An offer is an option that the master may still take back, not a grant.",
  'step.3.headline': 'With nothing to run, the scheduler says no.',
  'step.3.text':
    'No client has asked for a process yet, so the scheduler declines the offer. The decline may carry a time during which the same resources shall not be offered again to it. The resources go back to the pool and can be offered to others.',
  'step.4.headline': 'The client asks for a process.',
  'step.4.text':
    "A user creates an app in the Services tab or posts an app document to the scheduler's HTTP interface. The scheduler stores the wish and answers at once; nothing runs yet. From now on it is waiting for a fitting offer.",
  'step.5.headline': 'The master offers resources again.',
  'step.5.text':
    'In a following allocation run the scheduler is offered resources once more, for example one CPU, 128 MB of memory and port 21452. If it had suppressed offers or its filters are still active, it first asks the master to revive them.',
  'step.6.headline': 'The offer fits: the scheduler accepts it.',
  'step.6.text':
    'The scheduler compares the offer with the needs and the placement rules of the process. If everything fits, it accepts, naming the offer and describing the task to launch on it. What it does not use returns to the master.',
  'step.7.headline': 'The master tells the agent to launch.',
  'step.7.text':
    'The master checks that the offer is still valid and covers the task, and books the resources. Then it hands the task to the agent that the offer came from.',
  'step.8.headline': 'The agent launches the task through an executor.',
  'step.8.text':
    'The agent makes sure that an executor for this task is running, starting one in a container if necessary. Once the executor has registered, the agent passes it the task, and the executor starts the actual process.',
  'step.9.headline': "The executor reports the task's state.",
  'step.9.text':
    'As soon as the process starts, runs, or ends, the executor sends a status update to its agent. The agent stores the update so that it survives a restart, and confirms it to the executor.',
  'step.10.headline': 'The agent forwards the state to the master.',
  'step.10.text':
    'The agent relays the update and repeats it until it is acknowledged. So a lost message delays the news but does not lose it.',
  'step.11.headline': 'The master forwards the state to the scheduler.',
  'step.11.text':
    'The master updates its own view and passes the update on to the framework that owns the task. The scheduler stores the new state and acknowledges; the confirmation travels back to the agent.',
  'step.12.headline': 'The scheduler tells the client.',
  'step.12.text':
    'The client sees the state of the process through the scheduler: in the UI, by polling, or as an event. “Running” in the UI is thus the end of a chain of reports, a little later than the fact.',
  'step.again': 'The next update: {state}.',
  // Causes of step 3 after the first launch (derive/narration/stepCause.ts).
  'step.served.headline': 'Everything runs already, so the scheduler says no.',
  'step.served.text':
    'No app waits for resources, so the scheduler declines the offer. The decline may carry a time during which the same resources shall not be offered again to it.',
  'step.tooSmall.headline': 'The offer is too small, so the scheduler says no.',
  'step.tooSmall.text':
    'An app waits, but it needs more than this offer has. A task runs on one agent, so what is free on several agents does not add up. The app goes on waiting; “Why?” shows what is missing.',
  'step.unwanted.headline': 'The scheduler has no use for this offer and says no.',
  'step.unwanted.text':
    'Something waits, but not for this offer: a placement rule refuses the agent, a launch is delayed after a failure, or another offer has served it already. The resources go back to the pool.',
} as const

/** Headlines and explanations of the twelve steps, for the story and “Learn”. */
export default {
  'step.1.headline': 'You find the scheduler.',
  'step.1.text':
    'Before anything can start, the client needs the scheduler’s address. It looks it up, for example through Mesos-DNS, or lets the DC/OS CLI do it. Meanwhile the scheduler has registered with the Mesos master as a framework.',
  'step.2.headline': 'The master offers resources.',
  'step.2.text':
    'Agents report their resources, and the master’s allocator uses Dominant Resource Fairness to decide which framework is next. It packs an agent’s free resources into an offer and sends it to the scheduler. An offer is not a grant: the master can still rescind it.',
  'step.3.headline': 'With nothing to run, the scheduler says no.',
  'step.3.text':
    'No client has asked for a process yet, so the scheduler declines the offer. The decline can include a timeout, during which the same resources are not offered to it again. The resources return to the pool and can be offered to others.',
  'step.4.headline': 'You ask for a process.',
  'step.4.text':
    'A user creates an app in the Services tab or posts an app definition to the scheduler’s HTTP API. The scheduler stores the request and responds immediately; nothing is running yet. From now on it waits for a matching offer.',
  'step.5.headline': 'The master offers resources again.',
  'step.5.text':
    'In a later allocation round the scheduler is offered resources again, for example one CPU, 128 MB of memory and port 21452. If it had suppressed offers or still has active filters, it first asks the master to revive offers.',
  'step.6.headline': 'The offer fits: the scheduler accepts it.',
  'step.6.text':
    'The scheduler checks the offer against the resource requirements and placement constraints of the process. If everything matches, it accepts the offer and describes the task to launch on it. Unused resources return to the master.',
  'step.7.headline': 'The master tells the agent to launch.',
  'step.7.text':
    'The master checks that the offer is still valid and covers the task, and records the resources as used. Then it sends the task to the agent that the offer came from.',
  'step.8.headline': 'The agent launches the task through an executor.',
  'step.8.text':
    'The agent makes sure that an executor for this task is running, starting one in a container if necessary. Once the executor has registered, the agent passes it the task, and the executor starts the actual process.',
  'step.9.headline': "The executor reports the task's state.",
  'step.9.text':
    'Whenever the process is starting, running or has ended, the executor sends a status update to its agent. The agent checkpoints the update so that it survives a restart, and acknowledges it to the executor.',
  'step.10.headline': 'The agent forwards the state to the master.',
  'step.10.text':
    'The agent forwards the update and retries until it is acknowledged. A lost message therefore delays the update but does not lose it.',
  'step.11.headline': 'The master forwards the state to the scheduler.',
  'step.11.text':
    'The master updates its own view and forwards the update to the framework that owns the task. The scheduler stores the new state and acknowledges it; the acknowledgement travels back to the agent.',
  'step.12.headline': 'The scheduler tells you.',
  'step.12.text':
    'The client sees the state of the process through the scheduler: in the UI, by polling, or as an event. “Running” in the UI is the end of a chain of updates, so it lags slightly behind reality.',
} as const

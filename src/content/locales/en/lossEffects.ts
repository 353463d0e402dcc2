/** What repaired a lost message, and what stays broken. */
export default {
  'repair.launchTimeout': 'At its launch timeout, {by} kills the task and launches again.',
  'repair.registrationTimeout':
    '{by} waits {time} for the executor, until its registration timeout, and destroys the container.',
  'repair.updateRetry': '{by} gets no acknowledgement, and repeats the update after {time}.',
  'repair.reconciliation': '{by}’s reconciliation at {at} gets the task’s state from the master.',
  'repair.killRetry': '{by} repeats the kill after {time}.',
  'repair.requestTimeout': 'The executor’s request times out after {time}, and it asks the daemon again.',
  'repair.createTimeout':
    'The executor’s request times out after {time}. It reports the task as failed, and does not ask again.',
  'repair.executorExit': 'The executor exits {time} later, and {by} reports the task’s end in its place.',
  'repair.executorGivesUp':
    'The old executor ignores that launch: it waits {time} for the lost update’s acknowledgement before it exits.',
  'repair.revive': '{by} repeats its revive after {time}, asking for offers again.',
  'repair.offerTimeout': 'The master’s offer timeout rescinds the offer, {time} after the loss.',
  'repair.registrationRetry': 'The registration gets no answer, and is repeated after {time}.',
  'repair.nextCheck': 'The next check follows after {time}.',
  'repair.nextReport': 'The executor reports the state again after {time}.',
  'repair.nextUpdate': '{state} follows, and takes its place.',
  driverIgnores: 'The unregistered driver ignores the task.',
  onOffer: {
    one: 'The offer from {agents} stays open: the master is still waiting for the answer, and has no offer timeout.',
    other: 'The offers from {agents} stay open: the master is still waiting for the answers, and has no offer timeout.',
  },
  'onOffer.untilTimeout': {
    one: 'The offer from {agents} stays open until the offer timeout of {time}.',
    other: 'The offers from {agents} stay open until the offer timeout of {time}.',
  },
  'stall.request': '{scheduler} never gets your request, and nobody repeats it.',
  'stall.taskEnded': 'The task ends as {state}, and {scheduler} does not launch it again.',
  'stall.accept': '{scheduler} takes the task for launched, although no status update has come.',
  'stall.unrepeated': 'The lost {name} has not been sent again.',
  'stall.package': 'The daemon keeps waiting for the package store’s answer.',
  'stall.killIgnored':
    '{scheduler} stops waiting for the launch and kills the task. {to} ignores the kill ({name}): it has no task of this framework.',
  'stall.kill': '{scheduler} kills the task, but {name} to {to} gets no answer.',
  'stall.killAtExecutor': '{scheduler} kills the task, but the executor on {to} does not answer {name}.',
  'stall.cause': '{name} is waiting: {cause}.',
  'client.answer': 'Your client gets no response to its request.',
  'client.event': 'Your client misses this event.',
  complete: '{scheduler} sees {name} running at {at}',
  'complete.change': 'The change of {name} is finished at {at}',
  wasLost: '{name} was lost.',
  spared: 'nothing is lost',
  'spared.headline': 'Nothing is lost',
  'spared.other': 'In this run {id} is another message: {name} to {to}.',
  'spared.call': '{id} is {name}, a call within one process.',
} as const

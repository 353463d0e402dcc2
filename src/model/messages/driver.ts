/**
 * Messages from schedulers, v0 drivers and v1 libraries, by sender and receiver. A row is [name, kind, the diagram's
 * lowest level of detail (1-3) that shows it, Mesos source, options]. Options: `step` is its number in DC/OS' task
 * launch figure; `driver` and `http` are its v0 and v1 names; `simplified` is a key of `simplifications.ts`.
 */
import { defineMessages } from './defineMessages.ts'

/** Calls to the master. Both API generations share one protobuf, so only the labels differ. */
export const CALLS = defineMessages('driver', 'master', [
  ['SUBSCRIBE', 'control', 2, 'sched.cpp: doReliableRegistration', { driver: 'RegisterFrameworkMessage' }],
  ['TEARDOWN', 'control', 2, 'sched.cpp: SchedulerProcess::stop', { driver: 'UnregisterFrameworkMessage' }],
  ['DeactivateFrameworkMessage', 'control', 2, 'sched.cpp: SchedulerProcess::abort'],
  [
    'ACCEPT',
    'launch',
    1,
    'sched.cpp: SchedulerProcess::acceptOffers',
    { driver: 'ACCEPT (LaunchTasksMessage)', step: 6 },
  ],
  ['DECLINE', 'decline', 1, 'sched.cpp: SchedulerProcess::declineOffer', { step: 3 }],
  ['ACCEPT_INVERSE_OFFERS', 'offer', 2, 'master.cpp: acceptInverseOffers'],
  ['DECLINE_INVERSE_OFFERS', 'decline', 2, 'master.cpp: declineInverseOffers'],
  ['REVIVE', 'control', 2, 'sched.cpp: SchedulerProcess::reviveOffers', { driver: 'ReviveOffersMessage' }],
  ['SUPPRESS', 'control', 2, 'sched.cpp: SchedulerProcess::suppressOffers'],
  ['KILL', 'control', 2, 'sched.cpp: SchedulerProcess::killTask', { driver: 'KillTaskMessage' }],
  ['SHUTDOWN', 'control', 2, 'master.cpp: shutdown'],
  [
    'ACKNOWLEDGE',
    'status',
    3,
    'sched.cpp: SchedulerProcess::acknowledgeStatusUpdate, statusUpdate',
    { driver: 'StatusUpdateAcknowledgementMessage' },
  ],
  ['RECONCILE', 'status', 3, 'sched.cpp: SchedulerProcess::reconcileTasks', { driver: 'ReconcileTasksMessage' }],
  [
    'MESSAGE',
    'control',
    3,
    'sched.cpp: SchedulerProcess::sendFrameworkMessage',
    { driver: 'FrameworkToExecutorMessage' },
  ],
  ['REQUEST', 'offer', 3, 'sched.cpp: SchedulerProcess::requestResources', { driver: 'ResourceRequestMessage' }],
  ['UPDATE_FRAMEWORK', 'control', 2, 'sched.cpp: SchedulerProcess::updateFramework'],
])

export const DRIVER_ENTRIES = [
  ...CALLS,
  ...defineMessages('driver', 'agent', [
    [
      'FrameworkToExecutorMessage',
      'control',
      3,
      'sched.cpp: SchedulerProcess::sendFrameworkMessage',
      { http: 'MESSAGE' },
    ],
  ]),
  // Methods of the driver: scheduler code calls them in the driver's own process.
  ...defineMessages('scheduler', 'driver', [
    ['start', 'control', 2, 'sched.cpp: start'],
    ['stop', 'control', 2, 'sched.cpp: stop'],
    ['abort', 'control', 2, 'sched.cpp: abort'],
    ['launchTasks', 'launch', 2, 'sched.cpp: launchTasks'],
    ['acceptOffers', 'launch', 2, 'sched.cpp: acceptOffers'],
    ['declineOffer', 'decline', 2, 'sched.cpp: declineOffer'],
    ['reviveOffers', 'offer', 2, 'sched.cpp: reviveOffers'],
    ['suppressOffers', 'decline', 2, 'sched.cpp: suppressOffers'],
    ['killTask', 'control', 2, 'sched.cpp: killTask'],
    ['reconcileTasks', 'status', 2, 'sched.cpp: reconcileTasks'],
    ['requestResources', 'offer', 2, 'sched.cpp: requestResources'],
    ['acknowledgeStatusUpdate', 'status', 2, 'sched.cpp: acknowledgeStatusUpdate'],
    ['sendFrameworkMessage', 'control', 2, 'sched.cpp: sendFrameworkMessage'],
    ['updateFramework', 'control', 2, 'sched.cpp: updateFramework'],
    ['send', 'control', 2, 'scheduler/scheduler.cpp: send'],
  ]),
  // Callbacks run one at a time inside the SchedulerProcess.
  ...defineMessages('driver', 'scheduler', [
    ['registered', 'control', 2, 'sched.cpp: registered'],
    ['reregistered', 'control', 2, 'sched.cpp: reregistered'],
    ['disconnected', 'fault', 2, 'sched.cpp: detected'],
    ['resourceOffers', 'offer', 2, 'sched.cpp: resourceOffers', { simplified: 'slowCallback' }],
    ['offerRescinded', 'offer', 2, 'sched.cpp: rescindOffer'],
    ['statusUpdate', 'status', 2, 'sched.cpp: statusUpdate', { simplified: 'slowCallback' }],
    ['slaveLost', 'fault', 2, 'sched.cpp: lostSlave'],
    ['executorLost', 'fault', 2, 'sched.cpp: lostExecutor'],
    ['frameworkMessage', 'control', 2, 'sched.cpp: frameworkMessage'],
    ['error', 'fault', 2, 'sched.cpp: error'],
    ['connected', 'control', 2, 'scheduler/scheduler.cpp: connected', { simplified: 'twoConnections' }],
    ['received', 'control', 2, 'scheduler/scheduler.cpp: receive'],
  ]),
]

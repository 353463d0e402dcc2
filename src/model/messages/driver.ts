/** Messages that drivers (v0), libraries (v1) and the plain frameworks send. */
import { SIMPLIFIED } from '../simplifications.ts'
import type { MessageKind } from './catalogue.ts'
import { lines, type Line } from './lines.ts'
import type { Source } from '../sources.ts'

/** Calls to the master. Both API generations share one protobuf, so only the labels differ. */
const CALLS = [
  ['SUBSCRIBE', 'control', 2, 'sched.cpp: start, doReliableRegistration', { driver: 'RegisterFrameworkMessage' }],
  ['TEARDOWN', 'control', 2, 'sched.cpp: stop', { driver: 'UnregisterFrameworkMessage' }],
  ['DeactivateFrameworkMessage', 'control', 2, 'sched.cpp: abort'],
  [
    'ACCEPT',
    'launch',
    1,
    'sched.cpp: acceptOffers',
    { figure: 'acceptOffer', driver: 'ACCEPT (LaunchTasksMessage)', step: 6 },
  ],
  ['DECLINE', 'decline', 1, 'sched.cpp: declineOffer', { figure: 'declineOffer', step: 3 }],
  ['ACCEPT_INVERSE_OFFERS', 'offer', 2, 'master.cpp: acceptInverseOffers'],
  ['DECLINE_INVERSE_OFFERS', 'decline', 2, 'master.cpp: declineInverseOffers'],
  ['REVIVE', 'control', 2, 'sched.cpp: reviveOffers', { driver: 'ReviveOffersMessage' }],
  ['SUPPRESS', 'control', 2, 'sched.cpp: suppressOffers'],
  ['KILL', 'control', 2, 'sched.cpp: killTask', { driver: 'KillTaskMessage' }],
  ['SHUTDOWN', 'control', 2, 'master.cpp: shutdown'],
  ['ACKNOWLEDGE', 'status', 3, 'sched.cpp: statusUpdate', { driver: 'StatusUpdateAcknowledgementMessage' }],
  ['RECONCILE', 'status', 3, 'sched.cpp: reconcileTasks', { driver: 'ReconcileTasksMessage' }],
  ['MESSAGE', 'control', 3, 'sched.cpp: sendFrameworkMessage', { driver: 'FrameworkToExecutorMessage' }],
  ['REQUEST', 'offer', 3, 'sched.cpp: requestResources', { driver: 'ResourceRequestMessage' }],
  ['UPDATE_FRAMEWORK', 'control', 2, 'sched.cpp: updateFramework'],
] as const satisfies readonly Line[]

type Inside<Name extends string = string> = readonly [
  name: Name,
  kind: MessageKind,
  source: Source,
  simplified?: string,
]

/** Methods of the driver: scheduler code calls them in the driver's own process. */
const METHODS = [
  ['start', 'control', 'sched.cpp: start'],
  ['stop', 'control', 'sched.cpp: stop'],
  ['abort', 'control', 'sched.cpp: abort'],
  ['launchTasks', 'launch', 'sched.cpp: launchTasks'],
  ['acceptOffers', 'launch', 'sched.cpp: acceptOffers'],
  ['declineOffer', 'decline', 'sched.cpp: declineOffer'],
  ['reviveOffers', 'offer', 'sched.cpp: reviveOffers'],
  ['suppressOffers', 'decline', 'sched.cpp: suppressOffers'],
  ['killTask', 'control', 'sched.cpp: killTask'],
  ['reconcileTasks', 'status', 'sched.cpp: reconcileTasks'],
  ['requestResources', 'offer', 'sched.cpp: requestResources'],
  ['acknowledgeStatusUpdate', 'status', 'sched.cpp: acknowledgeStatusUpdate'],
  ['sendFrameworkMessage', 'control', 'sched.cpp: sendFrameworkMessage'],
  ['updateFramework', 'control', 'sched.cpp: updateFramework'],
  ['send', 'control', 'scheduler/scheduler.cpp: send'],
] as const satisfies readonly Inside[]

/** Callbacks run one at a time inside the SchedulerProcess. */
const CALLBACKS = [
  ['registered', 'control', 'sched.cpp: registered'],
  ['reregistered', 'control', 'sched.cpp: reregistered'],
  ['disconnected', 'fault', 'sched.cpp: detected'],
  ['resourceOffers', 'offer', 'sched.cpp: resourceOffers', SIMPLIFIED.slowCallback],
  ['offerRescinded', 'offer', 'sched.cpp: rescindOffer'],
  ['statusUpdate', 'status', 'sched.cpp: statusUpdate', SIMPLIFIED.slowCallback],
  ['slaveLost', 'fault', 'sched.cpp: lostSlave'],
  ['executorLost', 'fault', 'sched.cpp: lostExecutor'],
  ['frameworkMessage', 'control', 'sched.cpp: frameworkMessage'],
  ['error', 'fault', 'sched.cpp: error'],
  ['connected', 'control', 'scheduler/scheduler.cpp: connected', SIMPLIFIED.twoConnections],
  ['received', 'control', 'scheduler/scheduler.cpp: receive'],
] as const satisfies readonly Inside[]

function inside<const Name extends string>(all: readonly Inside<Name>[]): readonly Line<Name>[] {
  return all.map(([name, kind, source, simplified]) => [
    name,
    kind,
    2,
    source,
    simplified === undefined ? {} : { simplified },
  ])
}

export const DRIVER_ENTRIES = [
  ...lines('driver', 'master', CALLS),
  ...lines('driver', 'agent', [
    ['FrameworkToExecutorMessage', 'control', 3, 'sched.cpp: sendFrameworkMessage', { http: 'MESSAGE' }],
  ]),
  ...lines('scheduler', 'driver', inside(METHODS)),
  ...lines('driver', 'scheduler', inside(CALLBACKS)),
]

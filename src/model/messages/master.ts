/**
 * Messages from the master, its observers and its allocator. Rows: name, kind, the diagram's lowest level of detail
 * (1-3) that shows the message, upstream source, options. `step` is its number in DC/OS' task launch figure; `driver`
 * and `http` are its names in the v0 and v1 APIs.
 */
import { SIMPLIFIED } from '../simplifications.ts'
import { defineMessages } from './defineMessages.ts'

const TO_DRIVER = defineMessages('master', 'driver', [
  ['FrameworkRegisteredMessage', 'control', 2, 'master.cpp: _subscribe', { http: 'SUBSCRIBED' }],
  ['FrameworkReregisteredMessage', 'control', 2, 'master.cpp: _subscribe', { http: 'SUBSCRIBED' }],
  ['SUBSCRIBED', 'control', 2, 'master.cpp: _subscribe', { driver: 'FrameworkRegisteredMessage' }],
  ['ResourceOffersMessage', 'offer', 1, 'master.cpp: offer', { http: 'OFFERS', step: 'offer' }],
  ['OFFERS', 'offer', 1, 'master.cpp: offer', { driver: 'ResourceOffersMessage', step: 'offer' }],
  ['RescindResourceOfferMessage', 'offer', 2, 'master.cpp: rescindOffer', { http: 'RESCIND' }],
  ['RESCIND', 'offer', 2, 'master.cpp: rescindOffer', { driver: 'RescindResourceOfferMessage' }],
  ['InverseOffersMessage', 'offer', 2, 'master.cpp: inverseOffer', { http: 'INVERSE_OFFERS' }],
  ['INVERSE_OFFERS', 'offer', 2, 'master.cpp: inverseOffer', { driver: 'InverseOffersMessage' }],
  ['RescindInverseOfferMessage', 'offer', 2, 'master.cpp: removeInverseOffer', { http: 'RESCIND_INVERSE_OFFER' }],
  ['RESCIND_INVERSE_OFFER', 'offer', 2, 'master.cpp: removeInverseOffer', { driver: 'RescindInverseOfferMessage' }],
  ['StatusUpdateMessage', 'status', 1, 'master.cpp: forward', { http: 'UPDATE', step: 11 }],
  ['UPDATE', 'status', 1, 'master.cpp: forward', { driver: 'StatusUpdateMessage', step: 11 }],
  ['LostSlaveMessage', 'fault', 2, 'master.cpp: sendSlaveLost', { http: 'FAILURE' }],
  ['ExitedExecutorMessage', 'fault', 2, 'master.cpp: exitedExecutor', { http: 'FAILURE' }],
  ['FAILURE', 'fault', 2, 'master.cpp: sendSlaveLost', { driver: 'LostSlaveMessage' }],
  ['ExecutorToFrameworkMessage', 'control', 3, 'master.cpp: executorMessage', { http: 'MESSAGE' }],
  ['MESSAGE', 'control', 3, 'master.cpp: executorMessage', { driver: 'ExecutorToFrameworkMessage' }],
  ['FrameworkErrorMessage', 'fault', 2, 'master.cpp: failoverFramework', { http: 'ERROR' }],
  ['ERROR', 'fault', 2, 'master.cpp: subscribe', { driver: 'FrameworkErrorMessage' }],
  ['HEARTBEAT', 'control', 3, 'framework.cpp: heartbeat'],
  ['200', 'control', 3, 'master/http.cpp: scheduler'],
  ['202', 'control', 3, 'master/http.cpp: scheduler'],
  ['307', 'fault', 2, 'master/http.cpp: redirect'],
  ['400', 'fault', 2, 'master/http.cpp: scheduler'],
  ['403', 'fault', 2, 'master/http.cpp: scheduler'],
  ['503', 'fault', 2, 'master/http.cpp: scheduler'],
])

const TO_AGENT = defineMessages('master', 'agent', [
  ['SlaveRegisteredMessage', 'control', 3, 'master.cpp: registerSlave'],
  ['SlaveReregisteredMessage', 'control', 3, 'master.cpp: ___reregisterSlave'],
  ['UpdateFrameworkMessage', 'control', 3, 'master.cpp: _subscribe'],
  ['ShutdownMessage', 'fault', 2, 'master.cpp: markGone'],
  ['DrainSlaveMessage', 'control', 2, 'master/http.cpp: _drainAgent'],
  ['ApplyOperationMessage', 'control', 3, 'master.cpp: _accept', { simplified: SIMPLIFIED.lostOperation }],
  ['AcknowledgeOperationStatusMessage', 'status', 3, 'master.cpp: updateOperationStatus'],
  ['ReconcileOperationsMessage', 'control', 3, 'master.cpp: updateSlave'],
  ['RunTaskMessage', 'launch', 1, 'master.cpp: _accept', { step: 7 }],
  ['RunTaskGroupMessage', 'launch', 1, 'master.cpp: _accept', { step: 7 }],
  ['KillTaskMessage', 'control', 2, 'master.cpp: kill'],
  ['ShutdownExecutorMessage', 'control', 2, 'master.cpp: shutdown'],
  ['ShutdownFrameworkMessage', 'control', 2, 'master.cpp: removeFramework'],
  ['StatusUpdateAcknowledgementMessage', 'status', 3, 'master.cpp: acknowledge'],
  ['FrameworkToExecutorMessage', 'control', 3, 'master.cpp: message'],
])

const TO_ALLOCATOR = defineMessages('master', 'allocator', [
  ['addFramework', 'control', 2, 'hierarchical.cpp: addFramework'],
  ['removeFramework', 'control', 2, 'master.cpp: removeFramework'],
  ['activateFramework', 'control', 2, 'hierarchical.cpp: activateFramework'],
  ['deactivateFramework', 'control', 2, 'hierarchical.cpp: deactivateFramework'],
  ['updateFramework', 'control', 2, 'master.cpp: _subscribe'],
  ['addSlave', 'control', 2, 'hierarchical.cpp: addSlave'],
  ['removeSlave', 'control', 2, 'master.cpp: __removeSlave'],
  ['updateSlave', 'control', 2, 'hierarchical.cpp: updateSlave'],
  ['activateSlave', 'control', 2, 'master.cpp: ___reregisterSlave'],
  ['deactivateSlave', 'control', 2, 'master.cpp: exited'],
  ['recoverResources', 'offer', 2, 'hierarchical.cpp: recoverResources'],
  ['updateAllocation', 'control', 2, 'master.cpp: _accept'],
  ['updateAvailable', 'control', 2, 'master/http.cpp: _operation'],
  ['transitionOfferedToAllocated', 'launch', 2, 'master.cpp: _accept'],
  ['suppressOffers', 'decline', 2, 'hierarchical.cpp: suppressOffers'],
  ['reviveOffers', 'offer', 2, 'hierarchical.cpp: reviveOffers'],
  ['requestResources', 'offer', 3, 'hierarchical.cpp: requestResources'],
  ['updateQuota', 'control', 2, 'hierarchical.cpp: updateQuota'],
  ['updateWeights', 'control', 2, 'hierarchical.cpp: updateWeights'],
  ['updateWhitelist', 'control', 3, 'hierarchical.cpp: updateWhitelist'],
  ['updateUnavailability', 'control', 2, 'hierarchical.cpp: updateUnavailability'],
  ['updateInverseOffer', 'offer', 2, 'hierarchical.cpp: updateInverseOffer'],
  ['pause', 'control', 3, 'master.cpp: _accept'],
  ['resume', 'control', 3, 'master.cpp: _accept'],
  ['recover', 'control', 3, 'hierarchical.cpp: recover'],
])

const ALLOCATOR_AND_OBSERVER = [
  ...defineMessages('allocator', 'master', [
    ['offerCallback', 'offer', 2, 'master.cpp: offer'],
    ['inverseOfferCallback', 'offer', 2, 'master.cpp: inverseOffer'],
  ]),
  ...defineMessages('observer', 'master', [
    ['markUnreachable', 'fault', 3, 'master.cpp: SlaveObserver'],
    ['ponged', 'control', 3, 'master.cpp: SlaveObserver'],
  ]),
  ...defineMessages('master', 'observer', [
    ['disconnect', 'control', 3, 'master.cpp: SlaveObserver'],
    ['reconnect', 'control', 3, 'master.cpp: SlaveObserver'],
  ]),
  ...defineMessages('observer', 'agent', [['PingSlaveMessage', 'control', 3, 'master.cpp: SlaveObserver']]),
]

export const MASTER_ENTRIES = [...TO_DRIVER, ...TO_AGENT, ...TO_ALLOCATOR, ...ALLOCATOR_AND_OBSERVER]

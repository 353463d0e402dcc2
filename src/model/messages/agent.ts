/**
 * The catalogue of the messages that agents send, from which the sequence diagram takes its labels.
 *
 * Each group is `defineMessages(sender, receiver, rows)`, and a row is `[name, kind, depth, Mesos source, options]`.
 * The depth is the level of detail from which the diagram shows the message: 1 is coarse, 3 shows everything. Options:
 * - `step`: the message's number in the task launch figure of the DC/OS documentation.
 * - `http`: the name of a v0 message's counterpart in the v1 HTTP API.
 * - `driver`: the name of a v1 event's counterpart in the v0 driver API.
 * - `simplified`: how the simulation differs from Mesos here, as a key of `simplifications.ts`.
 */
import { defineMessages } from './defineMessages.ts'

export const AGENT_ENTRIES = [
  ...defineMessages('agent', 'master', [
    ['RegisterSlaveMessage', 'control', 3, 'slave.cpp: doReliableRegistration', { simplified: 'noAuthentication' }],
    [
      'ReregisterSlaveMessage',
      'control',
      3,
      'slave.cpp: doReliableRegistration',
      { simplified: 'completedFrameworks' },
    ],
    ['UpdateSlaveMessage', 'control', 3, 'slave.cpp: registered', { simplified: 'fixedTotals' }],
    ['UnregisterSlaveMessage', 'control', 3, 'slave.cpp: signaled'],
    ['StatusUpdateMessage', 'status', 1, 'slave.cpp: forward', { step: 10 }],
    ['UpdateOperationStatusMessage', 'status', 3, 'slave.cpp: sendOperationStatusUpdate'],
    ['ExitedExecutorMessage', 'fault', 3, 'slave.cpp: executorTerminated', { simplified: 'executorStatus' }],
    ['ExecutorToFrameworkMessage', 'control', 3, 'slave.cpp: executorMessage', { http: 'MESSAGE' }],
  ]),
  // To the master's SlaveObserver.
  ...defineMessages('agent', 'observer', [['PongSlaveMessage', 'control', 3, 'slave.cpp: ping']]),
  // To a scheduler's driver.
  ...defineMessages('agent', 'driver', [
    ['ExecutorToFrameworkMessage', 'control', 3, 'slave.cpp: executorMessage', { http: 'MESSAGE' }],
  ]),
  // To an executor's driver: first the v0 messages, then the v1 events, then the HTTP responses to v1 calls.
  ...defineMessages('agent', 'execdriver', [
    ['ExecutorRegisteredMessage', 'control', 2, 'slave.cpp: registerExecutor', { http: 'SUBSCRIBED' }],
    ['ExecutorReregisteredMessage', 'control', 2, 'slave.cpp: reregisterExecutor', { http: 'SUBSCRIBED' }],
    ['ReconnectExecutorMessage', 'control', 2, 'slave.cpp: _recover'],
    ['RunTaskMessage', 'launch', 1, 'slave.cpp: ___run', { http: 'LAUNCH', step: 8, simplified: 'resizeDelay' }],
    ['KillTaskMessage', 'control', 2, 'slave.cpp: kill', { http: 'KILL' }],
    ['ShutdownExecutorMessage', 'control', 2, 'slave.cpp: _shutdownExecutor', { http: 'SHUTDOWN' }],
    [
      'StatusUpdateAcknowledgementMessage',
      'status',
      3,
      'slave.cpp: ___statusUpdate',
      { http: 'ACKNOWLEDGED', simplified: 'containerStatus' },
    ],
    ['FrameworkToExecutorMessage', 'control', 3, 'slave.cpp: schedulerMessage', { http: 'MESSAGE' }],
    ['SUBSCRIBED', 'control', 2, 'slave.cpp: subscribe', { driver: 'ExecutorRegisteredMessage' }],
    ['LAUNCH', 'launch', 1, 'slave.cpp: ___run', { driver: 'RunTaskMessage', step: 8, simplified: 'resizeDelay' }],
    ['LAUNCH_GROUP', 'launch', 1, 'slave.cpp: ___run', { step: 8, simplified: 'resizeDelay' }],
    ['KILL', 'control', 2, 'slave.cpp: kill', { driver: 'KillTaskMessage' }],
    ['SHUTDOWN', 'control', 2, 'slave.cpp: _shutdownExecutor', { driver: 'ShutdownExecutorMessage' }],
    ['ACKNOWLEDGED', 'status', 3, 'slave.cpp: ___statusUpdate', { driver: 'StatusUpdateAcknowledgementMessage' }],
    ['MESSAGE', 'control', 3, 'slave.cpp: schedulerMessage', { driver: 'FrameworkToExecutorMessage' }],
    ['HEARTBEAT', 'control', 3, 'slave/constants.hpp: DEFAULT_EXECUTOR_HEARTBEAT_INTERVAL'],
    ['200', 'control', 3, 'slave/http.cpp: executor'],
    ['202', 'control', 3, 'slave/http.cpp: executor'],
    ['400', 'fault', 2, 'slave/http.cpp: executor'],
    ['403', 'fault', 2, 'slave/http.cpp: executor'],
    ['503', 'fault', 2, 'slave/http.cpp: executor'],
  ]),
  // To and from the agent's own status update manager.
  ...defineMessages('agent', 'updates', [
    ['update', 'status', 3, 'task_status_update_manager.cpp: _update'],
    ['acknowledgement', 'status', 3, 'task_status_update_manager.cpp: acknowledgement'],
    ['pause', 'control', 3, 'slave.cpp: detected'],
    ['resume', 'control', 3, 'slave.cpp: registered, reregistered, updateFramework'],
    ['cleanup', 'control', 3, 'slave.cpp: removeFramework'],
  ]),
  ...defineMessages('updates', 'agent', [
    ['forward', 'status', 3, 'task_status_update_manager.cpp: _update'],
    ['updated', 'status', 3, 'slave.cpp: ___statusUpdate'],
    ['acknowledged', 'status', 3, 'slave.cpp: _statusUpdateAcknowledgement'],
  ]),
]

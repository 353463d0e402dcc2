/**
 * Messages from agents and their status update managers. Rows: name, kind, the diagram's lowest level of detail (1-3)
 * that shows the message, upstream source, options. `step` is its number in DC/OS' task launch figure; `driver` and
 * `http` are its names in the v0 and v1 APIs; `simplified` is a key of `simplifications.ts`. `updates` is the status
 * update manager, `driver` and `execdriver` the scheduler and executor drivers, `observer` the master's SlaveObserver.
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
  ...defineMessages('agent', 'observer', [['PongSlaveMessage', 'control', 3, 'master.cpp: SlaveObserver']]),
  ...defineMessages('agent', 'driver', [
    ['ExecutorToFrameworkMessage', 'control', 3, 'slave.cpp: executorMessage', { http: 'MESSAGE' }],
  ]),
  // Messages to executors. v0 uses the names of the protobufs, v1 the types of the events; a refused call is answered
  // by its HTTP status.
  ...defineMessages('agent', 'execdriver', [
    ['ExecutorRegisteredMessage', 'control', 2, 'slave.cpp: registerExecutor', { http: 'SUBSCRIBED' }],
    [
      'ExecutorReregisteredMessage',
      'control',
      2,
      'slave.cpp: registerExecutor, subscribe, reregisterExecutor',
      { http: 'SUBSCRIBED' },
    ],
    ['ReconnectExecutorMessage', 'control', 2, 'slave.cpp: recover'],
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
  ...defineMessages('agent', 'updates', [
    ['update', 'status', 3, 'task_status_update_manager.cpp: _update'],
    ['acknowledgement', 'status', 3, 'task_status_update_manager.cpp: acknowledgement'],
    ['pause', 'control', 3, 'slave.cpp: detected'],
    ['resume', 'control', 3, 'slave.cpp: updateFramework'],
    ['cleanup', 'control', 3, 'slave.cpp: removeFramework'],
  ]),
  ...defineMessages('updates', 'agent', [
    ['forward', 'status', 3, 'task_status_update_manager.cpp: _update'],
    ['updated', 'status', 3, 'slave.cpp: ___statusUpdate'],
    ['acknowledged', 'status', 3, 'slave.cpp: _statusUpdateAcknowledgement'],
  ]),
]

/**
 * Messages from executors, their drivers (`execdriver`) and tasks. Rows: name, kind, the diagram's lowest level of
 * detail (1-3) that shows the message, upstream source, options. `step` is its number in DC/OS' task launch figure;
 * `driver` and `http` are its names in the v0 and v1 APIs; `simplified` is a key of `simplifications.ts`.
 */
import { defineMessages } from './defineMessages.ts'

export const EXECUTOR_ENTRIES = [
  ...defineMessages('execdriver', 'agent', [
    ['RegisterExecutorMessage', 'control', 2, 'exec.cpp: ExecutorProcess::initialize', { http: 'SUBSCRIBE' }],
    ['ReregisterExecutorMessage', 'control', 2, 'exec.cpp: reconnect', { http: 'SUBSCRIBE' }],
    ['StatusUpdateMessage', 'status', 1, 'exec.cpp: ExecutorProcess::sendStatusUpdate', { http: 'UPDATE', step: 9 }],
    [
      'ExecutorToFrameworkMessage',
      'control',
      3,
      'exec.cpp: ExecutorProcess::sendFrameworkMessage',
      { http: 'MESSAGE' },
    ],
    [
      'SUBSCRIBE',
      'control',
      2,
      'executor/executor.cpp: connected',
      { driver: 'RegisterExecutorMessage', simplified: 'twoConnections' },
    ],
    ['UPDATE', 'status', 1, 'v1/executor.proto: Update', { driver: 'StatusUpdateMessage', step: 9 }],
    ['MESSAGE', 'control', 3, 'v1/executor.proto: Message', { driver: 'ExecutorToFrameworkMessage' }],
    ['HEARTBEAT', 'control', 3, 'executor/executor.cpp: heartbeat'],
  ]),
  // Callbacks of the driver. A v1 library passes events instead; they are listed under the name of the matching
  // callback.
  ...defineMessages('execdriver', 'executor', [
    ['registered', 'control', 2, 'exec.cpp: registered'],
    ['reregistered', 'control', 2, 'exec.cpp: reregistered'],
    ['launchTask', 'launch', 2, 'exec.cpp: runTask'],
    ['launchTaskGroup', 'launch', 2, 'default_executor.cpp: launchGroup'],
    ['killTask', 'control', 2, 'exec.cpp: killTask'],
    ['shutdown', 'control', 2, 'exec.cpp: shutdown'],
    ['frameworkMessage', 'control', 2, 'exec.cpp: frameworkMessage'],
    ['acknowledged', 'status', 3, 'v1/executor.proto: Acknowledged'],
  ]),
  ...defineMessages('executor', 'execdriver', [
    ['sendStatusUpdate', 'status', 2, 'exec.cpp: sendStatusUpdate'],
    ['sendFrameworkMessage', 'control', 2, 'exec.cpp: sendFrameworkMessage'],
    ['stop', 'control', 2, 'exec.cpp: stop'],
  ]),
  ...defineMessages('executor', 'task', [
    ['fork', 'launch', 2, 'launcher/executor.cpp: launch'],
    ['SIGTERM', 'control', 2, 'launcher/executor.cpp: kill'],
    ['SIGKILL', 'control', 2, 'launcher/executor.cpp: escalated'],
  ]),
  ...defineMessages('task', 'executor', [
    ['exit', 'status', 2, 'launcher/executor.cpp: reaped', { simplified: 'reapDelay' }],
  ]),
]

/**
 * The messages of BCS (Tencent's Mesos framework) that do not pass through Mesos, by sender and receiver. A row is
 * [name, kind, the diagram's lowest level of detail (1-3) that shows it, source in BCS, options]. The options are the
 * arrow's label (`figure`), its number in a task launch (`step`), and a key of `simplifications.ts` (`simplified`).
 * Facts: docs/reference/bcs.md#daemon, #executor, #design-and-code.
 */
import { defineMessages } from './defineMessages.ts'

export const BCS_ENTRIES = [
  ...defineMessages('client', 'scheduler', [
    ['POST /processes', 'launch', 1, 'api/api.go: buildApplication', { step: 4, simplified: 'bcsApi' }],
    ['DELETE /processes/{name}', 'control', 2, 'api/api.go: deleteApplication', { simplified: 'bcsApi' }],
    ['PUT /processes/{name}/reload', 'control', 2, 'api/api.go: reloadTaskGroup', { simplified: 'bcsApi' }],
    ['PUT /processes/{name}/restart', 'control', 2, 'api/api.go: restartTaskGroup', { simplified: 'bcsApi' }],
  ]),
  ...defineMessages('executor', 'daemon', [
    [
      'POST /process',
      'launch',
      2,
      'manager/manager.go: CreateProcess',
      { figure: 'CreateProcess', simplified: 'bcsCreate' },
    ],
    [
      'GET /process/{id}/status',
      'status',
      3,
      'manager/manager.go: InspectProcessStatus',
      { figure: 'InspectProcessStatus', simplified: 'bcsExitCode' },
    ],
    [
      'PUT /process/{id}/stop/{timeout}',
      'control',
      2,
      'manager/manager.go: StopProcess',
      { figure: 'StopProcess', simplified: 'bcsGracePeriod' },
    ],
    [
      'DELETE /process/{id}',
      'control',
      2,
      'manager/manager.go: DeleteProcess',
      { figure: 'DeleteProcess', simplified: 'bcsDelete' },
    ],
    [
      'POST /heartbeat',
      'control',
      3,
      'manager/manager.go: HeartBeat',
      { figure: 'HeartBeat', simplified: 'bcsHeartbeat' },
    ],
    [
      'PUT /process/{id}/reload',
      'control',
      2,
      'proc-daemon/daemon.go: ReloadProcess',
      { figure: 'ReloadTasks', simplified: 'bcsMessageRoute' },
    ],
    [
      'PUT /process/{id}/restart',
      'control',
      2,
      'proc-daemon/daemon.go: RestartProcess',
      { figure: 'RestartTasks', simplified: 'bcsMessageRoute' },
    ],
  ]),
  ...defineMessages('daemon', 'executor', [['200', 'status', 3, 'manager/manager.go: InspectProcessStatus']]),
  ...defineMessages('daemon', 'registry', [
    ['GET /api/storage{path}', 'control', 2, 'download.go: downloadProcessPackages', { simplified: 'bcsPackageCache' }],
    ['GET {path}', 'launch', 2, 'download.go: downloadProcessPackages', { simplified: 'transferTime' }],
  ]),
  ...defineMessages('registry', 'daemon', [
    ['200', 'status', 2, 'download.go: requestManager', { simplified: 'packageChecksum' }],
  ]),
  ...defineMessages('daemon', 'process', [
    ['StartCmd', 'launch', 2, 'manager/manager.go: startProcess', { simplified: 'bcsCommand' }],
    ['StopCmd', 'control', 2, 'manager/manager.go: StopProcess'],
    ['ReloadCmd', 'control', 2, 'executor/executor.go: ReloadTasks', { simplified: 'bcsNeverRuns' }],
    ['SIGKILL', 'control', 2, 'manager/manager.go: StopProcess', { simplified: 'messageTime' }],
  ]),
  ...defineMessages('executor', 'process', [
    ['healthCheck', 'status', 3, 'healthcheck/healthcheck.go: Checker', { simplified: 'bcsHealthCheck' }],
  ]),
  ...defineMessages('process', 'executor', [
    ['checked', 'status', 3, 'healthcheck/healthcheck.go: Checker', { simplified: 'bcsHealthCheck' }],
  ]),
  ...defineMessages('process', 'daemon', [
    ['exit', 'status', 2, 'manager/manager.go: processIsOk', { simplified: 'commandEnd' }],
  ]),
]

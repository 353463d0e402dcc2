/**
 * Messages of BCS that do not pass through Mesos: of executor, daemon, registry and process. `simplified` names the
 * differences between BCS' design and its code; the scheduler's flag `asImplemented` selects one of them. Facts:
 * docs/reference/bcs.md#daemon, #executor, #design-and-code.
 */
import { type Line, lines } from './lines.ts'

const PATH_IS_OURS = 'the scheduler includes the API and the driver of BCS; the path is an addition of Mesoscope'

const TO_SCHEDULER = [
  [
    'POST /processes',
    'launch',
    1,
    'api/api.go: buildApplication',
    { figure: 'launchProcess', step: 4, simplified: PATH_IS_OURS },
  ],
  ['DELETE /processes/{name}', 'control', 2, 'api/api.go: deleteApplication', { simplified: PATH_IS_OURS }],
  ['PUT /processes/{name}/reload', 'control', 2, 'api/api.go: sendApplicationCommand', { simplified: PATH_IS_OURS }],
  ['PUT /processes/{name}/restart', 'control', 2, 'api/api.go: sendApplicationCommand', { simplified: PATH_IS_OURS }],
] as const satisfies readonly Line[]

const TO_DAEMON = [
  [
    'POST /process',
    'launch',
    2,
    'manager/manager.go: CreateProcess',
    {
      figure: 'CreateProcess',
      simplified:
        'the design passes on user and pull policy, the code does not; limits of CPU and memory are not enforced; the body sets the behaviour of the simulated process',
    },
  ],
  [
    'GET /process/{id}/status',
    'status',
    3,
    'manager/manager.go: InspectProcessStatus',
    { figure: 'InspectProcessStatus', simplified: 'the design reports the exit code; in the code it is always 0' },
  ],
  [
    'PUT /process/{id}/stop/{timeout}',
    'control',
    2,
    'manager/manager.go: StopProcess',
    {
      figure: 'StopProcess',
      simplified: 'without a grace period the design waits 1 s; the code waits 0 s, and its timer panics',
    },
  ],
  [
    'DELETE /process/{id}',
    'control',
    2,
    'manager/manager.go: DeleteProcess',
    {
      figure: 'DeleteProcess',
      simplified: 'the design deletes the file too; the code keeps it, and a restarted daemon reads it',
    },
  ],
  [
    'POST /heartbeat',
    'control',
    3,
    'manager/manager.go: HeartBeat',
    {
      figure: 'HeartBeat',
      simplified:
        'from the design: the code has the function, but no route and no caller; it is sent every 30 s and is valid for 600 s',
    },
  ],
  [
    'PUT /process/{id}/reload',
    'control',
    2,
    'proc-daemon/daemon.go: ReloadProcess',
    {
      figure: 'ReloadTasks',
      simplified: 'from the design: the code does not dispatch MESSAGE; the route is an addition of Mesoscope',
    },
  ],
  [
    'PUT /process/{id}/restart',
    'control',
    2,
    'proc-daemon/daemon.go: RestartProcess',
    {
      figure: 'RestartTasks',
      simplified: 'from the design: the code does not dispatch MESSAGE; the route is an addition of Mesoscope',
    },
  ],
] as const satisfies readonly Line[]

const TO_REGISTRY = [
  [
    'GET /api/storage{path}',
    'control',
    2,
    'download.go: downloadProcessPackages',
    { simplified: 'with IfNotPresent the design sends no request for a known package; the code always sends one' },
  ],
  [
    'GET {path}',
    'launch',
    2,
    'download.go: downloadProcessPackages',
    { simplified: 'the scenario sets the duration of the transfer' },
  ],
] as const satisfies readonly Line[]

const TO_PROCESS = [
  [
    'StartCmd',
    'launch',
    2,
    'manager/manager.go: startProcess',
    { simplified: 'the design runs a command with arguments; the code uses the whole text as a path' },
  ],
  ['StopCmd', 'control', 2, 'manager/manager.go: StopProcess'],
  [
    'ReloadCmd',
    'control',
    2,
    'executor/executor.go: ReloadTasks',
    { simplified: 'from the design: the code never runs it' },
  ],
  ['SIGKILL', 'control', 2, 'manager/manager.go: StopProcess', { simplified: 'takes as long as a message' }],
] as const satisfies readonly Line[]

const CHECK = 'from the design: the code has only an interface; HTTP, TCP and command checks use the same message'

const EXIT =
  'a command reports its end with a message; a SIGKILL is answered, whereas the code checks /proc; in the design the process reports its exit code'

export const BCS_ENTRIES = [
  ...lines('client', 'scheduler', TO_SCHEDULER),
  ...lines('executor', 'daemon', TO_DAEMON),
  ...lines('daemon', 'executor', [['200', 'status', 3, 'manager/manager.go: InspectProcessStatus']]),
  ...lines('daemon', 'registry', TO_REGISTRY),
  ...lines('registry', 'daemon', [
    [
      '200',
      'status',
      2,
      'download.go: requestManager',
      { simplified: 'the MD5 sum is computed from the path, because packages have no contents' },
    ],
  ]),
  ...lines('daemon', 'process', TO_PROCESS),
  ...lines('executor', 'process', [
    ['healthCheck', 'status', 3, 'healthcheck/healthcheck.go: Checker', { simplified: CHECK }],
  ]),
  ...lines('process', 'executor', [
    ['checked', 'status', 3, 'healthcheck/healthcheck.go: Checker', { simplified: CHECK }],
  ]),
  ...lines('process', 'daemon', [['exit', 'status', 2, 'manager/manager.go: processIsOk', { simplified: EXIT }]]),
]

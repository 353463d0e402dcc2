/** One valid scenario for each kind of document, with a text in nearly every key that can hold one. */
import { DCOS_CLUSTER } from '../import/dcos.ts'

const SECRETS = { db: { source: 'prod/db' } }
const ENVIRONMENT = { TOKEN: 'text', DB: { secret: 'db' } }
const LABELS = { owner: 'text' }
const URI = 'https://repo.example/a.tgz'

const CSI_OPTIONS = {
  pluginName: 'smb',
  capability: { accessMode: 'SINGLE_NODE_WRITER', accessType: 'mount', fsType: 'cifs', mountFlags: ['text'] },
  volumeContext: { mountOptions: 'text' },
  nodeStageSecret: { user: 'db' },
}
const DVDI_OPTIONS = { 'dvdi/driver': 'rexray', 'dvdi/o': 'text', 'dvdi/volumetype': 'gp2', 'dvdi/iops': '100' }

const APP = {
  id: '/web',
  cmd: 'sleep 3 && serve',
  cpus: 0.1,
  user: 'svc',
  env: ENVIRONMENT,
  labels: LABELS,
  secrets: SECRETS,
  fetch: [{ uri: URI, destPath: 'conf' }],
  constraints: [['hostname', 'UNIQUE']],
  acceptedResourceRoles: ['*'],
  killSelection: 'OLDEST_FIRST',
  unreachableStrategy: 'disabled',
  resourceLimits: { cpus: 'unlimited' },
  upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 0 },
  portDefinitions: [{ port: 0, name: 'http', protocol: 'tcp', labels: LABELS }],
  healthChecks: [
    { protocol: 'MESOS_HTTP', path: '/health' },
    { protocol: 'COMMAND', command: { value: 'check' } },
  ],
  readinessChecks: [{ name: 'ready', protocol: 'HTTP', path: '/ready', portName: 'http' }],
  container: {
    type: 'MESOS',
    docker: { image: 'shop/web', pullConfig: { secret: 'db' } },
    linuxInfo: { seccomp: { profileName: 'profile.json' }, ipcInfo: { mode: 'PRIVATE' } },
    volumes: [
      { containerPath: '/etc/a', hostPath: '/srv/a', mode: 'RO' },
      { containerPath: 'key', secret: 'db' },
      { containerPath: 'a', mode: 'RW', external: { name: 'share', provider: 'dvdi', options: DVDI_OPTIONS } },
      { containerPath: '/b', mode: 'RW', external: { name: 'vol', provider: 'csi', options: CSI_OPTIONS } },
    ],
  },
  lastTaskFailure: { state: 'TASK_FAILED', message: 'text', host: 'node1' },
}

const DOCKER_APP = {
  id: 'worker',
  args: ['serve', '--all'],
  cpus: 0.1,
  uris: [URI],
  executor: 'bin/executor',
  networks: [{ mode: 'container', name: 'dcos', labels: LABELS }],
  container: {
    type: 'DOCKER',
    docker: { image: 'shop/worker', parameters: [{ key: 'env', value: 'text' }] },
    portMappings: [{ containerPort: 80, name: 'http', labels: LABELS, networkNames: ['dcos'] }],
  },
}

const POD = {
  id: '/pod',
  user: 'svc',
  labels: LABELS,
  environment: ENVIRONMENT,
  secrets: SECRETS,
  scaling: { kind: 'fixed', instances: 1 },
  networks: [{ mode: 'host' }],
  volumes: [{ name: 'data', host: '/srv/data' }],
  scheduling: { placement: { constraints: [{ fieldName: 'hostname', operator: 'UNLIKE', value: 'none' }] } },
  containers: [
    {
      name: 'main',
      resources: { cpus: 0.1, mem: 32 },
      exec: { command: { shell: 'serve' } },
      image: { kind: 'DOCKER', id: 'shop/web', labels: LABELS },
      user: 'svc',
      environment: ENVIRONMENT,
      endpoints: [{ name: 'http', hostPort: 0, protocol: ['tcp'], labels: LABELS }],
      healthCheck: { http: { endpoint: 'http', path: '/health', scheme: 'HTTP' } },
      check: { exec: { command: { argv: ['check', '--all'] } } },
      volumeMounts: [{ name: 'data', mountPath: '/data' }],
      artifacts: [{ uri: URI, destPath: 'conf' }],
    },
  ],
}

const PROCESS = {
  procName: 'db',
  user: 'svc',
  workPath: '/srv/db',
  pidFile: 'db.pid',
  startCmd: './start',
  stopCmd: './stop',
  ports: [{ name: 'sql', protocol: 'TCP' }],
  uris: [{ value: URI, user: 'svc', pwd: 'text', outputDir: '/srv', pullPolicy: 'Always' }],
  env: [{ name: 'TOKEN', value: 'text' }],
  resources: { limits: { cpu: '0.5', memory: '64' } },
  healthChecks: [{ type: 'HTTP', http: { portName: 'sql', path: '/health', headers: { Authorization: 'text' } } }],
  configmaps: [{ name: 'conf', items: [{ type: 'file', dataKey: 'a', keyOrPath: '/etc/a' }] }],
}
const ABOUT = { apiVersion: 'v4', kind: 'process', metadata: { name: 'db', namespace: 'prod', labels: LABELS } }

const PAIRS = { labels: [{ key: 'owner', value: 'text' }] }
const DRIVER = { name: 'v', driver_options: { parameter: [{ key: 'password', value: 'text' }] } }
const TASK = {
  name: 'load',
  task_id: { value: 't' },
  resources: [{ name: 'cpus', type: 'SCALAR', scalar: { value: 1 }, reservations: [{ role: 'r', labels: PAIRS }] }],
  labels: PAIRS,
  data: 'text',
  command: {
    value: 'serve',
    user: 'svc',
    arguments: ['--all'],
    uris: [{ value: URI, output_file: 'conf' }],
    environment: { variables: [{ name: 'TOKEN', value: 'text' }] },
  },
  container: {
    type: 'MESOS',
    hostname: 'inner',
    volumes: [
      { source: { docker_volume: DRIVER } },
      { source: { csi_volume: { static_provisioning: { volume_capability: { mount: { mount_flags: ['text'] } } } } } },
    ],
  },
}
const INFO = { user: 'svc', name: 'mine', principal: 'svc', role: 'r', webui_url: URI, labels: PAIRS }

function scenario(framework: string, ...actions: readonly object[]) {
  const own = framework === 'marathon' ? DCOS_CLUSTER : { version: 1, agents: [{ id: 'a' }] }
  const timed = actions.map((action, n) => ({ atMs: 3000 + 1000 * n, framework, ...action }))
  return { frameworks: [{ id: framework, kind: framework }], ...own, actions: timed, untilMs: 15_000 }
}

export const KINDS = {
  app: scenario('marathon', { do: 'submitApp', app: APP }, { do: 'submitApp', app: DOCKER_APP }),
  group: scenario('marathon', { do: 'submitGroup', group: { id: '/g', groups: [{ id: 'h', apps: [DOCKER_APP] }] } }),
  pod: scenario('marathon', { do: 'request', method: 'POST', path: '/v2/pods', body: POD }),
  request: scenario(
    'marathon',
    { do: 'request', method: 'PUT', path: '/v2/apps', query: { force: 'true', token: 'text' }, list: [APP, 'text'] },
    { do: 'request', method: 'DELETE', path: '/v2/leader', body: { id: 'text' } },
  ),
  process: scenario(
    'bcs',
    { do: 'submitProcess', process: { ...ABOUT, spec: { template: { spec: { processes: [PROCESS] } } } } },
    { do: 'submitProcess', process: { ...ABOUT, metadata: { name: 'short' }, spec: PROCESS } },
  ),
  call: scenario(
    'external',
    { do: 'call', call: { type: 'SUBSCRIBE', subscribe: { framework_info: INFO } } },
    {
      do: 'call',
      call: { type: 'ACCEPT', accept: { operations: [{ type: 'LAUNCH', launch: { task_infos: [TASK] } }] } },
    },
  ),
}

/** The places that docs/privacy.md lists as remaining, by the end of their paths. */
export const REMAINING_PATHS = new RegExp(
  `/(?:${[
    '(?:app|group|groups/n|apps/n|body|list/n)/id',
    '(?:metadata|containers/n|ports/n|endpoints/n|portDefinitions/n|portMappings/n|networks/n)/name',
    '(?:body/volumes/n|volumeMounts/n|readinessChecks/n|resources/n|framework_info|task_infos/n)/name',
    'namespace|procName|portName|endpoint|networkNames/n|dvdi/driver|task_id/value|lastTaskFailure/host',
    'role|acceptedResourceRoles/n|constraints/n/(?:n|fieldName|operator|value)',
    'docker/image|image/id',
  ].join('|')})$`,
)

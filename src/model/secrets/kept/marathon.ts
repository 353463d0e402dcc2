/** Redaction allowlist for apps, pods and groups: strings without a rule (`../rules.ts`) become placeholders. */
import { isPlainObject } from '#base/json.ts'
import { isExecutorText, isName } from '../../marathon/ids.ts'
import { isTimeText } from '../../marathon/read.ts'
import type { Pod, PodCheck, PodContainer } from '../../marathon/readPod.ts'
import type * as Marathon from '../../marathon/shape.ts'
import { TASK_STATES } from '../../taskState.ts'
import { NO_MATCH_REASONS } from '../../trace/series.ts'
import {
  APP_ID,
  ARGUMENTS,
  atMost,
  BOOLEAN,
  type Choice,
  COMMAND,
  CREDENTIAL,
  IMAGE,
  type Kept,
  type KeptAll,
  keptIf,
  LABELS,
  mapOf,
  NAME,
  NUMBER,
  oneOf,
  OTHER,
  replaced,
  type Rule,
  TextRule,
  URI,
  validLike,
  variableValue,
} from '../rules.ts'

const MAX_PATH = 1024
const PATH = atMost(MAX_PATH, OTHER)
const ADDRESS = atMost(MAX_PATH, URI)
/** A name by which one part of a document refers to another, such as that of a port. */
const SHORT_NAME = keptIf(isName, validLike(isName, OTHER))
const PROTOCOL = oneOf('tcp', 'udp', 'udp,tcp')
const SCHEME = oneOf('HTTP', 'HTTPS')
const KILL_SELECTION = oneOf('YOUNGEST_FIRST', 'OLDEST_FIRST')
const UNREACHABLE = oneOf('disabled')
const CONSTRAINTS = [[NAME]] as const
const LIMITS = { cpus: oneOf('unlimited'), mem: oneOf('unlimited') }

/** The name of an entry in a secret store is no secret, and Marathon compares such names with each other. */
const REFERENCE = { secret: NAME }
const SECRETS = { '*': { source: NAME } }
const ENVIRONMENT = mapOf('environment', (value, { key }) =>
  isPlainObject(value) ? { ...REFERENCE, '*': replaced('environment') } : variableValue(key),
)

const SHELL_OR_ARGV = { shell: COMMAND, argv: ARGUMENTS }
const ARTIFACT: Kept<Marathon.Artifact> = { uri: ADDRESS, destPath: PATH }
const NETWORK: Kept<Marathon.Network> = {
  name: NAME,
  mode: oneOf('container', 'container/bridge', 'host'),
  labels: LABELS,
}
const PORT = { name: SHORT_NAME, protocol: PROTOCOL, labels: LABELS, networkNames: [NAME] } as const
const LINUX: Kept<Marathon.LinuxInfo> = { ipcInfo: { mode: oneOf('PRIVATE', 'SHARE_PARENT') } }
const PERSISTENT: Kept<Marathon.PersistentVolume> = {
  type: oneOf('root', 'path', 'mount'),
  profileName: NAME,
  constraints: CONSTRAINTS,
}

/** Validation reads only the start and the end of an access mode. */
const ACCESS_MODE = keptIf(
  (mode) => /^(?:SINGLE|MULTI)_NODE_(?:READER_ONLY|(?:SINGLE_|MULTI_)?WRITER)$/.test(mode),
  new TextRule('other', (mode, placeholders) =>
    mode.replace(
      /^(MULTI_NODE_)?(.*?)(?=(?:_READER_ONLY)?$)/s,
      (_, start = '', rest) => start + placeholders.whole(rest),
    ),
  ),
)

/** The options of both providers of external volumes. */
const VOLUME_OPTIONS: Rule = {
  'dvdi/driver': SHORT_NAME,
  'dvdi/volumetype': validLike(isName, OTHER),
  'dvdi/newfstype': validLike(isName, OTHER),
  'dvdi/iops': NUMBER,
  'dvdi/overwritefs': BOOLEAN,
  capability: { accessType: oneOf('mount', 'block'), accessMode: ACCESS_MODE, mountFlags: [CREDENTIAL] },
  nodeStageSecret: { '*': NAME },
  nodePublishSecret: { '*': NAME },
}

const VOLUME: Rule = {
  // The path of a persistent volume is part of the volume's id in Mesos.
  containerPath: (_, { holder }) => (holder['persistent'] ? NAME : oneOf('.', '..')),
  mode: oneOf('RO', 'RW'),
  secret: NAME,
  persistent: PERSISTENT,
  external: { provider: oneOf('dvdi', 'csi'), options: VOLUME_OPTIONS },
}

const CONTAINER: KeptAll<Marathon.RawContainer> = {
  type: oneOf('MESOS', 'DOCKER'),
  docker: {
    image: IMAGE,
    parameters: [{ key: NAME, value: replaced('parameter') }],
    pullConfig: REFERENCE,
    credential: CREDENTIAL,
    network: oneOf('BRIDGE', 'HOST', 'NONE', 'USER'),
    portMappings: [PORT],
  },
  portMappings: [PORT],
  volumes: [() => VOLUME],
  linuxInfo: LINUX,
}

/** What an import keeps of a real Marathon's reports (`import/evidence.ts`). */
const EVIDENCE = {
  lastTaskFailure: { state: oneOf(...TASK_STATES), host: NAME },
  lastUnusedOffers: [{ reason: [oneOf(...NO_MATCH_REASONS)] }],
} as const

const VERSION = keptIf(isTimeText)

const APP_MEMBERS = {
  id: APP_ID,
  user: OTHER,
  cmd: COMMAND,
  args: ARGUMENTS,
  env: ENVIRONMENT,
  labels: LABELS,
  secrets: SECRETS,
  container: CONTAINER,
  executor: keptIf((text) => text === '//cmd', validLike(isExecutorText, OTHER)),
  fetch: [ARTIFACT],
  uris: [URI],
  role: NAME,
  acceptedResourceRoles: [NAME],
  constraints: CONSTRAINTS,
  dependencies: [NAME],
  resourceLimits: LIMITS,
  networks: [NETWORK],
  portDefinitions: [PORT],
  ipAddress: { networkName: NAME, labels: LABELS, discovery: { ports: [PORT] } },
  healthChecks: [
    {
      protocol: oneOf('HTTP', 'HTTPS', 'TCP', 'COMMAND', 'MESOS_TCP', 'MESOS_HTTP', 'MESOS_HTTPS'),
      ipProtocol: oneOf('IPv4', 'IPv6'),
      path: URI,
      command: { value: COMMAND },
    },
  ],
  check: { http: { path: ADDRESS, scheme: SCHEME }, exec: { command: SHELL_OR_ARGV } },
  readinessChecks: [
    {
      name: keptIf((name) => name === 'readinessCheck' || isName(name)),
      protocol: SCHEME,
      path: ADDRESS,
      portName: SHORT_NAME,
    },
  ],
  killSelection: KILL_SELECTION,
  unreachableStrategy: UNREACHABLE,
  version: VERSION,
} as const satisfies KeptAll<Marathon.RawApp>

export const APP: Rule = {
  ...APP_MEMBERS,
  ...EVIDENCE,
  residency: { taskLostBehavior: oneOf('WAIT_FOREVER', 'RELAUNCH_AFTER_TIMEOUT') },
}

const POD_CHECK: Kept<PodCheck> = {
  http: { endpoint: SHORT_NAME, path: ADDRESS, scheme: SCHEME },
  tcp: { endpoint: SHORT_NAME },
  exec: { command: SHELL_OR_ARGV },
}

const POD_CONTAINER: KeptAll<PodContainer> = {
  name: SHORT_NAME,
  user: OTHER,
  exec: { command: SHELL_OR_ARGV },
  image: { kind: oneOf('DOCKER', 'APPC'), id: IMAGE, pullConfig: REFERENCE, labels: LABELS },
  environment: ENVIRONMENT,
  labels: LABELS,
  resourceLimits: LIMITS,
  endpoints: [{ ...PORT, protocol: [PROTOCOL] }],
  healthCheck: POD_CHECK,
  check: POD_CHECK,
  linuxInfo: LINUX,
  volumeMounts: [{ name: SHORT_NAME, mountPath: PATH }],
  artifacts: [ARTIFACT],
}

const POD_MEMBERS = {
  id: APP_ID,
  user: OTHER,
  containers: [POD_CONTAINER],
  environment: ENVIRONMENT,
  labels: LABELS,
  secrets: SECRETS,
  volumes: [{ name: SHORT_NAME, secret: NAME, persistent: PERSISTENT }],
  networks: [NETWORK],
  role: NAME,
  linuxInfo: LINUX,
  scheduling: {
    placement: { constraints: [{ fieldName: NAME, operator: NAME, value: NAME }], acceptedResourceRoles: [NAME] },
    killSelection: KILL_SELECTION,
    unreachableStrategy: UNREACHABLE,
  },
} as const satisfies KeptAll<Pod>

export const POD: Rule = { ...POD_MEMBERS, ...EVIDENCE, version: VERSION, scaling: { kind: oneOf('fixed') } }

const subgroup: Choice = () => GROUP
export const GROUP: Rule = {
  id: APP_ID,
  apps: [APP],
  pods: [POD],
  groups: [subgroup],
  dependencies: [NAME],
  version: VERSION,
}

/** Rule for the body of a request to Marathon, or for an entry of a body that is a list. */
export function bodyFor(path: unknown): Rule {
  const [, resource] = /^\/v2\/(\w+)/.exec(String(path)) ?? []
  if (resource === 'tasks') return { ids: [NAME] }
  if (resource === 'pods') return String(path).includes('::instances') ? NAME : POD
  return resource === 'apps' ? APP : resource === 'groups' ? GROUP : OTHER
}

export const QUERY: Readonly<Record<string, Rule>> = {
  force: BOOLEAN,
  scale: BOOLEAN,
  wipe: BOOLEAN,
  partialUpdate: BOOLEAN,
  host: NAME,
}

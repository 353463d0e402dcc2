/**
 * Says which strings of an app, pod or group stay when a scenario is shared. All others become `redacted-N`.
 *
 * The rules mirror the document. `[rule]` applies to each item of a list, and the key `'*'` to all other keys. A function
 * picks a rule by the value, its `key`, or its `parent` object. `keepIf(test, otherwise)` and
 * `oneOf(…)` keep only the expected values.
 *
 * Marathon must accept or reject the redacted document just as it did the original. `preserveInvalidity` and
 * `preserveTooLong` therefore give an invalid string an invalid placeholder.
 * The type `Allowlist<T>` checks rules against the keys of `T`; `CompleteAllowlist<T>` also demands all keys with text.
 */
import { isPlainObject } from '#base/json.ts'
import { isValidExecutor, isName } from '../../marathon/ids.ts'
import { isTimeText } from '../../marathon/read.ts'
import type { Pod, PodCheck, PodContainer } from '../../marathon/readPod.ts'
import { OPTION_KEY } from '../../marathon/rulesExternal.ts'
import type * as Marathon from '../../marathon/shape.ts'
import { TASK_STATES } from '../../taskState.ts'
import { NO_MATCH_REASONS } from '../../trace/series.ts'
import { type Allowlist, type CompleteAllowlist, untyped } from '../allowlist.ts'
import {
  ADDRESS,
  APP_ID,
  ARGUMENTS,
  preserveTooLong,
  BOOLEAN,
  type RuleSelector,
  COMMAND,
  CREDENTIAL,
  IMAGE,
  keepIf,
  KEEP,
  KEYS,
  NAME,
  NUMBER,
  oneOf,
  REDACT,
  redactAs,
  type Rule,
  TextRule,
  URI,
  preserveInvalidity,
} from '../rules.ts'
import { isKnownKey } from './keys.ts'
import { APP_LABEL, VARIABLE_NAME, variableValueRule } from './variables.ts'

const MAX_PATH_LENGTH = 1024
const REDACTED_PATH = preserveTooLong(MAX_PATH_LENGTH, REDACT)
const BOUNDED_URI = preserveTooLong(MAX_PATH_LENGTH, URI)
const CHECK_PATH = preserveTooLong(MAX_PATH_LENGTH, ADDRESS)
const REDACTED_NAME = preserveInvalidity(isName, REDACT)
/** A name by which one part of a document refers to another, such as that of a port. */
const KEPT_NAME = keepIf(isName, REDACTED_NAME)
const PROTOCOL = oneOf('tcp', 'udp', 'udp,tcp')
const SCHEME = oneOf('HTTP', 'HTTPS')
const KILL_SELECTION = oneOf('YOUNGEST_FIRST', 'OLDEST_FIRST')
const UNREACHABLE = oneOf('disabled')
/** Each constraint is a list, such as `["hostname", "UNIQUE"]`. */
const CONSTRAINTS = [[KEEP]] as const
const LIMITS = { cpus: oneOf('unlimited'), mem: oneOf('unlimited') }

/** A secret's name and its references get the same placeholder, so they still match. */
const SECRET_REFERENCE = { secret: NAME }
const SECRETS = untyped({ '*': { source: NAME }, [KEYS]: NAME })
const SECRET_REFERENCES = { '*': NAME, [KEYS]: NAME }
const VARIABLE: RuleSelector = (value, { key }) =>
  isPlainObject(value) ? { ...SECRET_REFERENCE, '*': redactAs('environment') } : variableValueRule(key)
const ENVIRONMENT: RuleSelector = (value) =>
  isPlainObject(value) ? { '*': VARIABLE, [KEYS]: VARIABLE_NAME } : redactAs('environment')
const LABEL: RuleSelector = (_, { key }) => APP_LABEL.valueFor(key)
const LABELS: RuleSelector = (value) =>
  isPlainObject(value) ? { '*': LABEL, [KEYS]: APP_LABEL.name } : redactAs('label')

const SHELL_OR_ARGV = { shell: COMMAND, argv: ARGUMENTS }
const ARTIFACT: Allowlist<Marathon.Artifact> = { uri: BOUNDED_URI, destPath: REDACTED_PATH }
const NETWORK: Allowlist<Marathon.Network> = {
  name: KEEP,
  mode: oneOf('container', 'container/bridge', 'host'),
  labels: LABELS,
}
const PORT = { name: KEPT_NAME, protocol: PROTOCOL, labels: LABELS, networkNames: [KEEP] } as const
const LINUX: Allowlist<Marathon.LinuxInfo> = { ipcInfo: { mode: oneOf('PRIVATE', 'SHARE_PARENT') } }
const PERSISTENT: Allowlist<Marathon.PersistentVolume> = {
  type: oneOf('root', 'path', 'mount'),
  profileName: KEEP,
  constraints: CONSTRAINTS,
}

const isCsiAccessMode = (mode: string) => /^(?:SINGLE|MULTI)_NODE_(?:READER_ONLY|(?:SINGLE_|MULTI_)?WRITER)$/.test(mode)

/** Keeps only the prefix and the suffix that validation reads. The replacement is reported in the category `other`. */
const UNKNOWN_ACCESS_MODE = new TextRule('other', (mode, placeholders) => {
  const [, prefix = '', middle = '', suffix = ''] = /^(MULTI_NODE_)?(.*?)(_READER_ONLY)?$/s.exec(mode) ?? []
  return prefix + placeholders.replace(middle) + suffix
})
const ACCESS_MODE = keepIf(isCsiAccessMode, UNKNOWN_ACCESS_MODE)

/** The name of a dvdi option is valid only with a namespace. */
const OPTION_NAME = NAME.withClean((key, placeholders) =>
  OPTION_KEY.test(key) ? `dvdi/${placeholders.replace(key.replace(/^dvdi\//, ''))}` : placeholders.replace(key),
)

/** The options of both providers of external volumes. */
const VOLUME_OPTIONS: Rule = {
  [KEYS]: keepIf((key) => isKnownKey(key, {}), OPTION_NAME),
  'dvdi/driver': KEPT_NAME,
  'dvdi/volumetype': REDACTED_NAME,
  'dvdi/newfstype': REDACTED_NAME,
  'dvdi/iops': NUMBER,
  'dvdi/overwritefs': BOOLEAN,
  capability: { accessType: oneOf('mount', 'block'), accessMode: ACCESS_MODE, mountFlags: [CREDENTIAL] },
  nodeStageSecret: SECRET_REFERENCES,
  nodePublishSecret: SECRET_REFERENCES,
}

const VOLUME: Rule = {
  // The path of a persistent volume is kept, because it is part of the volume's id in Mesos.
  containerPath: (_, { parent }) => (parent['persistent'] ? KEEP : oneOf('.', '..')),
  mode: oneOf('RO', 'RW'),
  secret: NAME,
  persistent: PERSISTENT,
  external: { provider: oneOf('dvdi', 'csi'), options: VOLUME_OPTIONS },
}

const CONTAINER: CompleteAllowlist<Marathon.RawContainer> = {
  type: oneOf('MESOS', 'DOCKER'),
  docker: {
    image: IMAGE,
    parameters: [{ key: NAME, value: redactAs('parameter') }],
    pullConfig: SECRET_REFERENCE,
    credential: CREDENTIAL,
    network: oneOf('BRIDGE', 'HOST', 'NONE', 'USER'),
    portMappings: [PORT],
  },
  portMappings: [PORT],
  volumes: [untyped(VOLUME)], // `untyped` exempts a rule from the type check.
  linuxInfo: LINUX,
}

/** What an import keeps of a real Marathon's reports (`import/evidence.ts`). */
const IMPORTED_STATUS = {
  lastTaskFailure: { state: oneOf(...TASK_STATES), host: KEEP, message: REDACT },
  queueDelay: { timeLeftSeconds: REDACT },
  lastUnusedOffers: [{ reason: [oneOf(...NO_MATCH_REASONS)] }],
} as const

const VERSION = keepIf(isTimeText)

const APP_MEMBERS = {
  id: APP_ID,
  user: REDACT,
  cmd: COMMAND,
  args: ARGUMENTS,
  env: ENVIRONMENT,
  labels: LABELS,
  secrets: SECRETS,
  container: CONTAINER,
  executor: keepIf((text) => text === '//cmd', preserveInvalidity(isValidExecutor, REDACT)),
  fetch: [ARTIFACT],
  uris: [URI],
  role: KEEP,
  acceptedResourceRoles: [KEEP],
  constraints: CONSTRAINTS,
  dependencies: [KEEP],
  resourceLimits: LIMITS,
  networks: [NETWORK],
  portDefinitions: [PORT],
  ipAddress: { networkName: KEEP, labels: LABELS, discovery: { ports: [PORT] } },
  healthChecks: [
    {
      protocol: oneOf('HTTP', 'HTTPS', 'TCP', 'COMMAND', 'MESOS_TCP', 'MESOS_HTTP', 'MESOS_HTTPS'),
      ipProtocol: oneOf('IPv4', 'IPv6'),
      path: ADDRESS,
      command: { value: COMMAND },
    },
  ],
  check: { http: { path: CHECK_PATH, scheme: SCHEME }, exec: { command: SHELL_OR_ARGV } },
  readinessChecks: [
    {
      name: keepIf((name) => name === 'readinessCheck' || isName(name)),
      protocol: SCHEME,
      path: CHECK_PATH,
      portName: KEPT_NAME,
    },
  ],
  killSelection: KILL_SELECTION,
  unreachableStrategy: UNREACHABLE,
  residency: { taskLostBehavior: oneOf('WAIT_FOREVER', 'RELAUNCH_AFTER_TIMEOUT') },
  version: VERSION,
} as const satisfies CompleteAllowlist<Marathon.RawApp>

export const APP: Rule = {
  ...APP_MEMBERS,
  ...IMPORTED_STATUS,
}

const POD_CHECK: Allowlist<PodCheck> = {
  http: { endpoint: KEPT_NAME, path: CHECK_PATH, scheme: SCHEME },
  tcp: { endpoint: KEPT_NAME },
  exec: { command: SHELL_OR_ARGV },
}

const POD_CONTAINER: CompleteAllowlist<PodContainer> = {
  name: KEPT_NAME,
  user: REDACT,
  exec: { command: SHELL_OR_ARGV },
  image: {
    kind: oneOf('DOCKER', 'APPC'),
    id: preserveTooLong(MAX_PATH_LENGTH, IMAGE),
    pullConfig: SECRET_REFERENCE,
    labels: LABELS,
  },
  environment: ENVIRONMENT,
  labels: LABELS,
  resourceLimits: LIMITS,
  endpoints: [{ ...PORT, protocol: [PROTOCOL] }],
  healthCheck: POD_CHECK,
  check: POD_CHECK,
  linuxInfo: LINUX,
  volumeMounts: [{ name: KEPT_NAME, mountPath: REDACTED_PATH }],
  artifacts: [ARTIFACT],
}

const POD_MEMBERS = {
  id: APP_ID,
  user: REDACT,
  containers: [POD_CONTAINER],
  environment: ENVIRONMENT,
  labels: LABELS,
  secrets: SECRETS,
  volumes: [{ name: KEPT_NAME, secret: NAME, persistent: PERSISTENT }],
  networks: [NETWORK],
  role: KEEP,
  linuxInfo: LINUX,
  scheduling: {
    placement: { constraints: [{ fieldName: KEEP, operator: KEEP, value: KEEP }], acceptedResourceRoles: [KEEP] },
    killSelection: KILL_SELECTION,
    unreachableStrategy: UNREACHABLE,
  },
} as const satisfies CompleteAllowlist<Pod>

export const POD: Rule = { ...POD_MEMBERS, ...IMPORTED_STATUS, version: VERSION, scaling: { kind: oneOf('fixed') } }

/** A function, because `GROUP` refers to itself. */
const subgroup: RuleSelector = () => GROUP
export const GROUP: Rule = {
  id: APP_ID,
  apps: [APP],
  pods: [POD],
  groups: [subgroup],
  dependencies: [KEEP],
  version: VERSION,
}

/** Readers of containers, networks, ports and volumes. Source: appContainer.raml, network.raml, volumes.raml. */
import { isName } from './ids.ts'
import { anyText, bool, int, long, some, text, word } from './readScalar.ts'
import { converted, either, list, type Members, object, optional, withDefault, record, set, small } from './reader.ts'

export const port = int({ min: 0, max: 65535 })
export const labels = record(anyText)
export const legacyName = text({ min: 1, pattern: isName })
const protocol = word('tcp', 'udp', 'udp,tcp')

export const network = object({
  // Names of CNI networks have no pattern, because they may contain underscores.
  name: optional(text({ min: 1, max: 63 })),
  mode: withDefault(word('container', 'container/bridge', 'host'), 'container'),
  labels: withDefault(labels, {}),
})

export const portDefinition = object({
  port: withDefault(port, 0),
  name: optional(legacyName),
  protocol: withDefault(protocol, 'tcp'),
  labels: withDefault(labels, {}),
})

export const portMapping = object({
  containerPort: withDefault(port, 0),
  /** null: no port on the host; 0: any port of the offer; n: exactly n. */
  hostPort: optional(port),
  servicePort: withDefault(port, 0),
  name: optional(legacyName),
  protocol: withDefault(protocol, 'tcp'),
  labels: withDefault(labels, {}),
  networkNames: withDefault(list(anyText), []),
})

const discoveryPort = object({
  number: withDefault(port, 0),
  name: legacyName,
  protocol: withDefault(protocol, 'tcp'),
  labels: withDefault(labels, {}),
})

export const ipAddress = object({
  /** Has no effect. */
  groups: optional(list(anyText)),
  networkName: optional(some),
  labels: withDefault(labels, {}),
  discovery: optional(object({ ports: withDefault(list(discoveryPort), []) })),
})

const docker = object({
  image: some,
  forcePullImage: withDefault(bool, false),
  privileged: withDefault(bool, false),
  parameters: withDefault(list(object({ key: some, value: anyText })), []),
  pullConfig: optional(small({ secret: anyText })),
  credential: optional(small({ principal: anyText, secret: optional(anyText) })),
  network: optional(word('BRIDGE', 'HOST', 'NONE', 'USER')),
  portMappings: optional(list(portMapping)),
})

const size = long({ min: 0 })
const mode = word('RO', 'RW')

export const persistent = object({
  type: withDefault(word('root', 'path', 'mount'), 'root'),
  /** MiB */
  size,
  maxSize: optional(size),
  profileName: optional(anyText),
  constraints: withDefault(set(list(anyText)), []),
})

/** A volume of a Docker volume driver, or of an unknown provider. */
const dvdi = object({
  /** GiB */
  size: optional(size),
  name: optional(anyText),
  provider: optional(anyText),
  options: withDefault(labels, {}),
  /** Whether other apps may use the volume too. */
  shared: withDefault(bool, false),
})

const csiOptions = object({
  pluginName: anyText,
  capability: object({
    /** `mount` or `block` */
    accessType: anyText,
    /** `SINGLE_NODE_WRITER`, `MULTI_NODE_READER_ONLY` … */
    accessMode: anyText,
    fsType: optional(anyText),
    mountFlags: optional(list(anyText)),
  }),
  nodeStageSecret: optional(labels),
  nodePublishSecret: optional(labels),
  volumeContext: optional(labels),
})

/** An existing volume of a plugin for the Container Storage Interface. */
export const csi = object({
  provider: word('csi'),
  name: anyText,
  options: csiOptions,
})

function ofKind<Kind extends string, M extends Members>(kind: Kind, members: M) {
  return converted(object(members), (values) => ({ kind, ...values }))
}

/** A volume of one of several kinds, which are distinguished by their required members. */
export const volume = either(
  ofKind('csi', { containerPath: some, external: csi, mode }),
  ofKind('external', { containerPath: some, external: dvdi, mode }),
  ofKind('persistent', { containerPath: some, persistent, mode }),
  ofKind('secret', { containerPath: some, secret: some }),
  ofKind('host', { containerPath: some, hostPath: some, mode }),
)

export const linuxInfo = object({
  seccomp: optional(
    object({
      profileName: optional(anyText),
      unconfined: withDefault(bool, false),
    }),
  ),
  ipcInfo: optional(
    object({
      mode: word('PRIVATE', 'SHARE_PARENT'),
      /** MiB */
      shmSize: optional(int({})),
    }),
  ),
})

export const container = object({
  type: withDefault(word('MESOS', 'DOCKER'), 'DOCKER'),
  docker: optional(docker),
  portMappings: optional(list(portMapping)),
  volumes: withDefault(list(volume), []),
  linuxInfo: optional(linuxInfo),
})

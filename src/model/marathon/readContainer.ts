/** Schema of an app's container, networks, ports and volumes. Source: appContainer.raml, network.raml, volumes.raml. */
import { isName } from './ids.ts'
import { anyText, bool, int, long, nonEmptyText, text, enumValue } from './readScalar.ts'
import {
  converted,
  either,
  list,
  type Members,
  object,
  optional,
  withDefault,
  record,
  set,
  strictObject,
} from './reader.ts'

export const port = int({ min: 0, max: 65535 })
export const labels = record(anyText)
export const portName = text({ min: 1, pattern: isName })
const protocol = enumValue('tcp', 'udp', 'udp,tcp')

export const network = object({
  // Names of CNI networks have no pattern, because they may contain underscores.
  name: optional(text({ min: 1, max: 63 })),
  mode: withDefault(enumValue('container', 'container/bridge', 'host'), 'container'),
  labels: withDefault(labels, {}),
})

export const portDefinition = object({
  port: withDefault(port, 0),
  name: optional(portName),
  protocol: withDefault(protocol, 'tcp'),
  labels: withDefault(labels, {}),
})

export const portMapping = object({
  containerPort: withDefault(port, 0),
  /** null: no port on the host; 0: any port of the offer; n: exactly n. */
  hostPort: optional(port),
  servicePort: withDefault(port, 0),
  name: optional(portName),
  protocol: withDefault(protocol, 'tcp'),
  labels: withDefault(labels, {}),
  networkNames: withDefault(list(anyText), []),
})

const discoveryPort = object({
  number: withDefault(port, 0),
  name: portName,
  protocol: withDefault(protocol, 'tcp'),
  labels: withDefault(labels, {}),
})

export const ipAddress = object({
  /** Has no effect. */
  groups: optional(list(anyText)),
  networkName: optional(nonEmptyText),
  labels: withDefault(labels, {}),
  discovery: optional(object({ ports: withDefault(list(discoveryPort), []) })),
})

const docker = object({
  image: nonEmptyText,
  forcePullImage: withDefault(bool, false),
  privileged: withDefault(bool, false),
  parameters: withDefault(list(object({ key: nonEmptyText, value: anyText })), []),
  pullConfig: optional(strictObject({ secret: anyText })),
  credential: optional(strictObject({ principal: anyText, secret: optional(anyText) })),
  network: optional(enumValue('BRIDGE', 'HOST', 'NONE', 'USER')),
  portMappings: optional(list(portMapping)),
})

const size = long({ min: 0 })
const mode = enumValue('RO', 'RW')

export const persistent = object({
  type: withDefault(enumValue('root', 'path', 'mount'), 'root'),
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
  provider: enumValue('csi'),
  name: anyText,
  options: csiOptions,
})

function ofKind<Kind extends string, M extends Members>(kind: Kind, members: M) {
  return converted(object(members), (values) => ({ kind, ...values }))
}

/** A volume of one of several kinds, which are distinguished by their required members. */
export const volume = either(
  ofKind('csi', { containerPath: nonEmptyText, external: csi, mode }),
  ofKind('external', { containerPath: nonEmptyText, external: dvdi, mode }),
  ofKind('persistent', { containerPath: nonEmptyText, persistent, mode }),
  ofKind('secret', { containerPath: nonEmptyText, secret: nonEmptyText }),
  ofKind('host', { containerPath: nonEmptyText, hostPath: nonEmptyText, mode }),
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
      mode: enumValue('PRIVATE', 'SHARE_PARENT'),
      /** MiB */
      shmSize: optional(int({})),
    }),
  ),
})

export const container = object({
  type: withDefault(enumValue('MESOS', 'DOCKER'), 'DOCKER'),
  docker: optional(docker),
  portMappings: optional(list(portMapping)),
  volumes: withDefault(list(volume), []),
  linuxInfo: optional(linuxInfo),
})

/** Schema of a Marathon pod: each field's type, range and default. Source: pod.raml and the files that it includes. */
import { isObject } from './jsonText.ts'
import { isName, matchesPathSchema } from './ids.ts'
import { DEFAULT_EXECUTOR_RESOURCES } from './podDocument.ts'
import * as app from './read.ts'
import { labels, linuxInfo, network, persistent } from './readContainer.ts'
import {
  amount,
  anyText,
  bool,
  count,
  double,
  fraction,
  int,
  path,
  nonEmptyText,
  text,
  enumValue,
} from './readScalar.ts'
import {
  converted,
  either,
  reportError,
  list,
  notEmpty,
  object,
  optional,
  withDefault,
  type Read,
  type Reader,
  record,
  set,
} from './reader.ts'

const name = text({ min: 1, max: 63, pattern: isName })

const resources = object({
  cpus: withDefault(double({ min: 0.001 }), 1),
  mem: withDefault(double({ min: 0.001 }), 128),
  disk: withDefault(amount, 0),
  gpus: withDefault(count, 0),
})

const endpoint = object({
  name,
  containerPort: optional(int({ min: 1, max: 65_535 })),
  /** 0: any port of the offer; null: none. */
  hostPort: optional(int({ min: 0, max: 65_535 })),
  protocol: optional(notEmpty(list(anyText))),
  labels: optional(labels),
  networkNames: optional(list(anyText)),
})

const httpCheck = object({
  endpoint: name,
  path: optional(path),
  scheme: withDefault(enumValue('HTTP', 'HTTPS'), 'HTTP'),
})
const tcpCheck = object({ endpoint: name })
const commandCheck = object({ command: app.command })

const PROBES = { http: optional(httpCheck), tcp: optional(tcpCheck), exec: optional(commandCheck) }

const healthCheck = object({
  ...PROBES,
  gracePeriodSeconds: withDefault(count, 300),
  intervalSeconds: withDefault(count, 60),
  maxConsecutiveFailures: withDefault(count, 3),
  timeoutSeconds: withDefault(count, 20),
  delaySeconds: withDefault(count, 15),
})

/** A check whose result Marathon only reports. */
const check = object({
  ...PROBES,
  intervalSeconds: withDefault(int({}), 60),
  timeoutSeconds: withDefault(int({}), 20),
  delaySeconds: withDefault(int({}), 15),
})

const exec = object({
  command: app.command,
  overrideEntrypoint: optional(bool),
})

const image = object({
  kind: enumValue('DOCKER'),
  id: path,
  forcePull: optional(bool),
  pullConfig: optional(object({ secret: anyText })),
  labels: optional(labels),
})

const volumeMount = object({
  name,
  mountPath: path,
  readOnly: optional(bool),
})

const container = object({
  name,
  exec: optional(exec),
  resources,
  resourceLimits: optional(app.resourceLimits),
  endpoints: withDefault(list(endpoint), []),
  image: optional(image),
  environment: withDefault(record(app.envValue), {}),
  user: optional(anyText),
  healthCheck: optional(healthCheck),
  check: optional(check),
  linuxInfo: optional(linuxInfo),
  tty: optional(bool),
  volumeMounts: withDefault(list(volumeMount), []),
  artifacts: withDefault(list(app.artifact), []),
  labels: withDefault(labels, {}),
  lifecycle: optional(object({ killGracePeriodSeconds: optional(amount) })),
})

/** The first kind that matches is used, so a volume with an invalid `persistent` is read as an ephemeral one. */
const anyVolume = either(
  object({ name: nonEmptyText, persistent }),
  object({ name: nonEmptyText, secret: nonEmptyText }),
  object({ name, host: anyText }),
  object({ name }),
)

const volume = converted(anyVolume, (fields) => ({ host: null, secret: null, persistent: null, ...fields }))

const DEFAULT_SCHEDULING = {
  backoff: { backoff: 1, backoffFactor: 1.15, maxLaunchDelay: 300 },
  upgrade: null,
  placement: { constraints: [], acceptedResourceRoles: [] },
  killSelection: 'YOUNGEST_FIRST',
  unreachableStrategy: null,
} as const

const backoff = object({
  backoff: withDefault(amount, DEFAULT_SCHEDULING.backoff.backoff),
  backoffFactor: withDefault(amount, DEFAULT_SCHEDULING.backoff.backoffFactor),
  maxLaunchDelay: withDefault(amount, DEFAULT_SCHEDULING.backoff.maxLaunchDelay),
})

const upgrade = object({
  minimumHealthCapacity: withDefault(fraction, 1),
  maximumOverCapacity: withDefault(fraction, 1),
})

const constraint = object({
  fieldName: anyText,
  operator: enumValue('UNIQUE', 'CLUSTER', 'GROUP_BY', 'LIKE', 'UNLIKE', 'MAX_PER', 'IS'),
  value: optional(anyText),
})

const placement = object({
  constraints: withDefault(set(constraint), []),
  acceptedResourceRoles: withDefault(set(anyText), []),
})

const scheduling = object({
  backoff: withDefault(backoff, DEFAULT_SCHEDULING.backoff),
  /** Null, like `unreachableStrategy`, until the default is set, which depends on the volumes. */
  upgrade: optional(upgrade),
  placement: withDefault(placement, DEFAULT_SCHEDULING.placement),
  killSelection: withDefault(enumValue('YOUNGEST_FIRST', 'OLDEST_FIRST'), DEFAULT_SCHEDULING.killSelection),
  unreachableStrategy: optional(app.unreachableStrategy),
})

const fixedScaling = object({ instances: withDefault(count, 1) })

/** Reads `{"kind": "fixed", "instances": 2}` as 2; Marathon has no other kind. Source: ObjectVisitor.scala. */
const scaling: Reader<number> = (value, at, errors) => {
  const instances = fixedScaling(value, at, errors)?.instances
  return isObject(value) && value['kind'] === 'fixed' ? instances : reportError(errors, at, 'expected one of (fixed)')
}

const fields = object({
  id: text({ min: 1, pattern: matchesPathSchema }),
  labels: withDefault(labels, {}),
  user: optional(anyText),
  environment: withDefault(record(app.envValue), {}),
  containers: notEmpty(list(container)),
  secrets: withDefault(record(app.secret), {}),
  volumes: withDefault(list(volume), []),
  /** Empty by default; the containers then use the host's network. */
  networks: withDefault(list(network), []),
  scheduling: withDefault(scheduling, DEFAULT_SCHEDULING),
  executorResources: withDefault(app.executorResources, DEFAULT_EXECUTOR_RESOURCES),
  role: optional(nonEmptyText),
  linuxInfo: optional(linuxInfo),
  legacySharedCgroups: optional(bool),
  version: optional(app.time),
  scaling: withDefault(scaling, 1),
})

export const podDocument = converted(fields, ({ version: _version, scaling: instances, ...pod }) => ({
  // `false` is stored like an absent value.
  pod: { ...pod, legacySharedCgroups: pod.legacySharedCgroups || null },
  instances,
}))

/** A pod without its number of instances, so that two pods are equal if only their scale differs. */
export type Pod = Readonly<Read<typeof podDocument>['pod']>
export type PodContainer = Read<typeof container>
export type PodResources = Read<typeof resources>
export type PodCheck = Read<typeof check>
export type PodConstraint = Read<typeof constraint>

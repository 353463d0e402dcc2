/** JSON types of a pod. Source: pod.raml, podContainer.raml and the files they include. */
import { isObject, type Json } from './jsonText.ts'
import { isName, isPathText } from './ids.ts'
import { DEFAULT_EXECUTOR_RESOURCES } from './podDocument.ts'
import * as app from './read.ts'
import { labels, linuxInfo, network, persistent } from './readContainer.ts'
import { amount, anyText, bool, count, double, fraction, int, path, some, text, word } from './readScalar.ts'
import {
  converted,
  either,
  failed,
  list,
  notEmpty,
  object,
  optional,
  or,
  type Read,
  type Reader,
  record,
  set,
} from './reader.ts'

const name = text({ min: 1, max: 63, pattern: isName })

const resources = object({
  cpus: or(double({ min: 0.001 }), 1),
  mem: or(double({ min: 0.001 }), 128),
  disk: or(amount, 0),
  gpus: or(count, 0),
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
  scheme: or(word('HTTP', 'HTTPS'), 'HTTP'),
})
const tcpCheck = object({ endpoint: name })
const commandCheck = object({ command: app.command })

const healthCheck = object({
  http: optional(httpCheck),
  tcp: optional(tcpCheck),
  exec: optional(commandCheck),
  gracePeriodSeconds: or(count, 300),
  intervalSeconds: or(count, 60),
  maxConsecutiveFailures: or(count, 3),
  timeoutSeconds: or(count, 20),
  delaySeconds: or(count, 15),
})

/** A check whose result Marathon only reports. */
const check = object({
  http: optional(httpCheck),
  tcp: optional(tcpCheck),
  exec: optional(commandCheck),
  intervalSeconds: or(int({}), 60),
  timeoutSeconds: or(int({}), 20),
  delaySeconds: or(int({}), 15),
})

const exec = object({
  command: app.command,
  overrideEntrypoint: optional(bool),
})

const pullConfig = object({ secret: anyText })

const image = object({
  kind: word('DOCKER'),
  id: path,
  forcePull: optional(bool),
  pullConfig: optional(pullConfig),
  labels: optional(labels),
})

const volumeMount = object({
  name,
  mountPath: path,
  readOnly: optional(bool),
})

const lifecycle = object({ killGracePeriodSeconds: optional(amount) })

const container = object({
  name,
  exec: optional(exec),
  resources,
  resourceLimits: optional(app.resourceLimits),
  endpoints: or(list(endpoint), []),
  image: optional(image),
  environment: or(record(app.envValue), {}),
  user: optional(anyText),
  healthCheck: optional(healthCheck),
  check: optional(check),
  linuxInfo: optional(linuxInfo),
  tty: optional(bool),
  volumeMounts: or(list(volumeMount), []),
  artifacts: or(list(app.artifact), []),
  labels: or(labels, {}),
  lifecycle: optional(lifecycle),
})

/** The first kind that fits counts, so that a volume with an invalid `persistent` is an ephemeral one. */
const anyVolume = either(
  object({ name: some, persistent }),
  object({ name: some, secret: some }),
  object({ name, host: anyText }),
  object({ name }),
)

const volume = converted(anyVolume, (members) => ({ host: null, secret: null, persistent: null, ...members }))

const DEFAULT_SCHEDULING = {
  backoff: { backoff: 1, backoffFactor: 1.15, maxLaunchDelay: 300 },
  upgrade: null,
  placement: { constraints: [], acceptedResourceRoles: [] },
  killSelection: 'YOUNGEST_FIRST',
  unreachableStrategy: null,
} as const

const backoff = object({
  backoff: or(amount, DEFAULT_SCHEDULING.backoff.backoff),
  backoffFactor: or(amount, DEFAULT_SCHEDULING.backoff.backoffFactor),
  maxLaunchDelay: or(amount, DEFAULT_SCHEDULING.backoff.maxLaunchDelay),
})

const upgrade = object({
  minimumHealthCapacity: or(fraction, 1),
  maximumOverCapacity: or(fraction, 1),
})

const constraint = object({
  fieldName: anyText,
  operator: word('UNIQUE', 'CLUSTER', 'GROUP_BY', 'LIKE', 'UNLIKE', 'MAX_PER', 'IS'),
  value: optional(anyText),
})

const placement = object({
  constraints: or(set(constraint), []),
  acceptedResourceRoles: or(set(anyText), []),
})

const scheduling = object({
  backoff: or(backoff, DEFAULT_SCHEDULING.backoff),
  /** Null, like `unreachableStrategy`, until the default is set, which depends on the volumes. */
  upgrade: optional(upgrade),
  placement: or(placement, DEFAULT_SCHEDULING.placement),
  killSelection: or(word('YOUNGEST_FIRST', 'OLDEST_FIRST'), DEFAULT_SCHEDULING.killSelection),
  unreachableStrategy: optional(app.unreachableStrategy),
})

const fixedScaling = object({ instances: or(count, 1) })

/** `kind` tells the kinds of scaling apart, although there is only one. Source: ObjectVisitor.scala. */
const scaling: Reader<number> = (value, at, findings) => {
  const instances = fixedScaling(value, at, findings)?.instances
  return isObject(value) && value['kind'] === 'fixed' ? instances : failed(findings, at, 'expected one of (fixed)')
}

const members = object({
  id: text({ min: 1, pattern: isPathText }),
  labels: or(labels, {}),
  user: optional(anyText),
  environment: or(record(app.envValue), {}),
  containers: notEmpty(list(container)),
  secrets: or(record(app.secret), {}),
  volumes: or(list(volume), []),
  /** Empty by default; the containers then use the host's network. */
  networks: or(list(network), []),
  scheduling: or(scheduling, DEFAULT_SCHEDULING),
  executorResources: or(app.executorResources, DEFAULT_EXECUTOR_RESOURCES),
  role: optional(some),
  linuxInfo: optional(linuxInfo),
  legacySharedCgroups: optional(bool),
  version: optional(app.time),
  scaling: or(scaling, 1),
})

const podDocument = converted(members, ({ version: _version, scaling: instances, ...pod }) => ({
  pod: { ...pod, legacySharedCgroups: pod.legacySharedCgroups || null },
  instances,
}))

export const readPod = (json: Json) => app.readWith(podDocument, json)

/** A pod without its number of instances, so that two pods are equal if only their scale differs. */
export type Pod = Readonly<Read<typeof podDocument>['pod']>
export type PodContainer = Read<typeof container>
export type PodResources = Read<typeof resources>
export type PodCheck = Read<typeof check>
export type PodConstraint = Read<typeof constraint>

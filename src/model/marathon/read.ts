/**
 * The schema of Marathon's app and group definitions: the type, range and default of each field. It is written with the
 * parser combinators of `reader.ts`. Source: app.raml and the files it includes; docs/reference/marathon.md#app-fields,
 * #health.
 */
import { isValidExecutor, matchesPathSchema } from './ids.ts'
import { container, ipAddress, labels, portName, network, port, portDefinition } from './readContainer.ts'
import {
  amount,
  anyText,
  bool,
  count,
  double,
  fraction,
  int,
  lacksQuotes,
  long,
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
  strictObject,
} from './reader.ts'
import type { AppUpdate, RawApp } from './shape.ts'

const scheme = enumValue('HTTP', 'HTTPS')

/** Default delay before the first health check by Mesos. */
export const DEFAULT_DELAY_SECONDS = 15

export const healthCheck = object({
  protocol: withDefault(enumValue('HTTP', 'HTTPS', 'TCP', 'COMMAND', 'MESOS_TCP', 'MESOS_HTTP', 'MESOS_HTTPS'), 'HTTP'),
  path: optional(anyText),
  port: optional(port),
  portIndex: optional(port),
  command: optional(strictObject({ value: anyText })),
  gracePeriodSeconds: withDefault(count, 300),
  intervalSeconds: withDefault(count, 60),
  timeoutSeconds: withDefault(int({}), 20),
  maxConsecutiveFailures: withDefault(count, 3),
  ignoreHttp1xx: withDefault(bool, false),
  delaySeconds: withDefault(count, DEFAULT_DELAY_SECONDS),
  ipProtocol: withDefault(enumValue('IPv4', 'IPv6'), 'IPv4'),
})

export const readinessCheck = object({
  name: withDefault(nonEmptyText, 'readinessCheck'),
  protocol: withDefault(scheme, 'HTTP'),
  path: withDefault(path, '/'),
  portName: withDefault(portName, 'http-api'),
  intervalSeconds: withDefault(count, 30),
  timeoutSeconds: withDefault(int({ min: 1 }), 10),
  httpStatusCodesForReady: withDefault(notEmpty(set(int({}))), [200]),
  preserveLastResponse: withDefault(bool, false),
})

export const command = either(object({ shell: nonEmptyText }), object({ argv: notEmpty(list(anyText)) }))

/** A check whose result Marathon only reports. */
const check = object({
  http: optional(
    object({
      portIndex: optional(port),
      path: optional(path),
      scheme: withDefault(scheme, 'HTTP'),
    }),
  ),
  tcp: optional(object({ portIndex: optional(port) })),
  exec: optional(strictObject({ command })),
  intervalSeconds: withDefault(count, 60),
  timeoutSeconds: withDefault(count, 20),
  delaySeconds: withDefault(count, 15),
})

export const artifact = object({
  uri: path,
  extract: withDefault(bool, true),
  executable: withDefault(bool, false),
  cache: withDefault(bool, false),
  destPath: optional(path),
})

/** Fractions of `instances`. */
export const upgradeStrategy = object({
  maximumOverCapacity: fraction,
  minimumHealthCapacity: fraction,
})

const seconds = long({ min: 0 })
const unreachableTimes = object({
  inactiveAfterSeconds: withDefault(seconds, 0),
  expungeAfterSeconds: withDefault(seconds, 0),
})

/** Any text means disabled: Marathon's parser does not check the text itself. */
export const unreachableStrategy: Reader<'disabled' | Read<typeof unreachableTimes>> = (value, at, errors) =>
  typeof value === 'string' ? 'disabled' : unreachableTimes(value, at, errors)

const resourceLimit = either(anyText, double({}))
export const resourceLimits = object({
  cpus: optional(resourceLimit),
  mem: optional(resourceLimit),
})

/** The defaults are also the minimums. Source: resources.raml. */
export const executorResources = object({
  cpus: withDefault(double({ min: 0.1 }), 0.1),
  mem: withDefault(double({ min: 32 }), 32),
  disk: withDefault(double({ min: 10 }), 10),
})

const textOrSecret = either(anyText, strictObject({ secret: anyText }))

/** Marathon's error names only the second form, an object. */
export const envValue: typeof textOrSecret = (value, at, errors) => {
  if (lacksQuotes(value)) errors.allow(at, { isString: true })
  return textOrSecret(value, at, errors)
}

export const secret = object({ source: nonEmptyText })

const ISO_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d{1,9})?)?(Z|[+-]\d\d:?\d\d)$/

export function isTimeText(value: string): boolean {
  return ISO_TIME.test(value) && !Number.isNaN(Date.parse(value))
}

export const time: Reader<string> = (value, at, errors) =>
  typeof value === 'string' && isTimeText(value) ? value : reportError(errors, at, 'error.expected.date.isoformat')

const pathId = text({ min: 1, pattern: matchesPathSchema })

/** Turns on the validation rules for resident apps, and is then dropped. */
const residency = object({
  relaunchEscalationTimeoutSeconds: optional(seconds),
  taskLostBehavior: optional(enumValue('WAIT_FOREVER', 'RELAUNCH_AFTER_TIMEOUT')),
})

const APP_FIELDS = {
  residency: optional(residency),
  cmd: optional(nonEmptyText),
  args: optional(list(anyText)),
  cpus: optional(double({ min: 0.001 })),
  /** In MiB, like `disk`. */
  mem: optional(amount),
  disk: optional(amount),
  gpus: optional(count),
  resourceLimits: optional(resourceLimits),
  executorResources: optional(executorResources),
  instances: optional(count),
  constraints: optional(set(list(anyText))),
  ports: optional(list(port)),
  portDefinitions: optional(list(portDefinition)),
  requirePorts: optional(bool),
  networks: optional(list(network)),
  ipAddress: optional(ipAddress),
  container: optional(container),
  healthChecks: optional(set(healthCheck)),
  check: optional(check),
  readinessChecks: optional(list(readinessCheck)),
  backoffSeconds: optional(count),
  backoffFactor: optional(double({ min: 1 })),
  maxLaunchDelaySeconds: optional(count),
  /** Null for Mesos' default (3 s). */
  taskKillGracePeriodSeconds: optional(count),
  upgradeStrategy: optional(upgradeStrategy),
  unreachableStrategy: optional(unreachableStrategy),
  killSelection: optional(enumValue('YOUNGEST_FIRST', 'OLDEST_FIRST')),
  role: optional(anyText),
  acceptedResourceRoles: optional(set(anyText)),
  labels: optional(labels),
  env: optional(record(envValue)),
  dependencies: optional(set(anyText)),
  user: optional(anyText),
  fetch: optional(list(artifact)),
  uris: optional(list(anyText)),
  executor: optional(text({ pattern: isValidExecutor })),
  secrets: optional(record(secret)),
  tty: optional(bool),
  /** Requests an older version; used only by updates. */
  version: optional(time),
}

/** Parses a partial document, in which every field may be absent. */
export const appUpdateDocument = object({ id: optional(pathId), ...APP_FIELDS })

/** Parses a complete document: `id` is required, and absent fields get their defaults. */
export const appDocument: Reader<RawApp> = converted(object({ id: pathId, ...APP_FIELDS }), (app) =>
  withDefaults(app, app.id),
)

/** An absent field keeps the group's current value, or is empty for a new group. Source: group.raml, GroupUpdate. */
export interface GroupUpdate {
  readonly id: string | null
  readonly apps: readonly RawApp[] | null
  readonly groups: readonly GroupUpdate[] | null
  readonly dependencies: readonly string[] | null
  readonly scaleBy: number | null
  readonly version: string | null
  readonly enforceRole: boolean | null
}

export const groupDocument: Reader<GroupUpdate> = object({
  id: optional(pathId),
  apps: optional(list(appDocument)),
  groups: optional(list((value, at, errors) => groupDocument(value, at, errors))),
  dependencies: optional(set(anyText)),
  scaleBy: optional(amount),
  version: optional(time),
  enforceRole: optional(bool),
})

/** Fills in the defaults of app.raml; 300 s of launch delay is the default of Marathon's flag. */
export function withDefaults(update: AppUpdate, id: string) {
  return {
    ...update,
    id,
    args: update.args ?? [],
    cpus: update.cpus ?? 1,
    mem: update.mem ?? 128,
    disk: update.disk ?? 0,
    gpus: update.gpus ?? 0,
    instances: update.instances ?? 1,
    constraints: update.constraints ?? [],
    requirePorts: update.requirePorts ?? false,
    networks: update.networks ?? [],
    healthChecks: update.healthChecks ?? [],
    readinessChecks: update.readinessChecks ?? [],
    backoffSeconds: update.backoffSeconds ?? 1,
    backoffFactor: update.backoffFactor ?? 1.15,
    maxLaunchDelaySeconds: update.maxLaunchDelaySeconds ?? 300,
    killSelection: update.killSelection ?? 'YOUNGEST_FIRST',
    labels: update.labels ?? {},
    env: update.env ?? {},
    dependencies: update.dependencies ?? [],
    fetch: update.fetch ?? [],
    executor: update.executor ?? '',
    secrets: update.secrets ?? {},
  } as const
}

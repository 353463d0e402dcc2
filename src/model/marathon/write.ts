/**
 * Builds an app's JSON as Marathon's REST API returns it. Source: AppConversion.scala, ContainerConversion.scala,
 * HealthCheckConversion.scala; docs/reference/marathon.md#appinfo.
 */
import type { Fields } from '#base/json.ts'
import { type SimTime, formatIso } from '#base/units.ts'
import { withoutNulls } from '../scheduler/reader.ts'
import type { JsonObject } from './jsonText.ts'
import { isHostMode } from './migrate.ts'
import type { App, Container, HealthCheck, PortDefinition, PortMapping, Volume } from './shape.ts'

/** Marathon omits fields without a value, at any depth. */
const omitNulls = (value: Fields) => withoutNulls(value) as JsonObject // -- an app holds only JSON values

function nullIfEmpty<T extends object>(value: T): T | null {
  return Object.keys(value).length === 0 ? null : value
}

export interface VersionInfo {
  readonly version: SimTime
  /** Absent in the answer to a POST. */
  readonly lastScalingAt?: SimTime
  readonly lastConfigChangeAt?: SimTime
}

/** The app with its members in Marathon's order, without those that Marathon omits if empty. */
export function appJson(app: App, info?: VersionInfo): JsonObject {
  const usesHostNetwork = isHostMode(app.networks)
  return omitNulls({
    id: app.id,
    acceptedResourceRoles: app.acceptedResourceRoles,
    args: nullIfEmpty(app.args),
    backoffFactor: app.backoffFactor,
    backoffSeconds: app.backoffSeconds,
    check: app.check,
    cmd: app.cmd,
    constraints: nullIfEmpty(app.constraints),
    container: app.container && writeContainer(app.container, usesHostNetwork),
    cpus: app.cpus,
    dependencies: nullIfEmpty(app.dependencies),
    disk: app.disk,
    env: nullIfEmpty(app.env),
    executor: app.executor,
    executorResources: app.executorResources,
    fetch: nullIfEmpty(app.fetch),
    gpus: app.gpus,
    healthChecks: nullIfEmpty(app.healthChecks.map(writeHealthCheck)),
    instances: app.instances,
    labels: app.labels,
    maxLaunchDelaySeconds: app.maxLaunchDelaySeconds,
    mem: app.mem,
    networks: app.networks.map(({ name, mode, labels }) => ({ name, mode, labels: nullIfEmpty(labels) })),
    portDefinitions: usesHostNetwork ? app.portDefinitions.map(writePortDefinition) : null,
    readinessChecks: nullIfEmpty(app.readinessChecks),
    requirePorts: app.requirePorts,
    resourceLimits: app.resourceLimits,
    role: app.role,
    secrets: nullIfEmpty(app.secrets),
    taskKillGracePeriodSeconds: app.taskKillGracePeriodSeconds,
    tty: app.tty,
    upgradeStrategy: app.upgradeStrategy,
    user: app.user,
    ...(info && writeVersion(info)),
    killSelection: app.killSelection,
    unreachableStrategy: app.unreachableStrategy,
  } satisfies Record<Exclude<keyof App, 'pod'>, unknown>)
}

/** The answer to `POST /v2/apps`. */
export function createdApp(app: App, version: SimTime, deployment: string): JsonObject {
  const counts = { tasksStaged: 0, tasksRunning: 0, tasksHealthy: 0, tasksUnhealthy: 0 }
  return { ...appJson(app, { version }), ...counts, deployments: [{ id: deployment }] }
}

function writeVersion({ version, lastScalingAt, lastConfigChangeAt }: VersionInfo): Fields {
  const hasBothTimes = lastScalingAt !== undefined && lastConfigChangeAt !== undefined
  return {
    version: formatIso(version),
    versionInfo: hasBothTimes
      ? { lastScalingAt: formatIso(lastScalingAt), lastConfigChangeAt: formatIso(lastConfigChangeAt) }
      : null,
  }
}

function writePortMapping(mapping: PortMapping): Fields {
  const { containerPort, hostPort, labels, name, protocol, servicePort, networkNames } = mapping
  return { containerPort, hostPort, labels, name, protocol, servicePort, networkNames: nullIfEmpty(networkNames) }
}

function writeContainer({ type, docker, portMappings, volumes, linuxInfo }: Container, isHostNetwork: boolean): Fields {
  const mappings = isHostNetwork ? null : (portMappings ?? []).map(writePortMapping)
  return { type, docker, volumes: volumes.map(writeVolume), portMappings: mappings, linuxInfo }
}

function writePortDefinition({ port, name, protocol, labels }: PortDefinition): Fields {
  return { port, labels: nullIfEmpty(labels), name, protocol }
}

function writeVolume(volume: Volume): Fields {
  const { kind, ...rest } = volume
  if (kind !== 'external') return rest
  return { ...rest, external: { ...volume.external, options: nullIfEmpty(volume.external.options) } }
}

export function writeHealthCheck(check: HealthCheck): JsonObject {
  const isHttp = check.protocol === 'HTTP' || check.protocol === 'HTTPS'
  return omitNulls({
    command: check.command,
    gracePeriodSeconds: check.gracePeriodSeconds,
    ignoreHttp1xx: isHttp ? check.ignoreHttp1xx : null,
    intervalSeconds: check.intervalSeconds,
    maxConsecutiveFailures: check.maxConsecutiveFailures,
    path: check.path,
    port: check.port,
    portIndex: check.portIndex,
    protocol: check.protocol,
    ipProtocol: check.ipProtocol,
    timeoutSeconds: check.timeoutSeconds,
    delaySeconds: check.delaySeconds,
  })
}

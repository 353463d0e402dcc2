/**
 * Turns a validated app into the form that Marathon stores: sets the last defaults and assigns service ports. Source:
 * AppNormalization.scala, forPostValidation; AppConversion.scala; AssignDynamicServiceLogic.scala.
 */
import type { ClusterView } from './answer.ts'
import { conversionFailure } from './errors.ts'
import {
  type CanonicalApp,
  DEFAULT_MAPPINGS,
  EMPTY_MESOS_CONTAINER,
  hasVolumes,
  isHostMode,
  isMesosLevel,
} from './migrate.ts'
import { DEFAULT_DELAY_SECONDS } from './read.ts'
import type { Settings } from './rulesFeatures.ts'
import type { App, Container, HealthCheck, Network, UpgradeStrategy } from './shape.ts'

export function normalise(app: CanonicalApp, settings: Settings): App {
  app.healthChecks.forEach(rejectUnconvertibleCheck)
  // A lower-case operator passes Marathon's validation, but fails here. Source: ConstraintConversion.scala.
  const lowerCaseConstraint = app.constraints.find(([, operator = '']) => operator !== operator.toUpperCase())
  if (lowerCaseConstraint) throw conversionFailure(`illegal constraint specification ${lowerCaseConstraint.join(',')}`)
  const networks = withNetworkDefaults(app.networks, settings)
  const usesHostNetwork = isHostMode(networks)
  const isResident = hasVolumes(app, 'persistent')
  const { residency: _residency, ...stored } = app
  return {
    ...stored,
    networks,
    container: completeContainer(app.container, networks),
    portDefinitions: usesHostNetwork ? (app.portDefinitions ?? []) : [],
    requirePorts: usesHostNetwork && app.requirePorts,
    healthChecks: app.healthChecks.map(dropUnusedCheckFields),
    upgradeStrategy:
      app.upgradeStrategy ?? defaultUpgrade(isResident || hasVolumes(app, 'external') || hasVolumes(app, 'csi')),
    unreachableStrategy: app.unreachableStrategy ?? defaultUnreachableStrategy(isResident),
  }
}

export function defaultUnreachableStrategy(isResident: boolean): App['unreachableStrategy'] {
  return isResident ? 'disabled' : { inactiveAfterSeconds: 0, expungeAfterSeconds: 0 }
}

export function defaultUpgrade(hasVolume: boolean): UpgradeStrategy {
  return hasVolume
    ? { maximumOverCapacity: 0, minimumHealthCapacity: 0.5 }
    : { maximumOverCapacity: 1, minimumHealthCapacity: 1 }
}

function withNetworkDefaults(networks: readonly Network[], settings: Settings): readonly Network[] {
  if (networks.length === 0) return [{ mode: 'host', name: null, labels: {} }]
  return networks.map((network) =>
    network.mode === 'container' && network.name === null ? { ...network, name: settings.defaultNetworkName } : network,
  )
}

/** Adds the implicit container outside host mode; in bridge mode every port is mapped to the host. */
function completeContainer(container: Container | null, networks: readonly Network[]): Container | null {
  if (isHostMode(networks)) return container
  const { portMappings, ...rest } = container ?? { ...EMPTY_MESOS_CONTAINER, portMappings: DEFAULT_MAPPINGS }
  const bridged = networks.some(({ mode }) => mode === 'container/bridge')
  const mappings = (portMappings ?? []).map((port) => (bridged ? { ...port, hostPort: port.hostPort ?? 0 } : port))
  return { ...rest, portMappings: mappings }
}

/** Marathon has one class per kind of check, without the others' fields. Source: HealthCheckConversion.scala. */
function dropUnusedCheckFields(check: HealthCheck): HealthCheck {
  const { protocol } = check
  return {
    ...check,
    path: protocol.includes('HTTP') ? check.path : null,
    portIndex: protocol === 'COMMAND' ? null : check.portIndex,
    ignoreHttp1xx: (protocol === 'HTTP' || protocol === 'HTTPS') && check.ignoreHttp1xx,
    delaySeconds: isMesosLevel(check) ? check.delaySeconds : DEFAULT_DELAY_SECONDS,
  }
}

/**
 * Rejects a health check that passes Marathon's validation, but not this conversion (status 500): only the COMMAND
 * protocol may have a command, and it must have one. Source: HealthCheckConversion.scala.
 */
function rejectUnconvertibleCheck(check: HealthCheck): void {
  const { protocol, command, path, port } = check
  if (command && (path !== null || port !== null))
    throw conversionFailure(`Invalid combination of HealthCheck parameters in ${scalaText(check)}`)
  if (command && protocol !== 'COMMAND') throw conversionFailure(`illegal protocol ${protocol} specified with command`)
  if (!command && protocol === 'COMMAND')
    throw conversionFailure('illegal protocol COMMAND for non-command health check')
}

/** Formats a health check like Scala's `toString` of Marathon's object. */
function scalaText(check: HealthCheck): string {
  const scalaOption = (value: unknown): string => (value === null ? 'None' : `Some(${String(value)})`)
  const members = [
    scalaOption(check.command && `AppCommandCheck(${check.command.value})`),
    check.gracePeriodSeconds,
    scalaOption(check.ignoreHttp1xx ? true : null),
    check.intervalSeconds,
    check.maxConsecutiveFailures,
    scalaOption(check.path),
    scalaOption(check.port),
    scalaOption(check.portIndex),
    check.protocol,
    check.ipProtocol,
    check.timeoutSeconds,
    check.delaySeconds,
  ]
  return `AppHealthCheck(${members.join(',')})`
}

/** Defaults of the flags `local_port_min` and `local_port_max`; both ends included. */
export const SERVICE_PORTS = { low: 10_000, high: 20_000 } as const

/** Service ports, one per port mapping, or per port definition in host mode. */
export function servicePorts(app: App): readonly number[] {
  if (isHostMode(app.networks)) return app.portDefinitions.map(({ port }) => port)
  return (app.container?.portMappings ?? []).map(({ servicePort }) => servicePort)
}

/** Replaces each service port 0 by one of the old app's ports, else by the lowest port that no app uses. */
export function assignServicePorts(app: App, old: App | null, cluster: ClusterView): App {
  const requested = servicePorts(app)
  if (!requested.includes(0)) return withServicePorts(app, requested)
  const { low, high } = cluster.servicePorts ?? SERVICE_PORTS
  const oldPorts = old ? servicePorts(old) : []
  const reusable = oldPorts.filter((port) => port >= low && port <= high && !requested.includes(port))
  // 1 at the index of each used port. With thousands of apps, a Set per request would dominate the simulation's time.
  const used = new Uint8Array(high + 1)
  const portOwners = [...cluster.apps, app, ...(old ? [old] : [])]
  for (const owner of portOwners) for (const port of servicePorts(owner)) used[port] = 1
  const allocatePort = (): number => {
    const port = reusable.shift() ?? used.indexOf(0, low)
    if (port < 0) throw conversionFailure(`All ports in the range [${low}-${high}] are already in use`)
    used[port] = 1
    return port
  }
  const assigned = requested.map((port) => (port === 0 ? allocatePort() : port))
  return withServicePorts(app, assigned)
}

function withServicePorts(app: App, ports: readonly number[]): App {
  const { networks, portDefinitions, container } = app
  const portAt = (index: number) => ports[index] as number // There is one for each declared port.
  if (isHostMode(networks))
    return { ...app, portDefinitions: portDefinitions.map((definition, i) => ({ ...definition, port: portAt(i) })) }
  const portMappings = (container?.portMappings ?? []).map((mapping, i) => ({ ...mapping, servicePort: portAt(i) }))
  return { ...app, container: container && { ...container, portMappings } }
}

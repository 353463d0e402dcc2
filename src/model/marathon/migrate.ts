/**
 * Converts the deprecated fields of a Marathon app (`ports`, `uris`, `ipAddress`, …) to their current (canonical) form,
 * before validation. Source: AppNormalization.scala, forDeprecated, forPreValidation.
 */
import { conversionFailure } from './errors.ts'
import { canonicalPath } from './ids.ts'
import type {
  App,
  Artifact,
  Container,
  HealthCheck,
  Network,
  PortDefinition,
  PortMapping,
  RawApp,
  RawContainer,
  Volume,
} from './shape.ts'

/** An app without deprecated fields, not yet validated. */
export interface CanonicalApp extends Omit<RawApp, 'container' | 'ports' | 'ipAddress' | 'uris' | 'role' | 'version'> {
  readonly role: string
  readonly container: Container | null
}

const DEFAULT_MAPPING: PortMapping = {
  containerPort: 0,
  hostPort: null,
  servicePort: 0,
  name: 'default',
  protocol: 'tcp',
  labels: {},
  networkNames: [],
}
export const DEFAULT_MAPPINGS: readonly PortMapping[] = [DEFAULT_MAPPING]
const DEFAULT_DEFINITIONS: readonly PortDefinition[] = [{ port: 0, name: 'default', protocol: 'tcp', labels: {} }]

export function isHostMode(networks: readonly Network[]): boolean {
  return networks.every((network) => network.mode === 'host')
}

/** Whether the executor performs the check on the agent; Marathon performs all others over the network. */
export function isMesosLevel({ protocol }: HealthCheck): boolean {
  return protocol === 'COMMAND' || protocol.startsWith('MESOS_')
}

export function hasVolumes(app: Pick<CanonicalApp, 'container'>, kind: Volume['kind']): boolean {
  return app.container?.volumes.some((volume) => volume.kind === kind) ?? false
}

export function isSingleInstance({ labels }: Pick<App, 'labels'>): boolean {
  return labels['MARATHON_SINGLE_INSTANCE_APP'] === 'true'
}

/** Name of the network in the old `ipAddress` that stands for the bridge: the default of `mesos_bridge_name`. */
const MESOS_BRIDGE = 'mesos-bridge'

export function migrate(app: RawApp, defaultRole: string): CanonicalApp {
  const { ports, ipAddress: _ip, uris: _uris, version: _version, ...rest } = app
  const networks = migrateNetworks(app)
  const givenPorts =
    app.portDefinitions ?? ports?.map((port) => ({ port, name: null, protocol: 'tcp' as const, labels: {} })) ?? null
  const container = migrateContainer(app, networks, givenPorts)
  // A health check that names no port uses the first one, if the app declares any.
  const hasPorts = (app.portDefinitions?.length ?? 0) > 0 || (container?.portMappings ?? null) !== null
  return {
    ...rest,
    id: canonicalPath(app.id),
    dependencies: [...new Set(app.dependencies.map((path) => canonicalPath(path)))],
    role: app.role ?? defaultRole,
    fetch: migrateFetch(app),
    networks,
    container,
    portDefinitions: isHostMode(networks) ? (givenPorts ?? DEFAULT_DEFINITIONS) : null,
    healthChecks: hasPorts ? app.healthChecks.map(withDefaultPortIndex) : app.healthChecks,
  }
}

/** Whether the check probes a port, but does not say which. */
export function lacksPort({ protocol, port, portIndex }: HealthCheck): boolean {
  return protocol !== 'COMMAND' && port === null && portIndex === null
}

/**
 * Whether a check's `port` is on the wrong side of the port mappings. Marathon connects to the agent. Mesos connects
 * inside the container, which may listen on undeclared ports, so only a mapping's host port is known to be wrong.
 * Source: HealthCheck.scala, effectivePort; docker/executor.cpp, launchHealthCheck.
 */
export function isPortUnmapped(app: App, check: HealthCheck, hostPorts: readonly (number | null)[]): boolean {
  const { port } = check
  if (port === null) return false
  if (!isMesosLevel(check))
    return !hostPorts.includes(port) && app.networks.some(({ mode }) => mode === 'container/bridge')
  const mappings = app.container?.portMappings ?? []
  // The container port 0 stands for the host port.
  const isContainerPort = mappings.some(({ containerPort, hostPort }) => (containerPort || hostPort) === port)
  return !isContainerPort && mappings.some(({ hostPort }) => hostPort === port && port > 0)
}

export function withDefaultPortIndex(check: HealthCheck): HealthCheck {
  return lacksPort(check) ? { ...check, portIndex: 0 } : check
}

export const ARCHIVE_SUFFIXES = ['.tgz', '.tar.gz', '.tbz2', '.tar.bz2', '.txz', '.tar.xz', '.zip']

/** Converts `uris` to fetched artifacts; archives are unpacked. Source: FetchUri.scala. */
function migrateFetch(app: RawApp): readonly Artifact[] {
  if (app.uris === null || app.uris.length === 0) return app.fetch
  return app.uris.map((uri) => ({
    uri,
    extract: ARCHIVE_SUFFIXES.some((ending) => uri.endsWith(ending)),
    executable: false,
    cache: false,
    destPath: null,
  }))
}

function migrateNetworks(app: RawApp): readonly Network[] {
  const dockerMode = app.container?.docker?.network ?? null
  const ip = app.ipAddress
  if (dockerMode === null && ip === null) return app.networks
  if (dockerMode === 'NONE') throw conversionFailure('unsupported docker network type NONE')
  if (dockerMode === 'HOST') return [{ mode: 'host', name: null, labels: {} }]
  const { networkName: name = null, labels = {} } = ip ?? {}
  const isBridge = dockerMode === 'BRIDGE' || (dockerMode === null && name === MESOS_BRIDGE)
  return [isBridge ? { mode: 'container/bridge', name: null, labels } : { mode: 'container', name, labels }]
}

function migrateContainer(
  app: RawApp,
  networks: readonly Network[],
  definitions: readonly PortDefinition[] | null,
): Container | null {
  const container = canonicalContainer(app)
  if (container === null) return null
  if (isHostMode(networks)) return { ...container, portMappings: null }
  return { ...container, portMappings: padPorts(container.portMappings ?? DEFAULT_MAPPINGS, definitions?.length ?? 0) }
}

/** The container without deprecated fields. Its port mappings get no defaults yet. */
export function canonicalContainer(app: RawApp): Container | null {
  const raw = app.container ?? (app.ipAddress === null ? null : EMPTY_MESOS_CONTAINER)
  if (raw === null) return null
  const portMappings = mappingsOf(raw, app)
  if (raw.docker === null) return { ...raw, portMappings }
  const { credential: _credential, network: _network, portMappings: _mappings, ...docker } = raw.docker
  return { ...raw, docker, portMappings }
}

export const EMPTY_MESOS_CONTAINER: RawContainer = {
  type: 'MESOS',
  docker: null,
  portMappings: null,
  volumes: [],
  linuxInfo: null,
}

function mappingsOf(raw: RawContainer, app: RawApp): readonly PortMapping[] | null {
  const dockerMappings = raw.docker?.portMappings ?? null
  if (dockerMappings !== null && dockerMappings.length > 0 && raw.portMappings !== null)
    throw conversionFailure('cannot specify both portMappings and docker.portMappings')
  const mappings = raw.portMappings ?? dockerMappings
  const discovered = app.ipAddress?.discovery?.ports ?? []
  if (discovered.length === 0) return mappings
  if (raw.type !== 'MESOS')
    throw conversionFailure(`ipAddress.discovery.ports do not apply for container type ${raw.type}`)
  if (mappings !== null)
    throw conversionFailure('container.portMappings and ipAddress.discovery.ports must not both be set')
  return discovered.map(({ number, name, protocol, labels }) => ({
    ...DEFAULT_MAPPING,
    containerPort: number,
    name,
    protocol,
    labels,
  }))
}

/**
 * Appends default mappings up to `count`: outside host mode the content of port definitions is ignored, but their
 * number still counts.
 */
function padPorts(mappings: readonly PortMapping[], count: number): readonly PortMapping[] {
  const missing = Math.max(0, count - mappings.length)
  return [...mappings, ...Array.from({ length: missing }, () => ({ ...DEFAULT_MAPPING, name: null }))]
}

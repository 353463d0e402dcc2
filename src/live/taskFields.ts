/**
 * Builds the JSON fields that Mesos copies from a TaskInfo to its Task: labels, discovery, container,
 * health check. Simulated messages carry only some of them, so we complete them from the app. Source:
 * protobuf_utils.cpp, createTask; TaskBuilder.scala; PortDiscovery.scala; HealthCheck.scala, toMesos.
 */
import { asObject, asObjects, asText, type Fields } from '#base/json.ts'
import { isHostMode } from '#model/marathon/migrate.ts'
import type { App, PortMapping } from '#model/marathon/shape.ts'
import type { ContainerInfo, HealthCheckInfo, TaskInfo } from '#model/messages/objects.ts'
import { omitUndefined } from '#model/scheduler/reader.ts'
import { bindPorts, MESOS_BRIDGE, portMappingInfos } from '#sim/components/marathon/networks.ts'
import { mesosCheck } from '#sim/components/marathon/taskInfo.ts'

type Labels = Readonly<Record<string, string>>

function labelsJson(labels: Labels = {}): object | undefined {
  const pairs = Object.entries(labels).map(([key, value]) => ({ key, value }))
  return pairs.length === 0 ? undefined : { labels: pairs }
}

function containerJson({ type, image, forcePullImage = false }: ContainerInfo): Fields {
  if (image === undefined) return { type }
  if (type === 'DOCKER') return { type, docker: { image, network: 'HOST', force_pull_image: forcePullImage } }
  return { type, mesos: { image: { type: 'DOCKER', docker: { name: image }, cached: !forcePullImage } } }
}

function healthCheckJson(check: HealthCheckInfo): Fields {
  return {
    type: check.type,
    delay_seconds: check.delaySeconds,
    interval_seconds: check.intervalSeconds,
    timeout_seconds: check.timeoutSeconds,
    consecutive_failures: check.consecutiveFailures,
    grace_period_seconds: check.gracePeriodSeconds,
  }
}

/** Fields of a task of any simulated framework. */
export function simulatedTaskFields(info: TaskInfo): Fields {
  const { labels, discovery, container, healthCheck, killPolicy, command } = info
  const ports = discovery?.ports.map((number) => ({ number, protocol: 'tcp' }))
  return omitUndefined({
    user: command?.user,
    labels: labelsJson(labels),
    discovery: discovery && { visibility: 'FRAMEWORK', name: discovery.name, ports: { ports } },
    container: container && containerJson(container),
    health_check: healthCheck && healthCheckJson(healthCheck),
    kill_policy: killPolicy && { grace_period: { nanoseconds: killPolicy.gracePeriod } },
  })
}

/** Fields of a task as an external scheduler has submitted them. */
export function externalTaskFields(info: Fields): Fields {
  const names = ['labels', 'discovery', 'container', 'health_check', 'kill_policy']
  const fields = Object.fromEntries(names.map((name) => [name, asObject(info[name])]))
  return omitUndefined({ user: asText(asObject(info['command'])?.['user']), ...fields })
}

/** A container's network: `{ name }`, or `{}` for an unnamed one such as Docker's bridge. Null in host mode. */
export function networkOf(fields: Fields): { readonly name?: string } | null {
  const container = asObject(fields['container'])
  const [info] = asObjects(container?.['network_infos'])
  if (info) return omitUndefined({ name: asText(info['name']) })
  const mode = asObject(container?.['docker'])?.['network']
  return mode === 'BRIDGE' || mode === 'USER' ? {} : null
}

interface Port extends Pick<PortMapping, 'name' | 'protocol' | 'labels' | 'hostPort' | 'networkNames'> {
  /** Port inside the container; in host mode the same as `hostPort`. */
  readonly containerPort: number
}

/** The app's ports with the host ports that a task was given, in their order. */
function portsOf(app: App, hostPorts: readonly number[]): readonly Port[] {
  if (isHostMode(app.networks))
    return app.portDefinitions.map((port, i) => {
      const hostPort = hostPorts[i] ?? 0
      return { ...port, networkNames: [], hostPort, containerPort: hostPort }
    })
  return bindPorts(app.container?.portMappings ?? [], hostPorts)
}

function networkScopeLabels(app: App, { hostPort, networkNames }: Port): readonly Labels[] {
  if (isHostMode(app.networks)) return [{}]
  if (hostPort !== null) return [{ 'network-scope': 'host' }]
  const names = networkNames.length > 0 ? networkNames : app.networks.flatMap(({ name }) => name ?? [])
  return names.map((name) => ({ 'network-scope': 'container', 'network-name': name }))
}

function discoveryPorts(app: App, ports: readonly Port[]): readonly object[] {
  return ports.flatMap((port) =>
    port.protocol.split(',').flatMap((protocol) =>
      networkScopeLabels(app, port).map((scope) =>
        omitUndefined({
          number: port.hostPort ?? port.containerPort,
          name: port.name ?? undefined,
          protocol,
          labels: labelsJson({ ...port.labels, ...scope }),
        }),
      ),
    ),
  )
}

/** Adds the app's networks to a container: Docker's bridge in the field `docker`, all others as `network_infos`. */
function withNetworks(container: Fields, app: App, ports: readonly Port[]): Fields {
  const port_mappings = portMappingInfos(ports).map(({ hostPort, containerPort, protocol }) => ({
    host_port: hostPort,
    container_port: containerPort,
    protocol,
  }))
  const docker = asObject(container['docker'])
  const isBridge = app.networks.some(({ mode }) => mode === 'container/bridge')
  const infos = app.networks.map(({ name, labels }) =>
    omitUndefined({
      name: name ?? MESOS_BRIDGE,
      labels: labelsJson(labels),
      port_mappings: docker ? undefined : port_mappings,
    }),
  )
  return omitUndefined({
    ...container,
    docker: docker && { ...docker, network: isBridge ? 'BRIDGE' : 'USER', port_mappings },
    network_infos: docker && isBridge ? undefined : infos,
  })
}

/** What the executor checks: the command, or the port and path. */
function checkTarget(app: App, ports: readonly Port[]): Fields {
  const check = mesosCheck(app)
  if (!check) return {}
  if (check.protocol === 'COMMAND') return { command: { shell: true, value: check.command?.value ?? '' } }
  const port = check.port ?? ports[check.portIndex ?? 0]?.containerPort ?? 0
  if (check.protocol === 'MESOS_TCP') return { tcp: { port } }
  const scheme = check.protocol === 'MESOS_HTTP' ? 'http' : 'https'
  return { http: omitUndefined({ scheme, port, path: check.path ?? undefined }) }
}

/** Fields of a Marathon task: those of its launch, completed from its app. */
export function marathonTaskFields(info: TaskInfo, app: App): Fields {
  const fields = simulatedTaskFields(info)
  const ports = portsOf(app, info.discovery?.ports ?? [])
  const container = asObject(fields['container'])
  const healthCheck = asObject(fields['health_check'])
  return omitUndefined({
    ...fields,
    discovery: { ...asObject(fields['discovery']), ports: { ports: discoveryPorts(app, ports) } },
    container: isHostMode(app.networks) ? container : withNetworks(container ?? { type: 'MESOS' }, app, ports),
    health_check: healthCheck && { ...healthCheck, ...checkTarget(app, ports) },
  })
}

/** The networks and port mappings of a launch. Source: ContainerSerializer.scala, toMesos; TaskBuilder.scala. */
import { isHostMode } from '#model/marathon/migrate.ts'
import type { App, PortMapping } from '#model/marathon/shape.ts'
import type { ContainerInfo, PortMappingInfo } from '#model/messages/objects.ts'

type Port = Pick<PortMapping, 'hostPort' | 'containerPort'> & { readonly protocol: string }

/** The default of Marathon's flag `mesos_bridge_name`. */
export const MESOS_BRIDGE = 'mesos-bridge'

/** Each mapping with a host port takes the next of `hostPorts`. A container port of 0 becomes the same port. */
export function bindPorts(mappings: readonly PortMapping[], hostPorts: readonly number[]): readonly PortMapping[] {
  const unassigned = [...hostPorts]
  return mappings.map((port) => {
    const hostPort = port.hostPort === null ? null : (unassigned.shift() ?? 0)
    return { ...port, hostPort, containerPort: port.containerPort === 0 ? (hostPort ?? 0) : port.containerPort }
  })
}

/** One for each protocol of each port that has a host port. */
export function portMappingInfos(ports: readonly Port[]): readonly PortMappingInfo[] {
  return ports.flatMap(({ hostPort, containerPort, protocol: protocols }) =>
    hostPort === null ? [] : protocols.split(',').map((protocol) => ({ hostPort, containerPort, protocol })),
  )
}

/** Docker's own bridge has no name. */
export function networkFields(
  type: ContainerInfo['type'],
  networks: App['networks'],
  ports: readonly Port[],
): Pick<ContainerInfo, 'network' | 'networkInfos' | 'portMappings'> {
  const isDocker = type === 'DOCKER'
  if (isHostMode(networks)) return isDocker ? { network: 'HOST' } : {}
  const portMappings = portMappingInfos(ports)
  if (isDocker && networks.some(({ mode }) => mode === 'container/bridge')) return { network: 'BRIDGE', portMappings }
  const networkInfos = networks.map(({ name }) => ({ name: name ?? MESOS_BRIDGE }))
  return { ...(isDocker && { network: 'USER' }), networkInfos, portMappings }
}

/** With bridge networking, Marathon refuses `portDefinitions`. The form's port fields then edit the port mappings. */
import { asList, asObject, memberAt } from '#base/json.ts'

type App = Readonly<Record<string, unknown>>

/** On the host's network, two instances on one host would bind the same port. So an image gets bridge networking. */
export function containerKeys(image: string, keepsHostNetwork = false): App {
  const container = { type: 'DOCKER', docker: { image } }
  if (keepsHostNetwork) return { container }
  // Only the example's port is known. With 0, the container's port has the host port's number.
  const portMappings = [{ containerPort: /^nginx(?::|$)/.test(image) ? 80 : 0, hostPort: 0 }]
  return { container: { ...container, portMappings }, networks: [{ mode: 'container/bridge' }] }
}

/** The container ports, or null if the app does not use bridge networking. */
export function bridgePortsOf(app: App): readonly unknown[] | null {
  if (!app['container'] || memberAt(app, ['networks', 0, 'mode']) !== 'container/bridge') return null
  return asList(memberAt(app, ['container', 'portMappings'])).map(
    (mapping) => memberAt(mapping, ['containerPort']) ?? 0,
  )
}

export interface EditedPort {
  readonly port: unknown
  /** Its index before the edit, or -1 if it is new. */
  readonly from: number
}

/** `hostPorts`: the same numbers as the container's, any from the offer, or as they are. */
export function withBridgePorts(app: App, ports: readonly EditedPort[], hostPorts: 'same' | 'any' | 'unchanged'): App {
  const container = asObject(app['container'])
  const portMappings = ports.map(({ port: containerPort, from }) => {
    const old = asObject(asList(container?.['portMappings'])[from])
    const hostPort = { same: containerPort, any: 0, unchanged: old?.['hostPort'] ?? 0 }[hostPorts]
    return { ...old, containerPort, hostPort }
  })
  return { ...app, container: { ...container, portMappings } }
}

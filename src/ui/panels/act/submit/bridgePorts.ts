/** With bridge networking, Marathon refuses `portDefinitions`. The form's port fields then edit the port mappings. */
import { asList, asObject, memberAt } from '#base/json.ts'
import { parseNumber, textOf, withValue } from './fieldValues.ts'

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

/** Each mapping keeps its host port, and a new one takes any from the offer. */
export function withBridgePorts(app: App, ports: readonly EditedPort[]): App {
  const container = asObject(app['container'])
  const portMappings = ports.map(({ port: containerPort, from }) => {
    const old = asObject(asList(container?.['portMappings'])[from])
    return { ...old, containerPort, hostPort: old?.['hostPort'] ?? 0 }
  })
  return { ...app, container: { ...container, portMappings } }
}

/** Older definitions have the mappings inside `docker`. */
function mappingsPathOf(app: App): readonly string[] {
  const olderPath = ['container', 'docker', 'portMappings']
  return memberAt(app, olderPath) ? olderPath : ['container', 'portMappings']
}

const mappingsOf = (app: App): readonly unknown[] => asList(memberAt(app, mappingsPathOf(app)))

export const mapsPorts = (app: App): boolean => bridgePortsOf(app) !== null || mappingsOf(app).length > 0

/** The host port of each mapping, as in `31500, 0`. */
export function readHostPorts(app: App): string {
  const ports = mappingsOf(app).map((mapping) => textOf(memberAt(mapping, ['hostPort'])))
  return ports.join(', ').replace(/(?:, )+$/, '')
}

/** Numbers and mappings are paired by position. A further number gets a mapping to the same port in the container. */
export function writeHostPorts(app: App, text: string): App {
  const ports = text.split(',').map(parseNumber)
  const old = mappingsOf(app)
  const kept = old.map((mapping, index) => {
    const { hostPort: _hostPort, ...rest } = asObject(mapping) ?? {}
    return ports[index] === undefined ? rest : { ...rest, hostPort: ports[index] }
  })
  const further = ports.slice(old.length).filter((port) => port !== undefined)
  return withValue(app, mappingsPathOf(app), [...kept, ...further.map((hostPort) => ({ containerPort: 0, hostPort }))])
}

/** Validates the deprecated fields of a Marathon app. Source: AppValidation.scala, validateOldAppAPI. */
import { type ValidationErrors } from './errors.ts'
import type { RawApp, RawContainer } from './shape.ts'

export function checkDeprecated(app: RawApp, errors: ValidationErrors): void {
  checkContainer(app.container, errors)
  const hasDockerDiscovery = app.container?.type === 'DOCKER' && (app.ipAddress?.discovery ?? null) !== null
  errors.require(!hasDockerDiscovery, '/ipAddress', 'ipAddress/discovery is not allowed for Docker containers')
  checkUris(app, errors)
  const dockerMode = app.container?.docker?.network ?? null
  const hasNetworks = app.networks.length > 0
  errors.require(
    dockerMode === null || !hasNetworks,
    '/',
    'must not specify both container.docker.network and networks',
  )
  errors.require(app.ipAddress === null || !hasNetworks, '/', 'must not specify both networks and ipAddress')
  checkPorts(app, errors)
}

function checkContainer(container: RawContainer | null, errors: ValidationErrors): void {
  if (container?.docker === undefined || container.docker === null) return
  const { credential, network, parameters, portMappings } = container.docker
  errors.require(credential === null, '/container/docker/credential', 'must be empty')
  if (container.type === 'DOCKER') return
  errors.require(network === null, '/container/docker/network', 'must be empty')
  errors.require(parameters.length === 0, '/container/docker/parameters', 'must be empty')
  errors.require(portMappings === null, '/container/docker/portMappings', 'must be empty')
}

function checkUris(app: RawApp, errors: ValidationErrors): void {
  if (app.uris === null) return
  app.uris.forEach((uri, index) => errors.require(isUri(uri), `/uris(${index})`, 'URI has invalid syntax.'))
  errors.require(app.uris.length === 0 || app.fetch.length === 0, '/uris', 'may not be set in conjunction with fetch')
}

function checkPorts(app: RawApp, errors: ValidationErrors): void {
  const fixedPorts = (app.ports ?? []).filter((port) => port !== 0) // 0 asks for any free port.
  errors.require(new Set(fixedPorts).size === fixedPorts.length, '/', 'ports must be unique')
  const hasPorts = (app.ports?.length ?? 0) > 0 || (app.portDefinitions?.length ?? 0) > 0
  errors.require(app.ipAddress === null || !hasPorts, '/', 'cannot specify both an IP address and port')
  const both = app.ports !== null && app.portDefinitions !== null
  const equal = both && JSON.stringify(app.portDefinitions?.map(({ port }) => port)) === JSON.stringify(app.ports)
  errors.require(!both || equal, '/', 'cannot specify both ports and port definitions')
}

/**
 * Whether java.net.URI accepts a text: no blanks, control characters, or `"<>\^`{|}`, and `%` only before two
 * hexadecimal digits.
 */
export function isUri(text: string): boolean {
  const hasTwoFragments = text.indexOf('#') !== text.lastIndexOf('#')
  if (/[\s\p{Cc}"<>\\^`{|}]/u.test(text) || /%(?![\dA-Fa-f]{2})/.test(text) || hasTwoFragments) return false
  const scheme = /^([^/?#:]*):/.exec(text)
  if (scheme === null) return true
  return /^[A-Za-z][A-Za-z\d+.-]*$/.test(scheme[1] ?? '') && text.length > scheme[0].length
}

/** Validates containers, ports and networks. Source: AppValidation.scala, NetworkValidation.scala, LinuxInfo.scala. */
import { type ValidationErrors } from './errors.ts'
import type { CanonicalApp } from './migrate.ts'
import { areUnique, requireSecretsFeature, type Settings } from './rulesFeatures.ts'
import { checkVolumes } from './rulesVolumes.ts'
import type { LinuxInfo, Network, PortDefinition, PortMapping } from './shape.ts'

export function checkContainer(app: CanonicalApp, settings: Settings, errors: ValidationErrors): void {
  const { container } = app
  if (container === null) return
  if (container.portMappings !== null) checkMappings(container.portMappings, app.networks, errors)
  checkVolumes(container, app.secrets, settings, errors)
  if (container.type === 'DOCKER') errors.require(container.docker !== null, '/container/docker', 'not defined')
  const pullConfig = container.docker?.pullConfig
  const path = '/container/docker/pullConfig'
  if (pullConfig && container.type === 'DOCKER')
    errors.add(path, 'pullConfig is not supported with Docker containerizer')
  else if (pullConfig) checkPullSecret(Object.hasOwn(app.secrets, pullConfig.secret), path, settings, errors)
  if (container.linuxInfo !== null) checkLinux(container.linuxInfo, '/container/linuxInfo', errors)
}

/**
 * Checks that exactly one of seccomp profile and `unconfined` is set, and that shared memory has no size of its own
 * if it is the parent's.
 */
export function checkLinux({ seccomp, ipcInfo }: LinuxInfo, path: string, errors: ValidationErrors): void {
  if (seccomp !== null) {
    const { profileName, unconfined } = seccomp
    const error =
      profileName === null
        ? 'Seccomp unconfined must be true when Profile is NOT defined'
        : 'Seccomp unconfined can NOT be true when Profile is defined'
    errors.require(unconfined === (profileName === null), `${path}/seccomp`, error)
  }
  const hasForbiddenSize = ipcInfo !== null && ipcInfo.mode === 'SHARE_PARENT' && ipcInfo.shmSize !== null
  errors.require(!hasForbiddenSize, `${path}/ipcInfo`, 'ipcInfo shmSize can NOT be set when mode is SHARE_PARENT')
}

export function checkPullSecret(isKnown: boolean, path: string, settings: Settings, errors: ValidationErrors): void {
  requireSecretsFeature(settings, path, errors)
  errors.require(isKnown, path, 'pullConfig.secret must refer to an existing secret')
}

export const NEEDS_ONE_NETWORK_NAME =
  'networkNames must be a single item list when hostPort is specified and more than 1 container network is defined'

function checkMappings(mappings: readonly PortMapping[], networks: readonly Network[], errors: ValidationErrors): void {
  const path = '/container/portMappings'
  errors.require(areUnique(names(mappings)), path, 'Port names must be unique.')
  const known = names(networks)
  const hasSeveralNetworks = networks.filter(({ mode }) => mode === 'container').length > 1
  mappings.forEach((mapping, index) => {
    const isUnambiguous = !hasSeveralNetworks || mapping.hostPort === null || mapping.networkNames.length === 1
    errors.require(isUnambiguous, `${path}(${index})`, NEEDS_ONE_NETWORK_NAME)
    mapping.networkNames.forEach((name, nameIndex) =>
      errors.require(
        known.includes(name),
        `${path}(${index})/networkNames(${nameIndex})`,
        `is not one of (${known.join(',')})`,
      ),
    )
  })
}

export function checkPortDefinitions(definitions: readonly PortDefinition[] | null, errors: ValidationErrors): void {
  if (definitions === null) return
  errors.require(areUnique(names(definitions)), '/portDefinitions', 'Port names must be unique.')
  const fixed = definitions.map(({ port }) => port).filter((port) => port !== 0)
  errors.require(areUnique(fixed), '/portDefinitions', 'Ports must be unique.')
}

function names(items: readonly { readonly name: string | null }[]): readonly string[] {
  return items.flatMap(({ name }) => (name === null ? [] : [name]))
}

export function checkNetworks(networks: readonly Network[], settings: Settings, errors: ValidationErrors): void {
  const path = '/networks'
  const withMode = (mode: Network['mode']) => networks.filter((network) => network.mode === mode)
  const [hosts, bridges, containers] = [withMode('host'), withMode('container/bridge'), withMode('container')]
  const areHostsBare = hosts.every(({ name, labels }) => name === null && Object.keys(labels).length === 0)
  errors.require(areHostsBare, path, 'Host networks may not have names or labels')
  errors.require(names(bridges).length === 0, path, 'Bridge networks may not have names')
  const unnamedCount = containers.filter(({ name }) => name === null).length
  errors.require(unnamedCount < 2 && areUnique(names(networks)), path, 'Duplicate networks are not allowed')
  const modeCount = [hosts, bridges, containers].filter((some) => some.length > 0).length
  errors.require(
    modeCount <= 1 && hosts.length <= 1 && bridges.length <= 1,
    path,
    'May specify a single host network, single bridge network, or else 1-to-n container networks',
  )
  errors.require(
    unnamedCount === 0 || settings.defaultNetworkName !== null,
    path,
    'Network name must be specified when container network is selected.',
  )
}

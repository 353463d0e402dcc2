/**
 * Merges a partial update into an app, and decides whether it is an upgrade. Source: AppConversion.scala,
 * appUpdateRamlReader; AppNormalization.scala, forDeprecatedUpdates; AppDefinition.scala, isUpgrade.
 */
import { fieldOf, sameJson } from '#base/json.ts'
import { type ValidationErrors, notValidAt, refusal, Rejection, validate } from './errors.ts'
import { hasVolumes, isHostMode, migrate, canonicalContainer } from './migrate.ts'
import { withDefaults } from './read.ts'
import { checkDeprecated } from './rulesDeprecated.ts'
import { hostPorts } from './task.ts'
import type { App, AppUpdate, Container, RawApp, RawContainer } from './shape.ts'

/**
 * An update with `version` asks for a rollback. Earlier versions are unknown here, so a caller that supports rollbacks
 * must handle them before merging.
 */
function rejectRollback(id: string, update: AppUpdate): never {
  const hasOthers = Object.entries(update).some(([key, value]) => value !== null && key !== 'id' && key !== 'version')
  if (!hasOthers) throw new Rejection(refusal(404, `App '${id}' does not exist in version ${update.version}`))
  throw new Rejection(notValidAt('/', "The 'version' field may only be combined with the 'id' field."))
}

/**
 * Returns the app with the members of the update, in which null means "not given". The result is a `RawApp`, the form
 * before validation. That form has deprecated fields too; they are converted to their successors and left null.
 */
export function applyUpdate(app: App, update: AppUpdate): RawApp {
  if (update.version !== null) rejectRollback(app.id, update)
  // An update with `portDefinitions` ignores the deprecated `ports`, so these must not be validated either.
  const updateAsApp = withDefaults(update.portDefinitions === null ? update : { ...update, ports: null }, app.id)
  validate((errors) => checkDeprecated(updateAsApp, errors))
  // Converts the update's deprecated fields. The role of the result is not used, so `*` is only a placeholder.
  const { networks, fetch, healthChecks } = migrate(updateAsApp, '*')
  const given = Object.fromEntries(Object.entries(update).filter(([, value]) => value !== null)) as Partial<RawApp>
  const setsNetworks = Boolean(update.networks ?? update.ipAddress ?? update.container?.docker?.network)
  return {
    ...app,
    ...given,
    residency: update.residency,
    id: app.id,
    networks: setsNetworks ? networks : app.networks,
    // An empty `uris` counts as not given. Source: AppNormalization.scala, normalizeFetch.
    fetch: update.fetch === null && !update.uris?.length ? app.fetch : fetch,
    healthChecks: update.healthChecks === null ? app.healthChecks : healthChecks,
    container: asRawContainer(canonicalContainer(updateAsApp) ?? app.container),
    portDefinitions: updatedPortDefinitions(app, update),
    ports: null,
    ipAddress: null,
    uris: null,
    version: null,
  }
}

function updatedPortDefinitions(app: App, { portDefinitions, ports }: AppUpdate): RawApp['portDefinitions'] {
  if (portDefinitions) return portDefinitions
  if (ports) return ports.map((port) => ({ port, name: null, protocol: 'tcp', labels: {} }))
  return isHostMode(app.networks) ? app.portDefinitions : null
}

function asRawContainer(container: Container | null): RawContainer | null {
  if (container === null) return null
  const { docker } = container
  return { ...container, docker: docker && { ...docker, credential: null, network: null, portMappings: null } }
}

/**
 * Whether anything besides the number of instances differs: the app then gets a new configuration version, a new
 * backoff and a rolling upgrade.
 */
export function isConfigChange(from: App, to: App): boolean {
  return from !== to && !sameJson(configOf(from), configOf(to))
}

/** The lists that are sets in Marathon: their order does not count. Source: AppDefinition.scala, PodDefinition.scala. */
const SETS: ReadonlySet<string> = new Set(['constraints', 'healthChecks', 'dependencies', 'acceptedResourceRoles'])

const asSet = (list: readonly unknown[]) => [...new Set(list.map((entry) => JSON.stringify(entry)))].sort()

function withSets(fields: object): object {
  const entries = Object.entries(fields)
  return Object.fromEntries(entries.map(([key, value]) => [key, SETS.has(key) && value ? asSet(value) : value]))
}

/** Whether a changed field, such as `healthChecks.0.path`, is in a list that has only been reordered. */
export function isReordering(from: App, to: App, path: string): boolean {
  const key = path.replace('scheduling.placement.', '').split('.')[0] ?? ''
  return SETS.has(key) && sameJson(fieldOf(configOf(from), key), fieldOf(configOf(to), key))
}

/**
 * A pod is not restarted for `executorResources`, `unreachableStrategy`, `killSelection` or `legacySharedCgroups`.
 * Source: PodDefinition.scala, isUpgrade.
 */
function configOf(app: App): object {
  if (!app.pod) return withSets({ ...app, instances: 0 })
  const { executorResources: _resources, legacySharedCgroups: _cgroups, scheduling, ...rest } = app.pod
  const { backoff, upgrade, placement } = scheduling
  return withSets({ ...rest, backoff, upgrade, ...placement })
}

/**
 * Checks that volumes and resources of a resident app do not change, because they are reserved. Errors always name
 * the deployment's first app. Source: AppDefinition.scala, updateIsValid, residentUpdateIsValid; DeploymentPlan.scala,
 * deploymentPlanValidator.
 */
export function checkResidentUpdate(from: App, to: App, errors: ValidationErrors): void {
  if (!hasVolumes(from, 'persistent') && !hasVolumes(to, 'persistent')) return
  errors.require(sameJson(volumesOf(from), volumesOf(to)), '/app(0)', 'Persistent volumes can not be changed!')
  const hasSameAmounts = sameJson(amountsOf(from), amountsOf(to))
  errors.require(hasSameAmounts, '/app(0)', 'Resident Tasks may not change resource requirements!')
}

/** Persistent volumes keyed by container path. */
function volumesOf({ container }: App): unknown {
  const volumes = (container?.volumes ?? []).filter(({ kind }) => kind === 'persistent')
  return Object.fromEntries(volumes.map((volume) => [volume.containerPath, volume]))
}

function amountsOf(app: App): unknown {
  const { cpus, mem, disk, gpus, requirePorts } = app
  const taken = new Set(hostPorts(app).filter((port) => port !== null))
  return { cpus, mem, disk, gpus, requirePorts, ports: [...taken].sort((a, b) => a - b) }
}

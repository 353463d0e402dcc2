/**
 * Warns of an app, pod or group that Marathon accepts, but that does not do what it seems to say. Used for scenarios,
 * the command `app --check` and the page's app form. Paths are JSON pointers into the given document.
 */
import { asList, asObjects, asText, asTexts, fieldOf, listOf } from '#base/json.ts'
import { withoutStatusFields } from '../import/apps.ts'
import { DCOS_ROLE } from '../import/dcos.ts'
import type { LocatedDefinition } from '../import/members.ts'
import { IMAGE_PLACEHOLDER } from '../import/placeholders.ts'
import { canonicalPath, groupsAbove, topLevelGroup } from '../marathon/ids.ts'
import { hasVolumes, isHostMode, isMesosLevel, isPortUnmapped, lacksPort } from '../marathon/migrate.ts'
import { type ReleaseBug, releaseBugs } from '../marathon/releaseBugs.ts'
import { servicePortOnly } from '../marathon/servicePorts.ts'
import type { App, HealthCheck } from '../marathon/shape.ts'
import { hostPorts, repeatedHostPort } from '../marathon/task.ts'
import { unknownKeysOf } from '../marathon/unknownKeys.ts'
import { pointer, valueAt } from '../pointer.ts'
import { closestName } from '../scenario/closest.ts'
import type { JsonDocument } from '../scenario/document.ts'
import { suggestionParam, warning, type Warning } from './warning.ts'

/** Warns of misspelt keys, and of those that belong in another object. A group's apps and subgroups are skipped. */
export function keyWarnings(document: JsonDocument, kind: LocatedDefinition['kind']): readonly Warning[] {
  const { pods, ...otherKeys } = document
  const checked = kind === 'group' ? { ...otherKeys, apps: [], groups: [] } : document
  const warnings = unknownKeysOf(withoutStatusFields(checked), kind).map(({ path, belongs, meant: similarKey }) =>
    warning('unknownKey', pointer(...path), belongs === null ? suggestionParam(similarKey) : { belongs }),
  )
  // Marathon's responses list a group's pods, but its requests have no such key. Source: group.raml.
  return kind === 'group' && asList(pods).length > 0 ? [...warnings, warning('groupPods', '/pods')] : warnings
}

/** Each group of a saved `/v2/groups` response has a `version`. One warning is enough for the file. */
export function groupVersionWarnings(definitions: readonly LocatedDefinition[]): readonly Warning[] {
  const group = definitions.find(({ kind, document }) => kind === 'group' && (document['version'] ?? null) !== null)
  return group ? [warning('groupVersion', `${group.path}/version`)] : []
}

const PORT_MAPPING_PATHS = [
  ['container', 'portMappings'],
  ['container', 'docker', 'portMappings'],
]

/** An app that lists no ports gets one of 0. */
function writtenPorts({ ports, portDefinitions }: JsonDocument): readonly unknown[] {
  return portDefinitions ? asObjects(portDefinitions).map(({ port }) => port ?? 0) : asList(ports ?? [0])
}

/**
 * The key that asks in vain for a port outside host networking. Apps that an old Marathon has saved repeat their
 * mappings' service ports there, and ask for nothing. Source: AppNormalization.scala, forDeprecated and apply.
 */
function ignoredPortKey(document: JsonDocument, { pod }: App): string | undefined {
  if (pod) return undefined
  const mappings = PORT_MAPPING_PATHS.flatMap((path) => asObjects(valueAt(document, path)))
  const fixedPorts = writtenPorts(document).filter((port) => port !== 0)
  if (fixedPorts.some((port) => !mappings.some(({ servicePort }) => servicePort === port)))
    return document['portDefinitions'] ? 'portDefinitions' : 'ports'
  // Only Marathon's own responses have both lists.
  const isSavedApp = fixedPorts.length > 0 && 'ports' in document && 'portDefinitions' in document
  return document['requirePorts'] === true && !isSavedApp ? 'requirePorts' : undefined
}

/** Source: AppNormalization.scala, maybeDropPortMappings; PortsMatcher.scala, createPortsResources. */
function* portWarnings(document: JsonDocument, app: App): Generator<Warning> {
  // The app seems to listen on its fixed service port, while the task gets a random host port.
  const servicePort = servicePortOnly(app, writtenPorts(document))
  if (servicePort !== null) yield warning('servicePort', '', { port: String(servicePort) })
  const ignoredKey = isHostMode(app.networks) ? undefined : ignoredPortKey(document, app)
  if (ignoredKey) yield warning('portsIgnored', pointer(ignoredKey))
  const keys = PORT_MAPPING_PATHS.find((path) => asObjects(valueAt(document, path)).length > 0)
  if (!keys) return
  const port = repeatedHostPort(app)
  if (isHostMode(app.networks)) yield warning('mappingsDropped', pointer(...keys))
  else if (port !== undefined) yield warning('portMappedTwice', pointer(...keys), { port: String(port) })
}

/**
 * Warns of `maxConsecutiveFailures: 0` in health checks that Mesos runs (COMMAND, MESOS_* and all of a pod): Mesos then
 * kills at the first failure. Source: health_checker.cpp, failure.
 */
function* healthCheckWarnings(document: JsonDocument): Generator<Warning> {
  const killsAtOnce = (...keys: readonly (string | number)[]) =>
    warning('killsAtOnce', pointer(...keys, 'maxConsecutiveFailures'))
  const isZero = (check: unknown): boolean => fieldOf(check, 'maxConsecutiveFailures') === 0
  for (const [k, check] of listOf(document, 'healthChecks').entries())
    if (isZero(check) && /^(?:COMMAND|MESOS_)/i.test(String(fieldOf(check, 'protocol'))))
      yield killsAtOnce('healthChecks', k)
  for (const [k, container] of listOf(document, 'containers').entries())
    if (isZero(fieldOf(container, 'healthCheck'))) yield killsAtOnce('containers', k, 'healthCheck')
}

/** Marathon replaces a port of 0 by a service port, which `requirePorts` then demands. Source: PortsMatcher.scala. */
export function requiredPortWarnings(document: JsonDocument): readonly Warning[] {
  const { requirePorts, networks } = document
  const dockerNetwork = valueAt(document, ['container', 'docker', 'network']) ?? 'HOST'
  const usesHostNetwork = dockerNetwork === 'HOST' && asObjects(networks).every(({ mode }) => mode === 'host')
  return requirePorts === true && usesHostNetwork && writtenPorts(document).includes(0)
    ? [warning('requiredPortZero', '/requirePorts')]
    : []
}

/**
 * Warns of health checks that cannot reach their port. Marathon fills in a missing `portIndex` only if the app declares
 * ports, and in bridge mode it probes the agent's address, not the container's. Mesos does the opposite.
 * Source: AppNormalization.scala, forDeprecated; NetworkInfo.scala; HealthCheck.scala.
 */
export function* checkPortWarnings(document: JsonDocument, app: App): Generator<Warning> {
  if (!('healthChecks' in document)) return
  if (app.healthChecks.some(lacksPort))
    yield warning('checkWithoutPort', pointer('healthChecks', app.healthChecks.findIndex(lacksPort)))
  for (const [k, check] of app.healthChecks.entries()) {
    const { port, protocol } = check
    const missedPort = missedContainerPort(app, check)
    if (missedPort)
      yield warning('checkOnContainerNetwork', pointer('healthChecks', k), { port: String(missedPort), protocol })
    if (!isPortUnmapped(app, check, hostPorts(app))) continue
    const [code, side] = isMesosLevel(check)
      ? (['checkOnHostPort', 'hostPort'] as const)
      : (['checkPortUnmapped', 'containerPort'] as const)
    const index = Math.max(0, app.container?.portMappings?.findIndex((mapping) => mapping[side] === port) ?? 0)
    yield warning(code, pointer('healthChecks', k, 'port'), { port: String(port), index, protocol })
  }
}

/**
 * On a container network, Marathon's own check goes to the container's address, but to a mapping's host port. Returns
 * the container port that it misses. Source: HealthCheckWorker.scala, check; NetworkInfo.scala, computePortAssignments.
 */
function missedContainerPort(app: App, check: HealthCheck): number | null {
  if (app.pod || check.protocol === 'COMMAND' || isMesosLevel(check)) return null
  if (!app.networks.some(({ mode }) => mode === 'container')) return null
  const mappings = app.container?.portMappings ?? []
  if (mappings.some(({ containerPort }) => containerPort === check.port)) return null
  const mapping = mappings.find(({ hostPort }, k) =>
    check.port === null ? k === check.portIndex : hostPort === check.port,
  )
  if (!mapping || mapping.hostPort === null || mapping.hostPort === mapping.containerPort) return null
  return mapping.containerPort || null // The container port 0 stands for the host port.
}

/** Marathon only validates this key, and adds it to saved apps that have a volume. Source: AppConversion.scala. */
function residencyWarnings(document: JsonDocument, app: App): readonly Warning[] {
  const isReplaced = !app.pod && !hasVolumes(app, 'persistent') && app.unreachableStrategy !== 'disabled'
  return isReplaced && document['residency'] ? [warning('residency', '/residency')] : []
}

function* imageWarnings(document: JsonDocument): Generator<Warning> {
  const podImages = listOf(document, 'containers').map((_, k) => ['containers', String(k), 'image', 'id'])
  for (const keys of [['container', 'docker', 'image'], ...podImages])
    for (const name of asText(valueAt(document, keys))?.match(IMAGE_PLACEHOLDER) ?? [])
      yield warning('placeholder', pointer(...keys), { name })
}

/** DC/OS 2 sets `new_group_enforce_role` to `top`. Source: dcos/dcos, gen/calc.py; RoleSettings.scala. */
function* groupRoleWarnings(document: JsonDocument, { id, role, pod }: App): Generator<Warning> {
  const group = topLevelGroup(id)
  if (role !== DCOS_ROLE || group === null || group === role) return
  const keys = [...(pod ? ['scheduling', 'placement'] : []), 'acceptedResourceRoles']
  if (asList(valueAt(document, keys)).includes(role)) yield warning('groupRole', pointer(...keys), { group, role })
  else if (document['role'] === role) yield warning('groupRole', '/role', { group, role })
}

/**
 * Until a top-level group exists, the document of one of its subgroups can use only Marathon's own role. `groupId` is
 * the id of the document's outermost group. Source: GroupNormalization.scala, inferDefaultRole.
 */
export function missingGroupWarnings(
  groupId: string,
  app: App | null,
  defaultRole: string,
  exists: (id: string) => boolean,
): readonly Warning[] {
  const group = topLevelGroup(groupId)
  const needsGroup = group !== null && app?.role === group && !app.pod && group !== defaultRole && !exists(`/${group}`)
  return needsGroup ? [warning('groupMissing', '', { group })] : []
}

/** Returns a filter that drops the role warnings below the groups that set `enforceRole` to false. */
export function enforceRoleFilter(definitions: readonly LocatedDefinition[]): (warning: Warning) => boolean {
  const exempt = definitions.filter(({ kind, document }) => kind === 'group' && document['enforceRole'] === false)
  return ({ code, params }) => code !== 'groupRole' || !exempt.some(({ id }) => id === `/${params['group']}`)
}

/** An app or pod that exists already keeps its role. */
export function forExistingApp(warnings: Iterable<Warning>): readonly Warning[] {
  return [...warnings].filter(({ code }) => code !== 'groupRole')
}

const UPGRADE_KEYS = ['upgradeStrategy', 'healthChecks', 'readinessChecks', 'check', 'scheduling', 'containers']

/** The keys of an app or pod that lead to each bug. An update that has none of them does not repeat the warning. */
const KEYS_OF_BUG: Readonly<Record<ReleaseBug, readonly string[]>> = {
  groupBy: ['constraints', 'scheduling'],
  groupByScaled: ['constraints', 'scheduling'],
  upgradeHangs: UPGRADE_KEYS,
  upgradeHangsAlone: UPGRADE_KEYS.slice(1),
  noExecutable: ['args', 'container'],
  twoProtocols: ['container'],
}

/** Warns of an app that would behave differently on a real cluster. */
function* realClusterWarnings(document: JsonDocument, app: App): Generator<Warning> {
  // `//cmd` names the built-in executor. Source: TaskBuilder.scala, build.
  if (!app.pod && document['executor'] && app.executor !== '//cmd') yield warning('customExecutor', '/executor')
  for (const bug of releaseBugs(app)) {
    const key = KEYS_OF_BUG[bug].find((one) => one in document)
    if (key) yield warning(bug, pointer(key))
  }
}

/** `app`: the app or pod as Marathon stores it after this document; null if that is unknown. */
export function definitionWarnings(document: JsonDocument, app: App | null): readonly Warning[] {
  return [
    ...(app
      ? [...portWarnings(document, app), ...checkPortWarnings(document, app), ...groupRoleWarnings(document, app)]
      : []),
    ...imageWarnings(document),
    ...(app && !isHostMode(app.networks) ? [] : requiredPortWarnings(document)),
    ...healthCheckWarnings(document),
    ...(app ? [...residencyWarnings(document, app), ...realClusterWarnings(document, app)] : []),
  ]
}

/** What a dependency can name. */
export interface KnownIds {
  readonly apps: ReadonlySet<string>
  readonly groups: ReadonlySet<string>
}

export function knownIds(members: readonly { id: string; kind?: LocatedDefinition['kind'] }[]): KnownIds {
  const apps = members.flatMap(({ id, kind = 'app' }) => (kind === 'app' ? id : []))
  const groups = members.flatMap(({ id, kind }) => (kind === 'group' ? [...groupsAbove(id), id] : groupsAbove(id)))
  return { apps: new Set(apps), groups: new Set(['/', ...groups]) }
}

/** Among more ids than this, the search for a similar one would take too long. */
const MAX_IDS_TO_SEARCH = 2000

const nameOf = (id: string): string => id.slice(id.lastIndexOf('/') + 1)

/** The nearest id with the same name (`/shop/db` for `/db`), or else one whose name has a similar spelling. */
function similarId(id: string, dependent: LocatedDefinition, { apps, groups }: KnownIds): string | null {
  if (apps.size > MAX_IDS_TO_SEARCH) return null
  const contains = (outer: string, inner: string): boolean => `${inner}/`.startsWith(`${outer}/`)
  // A dependency on itself, on one of its own groups or on a member would be a cycle.
  const others = [...(dependent.kind === 'app' ? apps : []), ...groups].filter(
    (other) => other !== '/' && !contains(other, dependent.id) && !contains(dependent.id, other),
  )
  const sharedGroups = (other: string): number => groupsAbove(id).filter((group) => contains(group, other)).length
  const name = others.some((other) => nameOf(other) === nameOf(id))
    ? nameOf(id)
    : closestName(nameOf(id), others.map(nameOf))
  const named = others.filter((other) => nameOf(other) === name)
  const nearest = named.toSorted((a, b) => sharedGroups(b) - sharedGroups(a))[0]
  return nearest ?? null
}

/** An app can depend on apps and groups, a group only on groups. Source: RootGroup.scala, applicationDependencies. */
export function* dependencyWarnings(members: readonly LocatedDefinition[], known: KnownIds): Generator<Warning> {
  const { apps, groups } = known
  for (const member of members.filter(({ kind }) => kind !== 'pod'))
    for (const [k, given] of asTexts(member.document['dependencies']).entries()) {
      const id = canonicalPath(given, /* relative to the group */ member.base)
      if (groups.has(id) || (apps.has(id) && member.kind === 'app')) continue
      const path = member.path + pointer('dependencies', k)
      yield apps.has(id)
        ? warning('dependencyOnApp', path, { id })
        : warning('unknownDependency', path, { id, ...suggestionParam(similarId(id, member, known)) })
    }
}

/** Prefixes the warnings' paths with the path of their document. */
export function prefixPaths(path: string, warnings: Iterable<Warning>): readonly Warning[] {
  return Array.from(warnings, (one) => ({ ...one, path: path + one.path }))
}

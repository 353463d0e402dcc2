/**
 * Finds each app, pod and group that a scenario sends to a Marathon, and collects the warnings about it:
 * - `validationWarnings`: Marathon refuses the definition.
 * - `definitionWarnings`: a port, health check, image or role does not work as it seems to.
 * - `keyWarnings`: Marathon ignores a misspelt or misplaced key.
 * - `variableWarnings`: a `MESOSCOPE_*` variable, which controls the simulated task, is wrong or has no effect.
 * - `hostWarnings`: a constraint names an agent by its id instead of its host name.
 *
 * A warning's path starts at the definition (`/env/X`). Each caller extends it with `prefixPaths`, until it starts at
 * the scenario (`/actions/3/app/env/X`).
 */
import { asList, asText, isPlainObject } from '#base/json.ts'
import { objectAt, objectsAt } from '../import/dump/values.ts'
import { type AppError, appErrorsOf, misplacedAppErrors } from '../import/validateApps.ts'
import {
  listGroupDefinitions,
  listDefinitions,
  type LocatedDefinition,
  submittedDefinitions,
} from '../import/members.ts'
import { type ClusterView, emptyClusterOf, mergeAppUpdate, replaceApp } from '../marathon/answer.ts'
import { type Hosts, hostnamesAt } from '../marathon/hostnames.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { withinInstanceLimits } from '../marathon/instanceLimits.ts'
import { parseRunSpec } from '../marathon/pod.ts'
import { podOfAction } from '../marathon/podDocument.ts'
import { bugsOfChange, releaseBugs } from '../marathon/releaseBugs.ts'
import type { App } from '../marathon/shape.ts'
import type { Action, JsonDocument, ScenarioDocument } from '../scenario/document.ts'
import type { MarathonSpec, Scenario } from '../scenario/types.ts'
import {
  prefixPaths,
  definitionWarnings,
  dependencyWarnings,
  enforceRoleFilter,
  forExistingApp,
  keyWarnings,
  knownIds,
  missingGroupWarnings,
} from './definition.ts'
import { hostWarnings } from './hosts.ts'
import { type SkippedSteps, variableWarnings } from './variables.ts'
import { warning, type Warning } from './warning.ts'

/** The Marathon to which a definition is sent, with the host names in its cluster. */
interface Marathon {
  /** An empty cluster with this Marathon's role and features, against which definitions are validated. */
  readonly settings: ClusterView
  readonly hosts: Hosts
  /** The valid apps that it has been sent so far, by id. An update is checked together with the app that it changes. */
  readonly apps: Map<string, App>
  /** The ids of the apps that it starts with. */
  readonly storedIds: ReadonlySet<string>
  /** The ids of the groups that it has been sent so far. */
  readonly groups: Set<string>
  /** Counts the instances of definitions that arrive together, such as the initial apps. */
  readonly batch?: { instances: number }
  readonly isRelevant: (warning: Warning) => boolean
}

type Warnings = Iterable<Warning>

/** `scenario` is the parsed `document`. Conflicts between apps are not checked here; they show in the run. */
export function* appWarnings(document: ScenarioDocument, scenario: Scenario): Warnings {
  const hosts = hostnamesAt(scenario, Infinity) // Includes the agents that actions add at any time.
  const marathons = new Map<unknown, Marathon>()
  for (const [i, spec] of scenario.frameworks.entries()) {
    if (spec.kind !== 'marathon') continue
    const settings = emptyClusterOf(spec)
    const submitted = submittedDefinitions(document, spec.id)
    const marathon: Marathon = {
      settings,
      hosts,
      apps: new Map(),
      storedIds: new Set(spec.apps.map(idOf)),
      groups: new Set(),
      isRelevant: enforceRoleFilter(submitted),
    }
    marathons.set(spec.id, marathon)
    yield* prefixPaths(`/frameworks/${i}`, initialWarnings(spec, { ...marathon, batch: { instances: 0 } }))
    yield* missingDependencyWarnings(submitted, spec, `/frameworks/${i}`)
  }
  for (const [i, action] of (document.actions ?? []).entries()) {
    const marathon = marathons.get(action['framework'])
    if (marathon) yield* prefixPaths(`/actions/${i}`, actionWarnings(action, marathon)).filter(marathon.isRelevant)
  }
}

const idOf = (app: JsonDocument): string => canonicalPath(String(app['id']))

/** An imported cluster has hundreds of apps, so these warnings wait for an action that changes one. */
const concernsLaterChange = ({ code }: Warning): boolean => code === 'groupByScaled' || code.startsWith('upgradeHangs')

/** Checks the apps and pods with which a Marathon starts. */
function* initialWarnings(spec: MarathonSpec, marathon: Marathon): Warnings {
  const seenIds = new Set<string>()
  for (const key of ['apps', 'pods'] as const)
    for (const [i, definition] of spec[key].entries()) {
      const id = idOf(definition)
      if (seenIds.has(id)) yield warning('appRepeated', `/${key}/${i}`, { id })
      seenIds.add(id)
      const check = key === 'apps' ? newAppWarnings : podWarnings
      const warnings = forExistingApp(check(definition, marathon)).filter((one) => !concernsLaterChange(one))
      yield* prefixPaths(`/${key}/${i}`, warnings)
    }
}

function actionWarnings(action: Action, marathon: Marathon): Warnings {
  if (action.do === 'submitApp') return prefixPaths('/app', newAppWarnings(action.app, marathon))
  if (action.do === 'updateApp') return prefixPaths('/app', updateWarnings(action.app, marathon, !action.replace))
  if (action.do === 'restartApp') return restartWarnings(action.app, marathon)
  if (action.do === 'scaleApp') {
    const old = marathon.apps.get(canonicalPath(action.app))
    if (old) marathon.apps.set(old.id, { ...old, instances: action.instances })
    return withChangeWarnings([], old, marathon)
  }
  if (action.do === 'submitGroup')
    return prefixPaths('/group', groupWarnings(action.group, { ...marathon, batch: { instances: 0 } }))
  const pod = podOfAction(action) // Pods have no action of their own: they are the body of a REST request.
  if (pod) return prefixPaths('/body', podWarnings(pod, marathon))
  return action.do === 'request' && action.method !== 'DELETE' ? requestWarnings(action, marathon) : []
}

/** A REST request gets the warnings of the action that would send it. */
function* requestWarnings(request: Extract<Action, { do: 'request' }>, marathon: Marathon): Warnings {
  const { method, path, query, body, list = [] } = request
  const [, resource, idInPath] = /^\/v2\/(apps|groups)(\/.+?)?\/?$/.exec(path) ?? []
  if (resource === 'groups' && body) {
    const group = { ...body, id: canonicalPath(asText(body['id']) ?? '', idInPath) }
    yield* prefixPaths('/body', groupWarnings(group, { ...marathon, batch: { instances: 0 } }))
  }
  if (resource !== 'apps') return
  if (method === 'POST') {
    if (idInPath?.endsWith('/restart')) yield* restartWarnings(idInPath.slice(0, -'/restart'.length), marathon)
    else if (body && !idInPath) yield* prefixPaths('/body', newAppWarnings(body, marathon))
    return
  }
  const isPartial = query?.['partialUpdate'] !== 'false'
  if (body && idInPath) yield* prefixPaths('/body', updateWarnings({ ...body, id: idInPath }, marathon, isPartial))
  for (const [i, update] of list.entries())
    if (isPlainObject(update)) yield* prefixPaths(`/list/${i}`, updateWarnings(update, marathon, isPartial))
}

function restartWarnings(id: string, marathon: Marathon): Warnings {
  return withChangeWarnings([], marathon.apps.get(canonicalPath(id)), marathon, /* isRestart */ true)
}

/** Adds the bugs that the change of `old` has triggered, unless the app's own definition has a warning about them. */
function withChangeWarnings(others: Warnings, old: App | undefined, marathon: Marathon, isRestart = false): Warnings {
  const next = old && marathon.apps.get(old.id)
  if (!next) return others
  const warnings = [...others]
  const warnedOfOld = marathon.storedIds.has(old.id) ? [] : releaseBugs(old)
  const known = [...warnings.map(({ code }) => code), ...releaseBugs(next).filter((bug) => warnedOfOld.includes(bug))]
  const bugs = bugsOfChange(old, next, isRestart).filter((bug) => !known.includes(bug))
  return [...warnings, ...bugs.map((bug) => warning(bug, ''))]
}

/** Validates a new app or pod by Marathon's rules. A valid app is added to `apps`, for the check of its updates. */
function validationWarnings(definition: JsonDocument, { settings, apps, batch }: Marathon): Warnings {
  const parsed = withinInstanceLimits(parseRunSpec(definition, settings), batch?.instances)
  if (parsed.ok) {
    if (!parsed.value.pod) apps.set(parsed.value.id, parsed.value)
    if (batch) batch.instances += parsed.value.instances
    return definitionWarnings(definition, parsed.value)
  }
  const refusal = refusalWarning(definition, appErrorsOf(parsed.error, definition, settings))
  return [...definitionWarnings(definition, null), refusal]
}

function refusalWarning(definition: JsonDocument, errors: readonly Pick<AppError, 'path' | 'message'>[]): Warning {
  const texts = errors.map(({ path, message }) => (path ? `${path}: ${message}` : message))
  return warning('appRefused', '', { id: asText(definition['id']) ?? '', errors: texts.join('; ') })
}

function* newAppWarnings(app: JsonDocument, marathon: Marathon): Warnings {
  yield* validationWarnings(app, marathon)
  yield* keyWarnings(app, 'app')
  yield* prefixPaths('/env', variableWarnings(app['env'], skippedStepsOf(app)))
  yield* hostWarnings(app, marathon.hosts)
}

/**
 * The steps that an app's launch skips, each with the key that is missing for it. For example, an app without an image
 * has no pull, so `MESOSCOPE_PULL` gets the warning "has no effect without container.docker.image".
 */
function skippedStepsOf(app: JsonDocument): SkippedSteps {
  const hasImage = Boolean(objectAt(app, 'container')['docker'])
  const hasFiles = asList(app['fetch']).length + asList(app['uris']).length > 0
  return { ...(!hasImage && { pull: 'container.docker.image' }), ...(!hasFiles && { fetch: 'fetch' }) }
}

/** A refused update leaves the old app in place; `run.ts` warns of it during the simulation. */
function* updateWarnings(update: JsonDocument, marathon: Marathon, isPartial = true): Warnings {
  const { settings, hosts, apps } = marathon
  const old = apps.get(idOf(update))
  const updated = old && isPartial ? mergeAppUpdate(old, update, settings) : replaceApp(idOf(update), update, settings)
  if (updated.ok) apps.set(idOf(update), updated.value)
  const warnings = definitionWarnings(update, updated.ok ? updated.value : null)
  yield* old ? withChangeWarnings(forExistingApp(warnings), old, marathon) : warnings
  yield* keyWarnings(update, 'app')
  yield* prefixPaths('/env', variableWarnings(update['env']))
  yield* hostWarnings(update, hosts)
}

function* groupWarnings(group: JsonDocument, marathon: Marathon): Warnings {
  const members = listGroupDefinitions(group, '')
  const earlierIds = [...marathon.apps.keys(), ...marathon.groups]
  const exists = (id: string): boolean => earlierIds.some((other) => `${other}/`.startsWith(`${id}/`))
  for (const member of members) {
    if (member.kind === 'group') marathon.groups.add(member.id)
    const { kind, id, document, path } = member
    if (kind === 'group') yield* prefixPaths(path, keyWarnings(document, kind))
    if (kind !== 'app') continue
    // An id is relative to its group. A missing id stays missing, so that it is reported.
    const withAbsoluteId = 'id' in document ? { ...document, id } : document
    // One invalid app makes Marathon refuse the whole group, so a refusal points at the group.
    const misplaced = 'id' in document ? misplacedAppErrors(member) : []
    if (misplaced.length > 0) yield refusalWarning(withAbsoluteId, misplaced)
    const settings = { ...marathon.settings, enforceRole: member.enforceRole }
    const old = marathon.apps.get(id)
    const warnings = [...newAppWarnings(withAbsoluteId, { ...marathon, settings })]
    for (const appWarning of withChangeWarnings(warnings, old, marathon))
      yield appWarning.code === 'appRefused' ? appWarning : { ...appWarning, path: path + appWarning.path }
    yield* prefixPaths(
      path,
      missingGroupWarnings(members[0]?.id ?? '/', marathon.apps.get(id) ?? null, settings.defaultRole, exists),
    )
  }
}

function* podWarnings(pod: JsonDocument, marathon: Marathon): Warnings {
  // Without the key `containers`, the document would be taken for an app.
  yield* validationWarnings({ containers: [], ...pod }, marathon)
  yield* keyWarnings(pod, 'pod')
  for (const path of unsimulatedPaths(pod)) yield warning('notSimulated', path)
  yield* prefixPaths('/environment', variableWarnings(pod['environment']))
  for (const [i, { environment, image, artifacts }] of objectsAt(pod, 'containers').entries()) {
    const skippedSteps = { ...(!image && { pull: 'image' }), ...(!artifacts && { fetch: 'artifacts' }) }
    yield* prefixPaths(`/containers/${i}/environment`, variableWarnings(environment, skippedSteps))
  }
  yield* hostWarnings(pod, marathon.hosts)
}

/** Keys of a pod that Marathon validates and stores, but that change nothing in the simulation. */
function* unsimulatedPaths(pod: JsonDocument): Iterable<string> {
  if (pod['linuxInfo']) yield '/linuxInfo'
  for (const [i, container] of objectsAt(pod, 'containers').entries()) {
    for (const key of ['linuxInfo', 'check', 'tty']) if (container[key]) yield `/containers/${i}/${key}`
    if (objectAt(container, 'image')['pullConfig']) yield `/containers/${i}/image/pullConfig`
    for (const [j, { networkNames }] of objectsAt(container, 'endpoints').entries())
      if (asList(networkNames).length > 0) yield `/containers/${i}/endpoints/${j}/networkNames`
  }
}

/**
 * Warns of dependencies on ids that this Marathon never has, neither at its start nor through an action. It searches
 * the whole scenario, so its warnings have complete paths; `path` is that of the Marathon's own entry.
 */
function missingDependencyWarnings(
  submitted: readonly LocatedDefinition[],
  spec: MarathonSpec,
  path: string,
): Warnings {
  const definitions = [...listDefinitions(spec.apps, `${path}/apps`), ...submitted]
  return dependencyWarnings(definitions, knownIds(definitions))
}

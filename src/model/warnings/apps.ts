/**
 * Warnings about the apps in a scenario: Marathon refuses them, ignores a key, or a `MESOSCOPE_*` variable is wrong.
 * Each function's warnings have JSON pointers into its own document, to which the caller prefixes that document's path.
 */
import { asList, asText } from '#base/json.ts'
import { objectAt, objectsAt } from '../import/dump/values.ts'
import { appErrorsOf } from '../import/validateApps.ts'
import { listGroupDefinitions, listDefinitions } from '../import/members.ts'
import { type ClusterView, EMPTY_CLUSTER, mergeAppUpdate } from '../marathon/answer.ts'
import { type Hosts, hostnamesAt } from '../marathon/hostnames.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { parseRunSpec } from '../marathon/pod.ts'
import { podOfAction } from '../marathon/podDocument.ts'
import type { App } from '../marathon/shape.ts'
import type { Action, JsonDocument, ScenarioDocument } from '../scenario/document.ts'
import type { MarathonSpec, Scenario } from '../scenario/types.ts'
import { prefixPaths, definitionWarnings, dependencyWarnings, keyWarnings, knownIds } from './definition.ts'
import { hostWarnings } from './hosts.ts'
import { type SkippedSteps, variableWarnings } from './variables.ts'
import { warning, type Warning } from './warning.ts'

/** The Marathon to which a definition is sent, with the host names in its cluster. */
interface Marathon {
  readonly settings: ClusterView
  readonly hosts: Hosts
  /** The valid apps that it has been sent so far, by id. An update is checked together with the app that it changes. */
  readonly apps: Map<string, App>
}

type Warnings = Iterable<Warning>

/** Each app is checked by itself, in linear time. Conflicts between apps show in the run. */
export function* appWarnings(document: ScenarioDocument, scenario: Scenario): Warnings {
  const hosts = hostnamesAt(scenario, Infinity) // Includes the agents that actions add at any time.
  const marathons = new Map<unknown, Marathon>()
  for (const [i, spec] of scenario.frameworks.entries()) {
    if (spec.kind !== 'marathon') continue
    const features = new Set(spec.flags.enableFeatures)
    const settings = { ...EMPTY_CLUSTER, defaultRole: spec.roles[0] ?? '*', features }
    const marathon: Marathon = { settings, hosts, apps: new Map() }
    marathons.set(spec.id, marathon)
    yield* prefixPaths(`/frameworks/${i}`, initialWarnings(spec, marathon))
    yield* missingDependencyWarnings(document, spec, `/frameworks/${i}`)
  }
  for (const [i, action] of (document.actions ?? []).entries()) {
    const marathon = marathons.get(action['framework'])
    if (marathon) yield* prefixPaths(`/actions/${i}`, actionWarnings(action, marathon))
  }
}

const idOf = (app: JsonDocument): string => canonicalPath(String(app['id']))

/** Checks the apps and pods with which a Marathon starts. */
function* initialWarnings(spec: MarathonSpec, marathon: Marathon): Warnings {
  const seenIds = new Set<string>()
  for (const key of ['apps', 'pods'] as const)
    for (const [i, definition] of spec[key].entries()) {
      const id = idOf(definition)
      if (seenIds.has(id)) yield warning('appRepeated', `/${key}/${i}`, { id })
      seenIds.add(id)
      const check = key === 'apps' ? newAppWarnings : podWarnings
      yield* prefixPaths(`/${key}/${i}`, check(definition, marathon))
    }
}

function actionWarnings(action: Action, marathon: Marathon): Warnings {
  if (action.do === 'submitApp') return prefixPaths('/app', newAppWarnings(action.app, marathon))
  if (action.do === 'updateApp') return prefixPaths('/app', updateWarnings(action.app, marathon))
  if (action.do === 'submitGroup') return prefixPaths('/group', groupWarnings(action.group, marathon))
  const pod = podOfAction(action)
  return pod ? prefixPaths('/body', podWarnings(pod, marathon)) : []
}

/** Validates a new app or pod by Marathon's rules, and stores a valid app. */
function validationWarnings(definition: JsonDocument, { settings, apps }: Marathon): Warnings {
  const parsed = parseRunSpec(definition, settings)
  if (parsed.ok && !parsed.value.pod) apps.set(parsed.value.id, parsed.value)
  if (parsed.ok) return definitionWarnings(definition, parsed.value)
  const texts = appErrorsOf(parsed.error, definition, settings).map(({ path, words }) =>
    path ? `${path}: ${words}` : words,
  )
  const refusal = warning('appRefused', '', { id: asText(definition['id']) ?? '', errors: texts.join('; ') })
  return [...definitionWarnings(definition, null), refusal]
}

function* newAppWarnings(app: JsonDocument, marathon: Marathon): Warnings {
  yield* validationWarnings(app, marathon)
  const hasImage = Boolean(objectAt(app, 'container')['docker'])
  const hasFiles = asList(app['fetch']).length + asList(app['uris']).length > 0
  const skippedSteps = { ...(!hasImage && { pull: 'container.docker.image' }), ...(!hasFiles && { fetch: 'fetch' }) }
  yield* appKeyWarnings(app, marathon.hosts, skippedSteps)
}

/** A refused update leaves the old app in place; `run.ts` warns of it during the simulation. */
function* updateWarnings(update: JsonDocument, { settings, hosts, apps }: Marathon): Warnings {
  const old = apps.get(idOf(update))
  const updated = old ? mergeAppUpdate(old, update, settings) : parseRunSpec(update, settings)
  if (updated.ok) apps.set(idOf(update), updated.value)
  yield* definitionWarnings(update, updated.ok ? updated.value : null)
  yield* appKeyWarnings(update, hosts)
}

/** `skippedSteps`: launch steps that never happen for lack of a key, so that variables about them have no effect. */
function* appKeyWarnings(app: JsonDocument, hosts: Hosts, skippedSteps?: SkippedSteps): Warnings {
  yield* keyWarnings(app, 'app')
  yield* prefixPaths('/env', variableWarnings(app['env'], skippedSteps))
  yield* hostWarnings(app, hosts)
}

function* groupWarnings(group: JsonDocument, marathon: Marathon): Warnings {
  for (const { kind, id, document, path } of listGroupDefinitions(group, '')) {
    if (kind === 'group') yield* prefixPaths(path, keyWarnings(document, kind))
    if (kind !== 'app') continue
    // An id is relative to its group. A missing id stays missing, so that it is reported.
    const withAbsoluteId = 'id' in document ? { ...document, id } : document
    // One invalid app makes Marathon refuse the whole group, so a refusal points at the group.
    for (const appWarning of newAppWarnings(withAbsoluteId, marathon))
      yield appWarning.code === 'appRefused' ? appWarning : { ...appWarning, path: path + appWarning.path }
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

/** A dependency may name whatever the same Marathon has at any time of the run. */
function missingDependencyWarnings({ actions = [] }: ScenarioDocument, spec: MarathonSpec, path: string): Warnings {
  const submitted = actions.flatMap((action, i) =>
    action['framework'] === spec.id
      ? ['app', 'group', 'body'].flatMap((key) => listDefinitions(action[key], `/actions/${i}/${key}`))
      : [],
  )
  const definitions = [...listDefinitions(spec.apps, `${path}/apps`), ...submitted]
  return dependencyWarnings(definitions, knownIds(definitions))
}

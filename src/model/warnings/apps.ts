/** Warnings about the apps in a scenario: Marathon refuses them, ignores a key, or a `MESOSCOPE_*` variable is wrong. */
import { asList, asText, isPlainObject } from '#base/json.ts'
import { objectAt, objectsAt } from '../import/dump/values.ts'
import { appErrorsOf } from '../import/validateApps.ts'
import { listGroupDefinitions, listDefinitions } from '../import/members.ts'
import { CONTAINER_STEPS, FAILURE_VARIABLES, failuresFromEnvironment } from '../launchFailures.ts'
import { type ClusterView, EMPTY_CLUSTER, mergeAppUpdate } from '../marathon/answer.ts'
import { type Hosts, hostnamesAt } from '../marathon/hostnames.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { parseRunSpec } from '../marathon/pod.ts'
import { podOfAction } from '../marathon/podDocument.ts'
import type { App } from '../marathon/shape.ts'
import { pointer } from '../pointer.ts'
import { BEHAVIOUR_VARIABLES } from '../process.ts'
import { closestName } from '../scenario/closest.ts'
import type { Action, JsonDocument, ScenarioDocument } from '../scenario/document.ts'
import type { MarathonSpec, Scenario } from '../scenario/types.ts'
import { prefixPaths, definitionWarnings, dependencyWarnings, keyWarnings, knownIds } from './definition.ts'
import { hostWarnings } from './hosts.ts'
import { suggestionParam, warning, type Warning } from './warning.ts'

const NUMBER = { pattern: /^\d+(?:\.\d+)?$/, examples: '"1", "30"' }
const SECONDS_OR_NEVER = { pattern: /^(?:\d+(?:\.\d+)?|never)$/, examples: '"30", "never"' }

/** The valid values of the environment variables with which an app sets how its simulated process behaves. */
const VARIABLES = new Map<string, { readonly pattern: RegExp; readonly examples: string }>([
  [BEHAVIOUR_VARIABLES.healthyAfter, SECONDS_OR_NEVER],
  [BEHAVIOUR_VARIABLES.readyAfter, SECONDS_OR_NEVER],
  [BEHAVIOUR_VARIABLES.shutdown, NUMBER],
  [FAILURE_VARIABLES.exit, NUMBER],
  [FAILURE_VARIABLES.exitAfter, NUMBER],
  ...CONTAINER_STEPS.map((step) => [FAILURE_VARIABLES[step], { pattern: /^fail$/i, examples: '"fail"' }] as const),
  [FAILURE_VARIABLES.memory, { pattern: /^(?:\d+(?:\.\d+)?|leak)$/i, examples: '"900", "leak"' }],
])

function* variableWarnings(env: unknown, path: string): Generator<Warning> {
  for (const [name, value] of Object.entries(isPlainObject(env) ? env : {})) {
    if (!/^MESOSCOPE_/i.test(name) || typeof value !== 'string') continue
    const { pattern, examples = '' } = VARIABLES.get(name) ?? {}
    if (!pattern)
      yield warning('unknownVariable', path + pointer(name), {
        name,
        ...suggestionParam(closestName(name, [...VARIABLES.keys()])),
      })
    else if (!pattern.test(value.trim())) yield warning('badVariable', path + pointer(name), { name, examples })
  }
}

/** Called for a definition that lacks `key` and so skips `step`: warns if a variable asks for that step to fail. */
function* missingStepWarnings(env: unknown, path: string, step: 'pull' | 'fetch', key: string): Generator<Warning> {
  if (failuresFromEnvironment(isPlainObject(env) ? env : {}).steps.includes(step))
    yield warning('needs', path + pointer(FAILURE_VARIABLES[step]), { key })
}

/** The Marathon to which a definition is sent, with the host names in its cluster. */
interface Marathon {
  readonly settings: ClusterView
  readonly hosts: Hosts
  /** The ids that it has been sent so far, and the app that it stores for each. */
  readonly apps: Map<string, App | null>
}

/** `stored`: the app that Marathon has after the request; null if it has none, or we cannot know it. */
type CheckedApp = { readonly warnings: readonly Warning[]; readonly stored: App | null }

/** Validates a new app or pod by Marathon's rules. */
function validate(app: JsonDocument, path: string, settings: ClusterView): CheckedApp {
  const read = parseRunSpec(app, settings)
  const stored = read.ok ? read.value : null
  const warnings = prefixPaths(path, definitionWarnings(app, stored))
  if (read.ok) return { warnings, stored }
  const errors = appErrorsOf(read.error, app, settings).map((error) =>
    [error.path, error.words].filter(Boolean).join(': '),
  )
  const refusal = warning('appRefused', path, { id: asText(app['id']) ?? '', errors: errors.join('; ') })
  return { warnings: [...warnings, refusal], stored }
}

/** Keys of a pod that Marathon validates and stores, but that change nothing in the simulation. */
function* unsimulatedKeys(pod: JsonDocument): Generator<readonly (string | number)[]> {
  if (pod['linuxInfo']) yield ['linuxInfo']
  for (const [k, container] of objectsAt(pod, 'containers').entries()) {
    for (const key of ['linuxInfo', 'check', 'tty']) if (container[key]) yield ['containers', k, key]
    if (objectAt(container, 'image')['pullConfig']) yield ['containers', k, 'image', 'pullConfig']
    for (const [n, { networkNames }] of objectsAt(container, 'endpoints').entries())
      if (Array.isArray(networkNames) && networkNames.length > 0)
        yield ['containers', k, 'endpoints', n, 'networkNames']
  }
}

function* podWarnings(pod: JsonDocument, path: string, { settings, hosts }: Marathon): Generator<Warning> {
  // Without the key `containers`, the document would be taken for an app.
  yield* validate({ containers: [], ...pod }, path, settings).warnings
  yield* prefixPaths(path, keyWarnings(pod, 'pod'))
  for (const keys of unsimulatedKeys(pod)) yield warning('notSimulated', path + pointer(...keys))
  yield* variableWarnings(pod['environment'], `${path}/environment`)
  for (const [k, { environment: env, image, artifacts }] of objectsAt(pod, 'containers').entries()) {
    const at = path + pointer('containers', k, 'environment')
    yield* variableWarnings(env, at)
    if (!image) yield* missingStepWarnings(env, at, 'pull', 'image')
    if (!artifacts) yield* missingStepWarnings(env, at, 'fetch', 'artifacts')
  }
  yield* prefixPaths(path, hostWarnings(pod, hosts))
}

function* appKeyWarnings(app: JsonDocument, path: string, hosts: Hosts, request: 'new' | 'update'): Generator<Warning> {
  yield* prefixPaths(path, keyWarnings(app, 'app'))
  yield* variableWarnings(app['env'], `${path}/env`)
  // An update may leave out the image and the files that the app already has.
  if (request === 'new' && !objectAt(app, 'container')['docker'])
    yield* missingStepWarnings(app['env'], `${path}/env`, 'pull', 'container.docker.image')
  if (request === 'new' && [...asList(app['fetch']), ...asList(app['uris'])].length === 0)
    yield* missingStepWarnings(app['env'], `${path}/env`, 'fetch', 'fetch')
  yield* prefixPaths(path, hostWarnings(app, hosts))
}

function checkNewApp(app: JsonDocument, path: string, { settings, hosts }: Marathon): CheckedApp {
  const { warnings, stored } = validate(app, path, settings)
  return { warnings: [...warnings, ...appKeyWarnings(app, path, hosts, 'new')], stored }
}

/** A refused update leaves the old app in place; `run.ts` warns of it during the simulation. */
function checkUpdate(update: JsonDocument, path: string, { settings, hosts }: Marathon, old: App | null): CheckedApp {
  const read = old ? mergeAppUpdate(old, update, settings) : parseRunSpec(update, settings)
  const updated = read.ok ? read.value : null
  const warnings = prefixPaths(path, definitionWarnings(update, updated))
  return { warnings: [...warnings, ...appKeyWarnings(update, path, hosts, 'update')], stored: updated ?? old }
}

function* groupWarnings(group: JsonDocument, path: string, marathon: Marathon): Generator<Warning> {
  for (const { kind, id, document, path: memberPath } of listGroupDefinitions(group, path)) {
    if (kind === 'group') yield* prefixPaths(memberPath, keyWarnings(document, kind))
    if (kind !== 'app') continue
    // An id is relative to its group. A missing id stays missing, so that it is reported.
    const withAbsoluteId = 'id' in document ? { ...document, id } : document
    // One invalid app makes Marathon refuse the whole group.
    for (const one of checkNewApp(withAbsoluteId, memberPath, marathon).warnings)
      yield one.code === 'appRefused' ? { ...one, path } : one
  }
}

/** A dependency may name whatever the same Marathon has at any time of the run. */
function dependenciesIn({ actions = [] }: ScenarioDocument, spec: MarathonSpec, path: string): Iterable<Warning> {
  const submitted = actions.flatMap((action, i) =>
    action['framework'] === spec.id
      ? ['app', 'group', 'body'].flatMap((key) => listDefinitions(action[key], `/actions/${i}/${key}`))
      : [],
  )
  const members = [...listDefinitions(spec.apps, `${path}/apps`), ...submitted]
  return dependencyWarnings(members, knownIds(members))
}

function settingsOf({ roles, flags }: MarathonSpec): ClusterView {
  return { ...EMPTY_CLUSTER, defaultRole: roles[0] ?? '*', features: new Set(flags.enableFeatures) }
}

const idOf = (app: JsonDocument): string => canonicalPath(String(app['id']))

/** Checks the apps and pods with which a Marathon starts. */
function* initialWarnings(spec: MarathonSpec, specPath: string, marathon: Marathon): Generator<Warning> {
  for (const key of ['apps', 'pods'] as const)
    for (const [n, app] of spec[key].entries()) {
      const [path, id] = [`${specPath}/${key}/${n}`, idOf(app)]
      if (marathon.apps.has(id)) yield warning('appRepeated', path, { id })
      const { warnings, stored } =
        key === 'apps' ? checkNewApp(app, path, marathon) : { warnings: podWarnings(app, path, marathon), stored: null }
      marathon.apps.set(id, stored)
      yield* warnings
    }
}

function actionWarnings(action: Action, path: string, marathon: Marathon): Iterable<Warning> {
  const pod = podOfAction(action)
  if (pod) return podWarnings(pod, `${path}/body`, marathon)
  if (action.do === 'submitGroup') return groupWarnings(action.group, `${path}/group`, marathon)
  if (action.do !== 'submitApp' && action.do !== 'updateApp') return []
  const id = idOf(action.app)
  const { warnings, stored } =
    action.do === 'submitApp'
      ? checkNewApp(action.app, `${path}/app`, marathon)
      : checkUpdate(action.app, `${path}/app`, marathon, marathon.apps.get(id) ?? null)
  marathon.apps.set(id, stored)
  return warnings
}

/** Each app is checked by itself, in linear time. Conflicts between apps show in the run. */
export function* appWarnings(document: ScenarioDocument, scenario: Scenario): Generator<Warning> {
  const hosts = hostnamesAt(scenario, Infinity) // Includes the agents that actions add at any time.
  const marathons = new Map<unknown, Marathon>()
  for (const [i, spec] of scenario.frameworks.entries()) {
    if (spec.kind !== 'marathon') continue
    const marathon: Marathon = { settings: settingsOf(spec), hosts, apps: new Map() }
    marathons.set(spec.id, marathon)
    yield* initialWarnings(spec, `/frameworks/${i}`, marathon)
    yield* dependenciesIn(document, spec, `/frameworks/${i}`)
  }
  for (const [i, action] of (document.actions ?? []).entries()) {
    const marathon = marathons.get(action['framework'])
    if (marathon) yield* actionWarnings(action, `/actions/${i}`, marathon)
  }
}

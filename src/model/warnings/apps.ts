/** Warnings about the apps in a scenario: Marathon refuses them, ignores a key, or a `MESOSCOPE_*` variable is wrong. */
import { asList, isPlainObject } from '#base/json.ts'
import { objectAt, objectsAt } from '../import/dump/values.ts'
import { appErrorsOf } from '../import/validateApps.ts'
import { listGroupDefinitions, listDefinitions } from '../import/members.ts'
import { CONTAINER_STEPS, FAILURE_VARIABLES, failuresFromEnvironment } from '../launchFailures.ts'
import { type ClusterView, EMPTY_CLUSTER, mergeAppUpdate } from '../marathon/answer.ts'
import { type Hosts, hostnamesAt } from '../marathon/hosts.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { parseRunSpec } from '../marathon/pod.ts'
import { podOfAction } from '../marathon/podDocument.ts'
import type { App } from '../marathon/shape.ts'
import { pointer } from '../pointer.ts'
import { BEHAVIOUR_VARIABLES } from '../process.ts'
import { closestName } from '../scenario/closest.ts'
import type { ForeignDocument, ScenarioDocument } from '../scenario/document.ts'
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

/** `old` is as in `singleAppWarnings`. Yields warnings, and returns the app that Marathon then stores, or null. */
function* validationWarnings(
  app: ForeignDocument,
  path: string,
  settings: ClusterView,
  old?: App | null,
): Generator<Warning, App | null> {
  const read = old ? mergeAppUpdate(old, app, settings) : parseRunSpec(app, settings)
  yield* prefixPaths(path, definitionWarnings(app, read.ok ? read.value : null))
  if (read.ok) return read.value
  // A refused update leaves the old app in place; `run.ts` warns of it during the simulation.
  if (old !== undefined) return old
  const errors = appErrorsOf(read.error, app, settings).map((error) =>
    [error.path, error.words].filter(Boolean).join(': '),
  )
  yield warning('appRefused', path, { id: typeof app['id'] === 'string' ? app['id'] : '', errors: errors.join('; ') })
  return null
}

/** Keys of a pod that Marathon validates and stores, but that change nothing in the simulation. */
function* unsimulatedKeys(pod: ForeignDocument): Generator<readonly (string | number)[]> {
  if (pod['linuxInfo']) yield ['linuxInfo']
  for (const [k, container] of objectsAt(pod, 'containers').entries()) {
    for (const key of ['linuxInfo', 'check', 'tty']) if (container[key]) yield ['containers', k, key]
    if (objectAt(container, 'image')['pullConfig']) yield ['containers', k, 'image', 'pullConfig']
    for (const [n, { networkNames }] of objectsAt(container, 'endpoints').entries())
      if (Array.isArray(networkNames) && networkNames.length > 0)
        yield ['containers', k, 'endpoints', n, 'networkNames']
  }
}

function* podWarnings(pod: ForeignDocument, path: string, settings: ClusterView, hosts: Hosts): Generator<Warning> {
  yield* validationWarnings({ containers: [], ...pod }, path, settings)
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

/** `old`: undefined for a new app; for an update, the stored app, or null if that is not known. */
function* singleAppWarnings(
  app: ForeignDocument,
  path: string,
  settings: ClusterView,
  hosts: Hosts,
  old?: App | null,
): Generator<Warning, App | null> {
  const stored = yield* validationWarnings(app, path, settings, old)
  yield* prefixPaths(path, keyWarnings(app, 'app'))
  yield* variableWarnings(app['env'], `${path}/env`)
  if (old === undefined && !objectAt(app, 'container')['docker'])
    yield* missingStepWarnings(app['env'], `${path}/env`, 'pull', 'container.docker.image')
  if (old === undefined && [...asList(app['fetch']), ...asList(app['uris'])].length === 0)
    yield* missingStepWarnings(app['env'], `${path}/env`, 'fetch', 'fetch')
  yield* prefixPaths(path, hostWarnings(app, hosts))
  return stored
}

function* groupWarnings(group: ForeignDocument, path: string, settings: ClusterView, hosts: Hosts): Generator<Warning> {
  for (const { kind, id, document, path: memberPath } of listGroupDefinitions(group, path)) {
    if (kind === 'group') yield* prefixPaths(memberPath, keyWarnings(document, kind))
    if (kind !== 'app') continue
    // One invalid app makes Marathon refuse the whole group.
    for (const one of singleAppWarnings('id' in document ? { ...document, id } : document, memberPath, settings, hosts))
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

/** Each app is checked by itself, in linear time. Conflicts between apps show in the run. */
export function* appWarnings(document: ScenarioDocument, scenario: Scenario): Generator<Warning> {
  const { frameworks } = scenario
  const hosts = hostnamesAt(scenario, Infinity)
  const marathons = new Map<unknown, { settings: ClusterView; apps: Map<string, App | null> }>()
  const idOf = (app: ForeignDocument): string => canonicalPath(String(app['id']))
  for (const [i, spec] of frameworks.entries()) {
    if (spec.kind !== 'marathon') continue
    const [settings, apps] = [settingsOf(spec), new Map<string, App | null>()]
    marathons.set(spec.id, { settings, apps })
    for (const key of ['apps', 'pods'] as const)
      for (const [n, app] of spec[key].entries()) {
        const [path, id] = [`/frameworks/${i}/${key}/${n}`, idOf(app)]
        if (apps.has(id)) yield warning('appRepeated', path, { id })
        if (key === 'pods') yield* podWarnings(app, path, settings, hosts)
        apps.set(id, key === 'pods' ? null : yield* singleAppWarnings(app, path, settings, hosts))
      }
    yield* dependenciesIn(document, spec, `/frameworks/${i}`)
  }
  for (const [i, action] of (document.actions ?? []).entries()) {
    const marathon = marathons.get(action['framework'])
    if (!marathon) continue
    const { settings, apps } = marathon
    const pod = podOfAction(action)
    if (pod) yield* podWarnings(pod, `/actions/${i}/body`, settings, hosts)
    if (action.do === 'submitGroup') yield* groupWarnings(action.group, `/actions/${i}/group`, settings, hosts)
    if (action.do !== 'submitApp' && action.do !== 'updateApp') continue
    const old = action.do === 'updateApp' ? (apps.get(idOf(action.app)) ?? null) : undefined
    apps.set(idOf(action.app), yield* singleAppWarnings(action.app, `/actions/${i}/app`, settings, hosts, old))
  }
}

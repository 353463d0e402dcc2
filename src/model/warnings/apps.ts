/** Warnings about the apps in a scenario: Marathon refuses them, ignores a key, or a `MESOSCOPE_*` variable is wrong. */
import { isPlainObject } from '#base/json.ts'
import { appsInGroup } from '../import/apps.ts'
import { docAt, listAt } from '../import/dump/values.ts'
import { appErrorsOf } from '../import/judge.ts'
import { CONTAINER_STEPS, FAILURE_VARIABLES, failuresIn } from '../launchFailures.ts'
import { type ClusterView, EMPTY_CLUSTER, mergeAppUpdate } from '../marathon/answer.ts'
import { type Hosts, hostsAt } from '../marathon/hosts.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { parseRunSpec } from '../marathon/pod.ts'
import { podOfAction } from '../marathon/podDocument.ts'
import type { App } from '../marathon/shape.ts'
import { pointer } from '../pointer.ts'
import { MANNER_VARIABLES } from '../process.ts'
import { closest } from '../scenario/closest.ts'
import type { ForeignDocument, ScenarioDocument } from '../scenario/document.ts'
import type { MarathonSpec, Scenario } from '../scenario/types.ts'
import { below, definitionWarnings, dependencyWarnings, keyWarnings, knownIds, membersOf } from './definition.ts'
import { hostWarnings } from './hosts.ts'
import { meant, warning, type Warning } from './warning.ts'

const NUMBER = /^\s*\d+(?:\.\d+)?\s*$/

/** The valid values of each variable, and examples of them. */
const VARIABLES = new Map<string, readonly [isValid: (value: string) => boolean, examples: string]>([
  ...[MANNER_VARIABLES.healthyAfter, MANNER_VARIABLES.readyAfter].map(
    (name) => [name, [(value: string) => NUMBER.test(value) || value.trim() === 'never', '"30", "never"']] as const,
  ),
  ...[MANNER_VARIABLES.shutdown, FAILURE_VARIABLES.exit, FAILURE_VARIABLES.exitAfter].map(
    (name) => [name, [(value: string) => NUMBER.test(value), '"1", "30"']] as const,
  ),
  ...CONTAINER_STEPS.map(
    (step) => [FAILURE_VARIABLES[step], [(value: string) => /^\s*fail\s*$/i.test(value), '"fail"']] as const,
  ),
  [FAILURE_VARIABLES.memory, [(value) => NUMBER.test(value) || /^\s*leak\s*$/i.test(value), '"900", "leak"']],
])

/** `path`: of the app, or of its group. */
function* variableWarnings({ env }: ForeignDocument, path: (name: string) => string): Generator<Warning> {
  for (const [name, value] of Object.entries(isPlainObject(env) ? env : {})) {
    if (!/^MESOSCOPE_/i.test(name) || typeof value !== 'string') continue
    const [isValid, examples = ''] = VARIABLES.get(name) ?? []
    if (!isValid) yield warning('unknownVariable', path(name), { name, ...meant(closest(name, [...VARIABLES.keys()])) })
    else if (!isValid(value)) yield warning('badVariable', path(name), { name, examples })
  }
}

/** A pull or fetch can fail only if the app has one. */
function* stepWarnings(app: ForeignDocument, path: string): Generator<Warning> {
  const { env, container, fetch, uris } = app
  const { steps } = failuresIn(isPlainObject(env) ? env : {})
  const needs = (step: 'pull' | 'fetch', key: string) =>
    warning('needs', path + pointer('env', FAILURE_VARIABLES[step]), { key })
  if (steps.includes('pull') && !(isPlainObject(container) && container['docker']))
    yield needs('pull', 'container.docker.image')
  if (steps.includes('fetch') && ![fetch, uris].some((list) => Array.isArray(list) && list.length > 0))
    yield needs('fetch', 'fetch')
}

/** `old`: the app that the document updates. Returns the app that Marathon stores, or null. */
function* validationWarnings(
  app: ForeignDocument,
  path: string,
  settings: ClusterView,
  old?: App | null,
): Generator<Warning, App | null> {
  const read = old ? mergeAppUpdate(old, app, settings) : parseRunSpec(app, settings)
  yield* below(path, definitionWarnings(app, read.ok ? read.value : null))
  if (read.ok) return read.value
  // The run reports the refusal of an update.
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
  for (const [k, container] of listAt(pod, 'containers').entries()) {
    for (const key of ['linuxInfo', 'check', 'tty']) if (container[key]) yield ['containers', k, key]
    if (docAt(container, 'image')['pullConfig']) yield ['containers', k, 'image', 'pullConfig']
    for (const [n, { networkNames }] of listAt(container, 'endpoints').entries())
      if (Array.isArray(networkNames) && networkNames.length > 0)
        yield ['containers', k, 'endpoints', n, 'networkNames']
  }
}

function* podWarnings(pod: ForeignDocument, path: string, settings: ClusterView, hosts: Hosts): Generator<Warning> {
  yield* validationWarnings({ containers: [], ...pod }, path, settings)
  yield* below(path, keyWarnings(pod, 'pod'))
  for (const keys of unsimulatedKeys(pod)) yield warning('notSimulated', path + pointer(...keys))
  yield* variableWarnings({ env: pod['environment'] }, (name) => path + pointer('environment', name))
  for (const [k, { environment: env, image, artifacts }] of listAt(pod, 'containers').entries()) {
    const at = (name: string): string => path + pointer('containers', k, 'environment', name)
    yield* variableWarnings({ env }, at)
    const { steps } = failuresIn(isPlainObject(env) ? env : {})
    if (steps.includes('pull') && !image) yield warning('needs', at(FAILURE_VARIABLES.pull), { key: 'image' })
    if (steps.includes('fetch') && !artifacts) yield warning('needs', at(FAILURE_VARIABLES.fetch), { key: 'artifacts' })
  }
  yield* below(path, hostWarnings(pod, hosts))
}

/** `old`: null for an update of an app that is not known. */
function* ownWarnings(
  app: ForeignDocument,
  path: string,
  settings: ClusterView,
  hosts: Hosts,
  old?: App | null,
): Generator<Warning, App | null> {
  const stored = yield* validationWarnings(app, path, settings, old)
  yield* below(path, keyWarnings(app, 'app'))
  yield* variableWarnings(app, (name) => path + pointer('env', name))
  if (old === undefined) yield* stepWarnings(app, path)
  yield* below(path, hostWarnings(app, hosts))
  return stored
}

function* groupWarnings(group: ForeignDocument, path: string, settings: ClusterView, hosts: Hosts): Generator<Warning> {
  const paths = new Map(membersOf(group, path).map((member) => [member.id, member.path]))
  for (const app of appsInGroup(group)) {
    const own = paths.get(String(app['id'])) ?? path
    for (const one of validationWarnings(app, own, settings)) yield one.code === 'appRefused' ? { ...one, path } : one
    yield* below(own, hostWarnings(app, hosts))
    yield* variableWarnings(app, () => path)
  }
  yield* below(path, keyWarnings(group, 'group'))
}

/** A dependency may name whatever the same Marathon has at any time of the run. */
function dependenciesIn({ actions = [] }: ScenarioDocument, spec: MarathonSpec, path: string): Iterable<Warning> {
  const submitted = actions.flatMap((action, i) =>
    action['framework'] === spec.id
      ? ['app', 'group', 'body'].flatMap((key) => membersOf(action[key], `/actions/${i}/${key}`))
      : [],
  )
  const members = [...membersOf(spec.apps, `${path}/apps`), ...submitted]
  return dependencyWarnings(members, knownIds(members))
}

function settingsOf({ roles, flags }: MarathonSpec): ClusterView {
  return { ...EMPTY_CLUSTER, defaultRole: roles[0] ?? '*', features: new Set(flags.enableFeatures) }
}

/** Each app is checked by itself, in linear time. Conflicts between apps show in the run. */
export function* appWarnings(document: ScenarioDocument, scenario: Scenario): Generator<Warning> {
  const { frameworks } = scenario
  const hosts = hostsAt(scenario, Infinity)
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
        apps.set(id, key === 'pods' ? null : yield* ownWarnings(app, path, settings, hosts))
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
    apps.set(idOf(action.app), yield* ownWarnings(action.app, `/actions/${i}/app`, settings, hosts, old))
  }
}

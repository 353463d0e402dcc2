/** Warns of a constraint that names an agent by its id, although Marathon compares the host name. */
import { fieldOf, listOf } from '#base/json.ts'
import { refusedAttribute } from '../attributes.ts'
import { appsInGroup } from '../import/apps.ts'
import { emptyClusterOf, parseApp } from '../marathon/answer.ts'
import { prepareConstraints } from '../marathon/constraints.ts'
import { type Hosts, hostnamesAt } from '../marathon/hostnames.ts'
import { agentIdUsedAsHostname } from '../marathon/hosts.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { isPodDocument, podOfAction } from '../marathon/podDocument.ts'
import type { JsonDocument } from '../scenario/document.ts'
import type { Action, Scenario } from '../scenario/types.ts'
import { checkPortWarnings, requiredPortWarnings } from './definition.ts'
import { warning, type Warning } from './warning.ts'

/** Unvalidated constraints in an app's form, `[field, operator, value]`; a pod writes them as objects. */
function constraintsOf(document: JsonDocument): readonly unknown[] {
  if (!isPodDocument(document)) return listOf(document, 'constraints')
  return listOf(fieldOf(document['scheduling'], 'placement'), 'constraints').map((one) =>
    ['fieldName', 'operator', 'value'].map((key) => fieldOf(one, key) ?? ''),
  )
}

/** `document`: an app or a pod. `hosts`: host names by agent id, only where the two differ. */
export function* hostWarnings(document: JsonDocument, hosts: Hosts): Generator<Warning> {
  if (hosts.size === 0) return
  const path = isPodDocument(document) ? '/scheduling/placement/constraints' : '/constraints'
  const lists = constraintsOf(document).filter(
    (one): one is string[] => Array.isArray(one) && one.every((part) => typeof part === 'string'),
  )
  for (const constraint of prepareConstraints(lists)) {
    const id = agentIdUsedAsHostname(constraint, hosts)
    if (id !== null) yield warning('pinnedToId', path, { id, hostname: hosts.get(id) ?? '' })
  }
}

export function documentsOf(action: Action): readonly JsonDocument[] {
  if (action.do === 'submitApp' || action.do === 'updateApp') return [action.app]
  if (action.do === 'submitGroup') return appsInGroup(action.group)
  const pod = podOfAction(action)
  return pod ? [pod] : []
}

/** The warnings about health checks that cannot reach their port. Any update gives a check without a port the first. */
function checkWarnings(scenario: Scenario, document: JsonDocument, isUpdated: boolean): readonly Warning[] {
  const marathon = scenario.frameworks.find((spec) => spec.kind === 'marathon')
  if (!marathon || !('healthChecks' in document)) return []
  const app = parseApp(document, emptyClusterOf(marathon))
  if (!app.ok) return []
  return [...checkPortWarnings(document, app.value)].filter(({ code }) => !isUpdated || code !== 'checkWithoutPort')
}

/** The first agent that has refused to start. The path is its id. */
function refusedAgentWarnings({ agents }: Scenario, atMs: number): readonly Warning[] {
  for (const { id, attributes, startAtMs } of agents) {
    const entry = refusedAttribute(attributes)
    if (entry !== null && startAtMs <= atMs) return [warning('attributeRefused', id, { entry })]
  }
  return []
}

/** The warnings that explain why an app or pod does not get the hosts or the ports that it needs at a time. */
export function hostWarningsAt(scenario: Scenario, app: string, atMs: number): readonly Warning[] {
  const hosts = hostnamesAt(scenario, atMs)
  const actions = scenario.actions.filter((action) => action.atMs <= atMs)
  const isApp = (id: unknown): boolean => canonicalPath(String(id)) === app
  const documents = [
    ...scenario.frameworks.flatMap((spec) => (spec.kind === 'marathon' ? [...spec.apps, ...spec.pods] : [])),
    ...actions.flatMap(documentsOf),
  ].filter((one) => isApp(one['id']))
  // An update keeps the keys that it does not name, while a pod is replaced as a whole.
  const newest = documents.findLast(isPodDocument) ?? Object.assign({}, ...documents)
  const isUpdated = actions.some((action) => {
    if (action.do === 'updateApp') return isApp(action.app['id'])
    if (action.do === 'scaleApp') return isApp(action.app)
    return action.do === 'request' && (action.method === 'PUT' || action.method === 'PATCH')
  })
  return [
    ...hostWarnings(newest, hosts),
    ...requiredPortWarnings(newest),
    ...checkWarnings(scenario, newest, isUpdated),
    ...refusedAgentWarnings(scenario, atMs),
  ]
}

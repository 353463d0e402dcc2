/** Warns of a constraint that names an agent by its id: the simulation matches it, but a real cluster would not. */
import { fieldOf, listOf } from '#base/json.ts'
import { appsInGroup } from '../import/apps.ts'
import { prepareConstraints } from '../marathon/constraints.ts'
import { type Hosts, hostnamesAt } from '../marathon/hostnames.ts'
import { agentIdUsedAsHostname } from '../marathon/hosts.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { isPodDocument, podOfAction } from '../marathon/podDocument.ts'
import type { JsonDocument } from '../scenario/document.ts'
import type { Action, Scenario } from '../scenario/types.ts'
import { requiredPortWarnings } from './definition.ts'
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

/** The warnings about the hosts and host ports that an app or pod asks for at a time. */
export function hostWarningsAt(scenario: Scenario, app: string, atMs: number): readonly Warning[] {
  const hosts = hostnamesAt(scenario, atMs)
  const documents = [
    ...scenario.frameworks.flatMap((spec) => (spec.kind === 'marathon' ? [...spec.apps, ...spec.pods] : [])),
    ...scenario.actions.filter((action) => action.atMs <= atMs).flatMap(documentsOf),
  ].filter((one) => canonicalPath(String(one['id'])) === app)
  // An update keeps the keys that it does not name, while a pod is replaced as a whole.
  const newest = documents.findLast(isPodDocument) ?? Object.assign({}, ...documents)
  return [...hostWarnings(newest, hosts), ...requiredPortWarnings(newest)]
}

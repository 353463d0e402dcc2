/** Decides whether a state file belongs to the scenario or the apps that `serve` is given. */
import { sameJson } from '#base/json.ts'
import { withoutStatusFields } from '#model/import/apps.ts'
import { BCS_CLUSTER, DCOS_FLAGS } from '#model/import/dcos.ts'
import { listDefinitions } from '#model/import/members.ts'
import { expandAgent } from '#model/scenario/agent.ts'
import type { JsonDocument, ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'

/** Leaves out what releases differ in: the agents' flags, and the `InnerIP` that they get for BCS processes. */
function comparableAgents({ agents }: ScenarioDocument) {
  return agents
    .flatMap(expandAgent)
    .map(({ flags: _flags, attributes, ...agent }) => ({ ...agent, attributes: { ...attributes, InnerIP: '' } }))
}

const processesOf = ({ actions = [] }: ScenarioDocument) => actions.flatMap((action) => action['process'] ?? [])

function definitionsOf({ actions = [] }: ScenarioDocument) {
  const definitions = actions.flatMap((action) => listDefinitions(action['app'] ?? action['group'] ?? action['body']))
  return definitions.filter(({ kind, document }) => kind !== 'group' && 'id' in document)
}

/** Releases differ in what they keep of an app's saved status. */
const isSameApp = (a: JsonDocument, b: JsonDocument): boolean =>
  sameJson(withoutStatusFields(a), withoutStatusFields(b))

/**
 * Releases differ in the flags of the default cluster, and in whether they submit fragments and earlier versions of an
 * app. So imported apps match if the stored scenario has the same agents, the same ids, and each requested definition.
 */
function hasSameApps(requested: ScenarioDocument, stored: ScenarioDocument): boolean {
  const [wanted, present] = [definitionsOf(requested), definitionsOf(stored)]
  const wantedIds = new Set(wanted.map(({ id }) => id))
  return (
    sameJson(comparableAgents(requested), comparableAgents(stored)) &&
    sameJson(processesOf(requested), processesOf(stored)) &&
    present.every(({ id }) => wantedIds.has(id)) &&
    wanted.every(({ id, document }) => present.some((one) => one.id === id && isSameApp(one.document, document)))
  )
}

export function isSameScenario(requested: ScenarioDocument, stored: ScenarioDocument): boolean {
  const isMadeFromApps = requested.master === DCOS_FLAGS.master || requested.frameworks === BCS_CLUSTER.frameworks
  return printScenario(requested) === printScenario(stored) || (isMadeFromApps && hasSameApps(requested, stored))
}

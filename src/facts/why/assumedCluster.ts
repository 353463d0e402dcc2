/** An app that is imported alone runs on a default cluster, so an answer about it may not hold elsewhere. */
import type { AssumedCluster } from '#model/explanation.ts'
import { BCS_CLUSTER, DCOS_CLUSTER } from '#model/import/dcos.ts'
import { containsRanges, equalResources, portRanges, resourcesOf } from '#model/resources.ts'
import { DEFAULT_AGENT_RESOURCES, expandAgent } from '#model/scenario/agent.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Scenario } from '#model/scenario/types.ts'

export const isDefaultDcosCluster = (scenario: Scenario): boolean => hasAgentsOf(DCOS_CLUSTER, scenario)

function hasAgentsOf(cluster: ScenarioDocument, { title, agents }: Scenario): boolean {
  if (title !== cluster.title) return false
  const defaults = cluster.agents.flatMap(expandAgent).map(({ resources }) => resourcesOf(String(resources)))
  return (
    agents.length === defaults.length &&
    agents.every(({ resources }, k) => equalResources(resources, defaults[k] ?? []))
  )
}

/** Null if the scenario has agents of its own. */
export function assumedClusterOf(scenario: Scenario, fixedPorts: readonly number[]): AssumedCluster | null {
  if (hasAgentsOf(BCS_CLUSTER, scenario)) return { name: 'BCS', nonDefaultPorts: [] }
  if (!isDefaultDcosCluster(scenario)) return null
  const mesosPorts = portRanges(resourcesOf(DEFAULT_AGENT_RESOURCES))
  return { name: 'DC/OS', nonDefaultPorts: fixedPorts.filter((port) => !containsRanges(mesosPorts, [[port, port]])) }
}

/** An imported app with a fixed host port may run on the default cluster, and yet wait on the user's own. */
import { DCOS_FEATURES, DCOS_ROLE } from '#model/import/dcos.ts'
import { EMPTY_CLUSTER } from '#model/marathon/answer.ts'
import { parseRunSpec } from '#model/marathon/pod.ts'
import { hostPorts } from '#model/marathon/task.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { documentsOf } from '#model/warnings/hosts.ts'
import { assumedClusterOf, isDefaultDcosCluster } from '#facts/why/assumedCluster.ts'
import { assumedClusterText, type Formats } from './whyText.ts'

/** Names the default cluster and the ports that depend on it; null if no submitted app or pod has such a port. */
export function assumedPortsText(words: Formats, scenario: Scenario): string | null {
  if (!isDefaultDcosCluster(scenario)) return null
  const marathon = { ...EMPTY_CLUSTER, defaultRole: DCOS_ROLE, features: new Set(DCOS_FEATURES) }
  const fixedPorts = scenario.actions.flatMap(documentsOf).flatMap((definition) => {
    const parsed = parseRunSpec(definition, marathon)
    return parsed.ok ? hostPorts(parsed.value).flatMap((port) => port || []) : []
  })
  const assumed = assumedClusterOf(scenario, [...new Set(fixedPorts)])
  return assumed && assumed.nonDefaultPorts.length > 0 ? assumedClusterText(words, assumed) : null
}

/** `GET /state` of the master. Source: readonly_handler.cpp, state; common/http.cpp, json. */
import { secondsAt } from '#base/units.ts'
import type { JsonObject } from '#model/marathon/jsonText.ts'
import type { WorldView } from '../../../kernel/definition.ts'
import type { LiveServerInfo } from '../../served.ts'
import { agentJson, recoveredAgents, VERSION } from './agents.ts'
import { flagsAnswer } from './flags.ts'
import { frameworksAnswer } from './frameworks.ts'
import { domainJson } from './values.ts'
import { addressOf, masterInfoOf, masterView } from './view.ts'

/** The answer to `GET /state`, or null while no master leads. `served`: set if the simulation is served over HTTP. */
export function stateAnswer(world: WorldView, served: LiveServerInfo | null = null): JsonObject | null {
  const view = masterView(world, served)
  if (!view) return null
  const { data, scenario } = view
  const { id, hostname, port } = masterInfoOf(view)
  const { domain } = scenario.master
  const pid = `master@${addressOf(view, hostname, port)}`
  const domainField = domain ? { domain: domainJson(domain) } : {}
  const slaves = [...data.agents.values()].map((agent) => agentJson(view, agent))
  const activeCount = slaves.filter(({ active }) => active).length
  return {
    ...VERSION,
    start_time: secondsAt(data.startedAt),
    elected_time: secondsAt(data.startedAt),
    id,
    pid,
    hostname,
    capabilities: ['AGENT_UPDATE', 'AGENT_DRAINING', 'QUOTA_V2'],
    activated_slaves: activeCount,
    deactivated_slaves: slaves.length - activeCount,
    unreachable_slaves: data.unreachable.size,
    ...domainField,
    leader: pid,
    leader_info: { id, pid, port, hostname, ...domainField },
    ...flagsAnswer(scenario.master),
    slaves,
    recovered_slaves: recoveredAgents(view),
    ...frameworksAnswer(view),
    orphan_tasks: [],
  }
}

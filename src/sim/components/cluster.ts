/** The components of a cluster without BCS, and the processes that run from the start. */
import { messageEntry } from '#model/messages/index.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { ClusterDefinition, Definition, Invariant, ProcessPlan } from '../kernel/definition.ts'
import { ACTIONS } from './actions.ts'
import { agentProcess, AGENT_DEFINITIONS } from './agent/agent.ts'
import { AGENT_INVARIANTS } from './agent/invariants.ts'
import { BATCH } from './batch/batch.ts'
import { HOARDER } from './batch/hoarder.ts'
import { bcsHosts } from './bcs/processes.ts'
import { CLIENT_DEFINITIONS, clientProcess } from './client/client.ts'
import { DRIVER } from './driver/driver.ts'
import { EXTERNAL } from './external/external.ts'
import { LIBRARY } from './driver/library.ts'
import { frameworkProcess } from './frameworkProcess.ts'
import { MARATHON_DEFINITIONS } from './marathon/marathon.ts'
import { MASTER_DEFINITIONS, masterProcess } from './master/master.ts'
import { MASTER_INVARIANTS } from './master/invariants.ts'

const DEFINITIONS: readonly Definition[] = [
  ...MASTER_DEFINITIONS,
  ...AGENT_DEFINITIONS,
  DRIVER,
  LIBRARY,
  BATCH,
  HOARDER,
  EXTERNAL,
  ...MARATHON_DEFINITIONS,
  ...CLIENT_DEFINITIONS,
]

const INVARIANTS: readonly Invariant[] = [...MASTER_INVARIANTS, ...AGENT_INVARIANTS]

type Boot = ProcessPlan & { readonly startAtMs: number }

function boot(scenario: Scenario): readonly Boot[] {
  const agents = scenario.agents.map((spec) => ({ ...agentProcess(spec), startAtMs: spec.startAtMs }))
  const frameworks = scenario.frameworks.flatMap((spec): readonly Boot[] => {
    const plan = frameworkProcess(spec)
    return plan ? [{ ...plan, startAtMs: spec.startAtMs }] : []
  })
  const client = clientProcess(scenario)
  return [
    { ...masterProcess(scenario), startAtMs: 0 },
    ...bcsHosts(scenario),
    ...agents,
    ...frameworks,
    ...(client ? [client] : []),
  ]
}

/** The common components, and further ones. */
export function clusterWith(more: readonly Definition[]): ClusterDefinition {
  const definitions = new Map([...DEFINITIONS, ...more].map((definition) => [definition.kind, definition]))
  return { definitions, entry: messageEntry, boot, actions: ACTIONS, invariants: INVARIANTS }
}

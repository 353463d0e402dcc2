/**
 * Lists the components that every simulated cluster needs (`CORE`), and the processes that start with a scenario. Rarer
 * components and actions are in `parts/`, so that the page can load them on demand.
 */
import { refusedAttribute } from '#model/attributes.ts'
import { messageEntry } from '#model/messages/index.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { ClusterDefinition, Definition, ProcessPlan } from '../kernel/definition.ts'
import { agentProcess, AGENT_DEFINITIONS } from './agent/agent.ts'
import { bcsHosts } from './bcs/processes.ts'
import { CLIENT_DEFINITIONS, clientProcess } from './client/client.ts'
import { DRIVER } from './driver/driver.ts'
import { LIBRARY } from './driver/library.ts'
import { frameworkProcess } from './frameworkProcess.ts'
import { MARATHON_ACTIONS } from './marathon/actions.ts'
import { MARATHON_DEFINITIONS } from './marathon/marathon.ts'
import { MASTER_DEFINITIONS, masterProcess } from './master/master.ts'
import { ANSWER_OFFER } from './offerAnswers.ts'

const DEFINITIONS: readonly Definition[] = [
  ...MASTER_DEFINITIONS,
  ...AGENT_DEFINITIONS,
  DRIVER, // Connects a scheduler to the v0 API.
  LIBRARY, // The same for the v1 API.
  ...MARATHON_DEFINITIONS,
  ...CLIENT_DEFINITIONS,
]

type ScheduledProcess = ProcessPlan & { readonly startAtMs: number }

function boot(scenario: Scenario): readonly ScheduledProcess[] {
  const agents = scenario.agents
    .filter(({ attributes }) => refusedAttribute(attributes) === null)
    .map((spec) => ({ ...agentProcess(spec), startAtMs: spec.startAtMs }))
  const frameworks = scenario.frameworks.flatMap((spec): readonly ScheduledProcess[] => {
    const plan = frameworkProcess(spec)
    return plan ? [{ ...plan, startAtMs: spec.startAtMs }] : []
  })
  const client = clientProcess(scenario)
  return [
    { ...masterProcess(scenario), startAtMs: 0 },
    ...bcsHosts(scenario), // BCS is Tencent's framework.
    ...agents,
    ...frameworks,
    ...(client ? [client] : []),
  ]
}

const byKind = (definitions: readonly Definition[]) => new Map(definitions.map((one) => [one.kind, one]))

export const CORE = {
  definitions: byKind(DEFINITIONS),
  entry: messageEntry,
  boot,
  actions: { ...MARATHON_ACTIONS, answerOffer: ANSWER_OFFER },
  invariants: [],
} satisfies ClusterDefinition

export interface Part {
  /** A definition replaces an earlier one of its kind. */
  readonly definitions?: readonly Definition[]
  readonly actions?: ClusterDefinition['actions']
}

export function withParts(cluster: ClusterDefinition, parts: readonly Part[]): ClusterDefinition {
  if (parts.length === 0) return cluster
  return {
    ...cluster,
    definitions: byKind([...cluster.definitions.values(), ...parts.flatMap((part) => part.definitions ?? [])]),
    actions: Object.assign({}, cluster.actions, ...parts.map((part) => part.actions)),
  }
}

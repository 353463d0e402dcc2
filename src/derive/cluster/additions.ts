/** What "Add agent" and "Add framework" add to a scenario. */
import { formatResources } from '#model/resources.ts'
import type { AgentDocument, FrameworkDocument, ScenarioDocument } from '#model/scenario/document.ts'
import type { Scenario } from '#model/scenario/types.ts'

export const ADDED_KINDS = ['batch', 'marathon', 'bcs'] as const
export type AddedKind = (typeof ADDED_KINDS)[number]

/** A run with an end is extended to this long after the new framework's start. */
const RUN_ON_MS = 30_000

function takenNames({ agents, actions, frameworks, roles }: Scenario): Set<string> {
  return new Set([
    ...agents.map(({ id }) => id),
    ...actions.flatMap((action) => (action.do === 'addAgent' ? [action.agent.id] : [])),
    ...frameworks.flatMap((framework) => [framework.id, ...framework.roles]),
    ...Object.keys(roles),
  ])
}

function numbered(taken: ReadonlySet<string>, stem: string, first: number): string {
  let n = first
  while (taken.has(`${stem}-${n}`)) n += 1
  return `${stem}-${n}`
}

/**
 * `wanted` if it is free, else the next name like those of the other agents: `agent-4`. Several agents get their own
 * numbers after that id, so that no other name may begin with it.
 */
export function nextAgentId(scenario: Scenario, count = 1, wanted?: string): string {
  const taken = new Set([...takenNames(scenario)].flatMap((id) => (count > 1 ? [id, id.replace(/-\d+$/, '')] : id)))
  if (wanted !== undefined && !taken.has(wanted)) return wanted
  return numbered(taken, /^(.+)-\d+$/.exec(scenario.agents[0]?.id ?? '')?.[1] ?? 'agent', scenario.agents.length + 1)
}

/** An agent of the size of the first one. */
export function nextAgent(scenario: Scenario): AgentDocument {
  const [first] = scenario.agents
  const id = nextAgentId(scenario)
  return first ? { id, resources: formatResources(first.resources) } : { id }
}

/** Each new framework has a role of its own, because weights and quotas belong to roles. */
export function withFramework(
  document: ScenarioDocument,
  scenario: Scenario,
  kind: AddedKind,
  startAtMs: number,
): ScenarioDocument {
  const taken = takenNames(scenario)
  const id = taken.has(kind) ? numbered(taken, kind, 2) : kind
  const common = { id, role: id, startAtMs }
  // One task for each offer and no filter, so that every task is a decision of the allocator.
  const tasks = [{ id, count: 8, cpus: 1, mem: 512, perOffer: 1 }]
  const framework: FrameworkDocument = kind === 'batch' ? { ...common, kind, refuseMs: 0, tasks } : { ...common, kind }
  const { untilMs } = document
  const end = typeof untilMs === 'number' ? { untilMs: Math.max(untilMs, startAtMs + RUN_ON_MS) } : {}
  return { ...document, frameworks: [...document.frameworks, framework], ...end }
}

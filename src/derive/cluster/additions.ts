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

/** An agent of the size of the first one. */
export function nextAgent(scenario: Scenario): AgentDocument {
  const [first] = scenario.agents
  const id = numbered(
    takenNames(scenario),
    /^(.+)-\d+$/.exec(first?.id ?? '')?.[1] ?? 'agent',
    scenario.agents.length + 1,
  )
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
  const tasks = [{ id: `${id}-job`, count: 8, cpus: 1, mem: 512, perOffer: 1 }]
  const framework: FrameworkDocument = kind === 'batch' ? { ...common, kind, refuseMs: 0, tasks } : { ...common, kind }
  const { untilMs } = document
  const end = typeof untilMs === 'number' ? { untilMs: Math.max(untilMs, startAtMs + RUN_ON_MS) } : {}
  return { ...document, frameworks: [...document.frameworks, framework], ...end }
}

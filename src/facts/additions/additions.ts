/** Default names and settings for the agent or framework that the "Add agent" and "Add framework" buttons create. */
import { DCOS_FLAGS } from '#model/import/dcos.ts'
import { AGENT_FLAGS } from '#model/scenario/agent.ts'
import { canonical } from '#model/scenario/canonical.ts'
import type { AgentDocument, FrameworkDocument, ScenarioDocument } from '#model/scenario/document.ts'
import { team } from '#model/scenario/team.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { hasDcosTimeouts, withTimeoutsOfCluster } from '#model/settings/dcosTimeouts.ts'
import { componentsOf } from '../trace/components.ts'

export const ADDED_KINDS = ['batch', 'marathon', 'bcs'] as const
export type AddedKind = (typeof ADDED_KINDS)[number]

/** If the scenario has an end time, the run lasts at least this long after the new framework starts. */
const MIN_RUN_AFTER_START_MS = 30_000

function takenNames(scenario: Scenario): Set<string> {
  const ofFrameworks = scenario.frameworks.flatMap(({ id, roles }) => [id, ...roles])
  return new Set([...componentsOf(scenario).agents, ...ofFrameworks, ...Object.keys(scenario.roles)])
}

const stemOf = (id = ''): string | undefined => /^(.+)-\d+$/.exec(id)?.[1]

function freeName(taken: ReadonlySet<string>, stem: string, first: number): string {
  let n = first
  while (taken.has(`${stem}-${n}`)) n += 1
  return `${stem}-${n}`
}

/**
 * An unused agent id: `wanted` if it is free, else one in the style of the first agent, such as `agent-4`. With `count`
 * > 1 the id is a prefix (`rack` yields `rack-1`, `rack-2`), so an existing `rack-1` also rules out `rack`.
 */
export function nextAgentId(scenario: Scenario, count = 1, wanted?: string): string {
  const taken = new Set([...takenNames(scenario)].flatMap((id) => (count > 1 ? [id, id.replace(/-\d+$/, '')] : id)))
  if (wanted !== undefined && !taken.has(wanted)) return wanted
  const { agents } = scenario
  const stem = stemOf(agents[0]?.id) ?? 'agent'
  // A group's numbers have gaps where agents were removed.
  const lastNumber = agents.every(({ id }) => stemOf(id) === stem)
    ? Number(agents.at(-1)?.id.slice(stem.length + 1))
    : 0
  return freeName(taken, stem, Math.max(agents.length, lastNumber || 0) + 1)
}

/** Continues the numbering of a rack whose hosts have a prefix of their own: `b-4` after `b-1` to `b-3`. */
export function nextAgentIdInRack(scenario: Scenario, members: readonly string[]): string {
  const stem = stemOf(members[0])
  const isShared = scenario.agents.some(({ id }) => stemOf(id) === stem && !members.includes(id))
  return stem === undefined || isShared
    ? nextAgentId(scenario)
    : freeName(takenNames(scenario), stem, members.length + 1)
}

/** Empty if they are the defaults. */
export function flagsOfFirstAgent(scenario: Scenario): Pick<AgentDocument, 'flags'> {
  const [first] = scenario.agents
  if (!first && hasDcosTimeouts(scenario)) return { flags: DCOS_FLAGS.agent }
  const flags = canonical(AGENT_FLAGS, first?.flags ?? {}) as NonNullable<AgentDocument['flags']>
  return Object.keys(flags).length > 0 ? { flags } : {}
}

/** A name for a new framework and its role: `wanted`, or else `wanted-2`. */
export function unusedName(scenario: Scenario, wanted: string): string {
  const taken = takenNames(scenario)
  return taken.has(wanted) ? freeName(taken, wanted, 2) : wanted
}

/** Adds a framework to `document` (`scenario` is its parsed form), in a new role: weights and quotas are per role. */
export function withFramework(
  document: ScenarioDocument,
  scenario: Scenario,
  kind: AddedKind,
  startAtMs: number,
): ScenarioDocument {
  const id = unusedName(scenario, kind)
  const framework = kind === 'batch' ? team(id, { count: 8, cpus: 1, mem: 512 }) : { id, kind, role: id }
  return withLateFramework(document, { ...framework, startAtMs })
}

/** Adds a framework that starts during the run, and gives it time before the run ends. */
export function withLateFramework(
  document: ScenarioDocument,
  framework: FrameworkDocument,
  minRunMs = MIN_RUN_AFTER_START_MS,
): ScenarioDocument {
  const minEndMs = (framework.startAtMs ?? 0) + minRunMs
  const end = typeof document.untilMs === 'number' ? { untilMs: Math.max(document.untilMs, minEndMs) } : {}
  return { ...document, frameworks: [...document.frameworks, withTimeoutsOfCluster(document, framework)], ...end }
}

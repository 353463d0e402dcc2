/** The form's edits of a scenario's JSON document. Pure functions; keys unknown to the form are kept. */
import { asList, memberAt } from '#base/json.ts'
import { agentIdsOf, expandedIds } from '#model/scenario/agent.ts'
import type { FrameworkDocument, ScenarioDocument } from '#model/scenario/document.ts'
import { team } from '#model/scenario/team.ts'
import { withTimeoutsOfCluster } from '#model/settings/dcosTimeouts.ts'
import { sum } from 'd3'
import { type Path, replaceAt } from './replaceAt.ts'

/** `replaceAt` for a scenario document. */
export function withValue(document: ScenarioDocument, path: Path, value: unknown): ScenarioDocument {
  return replaceAt(document, path, value) as ScenarioDocument // The editor validates it before it runs.
}

/** Like `withValue`, but an object that loses its last key, such as an agent's flags, is removed too. */
export function withValuePruningParent(document: ScenarioDocument, path: Path, value: unknown): ScenarioDocument {
  const [changed, parent] = [withValue(document, path, value), path.slice(0, -1)]
  return Object.keys(memberAt(changed, parent) ?? {}).length > 0 ? changed : withValue(changed, parent, undefined)
}

/** Adds an entry at the end of the list at a path. */
export function withEntry(document: ScenarioDocument, path: Path, entry: unknown): ScenarioDocument {
  return withValue(document, path, [...asList(memberAt(document, path)), entry])
}

/** The ids of all frameworks, groups and agents, including the agents that actions add. */
function takenIds({ agents, frameworks, actions = [] }: ScenarioDocument): ReadonlySet<string> {
  const addedAgents = actions.flatMap((action) => (action.do === 'addAgent' ? [action.agent] : []))
  return new Set([
    ...[...agents, ...addedAgents].flatMap(({ id, count }) => [id, ...expandedIds(id, count)]),
    ...frameworks.map(({ id }) => id),
  ])
}

/** A free name such as `team-3`. */
function unusedId(document: ScenarioDocument, prefix: string, firstNumber: number): string {
  const taken = takenIds(document)
  let n = firstNumber
  while (taken.has(`${prefix}-${n}`)) n += 1
  return `${prefix}-${n}`
}

/** Counts like the columns of a spreadsheet: 0 is `a`, 25 is `z`, 26 is `aa`. */
const letters = (n: number): string => (n < 26 ? '' : letters(Math.floor(n / 26) - 1)) + (10 + (n % 26)).toString(36)

/** A free name such as `agent-b`. It ends in a letter, because the group's agents append their numbers. */
function unusedGroupId(document: ScenarioDocument): string {
  const taken = new Set([...takenIds(document)].map((id) => id.replace(/-\d+$/, '')))
  let n = document.agents.length
  while (taken.has(`agent-${letters(n)}`)) n += 1
  return `agent-${letters(n)}`
}

const UNCOPIED_AGENT_KEYS = ['overrides', 'agentId', 'hostname', 'reserved', 'executors', 'tasks']

/** Adds a group of agents like the last one, without its identity and what runs on it. */
export function withNewAgent(document: ScenarioDocument): ScenarioDocument {
  const copied = Object.entries(document.agents.at(-1) ?? {}).filter(([key]) => !UNCOPIED_AGENT_KEYS.includes(key))
  return withEntry(document, ['agents'], { ...Object.fromEntries(copied), id: unusedGroupId(document) })
}

export function withNewFramework(document: ScenarioDocument): ScenarioDocument {
  const id = unusedId(document, 'batch', document.frameworks.length + 1)
  return withEntry(document, ['frameworks'], { id, kind: 'batch' })
}

/** Rounds before the first offer, and after the last launch. Halfway through one, no offer distorts the shares. */
const SPARE_ROUNDS = 5.5

/** Teams may need an allocation round for each task, so a run that would end before their split gets longer. */
export function withTimeForTeams(document: ScenarioDocument): ScenarioDocument {
  const { frameworks, master, untilMs } = document
  const tasks = frameworks.flatMap((framework) => (framework.kind === 'batch' ? (framework.tasks ?? []) : []))
  const rounds = sum(tasks, ({ count, perOffer }) => (perOffer ? Math.ceil((count ?? 1) / perOffer) : 0))
  const neededMs = Math.round((rounds + SPARE_ROUNDS) * (master?.allocationIntervalMs ?? 1000))
  return typeof untilMs === 'number' && untilMs < neededMs ? { ...document, untilMs: neededMs } : document
}

export function withNewTeam(document: ScenarioDocument): ScenarioDocument {
  const id = unusedId(document, 'team', document.frameworks.filter(({ kind }) => kind === 'batch').length + 1)
  return withTimeForTeams(withEntry(document, ['frameworks'], team(id, { count: 20, cpus: 1, mem: 128 })))
}

/** Renames a framework. A role of the same name follows, unless something else in the document may refer to it. */
export function withFrameworkId(document: ScenarioDocument, index: number, id: string): ScenarioDocument {
  const path = ['frameworks', index]
  const { id: oldId = '', role } = document.frameworks[index] ?? {}
  const rest = JSON.stringify(withValue(document, path, undefined))
  const isOwnRole = role === oldId && !rest.includes(`"${role}"`) && !rest.includes(`(${role})`)
  const renamed = withValue(document, [...path, 'id'], id)
  return isOwnRole ? withValue(renamed, [...path, 'role'], id) : renamed
}

const KEYS_KEPT_ACROSS_KINDS = ['id', 'kind', 'name', 'role', 'roles', 'startAtMs', 'stopAtMs']

/** Changes the kind of a framework. It keeps its names, roles and lifetime. Its other keys are those of `former`. */
export function withKind(
  document: ScenarioDocument,
  index: number,
  kind: FrameworkDocument['kind'],
  former?: FrameworkDocument,
): ScenarioDocument {
  const kept = Object.entries(document.frameworks[index] ?? {}).filter(([key]) => KEYS_KEPT_ACROSS_KINDS.includes(key))
  const restored = Object.entries(former ?? {}).filter(([key]) => !KEYS_KEPT_ACROSS_KINDS.includes(key))
  const framework = { ...Object.fromEntries([...kept, ...restored]), kind } as FrameworkDocument
  return withValue(document, ['frameworks', index], former ? framework : withTimeoutsOfCluster(document, framework))
}

/** Sets a framework's `role`, or its `roles` if the text is a list: `dev, prod`. An empty text gives the default role. */
export function withRoles(document: ScenarioDocument, index: number, text: string): ScenarioDocument {
  const path = ['frameworks', index]
  const roles = text
    .split(/[,，]/)
    .map((role) => role.trim())
    .filter((role) => role !== '')
  const withoutFlag = withValuePruningParent(document, [...path, 'flags', 'mesosRole'], undefined)
  const withRole = withValue(withoutFlag, [...path, 'role'], roles.length > 1 ? undefined : roles[0])
  return withValue(withRole, [...path, 'roles'], roles.length > 1 ? roles : undefined)
}

/** Renames a role; null if another role has the name. */
export function withRoleName(document: ScenarioDocument, name: string, newName: string): ScenarioDocument | null {
  const roles = document.roles ?? {}
  if (newName !== name && Object.hasOwn(roles, newName)) return null
  const renamed = Object.entries(roles).map(([key, role]) => [key === name ? newName : key, role])
  return { ...document, roles: Object.fromEntries(renamed) }
}

/** Adds a slow link between the first agent and the master. */
export function withNewLink(document: ScenarioDocument): ScenarioDocument {
  const [agent = 'agent-1'] = document.agents.flatMap(agentIdsOf)
  return withEntry(document, ['network', 'links'], { between: [agent, 'master'], latencyMs: [100, 200] })
}

export function withNewRole(document: ScenarioDocument): ScenarioDocument {
  let n = 1
  while (`role-${n}` in (document.roles ?? {})) n += 1
  return withValue(document, ['roles', `role-${n}`], { weight: 1 })
}

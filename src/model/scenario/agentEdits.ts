/**
 * Edits one agent of a scenario document, whether `agents` lists it or an `addAgent` adds it. In a counted group, only
 * what differs is written. For `node-3`:
 *
 *     { id: 'node', count: 4 }   →   { id: 'node', count: 4, overrides: { 3: { resources: 'cpus:8' } } }
 */
import { sameJson } from '#base/json.ts'
import { formatResources } from '../resources.ts'
import { agentIdsOf, DEFAULT_AGENT_RESOURCES, expandAgent } from './agent.ts'
import type { Action, AgentDocument, ScenarioDocument } from './document.ts'
import { parseAgentResources, withExplicitPorts } from './leaves.ts'
import { splitAttributes } from './attributesFlag.ts'

export interface FoundAgent {
  /** Without `count`. */
  readonly agent: AgentDocument
  readonly startsAtMs: number
}

export function findAgent({ agents, actions = [] }: ScenarioDocument, id: string): FoundAgent | null {
  const found = [
    ...agents.map((agent) => ({ agent, startsAtMs: agent.startAtMs ?? 0 })),
    ...actions.flatMap((action) => (action.do === 'addAgent' ? { agent: action.agent, startsAtMs: action.atMs } : [])),
  ].find(({ agent }) => agentIdsOf(agent).includes(id))
  const agent = found && expandAgent(found.agent).find((one) => one.id === id)
  return agent ? { ...found, agent } : null
}

type Changes = Pick<AgentDocument, 'resources' | 'attributes'>

/** The values of `changed` that mean something else than those of `entry`, however they are spelled. */
function differences(entry: AgentDocument, changed: AgentDocument): Changes {
  const [before, after] = [resourceValues(entry), resourceValues(changed)]
  const hasSameResources = before.size === after.size && [...before].every(([key, value]) => after.get(key) === value)
  const { resources = DEFAULT_AGENT_RESOURCES, attributes = {} } = changed
  return {
    ...(!hasSameResources && { resources }),
    ...(!sameJson(entry.attributes ?? {}, attributes) && { attributes }),
  }
}

/** Empty if no agent of the entry is left. */
function changedEntry(entry: AgentDocument, id: string, changed: AgentDocument | null): readonly AgentDocument[] {
  const changes = changed && differences(entry, changed)
  const isSame = sameJson(changes, {})
  if (entry.count === undefined) return changed ? [isSame ? entry : changed] : []
  const number = id.slice(entry.id.length + 1)
  const { overrides: { [number]: _former, ...others } = {}, ...group } = entry
  const overrides = { ...others, ...(!isSame && { [number]: changes }) }
  // Removing the last agents shortens the group, so that their names are free for new ones.
  let { count } = entry
  while (!changed && overrides[count] === null) delete overrides[count--]
  const result = { ...group, count, ...(Object.keys(overrides).length > 0 && { overrides }) }
  return agentIdsOf(result).length > 0 ? [result] : []
}

/** Gives an agent other resources or attributes; null removes it, and leaves what refers to it to `withoutOrphans`. */
export function withAgent(document: ScenarioDocument, id: string, changed: AgentDocument | null): ScenarioDocument {
  const edited = (entry: AgentDocument) => (agentIdsOf(entry).includes(id) ? changedEntry(entry, id, changed) : null)
  const actions = document.actions?.flatMap((action): Action | readonly Action[] =>
    action.do === 'addAgent' ? (edited(action.agent)?.map((agent) => ({ ...action, agent })) ?? action) : action,
  )
  return {
    ...document,
    agents: document.agents.flatMap((entry) => edited(entry) ?? entry),
    ...(actions && { actions }),
  }
}

/** An agent's resources as texts: `cpus` → `4`, `mem(prod)` → `512`, `ports` → `[31000-32000]`. */
export function resourceValues({ resources = DEFAULT_AGENT_RESOURCES }: AgentDocument): ReadonlyMap<string, string> {
  const parsed = parseAgentResources(resources)
  const texts = parsed.ok ? parsed.value.map((entry) => formatResources([entry])) : []
  return new Map(texts.map((text) => [text.slice(0, text.lastIndexOf(':')), text.slice(text.lastIndexOf(':') + 1)]))
}

/** Sets one of the `resourceValues`. `0` and `[]` remove it. */
export function withResource(agent: AgentDocument, key: string, value: string): AgentDocument {
  const entries = [...new Map(resourceValues(agent)).set(key, value)].filter(
    ([, text]) => text !== '0' && text !== '[]',
  )
  const changed = { ...agent, resources: withExplicitPorts(entries.map((entry) => entry.join(':')).join(';')) }
  // The default ports are spelled out only where they were before, so that setting a value back restores the text.
  const shorter = { ...agent, resources: changed.resources.replace(/;?ports:\[[^\]]*\]/, '') }
  const hadPorts = (agent.resources ?? DEFAULT_AGENT_RESOURCES).includes('ports')
  return !hadPorts && differences(shorter, changed).resources === undefined ? shorter : changed
}

export function attributesText({ attributes = {} }: AgentDocument): string {
  return Object.entries(attributes)
    .map((pair) => pair.join(':'))
    .join(';')
}

/** Sets attributes from a text such as `rack:a;zone:west` or `rack:a, zone:west`. Null if it is malformed. */
export function withAttributes({ attributes: _old, ...agent }: AgentDocument, text: string): AgentDocument | null {
  // The form also accepts commas or spaces between attributes, and the punctuation of a Chinese keyboard.
  const tidy = (pair: string): string => pair.replace(/\s*[:：]\s*/, ':').trim()
  const pairs = text
    .split(/[;；]|[,，](?=\s*[\w./-]+\s*[:：])/)
    .flatMap((pair) => tidy(pair).split(/(?<=[:：]\s*\S*[^\s:：])\s+(?=[\w./-]+\s*[:：])/))
    .map(tidy)
  // It edits the object form, whose values stay as they are written.
  const parsed = splitAttributes(pairs.join(';'))
  if (!parsed.ok) return null
  return Object.keys(parsed.value).length > 0 ? { ...agent, attributes: parsed.value } : agent
}

/**
 * Edits one agent of a scenario document, whether `agents` lists it or an `addAgent` adds it. A counted group is split,
 * so that all agents keep their ids and their order. For `node-3`:
 *
 *     { id: 'node', count: 4 }   →   { id: 'node', count: 2 }, { id: 'node-3', …changes }, { id: 'node-4' }
 */
import { formatResources } from '../resources.ts'
import { DEFAULT_AGENT_RESOURCES, expandedIds } from './agent.ts'
import type { Action, AgentDocument, ScenarioDocument } from './document.ts'
import { parseAgentResources, withExplicitPorts } from './leaves.ts'

export interface FoundAgent {
  /** Without `count`. */
  readonly agent: AgentDocument
  readonly startsAtMs: number
}

export function findAgent({ agents, actions = [] }: ScenarioDocument, id: string): FoundAgent | null {
  const found = [
    ...agents.map((agent) => ({ agent, startsAtMs: agent.startAtMs ?? 0 })),
    ...actions.flatMap((action) => (action.do === 'addAgent' ? { agent: action.agent, startsAtMs: action.atMs } : [])),
  ].find(({ agent }) => expandedIds(agent.id, agent.count).includes(id))
  if (!found) return null
  const { count: _count, ...agent } = found.agent
  return { ...found, agent: { ...agent, id } }
}

/** Replaces an agent; null removes it, and leaves what refers to it to `withoutOrphans`. */
export function withAgent(document: ScenarioDocument, id: string, replacement: AgentDocument | null): ScenarioDocument {
  const split = ({ count, ...group }: AgentDocument): readonly AgentDocument[] | null => {
    const ids = expandedIds(group.id, count)
    const index = ids.indexOf(id)
    if (index < 0) return null
    const singles = (names: readonly string[]) => names.map((name) => ({ ...group, id: name }))
    const earlier = index > 1 ? [{ ...group, count: index }] : singles(ids.slice(0, index))
    return [...earlier, ...(replacement ? [replacement] : []), ...singles(ids.slice(index + 1))]
  }
  const actions = document.actions?.flatMap((action): Action | readonly Action[] =>
    action.do === 'addAgent' ? (split(action.agent)?.map((agent) => ({ ...action, agent })) ?? action) : action,
  )
  return { ...document, agents: document.agents.flatMap((entry) => split(entry) ?? entry), ...(actions && { actions }) }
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
  return { ...agent, resources: withExplicitPorts(entries.map((entry) => entry.join(':')).join(';')) }
}

export function attributesText({ attributes = {} }: AgentDocument): string {
  return Object.entries(attributes)
    .map((pair) => pair.join(':'))
    .join(';')
}

/** Sets attributes from a text such as `rack:a;zone:west` or `rack:a, zone:west`. Null if it is malformed. */
export function withAttributes({ attributes: _old, ...agent }: AgentDocument, text: string): AgentDocument | null {
  const pairs = text
    .split(/[;；]|[,，](?=\s*[\w./-]+\s*[:：])/)
    .filter((pair) => pair.trim() !== '')
    .map((pair) => pair.split(/[:：](.*)/s, 2).map((part) => part.trim()))
  const hasRepeatedName = new Set(pairs.map(([name]) => name)).size < pairs.length
  if (hasRepeatedName || pairs.some(([name, value]) => !name || !value)) return null
  return pairs.length > 0 ? { ...agent, attributes: Object.fromEntries(pairs) } : agent
}

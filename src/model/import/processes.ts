/** Submits imported Process documents to a scenario's BCS scheduler. */
import { sameJson } from '#base/json.ts'
import { expandAgent } from '../scenario/agent.ts'
import type { Action, JsonDocument, ScenarioDocument } from '../scenario/document.ts'
import { BCS_CLUSTER, DCOS_CLUSTER } from './dcos.ts'
import type { RecognisedFile } from './recognise.ts'
import { FIRST_SUBMIT_MS } from './submits.ts'

/**
 * Gives each agent of a default cluster its own `InnerIP`. Every BCS agent has this attribute, and constraints often
 * use it. Source: offerpool.go, which declines the offers of an agent without it.
 */
function withInnerIps(document: ScenarioDocument): ScenarioDocument {
  const isDefault = [BCS_CLUSTER, DCOS_CLUSTER].some(({ agents }) => sameJson(agents, document.agents))
  if (!isDefault) return document
  const agents = document.agents
    .flatMap(expandAgent)
    .map((agent, k) => ({ ...agent, attributes: { ...agent.attributes, InnerIP: `192.0.2.${k + 1}` } }))
  return { ...document, agents }
}

export function processesIn(files: readonly RecognisedFile[]): readonly JsonDocument[] {
  return files.flatMap(({ found }) => (found.kind === 'processes' ? found.processes : []))
}

/** Adds the submissions at the start of the run, and a BCS scheduler if the scenario has none. */
export function withProcesses(document: ScenarioDocument, processes: readonly JsonDocument[]): ScenarioDocument {
  if (processes.length === 0) return document
  const { frameworks, actions = [] } = document
  const existing = frameworks.find(({ kind }) => kind === 'bcs')
  const framework = existing?.id ?? (frameworks.some(({ id }) => id === 'bcs') ? 'bcs-processes' : 'bcs')
  const submits = processes.map((process): Action => ({
    atMs: FIRST_SUBMIT_MS,
    do: 'submitProcess',
    framework,
    process,
  }))
  return {
    ...withInnerIps(document),
    frameworks: existing ? frameworks : [...frameworks, { id: framework, kind: 'bcs' }],
    actions: [...submits, ...actions],
  }
}

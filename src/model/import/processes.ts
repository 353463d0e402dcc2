/** Submits imported Process documents to a scenario's BCS scheduler. */
import type { Action, JsonDocument, ScenarioDocument } from '../scenario/document.ts'
import { PRIVATE_AGENTS } from './dcos.ts'
import type { RecognisedFile } from './recognise.ts'
import { FIRST_SUBMIT_MS } from './submits.ts'

/** The default cluster for processes without apps: agents of the size of DC/OS' private ones, with Mesos' defaults. */
export const BCS_CLUSTER: ScenarioDocument = {
  version: 1,
  title: 'BCS',
  agents: [{ ...PRIVATE_AGENTS, id: 'agent' }],
  frameworks: [{ id: 'bcs', kind: 'bcs' }],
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
    ...document,
    frameworks: existing ? frameworks : [...frameworks, { id: framework, kind: 'bcs' }],
    actions: [...submits, ...actions],
  }
}

/** The run on the opening page: one app of a size that the visitor chooses, and three agents of which one is large. */
import { submitApp } from '../appActions.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'

export const OPENING_AGENTS = [
  { id: 'agent-1', cpus: 1 },
  { id: 'agent-2', cpus: 4 },
  { id: 'agent-3', cpus: 1 },
] as const

/** In CPUs. The largest fits the cluster, but none of its agents. */
export const OPENING_SIZES = [1, 2, 3, 4, 5] as const
export const DEFAULT_OPENING_SIZE = 2
export const OPENING_SUBMIT_MS = 10_000
/** By now the app runs, or Marathon has declined every agent. */
export const OPENING_DECIDED_MS = 12_000

export function openingScenario(cpus: number): ScenarioDocument {
  return {
    version: 1,
    title: { en: 'Who decides where?', zh: '在哪台机器上跑，谁说了算？' },
    seed: 1,
    agents: OPENING_AGENTS.map((agent) => ({ id: agent.id, resources: `cpus:${agent.cpus};mem:${agent.cpus * 1024}` })),
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [submitApp(OPENING_SUBMIT_MS, { id: '/my-app', cmd: './serve', cpus, mem: 512 })],
  }
}

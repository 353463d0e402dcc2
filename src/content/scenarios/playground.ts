import type { ScenarioDocument } from '#model/scenario/document.ts'

/** An empty cluster for the user's own apps: three agents with room, Marathon, and no end time. */
export const PLAYGROUND: ScenarioDocument = {
  version: 1,
  title: { en: 'Playground', zh: '练习场' },
  agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
}

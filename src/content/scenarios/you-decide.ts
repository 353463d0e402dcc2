import type { JsonDocument, ScenarioDocument } from '#model/scenario/document.ts'

function app(id: string, cpus: number, mem: number): JsonDocument {
  return { id, cmd: 'sleep infinity', cpus, mem }
}

/**
 * Four apps wait for one offer, which is too small for all; later an agent joins, and two frameworks compete for it.
 * `analytics` holds few CPUs and much memory, so that its dominant share is that of its memory.
 */
export const YOU_DECIDE: ScenarioDocument = {
  version: 1,
  title: { en: 'Now you decide: four apps, one offer', zh: '这回你说了算：四个应用，一份邀约' },
  seed: 3,
  agents: [
    { id: 'agent-1', resources: 'cpus:4;mem:8192;ports:[31000-31099]', startAtMs: 3000 },
    { id: 'agent-2', resources: 'cpus:2;mem:8192;ports:[31000-31099]' },
  ],
  frameworks: [
    {
      id: 'marathon',
      kind: 'marathon',
      startAtMs: 1500,
      apps: [app('/web', 1, 2048), app('/search', 2, 3072), app('/report', 3, 4096), app('/train', 3, 5120)],
    },
    {
      id: 'analytics',
      kind: 'batch',
      role: 'analytics',
      tasks: [
        { id: 'model', cpus: 2, mem: 8192, runMs: null },
        { id: 'query', cpus: 2, mem: 4096, runMs: null, atMs: 30_000 },
      ],
    },
  ],
  actions: [
    { atMs: 30_000, do: 'addAgent', agent: { id: 'agent-3', resources: 'cpus:4;mem:8192;ports:[31000-31099]' } },
  ],
  untilMs: 60_000,
}

import { submitApp } from '../appActions.ts'
import type { JsonDocument, ScenarioDocument } from '#model/scenario/document.ts'

/** An app with a persistent volume, which Marathon calls resident. */
function database(cmd: string): JsonDocument {
  const volumes = [{ containerPath: 'data', mode: 'RW', persistent: { size: 256 } }]
  return { id: '/db', cmd, cpus: 1, mem: 512, container: { type: 'MESOS', volumes } }
}

/**
 * A resident app's life: RESERVE and CREATE, the launch, a crash and the relaunch, a new version that reuses the
 * volume, a stop that keeps it, and the destruction that releases everything
 * (docs/reference/marathon.md#matching-offers, #revive-and-suppress).
 */
export const RESIDENT_APP: ScenarioDocument = {
  version: 1,
  title: { en: 'An app that keeps its data', zh: '保留数据的应用' },
  seed: 6,
  agents: [{ id: 'node', count: 2, resources: 'cpus:2;mem:2048;disk:1024' }],
  frameworks: [{ id: 'marathon', kind: 'marathon', role: 'data' }],
  actions: [
    submitApp(3000, database('sleep 15; exit 1')),
    { atMs: 40_000, do: 'updateApp', framework: 'marathon', app: { id: '/db', cmd: 'sleep infinity' } },
    { atMs: 60_000, do: 'scaleApp', framework: 'marathon', app: '/db', instances: 0 },
    { atMs: 70_000, do: 'scaleApp', framework: 'marathon', app: '/db', instances: 1 },
    { atMs: 90_000, do: 'destroyApp', framework: 'marathon', app: '/db' },
  ],
  untilMs: 100_000,
}

/**
 * A resident app on a lost agent: Marathon waits for the instance while its agent is unreachable, and starts it
 * elsewhere with an empty volume once an operator marks the agent gone
 * (docs/reference/marathon.md#unreachable-instances, #killing; docs/reference/mesos.md#lost-agent).
 */
export const RESIDENT_AGENT_LOST: ScenarioDocument = {
  version: 1,
  title: { en: 'The data is on a lost agent', zh: '数据在失联的代理上' },
  seed: 8,
  agents: [{ id: 'node', count: 2, resources: 'cpus:2;mem:2048;disk:1024' }],
  frameworks: [{ id: 'marathon', kind: 'marathon', role: 'data' }],
  actions: [
    submitApp(3000, database('sleep infinity')),
    { atMs: 20_000, do: 'cutLink', between: ['master', 'node-1'] },
    { atMs: 150_000, do: 'markAgentGone', agent: 'node-1' },
  ],
  untilMs: 170_000,
}

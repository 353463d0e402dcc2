import type { ScenarioDocument } from '#model/scenario/document.ts'

/** At one task a minute, this lasts for weeks. */
const TASK_COUNT = 100_000

/** A cluster that always has something to do. Services and jobs use at most half of its 16 CPUs. */
export const RUNNING_CLUSTER: ScenarioDocument = {
  version: 1,
  title: { en: 'A running cluster', zh: '运行中的集群' },
  agents: [{ id: 'agent', count: 4, resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }],
  frameworks: [
    { id: 'marathon', kind: 'marathon' },
    {
      id: 'batch',
      kind: 'batch',
      role: 'batch',
      startAtMs: 35_000,
      checkpoint: true,
      failoverTimeoutMs: 3_600_000,
      suppressWhenIdle: true,
      refuseMs: 15_000,
      tasks: [
        { id: 'report', count: TASK_COUNT, cpus: 1, mem: 512, atMs: 35_000, intervalMs: 60_000, runMs: 45_000 },
        { id: 'backup', count: TASK_COUNT, cpus: 2, mem: 1024, atMs: 60_000, intervalMs: 120_000, runMs: 70_000 },
      ],
    },
  ],
  actions: [
    {
      atMs: 7000,
      do: 'submitApp',
      framework: 'marathon',
      app: { id: '/web', cmd: './serve', cpus: 1, mem: 512, instances: 3, constraints: [['hostname', 'UNIQUE']] },
    },
    {
      atMs: 22_000,
      do: 'submitApp',
      framework: 'marathon',
      app: { id: '/db', cpus: 2, mem: 1024, container: { type: 'DOCKER', docker: { image: 'postgres:16' } } },
    },
  ],
}

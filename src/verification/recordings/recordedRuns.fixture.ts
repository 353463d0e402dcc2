/** Scenarios and matching recordings of a cluster with one agent. */
import type { Action, FrameworkDocument, ScenarioDocument, TaskDocument } from '#model/scenario/document.ts'

const AGENT = { id: 'agent1', resources: 'cpus:4;mem:4096;disk:1024;ports:[31000-32000]', startAtMs: 600 }

function recording(
  untilMs: number,
  frameworks: readonly Partial<Extract<FrameworkDocument, { kind: 'batch' }>>[],
  actions: readonly Action[] = [],
  master: ScenarioDocument['master'] = {},
): ScenarioDocument {
  return {
    version: 1,
    master,
    agents: [AGENT],
    frameworks: frameworks.map((keys, at) => ({
      id: `fw${at}`,
      kind: 'batch' as const,
      startAtMs: 3000 + 1000 * at,
      ...keys,
    })),
    actions,
    untilMs,
  }
}

const small = (keys: Partial<TaskDocument> = {}): TaskDocument => ({ id: 't', cpus: 0.5, mem: 64, ...keys })
const LASTING = { checkpoint: true, failoverTimeoutMs: 60_000, refuseMs: 1_000_000, tasks: [small()] }

export const RECORDINGS: Readonly<Record<string, ScenarioDocument>> = {
  "a client's `sleep 2`": recording(12_000, [{ api: 'v1', onDone: 'disconnect', tasks: [small({ runMs: 2000 })] }]),
  'five tasks in one ACCEPT': recording(10_000, [{ onDone: 'teardown', tasks: [small({ count: 5, runMs: 1000 })] }]),
  'a kill with grace': recording(
    14_000,
    [{ capabilities: ['TASK_KILLING_STATE'], tasks: [small({ ignoreSigterm: true, killGraceMs: 2000 })] }],
    [{ atMs: 6000, do: 'killTask', framework: 'fw0', task: 't' }],
  ),
  ...Object.fromEntries(
    (['v0', 'v1'] as const).map((api) => [
      `schedulers of ${api} that crash, come back and are taken over`,
      recording(
        22_000,
        [{ ...LASTING, api }],
        [
          { atMs: 6000, do: 'crashScheduler', framework: 'fw0' },
          { atMs: 9000, do: 'restartScheduler', framework: 'fw0' },
          { atMs: 14_000, do: 'restartScheduler', framework: 'fw0', takeover: true },
          { atMs: 18_000, do: 'killTask', framework: 'fw0', task: 't' },
        ],
      ),
    ]),
  ),
  'a master that restarts without a registry': recording(
    100_000,
    [{ ...LASTING, api: 'v1', capabilities: ['PARTITION_AWARE'] }],
    [
      { atMs: 8000, do: 'crashMaster' },
      { atMs: 10_000, do: 'restartMaster' },
    ],
    { registry: 'in_memory', detector: 'standalone' },
  ),
  'two roles that take turns': recording(
    22_000,
    ['a', 'b'].map((role) => ({
      role,
      refuseMs: 0,
      tasks: [small({ id: role, count: 20, cpus: 4, mem: 4096, runMs: 1000 })],
    })),
  ),
  'five tasks where two equal agents are offered': {
    ...recording(12_000, [{ onDone: 'teardown', tasks: [small({ count: 5, runMs: 1000 })] }]),
    agents: [1, 2].map((n) => ({ ...AGENT, id: `agent${n}` })),
  },
  'an agent that restarts under its task': recording(
    24_000,
    [{ ...LASTING, tasks: [small({ runMs: 12_000 })] }],
    [
      { atMs: 6000, do: 'crashAgent', agent: 'agent1' },
      { atMs: 8000, do: 'restartAgent', agent: 'agent1' },
    ],
  ),
  'a framework that stays away for too long, and questions before that': recording(
    14_000,
    [{ failoverTimeoutMs: 4000, tasks: [small()] }],
    [
      { atMs: 6000, do: 'reconcile', framework: 'fw0' },
      { atMs: 7000, do: 'killTask', framework: 'fw0', task: 'unknown' },
      { atMs: 8000, do: 'crashScheduler', framework: 'fw0' },
    ],
  ),
  'a task group that fails': recording(14_000, [
    { api: 'v1', tasks: [small({ count: 2, group: true, runMs: 2000, exitCode: 1 })] },
  ]),
  'a task group of a v1 framework': recording(20_000, [
    { api: 'v1', stopAtMs: 16_000, tasks: [small({ count: 2, group: true, runMs: 6000 })] },
  ]),
}

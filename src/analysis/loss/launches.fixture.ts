/** One launch of each kind of workload, at 10 s. */
import { bcsCluster, gameProcess } from '#content/scenarios/bcs.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'

const atMs = 10_000
const framework = 'marathon'
const app = { id: '/web', cmd: 'serve', cpus: 1, mem: 512 }
const submit: Action = { atMs, do: 'submitApp', framework, app }
const container = (name: string) => ({ name, resources: { cpus: 0.5, mem: 64 }, exec: { command: { shell: 'serve' } } })

export const APP: ScenarioDocument = {
  version: 1,
  seed: 1,
  agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;disk:1000;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [submit],
  untilMs: 60_000,
}

const afterSubmit = (action: Action): ScenarioDocument => ({ ...APP, actions: [{ ...submit, atMs: 2500 }, action] })

export const LAUNCHES = {
  app: APP,
  scaling: afterSubmit({ atMs, do: 'scaleApp', framework, app: '/web', instances: 3 }),
  upgrade: afterSubmit({ atMs, do: 'updateApp', framework, app: { id: '/web', cmd: 'serve 2' } }),
  pod: {
    ...APP,
    actions: [
      {
        atMs,
        do: 'request',
        framework,
        method: 'POST',
        path: '/v2/pods',
        body: { id: '/pod', containers: [container('a'), container('b')] },
      },
    ],
  },
  job: {
    ...APP,
    frameworks: [{ id: 'batch', kind: 'batch' }],
    actions: [{ atMs, do: 'submitTasks', framework: 'batch', tasks: [{ id: 'etl', cpus: 1, mem: 64, runMs: 20_000 }] }],
  },
  process: {
    ...bcsCluster({ checkPhaseMs: 700 }),
    actions: [{ atMs, do: 'submitProcess', framework: 'bcs', process: gameProcess() }],
    untilMs: 60_000,
  },
} satisfies Record<string, ScenarioDocument>

/** Values with which the editor fills in a new action, for keys whose meaning depends on the action. */
import type { Fields } from '#base/json.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import type { ActionName } from './actions.ts'

/** Minimal document from which the BCS scheduler starts a process. */
export function sampleProcess(
  name: string,
  { cpus, mem, count } = { cpus: 0.1, mem: 64, count: 1 },
  ignoresStop = false,
): Fields {
  const commands = { startCmd: './start.sh', stopCmd: './stop.sh', reloadCmd: './reload.sh', startGracePeriod: 1 }
  const processes = [
    {
      procName: name,
      ...commands,
      ...(ignoresStop && { simulate: { obeysStop: false } }),
      resources: { limits: { cpu: `${cpus}`, memory: `${mem}` } },
    },
  ]
  const spec = { instance: count, template: { spec: { processes } } }
  return {
    apiVersion: 'v4',
    kind: 'process',
    metadata: { name, namespace: 'play' },
    ...(ignoresStop && { killPolicy: { gracePeriod: 10 } }),
    spec,
  }
}

/** `apps`: ids of the apps that the document submits. `n` makes new ids unique. */
type Sample = (of: { readonly document: ScenarioDocument; readonly apps: readonly string[] }, n: number) => Fields

export const SAMPLES: Readonly<Partial<Record<ActionName, Sample>>> = {
  submitApp: (_, n) => ({ app: { id: `/app-${n}`, cmd: 'sleep 60', cpus: 0.1, mem: 32 } }),
  updateApp: ({ apps }) => ({ app: { id: apps[0] ?? '/app', instances: 2 } }),
  submitGroup: (_, n) => ({ group: { id: `/group-${n}`, apps: [{ id: 'app', cmd: 'sleep 60', cpus: 0.1, mem: 32 }] } }),
  request: () => ({ method: 'DELETE', path: '/v2/groups' }),
  call: () => ({ call: { type: 'SUBSCRIBE', subscribe: { framework_info: { user: 'root', name: 'mine' } } } }),
  submitTasks: (_, n) => ({ tasks: [{ id: `task-${n}`, cpus: 0.1, mem: 32 }] }),
  stopJob: () => ({ job: 'task-1' }),
  submitProcess: (_, n) => ({ process: sampleProcess(`process-${n}`) }),
  failLaunches: () => ({ step: 'start' }),
  addAgent: ({ document }, n) => ({
    agent: { ...document.agents.at(-1), count: undefined, overrides: undefined, id: `agent-new-${n}` },
  }),
  scheduleMaintenance: () => ({ startMs: 60_000, durationMs: 60_000 }),
}

/** Small clusters of each kind of framework, and their runs as lines, for tests of actions. */
import { bcsCluster, gameProcess } from '#content/scenarios/bcs.ts'
import { traceText } from '#narration/text/text.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from './simulate.ts'

export const AT = 8000
export const AGENTS = ['a', 'b'].map((id) => ({ id, resources: 'cpus:4;mem:4096;disk:1000;ports:[31000-31009]' }))

export const APP = { id: '/web', cmd: 'sleep 100', cpus: 0.5, mem: 64 }
export const MARATHON: ScenarioDocument = {
  version: 1,
  seed: 4,
  agents: AGENTS,
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [{ atMs: 2500, do: 'submitApp', framework: 'marathon', app: APP }],
  untilMs: 20_000,
}
export const BATCH: ScenarioDocument = {
  version: 1,
  seed: 4,
  agents: AGENTS,
  frameworks: [
    {
      id: 'f',
      kind: 'batch',
      role: 'prod',
      failoverTimeoutMs: 60_000,
      refuseMs: 1000,
      tasks: [{ id: 't', cpus: 1, mem: 64, runMs: null, perOffer: 1 }],
    },
  ],
  untilMs: 20_000,
}
export const BCS: ScenarioDocument = {
  ...(bcsCluster({ checkPhaseMs: 700 }) as unknown as ScenarioDocument),
  actions: [{ atMs: 1000, do: 'submitProcess', framework: 'bcs', process: gameProcess() }] as unknown as Action[],
  untilMs: 30_000,
}

export const EXTERNAL: ScenarioDocument = {
  version: 1,
  agents: AGENTS,
  frameworks: [{ id: 'mine', kind: 'external' }],
  untilMs: 20_000,
}
export const SUBSCRIBE = { type: 'SUBSCRIBE', subscribe: { framework_info: { user: 'root', name: 'mine' } } }

export type Keys = Readonly<Record<string, unknown>>

export function actionOf(atMs: number, name: string, keys: Keys): Action {
  return { atMs, do: name, ...keys } as unknown as Action
}

/** Lines of the run's trace. Throws if the scenario is invalid or an invariant is broken. */
export function linesOf(document: ScenarioDocument, more: readonly Action[] = []): readonly string[] {
  const actions = [...(document.actions ?? []), ...more]
  const parsed = parseScenario({ ...document, actions })
  if (!parsed.ok) throw new Error(parsed.error.map(({ path, message }) => `${path}: ${message}`).join('\n'))
  const lines = traceText(simulate(parsed.value, { checkEvery: 1 }).trace).split('\n')
  const broken = lines.find((line) => / broken /.test(line))
  if (broken !== undefined) throw new Error(broken)
  return lines.map((line) => line.replace(/ +/g, ' ').trim())
}

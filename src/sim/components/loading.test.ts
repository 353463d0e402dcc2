// @module-tag long
import { describe, expect, it } from 'vitest'
import { SCENARIOS } from '#content/scenarios/index.ts'
import { ACTION_NAMES } from '#model/actions/actions.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { recordAt } from '#model/trace/decode.ts'
import { TraceStore } from '#model/trace/store.ts'
import { fuzzRun } from '#verification/fuzz/fuzz.ts'
import { Run } from '../kernel/run.ts'
import { CORE } from './cluster.ts'
import { CLUSTER } from './index.ts'
import { ComponentLoader } from './loading.ts'

const POD = {
  id: '/pair',
  containers: [{ name: 'one', resources: { cpus: 1, mem: 64 }, exec: { command: { shell: 'sleep 600' } } }],
}
const SUBMIT = { atMs: 2000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'run' } }
const POST_POD = { atMs: 9000, do: 'request', framework: 'marathon', method: 'POST', path: '/v2/pods', body: POD }

function scenarioOf(document) {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return parsed.value
}

function withMarathon(actions, marathon = {}) {
  const agents = [{ id: 'a', resources: 'cpus:4;mem:4096;disk:1000;ports:[31000-31010]' }]
  return scenarioOf({ version: 1, agents, frameworks: [{ id: 'marathon', kind: 'marathon', ...marathon }], actions })
}

function recordsOf(run, trace = new TraceStore()) {
  run.advance({ untilMs: 200_000, records: 5000 })
  trace.append(run.takeChunk())
  return JSON.stringify(Array.from({ length: trace.count }, (_, i) => recordAt(trace, i)))
}

async function isSameRun(scenario) {
  const loaded = await new ComponentLoader().loadFor(scenario)
  return recordsOf(Run.start(scenario, loaded)) === recordsOf(Run.start(scenario, CLUSTER))
}

describe('a cluster that loads its parts', () => {
  it('loads none for apps', async () => {
    expect(await new ComponentLoader().loadFor(withMarathon([SUBMIT]))).toBe(CORE)
  })

  it('loads neither pods nor other frameworks for a fault', async () => {
    const cluster = await new ComponentLoader().loadFor(withMarathon([{ atMs: 5000, do: 'crashMaster' }]))
    expect(cluster.actions).toHaveProperty('crashMaster')
    expect([...cluster.definitions.values()]).toEqual([...CORE.definitions.values()])
  })

  it('loads the definition of every action', async () => {
    for (const name of ACTION_NAMES) {
      const cluster = await new ComponentLoader().loadFor({ ...withMarathon([]), actions: [{ do: name }] })
      expect(cluster.actions[name], name).toBe(CLUSTER.actions[name])
    }
  })

  it.each(SCENARIOS)('gives the trace of the whole cluster for $id', async ({ document }) => {
    expect(await isSameRun(scenarioOf(document))).toBe(true)
  })

  it('gives it for random clusters', async () => {
    for (let seed = 0; seed < 15; seed += 1)
      expect(await isSameRun(scenarioOf(fuzzRun(seed).document)), `seed ${seed}`).toBe(true)
  })

  it('gives it for a pod that is stored from the start', async () => {
    expect(await isSameRun(withMarathon([], { pods: [POD] }))).toBe(true)
  })

  it('gives it for an app whose command executor uses the v1 API', async () => {
    const agents = [{ id: 'a', resources: 'cpus:4;mem:4096', flags: { httpCommandExecutor: true } }]
    const frameworks = [{ id: 'marathon', kind: 'marathon' }]
    expect(await isSameRun(scenarioOf({ version: 1, agents, frameworks, actions: [SUBMIT] }))).toBe(true)
  })

  it('resumes a checkpoint of the core with a pod and a fault', async () => {
    const parts = new ComponentLoader()
    const before = withMarathon([SUBMIT])
    const run = Run.start(before, await parts.loadFor(before))
    run.advance({ untilMs: 8000 })
    const trace = new TraceStore()
    trace.append(run.takeChunk())
    const after = withMarathon([SUBMIT, POST_POD, { atMs: 20_000, do: 'crashAgent', agent: 'a' }])
    const records = recordsOf(Run.resume(after, await parts.loadFor(after), run.checkpoint(), run.strings), trace)
    expect(records).toContain('LAUNCH_GROUP')
    expect(records).toBe(recordsOf(Run.start(after, CLUSTER)))
  })
})

import { wordsFor } from '#content/locales/allLanguages.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { clusterModel } from './model.ts'
import { sharedExecutorNote } from './sharedExecutors.ts'
import { agentBar } from './taskBlocks.ts'

const PX_PER_CPU = 50
const JOB = { id: 'jobs', kind: 'batch', tasks: [{ id: 'x', count: 3, cpus: 1, mem: 64, runMs: null, perOffer: null }] }
const container = (name) => ({ name, resources: { cpus: 1, mem: 64 }, exec: { command: { shell: 'serve' } } })
const POD = { id: '/pod', scaling: { kind: 'fixed', instances: 2 }, containers: [container('a'), container('b')] }

/** The CPUs in each frame, and the note. */
function drawn(framework, actions = []) {
  const agents = [{ id: 'agent', resources: 'cpus:8;mem:4096;disk:1000' }]
  const { value: scenario } = parseScenario({ version: 1, agents, frameworks: [framework], actions, untilMs: 20_000 })
  const { trace } = simulate(scenario)
  const model = clusterModel({ trace, scenario, ordinal: trace.count - 1, at: 20_000 }, null)
  const view = { ...model, words: wordsFor('en', 'cluster'), color: () => '', highlight: { owner: null } }
  const bar = { key: 'bar', measure: 'cpus', scale: (cpus) => cpus * PX_PER_CPU, y: 0, height: 28 }
  const frames = agentBar(view, bar, model.agents[0]).filter(({ variant }) => variant === 'frame')
  return [
    frames.map(({ width }) => width / PX_PER_CPU),
    sharedExecutorNote(view.words, model.tasksOf(model.agents[0]))?.text,
  ]
}

it('frames the tasks of a custom executor, but not plain commands', () => {
  expect(drawn({ ...JOB, executor: 'custom' })).toEqual([[3], '3 tasks of jobs share one executor'])
  expect(drawn(JOB)).toEqual([[], undefined])
})

it('frames each instance of a pod', () => {
  const submit = { atMs: 1000, do: 'request', framework: 'marathon', method: 'POST', path: '/v2/pods', body: POD }
  expect(drawn({ id: 'marathon', kind: 'marathon' }, [submit])).toEqual([[2, 2], '4 tasks share 2 executors'])
})

import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { clusterModel } from './model.ts'
import { agentBar } from './taskBlocks.ts'

const ORDERS = { id: '/orders-api', cmd: 'sleep 1000', cpus: 1, mem: 64, instances: 2 }

function clusterAfter(...actions) {
  const healthChecks = [
    { protocol: 'HTTP', portIndex: 0, intervalSeconds: 5, timeoutSeconds: 1, maxConsecutiveFailures: 0 },
  ]
  const app = { id: '/web', cmd: 'sleep 1000', cpus: 1, mem: 64, instances: 2, healthChecks }
  const { value: scenario } = parseScenario({
    version: 1,
    agents: [{ id: 'agent', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 1000, do: 'submitApp', framework: 'marathon', app }, ...actions],
    untilMs: 40_000,
  })
  const { trace } = simulate(scenario)
  return clusterModel({ trace, scenario, ordinal: trace.count - 1, at: 40_000 }, null)
}

function mergedBlock(model, selectedTask = null) {
  const words = makeWords('en', en).with('cluster')
  const view = { ...model, words, color: () => '', highlight: { owner: null, task: selectedTask } }
  const narrowBar = { key: 'bar', measure: 'cpus', scale: (cpus) => cpus, y: 0, height: 28 }
  return agentBar(view, narrowBar, model.agents[0]).find(({ tip }) => tip === '/web × 2')
}

it('marks a merged block if one of its tasks is selected or unhealthy', () => {
  const healthy = clusterAfter()
  const task = healthy.tasksOf(healthy.agents[0])[1].id
  expect(mergedBlock(healthy, task)).toMatchObject({ isSelected: true, isTrouble: false })
  const unhealthy = clusterAfter({ atMs: 20_000, do: 'setHealth', task, healthy: false })
  expect(mergedBlock(unhealthy)).toMatchObject({ isSelected: false, isTrouble: true })
})

it.each([
  ['dead', { do: 'powerOff', agent: 'agent' }],
  ['solid', { do: 'cutLink', between: ['master', 'agent'] }],
])('draws tasks %s after %o', (variant, fault) => {
  expect(mergedBlock(clusterAfter({ atMs: 30_000, ...fault })).variant).toBe(variant)
})

it.each([
  [60, ['/orders-api × 2']],
  [38, ['order… × 2']],
  [22, ['× 2']],
  [15, ['× 2']],
])('with %i px for each task, keeps the count, and never cuts a name to two letters', (px, expected) => {
  const model = clusterAfter({ atMs: 2000, do: 'submitApp', framework: 'marathon', app: ORDERS })
  const view = { ...model, words: makeWords('en', en).with('cluster'), color: () => '', highlight: { owner: null } }
  const bar = { key: 'bar', measure: 'cpus', scale: (cpus) => px * cpus, y: 0, height: 28 }
  const boxes = agentBar(view, bar, model.agents[0]).filter(({ key }) => key.includes(ORDERS.id))
  expect(boxes.flatMap(({ label }) => label ?? [])).toEqual(expected)
})

it('labels a job’s task with its framework, unless a lesson names the task', () => {
  const { value: scenario } = parseScenario({
    version: 1,
    agents: [{ id: 'agent', resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'batch', kind: 'batch', tasks: [{ id: 'report', cpus: 1, mem: 64, runMs: null }] }],
    untilMs: 5000,
  })
  const { trace } = simulate(scenario)
  const model = clusterModel({ trace, scenario, ordinal: trace.count - 1, at: 5000 }, null)
  const view = { ...model, words: makeWords('en', en).with('cluster'), color: () => '', highlight: { owner: null } }
  const bar = { key: 'bar', measure: 'cpus', scale: (cpus) => 100 * cpus, y: 0, height: 28 }
  const labels = (namedTasks) =>
    agentBar({ ...view, namedTasks }, bar, model.agents[0]).flatMap(({ label }) => label ?? [])
  expect([labels([]), labels(['report'])]).toEqual([['batch'], ['report']])
})

it('names the only task of a job if its framework has several jobs', () => {
  const job = { cpus: 1, mem: 64, runMs: null }
  const tasks = [
    { id: 'j1', ...job },
    { id: 'j1-again', ...job },
    { id: 'many', count: 2, ...job },
  ].map((one) => ({ ...one, perOffer: null }))
  const { value: scenario } = parseScenario({
    version: 1,
    agents: [{ id: 'agent', resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'batch', kind: 'batch', refuseMs: 0, tasks }],
    untilMs: 9000,
  })
  const { trace } = simulate(scenario)
  const model = clusterModel({ trace, scenario, ordinal: trace.count - 1, at: 9000 }, null)
  const view = { ...model, words: makeWords('en', en).with('cluster'), color: () => '', highlight: { owner: null } }
  const bar = { key: 'bar', measure: 'cpus', scale: (cpus) => 100 * cpus, y: 0, height: 28 }
  const labels = agentBar(view, bar, model.agents[0]).flatMap(({ label }) => label ?? [])
  expect(labels).toEqual(['j1', 'j1-again', 'batch', 'batch'])
})

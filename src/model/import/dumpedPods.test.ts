import { describe, expect, it } from 'vitest'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { MarathonRun } from '#sim/components/marathon/marathon.fixture.ts'
import { simulate } from '#sim/simulate.ts'
import { parseScenario } from '../scenario/parse.ts'
import { scenarioFromFiles } from './gather.ts'
import { recognise } from './recognise.ts'

const UUID = '5c1e7f3a-90ab-4c2d-8e1f-01234567899'
const executorOf = (k) => ({
  executor_id: `instance-shop_pod.${UUID}${k}`,
  slave_id: 'S1',
  resources: { cpus: 0.1, mem: 32, disk: 10, ports: `[3100${k}-3100${k}]` },
})
const taskOf = (k, name) => ({
  id: `shop_pod.instance-${UUID}${k}.${name}.2`,
  executor_id: executorOf(k).executor_id,
  slave_id: 'S1',
  state: 'TASK_RUNNING',
  resources: { cpus: 0.5, mem: 64 },
})
const MARATHON = {
  id: 'F1',
  name: 'marathon',
  tasks: [1, 2].flatMap((k) => [taskOf(k, 'web'), taskOf(k, 'log')]),
  executors: [1, 2].map(executorOf),
}
const slaves = [{ id: 'S1', hostname: 'node', resources: { cpus: 8, mem: 4096, disk: 1000, ports: '[31000-31100]' } }]
const STATE = { slaves, frameworks: [MARATHON] }
const POD = {
  id: '/shop/pod',
  scaling: { kind: 'fixed', instances: 2 },
  environment: { DB_PASSWORD: 'hunter2' },
  containers: ['init', 'web', 'log'].map((name) => ({
    name,
    resources: { cpus: 0.5, mem: 64 },
    exec: { command: { shell: 'sleep 999' } },
  })),
}
const ON_POD = { framework: 'marathon', app: POD.id }
const importDocuments = (...values) =>
  scenarioFromFiles(values.map((value, k) => ({ name: `${k}.json`, found: recognise(value) })))

function run(document, ...actions) {
  const own = actions.map((action) => ({ atMs: 20_000, ...action }))
  const scenario = parseScenario({ ...document, actions: own, untilMs: 40_000 }).value
  const result = new MarathonRun(simulate(scenario, { checkEvery: 1 }).trace)
  expect(result.broken).toEqual([])
  return result
}

it('says that a dumped cluster does not get the dependencies of its groups', () => {
  const shop = { id: '/shop', dependencies: ['/db'], apps: [{ id: 'ui', cmd: 'serve' }] }
  const { notes } = importDocuments(STATE, { id: '/', groups: [shop, { id: '/db', dependencies: [], apps: [] }] })
  expect(notes.all()).toContainEqual({ key: 'groupDependencies', params: { count: 1, names: '/shop' } })
})

describe('the pods of a dumped cluster', () => {
  it.each([
    ['/v2/pods', [POD]],
    ['/v2/pods/::status', [{ id: POD.id, spec: POD, status: 'STABLE' }]],
    ['/v2/groups', { id: '/', apps: [], groups: [{ id: '/shop', pods: [{ id: POD.id, spec: POD }] }] }],
  ])('keep running with their documents from %s, although one container has finished', (_, saved) => {
    const { document, notes } = importDocuments(STATE, saved)
    expect([document.frameworks[0].pods, notes.all()]).toEqual([[POD], []])
    const result = run(document)
    expect([result.sent('acceptOffers'), result.sent('killTask')]).toEqual([[], []])
    expect(result.app(POD.id, 40_000)).toMatchObject({ wanted: 2, running: 2 })
  })

  it('get a document from their tasks, with which they can be scaled and deleted', () => {
    const { document } = importDocuments(STATE)
    const scaled = run(document, { do: 'scaleApp', ...ON_POD, instances: 3 })
    const [{ executor, taskGroup }] = scaled.sent('acceptOffers')[0].body.operations
    expect(executor.resources).toMatch(/^cpus:0.1;mem:32;disk:10;ports:/)
    expect(taskGroup.tasks.map(({ name }) => name)).toEqual(['web', 'log'])
    expect(scaled.app(POD.id, 40_000).running).toBe(3)
    const deleted = run(document, { do: 'destroyApp', ...ON_POD })
    const kills = deleted.sent('killTask').filter(({ from }) => from === 'marathon')
    expect([kills.length, deleted.app(POD.id, 40_000).gone]).toEqual([4, true])
  })

  it('are launched again as a whole after a container fails', () => {
    const { document } = importDocuments(STATE)
    const result = run(document, { do: 'failTask', task: taskOf(1, 'log').id })
    const [{ taskGroup }] = result.sent('acceptOffers')[0].body.operations
    expect(taskGroup.tasks.map(({ taskId }) => taskId.split('.').slice(2).join('.'))).toEqual(['web.3', 'log.3'])
  })

  it('keep running if the dump does not list their executors', () => {
    const { document } = importDocuments({ slaves, frameworks: [{ ...MARATHON, executors: [] }] })
    expect(run(document).app(POD.id, 40_000).running).toBe(2)
  })

  it('are shared without their secrets', () => {
    expect(JSON.stringify(redactForSharing(importDocuments(STATE, [POD]).document).document)).not.toContain('hunter2')
  })
})

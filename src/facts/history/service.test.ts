import { describe, expect, it } from 'vitest'
import { act, cluster, read, submit } from '#narration/chapters/chapters.fixture.ts'
import { historyOf } from './history.ts'
import { serviceIn, serviceOutagesOf, shortfallsOf, summarize } from './service.ts'
import { timelineOf } from '../waits/timeline.ts'

const cut = (from: string, atMs = 30_000) => ({ atMs, do: 'cutLink', between: [from, 'agent-1'] })
const check = (protocol: string) => [
  { protocol, portIndex: 0, delaySeconds: 1, intervalSeconds: 10, timeoutSeconds: 2 },
]
const UNHEALTHY = { atMs: 40_000, do: 'setHealth', task: '/web', healthy: false }

function runOf(actions: readonly object[]) {
  const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096;disk:1000;ports:[31000-32000]' }]
  const run = read({ ...cluster(actions, 60_000), agents })
  const end = { ordinal: run.end, at: 60_000 }
  const workload = historyOf(run).workload('/web')
  const [{ service }] = timelineOf(run).workloads
  const counts = service.map(({ instances }) => instances)
  return {
    workload,
    service,
    counts,
    outages: serviceOutagesOf(workload, end),
    shortfalls: shortfallsOf(workload, end),
  }
}

const web = (app: object, ...actions: object[]) =>
  runOf([submit(2000, { id: '/web', instances: 1, ...app }), ...actions])

describe('an instance', () => {
  it('stops serving when its host loses power, long before the master notices', () => {
    const { service, outages } = web({}, { atMs: 30_000, do: 'powerOff', agent: 'agent-1' })
    expect(service).toMatchObject([{ instances: 0 }, { instances: 1 }, { fromMs: 30_000, instances: 0 }])
    expect(outages).toMatchObject([{ fromMs: 30_000, open: true }])
  })

  it('serves while its probes are lost', () => {
    expect(web({ healthChecks: check('HTTP') }, cut('master'), cut('marathon')).counts).toEqual([0, 1])
  })

  it('serves while a kill cannot reach it', () => {
    expect(web({}, cut('master'), act(40_000, 'killTask', { task: '/web' })).counts).toEqual([0, 1])
  })

  it.each([
    ['the master cannot hear of it', check('MESOS_HTTP'), cut('master')],
    ['Marathon is down', check('HTTP'), act(30_000, 'crashScheduler')],
    ['it has no check', [], cut('master')],
  ])('does not serve exactly while it is unhealthy, although %s', (_, healthChecks, fault) => {
    const { outages } = web({ healthChecks }, fault, UNHEALTHY, { ...UNHEALTHY, atMs: 45_000, healthy: true })
    expect(outages).toMatchObject([{ fromMs: 40_000, toMs: 45_000, open: false }])
  })

  it.each([act(10_000, 'crashScheduler'), cut('marathon', 10_000)])(
    'that nobody probes serves once it would pass its check: $do',
    (fault) => {
      const { service, workload } = web({ healthChecks: check('HTTP'), env: { MESOSCOPE_HEALTHY_AFTER: '20' } }, fault)
      expect(service[1]).toEqual({ instances: 1, fromMs: workload.tasks[0].processChanges[0].atMs + 20_000 })
    },
  )

  it('serves only when it is ready, also outside a deployment', () => {
    const app = {
      portDefinitions: [{ port: 0, name: 'http' }],
      readinessChecks: [{ portName: 'http', intervalSeconds: 2, timeoutSeconds: 1 }],
      env: { MESOSCOPE_READY_AFTER: '15' },
    }
    const { outages, workload } = web(app, { atMs: 30_000, do: 'failTask', task: '/web' })
    expect(outages).toMatchObject([{ fromMs: 30_000, toMs: workload.tasks[1].processChanges[0].atMs + 15_000 }])
  })

  it('has not served if its process ends at once', () => {
    expect(web({ cmd: 'exit 1' })).toMatchObject({ counts: [0], shortfalls: [] })
  })
})

describe('the levels of a period', () => {
  const { workload } = web({ instances: 2 }, { atMs: 30_000, do: 'powerOff', agent: 'agent-1' })

  it('cover exactly that period, and add up over workloads', () => {
    expect(serviceIn([workload, workload], 20_000, 40_000)).toEqual([
      { fromMs: 20_000, toMs: 30_000, serving: 4, expected: 4, wanted: 4 },
      { fromMs: 30_000, toMs: 40_000, serving: 0, expected: 4, wanted: 4 },
    ])
    expect(serviceIn([workload], 0, 1000)).toEqual([{ fromMs: 0, toMs: 1000, serving: 0, expected: 0, wanted: 0 }])
  })

  it('leave out the part of an outage that lies before it', () => {
    expect(summarize(serviceIn([workload], 35_000, 40_000))).toMatchObject({ downMs: 5000, most: 0, isDown: true })
  })

  it('end with a change in the last millisecond, unless the cursor is before it', () => {
    const loss = workload.service.find(({ atMs }) => atMs === 30_000)
    expect(summarize(serviceIn([workload], 20_000, 30_000))).toMatchObject({ downMs: 0, isDown: true })
    expect(serviceIn([workload], 20_000, 30_000, loss.ordinal - 1)).toMatchObject([{ serving: 2 }])
  })
})

it('scaling is no shortfall', () => {
  const scale = (atMs: number, instances: number) => act(atMs, 'scaleApp', { app: '/web', instances })
  const { counts, shortfalls } = web({}, scale(20_000, 3), scale(30_000, 0), scale(40_000, 1))
  expect([Math.max(...counts), counts.at(-1), shortfalls]).toEqual([3, 1, []])
})

it.each([
  ['goes on without a container that has finished', 'sleep 5', false],
  ['is down when a container fails', 'sleep 5; exit 1', true],
])('a pod %s', (_, shell, isDown) => {
  const containers = ['serve', shell].map((command, k) => ({
    name: `c${k}`,
    resources: { cpus: 0.1, mem: 32 },
    exec: { command: { shell: command } },
  }))
  const request = act(2000, 'request', {
    method: 'POST',
    path: '/v2/pods',
    body: { id: '/web', containers },
  })
  const { counts, outages } = runOf([request])
  expect([Math.max(...counts), outages.length > 0]).toEqual([1, isDown])
})

// @module-tag long
import { formatIso } from '#base/units.ts'
import { describe, expect, it } from 'vitest'
import type { Action } from '#model/scenario/document.ts'
import { FOREVER, submit, runMarathon } from './marathon.fixture.ts'

const WIDE = [{ id: 'a1', resources: 'cpus:8;mem:8192;ports:[31000-32000]' }]
const WEB = { id: '/web', cmd: 'sleep 600000' }
const CHECK = { protocol: 'HTTP', path: '/', portIndex: 0, intervalSeconds: 60, gracePeriodSeconds: 10 }

type OnMarathon = Omit<Action, 'framework' | 'atMs'> & { readonly [key: string]: unknown }

function at(atMs: number, action: OnMarathon): Action {
  return { atMs, framework: 'marathon', ...action } as unknown as Action
}

describe('the start of an upgrade', () => {
  it.each([
    [0.5, 0],
    [1, 0],
  ])('counts instances that wait for an offer as healthy: minimum %d, over-capacity %d', (minimum, over) => {
    const upgradeStrategy = { minimumHealthCapacity: minimum, maximumOverCapacity: over }
    const run = runMarathon({
      agents: WIDE,
      actions: [
        submit(3000, { ...WEB, instances: 4, cpus: 40, upgradeStrategy }),
        at(20_000, { do: 'updateApp', app: { id: '/web', cpus: 0.5 }, force: true }),
      ],
      untilMs: 120_000,
    })
    expect(run.app('/web', 120_000)).toMatchObject({ running: 4, queued: 0, deployments: [] })
    expect(run.times('deployment_success')).toHaveLength(1)
  })

  it('considers all health checks, as documented, or only those of Mesos, as in Marathon’s last release', () => {
    const upgradeStrategy = { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 }
    const healthChecks = [{ ...CHECK, intervalSeconds: 10 }]
    const ran = (asImplemented: boolean) =>
      runMarathon({
        agents: WIDE,
        asImplemented,
        actions: [
          submit(3000, { ...WEB, instances: 2, upgradeStrategy, healthChecks }),
          at(60_000, { do: 'restartApp', app: '/web' }),
        ],
        untilMs: 120_000,
      }).times('deployment_success')
    expect(ran(false)).toHaveLength(2)
    expect(ran(true)).toHaveLength(1)
  })

  it('kills the newest first, regardless of killSelection', () => {
    const killed = (killSelection: string) => {
      const upgradeStrategy = { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 }
      const run = runMarathon({
        agents: WIDE,
        actions: [
          submit(3000, { ...WEB, killSelection, upgradeStrategy }),
          ...[2, 3, 4].map((instances) => at(instances * 10_000, { do: 'scaleApp', app: '/web', instances })),
          at(60_000, { do: 'restartApp', app: '/web' }),
        ],
        untilMs: 61_000,
      })
      const killed = run.sent('KILL').map(({ body }) => (body as { taskId: string }).taskId)
      return killed.slice(0, 2).map((task) => run.tasks('web').indexOf(task))
    }
    expect(killed('OLDEST_FIRST')).toEqual([3, 2])
    expect(killed('YOUNGEST_FIRST')).toEqual([3, 2])
  })
})

describe('scaling', () => {
  it('starts new health checks, whose first round comes 5 s after the step', () => {
    const run = runMarathon({
      agents: WIDE,
      actions: [
        submit(3000, { ...WEB, healthChecks: [CHECK] }),
        at(30_000, { do: 'scaleApp', app: '/web', instances: 2 }),
      ],
      untilMs: 60_000,
    })
    const [, scaled = 0] = run.times('deployment_success')
    expect(Math.floor(scaled / 1000)).toBe(35)
    const versions = run.sent('add_health_check_event').map(({ body }) => (body as { version: string }).version)
    expect(new Set(versions).size).toBe(2)
  })

  it('waits for the instances that it starts, not for one that crashes in a loop', () => {
    const run = runMarathon({
      agents: WIDE,
      actions: [
        submit(3000, { id: '/web', cmd: 'sleep 5 && exit 1', backoffSeconds: 10, backoffFactor: 1 }),
        at(14_000, { do: 'scaleApp', app: '/web', instances: 2 }),
      ],
      untilMs: 60_000,
    })
    const scaled = run.times('deployment_success')[1] ?? Infinity
    expect(scaled).toBeGreaterThan(20_000)
    expect(scaled).toBeLessThan(45_000)
  })

  it('ends at once after a failover if all instances are waiting already', () => {
    const run = runMarathon({
      actions: [
        submit(3000, { id: '/big', ...FOREVER, cpus: 8 }),
        at(30_000, { do: 'crashScheduler' }),
        at(31_000, { do: 'restartScheduler' }),
      ],
      untilMs: 60_000,
    })
    expect(run.app('/big', 25_000)).toMatchObject({ queued: 1, deployments: [expect.any(String)] })
    expect(run.app('/big', 60_000)).toMatchObject({ queued: 1, deployments: [] })
  })

  it('down with GROUP_BY kills the first instance of the list that keeps the balance', () => {
    const agents = ['r1', 'r0'].map((rack) => ({
      id: rack,
      resources: 'cpus:2;mem:8192;ports:[31000-32000]',
      attributes: { rack },
    }))
    const run = runMarathon({
      agents,
      actions: [
        submit(3000, { ...WEB, instances: 4, constraints: [['rack', 'GROUP_BY', '2']] }),
        at(30_000, { do: 'scaleApp', app: '/web', instances: 3 }),
      ],
      untilMs: 40_000,
    })
    expect(run.lives('web').map((life) => life.endsWith('Expunged'))).toEqual([true, false, false, false])
  })
})

describe('a cancelled deployment', () => {
  const actions = [
    submit(3000, { id: '/web', ...FOREVER }),
    at(20_000, { do: 'updateApp', app: { id: '/web', cpus: 64 } }),
  ]

  it('is rolled back', () => {
    const run = runMarathon({
      actions: [...actions, at(30_000, { do: 'cancelDeployment', app: '/web' })],
      untilMs: 50_000,
    })
    expect(run.sent('DELETE /v2/deployments/{id}')).toHaveLength(1)
    expect(run.events(30_000).filter((name) => /deployment_(failed|success)|group_change/.test(name))).toEqual([
      'deployment_failed',
      'group_change_success',
      'deployment_success',
    ])
    const before = run.app('/web', 50_000).app as { cpus: number } | undefined
    expect(run.app('/web', 50_000)).toMatchObject({ running: 1, queued: 0, wanted: 1 })
    expect(before?.cpus ?? 1).toBe(1)
  })

  it('with force leaves everything unchanged', () => {
    const run = runMarathon({
      actions: [...actions, at(30_000, { do: 'cancelDeployment', app: '/web', force: true })],
      untilMs: 50_000,
    })
    expect(run.times('202')).toHaveLength(1)
    expect(run.app('/web', 50_000)).toMatchObject({ queued: 1, deployments: [] })
    expect(run.times('deployment_success')).toHaveLength(1)
  })

  it('deletes the app that it had created', () => {
    const run = runMarathon({
      actions: [submit(3000, { id: '/big', ...FOREVER, cpus: 64 }), at(9000, { do: 'cancelDeployment', app: '/big' })],
      untilMs: 20_000,
    })
    expect(run.app('/big', 20_000)).toMatchObject({ gone: true })
  })
})

describe('a group', () => {
  const db = { id: 'db', cmd: 'sleep 1000', cpus: 0.1, mem: 32 }
  const cart = { id: 'cart', cmd: 'sleep 1000', cpus: 0.1, mem: 32, dependencies: ['db'] }
  const order = (group: object, untilMs = 30_000) =>
    runMarathon({ agents: WIDE, actions: [at(7000, { do: 'submitGroup', group })], untilMs })

  it('is deployed in one deployment, in the order of its apps’ dependencies', () => {
    const run = order({ id: '/shop', apps: [cart, db] })
    expect(run.times('deployment_success')).toHaveLength(1)
    const steps = run.sent('deployment_info').map(({ body }) => (body as { currentStep: object }).currentStep)
    expect(steps).toEqual([
      { actions: ['/shop/cart', '/shop/db'].map((app) => ({ action: 'StartApplication', app })) },
      { actions: [{ action: 'ScaleApplication', app: '/shop/db' }] },
      { actions: [{ action: 'ScaleApplication', app: '/shop/cart' }] },
    ])
    const up = (app: string) =>
      run.changes(`marathon/instance:${app}`).find(({ to }) => to === 'Running' || to === 'Scheduled')?.at ?? 0
    expect(up('shop_cart')).toBeGreaterThan(up('shop_db'))
  })

  it('is deployed in the order of its groups’ dependencies', () => {
    const run = order({
      id: '/shop',
      groups: [
        { id: 'front', dependencies: ['/shop/back'], apps: [{ ...cart, dependencies: [] }] },
        { id: 'back', apps: [db] },
      ],
    })
    const scaled = run.sent('deployment_info').flatMap(({ body }) => {
      const { actions } = (body as { currentStep: { actions: { action: string; app: string }[] } }).currentStep
      return actions.filter(({ action }) => action === 'ScaleApplication').map(({ app }) => app)
    })
    expect(scaled).toEqual(['/shop/back/db', '/shop/front/cart'])
  })

  it('waits for an app that others depend on, also if it never starts', () => {
    const run = order({ id: '/shop', apps: [cart, { ...db, cpus: 64 }] }, 60_000)
    expect(run.lives('shop_cart')).toEqual([])
    expect(run.app('/shop/db', 60_000)).toMatchObject({ queued: 1, deployments: [expect.any(String)] })
  })

  it('is updated if it exists: apps missing in the document are deleted', () => {
    const run = runMarathon({
      agents: WIDE,
      actions: [
        at(7000, { do: 'submitGroup', group: { id: '/shop', apps: [cart, db] } }),
        at(25_000, { do: 'submitGroup', group: { id: '/shop', apps: [db] } }),
      ],
      untilMs: 40_000,
    })
    expect(run.sent('POST /v2/groups')).toHaveLength(1)
    expect(run.sent('PUT /v2/groups')).toHaveLength(1)
    expect(run.app('/shop/cart', 40_000)).toMatchObject({ gone: true })
    expect(run.lives('shop_db')).toEqual(['Scheduled Provisioned Starting Running'])
  })
})

describe('a deployment of a group', () => {
  const group = (atMs: number, db: object) =>
    at(atMs, {
      do: 'submitGroup',
      group: {
        id: '/s',
        apps: [
          { ...WEB, id: 'db', ...db },
          { ...WEB, id: 'ui', dependencies: ['/s/db'] },
        ],
      },
    })

  // TaskStartActor.scala, nrToStart: a scheduled instance counts as launched.
  it('no longer waits for a dependency after a restart of Marathon', () => {
    const actions = [
      group(3000, { cpus: 64 }),
      at(10_000, { do: 'crashScheduler' }),
      at(11_000, { do: 'restartScheduler' }),
    ]
    const run = runMarathon({ actions, untilMs: 15_000 })
    expect([9000, 15_000].map((ms) => run.app('/s/ui', ms).running)).toEqual([0, 1])
  })

  it('to an earlier version is recorded as a rollback', () => {
    const back = at(30_000, { do: 'request', method: 'PUT', path: '/v2/groups/s', body: { version: formatIso(4000) } })
    const { trace } = runMarathon({ actions: [group(3000, {}), group(15_000, { mem: 64 }), back], untilMs: 31_000 })
    const series = trace.series.get('causes')
    const causes = series.timesMs.flatMap((_, k) => trace.pointBody(series, k).definition?.cause ?? [])
    expect(causes).toEqual(['created', 'created', 'update', 'rollback'])
  })
})

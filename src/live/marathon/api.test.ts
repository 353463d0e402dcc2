import { describe, expect, it } from 'vitest'
import { TestCluster } from '../cluster.fixture.ts'

const WEB = { id: '/web', cmd: 'sleep 1000', cpus: 0.5, mem: 64, instances: 2, labels: { tier: 'front' } }

const GROUP = {
  id: '/shop',
  apps: [{ id: 'web', cmd: 'sleep 1000', cpus: 0.1, mem: 32, dependencies: ['data/db'] }],
  groups: [{ id: 'data', apps: [{ id: 'db', cmd: 'sleep 1000', cpus: 0.1, mem: 32 }] }],
}

function running(live: TestCluster, app: string): number {
  return live.json<{ app: { tasksRunning: number } }>('GET', `/v2/apps/${app}`).app.tasksRunning
}

function withWeb(): TestCluster {
  const live = new TestCluster()
  expect(live.ask('POST', '/v2/apps', WEB)).toMatchObject({ status: 201, headers: { Location: '/web' } })
  live.wait(10_000)
  return live
}

describe('apps over HTTP', () => {
  it('deploys an app and shows it with its tasks', () => {
    const live = withWeb()
    const { app } = live.json<{ app: Record<string, unknown> }>('GET', '/v2/apps//web')
    expect(app).toMatchObject({ id: '/web', tasksRunning: 2, deployments: [], tasks: [{ state: 'TASK_RUNNING' }, {}] })
    const { tasks } = live.json<{ tasks: Record<string, unknown>[] }>('GET', '/v2/tasks?status=running')
    expect(tasks).toHaveLength(2)
    expect(tasks[0]).toMatchObject({ appId: '/web', servicePorts: [10_000], host: expect.stringMatching(/^node-/) })
    expect(live.json('GET', '/v2/apps/web/tasks')).toMatchObject({ tasks: [{ id: tasks[0]?.['id'] }, {}] })
  })

  it('finds apps by id, command and label, and embeds with any prefix', () => {
    const live = withWeb()
    live.ask('POST', '/v2/apps', { ...WEB, id: '/db/main', labels: { tier: 'back' } })
    const ids = (url: string) => live.json<{ apps: { id: string }[] }>('GET', url).apps.map(({ id }) => id)
    expect(ids('/v2/apps')).toEqual(['/web', '/db/main'])
    expect(ids('/v2/apps?id=WE')).toEqual(['/web'])
    expect(ids('/v2/apps?label=tier==back')).toEqual(['/db/main'])
    expect(ids('/v2/apps?label=tier in (back, front),tier!=back')).toEqual(['/web'])
    for (const embed of ['tasks', 'app.tasks', 'apps.tasks'])
      expect(live.json('GET', `/v2/apps?embed=${embed}`)).toMatchObject({ apps: [{ tasks: [{}, {}] }, {}] })
    expect(live.json<{ apps: object[] }>('GET', '/v2/apps').apps[0]).not.toHaveProperty('tasks')
  })

  it('refuses an invalid label selector', () => {
    const live = withWeb()
    const count = (label: string) =>
      live.json<{ apps: object[] }>('GET', `/v2/apps?label=${encodeURIComponent(label)}`).apps.length
    expect(['tier', 'tier notin (back)', '', 'tier==front , tier'].map(count)).toEqual([1, 1, 1, 1])
    expect(live.ask('GET', '/v2/apps?label=tier=front')).toMatchObject({ status: 422 })
  })

  it('returns apps and tasks of a group, and 404 for a missing one', () => {
    const live = withWeb()
    live.ask('POST', '/v2/apps', { ...WEB, id: '/shop/db', instances: 1 })
    live.wait(10_000)
    expect(live.json('GET', '/v2/apps/shop/*')).toMatchObject({ '*': [{ id: '/shop/db', tasks: [{}] }] })
    expect(live.json('GET', '/v2/apps/shop/*/tasks')).toMatchObject({ tasks: [{ appId: '/shop/db' }] })
    expect(live.json('GET', '/v2/groups/shop/apps')).toMatchObject([{ id: '/shop/db' }])
    for (const url of ['/v2/apps/nope/*', '/v2/apps/nope/*/tasks', '/v2/groups/nope/versions'])
      expect(live.ask('GET', url)).toMatchObject({ status: 404, json: { message: "Group '/nope' does not exist" } })
  })

  it('restores an earlier version of an app', () => {
    const live = withWeb()
    live.ask('PUT', '/v2/apps/web', { mem: 32 })
    live.wait(30_000)
    const [, first = ''] = live.json<{ versions: string[] }>('GET', '/v2/apps/web/versions').versions
    expect(live.ask('PUT', '/v2/apps/web?force=True', { version: first }).status).toBe(200)
    expect(live.json('GET', '/v2/apps/web')).toMatchObject({ app: { mem: 64 } })
    const never = { version: '2020-01-01T00:00:00.000Z' }
    expect(live.ask('PUT', '/v2/apps/web?force=true', never)).toMatchObject({ status: 404 })
  })

  it('accepts and returns only JSON, except for groups, whose content type is not checked', () => {
    const live = new TestCluster()
    const form = { 'content-type': 'application/x-www-form-urlencoded' }
    expect(live.ask('POST', '/v2/apps', WEB, form)).toMatchObject({ status: 415 })
    expect(live.ask('PUT', '/v2/groups', GROUP, form)).toMatchObject({ status: 200 })
    expect(live.ask('GET', '/v2/apps', '', { accept: 'text/html' })).toMatchObject({ status: 406 })
    for (const accept of ['text/plain, application/json;q=0.5', '*/*', 'application/*'])
      expect(live.ask('GET', '/v2/apps', '', { accept }).status).toBe(200)
  })

  it('scales, changes, restarts and destroys', () => {
    const live = withWeb()
    expect(live.ask('PUT', '/v2/apps/web', { instances: 3 }).status).toBe(200)
    expect(live.ask('PUT', '/v2/apps/web', { mem: 32 }).status).toBe(409)
    live.wait(10_000)
    expect(running(live, 'web')).toBe(3)
    expect(live.ask('POST', '/v2/apps/web/restart?force=True').status).toBe(200)
    live.wait(20_000)
    expect(live.json<{ versions: string[] }>('GET', '/v2/apps/web/versions').versions).toHaveLength(3)
    expect(live.ask('DELETE', '/v2/apps/web').status).toBe(200)
    live.wait(5000)
    expect(live.ask('GET', '/v2/apps/web')).toMatchObject({
      status: 404,
      json: { message: "App '/web' does not exist" },
    })
    const names = live.cluster.session.document().actions?.map((action) => action.do)
    expect(names).toEqual(['submitApp', 'scaleApp', 'updateApp', 'restartApp', 'destroyApp'])
  })

  it.each([
    ['POST', '/v2/apps', '{', 400, 'Invalid JSON'],
    ['POST', '/v2/apps', '', 400, 'Please specify data in JSON format'],
    ['PUT', '/v2/info', '{}', 405, 'Method Not Allowed'],
    ['GET', '/v2/nothing', '', 500, 'URI not found'],
    ['POST', '/v2/apps', { id: '/Bad_Id', cmd: 'x' }, 422, 'Invalid JSON'],
    ['DELETE', '/v2/queue/web/delay', '', 404, 'Application /web not found in tasks queue.'],
  ])('%s %s %j is refused with %i', (method, url, body, status, message) => {
    expect(new TestCluster().ask(method, url, body)).toMatchObject({ status, json: { message } })
  })

  it('returns the reason why an app waits, as in the queue', () => {
    const live = new TestCluster()
    live.ask('POST', '/v2/apps', { ...WEB, cpus: 9 })
    live.wait(12_000)
    const { queue } = live.json<{
      queue: {
        count: number
        processedOffersSummary: { rejectSummaryLastOffers: { reason: string; declined: number }[] }
      }[]
    }>('GET', '/v2/queue?embed=lastUnusedOffers')
    expect(queue).toMatchObject([
      { count: 2, app: { id: '/web' }, lastUnusedOffers: [{ reason: ['InsufficientCpus'] }, {}] },
    ])
    const declined = queue[0]?.processedOffersSummary.rejectSummaryLastOffers.find(
      ({ reason }) => reason === 'InsufficientCpus',
    )
    expect(declined).toMatchObject({ declined: 2 })
  })
})

describe('groups over HTTP', () => {
  const ids = (live: TestCluster) => live.json<{ apps: { id: string }[] }>('GET', '/v2/apps').apps.map(({ id }) => id)

  it('deploys a group in the order of its dependencies', () => {
    const live = new TestCluster()
    expect(live.ask('POST', '/v2/groups', GROUP)).toMatchObject({ status: 201, headers: { Location: '/shop' } })
    const [{ steps = [] } = {}] = live.json<{ steps?: object[] }[]>('GET', '/v2/deployments')
    expect(steps.slice(1)).toEqual([
      { actions: [{ action: 'ScaleApplication', app: '/shop/data/db' }] },
      { actions: [{ action: 'ScaleApplication', app: '/shop/web' }] },
    ])
    live.wait(15_000)
    expect(running(live, 'shop/web')).toBe(1)
    expect(live.json('GET', '/v2/groups/shop')).toMatchObject({
      apps: [{ id: '/shop/web' }],
      groups: [{ id: '/shop/data' }],
    })
    expect(live.ask('POST', '/v2/groups', GROUP).status).toBe(409)
  })

  it('returns the steps of a change in a dry run', () => {
    const live = new TestCluster()
    expect(live.json('PUT', '/v2/groups/shop?dryRun=true', GROUP)).toMatchObject({
      steps: [{}, { actions: [{ app: '/shop/data/db' }] }, { actions: [{ app: '/shop/web' }] }],
    })
    expect(ids(live)).toEqual([])
  })

  it('changes, scales and removes its members', () => {
    const live = new TestCluster()
    live.ask('PUT', '/v2/groups', GROUP)
    expect(live.ask('PUT', '/v2/groups/shop?force=true', { scaleBy: 2 }).status).toBe(200)
    expect(live.json('GET', '/v2/apps/shop/web')).toMatchObject({ app: { instances: 2 } })
    expect(live.ask('PUT', '/v2/groups/shop?force=true', { groups: [] }).status).toBe(200)
    expect(ids(live)).toEqual(['/shop/web'])
    expect(live.ask('DELETE', '/v2/groups/shop?force=true').status).toBe(200)
    expect(ids(live)).toEqual([])
    expect(live.ask('DELETE', '/v2/groups/shop').status).toBe(404)
  })
})

describe('many apps at once', () => {
  it('are changed in one deployment, which can be rolled back or cancelled', () => {
    const live = new TestCluster()
    const apps = ['/a', '/b'].map((id) => ({ ...WEB, id }))
    const { deploymentId } = live.json<{ deploymentId: string }>('PUT', '/v2/apps', apps)
    expect(live.ask('DELETE', `/v2/deployments/${deploymentId}`).status).toBe(200)
    expect(live.json('GET', '/v2/apps')).toEqual({ apps: [] })
    live.wait(3000)
    live.json('PUT', '/v2/apps', apps)
    const [{ id = '' } = {}] = live.json<{ id?: string }[]>('GET', '/v2/deployments')
    expect(live.ask('DELETE', `/v2/deployments/${id}?force=true`).status).toBe(202)
    expect(live.json<{ apps: object[] }>('GET', '/v2/apps').apps).toHaveLength(2)
    expect(live.ask('PATCH', '/v2/apps/c', { instances: 1 }).status).toBe(404)
  })

  it('have the current task of an instance killed by the id of an earlier one', () => {
    const live = withWeb()
    const idOf = () => live.json<{ tasks: { id: string }[] }>('GET', '/v2/apps/web/tasks').tasks[0]?.id ?? ''
    const first = idOf()
    for (const incarnation of [2, 3]) {
      expect(live.ask('DELETE', `/v2/apps/web/tasks/${first}`).status).toBe(200)
      live.wait(15_000)
      expect(idOf()).toBe(first.replace(/1$/, `${incarnation}`))
    }
    const unknown = first.replace(/-[0-9a-f]{12}\._app/, '-000000000000._app')
    expect(live.ask('DELETE', `/v2/apps/web/tasks/${unknown}`).status).toBe(404)
    expect(live.json('POST', '/v2/tasks/delete', { ids: ['web'] })).toEqual({
      message: "Invalid task id 'web'. [taskId web no valid identifier (of class java.lang.String)]",
    })
  })

  it('have tasks killed, and scale down with them on request', () => {
    const live = withWeb()
    const ids = live.json<{ tasks: { id: string }[] }>('GET', '/v2/tasks').tasks.map((task) => task.id)
    expect(live.json('POST', '/v2/tasks/delete', { ids: ids.slice(0, 1) })).toMatchObject({ tasks: [{ id: ids[0] }] })
    live.wait(15_000)
    expect(running(live, 'web')).toBe(2)
    expect(live.ask('DELETE', '/v2/apps/web/tasks?scale=true').status).toBe(200)
    live.wait(5000)
    expect(live.json('GET', '/v2/apps/web')).toMatchObject({ app: { instances: 0, tasksRunning: 0 } })
  })
})

describe('the stream of events', () => {
  it("sends Marathon's events, filtered by the requested types", () => {
    const live = new TestCluster()
    const all = live.listen('GET', '/v2/events')
    const some = live.listen(
      'GET',
      '/v2/events?plan-format=light&event_type=status_update_event&event_type=deployment_success',
    )
    live.ask('POST', '/v2/apps', WEB)
    live.wait(10_000)
    expect(all.text()).toMatch(/^event: event_stream_attached\ndata: \{.*\}\n\n/)
    expect(all.text()).toContain('event: api_post_event\n')
    const types = new Set([...some.text().matchAll(/^event: (.*)$/gm)].map(([, type]) => type))
    expect([...types]).toEqual(['status_update_event', 'deployment_success'])
    expect(all.text()).toContain('"original":{"id":"/"}')
    const length = some.text().length
    expect(some.text()).not.toContain('"original"')
    some.stop()
    live.ask('DELETE', '/v2/apps/web')
    live.wait(5000)
    expect(some.text()).toHaveLength(length)
  })
})

it('records each change that fails while Marathon waits for its restart, but no retry and no read', () => {
  const live = withWeb()
  live.ask('POST', '/live/actions', [{ do: 'crashMaster' }, { do: 'restartMaster' }])
  live.wait(12_000)
  const recorded: unknown[] = []
  live.cluster.session.watch((piece, i) => {
    if (piece.typeOf(i) === 'action') recorded.push(JSON.parse(piece.bodyText(i)))
  })
  for (const method of ['PUT', 'GET', 'DELETE', 'PUT'])
    expect(live.ask(method, '/v2/apps/web', { instances: 3 }).status).toBe(503)
  const impossible = expect.stringContaining('exited when the leading master changed')
  expect(recorded).toMatchObject([
    { do: 'scaleApp', impossible },
    { do: 'destroyApp', impossible },
  ])
  live.wait(30_000)
  expect(running(live, 'web')).toBe(2)
})

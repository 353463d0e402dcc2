import { describe, expect, it } from 'vitest'
import type { Action } from '#model/scenario/document.ts'
import { FOREVER, submit, runMarathon, type Story } from './marathon.fixture.ts'

const LARGE = [{ id: 'agent-1', resources: 'cpus:8;mem:8192;ports:[31000-31100]' }]

function onMarathon<A extends object>(keys: A): A & { readonly framework: 'marathon' } {
  return { ...keys, framework: 'marathon' }
}

const scale = (atMs: number, app: string, instances: number): Action =>
  onMarathon({ atMs, do: 'scaleApp' as const, app, instances })
const destroy = (atMs: number, app: string, force?: boolean): Action =>
  onMarathon({ atMs, do: 'destroyApp' as const, app, ...(force === undefined ? {} : { force }) })

/** Runs a story once to find the ids of its tasks, then again with actions that name them. */
function toldWith(story: Story, app: string, actions: (tasks: readonly string[]) => readonly Action[]) {
  const tasks = runMarathon(story).tasks(app)
  return runMarathon({ ...story, actions: [...story.actions, ...actions(tasks)] })
}

describe('scaling', () => {
  it('up adds instances, keeps the running ones, and ends when the new ones run', () => {
    const run = runMarathon({
      agents: LARGE,
      actions: [submit(7000, { id: '/web', ...FOREVER }), scale(14_000, '/web', 3)],
      untilMs: 20_000,
    })
    expect(run.broken).toEqual([])
    expect(run.lives('web')).toEqual(Array(3).fill('Scheduled Provisioned Starting Running'))
    expect(run.sent('PUT /v2/apps/{id}').map(({ body }) => body)).toEqual([
      { path: '/v2/apps/web', body: { instances: 3 } },
    ])
    expect(run.sent('200').at(-1)?.body).toMatchObject({
      request: 'PUT /v2/apps/web',
      body: {
        deploymentId: expect.any(String) as string,
        version: expect.stringMatching(/^2026-01-01T00:00:14\.00\dZ$/) as string,
      },
    })
    expect(run.app('/web', 20_000)).toMatchObject({ wanted: 3, running: 3, status: 'Running', deployments: [] })
  })

  it('down decommissions the youngest instances, and ends when they have ended', () => {
    const actions = [submit(7000, { id: '/web', ...FOREVER }), scale(14_000, '/web', 2), scale(30_000, '/web', 1)]
    const run = runMarathon({ agents: LARGE, actions, untilMs: 34_000 })
    expect(run.lives('web')).toEqual([
      'Scheduled Provisioned Starting Running',
      'Scheduled Provisioned Starting Running Killed Expunged',
    ])
    const oldest = runMarathon({
      agents: LARGE,
      actions: [submit(7000, { id: '/web', ...FOREVER, killSelection: 'OLDEST_FIRST' }), ...actions.slice(1)],
      untilMs: 34_000,
    })
    expect(oldest.lives('web')[0]).toMatch(/Expunged$/)
  })

  it('is refused with 409 while another deployment affects the app, unless it is forced', () => {
    const story: Story = {
      actions: [submit(7000, { id: '/big', cmd: 'sleep 1', cpus: 64 }), scale(9000, '/big', 2)],
      untilMs: 12_000,
    }
    const refused = runMarathon(story)
    const [deployment] = refused.app('/big', 12_000).deployments
    expect(refused.sent('409').map(({ body }) => body)).toMatchObject([
      { body: { message: expect.stringMatching(/^App is locked/) as string, deployments: [{ id: deployment }] } },
    ])
    const forced: Action = onMarathon({ atMs: 10_000, do: 'scaleApp', app: '/big', instances: 2, force: true })
    const run = runMarathon({ ...story, actions: [...story.actions, forced] })
    expect(run.events(10_000).slice(0, 4)).toEqual([
      'deployment_failed',
      'group_change_success',
      'api_post_event',
      '200',
    ])
    expect(run.app('/big', 12_000)).toMatchObject({ wanted: 2, queued: 2 })
  })

  it('counts again every 5 s, and replaces instances lost meanwhile', () => {
    const run = runMarathon({
      agents: [1, 2].map((n) => ({ id: `agent-${n}`, resources: 'cpus:1;mem:512;ports:[31000-31100]' })),
      master: { agentPingTimeoutMs: 2000, maxAgentPingTimeouts: 2 },
      actions: [
        submit(7000, { id: '/web', ...FOREVER, instances: 3 }),
        { atMs: 12_000, do: 'crashAgent', agent: 'agent-1' },
      ],
      untilMs: 25_000,
    })
    expect(run.lives('web').toSorted()).toEqual([
      'Scheduled',
      'Scheduled',
      'Scheduled Provisioned Starting Running',
      'Scheduled Provisioned Starting Running UnreachableInactive Expunged',
    ])
    const scheduled = run.changes('marathon/instance:web').filter(({ to }) => to === 'Scheduled')
    const recounts = run.records.filter((record) => record.type === 'timer' && record.name === 'recount')
    expect(
      recounts.filter((record) => record.type === 'timer' && record.what === 'fired').map(({ at }) => at),
    ).toContain(scheduled.at(-1)?.at)
  })
})

describe('destroying an app', () => {
  it('kills its tasks, expunges its instances, then publishes its end', () => {
    const run = runMarathon({
      actions: [submit(7000, { id: '/web', ...FOREVER, instances: 2 }), destroy(14_000, '/web')],
      untilMs: 20_000,
    })
    expect(run.lives('web')).toEqual(Array(2).fill('Scheduled Provisioned Starting Running Killed Expunged'))
    const events = run.events(14_000)
    expect(events.slice(-2)).toEqual(['deployment_step_success', 'deployment_success'])
    expect(events.indexOf('app_terminated_event')).toBe(events.length - 3)
    expect(run.app('/web', 20_000)).toMatchObject({ gone: true, wanted: 0, tasks: [] })
    expect(run.sent('KILL')).toHaveLength(2)
  })

  it('overrides a running deployment unless force is false', () => {
    const waiting = submit(7000, { id: '/big', cmd: 'sleep 1', cpus: 64 })
    const run = runMarathon({ actions: [waiting, destroy(9000, '/big')], untilMs: 12_000 })
    expect(run.events(9000)).toContain('deployment_failed')
    expect(run.lives('big')).toEqual(['Scheduled Expunged'])
    const refused = runMarathon({ actions: [waiting, destroy(9000, '/big', false)], untilMs: 12_000 })
    expect(refused.sent('409')).toHaveLength(1)
  })

  it('answers 404 for a missing app', () => {
    const run = runMarathon({ actions: [destroy(7000, '/web')], untilMs: 8000 })
    expect(run.sent('404').map(({ body }) => body)).toEqual([
      { request: 'DELETE /v2/apps/web', body: { message: "App '/web' does not exist" } },
    ])
  })
})

describe('killing a task', () => {
  const story: Story = {
    agents: LARGE,
    actions: [submit(7000, { id: '/web', ...FOREVER, instances: 2 })],
    untilMs: 24_000,
  }

  it('ends it; the same instance is launched again at once, without backoff', () => {
    const run = toldWith(story, 'web', ([task = '']) => [onMarathon({ atMs: 14_000, do: 'killTask', task })])
    expect(run.sent('200').at(-1)?.body).toMatchObject({ body: { task: { id: run.tasks('web')[0] } } })
    expect(run.lives('web')[0]).toBe('Scheduled Provisioned Starting Running Killed Provisioned Starting Running')
    expect(run.tasks('web').filter((id) => id.endsWith('_app.2'))).toHaveLength(1)
  })

  it('with scale reduces the number of instances', () => {
    const run = toldWith(story, 'web', ([task = '']) => [
      onMarathon({ atMs: 14_000, do: 'killTask', task, scale: true }),
    ])
    expect(run.lives('web')[0]).toBe('Scheduled Provisioned Starting Running Killed Expunged')
    expect(run.app('/web', 24_000)).toMatchObject({ wanted: 1, running: 1 })
  })

  it('with scale counts a task that is being killed only once', { tags: 'long' }, () => {
    const app = { id: '/web', cmd: "trap '' TERM; sleep infinity", cpus: 1, mem: 128, instances: 3 }
    const slow: Story = {
      agents: LARGE,
      flags: { enableFeatures: ['task_killing'] },
      actions: [submit(7000, { ...app, taskKillGracePeriodSeconds: 9 })],
      untilMs: 40_000,
    }
    const run = toldWith(slow, 'web', ([task = '']) => [
      onMarathon({ atMs: 14_000, do: 'killTask', task }),
      onMarathon({ atMs: 16_000, do: 'killTask', task, scale: true }),
    ])
    expect(run.app('/web', 40_000)).toMatchObject({ wanted: 3 })
  })

  it('is repeated every 30 s until the task has ended', () => {
    const stuck = { id: '/web', cmd: "trap '' TERM; sleep infinity", cpus: 1, mem: 128, taskKillGracePeriodSeconds: 70 }
    const run = runMarathon({ actions: [submit(7000, stuck), destroy(14_000, '/web')], untilMs: 100_000 })
    const kills = run.times('KILL')
    expect(kills.slice(1).map((at, n) => at - (kills[n] ?? 0))).toEqual([30_000, 30_000])
    expect(run.app('/web', 100_000).gone).toBe(true)
  })

  it('is limited to killChunkSize kills in flight', () => {
    const run = runMarathon({
      agents: LARGE,
      flags: { killChunkSize: 1 },
      actions: [submit(7000, { id: '/web', ...FOREVER, instances: 3 }), destroy(14_000, '/web')],
      untilMs: 20_000,
    })
    const ends = run.changes('marathon/instance:web').filter(({ to }) => to === 'Killed')
    expect(run.times('KILL')).toEqual([run.times('KILL')[0], ends[0]?.at, ends[1]?.at])
  })
})

describe('responses to documents', () => {
  it('are 422 with the errors and their paths, or 409 for an id in use', () => {
    const run = runMarathon({
      actions: [
        submit(7000, { id: '/Web', cmd: 'sleep 1' }),
        submit(7100, { id: '/web' }),
        submit(7200, { id: '/web', cmd: 'sleep 1' }),
        submit(7300, { id: '/web', cmd: 'sleep 1' }),
      ],
      untilMs: 9000,
    })
    const bodies = (status: string) => run.sent(status).map(({ body }) => (body as { body: unknown }).body)
    expect(bodies('422')).toEqual([
      { message: 'Invalid JSON', details: [{ path: '/id', errors: ['error.pattern'] }] },
      {
        message: 'Object is not valid',
        details: [
          {
            path: '/',
            errors: ["AppDefinition must either contain one of 'cmd' or 'args', and/or a 'container'."],
          },
        ],
      },
    ])
    expect(bodies('409')).toEqual([{ message: 'An app with id [/web] already exists.' }])
    expect(bodies('201')).toMatchObject([
      { id: '/web', tasksStaged: 0, deployments: [{ id: expect.any(String) as string }] },
    ])
  })

  it('to PUT: 201 if the app is new, 200 and an empty deployment if nothing changed', () => {
    const put = (atMs: number): Action =>
      onMarathon({ atMs, do: 'updateApp', app: { id: '/web', cmd: 'sleep 1000', cpus: 1, mem: 128 } })
    const run = runMarathon({ actions: [put(7000), put(14_000)], untilMs: 16_000 })
    expect(run.sent('201')).toHaveLength(1)
    expect(run.events(14_000)).toEqual(['group_change_success', 'api_post_event', '200', 'deployment_success'])
  })

  it('are 500 if the service ports are exhausted', () => {
    const run = runMarathon({
      flags: { localPortMin: 10_500, localPortMax: 10_500 },
      actions: [submit(7000, { id: '/a', cmd: 'sleep 1000' }), submit(7100, { id: '/b', cmd: 'sleep 1' })],
      untilMs: 12_000,
    })
    expect(run.sent('201')[0]?.body).toMatchObject({ body: { portDefinitions: [{ port: 0 }] } })
    expect(JSON.stringify(run.sent('ACCEPT')[0]?.body)).toContain('PORT_10500')
    expect(run.sent('500').map(({ body }) => body)).toEqual([
      {
        request: 'POST /v2/apps',
        body: { message: 'All ports in the range [10500-10500] are already in use' },
      },
    ])
  })

  it('are 403 at the limit of deployments, even if the id is in use or the app is missing', () => {
    const app = { id: '/a', cmd: 'sleep 1', cpus: 64 }
    const run = runMarathon({
      flags: { maxRunningDeployments: 1 },
      actions: [submit(7000, app), submit(7100, app), onMarathon({ atMs: 7200, do: 'restartApp', app: '/b' })],
      untilMs: 8000,
    })
    expect(run.sent('403')).toHaveLength(2)
  })

  it('are 403 if too many deployments run', () => {
    const run = runMarathon({
      flags: { maxRunningDeployments: 1 },
      actions: [submit(7000, { id: '/a', cmd: 'sleep 1', cpus: 64 }), submit(7100, { id: '/b', cmd: 'sleep 1' })],
      untilMs: 12_000,
    })
    expect(run.sent('403')).toHaveLength(1)
    expect(run.sent('201')).toHaveLength(1)
  })
})

describe('actions on a Marathon', () => {
  it('are impossible for suppress and revive, for unknown tasks, and while it is down', () => {
    const run = runMarathon({
      actions: [
        onMarathon({ atMs: 7000, do: 'suppress' }),
        onMarathon({ atMs: 7000, do: 'killTask', task: 'web.nothing' }),
        { atMs: 8000, do: 'crashScheduler', framework: 'marathon' },
        submit(9000, { id: '/web', cmd: 'sleep 1' }),
      ],
      untilMs: 10_000,
    })
    const why = run.records.flatMap((record) => (record.type === 'action' ? [record['impossible']] : []))
    expect(why).toEqual([
      'marathon decides by itself when to suppress and revive offers',
      'marathon has no task web.nothing',
      undefined,
      'marathon is down, so the request got no answer',
    ])
  })

  it('reconcile known tasks by id, then all tasks', () => {
    const run = runMarathon({
      actions: [submit(7000, { id: '/web', ...FOREVER }), onMarathon({ atMs: 12_000, do: 'reconcile' })],
      untilMs: 13_000,
    })
    expect(run.sent('RECONCILE').map(({ body }) => body)).toMatchObject([
      { tasks: [{ taskId: run.tasks('web')[0] }] },
      { tasks: [] },
    ])
  })
})

it('a task that is named twice in a request to kill and scale counts once', () => {
  const web = submit(2000, { id: '/web', ...FOREVER, instances: 3 })
  const [task] = runMarathon({ actions: [web], untilMs: 12_000 }).tasks('web')
  const request = { method: 'POST', path: '/v2/tasks/delete', query: { scale: 'true' }, body: { ids: [task, task] } }
  const run = runMarathon({ actions: [web, onMarathon({ atMs: 12_000, do: 'request', ...request })], untilMs: 13_000 })
  expect(run.app('/web', 13_000).wanted).toBe(2)
})

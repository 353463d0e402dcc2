// @module-tag long
import { describe, expect, it } from 'vitest'
import type { Action } from '#model/scenario/document.ts'
import { FOREVER, submit, runMarathon } from './marathon.fixture.ts'

const WIDE = [{ id: 'a1', resources: 'cpus:8;mem:8192;ports:[31000-32000]' }]
const CHECK = {
  protocol: 'HTTP',
  path: '/',
  portIndex: 0,
  intervalSeconds: 5,
  timeoutSeconds: 2,
  gracePeriodSeconds: 1,
}

function at(atMs: number, action: object): Action {
  return { atMs, framework: 'marathon', ...action } as unknown as Action
}

function bodies(run: ReturnType<typeof runMarathon>, name: string): readonly Record<string, unknown>[] {
  return run.sent(name).map(({ body }) => body as Record<string, unknown>)
}

describe('the event stream', () => {
  it('reports a forced change as a failed deployment, without a failed step', () => {
    const run = runMarathon({
      agents: WIDE,
      actions: [
        submit(3000, { id: '/big', ...FOREVER, cpus: 40 }),
        at(12_000, { do: 'updateApp', app: { id: '/big', cpus: 1 } }),
        at(15_000, { do: 'updateApp', app: { id: '/big', cpus: 1 }, force: true }),
      ],
      untilMs: 30_000,
    })
    expect(run.events().filter((name) => name === 'deployment_step_failure')).toEqual([])
    expect(bodies(run, 'deployment_failed')).toMatchObject([{ reason: 'The upgrade has been cancelled' }])
    expect(bodies(run, 'group_change_failed')).toMatchObject([
      { groupId: '/', reason: expect.stringMatching(/^App is locked by one or more deployments/) as string },
    ])
  })

  it('contains the innermost group of a change, and post events only for posted apps', () => {
    const run = runMarathon({
      agents: WIDE,
      actions: [
        submit(3000, { id: '/shop/cart', ...FOREVER }),
        at(15_000, { do: 'restartApp', app: '/shop/cart' }),
        at(30_000, { do: 'destroyApp', app: '/shop/cart' }),
      ],
      untilMs: 45_000,
    })
    expect(bodies(run, 'group_change_success').map(({ groupId }) => groupId)).toEqual(['/shop', '/shop', '/shop'])
    expect(bodies(run, 'api_post_event').map(({ uri }) => uri)).toEqual(['/v2/apps'])
    expect(Object.keys(bodies(run, 'instance_changed_event')[0] ?? {}).toSorted()).toEqual([
      'agentId',
      'condition',
      'eventType',
      'host',
      'instanceId',
      'runSpecId',
      'runSpecVersion',
      'timestamp',
    ])
    expect(Object.keys(bodies(run, 'deployment_success')[0]?.['plan'] as object)).toEqual(['id', 'steps', 'version'])
  })

  it('reports the end of each health check before the app is killed', () => {
    const run = runMarathon({
      agents: WIDE,
      actions: [
        submit(3000, { id: '/web', ...FOREVER, healthChecks: [CHECK, { ...CHECK, path: '/more' }] }),
        at(20_000, { do: 'destroyApp', app: '/web' }),
      ],
      untilMs: 30_000,
    })
    const end = run.events(20_000).filter((name) => !name.startsWith('status') && !/^(deployment|\d)/.test(name))
    expect(end).toEqual([
      'group_change_success',
      'remove_health_check_event',
      'remove_health_check_event',
      'instance_changed_event Running',
      'instance_changed_event Killed',
      'app_terminated_event',
    ])
  })

  it('contains the reason of the failure before the last one', () => {
    const run = runMarathon({
      agents: WIDE,
      actions: [
        submit(3000, { id: '/web', ...FOREVER, healthChecks: [{ ...CHECK, maxConsecutiveFailures: 1 }] }),
        { atMs: 20_000, do: 'setHealth', task: '/web', healthy: false },
      ],
      untilMs: 33_000,
    })
    expect(bodies(run, 'unhealthy_instance_kill_event')).toMatchObject([{ reason: '503 Service Unavailable' }])
  })
})

describe("an app's process", () => {
  const healthChecks = [{ ...CHECK, maxConsecutiveFailures: 2 }]
  const ran = (env: Record<string, string>, more: object = {}, actions: readonly Action[] = []) =>
    runMarathon({
      agents: WIDE,
      actions: [submit(7000, { id: '/web', ...FOREVER, env, ...more }), ...actions],
      untilMs: 60_000,
    })

  it('is healthy from the time in its environment', () => {
    const run = ran({ MESOSCOPE_HEALTHY_AFTER: '12' }, { healthChecks: [{ ...CHECK, gracePeriodSeconds: 60 }] })
    const up = run.changes('marathon/instance:web').find(({ to }) => to === 'Running')?.at ?? 0
    const runMarathon = run.sent('instance_health_changed_event')
    const healthy = runMarathon.find(({ body }) => (body as { healthy: boolean }).healthy)?.at ?? 0
    expect(healthy - up).toBeGreaterThan(11_000)
    expect(run.times('deployment_success')[0]).toBe(healthy)
  })

  it('can be unhealthy forever: so is each replacement, and the deployment never ends', () => {
    const run = ran({ MESOSCOPE_HEALTHY_AFTER: 'never' }, { healthChecks })
    expect(run.sent('unhealthy_instance_kill_event').length).toBeGreaterThan(1)
    expect(run.sent('deployment_success')).toEqual([])
  })

  it('can be ready later than healthy', () => {
    const readinessChecks = [{ portName: 'default', intervalSeconds: 5, timeoutSeconds: 2 }]
    const run = ran({ MESOSCOPE_READY_AFTER: '12' }, { readinessChecks })
    const up = run.changes('marathon/instance:web').find(({ to }) => to === 'Running')?.at ?? 0
    expect((run.times('deployment_success')[0] ?? 0) - up).toBeGreaterThan(11_000)
  })

  it('shuts down in the given time, unless the grace period is shorter', () => {
    const destroy = at(20_000, { do: 'destroyApp', app: '/web' })
    const gone = (taskKillGracePeriodSeconds: number) =>
      (ran({ MESOSCOPE_SHUTDOWN: '8' }, { taskKillGracePeriodSeconds }, [destroy]).times('app_terminated_event')[0] ??
        0) - 20_000
    expect(Math.floor(gone(30) / 1000)).toBe(8)
    expect(Math.floor(gone(5) / 1000)).toBe(5)
  })
})

describe('an action on a task', () => {
  const story = (task: string, instances = 1) =>
    runMarathon({
      agents: WIDE,
      actions: [submit(3000, { id: '/web', ...FOREVER, instances }), { atMs: 20_000, do: 'failTask', task }],
      untilMs: 22_000,
    })
  const impossible = (run: ReturnType<typeof runMarathon>) =>
    run.records.flatMap((record) => (record.type === 'action' && 'impossible' in record ? [record['impossible']] : []))

  it('accepts the id of an app with one task', () => {
    expect(impossible(story('/web'))).toEqual([])
    expect(story('/web').lives('web')[0]).toMatch(/Running Failed/)
  })

  it('reports if the app has no task, or more than one', () => {
    expect(impossible(story('/shop'))).toEqual(['/shop has no task now'])
    expect(impossible(story('/web', 2))).toEqual(['/web has 2 tasks: name one of them by its id'])
  })
})

import { podRequest } from '#model/marathon/podDocument.ts'
import { userOf, WEB } from '#ui/acting/user.fixture.ts'
import { describe, expect, it } from 'vitest'

const REPLAY = 'Replay with /web spread out'
const container = { name: 'web', exec: { command: { shell: 'sleep infinity' } }, resources: { cpus: 0.5, mem: 64 } }
const POD = {
  id: '/web',
  containers: [container, { ...container, name: 'log' }],
  scaling: { kind: 'fixed', instances: 3 },
}
const appWith = (more) => ({ ...WEB, app: { ...WEB.app, ...more } })

/** Submits the app, and breaks the agent of its first task. */
async function afterFault(submission, fault = 'powerOff') {
  const user = await userOf()
  await user.act(submission)
  const [, agent] = /(agent-\d)/.exec(user.read().join(' '))
  await user.act({ do: fault, agent })
  const replay = (await user.suggestions()).find(({ label }) => label === REPLAY)
  return { ...user, replay }
}

describe('the replay with an app spread out', () => {
  it.each([
    ['an app', WEB, { app: { constraints: [['hostname', 'MAX_PER', '2']] } }],
    [
      'an app with a constraint of its own',
      appWith({ instances: 4, constraints: [['hostname', 'LIKE', 'agent-.*']] }),
      {
        app: {
          constraints: [
            ['hostname', 'LIKE', 'agent-.*'],
            ['hostname', 'MAX_PER', '2'],
          ],
        },
      },
    ],
    [
      'a pod',
      { ...podRequest(POD), framework: 'marathon' },
      {
        body: {
          scheduling: { placement: { constraints: [{ fieldName: 'hostname', operator: 'MAX_PER', value: '2' }] } },
        },
      },
    ],
  ])('has the same fault, and keeps %s up', { tags: 'long' }, async (_, submission, spread) => {
    const { app, replay, watch, branch, moment } = await afterFault(submission)
    const fault = branch().document.actions[1]
    expect(moment().result.affected.downMs).toBeGreaterThan(70_000)
    replay.run()
    expect(await watch()).toBeLessThanOrEqual(20_000)
    expect(app.store.getState().branchIds).toHaveLength(2)
    expect(branch().document.actions).toMatchObject([spread, fault])
    expect(moment().result).toMatchObject({ affected: { id: '/web', downMs: 0 }, waiting: null })
  })

  it('returns to its branch when it is chosen again', async () => {
    const { app, replay, watch, moment } = await afterFault(WEB)
    replay.run()
    await watch()
    app.intents.switchBranch('b0')
    replay.run()
    await watch()
    expect(app.store.getState()).toMatchObject({ branchIds: ['b0', 'b1'], current: 'b1' })
    expect(moment().result.affected.downMs).toBe(0)
  })

  it.each([
    ['for a single instance', appWith({ instances: 1 }), 'powerOff'],
    ['if the app has lost only some of its instances', appWith({ instances: 6 }), 'powerOff'],
    ['if the app keeps serving', WEB, 'crashAgent'],
    ['if the app may run on one host only', appWith({ constraints: [['hostname', 'LIKE', 'agent-1']] }), 'powerOff'],
    ['if it could not recover', appWith({ constraints: [['hostname', 'LIKE', 'agent-[12]']] }), 'powerOff'],
  ])('is not offered %s', { tags: 'long' }, async (_, submission, fault) => {
    expect((await afterFault(submission, fault)).replay).toBeUndefined()
  })
})

describe('the replay that starts the new instances first', { tags: 'long' }, () => {
  const SLOW = {
    env: { MESOSCOPE_HEALTHY_AFTER: '10' },
    healthChecks: [{ protocol: 'COMMAND', command: { value: 'true' }, intervalSeconds: 2 }],
  }
  const ROUGH = { ...SLOW, instances: 4, upgradeStrategy: { minimumHealthCapacity: 0.75, maximumOverCapacity: 0 } }
  const UPDATE = { do: 'updateApp', framework: 'marathon', app: { id: '/web', cmd: 'serve --v2' } }

  async function afterUpgrade(more, upgrade = UPDATE) {
    const user = await userOf()
    await user.act(appWith(more))
    await user.act(upgrade)
    const replay = (await user.suggestions()).find(({ label }) => label === 'Replay, starting the new instances first')
    return { ...user, replay }
  }

  it.each([
    ['an update', UPDATE],
    ['a restart', { do: 'restartApp', framework: 'marathon', app: '/web' }],
  ])('keeps all instances serving through %s', async (_, upgrade) => {
    const { replay, watch, branch, moment } = await afterUpgrade(ROUGH, upgrade)
    expect(moment().result.affected).toEqual({ id: '/web', downMs: 0 })
    replay.run()
    await watch()
    expect(branch().document.actions.map(({ app }) => app.upgradeStrategy)).toContainEqual({
      minimumHealthCapacity: 1,
      maximumOverCapacity: 1,
    })
    expect(moment().result).toMatchObject({ affected: null, waiting: null, isTrouble: false })
  })

  it.each([
    ['if the upgrade did not degrade the app', { ...SLOW, instances: 4 }],
    ['if the new instances do not fit beside the old ones', { ...ROUGH, cpus: 2, instances: 6 }],
  ])('is not offered %s', async (_, app) => {
    const { replay, moment } = await afterUpgrade(app)
    expect(moment().result.headline).toMatch(/^Version 2 of \/web is running/)
    expect(replay).toBeUndefined()
  })
})

it('spreads the app of the Marathon whose host failed, if two have its id', async () => {
  const user = await userOf()
  const frameworks = ['marathon', 'second'].map((id) => ({ id, kind: 'marathon' }))
  user.app.intents.openDocument({ ...user.branch().document, frameworks }, { name: '', base: null })
  user.work()
  user.app.playback.seekTime(5000)
  await user.act(appWith({ constraints: [['hostname', 'UNIQUE']], cpus: 0.1, instances: 2 }))
  await user.act({ ...appWith({ cpus: 0.5 }), framework: 'second' })
  const [, agent] = /(agent-\d)/.exec(user.read().join(' '))
  await user.act({ do: 'powerOff', agent })
  const replay = (await user.suggestions()).find(({ label }) => label === 'Replay with /web (second) spread out')
  replay.run()
  await user.watch()
  expect(user.branch().document.actions.map(({ app }) => app?.constraints)).toEqual([
    [['hostname', 'UNIQUE']],
    [['hostname', 'MAX_PER', '2']],
    undefined,
  ])
})

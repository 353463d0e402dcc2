import { settlingNote } from '#store/playback/settling.ts'
import { WORDS, watching } from '#store/playback/watching.fixture.ts'
import { describe, expect, it } from 'vitest'
import { addTeams } from './additionMenu.ts'
import { performUserAction } from './perform.ts'

const WEB = { do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'serve', mem: 512, instances: 3 } }
const POWER_OFF = { do: 'powerOff', agent: 'agent-1' }

async function atLaunchResult(app = WEB.app) {
  const user = await watching()
  const act = (draft) => performUserAction(user.app, WORDS, draft)
  act({ ...WEB, app })
  await user.watch()
  return { ...user, act, times: () => user.branch().scenario.actions.map(({ atMs }) => atMs) }
}

describe('an action at a result', () => {
  it('happens 5 to 10 s later on a multiple of 5 s, and the cursor skips that time', { tags: 'long' }, async () => {
    const { app, act, at, times, watch } = await atLaunchResult()
    act(POWER_OFF)
    expect([times(), at()]).toEqual([[10_001, 20_000], 19_999])
    await watch()
    const resultMs = at()
    act({ do: 'restartAgent', agent: 'agent-1' })
    const restartMs = times()[2]
    expect([restartMs % 5000, restartMs - resultMs >= 5000, restartMs - resultMs <= 10_000]).toEqual([0, true, true])
    await watch()
    expect(app.store.getState().branchIds).toHaveLength(1)
  })

  it('waits for the cluster if it adds frameworks, too', async () => {
    const { app, branch } = await atLaunchResult()
    addTeams(app, WORDS)
    expect(branch().scenario.frameworks.map(({ startAtMs }) => startAtMs)).toEqual([0, 20_000, 20_000])
  })

  it('lets a scenario with an end run until the master has noticed a dead host', async () => {
    const { app, work, watch, branch, at } = await watching('docker-app')
    app.playback.toEnd()
    work()
    performUserAction(app, WORDS, POWER_OFF)
    await watch()
    expect(branch().document.actions.at(-1).atMs).toBe(20_000)
    expect(at()).toBeGreaterThan(95_000)
  })

  it('makes a branch if the user has seen later records, and leaves the original at its result', async () => {
    const { app, act, times } = await atLaunchResult()
    const { cursor } = app.store.getState()
    app.playback.seekTime(14_000)
    app.playback.pauseAt(cursor)
    act(POWER_OFF)
    const { current, branches } = app.store.getState()
    expect([current, times(), branches.b0.cursor]).toEqual(['b1', [10_001, 20_000], cursor])
  })

  it('keeps the order of two quick clicks', async () => {
    const { act, times } = await atLaunchResult()
    act(POWER_OFF)
    act({ do: 'crashMaster' })
    expect(times()).toEqual([10_001, 20_000, 20_000])
  })

  it('leaves the cursor at the result if the scenario refuses it', async () => {
    const { app, act, branch } = await atLaunchResult()
    const before = [app.store.getState().cursor, branch().seen]
    expect(act({ do: 'powerOff', agent: 'nobody' })).toBe(false)
    expect([app.store.getState().cursor, branch().seen]).toEqual(before)
  })
})

it.each([
  ['at another row', ({ app }) => app.playback.step(-1), POWER_OFF],
  ['in a lesson', ({ app }) => app.panels.setState({ lesson: { parts: [{}] } }), POWER_OFF],
  ['on a single task', () => undefined, { do: 'failTask', task: '/web' }],
  [
    'before an action of the scenario',
    ({ app, branch }) => {
      const { document } = branch()
      app.intents.edit({ ...document, actions: [...document.actions, { do: 'crashMaster', atMs: 18_000 }] }, 'later')
    },
    POWER_OFF,
  ],
])('an action happens at once %s', async (_, prepare, draft) => {
  const user = await atLaunchResult({ ...WEB.app, instances: 1 })
  prepare(user)
  user.work()
  const cursorMs = user.at()
  expect(user.act(draft)).toBe(true)
  expect(user.branch().document.actions.at(-1).atMs).toBe(cursorMs + 1)
})

it('says beforehand to which time an action will skip', async () => {
  const user = await atLaunchResult()
  expect(settlingNote(user.app, WORDS)).toBe('Skips to 20 s to let the cluster settle.')
  user.app.playback.seekTime(10_010)
  expect(settlingNote(user.app, WORDS)).toBeUndefined()
})

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { memoryStorage } from '../persistence/memoryStorage.ts'
import { play } from '../playback/example.ts'
import { playToOutcome } from '../playback/outcome.ts'
import { currentBranch } from '../session/session.ts'
import { canUndoOrRedo } from '../session/undo.ts'
import { compressInThisThread, openTab } from '../tab.fixture.ts'

const SUBMIT = { do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep infinity' } }

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'] })
  compressInThisThread()
})
afterEach(() => void vi.useRealTimers())

async function userAt(address = '#/s/playground?v=1', storage = memoryStorage()) {
  const tab = openTab(address, storage, { reducedMotion: true })
  const { app } = tab
  const session = () => app.store.getState()
  const rest = async (move = () => undefined) => {
    move()
    for (let turn = 0; turn < 4 || session().playing; turn += 1) {
      tab.work()
      await vi.dynamicImportSettled()
      await vi.advanceTimersByTimeAsync(400)
    }
  }
  const act = (action) =>
    rest(() => {
      app.intents.act(action, action.do)
      playToOutcome(app)
    })
  await rest()
  const actions = () => currentBranch(session()).document.actions.map((action) => action.do)
  return { ...tab, session, rest, act, actions, reload: () => userAt(tab.visited(), storage) }
}

it('pauses at the result of a launch that a reload has interrupted', { tags: 'long' }, async () => {
  const user = await userAt()
  await user.act(SUBMIT)
  const result = user.session().cursor.ordinal
  await user.rest(() => user.app.playback.jumpToRecord(result - 10))
  const reloaded = await user.reload()
  expect(reloaded.session().cursor.ordinal).toBe(result - 10)
  await reloaded.rest(() => play(reloaded.app))
  expect([reloaded.session().cursor.ordinal, reloaded.app.playback.isAutoPaused]).toEqual([result, true])
})

it('redoes the actions of a branch that Back has left', { tags: 'long' }, async () => {
  const user = await userAt()
  const { app, session, rest } = user
  await user.act(SUBMIT)
  await rest(() => app.playback.jumpToRecord(session().cursor.ordinal - 10))
  await user.act({ do: 'crashMaster' })
  await user.act({ do: 'restartMaster' })
  await rest(() => user.go(-1))
  await rest(() => user.go(-1))
  expect(user.actions()).toEqual(['submitApp'])
  expect(session().notices.map(({ key }) => key)).not.toContain('notice.undone')
  await rest(() => app.intents.redo())
  expect(user.actions()).toEqual(['submitApp', 'crashMaster'])
  await rest(() => app.intents.redo())
  expect(user.actions()).toEqual(['submitApp', 'crashMaster', 'restartMaster'])
  expect(canUndoOrRedo(session(), 'redo')).toBe(false)
})

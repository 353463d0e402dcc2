// @module-tag long
import { branchPoint, offersReturn, returnFromPast, returnPosition } from '#store/playback/past.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { restoreWorkspace } from '#store/persistence/restore.ts'
import { parseWorkspace, savedWork } from '#store/persistence/workspace.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { expect, it, vi } from 'vitest'
import { addFrameworkMenu } from './additionMenu.ts'
import { userOf, WEB } from './user.fixture.ts'

const CRASH = { do: 'crashMaster' }

async function afterOutage() {
  const user = await userOf()
  await user.act(WEB)
  const launch = user.moment().chapter.id
  await user.act({ do: 'powerOff', agent: 'agent-1' })
  return { ...user, launch, session: user.app.store.getState }
}

const WAYS_BACK = {
  'the ruler': ({ app }) => app.playback.seekTime(15_000),
  'the play bar’s Back': ({ app }) => {
    app.playback.step(-1) // The last row has the result's record.
    app.playback.step(-1)
  },
  'a chapter': ({ app, launch }) => app.playback.selectChapter(launch),
  'the ruler and a chapter': ({ app, launch }) => {
    app.playback.seekTime(40_000)
    app.playback.selectChapter(launch)
  },
}

it.each(Object.entries(WAYS_BACK))('after %s, offers Return and announces the branch', async (_, goBack) => {
  const user = await afterOutage()
  const { app, session } = user
  const [{ cursor }, result] = [session(), user.read()]
  expect([offersReturn(app), branchPoint(app), returnPosition(app)]).toEqual([false, null, cursor])
  goBack(user)
  expect([offersReturn(app), returnPosition(app)]).toEqual([true, cursor])
  returnFromPast(app)
  expect([offersReturn(app), branchPoint(app), session().cursor, user.read()]).toEqual([false, null, cursor, result])
  await user.act(CRASH)
  expect(session().branchIds).toHaveLength(1)
  goBack(user)
  expect(branchPoint(app)).not.toBeNull()
  await user.act({ do: 'crashAgent', agent: 'agent-2' })
  expect([session().branchIds.length, offersReturn(app), branchPoint(app)]).toEqual([2, false, null])
})

it('creates the announced branch for a second change of the frameworks', async () => {
  const { app, watch } = await userOf()
  const addFramework = () => addFrameworkMenu(app, WORDS)[0].items[0].run()
  addFramework()
  await watch()
  app.playback.seekTime(5000)
  expect(branchPoint(app)).toBe('playback')
  addFramework()
  expect(app.store.getState().branchIds).toHaveLength(2)
})

it('offers no Return during playback, or in a lesson, presentation or embed', async () => {
  const { app } = await afterOutage()
  app.playback.seekTime(15_000)
  for (const [store, change] of [
    [app.store, { playing: true }],
    [app.store, { embed: true }],
    [app.panels, { presenting: true }],
    [app.panels, { lesson: { parts: [] } }],
  ]) {
    const before = store.getState()
    store.setState(change)
    expect([offersReturn(app), branchPoint(app)]).toEqual([false, change.playing ? 'playback' : null])
    store.setState(before)
  }
})

it('returns to the furthest moment after a reload, although that is not simulated yet', async () => {
  const user = await afterOutage()
  const { ordinal } = user.session().cursor
  user.app.playback.seekTime(15_000)
  const stored = JSON.parse(JSON.stringify({ version: 1, ...savedWork(user.session()) }))
  const { app, work } = nearApp()
  restoreWorkspace(app.opener.writer, parseWorkspace(stored, 'w'))
  work()
  expect([offersReturn(app), returnPosition(app)]).toEqual([true, null])
  returnFromPast(app)
  work()
  await vi.advanceTimersByTimeAsync(0)
  expect([offersReturn(app), app.store.getState().cursor.ordinal]).toEqual([false, ordinal])
})

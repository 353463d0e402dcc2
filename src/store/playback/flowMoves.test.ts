// @module-tag long
import { flowSheetOf } from '#views/flow/sheet.ts'
import { performUserAction } from '#ui/acting/perform.ts'
import { expect, it, onTestFinished, vi } from 'vitest'
import { runCommand } from '../commands/commands.ts'
import { applyFix } from '../session/applyFix.ts'
import { chooseTab } from '../session/level.ts'
import { flowCodeStore } from './flowCode.ts'
import { FLOW_CODE, selectedRowIndex } from './flowMoves.ts'
import { watchRecap } from './recap.ts'
import { watching, WORDS } from './watching.fixture.ts'

const TICK_MS = 50
const POWER_OFF = { do: 'powerOff', agent: 'agent-1' }

/** A user in Flow, paused at a time of the running cluster. */
async function inFlow(atMs = 32_000, scenarioId = 'running-cluster') {
  flowCodeStore.setState({ code: FLOW_CODE })
  onTestFinished(() => flowCodeStore.setState({ code: null }))
  const user = await watching(scenarioId)
  const { app, work, branch } = user
  const session = () => app.store.getState()
  const pass = async (realMs: number, isDone = () => false): Promise<void> => {
    await vi.dynamicImportSettled()
    for (let ms = 0; ms < realMs && !isDone(); ms += TICK_MS) {
      work()
      await vi.advanceTimersByTimeAsync(TICK_MS)
    }
  }
  chooseTab(app, 'flow')
  app.playback.seekTime(atMs)
  await pass(200)
  return {
    ...user,
    session,
    pass,
    act: (action) => performUserAction(app, WORDS, action),
    lastRow: () => flowSheetOf(branch()).indexAt(session().cursor.ordinal),
    step: async (direction) => {
      app.playback.step(direction)
      await pass(1000)
    },
  }
}

it('plays on past the result of an action', async () => {
  const { act, pass, session, at } = await inFlow()
  act(POWER_OFF)
  await pass(200_000, () => at() > 200_000 || !session().playing)
  expect(session().playing).toBe(true)
  expect(at()).toBeGreaterThan(200_000)
})

it('plays on while the master is down, because jobs still end and arrive', async () => {
  const { act, pass, session, at } = await inFlow(62_000)
  act({ do: 'crashMaster' })
  await pass(200_000, () => at() > 200_000 || !session().playing)
  expect(session().playing).toBe(true)
  expect(at()).toBeGreaterThan(200_000)
})

it('pauses once nothing more will happen', async () => {
  const { act, watch, session, branch } = await inFlow(10_000, 'playground')
  act({ do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep infinity', cpus: 1 } })
  await watch()
  expect(session().playing).toBe(false)
  const sheet = flowSheetOf(branch())
  expect(sheet.indexAt(session().cursor.ordinal)).toBe(sheet.rows.length - 1)
})

it('moves from row to row with Next, and the same way back', async () => {
  const { step, session, lastRow } = await inFlow(6000)
  const stops = []
  for (let count = 0; count < 6; count += 1) {
    const before = lastRow()
    await step(1)
    expect(lastRow()).toBeGreaterThan(before)
    expect(session().playing).toBe(false)
    stops.push(session().cursor.ordinal)
  }
  for (const stop of stops.slice(0, -1).toReversed()) {
    await step(-1)
    expect(session().cursor.ordinal).toBe(stop)
  }
})

it('gets further at a higher speed', async () => {
  const { app, pass, lastRow } = await inFlow()
  const rowReachedAt = async (speed) => {
    app.playback.seekTime(32_000)
    app.intents.setSpeed(speed)
    app.intents.setPlaying(true)
    await pass(8000)
    app.intents.setPlaying(false)
    return lastRow()
  }
  const slow = await rowReachedAt(1)
  expect(await rowReachedAt(4)).toBeGreaterThan(slow)
})

it('applies an action during playback in place, and Undo returns to its moment', async () => {
  const { app, act, pass, session, branch } = await inFlow()
  const { document } = branch()
  app.intents.setPlaying(true)
  await pass(3000)
  act(POWER_OFF)
  await pass(5000)
  const { atMs } = branch().document.actions.at(-1)
  expect(session().branchIds).toHaveLength(1)
  expect(session().cursor.at).toBeGreaterThan(atMs)
  app.intents.undo()
  await pass(500)
  expect(branch().document).toBe(document)
  expect(Math.floor(session().cursor.at)).toBe(atMs - 1)
})

it('puts an action in the past into a branch, and stays in Flow', async () => {
  const { app, act, pass, session } = await inFlow()
  app.playback.seekTime(15_000)
  act(POWER_OFF)
  await pass(1000)
  expect(session().branchIds).toHaveLength(2)
  expect(app.page.getState()).toMatchObject({ view: 'flow', playing: true })
})

it('selects a row without moving the cursor, and acts in the present', async () => {
  const { app, act, pass, session, branch, lastRow } = await inFlow()
  const { cursor } = session()
  const index = lastRow() - 3
  app.playback.selectRow({ ordinal: flowSheetOf(branch()).rows[index].records[0] })
  expect([selectedRowIndex(session()), session().cursor]).toEqual([index, cursor])
  act(POWER_OFF)
  await pass(500)
  expect(session().branchIds).toHaveLength(1)
  expect(branch().document.actions.at(-1).atMs).toBeGreaterThan(cursor.at)
})

it('says why it cannot show more than 24 hosts', async () => {
  const { app } = await watching('playground')
  const open = (count) => {
    app.intents.openDocument({ version: 1, agents: [{ id: 'a', count }], frameworks: [] }, { name: '', base: null })
    runCommand(app, 'nextView')
    return app.page.getState().view
  }
  expect(open(25)).not.toBe('flow')
  expect(app.store.getState().notices).toMatchObject([{ key: 'notice.tooManyForFlow', params: { count: 25 } }])
  expect(open(24)).toBe('flow')
})

it('does not go back in time for a fix that was tested before playback moved on', async () => {
  const { app, pass, session, branch, at } = await inFlow(90_000)
  app.playback.seekTime(60_000)
  await pass(200)
  const { document } = branch()
  const tested = {
    ...document,
    actions: [...document.actions, { atMs: 40_000, do: 'addAgent', agent: { id: 'extra' } }],
  }
  applyFix(app, tested, 'Add an agent', 42_000)
  await pass(200)
  expect(session().branchIds).toHaveLength(2)
  expect(branch().document.actions.at(-1).atMs).toBe(60_000)
  expect(at()).toBeGreaterThanOrEqual(59_999)
})

it('reaches the first request of the running cluster within two seconds', async () => {
  const { app, pass, at } = await inFlow(0)
  app.intents.setPlaying(true)
  await pass(2000)
  expect(at()).toBeGreaterThanOrEqual(6999)
})

it('begins a replay at the action that the result is about', async () => {
  const { app, act, pass, at, branch } = await inFlow(40_000)
  act(POWER_OFF)
  await pass(200_000, () => at() > 135_000)
  app.intents.setPlaying(false)
  watchRecap(app)
  expect(at()).toBe(branch().document.actions.at(-1).atMs - 1)
})

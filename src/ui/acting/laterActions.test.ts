// @module-tag long
import { startComparison } from '#store/compare/comparing.ts'
import { restoreWorkspace } from '#store/persistence/restore.ts'
import { parseWorkspace, savedWork } from '#store/persistence/workspace.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { applyFix } from '#store/session/applyFix.ts'
import { expect, it } from 'vitest'
import { keepLaterActions } from '../editing/keepLaterActions.ts'
import { sideNames } from '../panels/explain/compare/sideNames.ts'
import { addTeams } from './additionMenu.ts'
import { groupActionEntry } from './groupActions.ts'
import { userOf, WEB } from './user.fixture.ts'

const POWER_OFF = { do: 'powerOff', agent: 'agent-1' }
const DRAIN = { do: 'drainAgent', agent: 'agent-1' }
const ADD_AGENT = { do: 'addAgent', agent: { id: 'agent-4', resources: 'cpus:4;mem:4096' } }
const LEFT_OUT = [{ ...POWER_OFF, atMs: 20_000 }]

const actionsByBranch = ({ app }): string[] =>
  Object.values(app.store.getState().branches).map(({ document }) => document.actions.map((one) => one.do).join(' '))

async function backBeforePowerOff(atMs = 15_000) {
  const user = await userOf()
  await user.act(WEB)
  await user.act(POWER_OFF)
  const seenMs = user.at()
  user.app.playback.seekTime(atMs)
  return { ...user, seenMs }
}

it('drains a host instead of powering it off, and compares both branches as far as either was seen', async () => {
  const user = await backBeforePowerOff()
  await user.act(DRAIN)
  expect(actionsByBranch(user)).toEqual(['submitApp powerOff', 'submitApp drainAgent'])
  expect(user.branch().leftOut).toEqual(LEFT_OUT)
  expect((await user.suggestions()).map(({ label }) => label)).toContain('Compare with before')
  startComparison(user.app, 'b0')
  expect(user.read()[1]).toMatch(/^\/web \[Down: [^\]]+\]$/)
  expect(user.read()[0]).toMatch(/^In “Drain agent-1”, \/web is down for [\d.]+\ss instead of 86\ss$/)
  expect(user.read().join()).not.toContain('agent-1 is')
  expect(user.at()).toBeGreaterThanOrEqual(user.seenMs)
})

it('names a compared branch by what differs, not by a setting that both sides share', async () => {
  const user = await backBeforePowerOff()
  user.app.intents.edit({ ...user.branch().document, master: { maxAgentPingTimeouts: 2 } }, 'Missed pings: 2')
  user.work()
  const { id } = user.branch()
  for (const atMs of [30_000, 15_000]) user.app.playback.seekTime(atMs)
  await user.act(DRAIN)
  startComparison(user.app, id)
  const { branches, current } = user.app.store.getState()
  const names = sideNames(WORDS, branches, { left: current, right: id }, (one) => branches[one].name)
  expect(names).toEqual({ left: 'Drain agent-1', right: 'Power off agent-1' })
})

it('names two runs with the same action by its times', async () => {
  const user = await backBeforePowerOff()
  user.app.playback.seekTime(11_500)
  user.app.intents.act(POWER_OFF, 'Power off agent-1')
  const { branches } = user.app.store.getState()
  expect(sideNames(WORDS, branches, { left: 'b1', right: 'b0' }, (id) => branches[id].name)).toEqual({
    left: expect.stringMatching(/^Power off agent-1 at 11\.501\ss$/),
    right: expect.stringMatching(/^Power off agent-1 at 20\.000\ss$/),
  })
})

it('undoes an action to the result before it, so that another one happens at the same time', async () => {
  const user = await userOf()
  const shown = () => (user.work(), [user.at(), user.read()])
  await user.act(WEB)
  const before = shown()
  await user.act(POWER_OFF)
  const after = shown()
  user.app.intents.undo()
  expect(shown()).toEqual(before)
  user.app.intents.redo()
  expect(shown()).toEqual(after)
  user.app.intents.undo()
  await user.act(DRAIN)
  expect(actionsByBranch(user)).toEqual(['submitApp drainAgent'])
  expect(user.branch().document.actions.at(-1).atMs).toBe(20_000)
})

it('keeps the later action after a reload, plays to its result, and reverts that with one Undo', async () => {
  const user = await backBeforePowerOff()
  const { app } = user
  await user.act(ADD_AGENT)
  const stored = JSON.parse(JSON.stringify({ version: 1, ...savedWork(app.store.getState()) }))
  restoreWorkspace(app.opener.writer, parseWorkspace(stored, 'id'))
  user.work()
  keepLaterActions(app)
  await user.watch()
  expect(actionsByBranch(user)).toEqual(['submitApp powerOff', 'submitApp addAgent powerOff'])
  expect(user.read().join()).toContain('/web was down')
  app.intents.undo()
  expect(actionsByBranch(user)).toEqual(['submitApp powerOff', 'submitApp addAgent'])
  expect(user.branch().leftOut).toEqual(LEFT_OUT)
})

it.each([
  ['an action on several hosts', (app) => groupActionEntry(app, WORDS, [DRAIN, { ...DRAIN, agent: 'agent-2' }]).run()],
  ['new frameworks', (app) => addTeams(app, WORDS)],
  [
    'a fix that acts now',
    (app, { actions, ...rest }) =>
      applyFix(app, { ...rest, actions: [...actions, { ...ADD_AGENT, atMs: 19_999 }] }, 'fix', 21_000),
  ],
])('replaces the later actions by %s', async (_, act) => {
  const user = await backBeforePowerOff(19_999)
  act(user.app, user.branch().document)
  expect(user.branch().leftOut).toEqual(LEFT_OUT)
  expect(actionsByBranch(user).map((names) => names.includes('powerOff'))).toEqual([true, false])
})

it.each([
  ['a copy of the branch', ({ intents }) => intents.branchHere('copy')],
  ['an edit of the scenario', ({ intents }, document) => intents.edit({ ...document, seed: 7 }, 'seed')],
  [
    'the lesson editor',
    ({ intents, panels }) => {
      panels.setState({ editor: 'writing' })
      intents.act(DRAIN, 'drain')
    },
  ],
  [
    'the run of a lesson that the user has left',
    ({ intents, panels }, scenario) => {
      panels.setState({ lesson: { scenario, parts: [] } })
      panels.setState({ lesson: null })
      intents.act(DRAIN, 'drain')
    },
  ],
])('keeps the later actions in %s', async (_, change) => {
  const user = await backBeforePowerOff()
  change(user.app, user.branch().document)
  expect(actionsByBranch(user).map((names) => names.includes('powerOff'))).toEqual([true, true])
})

it.each([
  ['alone', [POWER_OFF]],
  ['on several hosts', [POWER_OFF, { ...POWER_OFF, agent: 'agent-2' }]],
])('performs an action that equals a later one, %s', async (_, drafts) => {
  const user = await backBeforePowerOff(19_999)
  const { actions, ...rest } = structuredClone(user.branch().document)
  const added = drafts.map((draft) => ({ ...draft, atMs: 20_000 }))
  user.app.intents.applyAction({ ...rest, actions: [...actions, ...added] }, 'again')
  expect(user.branch()).toMatchObject({ parent: 'b0', leftOut: [], document: { actions: [actions[0], ...added] } })
})

it('keeps the actions of an example', async () => {
  const user = await userOf('dead-host')
  const { actions } = user.branch().document
  user.app.playback.seekTime(actions.at(-1).atMs + 1000)
  user.app.playback.seekTime(actions.at(-1).atMs - 1000)
  await user.act(ADD_AGENT)
  expect(user.branch()).toMatchObject({ parent: 'b0', leftOut: [], document: { actions: [...actions, ADD_AGENT] } })
})

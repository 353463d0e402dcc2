// @module-tag long
import { loadDictionary } from '#content/locales/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { RACKS } from '#content/scenarios/racks.ts'
import { historyOf } from '#facts/history/history.ts'
import { MAX_ACTIONS } from '#model/scenario/table.ts'
import { liveStore } from '#store/live/live.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { startAgain } from '#store/session/startAgain.ts'
import { expect, it, onTestFinished, vi } from 'vitest'
import { derivedBranchName } from '../shell/derivedBranchName.ts'
import { crashMenu } from './actionMenus.ts'
import { addAgentEntry } from './additionMenu.ts'
import { breakItMenu } from './breakMenu.ts'
import { branchNameFromGroup } from './branchName.ts'
import { headingMenu, rackSubmenuEntries } from './rackMenus.ts'
import { repairsMenu } from './repairMenu.ts'
import { userOf } from './user.fixture.ts'

const itemsOf = (groups) => groups.flatMap(({ items }) => items)
const labelsOf = (groups) => itemsOf(groups).map(({ label }) => label)

async function atRacks() {
  const user = await userOf('racks')
  const menu = (zone = null) => headingMenu(user.app, WORDS, { zone, rack: 'a' })
  const choose = (text: string, groups = menu()) => {
    itemsOf(groups)
      .find(({ label }) => label === text)
      .run()
    return user.watch()
  }
  const added = () => user.branch().document.actions.slice(RACKS.actions.length)
  const setGoal = (goal) => user.app.panels.setState({ lesson: { parts: [{ goal: { conditions: [], ...goal } }] } })
  return { ...user, menu, choose, added, setGoal }
}

it('spreads the apps as the premise says, and starts again there', async () => {
  const { app, branch, choose, read, at } = await atRacks()
  const { tasks } = historyOf(branch())
  const racksOf = (id: string) =>
    tasks
      .flatMap((task) => (task.app === id ? task.agent[0] : []))
      .sort()
      .join('')
  expect(['/web', '/api', '/db'].map(racksOf)).toEqual(['aaabbb', 'aaa', 'ab'])
  await choose('Power off rack a')
  expect(read().join()).toContain('/api was down')
  startAgain(app)
  expect(at()).toBe(30_000)
})

it.each([
  ['Power off rack a', 'Restart rack a'],
  ['Cut rack a off from the master', 'Reconnect rack a'],
  ['Drain rack a', 'Reactivate rack a'],
])('“%s” is one event with one repair and one Undo', async (fault, repair) => {
  const { app, branch, menu, choose, added, suggestions } = await atRacks()
  await choose(fault)
  expect(added().map(({ atMs }) => atMs)).toEqual(Array(3).fill(added()[0].atMs))
  expect(labelsOf(menu())).not.toContain(fault)
  expect([labelsOf(menu())[0], (await suggestions())[0].label]).toEqual([repair, repair])
  expect(labelsOf(repairsMenu(app, WORDS))).toEqual([repair])
  await choose(repair, repairsMenu(app, WORDS))
  expect(repairsMenu(app, WORDS)).toEqual([])
  app.intents.undo()
  app.intents.undo()
  expect(branch().document).toEqual(RACKS)
})

it('reaches the last host from each submenu of Break it, and powers off from only one', async () => {
  const entries = itemsOf(breakItMenu((await atRacks()).app, WORDS))
  const listing = (text: string) =>
    entries.filter(({ submenu }) => submenu && labelsOf(submenu()).join().includes(text)).map(({ label }) => label)
  expect(listing('c-3')).toEqual(['Power off…', 'Crash…', 'Cut link…', 'Drain…', 'Fail launches…'])
  expect(listing('Power off c-3')).toEqual(['Power off…'])
})

it('names a new host after its rack', async () => {
  const { app, added } = await atRacks()
  addAgentEntry(app, WORDS).run()
  expect(added()[0].agent.id).toBe('a-4')
})

it('skips a host that is down, as Crash… does', async () => {
  const { app, act, choose, added } = await atRacks()
  await act({ do: 'powerOff', agent: 'a-2' })
  expect(labelsOf(crashMenu(app, WORDS)).join()).not.toContain('a-2')
  await choose('Power off rack a')
  expect(added().map(({ agent }) => agent)).toEqual(['a-2', 'a-1', 'a-3'])
})

it.each([
  ['Power off rack a', 3],
  ['Power off zone west', 6],
])('“%s” spares the rack of that name in another zone', async (label, count) => {
  const { app, work, menu, choose, added } = await atRacks()
  const places = ['zone:west;rack:a', 'zone:west;rack:b', 'zone:east;rack:a']
  app.intents.edit({ ...RACKS, agents: RACKS.agents.map((agent, i) => ({ ...agent, attributes: places[i] })) }, '')
  work()
  await choose(label, menu('west'))
  expect(added()).toHaveLength(count)
})

it('offers only single hosts in a live session', async () => {
  const { app, choose, suggestions } = await atRacks()
  await choose('Power off rack a')
  const { workspace, current: branch } = app.store.getState()
  liveStore.setState({ shownIn: { workspace, branch } })
  onTestFinished(() => liveStore.setState({ shownIn: null }))
  expect(rackSubmenuEntries(app, WORDS)).toEqual([])
  expect(labelsOf(repairsMenu(app, WORDS))).toEqual(['Restart a-1', 'Restart a-2', 'Restart a-3'])
  expect((await suggestions())[0].label).toBe('Restart a-1')
})

it('follows a challenge’s rules, and asks there for a new agent’s rack', async () => {
  const { app, menu, setGoal, choose, added } = await atRacks()
  setGoal({})
  expect(labelsOf(menu())).toEqual(['Drain rack a'])
  setGoal({ allow: ['editEvents'], rules: [{ kind: 'noAction', action: 'cutLink' }] })
  expect(labelsOf(menu())).toEqual(['Power off rack a', 'Drain rack a'])
  await choose('Rack c', addAgentEntry(app, WORDS).submenu())
  expect(added()).toMatchObject([{ agent: { id: 'c-4', attributes: { rack: 'c' } } }])
})

it('refuses to exceed the limit of actions, and changes nothing', async () => {
  const { app, branch, choose, at } = await atRacks()
  const document = { ...RACKS, actions: Array(MAX_ACTIONS - 2).fill({ atMs: 1e9, do: 'crashMaster' }) }
  app.opener.writer.setBranch(branch().id, { document })
  const notify = vi.spyOn(app.intents, 'notify')
  await choose('Power off rack a')
  expect(notify.mock.lastCall[0].params.why).toContain('9,998 of at most 10,000')
  expect(branch().document).toBe(document)
  expect(at()).toBe(30_000)
})

it('translates the name of a rack’s branch', async () => {
  const { branch, moment } = await atRacks()
  const actions = ['a-1', 'a-2', 'a-3'].map((agent) => ({ do: 'powerOff', agent }))
  const { from } = branchNameFromGroup(WORDS, moment().now, actions)
  expect(derivedBranchName(makeWords('zh', await loadDictionary('zh')), from, branch())).toBe('让机架 a 断电')
})

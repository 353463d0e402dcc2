// @vitest-environment happy-dom
// @module-tag long
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { openScenarioInput } from '#store/links/opening.ts'
import { liveStore } from '#store/live/live.ts'
import { applyLiveDocument } from '#store/session/branches.ts'
import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, it, onTestFinished } from 'vitest'
import { fill, renderInApp } from '../../../render.fixture.tsx'
import { Editor } from './Editor.tsx'

const MARATHON = { id: 'marathon', kind: 'marathon' }
const BATCH = { id: 'jobs', kind: 'batch', role: 'dev', refuseMs: 7000, tasks: [{ id: 'job', count: 4 }] }
const ACTIONS = [
  { atMs: 5000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep 9' } },
  { atMs: 9000, do: 'powerOff', agent: 'agent-2' },
]

async function open(keys = {}) {
  const page = await renderInApp(<Editor about={null} />)
  await act(async () => {
    expect(openScenarioInput(page.app.opener, { ...PLAYGROUND, untilMs: 20_000, ...keys })).toBe(true)
    page.work()
  })
  /** Closing the editor runs what is pending. */
  const close = () => {
    cleanup()
    return page.branch().document
  }
  return { ...page, close }
}

const fields = (label) => screen.getAllByLabelText(label)
const values = (label) => fields(label).map(({ value }) => value)
const alerts = () => screen.queryAllByRole('alert').map(({ textContent }) => textContent)
const press = (label) => fireEvent.click(screen.queryByLabelText(label) ?? screen.getByText(label))
const rowOf = (id) => within(screen.getByLabelText(id))

function enter(field, text) {
  fill(field, text)
  fireEvent.blur(field)
}

it('keeps the focus and the order of rows when a role is renamed', async () => {
  const { user, close } = await open({ roles: { test: { weight: 2 } } })
  press('Add a role')
  await user.tripleClick(fields('Name')[1])
  await user.keyboard('prod{Tab}{Control>}a{/Control}3{Tab}')
  expect(values('Name')).toEqual(['test', 'prod'])
  expect(close().roles).toEqual({ test: { weight: 2 }, prod: { weight: 3 } })
})

it('refuses a second role of the same name, and keeps the typed name', async () => {
  const roles = { dev: { weight: 2 }, prod: { weight: 3 } }
  const { close } = await open({ roles })
  enter(fields('Name')[1], 'dev')
  expect(alerts()).toEqual(['There is already a role named dev.'])
  expect(values('Name')).toEqual(['dev', 'dev'])
  expect(close().roles).toEqual(roles)
})

it.each([
  ['removing agents', () => press('Remove agent'), /“Power off agent-2” at 9 s/],
  ['removing a Marathon', () => press('Remove marathon'), /“Submit \/web” at 5 s/],
  ['changing its kind', () => fill(fields('Kind')[0], 'batch'), /“Submit \/web” at 5 s/],
  ['a lower count', () => enter(fields('Count')[0], '1'), /“Power off agent-2” at 9 s/],
])('names the action that prevents %s', async (_, edit, action) => {
  const { branch, close } = await open({ actions: ACTIONS })
  const before = branch().document
  edit()
  expect(alerts()).toEqual([expect.stringMatching(action)])
  expect(close()).toBe(before)
})

it('says that an id is empty, instead of naming the actions that use the old one', async () => {
  await open({ actions: ACTIONS })
  for (const field of fields('ID')) enter(field, '')
  expect(alerts()).toEqual([expect.stringMatching(/must not be empty/), expect.stringMatching(/must not be empty/)])
})

it('adds a link to the first agent that a group still has', async () => {
  const { close } = await open({ agents: [{ id: 'node', count: 3, overrides: { 1: null } }] })
  press('Add a link')
  expect(alerts()).toEqual([])
  expect(close().network.links).toMatchObject([{ between: ['node-2', 'master'] }])
})

it('restores the tasks of a batch framework when its kind changes back', async () => {
  const { close } = await open({ frameworks: [BATCH] })
  fill(fields('Kind')[0], 'marathon')
  enter(fields('ID')[1], 'nightly')
  fill(fields('Kind')[0], 'hoarder')
  fill(fields('Kind')[0], 'batch')
  expect(close().frameworks).toEqual([{ ...BATCH, id: 'nightly' }])
})

const LINK = { between: ['agent-1', 'master'], latencyMs: [100, 200] }

it.each([
  ['Count', 'Remove a', { agents: [{ id: 'a' }, { id: 'b' }] }],
  ['Role', 'Remove marathon', { frameworks: [MARATHON, BATCH] }],
  ['Between 1', 'Remove link 1', { network: { links: [LINK, LINK] } }],
  ['Weight', 'Remove role a', { roles: { a: { weight: 2 }, b: { weight: 3 } } }],
])('removes a refused value of %s with its row', async (label, remove, keys) => {
  await open(keys)
  const [, second] = values(label)
  enter(fields(label)[0], '- ?')
  expect(alerts()).toHaveLength(1)
  press(remove)
  expect(values(label)).toEqual([second])
  expect(alerts()).toEqual([])
})

it('lists the agents that differ from their group, and resets them', async () => {
  const group = { id: 'node', count: 3, resources: 'cpus:4;mem:4096' }
  const overrides = { 2: null, 3: { resources: 'cpus:8;mem:4096', attributes: { rack: 'b' } } }
  const { close } = await open({ agents: [{ ...group, overrides }] })
  expect(screen.getByLabelText('node-2').textContent).toContain('node-2 is removed.')
  expect(screen.getByLabelText('node-3').textContent).toMatch(/node-3 has 8.CPUs, 4.GB, rack:b\./)
  press('Restore')
  press('Reset')
  expect(close().agents).toEqual([group])
})

it('edits the CPUs of an agent that has only reserved ones', async () => {
  const { close } = await open({ agents: [{ id: 'public', resources: 'cpus(edge):4;mem(edge):512' }] })
  expect(values('CPUs')).toEqual(['4'])
  enter(fields('CPUs')[0], '6')
  expect(close().agents[0].resources).toBe('cpus(edge):6;mem(edge):512')
})

it('does not apply a refused value when its row is removed', async () => {
  const { close } = await open({ roles: { a: { weight: 2 }, b: { weight: 3 } } })
  enter(fields('Name')[1], 'a')
  press('Remove role a')
  press('Remove role b')
  expect(close().roles ?? {}).toEqual({})
})

it('gives an emptied field its default, or asks for a value', async () => {
  const { close } = await open({ frameworks: [BATCH], network: { latencyMs: [20, 50] } })
  enter(fields('Role')[0], '')
  enter(fields('Minimum latency, ms')[0], '')
  enter(rowOf('agent').getByLabelText('CPUs'), '')
  expect(alerts()).toEqual(['Enter a number of 0 or more, such as 2 or 0.5.'])
  const { frameworks, network, agents } = close()
  expect([frameworks[0].role, network.latencyMs, agents]).toEqual([undefined, [1, 50], PLAYGROUND.agents])
})

it('shows the role that a Marathon has by its flag, and a kind that the form does not offer', async () => {
  const frameworks = [
    { ...MARATHON, flags: { mesosRole: 'web' } },
    { id: 'own', kind: 'external' },
  ]
  const { close } = await open({ frameworks })
  expect([values('Role'), values('Kind')]).toEqual([
    ['web', '*'],
    ['marathon', 'external'],
  ])
  enter(fields('Role')[0], 'prod')
  expect(close().frameworks[0]).toEqual({ ...MARATHON, role: 'prod' })
})

it('edits a live cluster in a branch, although its document grows meanwhile', async () => {
  const { app, branch, work } = await open()
  const live = branch()
  onTestFinished(() => liveStore.setState({ shownIn: null }))
  act(() => liveStore.setState({ shownIn: { workspace: app.store.getState().workspace, branch: live.id } }))
  expect(screen.getByText(/A change opens a branch/)).toBeTruthy()
  enter(fields('Count')[0], '5')
  act(() => {
    applyLiveDocument(app.opener.writer, { ...live.document, untilMs: 21_000 })
    work()
  })
  await waitFor(() => expect(branch().id).not.toBe(live.id))
  expect(branch().document).toMatchObject({ agents: [{ count: 5 }], untilMs: 21_000 })
  expect(app.store.getState().branches[live.id].document.agents).toEqual(PLAYGROUND.agents)
  expect(app.store.getState().notices.at(-1).key).toBe('notice.branchedFromLive')
})

it.each([
  ['has been refused', enter],
  ['is still being typed', fill],
])('says on closing that a mistyped value which %s was not applied', async (_, type) => {
  const { app, close } = await open()
  type(fields(/^Memory/)[0], 'lots')
  close()
  expect(app.store.getState().notices).toMatchObject([{ key: 'notice.notApplied', params: { text: 'lots' } }])
})

it('reads amounts as people type them', async () => {
  const { branch } = await open()
  enter(fields(/^Memory/)[0], '8 GB')
  enter(fields('CPUs')[0], '2,5')
  await waitFor(() => expect(branch().document.agents[0].resources).toMatch(/cpus:2\.5;mem:8192/))
})

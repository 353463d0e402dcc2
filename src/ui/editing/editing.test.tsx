// @vitest-environment happy-dom
import { TEXTS } from '#content/locales/allLanguages.ts'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { sampleProcess } from '#model/actions/samples.ts'
import { liveStore } from '#store/live/live.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import { expect, it, onTestFinished } from 'vitest'
import { DeliverDialog } from '../panels/act/delivery/DeliverDialog.tsx'
import { AgentEditor } from '../panels/inspect/cluster/AgentEditor.tsx'
import { descriptionOf, fill, renderInApp } from '../render.fixture.tsx'
import { useBranch, useOpenPanels } from '../widgets/context.ts'
import { ActionCard } from './ActionCard.tsx'
import { EditActionDialog } from './EditActionDialog.tsx'

const framework = 'marathon'
const WEB = { id: '/web', cmd: 'sleep 999', cpus: 1, mem: 64, instances: 1 }
const ACTIONS = [
  { do: 'submitApp', framework, app: WEB },
  { do: 'scaleApp', framework, app: '/web', instances: 2 },
  { do: 'updateApp', framework, app: { id: '/web', mem: 128 }, force: true },
  { do: 'submitTasks', framework: 'batch', tasks: [{ id: 'job', cpus: 1, mem: 64, perOffer: 1, runMs: 5000 }] },
  { do: 'submitProcess', framework: 'bcs', process: sampleProcess('game') },
  { do: 'setWeight', role: '*', weight: 2 },
  { do: 'powerOff', agent: 'agent-2' },
  { do: 'restartAgent', agent: 'agent-2' },
].map((action, n) => ({ atMs: 10_000 + 3000 * n, ...action }))
const DOCUMENT = {
  ...PLAYGROUND,
  frameworks: [framework, 'batch', 'bcs'].map((id) => ({ id, kind: id })),
  actions: ACTIONS,
  untilMs: 40_000,
}

function OnceOpen({ children }) {
  return (
    useBranch(({ document, halted, undo }) => document.frameworks.length > 1 && (halted !== null || undo.length > 0)) &&
    children
  )
}

async function show(ui, changes = null) {
  const page = await renderInApp(<OnceOpen>{ui}</OnceOpen>)
  await act(async () => {
    page.app.intents.openDocument(changes ? { ...DOCUMENT, ...changes } : DOCUMENT, { name: 'main', base: null })
    page.app.intents.seek({ ordinal: -1, at: 20_000 })
    page.work()
    page.work() // Having reached the cursor, the run looks ahead.
  })
  return { ...page, notices: () => page.app.store.getState().notices.map(({ key, params }) => `${key} ${params.list}`) }
}

const field = (name) => screen.getByRole('textbox', { name })
const button = (name) => screen.getByRole('button', { name })
const card = (index) => <ActionCard entries={[{ list: 'actions', index }]} x={0} y={0} names={{}} onClose={() => {}} />

it('makes a series of presses one step of Undo, in place and at the same time', { tags: 'long' }, async () => {
  const { app, user, branch, work } = await show(<AgentEditor id="agent-2" />)
  await user.type(field('CPUs'), '{ArrowUp}{ArrowUp}{ArrowUp}')
  act(work)
  expect(branch().document.agents).toMatchObject([{ count: 3, overrides: { 2: { resources: /^cpus:7;/ } } }])
  expect(branch().scenario.agents.map(({ resources }) => resources[0].milli)).toEqual([4000, 7000, 4000])
  expect(branch().undo).toEqual([DOCUMENT])
  expect(app.store.getState()).toMatchObject({ branchIds: ['b0'], cursor: { at: 20_000 } })
})

it.each([
  ['CPUs', '20', '21', <AgentEditor key="agent" id="agent-2" />],
  ['CPUs', 'many', '5', <AgentEditor key="agent" id="agent-2" />],
  ['At', '15 s', '16', card(1)],
])('steps from the typed text: %s, %s', { tags: 'long' }, async (name, typed, stepped, ui) => {
  await show(ui)
  fill(field(name), typed)
  fireEvent.keyDown(field(name), { key: 'ArrowUp' })
  expect(field(name).value).toBe(stepped)
})

it('takes the next step of a held key only when the last one has been replayed', { tags: 'long' }, async () => {
  const { work } = await show(<AgentEditor id="agent-2" />)
  for (const repeat of [false, true, true]) fireEvent.keyDown(field('CPUs'), { key: 'ArrowUp', repeat })
  expect(field('CPUs').value).toBe('5')
  act(work)
  fireEvent.keyDown(field('CPUs'), { key: 'ArrowUp', repeat: true })
  expect(field('CPUs').value).toBe('6')
})

it.each([
  ['CPUs', '-1'],
  ['CPUs', '0'],
  ['CPUs', '9'.repeat(18)],
  ['Memory', 'lots'],
  ['Attributes', 'rack'],
])('refuses %s of %s at the field', async (name, text) => {
  const { user, branch } = await show(<AgentEditor id="agent-2" />)
  fill(field(name), text)
  await user.type(field(name), '{Enter}')
  expect(descriptionOf(field(name))).toMatch(/^[A-Z].+\.$/)
  expect(branch().document).toBe(DOCUMENT)
})

it('names the actions that go with an agent', async () => {
  const { user, notices } = await show(<AgentEditor id="agent-2" />)
  await user.click(button('Remove this agent'))
  expect(notices()).toEqual(['notice.edit.removed “Power off agent-2” at 28 s and “Restart agent-2” at 31 s'])
})

it('names a later action that only the replay shows to have no effect', { tags: 'long' }, async () => {
  const { user, work, notices } = await show(card(6))
  await user.click(button('Delete'))
  act(work)
  await waitFor(() => expect(notices()).toEqual(['notice.edit.refused “Restart agent-2” at 31 s']))
})

it.each([
  ['resizes an agent', (user) => user.type(field('CPUs'), '{ArrowUp}')],
  ['deletes an action', (user) => user.click(button('Delete'))],
])('%s of a live session in a branch', async (_, edit) => {
  const { app, user } = await show(
    <>
      <AgentEditor id="agent-2" />
      {card(7)}
    </>,
  )
  onTestFinished(() => liveStore.setState({ shownIn: null }))
  act(() => liveStore.setState({ shownIn: { workspace: app.store.getState().workspace, branch: 'b0' } }))
  screen.getByText(/leaves the live cluster as it is/)
  await edit(user)
  const { branches, current, notices } = app.store.getState()
  expect(branches.b0.document).toEqual(DOCUMENT)
  expect(branches[current].document).not.toEqual(DOCUMENT)
  expect(notices.map(({ key }) => key)).toEqual(['notice.branchedFromLive'])
})

it.each([
  [0, 'Instances', '4', { app: { ...WEB, instances: 4 } }],
  [1, 'Instances', '5', { instances: 5 }],
  [
    2,
    /^Minimum health/,
    '0',
    { app: { id: '/web', mem: 128, upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 1 } } },
  ],
  [3, 'Tasks', '3', { tasks: [{ ...ACTIONS[3].tasks[0], count: 3 }] }],
  [4, 'Instances', '2', { process: sampleProcess('game', { cpus: 0.1, mem: 64, count: 2 }) }],
  [5, 'Weight', '3', { weight: 3 }],
  [6, 'Agent', 'agent-3', { agent: 'agent-3' }],
])('edits action %i in its own form, and keeps all else', { tags: 'long' }, async (index, label, text, change) => {
  const { app, user, branch } = await show(<EditActionDialog about={`actions/${index}`} />)
  fill(screen.getByLabelText(label), text)
  await user.click(button('Save'))
  expect(branch().document.actions).toEqual(ACTIONS.with(index, { ...ACTIONS[index], ...change }))
  expect(app.store.getState().drafts).toEqual({})
})

it('says that an emptied disk may be 0', { tags: 'long' }, async () => {
  const { user } = await show(<AgentEditor id="agent-2" />)
  await user.click(button('Disk, GPUs, ports'))
  fill(field('Disk'), '')
  await user.type(field('Disk'), '{Enter}')
  expect(descriptionOf(field('Disk'))).toContain('such as 0,')
})

it('names the stop time of a framework that is moved past it', { tags: 'long' }, async () => {
  const entries = [{ list: 'frameworks', index: 1 }]
  const frameworks = DOCUMENT.frameworks.with(1, { id: 'batch', kind: 'batch', startAtMs: 5000, stopAtMs: 30_000 })
  const { user } = await show(<ActionCard entries={entries} x={0} y={0} names={{}} onClose={() => {}} />, {
    frameworks,
  })
  fill(field('At'), '35')
  await user.type(field('At'), '{Enter}')
  expect(descriptionOf(field('At'))).toContain('stops at 30 s')
})

it.each([
  ['actions/3', 'job'],
  ['frameworks/1', 'own-1'],
])('names the kill of a task whose job is renamed in %s', { tags: 'long' }, async (about, task) => {
  const tasks = [{ id: 'own', cpus: 1, mem: 64, count: 2 }]
  const { user, notices } = await show(<EditActionDialog about={about} />, {
    frameworks: DOCUMENT.frameworks.with(1, { id: 'batch', kind: 'batch', startAtMs: 5000, tasks }),
    actions: [...ACTIONS, { atMs: 35_000, do: 'killTask', framework: 'batch', task }],
  })
  fill(field('Name'), 'other')
  await user.click(button('Save'))
  expect(notices()).toEqual([expect.stringMatching(/^notice.edit.noSubject “Kill .* at 35 s$/)])
})

function OpenDeliverDialog() {
  const dialog = useOpenPanels((panels) => panels.dialog)
  return dialog && <DeliverDialog about={dialog.about} />
}

it('delays a message in Chinese, in a branch that is named after its arrival', { tags: 'long' }, async () => {
  const link = '#/s/first-app?v=1&lang=zh'
  const { app, work, branch } = await renderInApp(<OpenDeliverDialog />, { link, lang: 'zh' })
  for (const step of [() => app.playback.toEnd(), work]) act(step)
  const { trace } = branch()
  const sent = trace.name.findIndex((name) => trace.text(name) === 'RunTaskMessage')
  const sentAt = trace.at[sent]
  act(() => openDialog(app.panels, 'deliver', String(sent)))
  fill(screen.getByLabelText(TEXTS.zh.delivery.delay), '900')
  await act(async () => fireEvent.click(screen.getByRole('button', { name: TEXTS.zh.delivery.do })))
  expect(branch().name).toContain('秒送达')
  expect(branch().document.actions).toContainEqual(
    expect.objectContaining({ do: 'deliverAt', deliverMs: sentAt + 900 }),
  )
})

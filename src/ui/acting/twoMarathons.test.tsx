// @vitest-environment happy-dom
// @module-tag long
import { liveStore } from '#store/live/live.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { closeDialog, openDialog } from '#store/session/openPanels.ts'
import { act, fireEvent, screen } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { WorkDialog } from '../panels/act/operate/WorkDialog.tsx'
import { appEditor } from '../panels/act/submit/editing.fixture.tsx'
import { ShortForm } from '../panels/act/submit/NewApp.tsx'
import { SubmitDialog } from '../panels/act/submit/SubmitDialog.tsx'
import { openText } from '../panels/edit/import/openFiles.ts'
import { fill } from '../render.fixture.tsx'
import { componentActionMenu } from './actionMenus.ts'
import { breakItMenu } from './breakMenu.ts'
import { userOf } from './user.fixture.ts'

const appOf = (id: string) => ({ id, cmd: 'sleep infinity', cpus: 1, mem: 64 })
const field = (name: string) => screen.getByLabelText<HTMLInputElement>(name)
const submit = () => act(async () => void fireEvent.submit(document.querySelector('form')))

async function open(first = '/web', second = '/web') {
  const page = await appEditor({ newApp: ShortForm, submit: SubmitDialog, job: () => <WorkDialog kind="job" /> })
  const { app, branch } = page
  page.start(appOf(first), appOf(second))
  return {
    ...page,
    added: () => branch().document.actions.slice(2),
    notices: () => app.store.getState().notices,
    show: (name) => act(async () => openDialog(app.panels, name)),
    cancel: () => act(async () => closeDialog(app.panels)),
    goLive() {
      const send = vi.fn(() => true)
      const { workspace, current } = app.store.getState()
      act(() => liveStore.setState({ shownIn: { workspace, branch: current }, followsPresent: true, send }))
      onTestFinished(() => liveStore.setState({ shownIn: null, followsPresent: false, send: null }))
      return () => send.mock.calls.flatMap(([actions]) => actions)
    },
  }
}

/** The entries of a menu and of all its submenus that perform an action. */
function leavesOf(groups, path = '') {
  return groups
    .flatMap(({ items }) => items)
    .flatMap((item) =>
      item.submenu ? leavesOf(item.submenu(), `${path}${item.label} › `) : { ...item, path: path + item.label },
    )
    .filter(({ isAction, run, disabledReason }) => isAction && run && !disabledReason)
}

it.each([
  ['newApp', ['Name', 'CPUs', 'Memory', 'Instances']],
  ['job', ['Name', 'CPUs', 'Memory', 'Tasks']],
])('the form %s refuses an emptied field, keeps a cancelled draft, and can be used twice', async (form, labels) => {
  const { show, cancel, added, settle, branch } = await open()
  await show(form)
  const before = branch().document
  for (const label of labels) {
    const input = screen.getAllByLabelText<HTMLInputElement>(new RegExp(`^${label}`), { selector: 'input' })[0]
    const { value } = input
    fill(input, '')
    await submit()
    expect([branch().document, input.getAttribute('aria-invalid')], label).toEqual([before, 'true'])
    fill(input, value)
  }
  fill(field('Name'), 'mine')
  await cancel()
  await show(form)
  expect(field('Name').value).toBe('mine')
  await submit()
  settle()
  await show(form)
  const second = field('Name').value
  expect(second).not.toMatch(/^\/?mine$/)
  await submit()
  expect(JSON.stringify(branch().document)).toContain('mine"')
  expect(JSON.stringify(added())).toContain(`${second}"`)
})

it('New app accepts a name that only the other Marathon has', async () => {
  const { show, added } = await open('/web', '/api')
  await show('newApp')
  fill(field('Name'), '/api')
  await submit()
  expect(added()).toMatchObject([{ framework: 'marathon', app: { id: '/api' } }])
})

it('Restart and Destroy reach the chosen Marathon, also twice', async () => {
  const { choose, settle, added, snapshots, notices } = await open()
  for (const label of ['Restart', 'Restart', 'Destroy']) {
    choose(label, 'second')
    settle()
  }
  expect(added().map(({ framework }) => framework)).toEqual(['second', 'second', 'second'])
  expect([snapshots().map(({ framework }) => framework), notices()]).toEqual([['marathon'], []])
})

it.each([
  ['Break it', (app) => breakItMenu(app, WORDS)],
  ['the agent menu', (app) => componentActionMenu(app, WORDS, 'agent-1')],
])(
  'each entry of %s performs an action, and is not offered again once that has taken effect',
  async (_name, menuOf) => {
    const { app, added, start, work } = await open()
    const pathsNow = () => leavesOf(menuOf(app)).map(({ path }) => path)
    const paths = pathsNow()
    expect([...new Set(paths)]).toEqual(paths)
    expect(paths.length).toBeGreaterThan(3)
    const repeated = []
    for (const [index, path] of paths.entries()) {
      start(appOf('/web'), appOf('/web'))
      act(() => leavesOf(menuOf(app))[index].run())
      expect(added(), path).not.toEqual([])
      work()
      act(() => app.playback.seekTime(added()[0].atMs + 5000))
      work()
      if (pathsNow().includes(path)) repeated.push(path)
    }
    expect(repeated).toEqual([])
  },
)

it('destroying an app that a later action names keeps that action in the original branch', async () => {
  const { app, choose, settle, added, snapshots } = await open()
  const { cursor, current } = app.store.getState()
  settle()
  choose('Restart', 'second')
  settle()
  act(() => app.playback.pauseAt(cursor))
  choose('Destroy', 'second')
  settle()
  expect([added().map((action) => action.do), snapshots().length]).toEqual([['destroyApp'], 1])
  expect(app.store.getState().branches[current].document.actions.at(-1).do).toBe('restartApp')
})

it('a live session sends New app, Restart, Destroy and Break it to the server', async () => {
  const { app, show, choose, added, goLive } = await open()
  const sent = goLive()
  await show('newApp')
  await submit()
  choose('Restart', 'second')
  choose('Destroy', 'second')
  expect(sent().map(({ framework }) => framework)).toEqual(['marathon', 'second', 'second'])
  const entries = leavesOf(breakItMenu(app, WORDS))
  for (const entry of entries) act(() => entry.run())
  expect([sent().length, added()]).toEqual([3 + entries.length, []])
})

it('a job that needs a new framework opens a branch in a live session', async () => {
  const { app, show, goLive, notices } = await open()
  const sent = goLive()
  await show('job')
  await submit()
  expect([sent(), app.store.getState().branchIds.length]).toEqual([[], 2])
  expect(notices()).toHaveLength(1)
})

it('Try next repairs the app of the Marathon that was changed', async () => {
  const user = await userOf()
  const frameworks = ['marathon', 'second'].map((id) => ({ id, kind: 'marathon' }))
  const agents = [{ id: 'agent', count: 2, resources: 'cpus:8;mem:8192;ports:[31000-31099]' }]
  user.app.intents.openDocument({ version: 1, agents, frameworks }, { name: '', base: null })
  user.work()
  user.app.playback.seekTime(5000)
  for (const { id } of frameworks) await user.act({ do: 'submitApp', framework: id, app: appOf('/web') })
  await user.act({ do: 'updateApp', framework: 'second', app: { id: '/web', cmd: 'exit 1' } })
  const repair = (await user.suggestions()).find(({ experiment }) => experiment?.kind === 'repair')
  expect(repair.experiment.action).toMatchObject({ framework: 'second' })
})

it('an import names the Marathon that gets it', async () => {
  const { app, notices } = await open()
  await act(() => openText(app, WORDS, JSON.stringify(appOf('/new'))))
  expect(notices()).toContainEqual(expect.objectContaining({ key: 'notice.import.firstMarathon' }))
})

it('a draft that a refused import replaces can be restored', async () => {
  const { app, notices } = await open()
  act(() => app.intents.setDraft('submit', 'typed'))
  await act(() => openText(app, WORDS, '{ "id": "/bad", "cmd": "x", "cpus": -1 }'))
  expect(app.store.getState().drafts.submit).toContain('/bad')
  act(() => notices().at(-1).button.run())
  expect(app.store.getState().drafts.submit).toBe('typed')
})

it('Fail launches and its repair are offered for each Marathon’s app', async () => {
  const { app, added, settle } = await open()
  const choose = (path: string) => {
    act(() =>
      leavesOf(breakItMenu(app, WORDS))
        .find((one) => one.path === path)
        .run(),
    )
    settle()
  }
  choose('Fail launches… › /web (second) › The container does not start')
  choose('Fail launches… › /web (marathon) › The container does not start')
  choose('Repair launches: /web (second)')
  expect(added()).toMatchObject([
    { do: 'failLaunches', framework: 'second', app: '/web' },
    { do: 'failLaunches', framework: 'marathon', app: '/web' },
    { do: 'repairLaunches', framework: 'second', app: '/web' },
  ])
  const repairs = leavesOf(breakItMenu(app, WORDS)).filter(({ path }) => path.startsWith('Repair launches'))
  expect(repairs.map(({ path }) => path)).toEqual(['Repair launches: /web (marathon)'])
})

it('a cancelled draft of a new app keeps its Marathon, until it is submitted', async () => {
  const { show, cancel, added } = await open()
  const marathon = () => screen.findByRole<HTMLSelectElement>('combobox', { name: 'Marathon' })
  await show('submit')
  fireEvent.change(await marathon(), { target: { value: 'second' } })
  fill(field('ID'), '/mine')
  await cancel()
  await show('submit')
  await submit()
  expect(added()).toMatchObject([{ framework: 'second', app: { id: '/mine' } }])
  await show('submit')
  expect((await marathon()).value).toBe('marathon')
})

// @vitest-environment happy-dom
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { existingApps } from '#narration/cluster/apps.ts'
import { STATE_1_11 } from '#model/import/dumps.fixture.ts'
import { FORTY } from '#model/import/fortyApps.fixture.ts'
import { openScenarioInput } from '#store/links/opening.ts'
import { actionMoment } from '#store/playback/selectedRow.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { act, fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { fill, renderInApp } from '../../../render.fixture.tsx'
import { useOpenPanels } from '../../../widgets/context.ts'
import { SubmitDialog } from '../../act/submit/SubmitDialog.tsx'
import { openText } from '../import/openFiles.ts'
import { Plan } from './Plan.tsx'

it('counts the running apps of a group whose deployment waits for another app', { tags: 'long' }, async () => {
  const { app, work } = await renderInApp(<Plan />, { link: '#/s/playground?v=1' })
  const apps = Object.entries({ db: 0.5, api: 0.5, big: 99 }).map(([id, cpus]) => ({ id, cmd: './serve', cpus }))
  await act(() => openText(app, WORDS, JSON.stringify({ id: '/shop', apps }), false))
  for (let round = 0; round < 3; round += 1) await act(async () => work())
  expect(screen.getByRole('dialog').textContent).toContain('2 of 3 running.')
  expect(screen.getAllByRole('button', { name: 'Why?' })).toHaveLength(1)
})

const web = (cpus: number) => ({ id: '/web', cmd: './serve', cpus })
const pod = (cpus: number) => ({
  id: '/web',
  containers: [{ name: 'a', exec: { command: { shell: './serve' } }, resources: { cpus, mem: 64 } }],
})
const shop = (id: string, cpus = 1) => ({ id: '/shop', apps: [{ ...web(cpus), id }] })

/** Imports the definitions into the scenario, 20 s apart. */
async function importInTurn(definitions: readonly object[], scenario = {}, ui = <Plan />) {
  const page = await renderInApp(ui)
  const { app, work } = page
  await act(async () =>
    expect(openScenarioInput(app.opener, { ...PLAYGROUND, untilMs: 200_000, ...scenario })).toBe(true),
  )
  for (const [n, definition] of definitions.entries()) {
    await act(async () => {
      work()
      app.playback.seekTime(20_000 * (n + 1))
      work()
    })
    await act(() => openText(app, WORDS, JSON.stringify(definition), false))
    for (let round = 0; round < 3; round += 1) await act(async () => work())
  }
  return page
}

it.each([
  ['an app', web],
  ['a pod', pod],
  ['a group', (cpus) => shop('web', cpus)],
])('applies the corrected import of %s whose deployment is stuck', { tags: 'long' }, async (_, define) => {
  await importInTurn([define(99), define(1)])
  expect(screen.getByRole('dialog').textContent).toContain('1 of 1 running.')
})

it('keeps the apps of a group that a later import omits', { tags: 'long' }, async () => {
  const { branch } = await importInTurn([shop('db'), shop('api')])
  const { trace } = branch()
  expect(existingApps(trace, trace.count - 1).map(({ point }) => point.id)).toEqual(['/shop/db', '/shop/api'])
})

it('says that a group without apps has none', { tags: 'long' }, async () => {
  const { app } = await importInTurn([shop('db'), { id: '/shop', apps: [] }])
  expect(app.store.getState().notices.at(-1).params.text).toContain('No app is listed')
})

it('asks why the imported app waits, and not another Marathon’s app of the same id', { tags: 'long' }, async () => {
  const { app } = await importInTurn([web(99)], {
    frameworks: ['first', 'second'].map((id) => ({ id, kind: 'marathon' })),
    actions: [{ atMs: 2000, do: 'submitApp', framework: 'second', app: web(1) }],
  })
  fireEvent.click(screen.getByRole('button', { name: 'Why?' }))
  expect(app.panels.getState().dialog).toEqual({ name: 'why', about: '/web', framework: 'first' })
})

it('names a new group without apps as submitted', { tags: 'long' }, async () => {
  const { app } = await importInTurn([{ id: '/shop', apps: [] }])
  expect(app.store.getState().notices.find(({ key }) => key === 'notice.import.submitted').params.name).toBe('/shop')
})

it('counts the instances serving from the start of a forced update', { tags: 'long' }, async () => {
  const group = (cpus) => ({ id: '/shop', apps: [{ ...web(cpus), id: 'web', instances: 2 }] })
  await importInTurn([group(99), group(1)])
  expect(screen.getByRole('dialog').textContent).toContain('with 0 to 2 instances serving')
})

function OpenPlan() {
  return useOpenPanels(({ dialog }) => dialog?.name === 'plan') && <Plan />
}

function OpenSubmitDialog() {
  return useOpenPanels(({ dialog }) => dialog?.name === 'submit') && <SubmitDialog about={null} />
}

it.each([
  ['an app', web, 2, { do: 'updateApp', app: web(1) }],
  ['a deploying app', web, 99, { do: 'updateApp', app: web(1), force: true }],
  ['a pod', pod, 2, { do: 'request', method: 'PUT', body: pod(1) }],
])('updates %s once its refused import is corrected', { tags: 'long' }, async (_, define, cpus, update) => {
  const { user, branch, work } = await importInTurn([define(cpus), define(-1)], {}, <OpenSubmitDialog />)
  await user.click(screen.getByRole('tab', { name: 'JSON' }))
  fill(screen.getByRole('textbox', { name: 'JSON' }), JSON.stringify(define(1)))
  expect(screen.getByRole('dialog').textContent).not.toContain('already exists')
  await user.click(screen.getByRole('button', { name: 'Update app' }))
  await act(async () => work())
  expect(branch().document.actions.at(-1)).toMatchObject(update)
  expect(branch().document.actions.at(-1)).not.toHaveProperty('replace')
})

it(
  'lists an import that a deployment locks out as rejected, and lets the user force it',
  { tags: 'long' },
  async () => {
    const healthChecks = [{ protocol: 'MESOS_HTTP', gracePeriodSeconds: 900 }]
    const slow = { ...web(1), healthChecks, env: { MESOSCOPE_HEALTHY_AFTER: '50' } }
    const ui = (
      <>
        <OpenPlan />
        <OpenSubmitDialog />
      </>
    )
    const { user, branch } = await importInTurn([web(1), slow, { ...slow, instances: 2 }], {}, ui)
    expect(screen.getByRole('dialog').textContent).toMatch(/Rejected: 1.*A deployment is upgrading \/web/)
    await user.click(screen.getByRole('button', { name: 'Fix' }))
    await user.click(screen.getByLabelText(/force/))
    await user.click(screen.getByRole('button', { name: 'Update app' }))
    expect(branch().document.actions.at(-1)).toMatchObject({ do: 'updateApp', app: { instances: 2 }, force: true })
  },
)

it('asks why at the moment that the list describes', { tags: 'long' }, async () => {
  const { app } = await importInTurn([web(99)])
  fireEvent.click(screen.getByRole('button', { name: 'Why?' }))
  const { trace, ordinal, at } = actionMoment(app)
  expect(at).toBeGreaterThan(21_000)
  expect(existingApps(trace, ordinal).map(({ point }) => point.id)).toEqual(['/web'])
})

const noticeKeysOf = (app) => app.store.getState().notices.map(({ key }) => key)

function appIdsAt({ app, work, branch }, atMs: number): readonly string[] {
  for (const step of [work, () => app.playback.seekTime(atMs), work]) act(step)
  const { trace } = branch()
  return existingApps(trace, trace.ordinalAt(atMs)).map(({ point }) => point.id)
}

it('does not report a refused app as submitted, and opens it to be corrected', { tags: 'long' }, async () => {
  const { app } = await importInTurn([JSON.parse(FORTY.refused['quoted.json'])], {}, <OpenSubmitDialog />)
  expect(screen.getByRole('dialog').textContent).toContain('error.expected.jsnumber')
  expect(noticeKeysOf(app)).not.toContain('notice.import.submitted')
})

it('opens a master’s state as a cluster with its running tasks', { tags: 'long' }, async () => {
  const page = await importInTurn([STATE_1_11], {}, null)
  expect(page.branch().document.title).toBe('shop')
  expect(appIdsAt(page, 10_000)).toContain('/shop/web')
})

it('offers a cluster with Marathon for an app if the scenario has none', { tags: 'long' }, async () => {
  const page = await importInTurn([web(1)], { frameworks: [{ id: 'jobs', kind: 'batch' }] }, null)
  const { button } = page.app.store.getState().notices.find(({ key }) => key === 'notice.import.noMarathon')
  expect(button.label).toBe('notice.import.dcos')
  await act(async () => button.run())
  expect(page.branch().document.title).toBe('DC/OS')
  expect(noticeKeysOf(page.app)).not.toContain('notice.import.noMarathon')
  expect(appIdsAt(page, 20_000)).toEqual(['/web'])
})

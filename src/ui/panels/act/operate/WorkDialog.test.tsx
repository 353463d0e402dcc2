// @vitest-environment happy-dom
// @module-tag long
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { openScenarioInput } from '#store/links/opening.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { act, fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { fill, renderInApp } from '../../../render.fixture.tsx'
import { useOpenPanels } from '../../../widgets/context.ts'
import { OperateDialog } from './OperateDialog.tsx'
import { workFieldsOf } from './workForm.ts'

function OpenDialog() {
  const dialog = useOpenPanels((panels) => panels.dialog)
  return dialog && <OperateDialog key={dialog.about} about={dialog.about} />
}

const field = (name) => screen.getByRole('textbox', { name })
const press = (name) => act(async () => void fireEvent.click(screen.getByRole('button', { name })))
const draftOf = ({ atMs: _atMs, ...draft }) => draft

async function open(kind) {
  const page = await renderInApp(<OpenDialog />)
  const reopen = () => act(async () => openDialog(page.app.panels, 'operate', kind))
  await act(async () => {
    openScenarioInput(page.app.opener, { ...PLAYGROUND, frameworks: ['batch', 'bcs'].map((id) => ({ id, kind: id })) })
    page.work()
    page.app.playback.seekTime(5000)
    page.work()
  })
  await reopen()
  return { ...page, reopen }
}

it.each([
  ['job', { tasks: [{ id: 'nightly' }] }],
  ['process', { process: { metadata: { name: 'nightly' } } }],
])('hands the typed %s to the form with all fields', async (kind, action) => {
  const { app, branch } = await open(kind)
  fill(field('Name'), 'nightly')
  await press('More…')
  await press('Run')
  expect(branch().document.actions).toMatchObject([action])
  expect(app.store.getState().drafts).toEqual({})
})

it('keeps what was typed in the full form when More… is pressed again', async () => {
  const { reopen } = await open('job')
  await press('More…')
  fill(field(/Tasks/), '[{ "id": "report", "gpus": 1 }]')
  await reopen()
  fill(field('Name'), 'train')
  await press('More…')
  expect(JSON.parse(field(/Tasks/).value)).toMatchObject([{ id: 'train', gpus: 1 }])
})

it('submits a draft to another framework if its own has been renamed', async () => {
  const { app, branch } = await open('job')
  fill(field('Name'), 'nightly')
  await act(async () => app.intents.edit({ ...branch().document, frameworks: [{ id: 'jobs', kind: 'batch' }] }, 'edit'))
  await press(/^Submit/)
  expect(branch().document.actions).toMatchObject([{ framework: 'jobs' }])
})

it('adds a framework for a job if none takes work', async () => {
  const { app, branch, work } = await open('job')
  const frameworks = [{ id: 'mine', kind: 'external' }]
  await act(async () => app.intents.edit({ ...branch().document, frameworks }, 'edit'))
  await press(/^Submit/)
  for (const step of [work, () => app.playback.seekTime(30_000), work]) act(step)
  expect(await app.page.lines(0, branch().trace.count - 1)).toContain('TASK_RUNNING')
})

it('shows the default size of a job whose document omits it', () => {
  const fields = workFieldsOf({ do: 'submitTasks', framework: 'batch', tasks: [{ id: 'report' }] })
  expect(fields).toMatchObject({ name: 'report', cpus: '1', mem: '128', seconds: '' })
})

it('accepts the name of a job again once it has been stopped', async () => {
  const { app, branch, work, reopen } = await open('job')
  const playOn = () =>
    act(async () => {
      const atMs = app.store.getState().cursor.at + 10_000
      for (const step of [work, () => app.playback.seekTime(atMs), work]) step()
    })
  await press(/^Submit/)
  await playOn()
  await reopen()
  fill(field('Name'), 'report')
  await press(/^Submit/)
  expect(screen.getByRole('alert').textContent).toMatch(/already in use/)
  await act(async () => void app.intents.act({ do: 'stopJob', framework: 'batch', job: 'report' }, 'stop'))
  await playOn()
  await press(/^Submit/)
  expect(branch().document.actions.map((action) => action.do)).toEqual(['submitTasks', 'stopJob', 'submitTasks'])
})

it('reads amounts as people type them', async () => {
  const { branch } = await open('process')
  fill(field(/CPUs/), '2,5')
  fill(field(/Memory/), '1 GB')
  await act(async () => void fireEvent.submit(document.querySelector('form')))
  expect(workFieldsOf(draftOf(branch().document.actions[0]))).toMatchObject({ cpus: '2.5', mem: '1024' })
})

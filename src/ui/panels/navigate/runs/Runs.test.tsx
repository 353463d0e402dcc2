// @vitest-environment happy-dom
import { startAutosave } from '#store/persistence/autosave.ts'
import { act, screen } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { useOpenPanels } from '../../../widgets/context.ts'
import { Runs } from './Runs.tsx'

const RunsWhenOpen = () => useOpenPanels(({ dialog }) => dialog) && <Runs />

it('names a run by its apps, and deletes the open one after a confirmation', async () => {
  const { app, user } = await renderInApp(<RunsWhenOpen />, { link: '#/s/playground?v=1' })
  const workspaceStore = await app.opener.persistence.workspaceStore()
  onTestFinished(startAutosave(app.store, workspaceStore, window).stop)
  const { workspace } = app.store.getState()
  const isStored = async () => (await workspaceStore.list()).some(({ id }) => id === workspace)
  await act(async () => {
    for (const id of ['/a', '/b', '/c', '/d'])
      app.intents.act({ do: 'submitApp', framework: 'marathon', app: { id, cmd: 'sleep 9' } }, id)
    app.panels.setState({ dialog: { name: 'runs', about: null } })
  })
  const clickBin = async () =>
    user.click(await screen.findByRole('button', { name: 'Delete Playground: /a, /b, /c, …' }))
  await clickBin()
  await user.keyboard('{Enter}')
  expect(await isStored()).toBe(true)
  screen.getByText('4 actions · currently open')
  await clickBin()
  await user.click(screen.getByRole('button', { name: 'Delete' }))
  await vi.waitFor(async () => expect(await isStored()).toBe(false))
  expect(app.page.getState().scenario).toBe('playground')
})

it('keeps the row of a run that the browser refuses to delete, and says so', async () => {
  const { app, user } = await renderInApp(<RunsWhenOpen />, { link: '#/s/playground?v=1' })
  const workspaceStore = await app.opener.persistence.workspaceStore()
  await workspaceStore.save(app.store.getState(), { always: true })
  vi.spyOn(workspaceStore, 'forget').mockRejectedValue(new Error('refused'))
  act(() => app.panels.setState({ dialog: { name: 'runs', about: null } }))
  await user.click(await screen.findByRole('button', { name: 'Delete Playground' }))
  await user.click(screen.getByRole('button', { name: 'Delete' }))
  await screen.findByText(/refused to delete/)
  expect(screen.getAllByRole('listitem')).toHaveLength(1)
})

it('does not say that runs are saved if the browser blocks its storage', async () => {
  const { app } = await renderInApp(<RunsWhenOpen />, { link: '#/s/playground?v=1' })
  vi.spyOn(await app.opener.persistence.entries(), 'list').mockRejectedValue(new DOMException('', 'SecurityError'))
  act(() => app.panels.setState({ dialog: { name: 'runs', about: null } }))
  await screen.findByText(/storage is blocked or full/)
  expect(screen.queryByText(/saved/)).toBeNull()
})

// @vitest-environment happy-dom
import { TEXTS } from '#content/locales/allLanguages.ts'
import { act, screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { OffscreenRuns } from '#store/simulator/offscreenRuns.ts'
import { fill, renderInApp } from '#ui/render.fixture.tsx'
import { currentBranch } from '#store/session/session.ts'
import { useSession } from '#ui/widgets/context.ts'
import { useStore } from 'zustand'
import { useThumbnails } from './Picture.tsx'
import { searchStore } from './sweepSearch.ts'
import { SweepDialog } from './SweepDialog.tsx'

const en = TEXTS.en.sweep
const field = (name: string) => screen.getByRole('textbox', { name })
const start = () => screen.getByRole<HTMLButtonElement>('button', { name: en.start })

it('reports an error in the expression or in a path as plain text, and cannot start', { tags: 'long' }, async () => {
  const { user } = await renderInApp(<SweepDialog about={null} />, { link: '#/s/docker-app?v=1' })
  fill(field(en.expression), 'waits(/web) > <img src=x onerror=alert(1)>')
  expect(screen.getByRole('alert').textContent).toContain('At character 15')
  expect(field(en.expression).getAttribute('aria-invalid')).toBe('true')
  expect(start().disabled).toBe(true)
  expect(screen.getByRole('dialog').querySelector('img')).toBe(null)

  fill(field(en.expression), 'lost')
  expect(start().disabled).toBe(false)
  await user.click(screen.getByRole('button', { name: en.addParameter }))
  await user.selectOptions(screen.getByRole('combobox', { name: en.parameter }), en['parameter.path'])
  fill(field(en.path), '/nowhere/at/all')
  expect(screen.getByRole('alert').textContent).toContain('/nowhere/at/all')
  expect(start().disabled).toBe(true)
})

it('shows the task state that it searches for, after "any state" of another condition', { tags: 'long' }, async () => {
  const { user } = await renderInApp(<SweepDialog about={null} />)
  const state = () => screen.getByRole<HTMLSelectElement>('combobox', { name: en.state })
  await user.selectOptions(screen.getAllByRole('combobox')[0], 'lostStatus')
  await user.selectOptions(state(), '')
  await user.selectOptions(screen.getAllByRole('combobox')[0], 'task')
  expect(state().value).toBe('TASK_FAILED')
})

it('simulates up to twelve thumbnails for each search', async () => {
  const run = vi.spyOn(OffscreenRuns.prototype, 'run').mockResolvedValue(null)
  const Thumbnails = () => useThumbnails(useStore(searchStore).sweep?.runs ?? []).size
  await renderInApp(<Thumbnails />)
  for (const total of [12, 24]) {
    const runs = Array.from({ length: 13 }, () => ({ document: {}, hit: {} }))
    await act(async () => searchStore.setState({ sweep: { runs } }))
    expect(run).toHaveBeenCalledTimes(total)
  }
  run.mockRestore()
  act(() => searchStore.setState({ sweep: null }))
})

it('names a built-in scenario in the command only while it is unchanged', { tags: 'long' }, async () => {
  const Reopened = () => <SweepDialog key={useSession((session) => currentBranch(session).epoch)} />
  const { app, work } = await renderInApp(<Reopened />, { link: '#/s/playground?v=1' })
  expect(screen.getByText(/ sweep playground /)).toBeTruthy()
  expect(screen.queryByText('Download scenario.json')).toBeNull()
  await act(async () => {
    app.intents.act({ do: 'crashMaster' }, 'Crash')
    work()
  })
  expect(await screen.findByText(/ sweep scenario\.json /)).toBeTruthy()
  expect(screen.getByText('Download scenario.json')).toBeTruthy()
})

it.each([
  ['waits', en.seconds],
  ['share', en.percent],
])('asks for the emptied number of the condition %s', { tags: 'long' }, async (kind, label) => {
  const { user } = await renderInApp(<SweepDialog about={null} />, { link: '#/s/docker-app?v=1' })
  await user.selectOptions(screen.getAllByRole('combobox')[0], kind)
  fill(field(label), '')
  expect(screen.getByRole('alert').textContent).toBe(en['error.number'])
  expect(start().disabled).toBe(true)
  fill(field(label), '2.5')
  expect(start().disabled).toBe(false)
})

it('forgets its results when another run is opened', { tags: 'long' }, async () => {
  const { app, user } = await renderInApp(<SweepDialog about={null} />, { link: '#/s/docker-app?v=1' })
  vi.spyOn(app.workers, 'ask').mockReturnValue(new Promise(() => {}))
  fill(field(en.expression), 'lost')
  await user.click(start())
  screen.getByRole('progressbar')
  act(() => void app.intents.openDocument(currentBranch(app.store.getState()).document, { name: '', base: null }))
  expect(screen.queryByRole('progressbar')).toBeNull()
  expect(start().disabled).toBe(false)
})

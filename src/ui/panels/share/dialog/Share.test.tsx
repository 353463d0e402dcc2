// @vitest-environment happy-dom
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { editLesson } from '#features/lessons/store/authoring/editorOpening.ts'
import { playLessonFile } from '#features/lessons/store/lessonLink.ts'
import type { Part } from '#model/lesson/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { closeDialog, openDialog } from '#store/session/openPanels.ts'
import { OffscreenRuns } from '#store/simulator/offscreenRuns.ts'
import { act, screen, waitFor } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { Dialogs } from '../../../shell/Dialogs.tsx'

async function shareWhileEditing(parts: readonly Part[]): Promise<void> {
  const { app, work, branch } = await renderInApp(<Dialogs />)
  await act(() => editLesson(app, { version: 1, kind: 'lesson', title: 'Mine', scenario: FIRST_APP, parts }, {}))
  act(work)
  // Share plays the lesson through in another worker, which would never answer here.
  const run = vi.spyOn(OffscreenRuns.prototype, 'run').mockResolvedValue(branch().trace)
  onTestFinished(() => run.mockRestore())
  act(() => openDialog(app.panels, 'share'))
}

it('shares the lesson while its editor is open', { tags: 'long' }, async () => {
  await shareWhileEditing([{ text: 'Look here.' }])
  const field = await screen.findByRole<HTMLInputElement>('textbox', { name: /link/i })
  await waitFor(() => expect(field.value).toContain('&l='))
})

it('pauses playback until it is closed, and offers Copy image only with ClipboardItem', { tags: 'long' }, async () => {
  vi.stubGlobal('ClipboardItem', undefined)
  onTestFinished(() => void vi.unstubAllGlobals())
  const { app } = await renderInApp(<Dialogs />)
  act(() => openDialog(app.panels, 'share'))
  await screen.findByRole('button', { name: 'Copy link' })
  expect(screen.queryByRole('button', { name: 'Copy image' })).toBeNull()
  act(() => closeDialog(app.panels))
  act(() => app.intents.setPlaying(true))
  act(() => openDialog(app.panels, 'share'))
  expect(app.store.getState().playing).toBe(false)
  act(() => closeDialog(app.panels))
  expect(app.store.getState().playing).toBe(true)
})

it('says what an unfinished lesson lacks, instead of making its link', { tags: 'long' }, async () => {
  await shareWhileEditing([{ text: 'Look here.', question: { text: '' } }])
  expect((await screen.findByRole('alert')).textContent).toContain('Fix this before you preview or share')
  expect(screen.queryByRole('textbox')).toBeNull()
})

it('warns if a playing lesson cannot be finished without its original values', { tags: 'long' }, async () => {
  const run = vi
    .spyOn(OffscreenRuns.prototype, 'run')
    .mockImplementation(async (document) => simulate(parseScenario({ ...document, untilMs: 5000 }).value, {}).trace)
  onTestFinished(() => run.mockRestore())
  const { app, user, work } = await renderInApp(<Dialogs />)
  // The pattern waits for a text that the simulator makes from a replaced key.
  const actions = [{ atMs: 3000, do: 'submitApp', framework: 'marathon', app: { id: '/a', env: { PIN: 5 } } }]
  const parts = [{ text: 'Look.', moment: { type: 'sent', where: { 'body.body.details.*.path': '/env/PIN' } } }]
  const lesson = { version: 1, kind: 'lesson', title: 'Mine', scenario: { ...FIRST_APP, actions }, parts }
  await act(() => playLessonFile(app, JSON.stringify(lesson), 'mine.json'))
  act(work)
  act(() => openDialog(app.panels, 'share'))
  expect((await screen.findByRole('alert')).textContent).toContain('never reaches part 1')
  await user.click(screen.getByRole('checkbox', { name: 'Include the original values' }))
  expect(screen.queryByRole('alert')).toBeNull()
})

it('withholds the exports if a secret arrives while it is open, as in a live cluster', { tags: 'long' }, async () => {
  const { app, branch } = await renderInApp(<Dialogs />)
  act(() => openDialog(app.panels, 'share'))
  await screen.findByText('Copy link')
  const lines = screen.getByText<HTMLButtonElement>(/JSON lines/)
  expect(lines.disabled).toBe(false)
  const run = vi.spyOn(OffscreenRuns.prototype, 'run').mockResolvedValue(null)
  onTestFinished(() => run.mockRestore())
  const db = { id: '/db', cmd: 'sleep 9', env: { PIN: '1234' } }
  const actions = [{ atMs: 0, do: 'submitApp', framework: 'marathon', app: db }] as const
  act(() => app.opener.writer.setBranch(branch().id, { document: { ...FIRST_APP, actions } }))
  expect(lines.disabled).toBe(true)
  await screen.findByText(/cannot be exported/)
  expect(lines.disabled).toBe(true)
  expect(screen.queryByText(/PNG/)).toBeNull()
})

it('says that the handout leaves out the rows of What if', { tags: 'long' }, async () => {
  const { app } = await renderInApp(<Dialogs />)
  act(() => app.intents.select({ kind: 'whatIf', setting: 'missedPings' }))
  act(() => openDialog(app.panels, 'share'))
  expect(await screen.findByText('The handout shows your run, not the rows of What if.')).toBeTruthy()
})

// @vitest-environment happy-dom
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { editLesson } from '#features/lessons/store/authoring/editorOpening.ts'
import type { Part } from '#model/lesson/document.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { act, screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { Dialogs } from '../../../shell/Dialogs.tsx'

async function shareWhileEditing(parts: readonly Part[]): Promise<void> {
  const { app } = await renderInApp(<Dialogs />)
  await act(() => editLesson(app, { version: 1, kind: 'lesson', title: 'Mine', scenario: FIRST_APP, parts }, {}))
  act(() => openDialog(app.panels, 'share'))
}

it('shares the lesson while its editor is open', { tags: 'long' }, async () => {
  await shareWhileEditing([{ text: 'Look here.' }])
  const field = await screen.findByRole<HTMLInputElement>('textbox', { name: /link/i })
  await waitFor(() => expect(field.value).toContain('&l='))
})

it('says what an unfinished lesson lacks, instead of making its link', { tags: 'long' }, async () => {
  await shareWhileEditing([{ text: 'Look here.', question: { text: '' } }])
  expect((await screen.findByRole('alert')).textContent).toContain('Fix this before you preview or share')
  expect(screen.queryByRole('textbox')).toBeNull()
})

// @vitest-environment happy-dom
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { editLesson } from '#features/lessons/store/authoring/editorOpening.ts'
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '#ui/render.fixture.tsx'
import { ChangedRunNotice } from './ChangedRunNotice.tsx'
import { useEditor } from './useEditor.ts'

function NoticeOfDraft() {
  const lesson = useEditor(({ draft }) => draft?.lesson)
  return lesson ? <ChangedRunNotice lesson={lesson} /> : null
}

it('names the parts after a change of the run', async () => {
  const { app } = await renderInApp(<NoticeOfDraft />)
  const parts = [1000, 8000, 9000].map((atMs) => ({ text: 'Look.', moment: { atMs } }))
  await act(() => editLesson(app, { version: 1, kind: 'lesson', title: '', scenario: FIRST_APP, parts }, {}))
  expect(screen.queryByRole('alert')).toBeNull()
  act(() => app.intents.act({ do: 'crashMaster' }, 'Crash'))
  expect((await screen.findByRole('alert')).textContent).toMatch(/^\D*2 and 3\D*$/)
})

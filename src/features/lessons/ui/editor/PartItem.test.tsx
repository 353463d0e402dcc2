// @vitest-environment happy-dom
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { editLesson } from '#features/lessons/store/authoring/editorOpening.ts'
import { renderInApp } from '#ui/render.fixture.tsx'
import { PartItem } from './PartItem.tsx'
import { useEditor } from './useEditor.ts'

function Parts() {
  const lesson = useEditor(({ draft }) => draft?.lesson)
  const items = lesson?.parts.map(({ text }, index) => <PartItem key={text} lesson={lesson} index={index} />)
  return <ol data-lesson-editor>{items}</ol>
}

it('moves the focus to the part that takes the place of a deleted one', async () => {
  const { app } = await renderInApp(<Parts />)
  const parts = ['One', 'Two', 'Three'].map((text) => ({ text }))
  await act(() => editLesson(app, { version: 1, kind: 'lesson', title: '', scenario: FIRST_APP, parts }, {}))
  fireEvent.click(await screen.findByRole('button', { name: 'Delete part 1' }))
  await waitFor(() => expect(document.activeElement).toBe(screen.getByRole('button', { name: /Two/ })))
})

// @vitest-environment happy-dom
import { wordsFor } from '#content/locales/allLanguages.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { CHALLENGES } from '#features/lessons/content/gallery/lessons.ts'
import { editLesson } from '#features/lessons/store/authoring/editorOpening.ts'
import { lessonEditorStore } from '#features/lessons/store/authoring/editorState.ts'
import { insertParts, movePart, playableLesson, removePart } from '#features/lessons/store/authoring/lessonEdits.ts'
import { parseLesson } from '#model/lesson/parse.ts'
import { renderInApp } from '#ui/render.fixture.tsx'
import { act, fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { LessonEditor } from './LessonEditor.tsx'
import { findDraftProblems } from './problems.ts'

const QUESTION = { text: 'Will it run?', answers: [{ text: 'Yes', correct: true }, { text: 'No' }] }
const lessonWith = (question, next?) => ({
  version: 1,
  kind: 'lesson',
  title: 'A',
  scenario: FIRST_APP,
  parts: [{ question }, { text: 'Two' }, { text: 'Three' }],
  ...(next && { next }),
})
const enter = (label, value) => fireEvent.change(screen.getByLabelText(label), { target: { value } })

it('writes a prediction and an ending into a valid lesson', { tags: 'long' }, async () => {
  const { app } = await renderInApp(<LessonEditor>{null}</LessonEditor>)
  await act(() => editLesson(app, lessonWith(QUESTION), {}))
  const written = () => playableLesson(lessonEditorStore(app).getState().draft.lesson)
  fireEvent.click(await screen.findByLabelText(/^A prediction/))
  enter('Judge it at', '3')
  fireEvent.click(screen.getByText('Add a takeaway'))
  fireEvent.click(screen.getByText('Add a takeaway'))
  enter('Takeaway 2', 'The scheduler decides.')
  enter('Offer a What if on', 'cpus')
  enter('Open it at', '2')
  enter('Offer a challenge', CHALLENGES[0].id)
  expect(written()).toEqual({
    ...lessonWith(
      { ...QUESTION, predicts: true, judgedAt: 3 },
      { setting: 'cpus', part: 2, challenge: CHALLENGES[0].id },
    ),
    takeaways: ['The scheduler decides.'],
  })
  expect(parseLesson(written()).ok).toBe(true)

  fireEvent.click(screen.getByLabelText(/^A prediction/))
  for (const label of ['Takeaway 2', 'Offer a What if on', 'Offer a challenge']) enter(label, '')
  expect(written()).toEqual(lessonWith(QUESTION))
})

it('does not share a question without a text, and names its part', async () => {
  const { app } = await renderInApp(<LessonEditor>{null}</LessonEditor>)
  await act(() => editLesson(app, lessonWith({ text: '' }), {}))
  fireEvent.click(await screen.findByText('Share…'))
  expect(screen.getByRole('alert').textContent).toContain('Part 1: the question has no text.')
  expect(app.panels.getState().dialog).toBeNull()
  enter('Question', 'Why?')
  fireEvent.click(screen.getByText('Share…'))
  expect(app.panels.getState().dialog.name).toBe('shareLesson')
})

it.each([
  ['an insertion before it', (lesson) => insertParts(lesson, 1, [{ text: 'New' }]), [3, 3]],
  ['a move down', (lesson) => movePart(lesson, 1, 1), [3, 3]],
  ['a move before the question', (lesson) => movePart(lesson, 1, -1), [undefined, 1]],
  ['its removal', (lesson) => removePart(lesson, 1), [undefined, undefined]],
])('keeps the references to a part valid after %s', (_name, edit, expected) => {
  const edited = edit(lessonWith({ ...QUESTION, predicts: true, judgedAt: 2 }, { setting: 'cpus', part: 2 }))
  expect([edited.parts.find(({ question }) => question).question.judgedAt, edited.next.part]).toEqual(expected)
  expect(parseLesson(edited).ok).toBe(true)
})

it('asks for a later part if the last one has a prediction', () => {
  const lesson = { ...lessonWith(QUESTION), parts: [{ question: { ...QUESTION, predicts: true } }] }
  expect(findDraftProblems(wordsFor('en', 'lessonEditor'), lesson)).toEqual([
    { part: 0, text: expect.stringContaining('needs a later part') },
  ])
})

it('asks for the correct answer of a prediction', () => {
  const lesson = lessonWith({ ...QUESTION, answers: [{ text: 'Yes' }, { text: 'No' }], predicts: true })
  expect(findDraftProblems(wordsFor('en', 'lessonEditor'), lesson)).toEqual([
    { part: 0, text: expect.stringContaining('mark the correct answer') },
  ])
})

// @vitest-environment happy-dom
import { act, screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { TERMS } from '#content/glossary/terms.ts'
import { DRAINING } from '#features/lessons/content/lessons/draining.ts'
import { TWO_ACKNOWLEDGEMENTS } from '#features/lessons/content/lessons/two-acknowledgements.ts'
import { GOAL_LESSON } from '#features/lessons/store/learning/goalLesson.fixture.ts'
import { learnerProgressStore } from '#features/lessons/store/learning/learning.ts'
import { beginLesson, restoreLessonAfterReload } from '#features/lessons/store/learning/lessonOpening.ts'
import type { Part } from '#model/lesson/document.ts'
import { renderInApp } from '#ui/render.fixture.tsx'
import { TermList } from '#ui/widgets/TermList.tsx'
import { LessonRunner } from './LessonRunner.tsx'
import { Verdict } from './Verdict.tsx'

async function play(...parts: Part[]) {
  const lesson = { version: 1, kind: 'lesson', title: 'T', scenario: FIRST_APP, parts } as const
  const page = await renderInApp(<LessonRunner lesson={lesson} />)
  act(() => void beginLesson(page.app, lesson))
  return page
}

it('does not describe the run of the right answer beside that of a wrong one', async () => {
  const { question } = TWO_ACKNOWLEDGEMENTS.parts.at(-1)
  await renderInApp(<Verdict question={question} index={0} formatText={(text) => text?.en ?? ''} />)
  const verdict = (await screen.findByText(/Still staging/)).textContent
  expect(verdict).toContain('“Kill it and launch another”. Choose it to see what would have happened.')
  expect(verdict).not.toContain('is running')
})

it('gives no hint about the controls in a presentation', async () => {
  const task = { text: 'Crash it.', hint: 'Right-click.', event: { type: 'action' }, solution: { do: 'crashMaster' } }
  const { app } = await play({ task }, {})
  await screen.findByText('Right-click.')
  act(() => app.panels.setState({ presenting: true }))
  expect(screen.queryByText('Right-click.')).toBeNull()
})

it('names a term once if it is the same in both languages', async () => {
  await renderInApp(<TermList terms={TERMS.filter(({ id }) => id === 'cpus')} isBilingual />)
  expect((await screen.findByText(/^cpus/)).textContent.trim()).toBe('cpus')
})

it('shows a part after a goal only once it is fitted to the run', async () => {
  const { app, work } = await renderInApp(<LessonRunner lesson={GOAL_LESSON} />)
  vi.spyOn(app.workers, 'ask').mockReturnValue(new Promise(() => undefined))
  act(() => void beginLesson(app, GOAL_LESSON, { part: 2 }))
  act(work)
  await screen.findByText(/^Loading/)
  expect(screen.queryByText('Done.')).toBeNull()
})

it('keeps the stored answers of a lesson that is opened again, until the learner gives a new one', async () => {
  const { app } = await renderInApp(<LessonRunner lesson={DRAINING} />)
  const record = () => learnerProgressStore(app).getState().lessons['draining']
  const answer = (index: number) => ({ 1: { index, isJudged: true } })
  act(() => void beginLesson(app, DRAINING))
  act(() => app.panels.setState({ givenAnswers: answer(2) }))
  act(() => void beginLesson(app, DRAINING))
  expect(record().answers).toEqual(answer(2))
  act(() => app.panels.setState({ lesson: null }))
  await act(() => restoreLessonAfterReload(app))
  expect(app.panels.getState().lesson).toBe(DRAINING)
  expect(app.panels.getState().givenAnswers).toEqual({})
  act(() => app.panels.setState({ givenAnswers: answer(0) }))
  expect(record()).toMatchObject({ answers: answer(0), run: app.store.getState().workspace })
})

// @vitest-environment happy-dom
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { DUPLICATE } from '#features/lessons/content/lessons/duplicate.ts'
import { FIRST_COURSE } from '#features/lessons/content/lessons/index.ts'
import { WHO_IS_NEXT } from '#features/lessons/content/lessons/who-is-next.ts'
import { learnerProgressStore } from '#features/lessons/store/learning/learning.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { renderInApp } from '#ui/render.fixture.tsx'
import { Ending } from './Ending.tsx'
import { LessonButtons } from './LessonButtons.tsx'

async function showEnding(lesson: Lesson) {
  const progress = { part: 0, partPositions: [], task: 'none', next: null, strayActions: [] } as const
  const { app } = await renderInApp(
    <>
      <Ending lesson={lesson} progress={progress} />
      <LessonButtons lesson={lesson} progress={progress} awaited="next" />
    </>,
  )
  act(() => app.panels.setState({ isAtEnding: true }))
  return app
}

it('continues the first course with the main button', async () => {
  await showEnding(DUPLICATE)
  expect((await screen.findByText(/^Next lesson/)).textContent).toBe('Next lesson: Who is next')
  expect(screen.queryByText(/first course/)).toBeNull()
})

it('names the lessons left in the first course, until it is finished', async () => {
  const app = await showEnding(WHO_IS_NEXT)
  expect((await screen.findByText(/first course/)).textContent).toContain('“A task that runs twice”')
  const lessons = Object.fromEntries(FIRST_COURSE.map((id) => [id, { reached: 1, done: true }]))
  act(() => learnerProgressStore(app).setState({ lessons }))
  expect((await screen.findByText(/first course/)).textContent).toContain('finished')
})

it('announces no takeaways in a lesson without any', async () => {
  await showEnding({ ...WHO_IS_NEXT, id: undefined, takeaways: [] })
  expect((await screen.findByRole('heading', { level: 3 })).textContent).toBe('End of the lesson')
  expect(document.querySelector('[data-lesson-ending] > ul')).toBeNull()
})

it('calls no question skipped in a presentation', async () => {
  const app = await showEnding(WHO_IS_NEXT)
  await screen.findByText(/skipped/)
  act(() => app.panels.setState({ presenting: true }))
  expect(screen.queryByText(/skipped/)).toBeNull()
})

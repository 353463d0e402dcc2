// @vitest-environment happy-dom
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { WHO_IS_NEXT } from '#features/lessons/content/lessons/who-is-next.ts'
import { WHY_WAITING } from '#features/lessons/content/lessons/why-waiting.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { renderInApp } from '#ui/render.fixture.tsx'
import { Ending } from './Ending.tsx'
import { LessonButtons } from './LessonButtons.tsx'

async function showEnding(lesson: Lesson): Promise<void> {
  const progress = { part: 0, partPositions: [], task: 'none', next: null, strayActions: [] } as const
  const { app } = await renderInApp(
    <>
      <Ending lesson={lesson} progress={progress} />
      <LessonButtons lesson={lesson} progress={progress} awaited="next" />
    </>,
  )
  act(() => app.panels.setState({ isAtEnding: true }))
}

it('continues the first course with the main button, and offers the next lesson in the list too', async () => {
  await showEnding(WHO_IS_NEXT)
  expect((await screen.findByText(/^Next lesson/)).textContent).toBe('Next lesson: Lost and found')
  expect((await screen.findByText(/^Lesson/)).textContent).toContain('Quota and roles')
  expect(screen.queryByText(/first course/)).toBeNull()
})

it('says when the first course is finished', async () => {
  await showEnding(WHY_WAITING)
  expect((await screen.findByText(/first course/)).textContent).toContain('finished')
})

it('announces no takeaways in a lesson without any', async () => {
  await showEnding({ ...WHO_IS_NEXT, id: undefined, takeaways: [] })
  expect((await screen.findByRole('heading', { level: 3 })).textContent).toBe('End of the lesson')
  expect(screen.queryByRole('list')).toBeNull()
})

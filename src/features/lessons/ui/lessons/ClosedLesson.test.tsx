// @vitest-environment happy-dom
import { GOAL_LESSON } from '#features/lessons/store/learning/goalLesson.fixture.ts'
import { beginLesson, endLesson } from '#features/lessons/store/learning/lessonOpening.ts'
import { renderInApp } from '#ui/render.fixture.tsx'
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { ClosedLesson, rememberClosedLessons } from './ClosedLesson.tsx'

it.each([
  ['is closed', (app) => endLesson(app), true],
  ['is replaced by another run', (app) => app.intents.openDocument(GOAL_LESSON.scenario, { name: '' }), false],
])('offers a lesson again or not, if it %s', async (_, leave, isOffered) => {
  const { app } = await renderInApp(<ClosedLesson />)
  rememberClosedLessons(app)
  act(() => app.store.setState({ embed: true }))
  act(() => void beginLesson(app, GOAL_LESSON))
  act(() => void leave(app))
  expect(screen.queryByText('Start the lesson again') !== null).toBe(isOffered)
})

// @vitest-environment happy-dom
import { act, screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { DEMO } from '#features/lessons/content/lessons/demo.ts'
import { COURSE, loadCourse } from '#features/lessons/content/lessons/index.ts'
import { ON_CALL } from '#features/lessons/content/lessons/on-call.ts'
import { WHO_IS_NEXT } from '#features/lessons/content/lessons/who-is-next.ts'
import { scoredParts } from '#features/lessons/facts/questions.ts'
import { learnerProgressStore, parseLearning } from '#features/lessons/store/learning/learning.ts'
import { hasEnding, type Lesson } from '#model/lesson/document.ts'
import { renderInApp } from '#ui/render.fixture.tsx'
import { Ending } from './Ending.tsx'
import { LessonButtons } from './LessonButtons.tsx'

const course = await loadCourse()

async function showEnding(lesson: Lesson, givenAnswers = {}) {
  const progress = { part: 0, partPositions: [], task: 'none', next: null, strayActions: [] } as const
  const page = await renderInApp(
    <>
      <Ending lesson={lesson} progress={progress} />
      <LessonButtons lesson={lesson} progress={progress} awaited="next" />
    </>,
  )
  act(() => page.app.panels.setState({ isAtEnding: true, givenAnswers }))
  return page
}

async function copiedResult(user): Promise<string> {
  await user.click(await screen.findByRole('button', { name: 'Copy my result' }))
  return navigator.clipboard.readText()
}

it.each(course.slice(0, -1))('leads from $id to the next step of the course', async (lesson) => {
  const { app, user } = await showEnding(lesson)
  await waitFor(() => expect(document.querySelector('[data-lesson-next=exit]')).not.toBeNull())
  await user.click(document.querySelector('[data-lesson-next]'))
  expect(app.panels.getState().lesson.id).toBe(COURSE[COURSE.indexOf(lesson.id) + 1])
})

it('keeps the demo’s three things to try', async () => {
  await showEnding(DEMO)
  for (const { text } of DEMO.next.choices) await screen.findByRole('button', { name: text.en })
})

const ask = (text: string, isScored = true) => ({
  question: { text, answers: [{ text: '<b>Yes</b>', correct: isScored }, { text: 'No' }] },
})
const OWN = {
  ...WHO_IS_NEXT,
  id: undefined,
  title: 'Mine',
  takeaways: [],
  next: undefined,
  parts: [ask('A?'), ask('B?'), ask('C?'), ask('D?'), ask('Poll?', false), { question: { text: 'Open?' } }],
}
const judged = (index: number | null) => ({ index, isJudged: true })

it('lists and copies the first answers in a trainer’s own lesson', async () => {
  expect(hasEnding(OWN)).toBe(true)
  const { user } = await showEnding(OWN, {
    0: judged(0),
    1: judged(1),
    3: { ...judged(0), isLate: true },
    4: judged(1),
  })
  expect(screen.getAllByRole('listitem').map((item) => item.textContent)).toEqual([
    'A? <b>Yes</b> (the right answer)',
    'B? No (a wrong answer)',
    'C? Skipped. Answer it now',
    'D? <b>Yes</b> (after seeing the outcome)',
    'Poll? No',
  ])
  expect((await copiedResult(user)).split('\n')).toEqual([
    'Mine: 1 of 4 questions right on the first try',
    '1. A?',
    '   Correct: <b>Yes</b>',
    '2. B?',
    '   Wrong: No (correct: <b>Yes</b>)',
    '3. C?',
    '   Skipped',
    '4. D?',
    '   Answered after seeing the outcome: <b>Yes</b>',
    '5. Poll?',
    '   Answer: No',
  ])
})

it('copies the whole course at its last ending, and counts the lessons that are left', async () => {
  const { app, user } = await showEnding(ON_CALL)
  const finished = course.slice(0, -1).filter(({ id }) => id !== 'upgrade')
  const recordOf = ({ parts }: Lesson) => ({
    reached: parts.length,
    done: true,
    firstAnswers: { ...parts.map(() => judged(0)) },
  })
  const lessons = Object.fromEntries(finished.map((lesson) => [lesson.id, recordOf(lesson)]))
  act(() => learnerProgressStore(app).setState({ lessons }))
  await screen.findByText('1 lesson of the course is left.')
  const text = await copiedResult(user)
  for (const { question } of finished.flatMap(({ parts }) => parts).filter((part) => part.question))
    expect(text).toContain(question.text.en)
  expect(text).toMatch(/Upgrade.*: not started[^]*Challenge “.*”: not solved yet$/)
  expect(text).not.toContain('Skipped')
  const rightCount = text.match(/Correct: /g).length
  const answerCount = rightCount + text.match(/Wrong: /g).length
  expect(text.split('\n')[1]).toBe(
    `Total: ${rightCount} of ${answerCount + 3} questions right on the first try, 3 not answered`,
  )
})

it('does not call a question skipped that was answered before the lesson was started again', async () => {
  const { app, user } = await showEnding(ON_CALL)
  const demo = { reached: DEMO.parts.length, done: true, answered: scoredParts(DEMO), answers: {} }
  act(() => learnerProgressStore(app).setState(parseLearning(JSON.stringify({ version: 1, lessons: { demo } }))))
  const [, ofDemo] = (await copiedResult(user)).split('\n\n')
  expect(ofDemo.match(/Answered in an earlier attempt/g)).toHaveLength(2)
  expect(ofDemo).not.toMatch(/Skipped|0 of 2/)
})

it('has no placeholder in a question of the course, whose result is copied without its run', () => {
  const questions = course.flatMap(({ parts }) => parts).map(({ question }) => question ?? {})
  const texts = questions.flatMap(({ text, answers = [] }) => [text, ...answers.map((answer) => answer.text)])
  expect(texts.flatMap((text) => Object.values(text ?? {})).filter((text) => text.includes('{'))).toEqual([])
})

it('puts the result above a runbook, which is long', async () => {
  await showEnding(ON_CALL)
  await screen.findByRole('button', { name: 'Copy the runbook' })
  await screen.findByRole('button', { name: 'Copy my result' })
  const buttons = screen.getAllByRole('button', { name: /^Copy/ })
  expect(buttons.map(({ textContent }) => textContent)).toEqual(['Copy my result', 'Copy the runbook'])
})

it('announces no takeaways in a lesson without any', async () => {
  await showEnding(OWN)
  expect((await screen.findByRole('heading', { level: 3 })).textContent).toBe('End of the lesson')
  expect(document.querySelector('[data-lesson-ending] > ul')).toBeNull()
})

it('calls no question skipped in a presentation', async () => {
  const { app } = await showEnding(WHO_IS_NEXT)
  await screen.findAllByText(/Skipped/)
  act(() => app.panels.setState({ presenting: true }))
  expect(screen.queryByText(/Skipped/)).toBeNull()
})

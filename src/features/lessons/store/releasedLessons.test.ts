// @module-tag long
/** Links and progress of 1.11 and 1.12, for the lessons whose texts, stops or place in the course have changed since. */
import { openLink } from '#store/links/openLink.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { expect, it, vi } from 'vitest'
import { learnerProgressStore, parseLearning } from './learning/learning.ts'
import { continueLesson, loadBuiltInLesson } from './learning/lessonOpening.ts'
import { progressStateOf } from '#model/lesson/progress.ts'
import LINKS from './links-of-1.11.fixture.json'
import LINKS_OF_1_12 from './links-of-1.12.fixture.json'

const eventually = (check: () => void) => vi.waitFor(check, { timeout: 60_000 })

it.each([...LINKS, ...LINKS_OF_1_12])(
  'a link to part $part of $id opens that part at $atMs ms',
  async ({ id, part, atMs, link }) => {
    const { app, work } = nearApp()
    await openLink(app.opener, link, { restore: false })
    await eventually(() => {
      work()
      expect(app.panels.getState()).toMatchObject({ lesson: { id }, part: part - 1, isSeekingPart: false })
      expect(app.store.getState().cursor.at).toBe(atMs)
    })
  },
)

it.each([
  ['why-waiting', 7],
  ['rolling-upgrades', 10],
  ['lost-and-found', 7],
  ['demo', 11],
])('the progress in %s is kept, and continues at the part reached', async (id, partCount) => {
  const lesson = await loadBuiltInLesson(id)
  const stateAt = (reached: number) => progressStateOf(lesson.parts.length, { reached, done: false })
  expect([stateAt(partCount - 1), stateAt(partCount)]).toEqual(['started', 'seen'])
  const { app, work } = nearApp()
  const stored = { version: 1, lessons: { [id]: { reached: 3, done: false, answered: [0] } } }
  learnerProgressStore(app).setState(parseLearning(JSON.stringify(stored)))
  await continueLesson(app, lesson)
  await eventually(() => {
    work()
    expect(app.panels.getState()).toMatchObject({ lesson: { id }, part: 2, isSeekingPart: false })
  })
  expect(learnerProgressStore(app).getState().lessons).toMatchObject({
    [id]: { reached: 3, done: false, firstAnswers: { 0: { isUnknown: true } } },
  })
})

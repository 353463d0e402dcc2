import { expect, it, onTestFinished, vi } from 'vitest'
import { DEMO } from '#features/lessons/content/lessons/demo.ts'
import { readingMs } from '#features/lessons/facts/lessonMinutes.ts'
import { runCommand } from '#store/commands/commands.ts'
import { ImpatientUser } from './impatience.fixture.ts'
import { autoplayLesson } from './lessonAutoplay.ts'

async function afterPlay(isStill) {
  const user = new ImpatientUser(DEMO, isStill)
  await user.watch()
  runCommand(user.app, 'play')
  onTestFinished(autoplayLesson(user.app, DEMO))
  await user.watch()
  return user
}

async function wait(user, ms) {
  await vi.advanceTimersByTimeAsync(ms)
  await user.watch()
}

it.each([true, false])(
  'gives each part its time to read, and starts again, reduced motion %s',
  { tags: 'long' },
  async (isStill) => {
    const user = await afterPlay(isStill)
    for (const part of [...DEMO.parts.keys()].slice(1)) {
      await wait(user, readingMs(DEMO, part, 'en') - 1000)
      expect(user.progress.part).toBe(part)
      await wait(user, 1000)
    }
    expect(user.app.panels.getState().isAtEnding).toBe(true)
    await wait(user, readingMs(DEMO, 'ending', 'en'))
    expect(user.shownParts).toEqual([...DEMO.parts.keys(), 0])
    expect(user.app.panels.getState()).toMatchObject({ isAutoplaying: true, isAtEnding: false })
    expect(user.app.panels.getState().givenAnswers).toEqual({})
  },
)

it.each([
  ['Pause', (app) => runCommand(app, 'play')],
  ['a click on a box', (app) => app.intents.openBox({ id: 'master' })],
])('stays at its part after %s', async (_, interrupt) => {
  const user = await afterPlay(true)
  interrupt(user.app)
  await wait(user, 120_000)
  expect([user.progress.part, user.app.panels.getState().isAutoplaying]).toEqual([1, false])
})

const WITHOUT_ENDING = { ...DEMO, parts: DEMO.parts.slice(0, 2), takeaways: [], next: undefined }

it.each([
  ['after an action out of turn', DEMO],
  ['in the last part of a lesson without an ending', WITHOUT_ENDING],
])('plays the learner’s own run %s', async (_, lesson) => {
  const user = new ImpatientUser(lesson, true)
  await user.watch()
  await user.press()
  await user.watch()
  user.act({ do: 'crashMaster' }, false)
  await user.watch()
  runCommand(user.app, 'play')
  onTestFinished(autoplayLesson(user.app, lesson))
  expect(user.app.panels.getState()).toMatchObject({ part: 1, isAutoplaying: false })
  expect(user.app.store.getState().playing).toBe(true)
})

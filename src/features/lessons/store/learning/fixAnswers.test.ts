import { expect, it, vi } from 'vitest'
import { ON_CALL } from '#features/lessons/content/lessons/on-call.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { currentBranch } from '#store/session/session.ts'
import { chooseAnswer } from './lessonAnswer.ts'
import { playToNextPart } from './lessonNext.ts'
import { beginLesson } from './lessonOpening.ts'

const REFUSED_FIX = 3
const [ROLL_BACK, FORCE] = [1, 2]

it('runs a wrong fix without the right one, and does not play the right one twice', { tags: 'long' }, async () => {
  const { app, work } = nearApp()
  const until = (isDone: () => unknown) =>
    vi.waitFor(
      () => {
        work()
        expect(isDone()).toBeTruthy()
      },
      { timeout: 60_000 },
    )
  const watchAnswer = async (index: number): Promise<void> => {
    void chooseAnswer(app, index)
    await until(() => app.panels.getState().answer?.index === index && app.panels.getState().answer.stop)
    app.playback.pauseAt(app.panels.getState().answer.stop)
  }
  void beginLesson(app, ON_CALL, { part: REFUSED_FIX })
  await until(() => app.store.getState().cursor.at === 23_000 && !app.panels.getState().isSeekingPart)

  await watchAnswer(ROLL_BACK)
  const { actions } = currentBranch(app.store.getState()).document
  expect(actions.filter(({ atMs }) => atMs > 23_000)).toMatchObject([{ do: 'cancelDeployment' }])

  await watchAnswer(FORCE)
  void playToNextPart(app)
  await until(() => app.panels.getState().part === REFUSED_FIX + 1 && !app.panels.getState().isSeekingPart)
  expect(app.store.getState()).toMatchObject({ playing: false, cursor: { at: 35_000 } })
})

it('leaves out the later actions for an answer that has no actions or moment', async () => {
  const { app, work } = nearApp()
  const question = { text: 'Now?', answers: [{ text: 'Do nothing', skipsLaterActions: true }] }
  void beginLesson(app, { ...ON_CALL, id: undefined, parts: [{ moment: { atMs: 4000 }, question }] })
  await vi.waitFor(
    () => {
      work()
      expect(app.store.getState().cursor.at).toBe(4000)
    },
    { timeout: 60_000 },
  )
  await chooseAnswer(app, 0)
  app.intents.setPlaying(false)
  expect(currentBranch(app.store.getState()).document.actions).toMatchObject([{ atMs: 3000 }])
})

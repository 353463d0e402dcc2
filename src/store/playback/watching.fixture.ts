/** A user at the page, below the browser: the page's store, menus and playback on a fake clock. */
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { Questions } from '#worker/questions.ts'
import { onTestFinished, vi } from 'vitest'
import { openBuiltIn } from '../links/opening.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { currentBranch } from '../session/session.ts'

export const WORDS = makeWords('en', en)
const TICK_MS = 50
const MAX_WATCHED_MS = 300_000

export function answerInThisThread(question) {
  return new Promise((resolve) => {
    const questions = new Questions(
      () => 0,
      (message) => message.type === 'answer' && resolve(message),
    )
    questions.ask(1, question)
    questions.work(/* sliceMs */ 1)
  })
}

export async function watching(scenarioId = 'playground') {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const { app, work } = nearApp()
  vi.spyOn(app.workers, 'ask').mockImplementation(answerInThisThread)
  await openBuiltIn(app.opener, scenarioId)
  work()
  const stopPlayer = app.playback.start()
  onTestFinished(stopPlayer)
  /** For a test with many users: ends this one's timers. */
  const leave = (): void => {
    stopPlayer()
    app.client.stop()
  }
  /** Lets playback run until it pauses. Returns the real ms that this took. */
  const watch = async (): Promise<number> => {
    await vi.dynamicImportSettled()
    let ms = 0
    for (; app.store.getState().playing && ms < MAX_WATCHED_MS; ms += TICK_MS) {
      work()
      await vi.advanceTimersByTimeAsync(TICK_MS)
    }
    work()
    return ms
  }
  return {
    app,
    work,
    watch,
    leave,
    branch: () => currentBranch(app.store.getState()),
    at: () => app.store.getState().cursor.at,
  }
}

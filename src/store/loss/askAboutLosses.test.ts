import type { Loss } from '#model/loss.ts'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { App } from '../app.ts'
import { askAboutLosses, knownAnswers } from './askAboutLosses.ts'

const lossOf = (message: string): Loss => ({ atMs: 1, do: 'loseMessage', message, name: 'ACCEPT', to: 'master' })

/** The app has no session, so a question cannot change one. */
function setUp() {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const worker = { postMessage: vi.fn<() => void>(), terminate: vi.fn<() => void>(), onmessage: (_event: object) => {} }
  const makeWorker = vi.fn<() => object>(() => worker)
  const app = { makeWorker } as unknown as App
  const document = { version: 1, agents: [], frameworks: [] } as const
  const about = (id: string) => ({ document, launch: null, losses: [lossOf(id)] })
  const ask = (id: string, { signal } = new AbortController()) => askAboutLosses(app, about(id), signal, () => {})
  const reply = (delayMs: number) =>
    worker.onmessage({ data: { type: 'answer', ok: true, answer: { answers: [{ delayMs }] } } })
  return { worker, makeWorker, about, ask, reply }
}

it('ends the worker of a cancelled question, and drops its answer', async () => {
  const { worker, about, ask, reply } = setUp()
  const controller = new AbortController()
  const asked = ask('a#1', controller)
  controller.abort()
  reply(5)
  expect(await asked).toBeNull()
  expect(worker.terminate).toHaveBeenCalledOnce()
  expect(knownAnswers(about('a#1'))).toEqual([undefined])
})

it('asks once about each message, in one worker, which ends when it is idle', async () => {
  const { worker, makeWorker, about, ask, reply } = setUp()
  for (const [delayMs, id] of ['a#1', 'a#2', 'a#1'].entries()) {
    const asked = ask(id)
    reply(delayMs)
    await asked
  }
  expect(['a#1', 'a#2', 'a#3'].flatMap((id) => knownAnswers(about(id)))).toEqual([
    { delayMs: 0 },
    { delayMs: 1 },
    undefined,
  ])
  expect([makeWorker.mock.calls.length, worker.postMessage.mock.calls.length]).toEqual([1, 2])
  vi.advanceTimersByTime(60_000)
  expect(worker.terminate).toHaveBeenCalledOnce()
})

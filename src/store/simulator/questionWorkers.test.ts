import { afterEach, describe, expect, it, vi } from 'vitest'
import { workerCountFor } from '#features/sweep/store/sweeping.ts'
import type { ToWorker } from '#model/protocol.ts'
import type { Question } from '#model/questions.ts'
import { asWorker, FakeWorker, type Behaviour } from './sweeping.fixture.ts'
import { QuestionWorkers } from './questionWorkers.ts'

const text = JSON.stringify({ version: 1, agents: [{ id: 'a', resources: 'cpus:1;mem:512' }], frameworks: [] })
const OFFER: Question<'offer'> = { kind: 'offer', text, offer: 'O0', at: 1 }
const OTHER_OFFER = { ...OFFER, offer: 'O1' }

/** `behaviours[n]` configures the n-th worker. */
function setUp(...behaviours: Behaviour[]) {
  vi.useFakeTimers()
  const made: FakeWorker[] = []
  const workers = new QuestionWorkers(() => {
    made.push(new FakeWorker(behaviours[made.length]))
    return asWorker(made.at(-1))
  })
  const ask = (question: Question, { signal } = new AbortController()) => workers.ask(question, { signal })
  const answer = async (question: Question, waitMs = 10) =>
    (await Promise.all([ask(question), vi.advanceTimersByTimeAsync(waitMs)]))[0]
  return { ask, answer, made, ended: () => made.map(({ ended }) => ended) }
}

afterEach(() => vi.useRealTimers())

describe('asking a worker', () => {
  it('uses one worker for questions in a row, and ends it when it is idle', async () => {
    const { answer, ended } = setUp()
    expect([await answer(OFFER), await answer(OTHER_OFFER)]).toMatchObject([{ ok: true }, { ok: true }])
    expect(ended()).toEqual([false])
    await vi.advanceTimersByTimeAsync(60_000)
    expect(ended()).toEqual([true])
  })

  it.each([
    ['its script', (worker) => worker.onerror({})],
    ['its code for questions', (worker) => worker.onmessage({ data: { type: 'loadFailed' } })],
  ])('does not blame the simulator if %s cannot be loaded, and uses a new worker next time', async (_what, fail) => {
    const { ask, answer, made, ended } = setUp({ mute: true })
    const reply = ask(OFFER)
    fail(made[0])
    expect(await reply).toEqual({ ok: false, answer: 'a file of the page could not be loaded; reload the page' })
    expect(await answer(OFFER)).toMatchObject({ ok: true })
    expect(ended()).toEqual([true, false])
  })

  it('replies with the reason if no worker can be created', async () => {
    const workers = new QuestionWorkers(() => {
      throw new Error('workers are blocked')
    })
    expect(await workers.ask(OFFER, new AbortController())).toEqual({ ok: false, answer: 'workers are blocked' })
  })

  it('does not let one question wait for another', async () => {
    const { ask, answer } = setUp({ mute: true })
    void ask(OFFER)
    expect(await answer(OTHER_OFFER)).toMatchObject({ ok: true })
  })

  it('remembers an answer, but no failure', async () => {
    const { answer, made } = setUp()
    const first = await answer(OFFER)
    const posted = vi.spyOn(made[0], 'postMessage')
    expect(await answer({ ...OFFER })).toBe(first)
    await answer({ kind: 'decisions', text: '' })
    await answer({ kind: 'decisions', text: '' })
    expect(posted).toHaveBeenCalledTimes(2)
  })

  it('cancels an aborted question, and does not take its late answer for that of the next', async () => {
    const { ask, answer, made } = setUp()
    const controller = new AbortController()
    const aborted = ask(OFFER, controller)
    const posted = vi.spyOn(made[0], 'postMessage')
    controller.abort()
    expect(await aborted).toMatchObject({ ok: false })
    expect(posted).toHaveBeenCalledWith({ type: 'cancel', n: 1 })
    expect(await answer({ kind: 'decisions', text: '' })).toMatchObject({ ok: false, n: 2 })
    expect(await ask(OFFER, controller)).toMatchObject({ ok: false })
    expect(made).toHaveLength(1)
  })

  it('replaces a worker that crashes or hangs, and retries its question', async () => {
    for (const behaviour of [{ dies: () => true }, { mute: true }]) {
      const { answer, ended } = setUp(behaviour)
      expect(await answer(OFFER, 'mute' in behaviour ? 40_000 : 10)).toMatchObject({ ok: true })
      expect(ended()).toEqual([true, false])
    }
  })

  it('gives up a question that crashes two workers, and answers the next', async () => {
    const dies = (message: ToWorker) => message.type === 'ask' && message.question.kind === 'decisions'
    const { answer } = setUp({ dies }, { dies }, { dies })
    const replies = [await answer({ kind: 'decisions', text: '' }), await answer(OFFER)]
    expect(replies).toMatchObject([{ ok: false }, { ok: true }])
  })

  it('does not use a worker that has failed while it was idle', async () => {
    const { answer, made, ended } = setUp()
    await answer(OFFER)
    made[0]?.onerror?.()
    await answer(OTHER_OFFER)
    expect(ended()).toEqual([true, false])
  })
})

it('gives a sweep one worker less than the machine has cores, and at most eight', () => {
  expect([undefined, 1, 2, 4, 64].map(workerCountFor)).toEqual([1, 1, 1, 3, 8])
})

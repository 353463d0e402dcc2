import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { FromWorker, ToWorker } from '#model/protocol.ts'
import { SimClient, type SimHandlers } from './simClient.ts'

/**
 * A `SimClient` whose watchdog ticks are driven by the test, and a worker that answers while `clock.answers` is true.
 */
function watching() {
  const clock = { now: 0, answers: true }
  const restarts: number[] = []
  const stuck: unknown[] = []
  const handlers = new Proxy({} as SimHandlers, {
    get: (_, name) => {
      if (name === 'onRestart') return () => restarts.push(clock.now)
      return name === 'onStuck' ? (...place: unknown[]) => stuck.push(place) : () => undefined
    },
  })
  const posted: string[] = []
  const makeWorker = (): Worker => {
    const worker = {
      onmessage: null as ((event: { data: FromWorker }) => void) | null,
      terminate: () => undefined,
      postMessage: (message: ToWorker) => {
        posted.push(message.type)
        if (clock.answers && message.type === 'ping') worker.onmessage?.({ data: { type: 'pong', n: message.n } })
      },
    }
    return worker as unknown as Worker
  }
  const client = new SimClient(makeWorker, handlers, () => clock.now)
  client.start()
  /** Lets the watchdog tick `times` times, with `everyMs` on the clock between two ticks. */
  const look = (times: number, everyMs = 1000): void => {
    for (let n = 0; n < times; n += 1) {
      clock.now += everyMs
      vi.advanceTimersByTime(1000)
    }
  }
  return { client, clock, restarts, stuck, posted, look }
}

describe('the worker watchdog', () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  it('does not restart a worker that answers', () => {
    const { look, restarts } = watching()
    look(120)
    expect(restarts).toEqual([])
  })

  it('restarts a worker that was silent for ten seconds while the page was awake', () => {
    const { look, clock, restarts } = watching()
    look(5)
    clock.answers = false
    look(10)
    expect(restarts).toEqual([])
    look(3)
    expect(restarts).toHaveLength(1)
  })

  it('does not count the time while the page was suspended as worker silence', () => {
    const { look, clock, restarts } = watching()
    look(5)
    clock.answers = false
    look(1)
    // The laptop sleeps for an hour; then the browser throttles the background tab to one tick a minute.
    look(1, 3_600_000)
    look(30, 60_000)
    expect(restarts).toEqual([])
    clock.answers = true
    look(5)
    expect(restarts).toEqual([])
  })

  it('does not restart the worker on a busy machine whose own watchdog ticks are late', () => {
    const { look, clock, restarts } = watching()
    look(5)
    clock.answers = false
    look(20, 2500)
    expect(restarts).toEqual([])
  })

  it('waits 30 seconds for the first message, also after a restart', () => {
    const { look, clock, restarts } = watching()
    clock.answers = false
    look(25)
    expect(restarts).toEqual([])
    for (let n = 0; n < 10 && restarts.length === 0; n += 1) look(1)
    expect(restarts).toHaveLength(1)
    clock.answers = true
    look(60)
    expect(restarts).toHaveLength(1)
  })

  it('stops a run that hangs again after two restarts at the same record, until the run is edited', () => {
    const { client, look, clock, restarts, stuck, posted } = watching()
    client.open('b0', 1, '{}', null)
    client.setGoal('b0', 1000, 10)
    clock.answers = false
    for (let n = 0; n < 200 && stuck.length === 0; n += 1) look(1)
    expect(restarts).toHaveLength(2)
    expect(stuck).toEqual([['b0', 0]])
    clock.answers = true
    posted.length = 0
    client.setGoal('b0', 2000, 10)
    expect(posted).toEqual([])
    client.open('b0', 2, '{}', null)
    client.setGoal('b0', 2000, 10)
    expect(posted).toEqual(['open', 'goal'])
  })
})

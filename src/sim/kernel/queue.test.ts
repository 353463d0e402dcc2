import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { dropFirst, findEntries, makeQueue, moveEntry, peekEntry, putEntry } from './queue.ts'
import type { QueueEntry } from './world.ts'

function queueOf(...times: readonly number[]) {
  const queue = makeQueue()
  times.forEach((at, seq) => putEntry(queue, { kind: 'job', at, seq } as QueueEntry))
  return queue
}

const numbered =
  (seq: number) =>
  (entry: QueueEntry): entry is QueueEntry =>
    entry.seq === seq

/** Takes all entries and returns the time and number of each. */
function drained(queue: ReturnType<typeof makeQueue>): readonly (readonly [at: number, seq: number])[] {
  const taken: [number, number][] = []
  for (let entry = peekEntry(queue); entry; entry = peekEntry(queue)) {
    taken.push([entry.at, entry.seq])
    dropFirst(queue)
  }
  return taken
}

describe('the event queue', () => {
  it('returns entries by time, and entries of the same time in the order of queueing', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(8), { maxLength: 40 }), (times) => {
        const expected = times.map((at, seq) => [at, seq] as const).sort((a, b) => a[0] - b[0] || a[1] - b[1])
        expect(drained(queueOf(...times))).toEqual(expected)
      }),
    )
  })

  it('does not find an entry that was taken, while later entries wait', () => {
    const queue = queueOf(5, 5, 9)
    expect(findEntries(queue, numbered(0))).toHaveLength(1)
    peekEntry(queue)
    dropFirst(queue)
    expect(findEntries(queue, numbered(0))).toEqual([])
    expect(findEntries(queue, numbered(2))).toHaveLength(1)
  })

  it('places a moved entry among those of its new time by the order of queueing', () => {
    const queue = queueOf(10, 5, 10, 10)
    expect(moveEntry(queue, numbered(1), 10)).toBe(true)
    expect(drained(queue)).toEqual([
      [10, 0],
      [10, 1],
      [10, 2],
      [10, 3],
    ])
    expect(moveEntry(queue, numbered(1), 12)).toBe(false)
  })
})

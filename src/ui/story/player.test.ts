import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { reduceStory, readingTimeMs, OPENING, type StoryEvent, type StoryState } from './player.ts'

const COUNT = 12
const run = (events: readonly StoryEvent[], from: StoryState = OPENING): StoryState =>
  events.reduce((state, event) => reduceStory(state, event, COUNT), from)
const presses = (n: number): readonly StoryEvent[] => Array.from({ length: n }, () => ({ do: 'next' }))

describe('Next', () => {
  it('sends the next message, even while one is in flight', () => {
    expect(run(presses(1))).toMatchObject({ phase: 'told', n: 1, isMoving: true })
    expect(run(presses(2))).toMatchObject({ phase: 'told', n: 2, isMoving: true })
  })

  it('reaches the whole run and stays there, however often it is pressed', () => {
    const end = run(presses(COUNT + 2))
    expect(end).toMatchObject({ phase: 'end', isMoving: false })
    expect(run(presses(5), end)).toEqual(end)
  })
})

describe('Back', () => {
  it('shows each message as delivered, back to the opening', () => {
    const back: StoryEvent = { do: 'back' }
    const end = run([{ do: 'whole' }])
    expect(run([back], end)).toMatchObject({ phase: 'told', n: COUNT, isMoving: false })
    expect(
      run(
        Array.from({ length: COUNT + 1 }, () => back),
        end,
      ),
    ).toEqual(OPENING)
  })
})

it('the state stays valid for every sequence of events', async () => {
  const events = fc.oneof(
    fc.constantFrom<StoryEvent>(
      ...(['next', 'back', 'arrive', 'play', 'pause', 'more', 'whole', 'leave'] as const).map((name) => ({ do: name })),
    ),
    fc.integer({ min: -3, max: 40 }).map((n): StoryEvent => ({ do: 'go', n })),
  )
  await fc.assert(
    fc.property(fc.array(events, { maxLength: 60 }), (pressed) => {
      const { phase, n, isPlaying } = run(pressed)
      if (phase === 'opening') expect(n).toBe(0)
      else expect(n >= 1 && n <= COUNT).toBe(true)
      if (phase !== 'told') expect(isPlaying).toBe(false)
    }),
  )
})

it('a sentence is shown for 1.2 s plus 0.3 s for each word', () => {
  expect(readingTimeMs('It fits: the scheduler says yes.')).toBe(1200 + 6 * 300)
  expect(readingTimeMs('任务 my-app 在跑')).toBe(1200 + 300 * 3)
})

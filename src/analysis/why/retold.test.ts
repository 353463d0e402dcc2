// @module-tag long
import { describe, expect, it } from 'vitest'
import { explain } from '#facts/why/explain.ts'
import { explainWithShortForecast, momentOf, runningWith } from './incidents.fixture.ts'
import { AWAY } from './retold/away.fixture.ts'
import { LIFE } from './retold/life.fixture.ts'
import { MIXED } from './retold/mixed.fixture.ts'
import { OFFERS } from './retold/offers.fixture.ts'
import { ROOM } from './retold/capacity.fixture.ts'
import { RARE_FACTS } from './retold/rareFacts.fixture.ts'
import { SHAPES } from './retold/shapes.fixture.ts'

describe.each([...ROOM, ...OFFERS, ...LIFE, ...AWAY, ...SHAPES, ...MIXED, ...RARE_FACTS])(
  '$title',
  ({ document: said, subject, at, why, facts, does }) => {
    const atMs = at * 1000
    const document = { ...said, untilMs: atMs + 1000 }
    const moment = momentOf(document, atMs)
    const result = explain(moment, subject)

    it(why === null ? 'waits for nothing' : `waits because of ${why}`, () => {
      expect(result).toMatchObject({ waiting: why !== null, why, facts })
    })

    it.runIf(does !== undefined)(`runs more instances with the change ${does}`, () => {
      const [first] = explainWithShortForecast(document, moment, subject).fixes
      expect(first?.does).toBe(does)
      expect(runningWith(document, subject, atMs, first)).toBeGreaterThan(result.instances.running)
    })
  },
)

it('gives a slowly starting program the time that its health check does not allow', () => {
  const slow = SHAPES.find(({ title }) => title.startsWith('it starts slowly'))
  if (!slow) throw new Error('there is no such row')
  const moment = momentOf({ ...slow.document, untilMs: 51_000 }, 50_000)
  const [first] = explainWithShortForecast(slow.document, moment, slow.subject).fixes
  expect(first).toMatchObject({ does: 'longerGrace', launchesAtMs: expect.any(Number) as number })
})

// @module-tag long
/** `SEEDS=300` runs more seeds, and `FIRST_SEED` others. */
import { expect, it } from 'vitest'
import { holdsInReplay, statementsOf } from './replayedAdvice.fixture.ts'

const FIRST = Number(process.env['FIRST_SEED'] ?? 1)
const SEEDS = Array.from({ length: Number(process.env['SEEDS'] ?? 24) }, (_, k) => FIRST + k)
/** 62: a queue refills a gap. 88: a later kill cuts a failing attempt short. 90: an update brings the failure. */
const RARE_SEEDS = [62, 88, 90]

it.each([...SEEDS, ...RARE_SEEDS])('the forecast and the first fix hold in a replay: seed %i', (seed) => {
  const wrong = statementsOf(seed).filter((statement) => !holdsInReplay(statement))
  expect(wrong.map(({ text }) => text)).toEqual([])
})

it('the replay rejects a time that is late or early, and another count', () => {
  const counted = [1, 2, 3, 4].flatMap(statementsOf).filter(({ text }) => /(?:running|healthy) at/.test(text))
  expect(counted.length).toBeGreaterThan(2)
  for (const statement of counted) {
    const shifted = (pattern: RegExp, by: number) => statement.text.replace(pattern, (n) => String(Number(n) + by))
    const texts = [
      shifted(/(?<=(?:running|healthy) at )[\d.]+/, 2),
      shifted(/(?<=(?:running|healthy) at )[\d.]+/, -2),
      shifted(/\d+(?= of)/, 1),
    ]
    expect(texts.filter((text) => holdsInReplay({ ...statement, text }))).toEqual([])
  }
})

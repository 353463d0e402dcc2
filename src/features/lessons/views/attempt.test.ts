import { withAction } from '#model/scenario/edit.ts'
import { expect, it } from 'vitest'
import { CHALLENGES } from '../content/gallery/lessons.ts'
import { firstMissMs, isSameOutcome, lastAttempt } from './attempt.ts'

it.each(CHALLENGES)('finds the last attempt at $id', ({ scenario }) => {
  expect(lastAttempt(scenario, { ...scenario, untilMs: 900_000 })).toBeNull()
  const first = withAction(scenario, { atMs: 500_000, do: 'crashMaster' })
  const second = lastAttempt(scenario, withAction(first, { atMs: 501_000, do: 'restartMaster' }))
  expect(second).toMatchObject({ action: { do: 'restartMaster' }, hasEdits: false })
  expect(lastAttempt(first, second.before)).toBeNull()
  expect(lastAttempt(scenario, { ...first, seed: 4321 })).toMatchObject({ hasEdits: true, before: scenario })
})

const GOAL = { conditions: [{ kind: 'noKills' }] }
const verdict = (finding) => ({ solved: false, items: [{ met: false, finding }] })

it.each([
  [{ is: 'count', count: 3 }, { is: 'count', count: 3 }, true, 0],
  [{ is: 'count', count: 2 }, { is: 'count', count: 3 }, false, 0],
  [{ is: 'killed', atMs: 9000 }, { is: 'killed', atMs: 9020 }, true, 9020],
  [{ is: 'late', atMs: 120_000 }, { is: 'late', atMs: 70_000 }, false, 0],
])('compares %j with %j', (before, after, isSame, missMs) => {
  expect(isSameOutcome(GOAL, verdict(before), verdict(after))).toBe(isSame)
  expect(firstMissMs(GOAL, verdict(after))).toBe(missMs)
})

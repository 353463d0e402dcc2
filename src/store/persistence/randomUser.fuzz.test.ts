import { expect, it } from 'vitest'
import { firstLoss } from './randomUser.fixture.ts'

it('random users lose no confirmed item in 100,000 actions', { timeout: 3_600_000 }, async () => {
  expect(await firstLoss(100_000, 10_000)).toBeNull()
})

// @module-tag long
import { expect, it } from 'vitest'
import { firstLoss } from './randomUser.fixture.ts'

it('a random user loses no confirmed item', async () => {
  expect(await firstLoss(3000, 1)).toBeNull()
})

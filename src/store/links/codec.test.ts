import { expect, test } from 'vitest'
import { loadCodec } from './codec.ts'

test('the codec of links is imported once, so that a later caller does not wait for another task', async () => {
  const first = loadCodec()
  expect(loadCodec()).toBe(first)
  const { locateInBranch: momentIn } = await first
  expect(momentIn).toBeTypeOf('function')
  expect(loadCodec()).toBe(first)
})

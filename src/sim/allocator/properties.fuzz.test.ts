import * as fc from 'fast-check'
import { describe, it } from 'vitest'
import { compare } from './compare.fixture.ts'
import { act, makePair } from './pair.fixture.ts'

const number = fc.nat({ max: 5039 })
const choices = fc.array(fc.tuple(number, number, number, number), { minLength: 40, maxLength: 150 })

describe('the allocator, compared with the slow reference allocator', () => {
  it('makes the same grants and refusals through long sequences of commands', { timeout: 600_000 }, async () => {
    await fc.assert(
      fc.property(choices, fc.nat({ max: 1000 }), fc.boolean(), (operations, seed, excludesGpus) => {
        const pair = makePair(seed, excludesGpus ? ['gpus'] : [])
        for (const operation of operations) {
          act(pair, operation)
          compare(pair)
        }
      }),
      { numRuns: process.env['SOAK'] ? 1000 : 250 },
    )
  })
})

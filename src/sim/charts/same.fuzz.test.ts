import * as fc from 'fast-check'
import { describe, it } from 'vitest'
import { randomEvents, randomMachines } from './random.fixture.ts'
import { expectSameRun } from './same.fixture.ts'

describe('many random small machines', () => {
  it('have the same value, context, effects and `taken` in both steppers', { timeout: 600_000 }, async () => {
    await fc.assert(
      fc.property(
        randomMachines,
        fc.nat(5),
        fc.array(randomEvents, { maxLength: 40 }),
        ({ machine }, input, events) => {
          expectSameRun(machine, events, input)
        },
      ),
      { numRuns: process.env['SOAK'] ? 3000 : 500 },
    )
  })
})

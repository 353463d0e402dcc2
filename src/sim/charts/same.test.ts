import * as fc from 'fast-check'
import { describe, it } from 'vitest'
import { randomEvents, randomMachines } from './random.fixture.ts'
import { agentEvents, agentMachine, streamEvents, streamMachine } from './rich.fixture.ts'
import { expectSameRun, expectSameSteps } from './same.fixture.ts'

describe('random small machines', () => {
  it('have the same value, context, effects and `taken` in both steppers', { tags: 'long' }, async () => {
    await fc.assert(
      fc.property(
        randomMachines,
        fc.nat(5),
        fc.array(randomEvents, { maxLength: 15 }),
        ({ machine }, input, events) => {
          expectSameRun(machine, events, input)
        },
      ),
      { numRuns: 50 },
    )
  })
})

describe('handwritten machines have equal steps in both steppers', () => {
  it('for an agent that registers, runs tasks, drains and ends', async () => {
    await expectSameSteps(agentMachine, agentEvents, { input: { firstBackoffMs: 100 } })
  })
  it('for a stream of updates with retries and a completion', { tags: 'long' }, async () => {
    await expectSameSteps(streamMachine, streamEvents)
  })
})

// @module-tag long
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { cloneData } from '#base/platform.ts'
import { addResources, formatResources } from '#model/resources.ts'
import { compare } from './compare.fixture.ts'
import { type Choice, OPERATIONS, act, doUpdateAgent, makePair, pick } from './pair.fixture.ts'
import { REASONS } from './plan.ts'
import { queueBatch } from './queue.ts'
import { runAllocation } from './run.ts'
import { roleOrder } from './views.fixture.ts'
import { agentUsage } from './views.ts'

const number = fc.nat({ max: 5039 })
const choices = fc.array(fc.tuple(number, number, number, number), { minLength: 20, maxLength: 60 })
const seeds = fc.nat({ max: 1000 })

describe('the allocator, compared with the slow reference allocator', () => {
  it('makes the same grants and refusals after any sequence of commands', async () => {
    await fc.assert(
      fc.property(choices, seeds, fc.boolean(), (operations, seed, excludesGpus) => {
        const pair = makePair(seed, excludesGpus ? ['gpus'] : [])
        for (const operation of operations) {
          act(pair, operation)
          compare(pair)
        }
      }),
      { numRuns: 100 },
    )
  })

  it('applies the weight of a parent role that is set after a run without agents', () => {
    const operations: Choice[] = [
      [2, 0, 2472, 0], // Framework f1 subscribes to a/b/c and q/x.
      [2314, 0, 0, 0], // A run without agents.
      [5030, 0, 3811, 2349], // Role a gets the weight 2.
      [0, 0, 0, 172], // Agent a1, where role q uses 4 cpus.
      [0, 61, 229, 0], // Agent a2, where f2 uses 2 cpus.
      [464, 1, 2, 609], // Framework f2 subscribes to a.
      [3282, 0, 0, 0], // A run gives the only GPU to role a. Every run is compared with the reference.
    ]
    const pair = makePair(323, [])
    // No `compare` between the operations: it sorts the roles, and sorting caches their weights.
    for (const operation of operations) act(pair, operation)
    compare(pair)
    expect(roleOrder(pair.fast).find(({ name }) => name === 'a')?.share).toBe(0.5)
  })
})

describe('the random operations', () => {
  it('reach both stages and every refusal reason', async () => {
    const met = new Set<string>()
    for (const operations of await fc.sample(choices, { numRuns: 250, seed: 7 })) {
      const pair = makePair(1, [])
      for (const operation of operations) act(pair, operation)
      queueBatch(pair.fast)
      const plan = runAllocation(pair.fast, pair.rng.fast)
      for (const { stage } of plan?.grants ?? []) met.add(`Granted in stage ${stage}`)
      for (const { reason } of plan?.refusals ?? []) met.add(reason)
    }
    expect([...met].sort()).toEqual([...REASONS, 'Granted in stage 1', 'Granted in stage 2'].sort())
  })
})

describe('the allocator', () => {
  it('gives the same plans for the same commands and seed, also from a copy of its state', async () => {
    await fc.assert(
      fc.property(choices, seeds, fc.nat({ max: 20 }), (operations, seed, cut) => {
        const pair = makePair(seed, [])
        for (const operation of operations.slice(0, cut)) act(pair, operation)
        const copy = cloneData(pair.fast)
        const rng = { ...pair.rng.fast }
        queueBatch(copy)
        queueBatch(pair.fast)
        expect(runAllocation(copy, rng)).toEqual(runAllocation(pair.fast, pair.rng.fast))
        expect(copy).toEqual(pair.fast)
      }),
      { numRuns: 60 },
    )
  })

  it('offers no resource twice: held and free resources add up to the total, unless the total was reduced', async () => {
    await fc.assert(
      fc.property(choices, seeds, (operations, seed) => {
        const pair = makePair(seed, [])
        for (const operation of operations) {
          if (pick(OPERATIONS, operation[0]) !== doUpdateAgent) act(pair, operation)
        }
        for (const { id, total } of pair.slow.agents) {
          const { free, held } = agentUsage(pair.fast, id)
          const parts = held.reduce((sum, each) => addResources(sum, each.resources), free)
          expect(formatResources(parts)).toBe(formatResources(total))
        }
      }),
      { numRuns: 60 },
    )
  })
})

import { describe, expect, it } from 'vitest'
import { atOnce, type Steps } from '#base/steps.ts'
import { aligning } from './alignment.ts'
import { ran } from './compare.fixture.ts'
import { shownDifferencesInSteps } from './differences.ts'
import { commonRowsInSteps } from './rows.ts'
import { layingOut, SharedModel } from './sharedAxis.ts'
import { DEFAULT_VIEW } from '../view.ts'

/** Two runs with some ten thousand records; the second loses an agent in its middle. */
function two() {
  const document = {
    version: 1,
    seed: 5,
    agents: [{ id: 'node', count: 10, resources: 'cpus:8;mem:8192' }],
    frameworks: ['a', 'b'].map((id) => ({ id, kind: 'batch', refuseMs: 300 })),
    actions: [] as object[],
    untilMs: 60_000,
  }
  return [ran(document), ran({ ...document, actions: [{ atMs: 20_000, do: 'crashAgent', agent: 'node-3' }] })] as const
}

function stepsOf<T>(work: Steps<T>): readonly [count: number, value: T] {
  for (let count = 0; ; count += 1) {
    const { done, value } = work.next()
    if (done === true) return [count, value]
  }
}

describe('the comparison of long runs', () => {
  it('is split into short steps everywhere, with the same result', () => {
    const [one, other] = two()
    const records = one.trace.count + other.trace.count
    expect(records).toBeGreaterThan(10_000)
    const [aligns, alignment] = stepsOf(aligning(one.trace, other.trace, { untilMs: Infinity }))
    const view = { ...DEFAULT_VIEW, depth: 3 as const }
    const models = [one, other].map(({ trace, scenario }) => new SharedModel(trace, scenario, view))
    const [left, right] = models as [SharedModel, SharedModel]
    const [rowSteps, rows] = stepsOf(commonRowsInSteps(alignment, left, right, []))
    const [layings, put] = stepsOf(layingOut(left, right, rows))
    expect(left.axis.length).toBe(0)
    put()
    expect(left.axis.length).toBe(left.marks.length)
    const [findings, differences] = stepsOf(shownDifferencesInSteps(alignment, left, right))
    expect(differences).toEqual(atOnce(shownDifferencesInSteps(alignment, left, right)))
    // Each step processes at most a few thousand records.
    expect(aligns).toBeGreaterThan(records / 4000)
    expect(rowSteps + layings).toBeGreaterThan(rows.rows.length / 2500)
    expect(findings).toBeGreaterThanOrEqual(2)
  })

  it('keeps new marks at the end and in order while the layout is recomputed', () => {
    const [one, other] = two()
    const left = new SharedModel(one.trace, one.scenario, DEFAULT_VIEW, 4000)
    const right = new SharedModel(other.trace, other.scenario, DEFAULT_VIEW, 4000)
    const alignment = atOnce(aligning(one.trace, other.trace, { untilMs: Infinity }))
    atOnce(layingOut(left, right, atOnce(commonRowsInSteps(alignment, left, right, []))))()
    const { length } = left.axis
    left.marks.grow()
    expect(left.marks.length).toBeGreaterThan(length)
    expect(left.axis.y(left.marks.length - 1)).toBe(left.axis.endY)
    const last = one.trace.count - 1
    expect(left.axis.markAtCursor({ ordinal: last, at: one.trace.at[last] as number })).toBe(length - 1)
  })
})

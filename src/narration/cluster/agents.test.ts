// @module-tag long
import { parseScenario } from '#model/scenario/parse.ts'
import { fuzzRun } from '#verification/fuzz/fuzz.ts'
import { range } from 'd3'
import { expect, it } from 'vitest'
import { agentViews } from './agents.ts'

// A step forward reuses the views that still hold. A step back computes all of them.
it('gives the same agents at every record, whether the run is played forward or backward', () => {
  const statuses = new Set()
  for (const seed of range(1, 13)) {
    const { trace, document } = fuzzRun(seed)
    const scenario = parseScenario(document).value
    const viewsAt = (ordinal) => agentViews({ trace, scenario, ordinal, at: trace.at[ordinal] })
    const forward = range(trace.count).map(viewsAt)
    const wrong = forward.findLastIndex((views, ordinal) => JSON.stringify(views) !== JSON.stringify(viewsAt(ordinal)))
    expect(wrong, `seed ${seed}`).toBe(-1)
    for (const { status } of forward.flat()) statuses.add(status)
  }
  expect([...statuses]).toEqual(expect.arrayContaining(['joining', 'active', 'down']))
})

/** A run with its decoded records, and a check of the Overview's status rows against them. */
import { overviewIn, scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { recordAt } from '#model/trace/decode.ts'
import { simulate } from '#sim/simulate.ts'
import { expect } from 'vitest'

export function recordedRun(document) {
  const scenario = scenarioOf(document)
  const { trace } = simulate(scenario)
  const records = Array.from({ length: trace.count }, (_, i) => recordAt(trace, i))
  return { scenario, trace, records }
}

/** A row of the Overview with an arrow from the master stands at the time at which the master forwarded an update. */
export function expectTimelyUpdates({ trace, scenario, records }): void {
  const overview = overviewIn('en', trace, scenario)
  const end = trace.count - 1
  for (const row of overview.chaptersAt(end).flatMap(({ id }) => overview.bodyAt(id, end).rows)) {
    if (!/^(?:status|healthyUpdate)$/.test(row.events?.kind) || !row.hops.some(({ from }) => from === 'master'))
      continue
    const forwarded = row.records.findLast((i) => i <= row.completeOrdinal && records[i].step === 11)
    expect(records[row.completeOrdinal].at - records[forwarded].at, row.label).toBeLessThanOrEqual(1000)
  }
}

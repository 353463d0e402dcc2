// @module-tag long
/** `SEEDS=500` runs more seeds, and `FIRST_SEED` others. */
import { range, sum } from 'd3'
import { describe, expect, it } from 'vitest'
import { WORDS } from '#derive/diagram/diagram.fixture.ts'
import { overviewOf } from '#derive/overview/overview.ts'
import { summaryLines } from '#derive/overview/summary.ts'
import { resultAt } from '#derive/result/result.ts'
import { historyOf } from '#derive/history/history.ts'
import { serviceOutagesOf } from '#derive/history/service.ts'
import { checkedService, runWithChecks } from './service.fixture.ts'
import { variedRun } from './variedRuns.fixture.ts'

const FIRST = Number(process.env['FIRST_SEED'] ?? 1)
const SEEDS = range(FIRST, FIRST + Number(process.env['SEEDS'] ?? 24))

/** The outages that the result at their end, or the summary of the run, does not tell. */
function untoldOutages({ trace, scenario }): readonly string[] {
  const ordinal = trace.count - 1
  const summary = summaryLines(overviewOf(trace, scenario, WORDS), ordinal, WORDS.gap).join('\n')
  return historyOf({ trace, scenario }).workloads.flatMap((workload) =>
    serviceOutagesOf(workload, { ordinal, at: trace.at[ordinal] }).flatMap(({ fromMs, toMs, open }) => {
      const at = open ? toMs : toMs - 1
      const { affected, others, period } = resultAt({ trace, scenario, ordinal: trace.ordinalAt(at), at }, WORDS)
      const told = [affected, ...others.map((line) => line.affected)].find((app) => app?.id === workload.id)
      // A chapter with several outages of an app gives the time of the first.
      const sentences = [...summary.matchAll(new RegExp(`${workload.id} (?:was|went) down.*`, 'g'))]
      const isInSummary = sentences.some(([text]) => {
        const toldMs = 1000 * Number(/(?:from|at) ([\d,.]+)\ss/.exec(text)?.[1].replaceAll(',', ''))
        return text.includes('times') ? toldMs <= fromMs + 50 : Math.abs(toldMs - fromMs) <= 50
      })
      const downMs = sum(serviceOutagesOf(workload, { ordinal: trace.ordinalAt(at), at }), (outage) =>
        Math.max(0, outage.toMs - Math.max(period.fromMs, outage.fromMs)),
      )
      const lacking = [told?.downMs !== downMs && 'result', !isInSummary && 'summary'].filter(Boolean)
      return lacking.map((place) => `the ${place} lacks the outage of ${workload.id} from ${fromMs} to ${toMs} ms`)
    }),
  )
}

describe.each([
  ['checks and faults', runWithChecks],
  ['every kind of workload and action', (seed) => variedRun(seed).scenario],
])('a run with %s', (_, scenarioOfSeed) => {
  it.each(SEEDS)('has the service of the simulator, and tells every outage: seed %i', (seed) => {
    const run = checkedService(scenarioOfSeed(seed))
    expect(run.problems).toEqual([])
    expect(untoldOutages(run)).toEqual([])
  })
})

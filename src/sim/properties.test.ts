// @module-tag long
/** Properties of whole runs of the cluster: here for the built-in scenarios, in `verification/fuzz` for random ones. */
import { SCENARIOS } from '#content/scenarios/index.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { jsonLine } from '#model/trace/decode.ts'
import { TraceStore } from '#model/trace/store.ts'
import { describe, expect, it } from 'vitest'
import { oracleStepper } from './charts/reference.fixture.ts'
import { CLUSTER } from './components/index.ts'
import { Run } from './kernel/run.ts'
import { simulate } from './simulate.ts'

/** End of the checked runs: the properties need not be checked to the end of the longest scenarios. */
const LONGEST_MS = 30_000
const MAX_RECORDS = 12_000

function scenarioOf(document: unknown): Scenario {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(parsed.error.map(({ path, message }) => `${path}: ${message}`).join('\n'))
  return { ...parsed.value, untilMs: Math.min(parsed.value.untilMs ?? LONGEST_MS, LONGEST_MS) }
}

function linesOf(trace: TraceStore): string[] {
  return Array.from({ length: trace.count }, (_, i) => jsonLine(trace, i))
}

const STORIES = SCENARIOS.map(({ id, document }) => [id, scenarioOf(document)] as const).filter(
  ([, scenario]) => scenario.agents.length < 100,
)

describe.each(STORIES)('%s', (_id, scenario) => {
  it('gives the same bytes with XState’s own transition as with the compiled charts', () => {
    const options = { budget: MAX_RECORDS }
    const compiled = simulate(scenario, options).trace
    const oracle = simulate(scenario, { ...options, makeStepper: oracleStepper }).trace
    expect(linesOf(oracle)).toEqual(linesOf(compiled))
  })

  it('breaks no invariant', () => {
    const { trace } = simulate(scenario, { checkEvery: 1, budget: MAX_RECORDS })
    const broken = linesOf(trace).filter((line) => line.includes('"type":"broken"'))
    expect(broken).toEqual([])
  })

  it('gives the same trace when resumed from a checkpoint in its middle', () => {
    const whole = linesOf(simulate(scenario, { budget: MAX_RECORDS }).trace)
    const run = Run.start(scenario, CLUSTER, { budget: MAX_RECORDS })
    run.advance({ records: Math.floor(whole.length / 2) })
    const trace = new TraceStore()
    trace.append(run.takeChunk())
    const checkpoint = run.checkpoint()
    run.advance()
    const resumed = Run.resume(scenario, CLUSTER, checkpoint, run.strings, { budget: MAX_RECORDS })
    resumed.advance()
    trace.append(resumed.takeChunk())
    expect(linesOf(trace)).toEqual(whole)
  })
})

import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { jsonLine } from '#model/trace/decode.ts'
import { expect, it } from 'vitest'
import { simulate } from '../simulate.ts'
import { oracleStepper } from './reference.fixture.ts'

// The long tier compares all built-in scenarios (`sim/properties.test.ts`).
it('a launch gives the same bytes with XState’s own transition as with the compiled charts', () => {
  const scenario = { ...parseScenario(FIRST_APP).value, untilMs: 15_000 }
  const [compiled, oracle] = [{}, { makeStepper: oracleStepper }].map((options) => {
    const { trace } = simulate(scenario, options)
    return Array.from({ length: trace.count }, (_, i) => jsonLine(trace, i))
  })
  expect(compiled.join()).toContain('TASK_RUNNING')
  expect(oracle).toEqual(compiled)
})

import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { jsonLine } from '#model/trace/decode.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { fuzzRun } from './fuzz.ts'

function straight(document: ScenarioDocument): TraceStore {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return simulate(parsed.value).trace
}

describe('a random run', () => {
  it.each([3, 8, 21, 34])('grown over checkpoints has the same trace as its document, seed %i', (seed) => {
    const { document, trace, failure } = fuzzRun(seed)
    expect(failure).toBe(null)
    const again = straight(document)
    expect(again.count).toBe(trace.count)
    for (let i = 0; i < trace.count; i += 1) {
      if (jsonLine(again, i) !== jsonLine(trace, i)) expect(jsonLine(again, i)).toBe(jsonLine(trace, i))
    }
  })
})

import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { SCENARIOS } from '#content/scenarios/index.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { compareRecording, recordingEnd } from './compare.ts'

/** Maximum delay of a simulated filter or batch relative to the recorded one. */
const LATER_MS = 3000

describe('a recording of a real cluster', () => {
  it.each(['decline-then-launch', 'agent-unreachable', 'weighted-roles'])('agrees with the scenario %s', (id) => {
    const recording = readFileSync(new URL(`./__recordings__/${id}.jsonl`, import.meta.url), 'utf8')
    const document = SCENARIOS.find((scenario) => scenario.id === id)?.document
    const endMs = Math.ceil(recordingEnd(recording) ?? 0) + LATER_MS
    const parsed = parseScenario({ ...document, untilMs: Math.max(document?.untilMs ?? 0, endMs) })
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
    const { trace } = simulate(parsed.value)
    expect(compareRecording(trace, parsed.value, recording)).toEqual([])
  })
})

// @module-tag long
import { describe, expect, it } from 'vitest'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { asRecorded } from './recorder.fixture.ts'
import { differencesOf } from './recording.fixture.ts'
import { RECORDINGS } from './recordedRuns.fixture.ts'

describe('a run with other random draws, written as a recording', () => {
  it.each(Object.entries(RECORDINGS))('is told alike: %s', (_title, document) => {
    for (const seed of [1, 2, 3, 4]) {
      const parsed = parseScenario({ ...document, seed })
      if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
      const recording = asRecorded(simulate(parsed.value).trace)
      expect(recording.length).toBeGreaterThan(30)
      expect(differencesOf(document, recording)).toEqual([])
    }
  })
})

import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { RUN_START, searchPattern } from '#views/subjects/momentSearch.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { simulate } from '#sim/simulate.ts'
import { CONCLUSIONS } from './conclusions.ts'
import { countsOf } from './golden.fixture.ts'
import { dataCentre, LARGE } from './large.ts'

function runOf(document: ScenarioDocument, checkEvery: number): TraceStore {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return simulate(parsed.value, { checkEvery }).trace
}

/** FNV-1a hash in steps of 16 bits. */
function mixed(sum: number, value: number): number {
  return Math.imul(Math.imul(sum ^ (value & 0xffff), 0x01000193) ^ (value >>> 16), 0x01000193)
}

/** Checksum of the columns: types, times, components and causes; names are hashed by their letters. */
function checksum(trace: TraceStore): string {
  const known = new Map<number, number>()
  const ofText = (id: number): number => {
    let sum = known.get(id)
    if (sum === undefined) {
      sum = [...(id < 0 ? '' : trace.text(id))].reduce((before, letter) => mixed(before, letter.codePointAt(0) ?? 0), 0)
      known.set(id, sum)
    }
    return sum
  }
  let sum = 0x811c9dc5
  for (let i = 0; i < trace.count; i += 1) {
    for (const column of [trace.at, trace.type, trace.cause]) sum = mixed(sum, column[i] as number)
    for (const column of [trace.from, trace.to, trace.name]) sum = mixed(sum, ofText(column[i] as number))
  }
  return (sum >>> 0).toString(16).padStart(8, '0')
}

describe('the data centre', () => {
  it('with 10,000 agents runs as in its digest', async () => {
    const trace = runOf(LARGE, 0)
    const digest = `${trace.count} records, checksum ${checksum(trace)}\n${countsOf(trace)}\n`
    await expect(digest).toMatchFileSnapshot(path.join(import.meta.dirname, '__golden__', 'large.txt'))
    // The claims of its conclusion.
    expect(digest).toMatch(/ 1000 {2}sent ACCEPT\n/)
    expect(digest).toMatch(/ 4[89]\d{3} {2}sent DECLINE\n/)
    expect(searchPattern(trace, CONCLUSIONS['large'].row, RUN_START)()).not.toBeNull()
  })

  it('violates no invariant in a smaller version, checked after every event', () => {
    const trace = runOf(dataCentre(100, 5, 8), 1)
    const types = Array.from({ length: trace.count }, (_, i) => trace.typeOf(i))
    expect(types).not.toContain('broken')
    expect(types.filter((type) => type === 'task').length).toBeGreaterThan(5 * 8 * 4)
    expect(types.at(-1)).toBe('halted')
  })
})

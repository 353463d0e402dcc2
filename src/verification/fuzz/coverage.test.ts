import { describe, expect, it } from 'vitest'
import { MESSAGE_ENTRIES } from '#model/messages/index.ts'
import { UNREACHED, coverageGaps } from './coverage.ts'

const coverage = (runs: number, messages: Record<string, number>, actions: Record<string, number>) => ({
  runs,
  messages: new Map(Object.entries(messages)),
  actions: new Map(Object.entries(actions)),
})

describe('the coverage of random runs', () => {
  it('is too small if a name occurs in less than one run of a hundred', () => {
    const seen = coverage(1000, { OFFERS: 9, UPDATE: 10 }, { cutLink: 9, healLink: 10 })
    expect(coverageGaps(seen, ['OFFERS', 'UPDATE', 'KILL'], ['cutLink', 'healLink', 'revive'])).toEqual([
      'OFFERS: sent in 9 of 1000 runs',
      'KILL: sent in 0 of 1000 runs',
      'cutLink: done in 9 of 1000 runs',
      'revive: done in 0 of 1000 runs',
    ])
  })

  it('reports a message that the catalogue lacks', () => {
    expect(coverageGaps(coverage(1000, { HELLO: 1 }, {}), [], [])).toEqual([
      'HELLO: is sent, but is not in the catalogue',
    ])
  })

  it('is not judged for few runs', () => {
    expect(coverageGaps(coverage(999, {}, {}), ['OFFERS'], ['revive'])).toEqual([])
  })

  it('excludes names that no scenario can produce, and these must not occur', () => {
    expect(coverageGaps(coverage(1000, {}, {}), ['abort'], [])).toEqual([])
    expect(coverageGaps(coverage(1000, { abort: 1 }, {}), ['abort'], [])).toEqual([
      'abort: occurs in 1 runs, and is listed as left out',
    ])
  })

  it('excludes only names that exist in the catalogue', () => {
    const names = new Set<string>(MESSAGE_ENTRIES.map(({ name }) => name))
    expect(Object.keys(UNREACHED).filter((name) => !names.has(name))).toEqual([])
  })
})

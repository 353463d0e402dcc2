import { wordsFor } from '#content/locales/allLanguages.ts'
import { describe, expect, it } from 'vitest'
import { summarize } from '../history/service.ts'
import { compareService, serviceDifferences } from '../history/serviceDifference.ts'
import { serviceClause } from './serviceText.ts'

/** An app that wants 3 instances, until 600 s. `0:3 50:1` means that 3 serve from 0 s, and 1 from 50 s. */
function summaryOf(track: string) {
  const steps = track.split(' ').map((step) => step.split(':').map(Number))
  const levels = steps.map(([s, serving], index) => ({
    fromMs: s * 1000,
    toMs: (steps[index + 1]?.[0] ?? 600) * 1000,
    serving,
    expected: Math.max(...steps.slice(0, index + 1).map(([, count]) => count)),
    wanted: 3,
  }))
  return summarize(levels)
}

const clauseOf = (track: string, lang = 'en', tense = 'present') =>
  serviceClause(wordsFor(lang, 'service'), '/api', summaryOf(track), tense)?.replaceAll('\u00a0', ' ') ?? null

it('sums up all shortfalls of a period, but not the wait before them', () => {
  expect(summaryOf('0:0 10:3 50:2 60:1 70:3 100:1 130:2')).toMatchObject({
    lowest: { serving: 1, wanted: 3, firstMs: 60_000, times: 2, totalMs: 40_000 },
    firstFallMs: 50_000,
    falls: 2,
    downMs: 0,
    shortMs: 520_000,
    missedInstanceMs: (30 + 10 + 20 + 60 + 470) * 1000,
    toMs: 600_000,
    serving: 2,
    finalWanted: 3,
  })
})

describe('the sentence', () => {
  it.each([
    ['0:0 10:2', null],
    ['0:3 50:0 65:3', '/api goes down at 50 s for 15 s'],
    ['0:3 50:0', '/api goes down at 50 s, and is still down at 600 s'],
    ['0:3 50:0 65:2', '/api goes down at 50 s for 15 s, and has 2 of 3 instances at 600 s'],
    ['0:3 50:0 65:2 90:3', '/api goes down at 50 s for 15 s, and is degraded for 40 s'],
    [
      '0:3 50:1 60:3 70:1 75:3',
      '/api drops to 1 of 3 instances at 50 s, 2 times and for 15 s in all, and has 3 of 3 instances at 600 s',
    ],
    ['0:3 20:2 50:0 65:3', '/api goes down at 50 s for 15 s, and is degraded for 45 s starting at 20 s'],
    [
      '0:3 50:0 65:3 120:2',
      '/api goes down at 50 s for 15 s, is degraded 2 times for 495 s in all, and has 2 of 3 instances at 600 s',
    ],
  ])('states %s', (track, clause) => {
    expect(clauseOf(track)).toBe(clause)
  })

  it('has a past tense, and a Chinese form', () => {
    expect(clauseOf('0:3 50:0 65:2', 'en', 'past')).toBe(
      '/api went down at 50 s for 15 s, and had 2 of 3 instances at 600 s',
    )
    expect(clauseOf('0:3 50:0 65:2', 'zh')).toBe('/api 在第 50 秒中断服务，持续 15 秒，到第 600 秒有 2/3 个实例')
  })
})

describe('two summaries', () => {
  it.each([
    ['0:3 50:2', '0:3 50:0 65:3', 'serving'],
    ['0:3 50:0 65:3', '0:3 50:0 55:1 200:3', 'downMs'],
    ['0:3 50:1 55:3', '0:3 50:2 200:3', 'lowest'],
    ['0:3 50:2 350:3', '0:3 50:2 71:3', 'shortMs'],
    ['0:0 60:3', '0:0 10:3', 'missedInstanceMs'],
  ])('rank %s below %s, by %s', (worse, better, figure) => {
    expect(serviceDifferences(summaryOf(worse), summaryOf(better))[0]).toMatchObject({ figure, isWorse: true })
    expect(compareService(summaryOf(better), summaryOf(worse))).toBe(-1)
  })

  it('are the same if only latencies differ', () => {
    expect(serviceDifferences(summaryOf('0:3 50:0 65:3'), summaryOf('0:3 50.1:0 65.3:3'))).toEqual([])
    expect(serviceDifferences(summaryOf('0:3'), summaryOf('0:3'))).toEqual([])
  })
})

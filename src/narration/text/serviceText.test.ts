import { wordsFor } from '#content/locales/allLanguages.ts'
import { describe, expect, it } from 'vitest'
import { lostPeriods } from '#facts/history/lostPeriods.ts'
import { summarize } from '#facts/history/service.ts'
import { compareService, serviceDifferences } from '#facts/history/serviceDifference.ts'
import { serviceClause } from './serviceText.ts'

/** An app that wants 3 instances, until 600 s. `0:3 50:1` means that 3 serve from 0 s, and 1 from 50 s. */
function levelsOf(track: string) {
  const steps = track.split(' ').map((step) => step.split(':').map(Number))
  return steps.map(([s, serving], index) => ({
    fromMs: s * 1000,
    toMs: (steps[index + 1]?.[0] ?? 600) * 1000,
    serving,
    expected: Math.max(...steps.slice(0, index + 1).map(([, count]) => count)),
    wanted: 3,
  }))
}

const summaryOf = (track: string) => summarize(levelsOf(track))

const clauseOf = (track: string, options = {}, lang = 'en') =>
  serviceClause(wordsFor(lang, 'service'), '/api', lostPeriods(levelsOf(track)), options)?.replaceAll('\u00a0', ' ') ??
  null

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
    ['0:3 50:0 65:3', '/api is down from 50 s to 65 s'],
    ['0:3 50:0', '/api is down from 50 s on'],
    ['0:3 50:0 50.01:3', '/api is down for a moment at 50 s'],
    ['0:3 50:0 65:2', '/api is down from 50 s to 65 s, and has only 2 of 3 instances from 65 s on'],
    ['0:3 20:2 50:0 65:3', '/api has only 2 of 3 instances from 20 s to 50 s, and is down from 50 s to 65 s'],
    ['0:3 50:1 60:3 70:1 75:3', '/api has only 1 of 3 instances from 50 s to 60 s and from 70 s to 75 s'],
    ['0:3 50:2 60:1 70:2 80:3', '/api has as few as 1 of 3 instances from 50 s to 80 s'],
    ['0:3 50:1 70:2', '/api has only 1 of 3 instances from 50 s to 70 s, and has only 2 of 3 instances from 70 s on'],
    ['0:3 50:2 60:3 60.5:2 70:3', '/api has only 2 of 3 instances from 50 s to 70 s'],
    ['0:3 40:1 60:2 60.1:1', '/api has only 1 of 3 instances from 40 s on'],
    ['0:3 49.9:1 50:0 55:1 55.5:0 65:2 65.1:3', '/api is down from 50 s to 65 s'],
    [
      '0:3 10:0 12:3 20:0 22:3 30:0 50:3 60:0 62:3 70:0 72:3',
      '/api is down from 10 s to 12 s, from 30 s to 50 s, from 70 s to 72 s, and 2 other times',
    ],
    [
      '0:3 10:1 12:3 20:0 22:3 30:2 50:3 70:2 72:3',
      '/api has only 1 of 3 instances from 10 s to 12 s, is down from 20 s to 22 s, and has only 2 of 3 instances from 30 s to 50 s and from 70 s to 72 s',
    ],
    [
      '0:3 10:2 12:3 20:0 22:3 30:2 50:3 60:0 62:3 70:2 72:3',
      '/api is down from 20 s to 22 s, has only 2 of 3 instances from 30 s to 50 s and from 70 s to 72 s, and is down or degraded 2 other times',
    ],
  ])('states %s', (track, clause) => {
    expect(clauseOf(track)).toBe(clause)
  })

  it('states what comes before a loop, and how the loop begins', () => {
    expect(clauseOf('0:3 20:2 30:3 50:0 55:3 70:0 80:3 95:0', { loopFromMs: 50_000 })).toBe(
      '/api has only 2 of 3 instances from 20 s to 30 s, and is down from 50 s to 55 s, and again and again after that, because it keeps failing',
    )
    expect(clauseOf('0:3 50:0', { loopFromMs: 50_000 })).toMatch(/^\/api is down at 50 s, and again and again/)
  })

  it('states the degraded time of an app that later waits for more instances', () => {
    const recovered = levelsOf('0:3 20:0 30:2 100:3 150:3')
    const levels = recovered.with(-1, { ...recovered.at(-1), wanted: 10 })
    expect(serviceClause(wordsFor('en', 'service'), '/web', lostPeriods(levels))).toMatch(
      /^\/web is down from 20\ss to 30\ss, and has only 2 of 3 instances from 30\ss to 100\ss$/,
    )
  })

  it('has a past tense, and a Chinese form', () => {
    expect(clauseOf('0:3 50:0 65:2', { tense: 'past' })).toBe(
      '/api was down from 50 s to 65 s, and had only 2 of 3 instances from 65 s on',
    )
    expect(clauseOf('0:3 50:0 65:2', {}, 'zh')).toBe('/api 在第 50 至 65 秒中断服务，从第 65 秒起只有 2/3 个实例')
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

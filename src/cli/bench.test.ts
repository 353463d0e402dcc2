import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { formatTable, parseRows } from './bench.ts'
import { withCheckout } from './benchBaseline.ts'
import { BENCH_PARTS } from './benchParts.ts'
import { compareRounds, measureRounds } from './benchRounds.ts'

const row = (name: string, value: number, unit = 'ms') => ({ bench: 'kernel', case: name, unit, value })

describe('a table of benchmark results', () => {
  it('aligns its columns and rounds to four digits', () => {
    expect(formatTable([row('run', 1234.56), row('records', 7, 'records')])).toBe(
      'kernel  run      1235 ms\nkernel  records     7 records\n',
    )
  })

  it('shows the ratio to the baseline, and pairs rows of equal names in order', () => {
    const rows = [row('loop', 10), row('loop', 30), row('late', 1), row('new', 5)]
    const measure = () => [rows, [row('late', 0), row('loop', 20), row('loop', 20)]]
    expect(formatTable(compareRounds(measure, 'new', 'old', 1)).split('\n')).toEqual([
      'kernel  loop  10 ms  0.50 × baseline 20 (0.50 to 0.50)',
      'kernel  loop  30 ms  1.50 × baseline 20 (1.50 to 1.50)',
      'kernel  late   1 ms  baseline 0',
      'kernel  new    5 ms  not in the baseline',
      '',
    ])
  })

  it('is read from JSON lines among other output', () => {
    expect(parseRows(`building\n${JSON.stringify(row('run', 2))}\n`)).toEqual([row('run', 2)])
  })
})

describe('rounds', () => {
  it('alternate the builds, and compare them within each round', () => {
    const measure = (checkouts: readonly string[]) => {
      expect(checkouts).toEqual(['new', 'old', 'old', 'new', 'new', 'old'])
      // The machine is three times slower in the second round, and stalls once in the third.
      return [10, 20, 60, 30, 80, 20].map((ms) => [row('run', ms)])
    }
    expect(compareRounds(measure, 'new', 'old', 3)).toEqual([
      { ...row('run', 30), baseline: 20, ratio: 0.5, range: [0.5, 4] },
    ])
  })

  it('give the median without a baseline', () => {
    expect(measureRounds(() => [9, 1, 2].map((ms) => [row('run', ms)]), 'new', 3)).toEqual([row('run', 2)])
  })
})

it('summarizes the machines by their medians', () => {
  const rows = [5, 1, 9].flatMap((n) => [row(`Node: m${n}, compiled`, n * 100), row(`Node: m${n}, ratio`, n)])
  expect(BENCH_PARTS['machines']?.headlines(rows).map(({ value }) => value)).toEqual([500, 5])
})

it('refuses a baseline that is not a commit', async () => {
  const root = path.resolve(import.meta.dirname, '../..')
  await expect(withCheckout(root, 'no-such-ref', async () => undefined)).rejects.toThrow(
    "'no-such-ref' is not a commit",
  )
})

import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { formatTable, parseRows, withBaseline } from './bench.ts'
import { withCheckout } from './benchBaseline.ts'
import { BENCH_PARTS } from './benchParts.ts'

const row = (name: string, value: number, unit = 'ms') => ({ bench: 'kernel', case: name, unit, value })

describe('a table of benchmark results', () => {
  it('aligns its columns and rounds to four digits', () => {
    expect(formatTable([row('run', 1234.56), row('records', 7, 'records')])).toBe(
      'kernel  run      1235 ms\nkernel  records     7 records\n',
    )
  })

  it('shows the ratio to the baseline, and pairs rows of equal names in order', () => {
    const rows = [row('loop', 10), row('loop', 30), row('late', 1), row('new', 5)]
    expect(formatTable(withBaseline(rows, [row('late', 0), row('loop', 20), row('loop', 20)])).split('\n')).toEqual([
      'kernel  loop  10 ms  0.50 × baseline 20',
      'kernel  loop  30 ms  1.50 × baseline 20',
      'kernel  late   1 ms  baseline 0',
      'kernel  new    5 ms  not in the baseline',
      '',
    ])
  })

  it('is read from JSON lines among other output', () => {
    expect(parseRows(`building\n${JSON.stringify(row('run', 2))}\n`)).toEqual([row('run', 2)])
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

/**
 * Repeats a benchmark and combines its rounds. A machine's speed drifts from minute to minute, so two builds are
 * compared within each round, and they take turns going first: AB BA AB.
 */
import { median } from '#base/collections.ts'
import type { BenchRow } from './bench.ts'

type Rows = readonly BenchRow[]

/** Measures the checkouts in the given order, and returns the rows of each. */
export type Measure = (checkouts: readonly string[]) => readonly Rows[]

const isSameCase = (a: BenchRow, b: BenchRow): boolean => a.case === b.case && a.unit === b.unit

/** A row's value in each round, or NaN where it is missing. Rows with equal names are paired in order. */
function valuesOf(row: BenchRow, table: Rows, rounds: readonly Rows[]): number[] {
  const index = table.filter((other) => isSameCase(row, other)).indexOf(row)
  return rounds.map((rows) => rows.filter((other) => isSameCase(row, other))[index]?.value ?? Number.NaN)
}

const finite = (values: readonly number[]): number[] => values.filter((value) => Number.isFinite(value))

/** The median of each figure over the rounds. */
export function measureRounds(measure: Measure, checkout: string, count: number): Rows {
  const rounds = measure(Array.from({ length: count }, () => checkout))
  return (rounds[0] ?? []).map((row, _, table) => ({ ...row, value: median(finite(valuesOf(row, table, rounds))) }))
}

/** The median of each figure in both checkouts, and the median and range of its ratio. */
export function compareRounds(measure: Measure, checkout: string, baseline: string, count: number): Rows {
  const pair = [checkout, baseline]
  const order = Array.from({ length: count }, (_, round) => (round % 2 === 0 ? pair : pair.toReversed())).flat()
  const results = measure(order)
  const ownRounds = results.filter((_, index) => order[index] === checkout)
  const baselineRounds = results.filter((_, index) => order[index] === baseline)
  return (ownRounds[0] ?? []).map((row, _, table) => {
    const [own, other] = [valuesOf(row, table, ownRounds), valuesOf(row, table, baselineRounds)]
    const ratios = finite(own.map((value, round) => value / (other[round] ?? Number.NaN)))
    return {
      ...row,
      value: median(finite(own)),
      baseline: finite(other).length > 0 ? median(finite(other)) : null,
      ratio: ratios.length > 0 ? median(ratios) : null,
      range: ratios.length > 0 ? [Math.min(...ratios), Math.max(...ratios)] : null,
    }
  })
}

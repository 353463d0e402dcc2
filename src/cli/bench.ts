/** Times benchmarks, and parses and formats their results. Each result is one row of a table. */
import { median } from '#base/collections.ts'

export interface BenchRow {
  readonly bench: string
  readonly case: string
  readonly unit: string
  readonly value: number
  /** The same figure at the baseline commit; null if that commit does not measure it. */
  readonly baseline?: number | null
  /** The median of each round's ratio to the baseline; null without a baseline or if it is 0. */
  readonly ratio?: number | null
  /** The lowest and the highest ratio of a round. */
  readonly range?: readonly [number, number] | null
}

/** Makes the rows of one benchmark. */
export function rowMaker(bench: string): (name: string, unit: string, value: number) => BenchRow {
  return (name, unit, value) => ({ bench, case: name, unit, value })
}

export const nowMs = (): number => performance.now()

/** The processor time that this process has used in all its threads, in ms. */
export function processorMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/** The duration of some work, in ms: the median of five repetitions. */
export function medianMs(work: () => void): number {
  const once = (): number => {
    const started = nowMs()
    work()
    return nowMs() - started
  }
  return median(Array.from({ length: 5 }, once))
}

/** Reads the JSON lines of a benchmark's output. */
export function parseRows(output: string): BenchRow[] {
  return output
    .split('\n')
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line) as BenchRow)
}

const rounded = (value: number): string => String(Number(value.toPrecision(4)))

function comparison({ baseline, ratio, range }: BenchRow): string {
  if (baseline === undefined) return ''
  if (baseline === null) return 'not in the baseline'
  if (typeof ratio !== 'number' || !range) return `baseline ${rounded(baseline)}`
  return `${ratio.toFixed(2)} × baseline ${rounded(baseline)} (${range[0].toFixed(2)} to ${range[1].toFixed(2)})`
}

/** Prints rows as a table, with numbers rounded to four digits. */
export function formatTable(rows: readonly BenchRow[]): string {
  const width = (cell: (row: BenchRow) => string): number => Math.max(...rows.map((row) => cell(row).length))
  const [bench, name] = [width((row) => row.bench), width((row) => row.case)]
  const [value, unit] = [width((row) => rounded(row.value)), width((row) => row.unit)]
  const line = (row: BenchRow): string =>
    `${row.bench.padEnd(bench)}  ${row.case.padEnd(name)}  ${rounded(row.value).padStart(value)} ${row.unit.padEnd(unit)}  ${comparison(row)}`
  return rows.map((row) => `${line(row).trimEnd()}\n`).join('')
}

import type { DiagramBody, DiagramRow } from '#views/diagram/types.ts'
import { expect, it } from 'vitest'
import { gatheredRows } from './gatheredRows.ts'

/** A chapter with one row for each record. */
function bodyOf(records: readonly number[]): DiagramBody {
  const rows = records.map(
    (stop) => ({ id: `${stop}`, label: `${stop}`, completeOrdinal: stop, hops: [] }) as unknown as DiagramRow,
  )
  return {
    count: rows.length,
    newest: rows.length - 1,
    lanes: [],
    slice: (from, to) => rows.slice(from, to),
    indexOf: (record) => records.indexOf(record),
  } as unknown as DiagramBody
}

const OPEN = bodyOf([0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100])

it.each([
  ['0 10 20 30 40 50 60 70 80 90 100', [10, 70, 90], 9],
  ['0 10 (5) 70 80 90 100', [10, 70, 90], 5],
  ['0 10 15 (6) 80 90 100', [80, 15], 4],
  ['0 10 20 30 40 50 60 70 80 90 100 105', [100, 105], 4],
])('shows the rows %s for the subjects %j with room for %i', (wanted, records, maxRows) => {
  const body = gatheredRows(OPEN, { records, maxRows, bodyOf: () => bodyOf([15, 105]), gapLabel: (n) => `(${n})` })
  const labels = Array.from({ length: body.count }, (_, k) => body.slice(k, k + 1).map(({ label }) => label)).flat()
  expect(labels.join(' ')).toBe(wanted)
  for (const record of [0, ...records, 100]) expect(labels[body.indexOf(record)]).toBe(`${record}`)
  expect(labels[body.newest]).toBe('100')
})

it('drops the pause into which a row of another chapter falls', () => {
  const rows = OPEN.slice(0, 3).map((row) =>
    row.completeOrdinal === 10 ? { ...row, shape: 'pause', completeOrdinal: 20 } : row,
  )
  const open = { ...bodyOf([0, 10, 20]), slice: (from, to) => rows.slice(from, to) }
  const body = gatheredRows(open, { records: [15, 16], maxRows: 9, bodyOf: () => bodyOf([15, 16]), gapLabel: String })
  expect(body.slice(0, body.count).map(({ label }) => label)).toEqual(['0', '15', '16', '20'])
})

// @module-tag long
import { describe, expect, it } from 'vitest'
import { once } from '#base/once.ts'
import { recordAt } from '#model/trace/decode.ts'
import { fuzzRun } from '#verification/fuzz/fuzz.ts'
import { stateText } from '#narration/text/names.ts'
import { runOf, WORDS } from './diagram.fixture.ts'
import type { DiagramRow } from './types.ts'
import { seeds } from '#verification/truth/seeds.fixture.ts'
import { generatedRuns } from '#verification/truth/generatedRuns.fixture.ts'

const SEEDS = seeds(2, { nightly: 6 })
const BUILT_IN = ['bcs-crash', 'http-apis', 'agent-unreachable']
const DEPTHS = [1, 2, 3] as const

describe.each([...SEEDS, ...BUILT_IN])('the diagram of seed %s', (seed) => {
  const made = once(() => {
    const document = typeof seed === 'number' ? fuzzRun(seed).document : seed
    generatedRuns.set(seed, document)
    const run = runOf(document)
    const records = Array.from({ length: run.trace.count }, (_, i) => recordAt(run.trace, i))
    /** The rows of all chapters in the order of time, with everything followed and all folds open. */
    const everything = (depth: 1 | 2 | 3): readonly DiagramRow[] => {
      const view = { depth, follow: { kind: 'all' } } as const
      const diagram = run.diagram(view)
      const chapters = [...new Set(records.map(({ i }) => diagram.defaultChapterAt(i)))].filter((id) => id !== null)
      const rows = (open: readonly number[]) => chapters.flatMap((id) => run.rows({ ...view, open }, run.end, id))
      return rows(rows([]).flatMap(({ fold }) => fold?.ordinal ?? []))
    }
    /** The nearest of the records that led to a record for which a test holds. */
    const causeOf = (record: number, test: (i: number) => boolean): number | null => {
      let i = records[record].cause
      while (i !== null && !test(i)) i = records[i].cause
      return i
    }
    return { ...run, records, causeOf, all: new Map(DEPTHS.map((depth) => [depth, everything(depth)])) }
  })

  it('has every message in exactly one row at Wire', () => {
    const { records, all } = made()
    const shown = all.get(3).flatMap((row) => row.records.filter((i) => records[i].type === 'sent'))
    const sent = records.filter(({ type }) => type === 'sent').map(({ i }) => i)
    expect(shown.toSorted((a, b) => a - b)).toEqual(sent)
  })

  it('only adds rows with each depth', () => {
    const { records, all } = made()
    for (const depth of [1, 2] as const) {
      const deeper = new Set(all.get(depth === 1 ? 2 : 3).flatMap((row) => row.records))
      const messages = all.get(depth).flatMap((row) => row.records.filter((i) => records[i].type === 'sent'))
      expect(messages.filter((i) => !deeper.has(i))).toEqual([])
    }
  })

  it.each(DEPTHS)('has no effect above its cause, and no time that runs backwards, at depth %i', (depth) => {
    const { all, causeOf } = made()
    const rows = all.get(depth)
    const rowOf = new Map(rows.flatMap((row, k) => row.records.map((i) => [i, k] as const)))
    for (const [record, k] of rowOf) {
      const cause = causeOf(record, (i) => rowOf.has(i))
      if (cause !== null) expect(rowOf.get(cause), `record ${record}`).toBeLessThanOrEqual(k)
    }
    const times = rows.flatMap(({ atMs }) => atMs ?? [])
    expect(times).toEqual(times.toSorted((a, b) => a - b))
  })

  it("marks only the trace's states, each on the lane and in the row that caused it", () => {
    const { all, rows, records, causeOf } = made()
    const overview = rows({ figure: 'overview' })
    const detailed = DEPTHS.flatMap((depth) => all.get(depth))
    expect(all.get(3).flatMap(({ marks = [] }) => marks).length).toBeGreaterThan(0)
    for (const row of [...overview, ...detailed])
      for (const { ordinal, machine, state, lane } of row.marks ?? []) {
        const record = records[ordinal]
        expect(record).toMatchObject({ type: 'state', of: machine })
        const names = record.to === '' ? ['down', 'exited'] : record.to.split('.').map((name) => stateText(WORDS, name))
        expect(names).toContain(state)
        expect([row.lane, ...row.hops.map(({ to }) => to)]).toContain(lane)
        const isCited = (i: number): boolean => row.records.includes(i)
        if (row.records.some((i) => records[i].type === 'sent'))
          expect(isCited(ordinal) || causeOf(ordinal, isCited) !== null, row.label).toBe(true)
      }
  })

  it.each(DEPTHS)('shows at each stop its row, on lanes that exist, and nothing later, at depth %i', (depth) => {
    const { diagram } = made()
    const model = diagram({ depth })
    let before = -1
    for (let stop = model.nextStop(-1), n = 0; stop && n < 300; stop = model.nextStop(stop.ordinal), n += 1) {
      const { ordinal } = stop
      expect(model.defaultChapterAt(ordinal)).toBe(stop.chapterId)
      expect(model.previousStop(ordinal)?.ordinal ?? -1).toBe(before)
      const body = model.bodyAt(stop.chapterId, ordinal)
      const rows = body.slice(body.newest, body.count)
      expect(rows[0].id).toBe(stop.rowId)
      const lanes = body.lanes.map(({ id }) => id)
      for (const { hops, lane, records, marks = [], label } of rows) {
        expect(lanes).toEqual(
          expect.arrayContaining([lane ?? [], ...hops.flatMap(({ from, to }) => [from, to])].flat()),
        )
        expect(Math.max(...records, ...marks.map((mark) => mark.ordinal))).toBeLessThanOrEqual(ordinal)
        expect(label).not.toMatch(/undefined|NaN|^$|(?<!\/)\{(?:span|count|name|state|what)\}/)
      }
      before = ordinal
    }
  })
})

import { describe, expect, it } from 'vitest'
import { DEFAULT_VIEW } from '../view.ts'
import { SAME } from './alignment.ts'
import { aligned, commonRows, layOut, marathonRun, type Ran, shownDifferences } from './compare.fixture.ts'
import { nextDifference, type Difference } from './differences.ts'
import { editsBetween } from './edits.ts'
import { SharedModel } from './sharedAxis.ts'
import { whyDiffers } from './whyDiffers.ts'

function compared(left: Ran, right: Ran, depth: 1 | 2 | 3 = 1) {
  const alignment = aligned(left.trace, right.trace)
  const view = { ...DEFAULT_VIEW, depth }
  const models = [left, right].map(({ trace, scenario }) => new SharedModel(trace, scenario, view))
  const [one, two] = models as [SharedModel, SharedModel]
  return { alignment, left: one, right: two, differences: shownDifferences(alignment, one, two) }
}

const MAIN = marathonRun()
const CRASH = { atMs: 12_000, do: 'crashAgent', agent: 'a' }
const LOSE = { atMs: 2000, do: 'loseNext', from: 'master', to: 'driver:marathon', name: 'StatusUpdateMessage' }
const crashed = marathonRun([CRASH])
const lossy = marathonRun([LOSE])

describe('the differences of two runs', () => {
  it('are empty for a run and itself', () => {
    const { differences } = compared(MAIN, MAIN)
    expect(differences.list).toEqual([])
    expect(differences.equalAfter).toBe(MAIN.trace.count)
  })

  it('begin at the edit, and contain the number of equal records before it', () => {
    const { differences } = compared(MAIN, crashed)
    const [first] = differences.list
    expect(first).toMatchObject({ kind: 'right', left: -1, at: 12_000 })
    expect(crashed.trace.typeOf(first?.right as number)).toBe('action')
    expect(first?.equalBefore).toBe(first?.right)
  })

  it('are sorted by time, count each equal record once, and contain no equal records', () => {
    const { differences, alignment } = compared(MAIN, lossy, 3)
    const { list, equalAfter } = differences
    expect(list.map(({ at }) => at)).toEqual(list.map(({ at }) => at).toSorted((a, b) => a - b))
    const equal = list.reduce((sum, { equalBefore }) => sum + equalBefore, equalAfter)
    const same = alignment.left.verdict.reduce((sum, verdict) => sum + (verdict === SAME ? 1 : 0), 0)
    expect(equal).toBe(same)
    expect(list.every(({ left, right }) => left >= 0 || right >= 0)).toBe(true)
  })

  it('are more at a greater depth, with the number of hidden ones', () => {
    const shallow = compared(MAIN, lossy, 1).differences
    const deep = compared(MAIN, lossy, 3).differences
    expect(deep.list.length).toBeGreaterThan(shallow.list.length)
    expect(shallow.hidden).toBeGreaterThan(deep.hidden)
  })

  it('are found from a moment on, in both directions', () => {
    const { list } = compared(MAIN, crashed, 2).differences
    expect(nextDifference(list, 0, 1)).toBe(0)
    expect(nextDifference(list, 12_000, -1)).toBe(null)
    const later = nextDifference(list, 12_000, 1) as number
    expect((list[later] as Difference).at).toBeGreaterThan(12_000)
  })
})

describe('why a record differs', () => {
  it('is the action that only one run has', () => {
    const { alignment, differences } = compared(MAIN, crashed)
    const why = whyDiffers(alignment, differences.list[0] as Difference)
    expect(why).toMatchObject({ kind: 'action', side: 'right' })
  })

  it('is the action that delayed one delivery', () => {
    const at = MAIN.trace.ordinalAt(39_000)
    const launch = Array.from({ length: at }, (_, i) => i).find(
      (i) => MAIN.trace.type[i] === 0 && MAIN.trace.text(MAIN.trace.name[i] as number) === 'RunTaskMessage',
    ) as number
    const sentAt = MAIN.trace.at[launch] as number
    const late = { atMs: sentAt, do: 'deliverAt', message: MAIN.trace.messageId(launch), deliverMs: sentAt + 700 }
    const { alignment, differences } = compared(MAIN, marathonRun([late]))
    const moved = differences.list.find(({ kind }) => kind === 'moved') as Difference
    expect(moved.left).toBe(launch)
    expect(whyDiffers(alignment, moved)).toMatchObject({ kind: 'action', side: 'right' })
    // All later messages are equal except for their time; no update is paired with another one.
    expect(differences.counts).toMatchObject({ left: 0, right: 1, changed: 0 })
  })

  it('is the loss, for a message that only one run lost', () => {
    const { alignment, differences } = compared(MAIN, lossy)
    const update = differences.list.find(({ kind }) => kind === 'changed') as Difference
    expect(whyDiffers(alignment, update)).toMatchObject({
      kind: 'lost',
      side: 'right',
      why: 'lost by an action',
      act: -1,
    })
  })

  it('is the action that removed the receiver of a lost message', () => {
    const { alignment, differences, right } = compared(MAIN, crashed, 3)
    const ping = differences.list.find(
      (d) => d.kind === 'changed' && right.trace.text(right.trace.name[d.right] as number) === 'PingSlaveMessage',
    ) as Difference
    const why = whyDiffers(alignment, ping)
    expect(why).toMatchObject({ kind: 'lost', why: 'nobody there' })
    expect(why.kind === 'lost' && right.trace.typeOf(why.act)).toBe('action')
  })

  it('is the loss also for later effects of the lost message', () => {
    const { alignment, differences, left } = compared(MAIN, lossy, 2)
    const event = differences.list.find(
      (d) => d.left >= 0 && left.trace.text(left.trace.name[d.left] as number) === 'status_update_event',
    ) as Difference
    const why = whyDiffers(alignment, { ...event, right: -1, kind: 'left' })
    expect(why).toMatchObject({ kind: 'lost', side: 'right' })
  })

  it('is known for most differences', () => {
    const { alignment, differences } = compared(MAIN, crashed, 2)
    const whys = differences.list.map((difference) => whyDiffers(alignment, difference).kind)
    expect(whys.filter((kind) => kind === 'unknown').length).toBeLessThan(whys.length / 10)
  })
})

describe('the edits between two documents', () => {
  it('are the actions that only one document has, and other changed keys', () => {
    expect(editsBetween(MAIN.document, crashed.document)).toEqual({ left: [], right: [CRASH], keys: [] })
    expect(editsBetween(crashed.document, { ...MAIN.document, seed: 7 })).toEqual({
      left: [CRASH],
      right: [],
      keys: ['seed'],
    })
    expect(editsBetween(MAIN.document, { ...MAIN.document, untilMs: 1 })).toEqual({ left: [], right: [], keys: [] })
  })

  it('count a repeated action as often as it occurs', () => {
    const twice = {
      ...MAIN.document,
      actions: [...(MAIN.document.actions ?? []), CRASH, CRASH],
    } as typeof MAIN.document
    expect(editsBetween(crashed.document, twice).right).toEqual([CRASH])
  })
})

describe('the shared time axis of two diagrams', () => {
  const { alignment, left, right } = compared(MAIN, crashed, 2)
  const rows = commonRows(alignment, left, right, [])
  layOut(left, right, rows)

  it('has a row for every mark of both sides, sorted by time', () => {
    for (const [model, key] of [[left, 'left'] as const, [right, 'right'] as const]) {
      const marks = rows.rows.map((row) => row[key]).filter((k) => k >= 0)
      expect(marks).toEqual(Array.from({ length: model.marks.length }, (_, k) => k))
      expect(model.axis.length).toBe(model.marks.length)
    }
    const times = rows.rows.map(({ at }) => at)
    expect(times).toEqual(times.toSorted((a, b) => a - b))
  })

  it('maps a moment to the same height on both sides, and back', () => {
    for (const at of [1, 3007, 12_000, 12_001, 15_500, 39_000]) {
      const y = left.axis.yOfTime(at)
      expect(right.axis.yOfTime(at)).toBe(y)
      expect(left.axis.cursorAt(y + 1e-9).at).toBeCloseTo(at, 3)
      const other = right.axis.cursorAt(y)
      expect(right.axis.yOf(other)).toBeCloseTo(y, 3)
    }
    expect(left.axis.endY).toBe(right.axis.endY)
  })

  it('uses the time if the rows between two marks have changed', () => {
    const [k] = [left.axis.markAtTime(12_500)]
    const stale = { ordinal: left.marks.ord.at(k), at: 12_500, within: 0.01 }
    expect(left.axis.yOf(stale)).toBeCloseTo(left.axis.yOfTime(12_500), 6)
    // Within one millisecond, `within` distinguishes the rows.
    const at = left.marks.at(k)
    const here = { ordinal: left.marks.ord.at(k), at }
    expect(left.axis.yOf(here)).toBe(left.axis.y(k))
  })

  it('folds only equal rows', () => {
    expect(rows.folds.length).toBeGreaterThan(0)
    for (const { first, end, equal } of rows.folds) {
      for (let r = first; r < end; r += 1) expect(rows.rows[r]?.isEqual).toBe(true)
      expect(equal).toBeGreaterThanOrEqual(end - first)
    }
    expect(left.axis.folds.map(({ equal }) => equal)).toEqual(right.axis.folds.map(({ equal }) => equal))
  })

  it('shows all rows of a fold that is opened', () => {
    const ordinal = left.axis.folds[0]?.ordinal as number
    const opened = commonRows(alignment, left, right, [ordinal])
    expect(opened.folds[0]?.isOpen).toBe(true)
  })

  it('plays both sides at the same pace', () => {
    const from = left.axis.yOfTime(12_000)
    expect(left.axis.playStep(from, 500, 1)).toBeGreaterThan(from)
    expect(left.axis.playStep(from, 500, 1)).toBe(right.axis.playStep(from, 500, 1))
    expect(left.axis.playStep(left.axis.endY, 500, 1)).toBe(left.axis.endY)
  })
})

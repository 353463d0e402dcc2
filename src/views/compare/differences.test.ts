import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import { describe, expect, it } from 'vitest'
import { diagramModelOf } from '../diagram/diagram.ts'
import { DEFAULT_VIEW, type ViewOptions } from '#facts/settings/view.ts'
import { type Both, forBothSides, isSameOutcome, pairChapters } from './chapters.ts'
import { LOSE_UPDATE, marathonRun, submit } from './compare.fixture.ts'
import { findRowDifferences, isInChapter } from './differences.ts'
import { editsBetween } from './edits.ts'

const words = makeWords('en', en)
const plain = marathonRun()

function compared(moments: Both<typeof plain>, view: Partial<ViewOptions>) {
  const runs = forBothSides((side) => {
    const { trace, scenario } = moments[side]
    const diagram = diagramModelOf(trace, scenario, { ...DEFAULT_VIEW, follow: { kind: 'all' }, ...view }, words)
    return { ...moments[side], diagram }
  })
  const pairs = pairChapters(forBothSides((side) => runs[side].diagram.chaptersAt(runs[side].ordinal)))
  return {
    pairs,
    ...findRowDifferences(runs, pairs, {
      isOverview: view.figure === 'overview',
      sameUntilMs: identicalUntilMs(runs.left.document, runs.right.document),
    }),
  }
}

const VIEWS: readonly Partial<ViewOptions>[] = [
  { figure: 'overview' },
  { figure: 'sequence', depth: 1 },
  { figure: 'sequence', depth: 3 },
]

describe.each(VIEWS)('the differences in the view %o', (view) => {
  it('are none between equal runs', () => {
    const { list, pairs, isComplete } = compared({ left: plain, right: marathonRun() }, view)
    expect([list, isComplete, pairs.every(isSameOutcome)]).toEqual([[], true, true])
  })

  it('have the rows of a chapter that only one run has, and no earlier row', () => {
    const { list, pairs } = compared({ left: plain, right: marathonRun([submit(9000, { id: '/db' })]) }, view)
    const only = pairs.find(({ right }) => right?.subject === '/db')
    expect(only?.left).toBeNull()
    expect(list.some((difference) => only && isInChapter(difference, only))).toBe(true)
    expect(list[0]?.atMs).toBeGreaterThanOrEqual(9000)
    expect(pairs.find(({ left }) => left?.subject === '/web')?.right?.subject).toBe('/web')
  })

  it('show a lost update in the launch, in order of time, and are the same from either side', () => {
    const lossy = marathonRun([LOSE_UPDATE])
    const { list } = compared({ left: lossy, right: plain }, view)
    expect(list.some(({ pair }) => pair.left?.subject === '/web')).toBe(true)
    expect(list.map(({ atMs }) => atMs)).toEqual(list.map(({ atMs }) => atMs).toSorted((a, b) => a - b))
    expect(compared({ left: plain, right: lossy }, view).list[0]?.right).toEqual(list[0]?.left)
  })
})

it('reports a delay once, not for every row that follows it', () => {
  const delay = { atMs: 2000, do: 'delayNext', from: 'master', to: 'agent-1', name: 'RunTaskMessage', byMs: 2000 }
  const { list } = compared({ left: marathonRun([delay]), right: plain }, { figure: 'overview' })
  const moved = list.filter(
    ({ left, right, pair }) => left && right && left.atMs - right.atMs > 1000 && pair.left?.subject === '/web',
  )
  expect(moved.map(({ left, right }) => Math.round(((left?.atMs ?? 0) - (right?.atMs ?? 0)) / 1000))).toEqual([2])
})

it('pairs the rows of a launch that a fault’s chapter interrupts in one run', () => {
  const { trace } = plain
  const sent = trace.name.findIndex((name, i) => trace.typeOf(i) === 'sent' && trace.text(name) === 'RunTaskMessage')
  const crashed = marathonRun([{ atMs: (trace.at[sent] as number) + 1, do: 'crashAgent', agent: 'agent-1' }])
  const { list } = compared({ left: crashed, right: plain }, { figure: 'sequence', depth: 1 })
  const lost = list.find(({ left }) => left?.isLost)
  expect([lost?.left?.label, lost?.right?.label]).toEqual(Array(2).fill(expect.stringContaining('RunTaskMessage')))
})

it('finds the actions and keys by which two documents differ', () => {
  const edits = editsBetween(plain.document, { ...marathonRun([LOSE_UPDATE]).document, seed: 7, untilMs: 1 })
  expect(edits).toEqual({ left: [], right: [LOSE_UPDATE], keys: ['seed'] })
})

import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { fitColumns } from './columns.ts'
import { layoutRows } from './rowStack.ts'
import { wrap } from './wrap.ts'

function program(id: string, role: string, parts: readonly string[], rows: number) {
  return parts.map((name) => ({ id: `${id} ${name}`, name, program: id, programName: id, role, rows }))
}

const LANES = [
  ...program('You', 'client', ['client'], 2),
  ...program('Marathon', 'scheduler', ['scheduler', 'driver'], 9),
  ...program('Master', 'master', ['master', 'allocator', 'observer'], 3),
  ...program('agent-1', 'agent', ['agent', 'updates'], 8),
  ...program('agent-2', 'agent', ['agent', 'updates'], 1),
  ...program('agent-3', 'agent', ['agent', 'updates'], 1),
  ...program('Executor', 'executor', ['driver', 'executor', 'task'], 2),
]
const FIT = { width: 700, hasGutter: true, folded: {}, highlighted: [] }
const widthOf = (text: string): number => text.length * 7

function headsOf(fit: object): readonly string[] {
  const { heads } = fitColumns(LANES, { ...FIT, ...fit })
  return heads.map(({ programs, columns }) => `${programs.map(({ id }) => id).join('+')} ${columns.length}`)
}

describe('columns', () => {
  it('unfolds the busiest programs, and lets the other agents share a lane', () => {
    expect(headsOf({})).toEqual(['You 1', 'Marathon 2', 'Master 1', 'agent-1 2', 'agent-2+agent-3 1', 'Executor 1'])
  })

  it('has one lane for each role on a phone', () => {
    expect(headsOf({ width: 390 })).toEqual([
      'You 1',
      'Marathon 1',
      'Master 1',
      'agent-1+agent-2+agent-3 1',
      'Executor 1',
    ])
  })

  it('unfolds the program that the user asks for instead of another', () => {
    expect(headsOf({ folded: { Executor: false } })).toEqual(expect.arrayContaining(['Executor 3', 'Marathon 1']))
    expect(headsOf({ width: 390, folded: { Master: false, Executor: false } })).toContain('Executor 3')
    expect(headsOf({ folded: { Marathon: true } })).toContain('Marathon 1')
  })

  it('gives a lane that a lesson names a column of its own', () => {
    expect(headsOf({ width: 390, highlighted: ['Master allocator'] })).toContain('Master 3')
  })
})

it('breaks a long name between its parts, and loses no letter', () => {
  expect(wrap('sends StatusUpdateAcknowledgementMessage', 140, widthOf)).toEqual([
    'sends StatusUpdate',
    'Acknowledgement',
    'Message',
  ])
})

it('keeps a number with its unit, and breaks after Chinese punctuation', () => {
  expect(wrap('agent-2, 4 CPUs', 80, widthOf)).toEqual(['agent-2, ', '4 CPUs'])
  expect(wrap('statusUpdate()：TASK_RUNNING', 150, widthOf)).toEqual(['statusUpdate()：', 'TASK_RUNNING'])
})

it('keeps the number of every hop of a status on a phone', () => {
  const lanes = ['Executor driver', 'agent-1 agent', 'Master master', 'Marathon scheduler', 'You client']
  const hops = lanes.slice(1).map((to, k) => ({ from: lanes[k], to, step: 9 + k, fate: 'arrived' }))
  const marks = [
    { lane: lanes[2], of: 'task', state: 'running' },
    { lane: lanes[3], of: 'instance', state: 'running' },
  ]
  const columns = fitColumns(LANES, { ...FIT, width: 380 })
  const space = { columns, widthOf, plainWidthOf: widthOf, smallWidthOf: (words) => words.length * 6.2, times: 'none' }
  const [row] = layoutRows([{ shape: 'status', label: 'running', hops, marks }], space).rows
  expect(row.hops.map(({ step }) => step)).toEqual([9, 10, 11, 12])
  expect(row.marks.map(({ text }) => text)).toEqual(['', ''])
  for (const { tailX, tipX } of row.hops) expect(Math.abs(tipX - tailX)).toBeGreaterThan(50)
})

describe('rows among bars', () => {
  function place(row: object, width: number) {
    const columns = fitColumns(LANES, { ...FIT, width })
    const space = { columns, widthOf, plainWidthOf: widthOf, smallWidthOf: widthOf, times: 'none' }
    return { columns, ...layoutRows([{ shape: 'timer', hops: [], ...row }], space).rows[0] }
  }

  it.each([
    { lane: 'Master master' },
    { lane: 'Master master', workMs: 500 },
    { shape: 'message', hops: [{ from: 'Master master', to: 'Master allocator' }] },
    { shape: 'message', hops: [{ from: 'Master master', to: 'agent-1 agent' }] },
  ])('keeps the label and a bar’s name off the bar of another lifeline: %j', (row) => {
    const spans = [
      { lane: 'agent-1 agent', bar: {} },
      { lane: 'Master master', bar: {}, begins: 'below', label: 'waits for its executors' },
    ]
    const { columns, label, spanLabels } = place({ ...row, label: 'recoverResources: agent-1', spans }, 700)
    for (const { left, width } of [label, spanLabels[0]])
      expect(left + width).toBeLessThan(columns.x('agent-1 agent') - 5)
  })

  it.each([
    ['mesos-docker-executor', 'executor'],
    ['access-log-shipper', 'access…'],
  ])('shortens %s in a narrow box, and has it whole in the label', (creates, short) => {
    const hops = [{ from: 'agent-1 agent', to: 'Executor executor' }]
    const { box, label } = place({ label: 'starts', hops, creates }, 380)
    expect([box.text, label.lines[0].text]).toEqual([short, expect.stringContaining(creates)])
  })
})

const lane = fc.constantFrom(...LANES.map(({ id }) => id))
const text = fc
  .array(fc.constantFrom('declines', 'agent-1:', '4 CPUs', '拒绝邀约', '/a'.repeat(40)), { minLength: 1, maxLength: 6 })
  .map((words) => words.join(' '))
const mark = fc.record({ of: fc.constantFrom('task', 'instance'), state: fc.constantFrom('idle', 'provisioned') })
const anyRow = fc
  .record({
    shape: fc.constantFrom('message', 'note', 'timer', 'pause'),
    ends: fc.tuple(lane, lane),
    label: text,
    remark: fc.constantFrom(undefined, 'delayed by 4 s'),
    atMs: fc.nat(90_000_000),
    state: fc.option(mark),
    repeat: fc.option(fc.constant({ id: 'r', label: '3 times so far; the next offer is due at 166 s' })),
  })
  .map(({ ends: [from, to], state, ...row }) => ({
    ...row,
    shortLabel: row.label,
    hops: row.shape === 'message' ? [{ from, to, step: 7, fate: 'arrived' }] : [],
    lane: row.shape === 'note' || row.shape === 'timer' ? to : null,
    marks: state ? [{ ...state, lane: to }] : [],
  }))

it(
  'keeps labels and marks inside their row and apart, and arrows whole and pointing at their receiver',
  { tags: 'long' },
  async () => {
    await fc.assert(
      fc.property(fc.array(anyRow, { maxLength: 8 }), fc.integer({ min: 320, max: 1200 }), (rows, width) => {
        const columns = fitColumns(LANES, { ...FIT, width })
        const layout = layoutRows(rows, {
          columns,
          widthOf,
          plainWidthOf: widthOf,
          smallWidthOf: widthOf,
          times: 'all',
          timeText: String,
        })
        layout.rows.forEach(({ row, top, height, y, label, marks, hops }, k) => {
          const boxes = [
            { ...label, height: label.lines.length * 16 },
            ...marks.map((one) => ({ ...one, top: y - one.height / 2 })),
          ]
          for (const box of boxes) {
            expect(
              Math.min(box.left, box.top, width - box.left - box.width, height - box.top - box.height),
            ).toBeGreaterThan(-0.1)
            const meets = (other: typeof box): boolean =>
              Math.min(box.left + box.width, other.left + other.width) > Math.max(box.left, other.left) &&
              Math.min(box.top + box.height, other.top + other.height) > Math.max(box.top, other.top)
            expect(boxes.filter(meets)).toEqual([box])
          }
          expect(label.lines.map((line) => line.text).join('')).toContain(row.label)
          for (const { senderX, receiverX, tailX, tipX } of hops)
            expect([tailX, Math.abs(tipX - receiverX) <= 4]).toEqual([senderX, true])
          for (const { direction, tailX, tipX } of hops) expect(Math.sign(tipX - tailX)).toBe(direction)
          expect(top + height).toBeLessThanOrEqual(layout.rows[k + 1]?.top ?? layout.height)
        })
      }),
      { seed: 1, numRuns: 300 },
    )
  },
)

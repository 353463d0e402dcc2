import { describe, expect, it } from 'vitest'
import { simulate } from '#sim/simulate.ts'
import { SCENARIO } from '#facts/trace/trace.fixture.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { transcriptOf, markdownTable } from './transcript.ts'
import { visibleRowWindow, scrollPositionForRow } from './virtualScroll.ts'

describe('the visible rows', () => {
  it('are exact to the pixel while the table is short', () => {
    expect(visibleRowWindow(100, 28, 280, 42)).toEqual({ height: 2800, first: 1, end: 12, top: 28 })
  })

  it('include the last of a million at the end of the scroll bar', () => {
    const { height } = visibleRowWindow(1_000_000, 28, 280, 0)
    const last = visibleRowWindow(1_000_000, 28, 280, height - 280)
    expect(last.end).toBe(1_000_000)
    expect(last.top + (last.end - last.first) * 28).toBeCloseTo(height, 3)
  })

  it('include the row that was scrolled to, wherever it is', () => {
    for (const count of [3, 100, 1_000_000]) {
      for (const row of [0, Math.floor(count / 3), count - 1]) {
        const { first, end } = visibleRowWindow(count, 28, 280, scrollPositionForRow(row, count, 28, 280, 0))
        expect(first <= row && row < end, `${row} of ${count}`).toBe(true)
      }
    }
  })
})

describe('a table in Markdown', () => {
  it('escapes bars and line ends in cells', () => {
    expect(markdownTable(['a', 'b'], [['x|y', 'two\nlines']])).toBe('| a | b |\n| --- | --- |\n| x\\|y | two lines |\n')
  })
})

it('has no messages to a hidden lane', () => {
  const { trace } = simulate({ ...SCENARIO, untilMs: 3000 })
  const receivers = (hidden) => {
    const { length, ordinals } = transcriptOf(trace, SCENARIO, { ...DEFAULT_VIEW, hidden })
    return Array.from({ length }, (_, row) => trace.toAt(ordinals.at(row)))
  }
  expect(receivers([])).toContain('master')
  expect(receivers(['master'])).not.toContain('master')
})

import { describe, expect, it } from 'vitest'
import { firstApp, SCENARIO, Story } from '#facts/trace/trace.fixture.ts'
import { findFirstRecordWhere, type Condition } from './until.ts'

function found(story: Story, condition: Condition, from = 0, to = Infinity): number {
  const trace = story.into()
  return findFirstRecordWhere({ trace, scenario: SCENARIO }, condition, [from, to])
}

describe('run until', () => {
  it('stops when an offer is declined, by one framework or by any', () => {
    const any = found(firstApp(2), { kind: 'declined', framework: null })
    expect(any).toBeGreaterThan(0)
    expect(found(firstApp(2), { kind: 'declined', framework: 'marathon' })).toBe(any)
    expect(found(firstApp(2), { kind: 'declined', framework: 'batch' })).toBe(-1)
    expect(found(firstApp(2), { kind: 'declined', framework: null }, any + 1)).toBeGreaterThan(any)
  })

  it('stops when a share rises above a value, not while it stays above', () => {
    const shares = (): Story => {
      const story = new Story()
      for (const [value, n] of [0.1, 0.4, 0.5, 0.2, 0.6].map((share, i) => [share, i] as const)) {
        story.state('master', `s${n}`)
        story.share('*', 'marathon', value)
      }
      return story
    }
    const above = { kind: 'share', framework: 'marathon', above: 0.3 } as const
    const first = found(shares(), above)
    expect(first).toBeGreaterThan(0)
    const second = found(shares(), above, first + 1)
    expect(second).toBe(first + 3)
    expect(found(shares(), above, second + 1)).toBe(-1)
    expect(found(shares(), { ...above, framework: 'other' })).toBe(-1)
    expect(found(shares(), above, 0, first)).toBe(-1)
  })

  it('stops when an invariant is broken', () => {
    const story = firstApp(0)
    const body = { invariant: 'offeredOnce', detail: 'x' }
    const broken = story.recorder.add({ at: story.now, type: 'broken', name: 'offeredOnce', cause: -1, body })
    expect(found(story, { kind: 'broken' })).toBe(broken)
    expect(found(firstApp(0), { kind: 'broken' })).toBe(-1)
  })

  it('stops when a message contains a text, of one kind or of any', () => {
    const any = found(firstApp(0), { kind: 'message', text: 'task_running', messageKind: null })
    const status = found(firstApp(0), { kind: 'message', text: 'task_running', messageKind: 'status' })
    expect(status).toBe(any)
    expect(status).toBeGreaterThan(0)
    expect(found(firstApp(0), { kind: 'message', text: 'task_running', messageKind: 'offer' })).toBe(-1)
  })
})

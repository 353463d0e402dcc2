import { TWO_FRAMEWORKS } from '#content/scenarios/two-frameworks.ts'
import { jsonLine } from '#model/trace/decode.ts'
import { MAX_RUNS } from '#worker/runManager.ts'
import { describe, expect, it } from 'vitest'
import { nearApp, type NearApp } from '../nearApp.fixture.ts'
import { currentBranch } from './session.ts'

const CRASH = { do: 'crashMaster' } as const

/** An app whose cursor is in the middle of a completely simulated run. */
function inTheMiddle(): NearApp & { readonly at: number } {
  const near = nearApp()
  near.app.intents.openDocument(TWO_FRAMEWORKS, { name: 'two', base: null })
  near.work()
  const { trace } = currentBranch(near.app.store.getState())
  expect(trace.count).toBeGreaterThan(100)
  const ordinal = trace.ordinalAt((trace.at[trace.count - 1] as number) / 2)
  const at = trace.at[ordinal] as number
  near.app.intents.seek({ ordinal, at })
  return { ...near, at }
}

function linesOf({ app }: NearApp): string[] {
  const { trace } = currentBranch(app.store.getState())
  return Array.from({ length: trace.count }, (_, i) => jsonLine(trace, i))
}

function freshLines(near: NearApp): string[] {
  const fresh = nearApp()
  fresh.app.intents.openDocument(currentBranch(near.app.store.getState()).document, { name: 'again', base: null })
  fresh.work()
  return linesOf(fresh)
}

describe('an action after a run without an end time has gone quiet', () => {
  it.each([0, 5000])(
    'gives the trace of a run from the start, %i ms after the end, and so does its undo',
    (laterMs) => {
      const near = nearApp()
      const { untilMs: _, ...endless } = TWO_FRAMEWORKS
      near.app.intents.openDocument({ ...endless, frameworks: [] }, { name: 'quiet', base: null })
      near.work()
      const { trace, halted } = currentBranch(near.app.store.getState())
      expect(halted).toBe('quiet')
      const before = linesOf(near)
      near.app.intents.seek({ ordinal: trace.count - 1, at: (trace.at[trace.count - 1] as number) + laterMs })
      near.app.intents.act({ do: 'unregisterAgent', agent: 'agent-1' }, 'agent')
      // The page asks for the rest once the run has reached the cursor.
      near.work()
      near.work()
      expect(linesOf(near).join()).toContain('"do":"unregisterAgent"')
      expect(linesOf(near)).toEqual(freshLines(near))
      near.app.intents.undo()
      near.work()
      expect(linesOf(near)).toEqual(before)
      expect(near.app.store.getState().notices.filter(({ tone }) => tone === 'error')).toEqual([])
    },
  )
})

describe('an action at the cursor', () => {
  it('keeps the records before it, and cuts no record before the new run has arrived', () => {
    const near = inTheMiddle()
    const before = linesOf(near)
    near.app.intents.act(CRASH, 'crash')
    expect(linesOf(near)).toEqual(before)
    near.work()
    const { trace } = currentBranch(near.app.store.getState())
    const same = trace.ordinalAt(near.at) + 1
    expect(linesOf(near).slice(0, same)).toEqual(before.slice(0, same))
    expect(linesOf(near).slice(same).join()).toContain('"do":"crashMaster"')
  })

  it('gives the same trace as a run of the edited document from the start', () => {
    const near = inTheMiddle()
    near.app.intents.act(CRASH, 'crash')
    near.work()
    expect(linesOf(near)).toEqual(freshLines(near))
  })

  it('gives the same trace if another action follows before the worker has answered', () => {
    const near = inTheMiddle()
    near.app.intents.act(CRASH, 'crash')
    near.app.intents.undo()
    near.app.intents.act({ do: 'crashAgent', agent: 'agent-1' }, 'agent')
    near.work()
    expect(linesOf(near)).toEqual(freshLines(near))
  })

  it('pauses playing until the new run has arrived', async () => {
    const near = inTheMiddle()
    const { app } = near
    app.intents.setPlaying(true)
    app.intents.act(CRASH, 'crash')
    const { cursor } = app.store.getState()
    app.intents.setSettings({ reducedMotion: true })
    const stop = app.playback.start()
    expect(app.store.getState().cursor).toEqual(cursor)
    near.work()
    await Promise.resolve()
    stop()
    expect(app.store.getState().cursor.at).toBeGreaterThan(cursor.at)
  })
})

describe('a branch whose run the worker has dropped for newer ones', () => {
  /** The first branch, simulated to its end after the user has made other branches. */
  function linesAfter(branches: number): string[] {
    const near = nearApp()
    const { intents } = near.app
    intents.openDocument({ ...TWO_FRAMEWORKS, untilMs: 100_000 }, { name: 'two', base: null })
    near.work()
    for (let n = 0; n < branches; n += 1) intents.branchHere(`copy ${n}`)
    near.work()
    intents.switchBranch('b0')
    intents.seek({ ordinal: currentBranch(near.app.store.getState()).trace.ordinalAt(50_000), at: 50_000 })
    near.work()
    return linesOf(near)
  }

  it('continues with the same records when the user returns', { tags: 'long' }, () => {
    const lines = linesAfter(MAX_RUNS)
    expect(lines.at(-1)).toContain('"halted"')
    expect(lines).toEqual(linesAfter(1))
  })
})

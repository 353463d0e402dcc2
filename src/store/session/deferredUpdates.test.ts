import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { currentBranch } from './session.ts'
import { withDeferredUpdates } from './deferredUpdates.ts'
import { revise } from './revise.ts'

const DOCUMENT = {
  version: 1,
  agents: [{ id: 'node', count: 2, resources: 'cpus:4;mem:4096' }],
  frameworks: [{ id: 'red', kind: 'batch' }],
  actions: [],
  untilMs: 8000,
}

/** A simulated run with the cursor at its tenth record, and a panel that listens. */
function watched(part?: 'diagram') {
  const { app, work, workOneSlice } = nearApp()
  app.intents.openDocument(DOCUMENT, { name: 'x', base: null })
  work()
  const seek = (ordinal: number) =>
    app.intents.seek({ ordinal, at: currentBranch(app.store.getState()).trace.at[ordinal] })
  seek(10)
  const panels = withDeferredUpdates(app.store, part)
  const listener = vi.fn()
  panels.subscribe(listener)
  const edit = () => expect(app.intents.act({ do: 'crashMaster' }, 'Crash')).toBe(true)
  return { app, work, workOneSlice, seek, edit, panels, listener }
}

describe('the session of the panels around the diagram', () => {
  beforeEach(() => vi.useFakeTimers())
  afterEach(() => vi.useRealTimers())

  it('reports a move of the cursor at once', () => {
    const { seek, listener } = watched()
    seek(5)
    expect(listener).toHaveBeenCalledTimes(1)
  })

  it('reports an edit once, shortly after its records have arrived', () => {
    const { app, work, edit, panels, listener } = watched()
    const before = app.store.getState()
    edit()
    work()
    expect(listener).not.toHaveBeenCalled()
    expect(panels.getState()).toBe(app.store.getState())
    vi.advanceTimersByTime(100)
    expect(listener.mock.calls).toEqual([[app.store.getState(), before]])
  })

  it('reports an edit to the diagram as soon as its records have arrived', () => {
    const { work, edit, listener } = watched('diagram')
    edit()
    expect(listener).not.toHaveBeenCalled()
    work()
    expect(listener).toHaveBeenCalled()
  })

  it('reports an edit whose records do not come', () => {
    const { edit, listener } = watched()
    edit()
    vi.advanceTimersByTime(599)
    expect(listener).not.toHaveBeenCalled()
    vi.advanceTimersByTime(1)
    expect(listener).toHaveBeenCalledTimes(1)
  })

  function slowReplay() {
    const user = watched('diagram')
    user.app.playback.toEnd()
    user.listener.mockClear()
    const goals = vi.spyOn(user.app.client, 'setGoal')
    const agents = [{ id: 'node', count: 200, resources: 'cpus:8;mem:4096' }]
    revise(user.app.opener.writer, { ...DOCUMENT, agents })
    user.workOneSlice(/* tickMs */ 50)
    vi.advanceTimersByTime(1500)
    return { ...user, goals }
  }

  it('reports only the progress of a slow replay until it is complete', { tags: 'long' }, () => {
    const { app, work, listener, goals } = slowReplay()
    expect(app.client.heldProgress.getState().records).toBeGreaterThan(0)
    expect(listener).not.toHaveBeenCalled()
    expect(goals.mock.calls).toEqual([[expect.anything(), 68_000, expect.anything()]])
    work()
    expect(currentBranch(listener.mock.lastCall[0]).halted).toBe('until')
  })

  it('shows a slow replay as far as it has come when the user stops it', () => {
    const { app, listener } = slowReplay()
    const { records } = app.client.heldProgress.getState()
    app.intents.stopReplaying()
    expect(listener.mock.lastCall[0].cursor.ordinal).toBe(records - 1)
  })

  it('does not wait when another document is opened', () => {
    const { app, edit, listener } = watched()
    edit()
    app.intents.openDocument({ ...DOCUMENT, untilMs: 4000 }, { name: 'y', base: null })
    expect(listener.mock.lastCall[0]).toBe(app.store.getState())
  })
})

import type { ScenarioDocument } from '#model/scenario/document.ts'
import { describe, expect, it } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { currentBranch } from '../session/session.ts'
import { shownTimeMs } from '../session/simulated.ts'

const LATE_APP: ScenarioDocument = {
  version: 1,
  agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [{ atMs: 200_000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep 1000' } }],
}

function afterEnd(document: ScenarioDocument) {
  const { app, work } = nearApp()
  app.intents.openDocument(document, { name: '', base: null })
  work()
  app.playback.toEnd()
  work()
  const session = app.store.getState()
  return { ...currentBranch(session), cursor: session.cursor }
}

describe('going to the end', () => {
  it('reaches the last record of a scenario that was not simulated that far', () => {
    const { cursor, trace, seen } = afterEnd({ ...LATE_APP, untilMs: 400_000 })
    expect(cursor).toEqual({ ordinal: trace.count - 1, at: 400_000 })
    expect(seen).toBe(cursor.ordinal)
  })

  it('keeps the clock at the shown record until the worker has arrived', () => {
    const { app, work } = nearApp()
    app.intents.openDocument(LATE_APP, { name: '', base: null })
    work()
    const { getState } = app.store
    const clockMs = () => shownTimeMs(currentBranch(getState()), getState().cursor)
    app.playback.toEnd()
    const recordMs = currentBranch(getState()).trace.at[getState().cursor.ordinal]
    expect(clockMs()).toBe(recordMs)
    const times = new Set([clockMs()])
    app.store.subscribe(() => times.add(clockMs()))
    work()
    expect([...times]).toEqual([recordMs, 260_000])
    // An action has the run simulated again, which must not move the clock.
    times.clear()
    app.intents.act({ do: 'crashMaster' }, 'crash')
    work()
    expect([...times]).toEqual([260_000])
  })

  it('stops a minute after the last action of a scenario without an end', () => {
    const { cursor, trace } = afterEnd(LATE_APP)
    expect(cursor).toEqual({ ordinal: trace.ordinalAt(260_000), at: 260_000 })
  })
})

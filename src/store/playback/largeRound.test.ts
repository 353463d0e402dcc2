// @module-tag long
import { expect, it, vi } from 'vitest'
import { dataCentre } from '#content/scenarios/large.ts'
import { stopsIn } from '../session/shownDiagram.ts'
import { watching } from './watching.fixture.ts'

it('steps through a round that has more records than the worker is ahead, from one complete row to the next', async () => {
  const { app, work, branch } = await watching()
  app.intents.openDocument({ ...dataCentre(600, 10, 40), untilMs: 3500 }, { name: '', base: null })
  work()
  // Moves by records, because a jump to a time has the worker simulate seconds beyond it.
  while (app.store.getState().cursor.ordinal < branch().trace.ordinalAt(2999)) {
    app.playback.jumpToRecord(branch().trace.ordinalAt(2999))
    work()
  }
  expect(branch().simulatedUntilMs).toBeLessThan(3100)
  const visited = [app.store.getState().cursor.ordinal]
  for (let press = 0; press < 7; press += 1) {
    app.playback.step(1)
    work()
    await vi.advanceTimersByTimeAsync(2000)
    visited.push(app.store.getState().cursor.ordinal)
  }
  const { nextStop } = stopsIn(app.store.getState())
  expect(visited.slice(1)).toEqual(visited.slice(0, -1).map((ordinal) => nextStop(ordinal)?.ordinal))
}, 120_000)

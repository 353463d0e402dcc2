import { expect, it, vi } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { currentBranch } from './session.ts'

it("simulates up to the cursor's time regardless of the number of records, and limits the records only after that", () => {
  const { app, work } = nearApp()
  const goal = vi.spyOn(app.client, 'setGoal')
  app.intents.openDocument(
    { version: 1, agents: [{ id: 'node' }], frameworks: [{ id: 'marathon', kind: 'marathon' }], untilMs: 900_000 },
    { name: '', base: null },
  )
  app.intents.seek({ ordinal: -1, at: 300_000 })
  expect(goal.mock.lastCall?.[2]).toBe(Number.MAX_SAFE_INTEGER)
  work()
  const { cursor } = app.store.getState()
  const { trace } = currentBranch(app.store.getState())
  expect(cursor).toEqual({ ordinal: trace.ordinalAt(300_000), at: 300_000 })
  expect(goal.mock.lastCall?.[1]).toBe(360_000)
  expect(goal.mock.lastCall?.[2]).toBeLessThan(100_000)
})

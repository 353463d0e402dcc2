import { expect, it } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { currentBranch } from '../session/session.ts'
import { playbackLagMs } from './delay.ts'

it('counts the time up to the last change of a cluster, not the quiet time after it', () => {
  const { app, work } = nearApp()
  const web = { id: '/web', cmd: 'sleep 9999', cpus: 0.1, mem: 32 }
  const document = {
    version: 1,
    agents: [{ id: 'node' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 20_000, do: 'submitApp', framework: 'marathon', app: web }],
    untilMs: 40_000,
  }
  app.intents.openDocument(document, { name: '', base: null })
  const secondsBehind = (at: number) => {
    work()
    app.intents.seek({ ordinal: currentBranch(app.store.getState()).trace.ordinalAt(at), at })
    work()
    return Math.floor(playbackLagMs(app.store.getState(), 90_000) / 1000)
  }
  expect(secondsBehind(10_000)).toBeGreaterThanOrEqual(10)
  expect(secondsBehind(10_000)).toBeLessThan(18)
  expect(secondsBehind(30_000)).toBe(0)
})

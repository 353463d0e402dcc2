import { submitApp } from '#content/appActions.ts'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { withAction } from '#model/scenario/edit.ts'
import { expect, it } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { applyFix } from './applyFix.ts'
import { currentBranch } from './session.ts'

const APP = { id: '/big', cmd: 'sleep infinity', cpus: 6, mem: 64 }
const WAITING = { ...PLAYGROUND, actions: [submitApp(10_000, APP)] }
const smaller = (atMs: number) => ({
  atMs,
  do: 'updateApp',
  framework: 'marathon',
  app: { ...APP, cpus: 4 },
  force: true,
})

function fixed(visitedMs: readonly number[], fixAtMs: number) {
  const { app, work } = nearApp()
  app.intents.openDocument(WAITING, { name: 'main', base: null })
  for (const ms of visitedMs) {
    work()
    app.playback.seekTime(ms)
    work()
  }
  applyFix(app, withAction(WAITING, smaller(fixAtMs)), 'Request 4 CPUs', fixAtMs + 1000)
  return { app, session: app.store.getState() }
}

it('applies a fix that acts now in the same branch, as one step of Undo', () => {
  const { app, session } = fixed([15_000], 15_000)
  expect([session.branchIds.length, currentBranch(session).name, session.playing]).toEqual([1, 'main', true])
  expect(currentBranch(session).document.actions.at(-1)).toEqual(smaller(15_001))
  app.intents.undo()
  expect(currentBranch(app.store.getState()).document).toEqual(WAITING)
})

it.each([
  ['changes the past', [15_000], 12_000],
  ['acts before what the user has seen', [15_000, 10_000], 10_000],
])('creates a branch for a fix that %s', (_, visitedMs, fixAtMs) => {
  const { session } = fixed(visitedMs, fixAtMs)
  expect(Object.values(session.branches).map(({ name }) => name)).toEqual(['main', 'Request 4 CPUs'])
  expect(session.branches[session.branchIds[0]].document).toEqual(WAITING)
})

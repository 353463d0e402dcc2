import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { expect, it, onTestFinished, vi } from 'vitest'
import { WORDS, watching } from '../playback/watching.fixture.ts'
import { addBranch } from '../session/branches.ts'
import { simulateComparedBranch } from './comparedRun.ts'
import { closeComparison, startComparison } from './comparing.ts'
import { watchComparisonEnd } from './comparisonEnd.ts'

const submit = (more = {}) => ({
  atMs: 10_001,
  do: 'submitApp',
  framework: 'marathon',
  app: { id: '/web', cmd: 'serve', cpus: 1, mem: 512, instances: 3, ...more },
})
const lose = (from: string, to: string, name: string) => ({ atMs: 10_000, do: 'loseNext', from, to, name })
const LOSE_ACCEPT = lose('driver:marathon', 'master', 'ACCEPT')
const LOSE_OFFERS = lose('master', 'driver:marathon', 'ResourceOffersMessage')

/** The ends that are reported when the runs with these actions are compared from 12 s on. */
async function endsOf(left: readonly object[], right: readonly object[], end = {}, setupOfRight = {}) {
  const { app, work, at } = await watching()
  app.intents.openDocument({ ...PLAYGROUND, ...end, actions: left }, { name: 'left', base: null })
  work()
  app.playback.seekTime(12_000)
  const other = { ...PLAYGROUND, ...end, ...setupOfRight, actions: right }
  const ids = { left: 'b0', right: addBranch(app.opener.writer, other, 'right') }
  startComparison(app, ids.right)
  const ends = []
  onTestFinished(simulateComparedBranch(app, ids.right))
  onTestFinished(watchComparisonEnd(app, WORDS, ids, (ms) => ends.push(ms)))
  for (let round = 0; round < 100; round += 1) work()
  expect(ends).toEqual([at()])
  return { endS: at() / 1000, simulatedS: app.store.getState().branches[ids.right].simulatedUntilMs / 1000 }
}

it.each([
  ['left', [LOSE_ACCEPT], [LOSE_OFFERS]],
  ['right', [LOSE_OFFERS], [LOSE_ACCEPT]],
])('runs until the app recovers on the %s, five minutes after a lost ACCEPT', async (_, left, right) => {
  const { endS } = await endsOf([...left, submit()], [...right, submit()], { untilMs: 400_000 })
  expect(endS).toBeGreaterThan(310)
  expect(endS).toBeLessThan(345)
})

it('searches for an hour if an app never runs, and then ends with the other result', { tags: 'long' }, async () => {
  const { endS, simulatedS } = await endsOf([submit()], [submit({ cpus: 6 })])
  expect(endS).toBeLessThan(100)
  expect(simulatedS).toBeGreaterThan(3600)
  expect(simulatedS).toBeLessThan(3900)
})

it('runs until a power-off is noticed and its tasks are replaced', async () => {
  const { endS } = await endsOf([submit(), { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }], [submit()])
  expect(endS).toBeGreaterThan(95)
  expect(endS).toBeLessThan(115)
})

it('runs past a later fault of both runs if their setups differ', async () => {
  const actions = [submit(), { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }]
  const { endS } = await endsOf(actions, actions, {}, { master: { maxAgentPingTimeouts: 20 } })
  expect(endS).toBeGreaterThan(320)
  expect(endS).toBeLessThan(345)
})

it('simulates as far as a comparison asks while the run is being extended', { tags: 'long' }, async () => {
  const { app, work, branch } = await watching()
  const actions = [submit(), { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }]
  app.intents.openDocument({ ...PLAYGROUND, untilMs: 30_000, actions }, { name: 'left', base: null })
  await vi.dynamicImportSettled()
  work()
  // A subscriber asks for more as soon as the store has the new document, which is before the worker has it.
  const unsubscribe = app.store.subscribe(() => {
    unsubscribe()
    onTestFinished(app.opener.writer.lookAhead.request({ atMs: 80_000 }))
  })
  app.intents.extendRun()
  for (let round = 0; round < 10; round += 1) work()
  expect(branch().simulatedUntilMs).toBeGreaterThan(80_000)
})

it('closes at the moment from which it began, also if the run was extended meanwhile', async () => {
  const { app, work, at } = await watching()
  const document = { ...PLAYGROUND, untilMs: 30_000, actions: [submit()] }
  app.intents.openDocument(document, { name: 'left', base: null })
  work()
  app.playback.seekTime(12_000)
  startComparison(app, addBranch(app.opener.writer, { ...document, actions: [] }, 'right'))
  app.intents.extendRun()
  work()
  app.playback.seekTime(40_000)
  work()
  expect(at()).toBe(40_000)
  closeComparison(app)
  expect(at()).toBe(12_000)
})

// @module-tag long
import { APP } from '#analysis/loss/launches.fixture.ts'
import { suggestionsAt } from '#narration/suggestions/experiments.ts'
import { planAt } from '#features/whatIf/narration/plan.ts'
import { watchRow } from '#features/whatIf/store/watch.ts'
import { branchNameOf } from '#features/whatIf/ui/wording.ts'
import { startComparison } from '#store/compare/comparing.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { addBranch } from '#store/session/branches.ts'
import { expect, it } from 'vitest'
import { sideNames } from '../panels/explain/compare/sideNames.ts'
import { experimentEntries } from './experimentMenu.ts'
import { userOf, WEB } from './user.fixture.ts'

const labelsOf = async (user): Promise<string[]> => (await user.suggestions()).map(({ label }) => label)

async function choose(user, label: string): Promise<void> {
  const entries = await user.suggestions()
  entries.find((entry) => entry.label === label).run()
  await user.watch()
}

async function afterFault(name: string) {
  const user = await userOf()
  await user.act(WEB)
  await user.act({ do: name, agent: 'agent-1' })
  return user
}

it('drains a host instead of powering it off, and compares the two incidents by their causes', async () => {
  const user = await afterFault('powerOff')
  expect(await labelsOf(user)).toEqual(['Restart agent-1', 'Replay with /web spread out', 'Drain it instead'])
  await choose(user, 'Drain it instead')
  expect(user.branch().document.actions.slice(1)).toEqual([{ do: 'drainAgent', agent: 'agent-1', atMs: 20_000 }])
  expect((await labelsOf(user))[0]).toBe('Compare with the power-off')
  await choose(user, 'Compare with the power-off')
  expect(user.read()).toEqual([
    expect.stringMatching(/^In “Drain agent-1”, \/web is down for 1\ss instead of 86\ss$/),
    expect.stringMatching(/^\/web \[Down: 1[.\d]*\ss \| 86\ss\]$/),
    expect.stringContaining('nobody waits for missed pings'),
    expect.stringContaining('A dead host closes no connection'),
  ])
})

it('powers a host off instead of draining it', async () => {
  const user = await afterFault('drainAgent')
  await choose(user, 'Power it off instead')
  expect(user.read().join()).toMatch(/\/web was down for 86\ss/)
  expect((await labelsOf(user))[0]).toBe('Compare with the drain')
})

it('only appends suggestions when the trial of a replay ends', async () => {
  const user = await afterFault('powerOff')
  const whileTesting = (): string[] => {
    const { now, chapter, result } = user.moment()
    const { experiments, mayCompare } = suggestionsAt(now, { chapter, result }, false, null)
    const entries = experimentEntries(user.app, WORDS, now, experiments, { mayCompare, result, isTesting: true })
    return entries.map(({ label }) => label)
  }
  expect(whileTesting()).toEqual((await labelsOf(user)).slice(0, 1))
  await choose(user, 'Replay with /web spread out')
  expect(whileTesting()).toEqual(['Compare with before', 'Restart agent-1'])
  expect((await labelsOf(user)).slice(0, 2)).toEqual(whileTesting())
})

it('names a crash after its step, and does not say that an earlier one leaves out the same crash', async () => {
  const user = await userOf()
  await user.act(WEB)
  const { trace } = user.branch()
  const crashAfter = async (step: number): Promise<void> => {
    const ordinal = trace.name.findLastIndex(
      (_, k) => k < trace.count && trace.typeOf(k) === 'sent' && trace.stepOf(k) === step && trace.at[k] < 11_050,
    )
    user.app.playback.selectRow({ ordinal })
    await user.act({ do: 'crashMaster' })
  }
  await crashAfter(7)
  await crashAfter(5)
  const { branches } = user.app.store.getState()
  expect([branches.b1.name, branches.b2.name]).toEqual([
    'After step 7: Crash the master',
    'After step 5: Crash the master',
  ])
  expect(user.branch().leftOut ?? []).toEqual([])
  const namesBeside = (right: string) => sideNames(WORDS, branches, { left: 'b2', right }, (id) => branches[id].name)
  expect(namesBeside('b1')).toEqual({ left: 'After step 5', right: 'After step 7' })
  expect(namesBeside('b0')).toEqual({ left: 'Crash the master', right: 'Before' })
})

it('compares a power-off with the drain that it has replaced, whatever that drain’s options', async () => {
  const user = await userOf()
  await user.act(WEB)
  await user.act({ do: 'drainAgent', agent: 'agent-1', markGone: true })
  const entries = await user.suggestions()
  entries.find(({ label }) => label === 'Power it off instead').run()
  await user.watch()
  expect((await user.suggestions()).map(({ label }) => label)).toContain('Compare with the drain')
})

const nginx = (instances, more = {}) => ({
  ...WEB,
  app: {
    id: '/nginx',
    cpus: 1,
    mem: 256,
    instances,
    container: { type: 'DOCKER', docker: { image: 'nginx' } },
    ...more,
  },
})

it.each([
  ['has no resources left', nginx(9)],
  ['has one instance per host', nginx(3, { constraints: [['hostname', 'UNIQUE']] })],
])('offers the drain, and then the comparison, if the app is still waiting because it %s', async (_, submission) => {
  const user = await userOf()
  await user.act(submission)
  await user.act({ do: 'powerOff', agent: 'agent-1' })
  expect(await labelsOf(user)).toEqual(['Restart agent-1', 'Drain it instead'])
  await choose(user, 'Drain it instead')
  expect((await labelsOf(user))[0]).toBe('Compare with the power-off')
})

it('offers the drain after watching a row of What if', async () => {
  const user = await afterFault('powerOff')
  const { value: plan } = planAt(user.moment().now, user.branch().document, WORDS, { setting: 'missedPings' })
  void watchRow(user.app, plan, 1, branchNameOf(WORDS.with('whatIf'), plan, 1))
  await user.watch()
  expect(await labelsOf(user)).toEqual(['Compare with before', 'Restart agent-1', 'Drain it instead'])
})

it('explains a longer degradation by the missed pings, and not by what kept the app up', async () => {
  const user = await userOf()
  await user.act(nginx(6))
  await user.act({ do: 'powerOff', agent: 'agent-2' })
  await choose(user, 'Drain it instead')
  await choose(user, 'Compare with the power-off')
  expect(user.read()).toEqual([
    expect.stringMatching(/^In “Drain agent-2”, \/nginx is degraded for [\d.]+\ss instead of \d\d\ss$/),
    expect.stringContaining('Degraded'),
    expect.stringContaining('nobody waits for missed pings'),
    expect.stringContaining('A dead host closes no connection'),
  ])
})

it('compares the service of two runs in which the app stays degraded', async () => {
  const user = await userOf()
  await user.act(nginx(9))
  await user.act({ do: 'powerOff', agent: 'agent-1' })
  await choose(user, 'Drain it instead')
  await choose(user, 'Compare with the power-off')
  const [headline, figures, , cause] = user.read()
  expect(cause).toMatch(/^\d\d\ss until the master noticed/)
  expect(headline).toMatch(/^In “Drain agent-1”, \/nginx has 5 of 9 instances for 0\.1\ss instead of 81\ss$/)
  expect(figures).toMatch(/\[At worst: 5 of 9 for 0\.1\ss \| 5 of 9 for 81\ss\]/)
})

it('compares two lost messages until one of them is repaired, five minutes later', async () => {
  const { app, work, read, at } = await userOf()
  const losing = (from, to, name) => ({
    ...APP,
    actions: [...APP.actions, { atMs: 10_000, do: 'loseNext', from, to, name }],
    untilMs: 400_000,
  })
  app.intents.openDocument(losing('master', 'driver:marathon', 'ResourceOffersMessage'), { name: '', base: null })
  work()
  app.playback.seekTime(12_000)
  startComparison(app, addBranch(app.opener.writer, losing('driver:marathon', 'master', 'ACCEPT'), 'Lost accept'))
  const [headline, figures] = read()
  expect(headline).toMatch(/^In “.+”, \/web has 0 of 1 instance running instead of 1$/)
  expect(figures).toBe('/web [Serving: 0 of 1 | 1 of 1]')
  expect(at()).toBeGreaterThan(315_000)
})

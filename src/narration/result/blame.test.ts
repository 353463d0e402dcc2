// @module-tag long
import { range } from 'd3'
import { beforeAll, describe, expect, it } from 'vitest'
import { faultsOn, faultsRepairedBy } from '#facts/history/faults.ts'
import { historyOf } from '#facts/history/history.ts'
import { judge, verdictOf } from './blame.fixture.ts'
import { pauseAfter, resultOfCase } from './result.fixture.ts'
import { submissionOrders } from './submissions.fixture.ts'
import { HAS_NIGHTLY_SEEDS, seeds } from '#verification/truth/seeds.fixture.ts'
import { resultsOfRun } from '#verification/truth/userRun.fixture.ts'

/** The kinds of workload and of overlap in a run. */
function casesOf(pause): unknown[] {
  const { workloads, actions } = historyOf(pause)
  return [
    ...workloads.map(({ kind }) => kind),
    ...actions.flatMap((step) => [step.action.do, faultsRepairedBy(pause, step).length > 0 && 'repair']),
    pause.scenario.agents.some(({ id }) => faultsOn(pause, id, pause.ordinal).length > 1) && 'two faults on a host',
  ]
}

/** Empty if the result is right. */
function problemOf(pause, { blamed, misnamed, omitted, unexplained } = judge(pause)): string {
  // A repair does not repeat the headline of its fault.
  const missing = omitted.filter(({ isEarlier, isNamed }) => !isEarlier && !isNamed)
  const found = Object.entries({ blamed, misnamed, missing, unexplained }).filter(([, list]) => list.length > 0)
  return found.length > 0 ? [...pause.lines, JSON.stringify(Object.fromEntries(found))].join('\n') : ''
}

const SEEDS = process.env['BLAME_SEEDS'] ? seeds(Number(process.env['BLAME_SEEDS'])) : seeds(3, { nightly: 8 })
const casesBySeed = new Map<number, unknown[]>()

it.for(SEEDS)('each result of seed %i names a cause if it is the only one, and no other', (seed, { task }) => {
  const results = []
  Object.assign(task.meta, { results })
  for (const pause of resultsOfRun(seed)) {
    const verdict = judge(pause)
    const problem = problemOf(pause, verdict)
    results.push({ hasNoClaim: verdict.claims.length === 0, ...(problem && { problem, document: pause.document }) })
    casesBySeed.set(seed, [...(casesBySeed.get(seed) ?? []), ...casesOf(pause)])
  }
  expect(results.flatMap(({ problem }) => problem ?? [])).toEqual([])
})

/** The result with another cause in the place of each one that it names. */
function withCause({ result, ...pause }, atMs: number) {
  const swapped = (part) => ({ ...part, cause: part.cause && { atMs }, parts: part.parts?.map(swapped) })
  return { ...pause, result: { ...swapped(result), others: result.others.map(swapped) } }
}

// In each run, a later action would have done the same damage as the cause. The other times are those of harmless actions.
it.each([
  ['agent-restart-in-crash-loop', 26_000, [10_000, 32_000, 42_000]],
  ['drain-in-crash-loop', 45_000, [5000]],
  ['gone-in-crash-loop', 35_000, [20_000, 50_000]],
  ['repeated-failing-update', 45_000, [35_000, 57_000]],
  ['rollback-of-scaling', 30_000, [25_000, 37_000]],
  ['reboot-after-power-off', 58_500, [20_000, 50_500, 59_000]],
  ['gone-behind-one-way-cut', 51_000, [45_000]],
  ['power-off-beside-bcs-surplus', 38_000, [140_000]],
])(
  'the judge accepts the first cause in %s, and rejects false ones',
  { timeout: 120_000 },
  (name, causeMs, falseMs) => {
    const pause = resultOfCase(name)
    const verdict = judge(pause)
    expect(verdict.named[0].causeMs).toBe(causeMs)
    expect(problemOf(pause, verdict)).toBe('')
    expect(falseMs.filter((atMs) => judge(withCause(pause, atMs)).misnamed.length === 0)).toEqual([])
  },
)

it('the cause of a shortfall does not hide its outage', { timeout: 120_000 }, () => {
  const pause = resultOfCase('reactivation-beside-unhealthy')
  expect(pause.result.detail).toMatch(/degraded for .*(?:was|been) down/)
  expect(problemOf(pause)).toBe('')
})

// Saved runs with overlapping faults, and what the result of their last action says.
it.each([
  ['reactivation-beside-dead-host', '/db still has only 1 of 4 instances It was down for 92 s.'],
  [
    'failure-before-first-crash',
    'from 92 s to 97.6 s, and from 102.1 s on. It might have happened without this action too.',
  ],
  ['recovery-of-failing-pod', '/pair is running again After /pair was submitted, /pair was short of instances.'],
  ['restart-after-drain', 'Meanwhile: /db: was down for 2.6 s; now 1 of 2 /web: was down for 1.6 s; now 1 of 2'],
  ['failing-pod-on-dead-host', '/pair: was down for 6.1 s'],
  ['duplicates-in-rollback', 'Meanwhile: /web: 6 serving instead of 4 during an upgrade'],
  ['upgrade-behind-cut', 'agent-2 was cut: /db: had 1 duplicate for 13 s'],
  ['cancel-beside-crashed-agent', 'Since the agent process on agent-2 crashed, /db has too many instances'],
  ['first-outage-after-rollback', 'Meanwhile: /db: down for'],
  ['restart-after-teardown', 'Meanwhile: /db: down for 16 s so far /web: down for 5 s so far'],
  ['rack-outage-beside-surplus', '/web: was degraded for 120 s'],
  ['shutdown-during-backoff', '/db is running again 1 instance on agent-1. Meanwhile: /db: was down for 3 s'],
  ['rack-restart-in-crash-loop', '/db is still down. Since /db was updated'],
  ['expunged-duplicate', '/web: kept running for 22 s after it was stopped'],
  ['drain-without-marathon', 'Meanwhile: /pair: down for 12 s so far'],
  ['update-after-failures', 'An earlier change had left /web short of instances.'],
  ['executor-crash-before-first-crash', 'for 128 s. It might have happened without this action too.'],
  ['launch-fault-on-failing-program', 'Meanwhile: /shop/cart: down again'],
  ['repeated-drain', 'Since the request to drain rack b: /db: only 2 of 4 serving'],
  ['scale-up-beside-surplus', 'agent-1 was cut, /web has too many instances: 4 serving instead of 3.'],
  ['update-beside-surplus', 'Meanwhile: /db: 4 serving instead of 2'],
  ['delay-during-recovery', 'proc-0 is running again After the request to kill an instance of proc-0'],
  ['kill-after-power-off', '/web: only 2 of 3 serving'],
  ['recovery-beside-surplus', 'are cut off”, /shop/cart has too many instances: 5 serving instead of 4.'],
  ['marathon-restart-after-cut', '/db: had 1 duplicate for 23 s /shop/cart: had 1 duplicate for 23 s'],
  ['rack-drain-after-cut', '[8 s waiting for an offer] /shop/cart: down for 8 s so far'],
])('the result of %s is right', { timeout: 120_000 }, (name, text) => {
  const pause = resultOfCase(name)
  expect(pause.lines.join(' ')).toContain(text)
  expect(problemOf(pause)).toBe('')
})

// Known to be wrong: one of two faults on a host decides the damage, but only another run can show which.
describe.each([
  ['drain-after-power-off', '/web', 'only 1 of 4 serving'],
  ['power-off-after-heal', '/db', 'down for 2.7 s so far'],
  ['power-off-after-shutdown', '/web', 'only 1 of 2 serving'],
  ['surplus-behind-one-way-cut', 'proc-0', '3 serving instead of 2'],
])('the result of %s', (name, app, text) => {
  let pause
  let verdict
  // An exception must not pass as the expected failure.
  beforeAll(() => {
    pause = resultOfCase(name)
    verdict = judge(pause)
  }, 120_000)

  it(`lists the damage of ${app}, and blames no wrong action`, () => {
    const { lines } = pause.result.groups.find(({ heading }) => heading === 'Meanwhile')
    expect(lines.find((line) => line.name === app).text.replaceAll('\u00a0', ' ')).toBe(text)
    expect(problemOf(pause, { ...verdict, unexplained: verdict.unexplained.filter((id) => id !== app) })).toBe('')
  })

  it.fails('names its cause', () => expect(problemOf(pause, verdict)).toBe(''))
})

it.runIf(HAS_NIGHTLY_SEEDS)('those runs have repairs, overlapping faults and launch faults', () => {
  const cases = SEEDS.flatMap((seed) => casesBySeed.get(seed) ?? [...resultsOfRun(seed)].flatMap(casesOf))
  const faults = ['repair', 'two faults on a host', 'failLaunches', 'loseNext', 'drainAgent', 'cutLink']
  expect(cases).toEqual(expect.arrayContaining(['pod', 'process', ...faults]))
})

it.each(range(1, 7))('the result of the submissions %i names each app, and does not depend on their order', (seed) => {
  const documents = submissionOrders(seed)
  const pauses = documents.map((document) => pauseAfter(document, 5000))
  expect(new Set(pauses.map(verdictOf)).size, pauses.map(verdictOf).join('\n')).toBe(1)
  const ids = documents[0].actions.flatMap(({ app, group }) => group?.apps ?? app).map(({ id }) => id)
  for (const { lines } of pauses) expect(ids.filter((id) => !lines.join(' ').includes(id))).toEqual([])
})

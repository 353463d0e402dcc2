// @module-tag long
import { wordsFor } from '#content/locales/allLanguages.ts'
import { explanationLines } from '#narration/chapters/explanation.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { describe, expect, it } from 'vitest'
import { FULL_BUDGET } from './budget.ts'
import { appSubject, explainWithFixes } from './explainWithFixes.ts'
import { cluster, momentOf, submit } from './incidents.fixture.ts'
import { act, agents, ask, frameworks, marathon } from './retold/table.fixture.ts'

const web = (app: object = {}) => submit(5000, { id: '/web', cmd: 'serve', cpus: 1, mem: 256, ...app })
const UNIQUE = { instances: 2, constraints: [['hostname', 'UNIQUE']] }
const VOLUME = {
  container: { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent: { size: 100 } }] },
}
const DISK = 'cpus:4;mem:4096;disk:1000'
const DATA = frameworks(marathon({ role: 'data' }))

function bcs(restartPolicy: object, simulate: object, ...actions: readonly object[]): ScenarioDocument {
  const spec = { procName: 'game', startCmd: './start.sh', pidFile: '/run/game.pid', simulate }
  const process = { kind: 'process', metadata: { name: 'game' }, restartPolicy, spec }
  const submitted = act(5000, 'submitProcess', { framework: 'bcs', process })
  return cluster([agents(1, DISK)], [submitted, ...actions], frameworks({ id: 'bcs', kind: 'bcs' }))
}

function answerAt(document: ScenarioDocument, seconds: number, id = '/web', budget = FULL_BUDGET) {
  const ending = { ...document, untilMs: seconds * 1000 }
  const [moment, subject] = [momentOf(ending, seconds * 1000), appSubject(id, document)]
  const answer = explainWithFixes(ending, moment, subject, budget)
  return {
    ...answer,
    text: explanationLines(wordsFor('en', 'chapters'), moment.scenario, subject, answer).join('\n'),
  }
}

describe('what happens next', () => {
  const strategy = { ...UNIQUE, unreachableStrategy: { inactiveAfterSeconds: 120, expungeAfterSeconds: 240 } }
  const cut = [
    web(strategy),
    act(20_000, 'cutLink', { between: ['n-1', 'master'] }),
    act(30_000, 'addAgent', { agent: { id: 'spare' } }),
  ]

  it('is the reconciliation, long after the strategy’s time is over, whatever the scenario does later', () => {
    const healed = act(410_000, 'healLink', { between: ['n-1', 'master'] })
    const { since, facts, next, text } = answerAt(cluster([agents(2)], [...cut, healed]), 400)
    expect([since, facts.how]).toEqual([20_000, 'overdue'])
    expect(next).toMatchObject({ why: null, event: 'reconciliation', eventAtMs: 615_000 })
    expect(text).toMatch(
      /\nIf you do nothing, Marathon reacts at its next reconciliation, and 3 instances are serving instead of 2 at 616/,
    )
  })

  it('is absent if the budget ends first', () => {
    expect(
      answerAt(cluster([agents(2)], cut), 40, '/web', { ...FULL_BUDGET, maxRuns: 0, nextEvents: 50 }),
    ).not.toHaveProperty('next')
  })

  it('is another cause if a filter outlasts the maintenance', () => {
    const window = act(3000, 'scheduleMaintenance', { agent: 'n', startMs: 40_000, durationMs: 20_000 })
    const { facts, next } = answerAt(
      cluster([agents(1)], [window, web()], frameworks(marathon({ flags: { drainingSeconds: 300 } }))),
      20,
    )
    expect(facts).toMatchObject({ how: 'soon', fromMs: 40_000, untilMs: 60_000 })
    expect(next).toMatchObject({ atMs: 60_001, why: 'Filtered', event: 'maintenanceEnds' })
  })

  it('is not the news of an end that the master had missed, but the launch after it', () => {
    const oneWay = [
      act(20_000, 'cutOneWay', { from: 'n', to: 'master' }),
      act(50_000, 'healLink', { between: ['n', 'master'] }),
    ]
    const { next } = answerAt(cluster([agents(1)], [web({ cmd: 'sleep 25; exit 1' }), ...oneWay]), 55)
    expect((next?.atMs ?? 0) - (next?.eventAtMs ?? 0)).toBeGreaterThan(500)
  })

  it('is null for an app that runs', () => expect(answerAt(cluster([agents(1)], [web()]), 20).next).toBeNull())
})

describe('the scheduler’s own reason', () => {
  it('is the volume of an instance whose agent is drained', () => {
    const pinned = web({ ...VOLUME, cpus: 3, instances: 2 })
    const { text, fixes } = answerAt(
      cluster([agents(2, DISK)], [pinned, act(20_000, 'drainAgent', { agent: 'n-1' })], DATA),
      40,
    )
    expect(text).toContain(
      'An instance is bound to n-1 for its volume and can run nowhere else, but that agent was deactivated for draining.',
    )
    expect(fixes[0]?.does).toBe('reactivateAgent')
  })

  it('is a restart policy that is used up, and nothing changes', () => {
    const answer = answerAt(bcs({ policy: 'OnFailure', maxtimes: 1 }, { runMs: 5000, exitCode: 2 }), 60, 'game')
    expect(answer).toMatchObject({
      why: 'NotRescheduled',
      facts: { how: 'maxtimes' },
      failures: { count: 2 },
      next: null,
    })
    expect(answer.text).toContain('will still be waiting in an hour')
  })

  it('is a process of BCS that the order to stop does not reach', () => {
    const cut = act(20_000, 'cutLink', { between: ['n', 'master'] })
    const stop = act(30_000, 'stopProcess', { framework: 'bcs', process: 'game' })
    const { text } = answerAt(bcs({ policy: 'Never' }, {}, cut, stop), 50, 'game')
    expect(text).toContain('bcs wants to stop one instance on n, but no kill can get through')
  })

  it('is an old instance that does not stop, although the new one serves', () => {
    const stubborn = web({ cmd: "trap '' TERM; sleep 9000", taskKillGracePeriodSeconds: 100 })
    const answer = answerAt(cluster([agents(1)], [stubborn, ask(15_000, 'restartApp', { app: '/web' })]), 60)
    expect(answer).toMatchObject({
      waiting: true,
      why: 'KillUnanswered',
      instances: { running: 1, old: 1 },
      next: { event: 'killGraceEnds' },
    })
  })

  it('is a failed check, not the grace period, if the instance had been healthy', () => {
    const healthChecks = [
      { protocol: 'HTTP', portIndex: 0, gracePeriodSeconds: 15, intervalSeconds: 5, maxConsecutiveFailures: 1 },
    ]
    const { text } = answerAt(
      cluster([agents(1)], [web({ healthChecks }), act(30_000, 'setHealth', { task: '/web', healthy: false })]),
      60,
    )
    expect(text).toContain('it had been healthy')
  })
})

describe('a fix', () => {
  const quick = { ...FULL_BUDGET, nextEvents: 0 }
  const kindsAt = (document: ScenarioDocument, seconds: number) =>
    answerAt(document, seconds, '/web', quick).fixes.map(({ does, also = [] }) =>
      [does, ...also.map((part) => part.does)].join(),
    )

  it('restarts a scheduler that is down before it repairs anything else', () => {
    const faults = [ask(20_000, 'crashScheduler', {}), act(25_000, 'cutLink', { between: ['n-1', 'master'] })]
    expect(kindsAt(cluster([agents(2)], [web(UNIQUE), ...faults]), 40)).toEqual(['restartScheduler,healLink'])
  })

  it('raises the timeout that is going to abort a pull', () => {
    const image = { container: { type: 'DOCKER', docker: { image: 'model:1' } } }
    expect(kindsAt(cluster([agents(1, DISK, { imagePullMs: 100_000 })], [web(image)]), 20)).toEqual([
      'longerRegistration',
    ])
  })

  it('accepts the role of an agent whose ports are unreserved', () => {
    const reserved = cluster([agents(1, 'cpus(data):4;mem(data):4096')], [web({ acceptedResourceRoles: ['*'] })], DATA)
    expect(answerAt(reserved, 20, '/web', quick)).toMatchObject({
      facts: { unaccepted: 'n' },
      fixes: [{ does: 'anyRole' }, { change: [{ value: { agent: { id: 'agent-2' } } }] }],
    })
  })
})

describe('a promised launch', () => {
  it('includes the download on a copy of an agent', () => {
    const actions = [web({ fetch: [{ uri: 'http://example.com/a' }] }), act(15_000, 'drainAgent', { agent: 'slow' })]
    const { fixes } = answerAt(cluster([{ id: 'slow', resources: DISK, fetchMs: 25_000 }], actions), 30)
    expect(fixes.find(({ does }) => does === 'addAgentLike')?.launchesAtMs).toBeGreaterThan(30_000)
  })

  it('is not that of a batch task that has ended behind a cut link', () => {
    const job = frameworks({ id: 'etl', kind: 'batch', tasks: [{ id: 'a', cpus: 3, count: 3, runMs: 30_000 }] })
    const link = { between: ['n-1', 'master'] }
    const document = cluster([agents(2, DISK)], [act(10_000, 'cutLink', link), act(55_000, 'healLink', link)], job)
    const answer = explainWithFixes(document, momentOf(document, 43_000), { framework: 'etl' })
    expect(answer).toMatchObject({ why: 'Unreachable', launchesAnywayAtMs: null, fixes: [] })
  })
})

it('does not give the end of a later launch delay as that of the present one', () => {
  const lose = act(4000, 'loseNext', { from: 'master', to: 'node', name: 'ApplyOperationMessage' })
  const scale = act(50_000, 'scaleApp', { framework: 'marathon', app: '/web', instances: 2, force: true })
  const document = cluster([{ id: 'node', resources: 'cpus:4;mem:4096;disk:150' }], [lose, web(VOLUME), scale], DATA)
  const { why, facts, next } = answerAt({ ...document, seed: 3 }, 58.5, '/web', { ...FULL_BUDGET, maxRuns: 0 })
  expect(why).toBe('Backoff')
  expect(next?.eventAtMs).toBeGreaterThan(Number(facts.untilMs))
  expect(next?.event).not.toBe('backoffEnds')
})

it('does not call the ping that brings an agent back its removal', () => {
  const close = act(20_000, 'closeConnection', { of: 'master', peer: 'n-1' })
  const restart = act(22_000, 'restartApp', { framework: 'marathon', app: '/web' })
  expect(answerAt(cluster([agents(2)], [web(UNIQUE), close, restart], { seed: 3 }), 27).next).toMatchObject({
    event: 'other',
    outcome: 'ends',
  })
})

it('dates a fix by its launch, not by a later restart of the scheduler', () => {
  const outage = ['crashScheduler', 'restartScheduler'].map((name, k) =>
    act(15_000 + k * 1000, name, { framework: 'marathon' }),
  )
  const { fixes } = answerAt(cluster([agents(1, 'cpus(a):4;mem(a):4096')], [web({}), ...outage]), 20, '/web', {
    ...FULL_BUDGET,
    nextEvents: 0,
  })
  expect(fixes.find(({ fromMs }) => fromMs === 0).launchesAtMs).toBeLessThan(15_000)
})

// @module-tag long
import { wordsFor } from '#content/locales/allLanguages.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceOutagesOf } from '#facts/history/service.ts'
import { explanationLines } from '#narration/chapters/explanation.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import { applyPatch } from '#model/patch.ts'
import { describe, expect, it } from 'vitest'
import { FULL_BUDGET } from './budget.ts'
import { explainWithFixes } from './explainWithFixes.ts'
import { cluster, explainAt, momentOf, submit } from './incidents.fixture.ts'
import { act, agents, ask, frameworks, marathon, quota } from './retold/table.fixture.ts'

const web = (app: object = {}) => submit(2000, { id: '/web', cmd: 'serve', cpus: 1, mem: 256, ...app })
const update = (app: object, atMs = 30_000) => ask(atMs, 'updateApp', { app: { id: '/web', ...app }, force: true })
const checked = (protocol: string) => ({
  healthChecks: [{ protocol, portIndex: 0, gracePeriodSeconds: 15, intervalSeconds: 5, timeoutSeconds: 2 }],
})
const pod = (shell: string) => ({
  id: '/web',
  containers: [{ name: 'c', resources: { cpus: 1, mem: 64 }, exec: { command: { shell } } }],
})
const NEVER_HEALTHY = { env: { MESOSCOPE_HEALTHY_AFTER: 'never' } }
const FREE = { outageMs: 0, safeguards: [], missing: 0 }
const ONLY_FIXES = { ...FULL_BUDGET, nextEvents: 0 }
const ONLY_NEXT = { ...FULL_BUDGET, maxRuns: 0 }

function answerAt(seconds: number, actions: readonly object[], more = {}, budget = ONLY_FIXES) {
  const document = cluster([agents(3, 'cpus:4;mem:4096;disk:9000')], actions, { untilMs: null, ...more })
  const moment = momentOf({ ...document, untilMs: seconds * 1000 }, seconds * 1000)
  const subject = { app: '/web' }
  const answer = explainWithFixes(document, moment, subject, budget)
  const text = explanationLines(wordsFor('en', 'chapters'), moment.scenario, subject, answer).join('\n')
  return { ...answer, text, kinds: answer.fixes.map(({ does }) => does) }
}

describe('a later action', () => {
  it('does not lend its revive to a fix', () => {
    const cut = act(20_000, 'cutLink', { between: ['marathon', 'master'] })
    const scale = ask(26_000, 'scaleApp', { app: '/web', instances: 4 })
    expect(answerAt(40, [web(), cut, scale, submit(50_000, { id: '/db' })]).kinds).toEqual(['healAndRestart'])
  })

  it('does not hide that the launched task fails', () => {
    expect(
      answerAt(30, [web({ cmd: 'sleep 2; exit 1', instances: 3 }), update({ cmd: 'serve' }, 45_000)]).kinds,
    ).toEqual([])
  })

  it('does not hide a failure just before its new version', () => {
    const actions = [
      ask(3000, 'request', podRequest(pod('sleep 2; exit 1'))),
      ask(45_000, 'request', { ...podRequest(pod('serve'), '/web'), query: { force: 'true' } }),
    ]
    expect(answerAt(30, actions).launchesAnywayAtMs).toBeGreaterThan(45_000)
  })

  it('that scales down is no launch', () => {
    const scale = ask(50_000, 'scaleApp', { app: '/web', instances: 3, force: true })
    const { launchesAnywayAtMs, text } = answerAt(30, [web({ cpus: 3, instances: 4 }), scale])
    expect(launchesAnywayAtMs).toBeNull()
    expect(text).toContain('all 3 are serving at 51.1')
  })
})

describe('an upgrade without room', () => {
  it('stops as few old instances as it must', () => {
    const { fixes } = answerAt(60, [web({ cpus: 4, instances: 3 }), update({ cmd: 'next' })])
    expect(fixes[0]).toMatchObject({
      change: [{ value: { app: { upgradeStrategy: { minimumHealthCapacity: 0.66 } } } }],
      price: FREE,
    })
    expect(fixes.filter(({ does }) => does === 'oldFirst')).toHaveLength(1)
  })

  it.each([
    [undefined, 1],
    [{ minimumHealthCapacity: 1, maximumOverCapacity: 0.5 }, 0.5],
  ])('changes only minimumHealthCapacity of the strategy %j', (upgradeStrategy, maximumOverCapacity) => {
    const app = web({ cpus: 4, instances: 3, ...(upgradeStrategy && { upgradeStrategy }) })
    const [{ change }] = answerAt(60, [app, update({ cmd: 'next' })]).fixes
    expect(change[0].value.app.upgradeStrategy).toEqual({ minimumHealthCapacity: 0.66, maximumOverCapacity })
  })

  it('stops the only instance last, and names the outage', () => {
    const { kinds, text } = answerAt(60, [web({ cpus: 4 }), update({ cmd: 'next' })], { agents: [agents(1)] })
    expect(kinds).toEqual(['addAgentLike', 'oldFirst'])
    expect(text).toContain('/web is down from 60 s to 61.1 s')
  })
})

it('prices the outage that the run with the fix then has', () => {
  const actions = [web({ cpus: 4, ...checked('HTTP') }), update({ cmd: 'next' })]
  const document = cluster([agents(1)], actions)
  const fix = explainAt(document, '/web', 60_000).fixes.find(({ does }) => does === 'killOld')
  const fixed = momentOf({ ...applyPatch(document, fix.change).value, untilMs: 120_000 }, 120_000)
  const outages = serviceOutagesOf(historyOf(fixed).workload('/web'), fixed)
  expect(outages.map(({ fromMs, toMs }) => toMs - fromMs)).toEqual([fix.price.outageMs])
})

describe('a failing new version is rolled back', () => {
  it('and keeps its health check', () => {
    expect(answerAt(60, [web(), update({ ...NEVER_HEALTHY, ...checked('HTTP') })]).kinds).toEqual(['cancelUpgrade'])
  })

  it('to the last good one, after its deployment has ended', () => {
    const actions = [web(), update({ cmd: 'sleep 8; exit 1' }), update({ cmd: 'sleep 2; exit 1' }, 35_000)]
    expect(answerAt(60, actions).fixes).toMatchObject([{ does: 'rollBack', facts: { version: 1 } }])
  })

  it('without an outage of the version before', () => {
    const healthChecks = [{ protocol: 'COMMAND', command: { value: './healthy' }, gracePeriodSeconds: 7200 }]
    const { fixes } = answerAt(60, [web({ instances: 2 }), update({ ...NEVER_HEALTHY, healthChecks })])
    expect(fixes).toMatchObject([{ does: 'cancelUpgrade', price: FREE }])
  })

  it.each([
    ['powerOff', 60],
    ['powerOff', 200],
    ['crashAgent', 60],
  ])('together with the restart of its only agent, after %s, at %i s', (outage, seconds) => {
    const actions = [web(), update({ ...NEVER_HEALTHY, ...checked('HTTP') }), act(35_000, outage, { agent: 'n' })]
    const { fixes, text } = answerAt(seconds, actions, { agents: [agents(1)] })
    expect(fixes).toMatchObject([{ does: 'cancelUpgrade', also: [{ does: 'restartAgent' }] }])
    expect(text).toContain('Roll back /web, and restart n')
  })

  it('in a pod', () => {
    const actions = [
      ask(2000, 'request', podRequest(pod('serve'))),
      ask(30_000, 'request', podRequest(pod('sleep 3; exit 1'), '/web')),
    ]
    expect(answerAt(60, actions).kinds).toEqual(['rollBack'])
  })
})

it.each([
  [['rack', 'UNIQUE'], 4, 3],
  [['rack', 'MAX_PER', '2'], 6, 2],
  [['rack', 'GROUP_BY', '3'], 6, 2],
])('adds as many racks as %j needs, before it drops the constraint', (constraint, instances, count) => {
  const oneRack = { agents: [agents(1, 'cpus:8;mem:4096', { attributes: { rack: 'new' } })] }
  expect(answerAt(30, [web({ instances, constraints: [constraint] })], oneRack).fixes).toMatchObject([
    { does: 'addAgentWith', facts: { count }, price: FREE },
    { does: 'dropConstraint', price: { safeguards: ['spread'] } },
  ])
})

it('says that an added agent is in a new rack, without its made-up name', () => {
  const oneRack = { agents: [agents(1, 'cpus:8;mem:4096', { attributes: { rack: 'a' } })] }
  const { text } = answerAt(30, [web({ instances: 2, constraints: [['rack', 'UNIQUE']] })], oneRack)
  expect(text).toContain('Add an agent in a new rack with 8 CPUs')
})

it('lists a fix last that leaves instances missing, and says so', () => {
  const { kinds, text } = answerAt(30, [web({ cpus: 5, instances: 13 })])
  expect(kinds).toEqual(['addAgent', 'ask'])
  expect(text).toContain('it leaves 10 instances missing')
})

describe('the forecast', () => {
  it('has all instances that pass their checks together', () => {
    const { next } = answerAt(15, [web({ instances: 3, ...checked('MESOS_HTTP') })], {}, ONLY_NEXT)
    expect(next).toMatchObject({ outcome: 'ends', running: 3, event: 'checkPasses' })
  })

  it.each(['MESOS_HTTP', 'HTTP'])('tells the loop of a failing %s check', (protocol) => {
    const { text } = answerAt(15, [web({ ...NEVER_HEALTHY, ...checked(protocol) })], {}, ONLY_NEXT)
    expect(text).toContain('killed and launched again and again')
  })

  it('does not call a suppression a revive', () => {
    const tcp = (intervalSeconds: number) => ({
      cmd: 'serve',
      healthChecks: [{ protocol: 'TCP', portIndex: 0, intervalSeconds, timeoutSeconds: 1 }],
    })
    const apps = [
      { id: '/db', ...tcp(30), env: { MESOSCOPE_HEALTHY_AFTER: '5' } },
      { id: '/queue', ...tcp(2), env: { MESOSCOPE_HEALTHY_AFTER: '3' }, dependencies: ['/db'] },
      { id: '/cache', ...tcp(2), env: { MESOSCOPE_HEALTHY_AFTER: '3' }, dependencies: ['/db'] },
      { id: '/web', cmd: 'serve', dependencies: ['/queue'] },
    ]
    const { next } = answerAt(20, [ask(3000, 'submitGroup', { group: { id: '/', apps } })], {}, ONLY_NEXT)
    expect(next).toMatchObject({ why: 'OffersSuppressed', event: 'other' })
  })
})

describe('a deletion hangs', () => {
  const destroy = ask(30_000, 'destroyApp', { app: '/web' })
  const cut = act(20_000, 'cutLink', { between: ['master', 'n'] })
  const stubborn = web({ cmd: "trap '' TERM; sleep 9000", taskKillGracePeriodSeconds: 100 })
  it.each([
    ['behind a cut link', [web(), cut, destroy], 'markedUnreachable', 'healLink'],
    ['on a process that does not stop', [stubborn, destroy], 'killGraceEnds', 'shorterShutdown'],
  ])('%s', (_, actions, event, fix) => {
    const answer = answerAt(50, actions, { agents: [agents(1)] }, FULL_BUDGET)
    expect(answer).toMatchObject({
      why: 'KillUnanswered',
      since: 40_005,
      next: { outcome: 'ends', event },
      kinds: [fix],
    })
    expect(answer.text).toContain('the deletion has been hanging since 30 s')
  })

  it('while Marathon is down', () => {
    const { text } = answerAt(50, [stubborn, destroy, ask(44_000, 'crashScheduler', {})], { agents: [agents(1)] })
    expect(text).toContain('/web is being deleted: 1 still serving at 50 s')
    expect(text).toContain('Restart Marathon: no instance is left within 81')
  })

  it('without a break when Marathon restarts', () => {
    const restart = [ask(44_000, 'crashScheduler', {}), ask(47_000, 'restartScheduler', {})]
    const answer = answerAt(50, [stubborn, destroy, ...restart], { agents: [agents(1)] }, ONLY_NEXT)
    expect(answer).toMatchObject({ waiting: true, why: 'KillUnanswered', since: 40_005 })
  })
})

it.each([
  ['crashAgent', 1],
  ['powerOff', undefined],
])('counts only old instances that live: after %s', (fault, old) => {
  const actions = [web(), update({ cpus: 4 }), act(40_000, fault, { agent: 'n' })]
  expect(answerAt(50, actions, { agents: [agents(1)] }, ONLY_NEXT).instances.old).toBe(old)
})

it('tells what of a quota is only reserved, and for which app', () => {
  const volumes = [{ containerPath: 'data', mode: 'RW', persistent: { size: 1000 } }]
  const actions = [
    submit(2000, { id: '/kafka', cpus: 2, instances: 2, container: { type: 'MESOS', volumes } }),
    ask(30_000, 'scaleApp', { app: '/kafka', instances: 0 }),
    submit(45_000, { id: '/web', instances: 3 }),
  ]
  const { facts } = answerAt(60, actions, { ...quota('data', 'cpus:5'), ...frameworks(marathon({ role: 'data' })) })
  expect(facts).toMatchObject({ used: '5', reserved: '4', reservedFor: '/kafka' })
})

describe('a job whose ACCEPT was lost', () => {
  const lose = act(0, 'loseNext', { from: 'etl', to: 'master', name: 'ACCEPT' })
  const TIMEOUT = { master: { offerTimeoutMs: 10_000 } }
  function answerFor(atMs: number, actions: readonly object[], more = {}) {
    const etl = { id: 'etl', kind: 'batch', failoverTimeoutMs: 0, tasks: [{ id: 'job', cpus: 1 }] }
    const document = cluster([agents(1)], [lose, ...actions], { frameworks: [etl], ...more })
    return explainWithFixes(document, momentOf(document, atMs), { framework: 'etl' })
  }

  it.each([
    [8000, 'acceptLost'],
    [30_500, 'acceptLost'],
  ])('is never blamed on a filter after an offer timeout: at %i ms', (atMs, how) => {
    expect(answerFor(atMs, [], TIMEOUT)).toMatchObject({
      why: 'NoOffers',
      facts: { how },
      next: null,
      fixes: [{ does: 'restartScheduler' }],
    })
  })

  it('has no open offer with a restarted master', () => {
    const failover = [act(10_000, 'crashMaster', {}), act(12_000, 'restartMaster', {})]
    expect(answerFor(40_000, failover).facts.how).toBe('acceptLost')
  })

  it('is launched anew by a scheduler without its stored data', () => {
    const etl = { framework: 'etl' }
    const restart = [act(20_000, 'crashScheduler', etl), act(25_000, 'restartScheduler', { ...etl, forgets: true })]
    const { why } = answerFor(40_000, [act(15_000, 'deactivateAgent', { agent: 'n' }), ...restart], TIMEOUT)
    expect(why).toBe('AgentsUnavailable')
  })
})

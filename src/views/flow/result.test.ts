// @module-tag long
import { RUNNING_CLUSTER } from '#content/scenarios/running-cluster.ts'
import { simulate } from '#sim/simulate.ts'
import { randomLcg, range } from 'd3'
import { describe, expect, it } from 'vitest'
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { WORDS } from '../diagram/diagram.fixture.ts'
import { findOutcomeRecord } from '#narration/pauses/outcome.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { lastChangeAt } from '#narration/result/change.ts'
import { resultOf, submit } from '#narration/result/result.fixture.ts'
import { resultLines } from '#narration/result/resultText.fixture.ts'
import { upgradeProgressAt } from './narration.ts'
import { dueResultAt, isOpen, isUnfinished } from './result.ts'

const framework = 'marathon'
const powerOff = (atMs, agent = 'agent-1') => ({ atMs, do: 'powerOff', agent })
const train = (atMs, count = 8) => ({
  atMs,
  do: 'submitTasks',
  framework: 'batch',
  tasks: [{ id: 'train', count, cpus: 1, mem: 512, runMs: 15_000 }],
})
const competition = (atMs) => [{ ...submit('/api', { instances: 3, mem: 512 }), atMs }, train(atMs)]
const update = (atMs, app) => ({ atMs, do: 'updateApp', framework, app })
const plain = (text) => text.replaceAll('\u00a0', ' ')

const runningCluster = (untilMs, ...actions) => runOf(RUNNING_CLUSTER, untilMs, actions)

const playingCluster = (untilMs, ...actions) => runOf(RUNNING_CLUSTER, untilMs, actions, true)

function runOf(document, untilMs, actions, isPlaying = false) {
  const scenario = scenarioOf({ ...document, actions: [...document.actions, ...actions], untilMs })
  const { trace } = simulate(scenario)
  const momentAt = (at) => ({ trace, scenario, at, ordinal: trace.ordinalAt(at) })
  const resultIn = (now) => dueResultAt(now, WORDS, lastChangeAt(scanOf(trace, scenario), now.ordinal), isPlaying)
  const linesIn = (now) => (resultIn(now) ? resultLines(resultIn(now)).map(plain) : [])
  return { trace, scenario, momentAt, resultIn, linesIn, linesAt: (at) => linesIn(momentAt(at)) }
}

describe('the result in Flow', () => {
  it.each([1, 2, 3])('has the text of the Overview at every result, seed %i', (seed) => {
    const random = randomLcg(seed / 7)
    const steps = [
      (atMs) => [powerOff(atMs, `agent-${1 + Math.floor(4 * random())}`)],
      (atMs) => [update(atMs, { id: '/web', env: { VERSION: '2' } })],
      (atMs) => [
        { atMs, do: 'crashMaster' },
        { atMs: atMs + 9000, do: 'restartMaster' },
      ],
      (atMs) => [{ ...submit('/big', { cpus: 3, instances: 2 }), atMs }],
      competition,
    ]
    const shuffled = steps.map((step) => ({ step, key: random() })).sort((a, b) => a.key - b.key)
    const actions = shuffled.flatMap(({ step }, n) => step(40_000 + 50_000 * n + Math.floor(35_000 * random())))
    const { trace, scenario, momentAt, linesIn } = runningCluster(400_000, ...actions)
    const overview = pageOverviewOf(trace, scenario, WORDS)
    const pauses = scenario.actions
      .map(({ atMs }) => findOutcomeRecord(overview, { trace, scenario, at: Infinity }, { atMs }))
      .filter((ordinal) => ordinal !== null)
      .map((ordinal) => ({ trace, scenario, ordinal, at: trace.at[ordinal] }))
    const later = actions.flatMap(({ atMs }) => [momentAt(atMs + 7500), momentAt(atMs + 14_500)])
    const results = [...pauses, ...later].map((now) => resultOf(now)).filter(({ result }) => result)
    // A newer request is narrated first.
    const due = results.filter(
      ({ at, result }) => !actions.some(({ atMs }) => atMs > at - 6000 && atMs <= at) || !isOpen(result),
    )
    expect(due.length).toBeGreaterThan(12)
    for (const { lines, ...now } of due) expect(linesIn(now), `at ${now.at}`).toEqual(lines)
  })

  it('keeps counting while it is open, and a later change replaces it', () => {
    const { linesAt, resultIn, momentAt } = runningCluster(140_000, powerOff(40_000), {
      ...submit('/big', { cpus: 6, mem: 6144 }),
      atMs: 130_000,
    })
    expect(linesAt(50_000)).toContain('[10 s so far, and the master has not noticed]')
    expect(linesAt(100_000)).toContain('[60 s so far, and the master has not noticed]')
    expect([100_000, 129_000].map((at) => isOpen(resultIn(momentAt(at))))).toEqual([true, false])
    expect(linesAt(138_000).slice(0, 2)).toEqual(['After /big was submitted', '/big is waiting'])
    expect(linesAt(138_000).join(' ')).toMatch(/It needs 6 CPUs.*It also needs 6 GB, which no agent has free/)
  })

  it('stays with the submitted apps when the background jobs begin', () => {
    const docker = { container: { type: 'DOCKER', docker: { image: 'nginx' } } }
    const apps = [submit('/api', docker), submit('/cache', docker)].map((action) => ({ ...action, atMs: 30_000 }))
    expect(runningCluster(60_000, ...apps).linesAt(50_000)[0]).toBe('After 2 apps were submitted')
  })

  it('calls the app with the longest stated time the last', () => {
    // The launch of /api ends last, but its stated time is the shorter one.
    const apps = [submit('/api', { cpus: 0.1, instances: 2 }), submit('/cache', { cpus: 0.1 })]
    const lines = runningCluster(38_000, ...apps.map((app) => ({ ...app, atMs: 29_622 }))).linesAt(37_000)
    expect(lines).toContain('The last was /cache, running after 0.5 s.')
    expect(lines).toContain('/api: running after 0.4 s')
  })

  it('does not forget that a job has ended when a background job starts', () => {
    const { linesAt } = runningCluster(140_000, train(70_000))
    for (const at of [90_000, 100_000, 131_000, 135_000]) expect(linesAt(at)[1]).toContain('has no tasks left')
  })

  const containers = [{ name: 'main', resources: { cpus: 1, mem: 128 }, exec: { command: { shell: 'serve' } } }]
  const tasks = [{ id: 'index', cpus: 1, mem: 128, runMs: 300_000 }]
  it.each([
    ['an app', submit('/api', { instances: 4 })],
    ['a pod', { do: 'request', framework, method: 'POST', path: '/v2/pods', body: { id: '/api', containers } }],
    ['a job', { do: 'submitTasks', framework: 'search', tasks }],
  ])('does not return to the wait of %s while an older job launches tasks', (_, request) => {
    const search = { id: 'search', kind: 'batch', role: 'search', suppressWhenIdle: true }
    const document = { ...RUNNING_CLUSTER, frameworks: [...RUNNING_CLUSTER.frameworks, search] }
    const { linesAt, momentAt } = runOf(document, 125_000, [train(40_000, 30), { ...request, atMs: 42_000 }])
    const headlinesAt = (at) => [linesAt(at)[1], resultOf(momentAt(at)).lines[1]]
    const [waiting] = headlinesAt(50_000)
    expect(waiting).toMatch(/(\/api|search) is waiting$/)
    const running = waiting.replace('is waiting', 'is running after waiting 14 s')
    for (const at of range(58_000, 125_000, 4000)) expect(headlinesAt(at), `at ${at}`).toEqual([running, running])
  })

  it('states what a job needs itself while other jobs of its framework wait', () => {
    const index = { ...train(42_000), tasks: [{ id: 'index', cpus: 0.5, mem: 128, runMs: 300_000 }] }
    const { linesAt } = runningCluster(65_000, train(40_000, 30), index)
    // At 60 s, a background task of 2 CPUs joins the queue.
    for (const at of [50_000, 60_000])
      expect(linesAt(at).slice(1), `at ${at}`).toEqual([
        'Job “index” of batch is waiting',
        'It needs 0.5 CPUs on one agent, and none has any free.',
      ])
  })

  it('does not report an earlier competition for an app that is submitted again', () => {
    const destroy = { atMs: 110_000, do: 'destroyApp', framework, app: '/api' }
    const job = { ...train(150_000), tasks: [{ id: 'tiny', cpus: 0.1, mem: 32, runMs: 1000 }] }
    const again = [{ ...submit('/api', { instances: 1 }), atMs: 150_000 }, job]
    const lines = runningCluster(170_000, ...competition(70_000), destroy, ...again).linesAt(160_000)
    expect(lines[0]).toBe('After /api was submitted and batch got new tasks')
    expect(lines[1]).not.toContain('compete')
  })

  it('is about the shares if two schedulers compete', () => {
    const { linesAt } = runningCluster(140_000, ...competition(70_000))
    expect(linesAt(77_000)).toMatchInlineSnapshot(`
      [
        "After /api was submitted and batch got new tasks",
        "Marathon and batch compete for offers",
        "The dominant shares are 31% for Marathon and 69% for batch.",
        "Under Dominant Resource Fairness (DRF), the lowest dominant share gets the offer.",
        "Mesos does not kill tasks to rebalance. Shares change as tasks end.",
      ]
    `)
    expect(linesAt(90_000)).toMatchInlineSnapshot(`
      [
        "After /api was submitted and batch got new tasks",
        "Marathon and batch competed for offers",
        "batch got 3 offers while Marathon was not asking. Marathon got 3 offers while batch was not asking.",
      ]
    `)
    expect(linesAt(100_000)).toEqual(linesAt(90_000))
    expect(runningCluster(190_000, powerOff(40_000), ...competition(150_000)).linesAt(185_000)).toMatchInlineSnapshot(`
      [
        "After /api was submitted and batch got new tasks",
        "Marathon and batch competed for offers",
        "batch got 3 offers while Marathon was not asking. batch won an offer with the lower share, 0% vs. 42%. Marathon won an offer with the lower share, 42% vs. 67%. Marathon got 2 offers while batch was not asking.",
      ]
    `)
  })
})

describe('the result while Flow plays', () => {
  const briefIn = ({ resultIn, momentAt }, at) => plain(resultIn(momentAt(at)).brief.join(' '))

  it('gives only the state and its main cause in brief', () => {
    const big = { ...submit('/big', { mem: 6144 }), atMs: 130_000 }
    const run = playingCluster(190_000, powerOff(40_000), big, ...competition(150_000))
    expect([70_000, 129_000, 140_000].map((at) => isUnfinished(run.resultIn(run.momentAt(at))))).toEqual([
      true,
      false,
      true,
    ])
    expect(briefIn(run, 70_000)).toBe('No instance has been serving for 30 s. The master still counts 1 as serving.')
    expect(briefIn(run, 140_000)).toBe('No agent offers 6 GB.')
    expect(briefIn(run, 157_000)).toBe(
      'Under Dominant Resource Fairness (DRF), the lowest dominant share gets the offer.',
    )
  })

  it.each([
    ['crashMaster', 40_000, /no leading master/],
    ['crashScheduler', 55_000, /Marathon is still down/],
  ])('keeps %s as the cause of an outage in brief', (fault, powerOffMs, cause) => {
    const crash = { atMs: 40_000, do: fault, ...(fault === 'crashScheduler' && { framework }) }
    expect(briefIn(playingCluster(160_000, crash, powerOff(powerOffMs)), 100_000)).toMatch(cause)
  })

  it.each([
    ['crashMaster', 'restartMaster', {}],
    ['crashAgent', 'restartAgent', { agent: 'agent-1' }],
    ['crashScheduler', 'restartScheduler', { framework }],
    ['cutLink', 'healLink', { between: ['master', 'agent-1'] }],
  ])('is finished after %s and %s', (fault, repair, target) => {
    const actions = [fault, repair].map((name, index) => ({ atMs: 40_000 + 10_000 * index, do: name, ...target }))
    const { resultIn, momentAt } = playingCluster(120_000, ...actions)
    expect(isUnfinished(resultIn(momentAt(110_000)))).toBe(false)
  })

  const check = { protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 5, intervalSeconds: 5 }
  const rolling = { healthChecks: [check], upgradeStrategy: { minimumHealthCapacity: 0.6, maximumOverCapacity: 0 } }
  const upgrade = (app) => update(40_000, { id: '/web', ...rolling, ...app })
  const headlinesOf = ({ linesAt }, fromMs, toMs) => range(fromMs, toMs, 500).map((at) => linesAt(at)[1])

  it('waits for the end of an upgrade that keeps replacing instances', () => {
    const headlines = headlinesOf(playingCluster(90_000, upgrade()), 41_000, 90_000)
    expect([...new Set(headlines)]).toEqual([undefined, 'Version 2 of /web is running'])
    expect(headlines.indexOf('Version 2 of /web is running')).toBeGreaterThan(30)
  })

  it('waits for the upgrade of a group, and counts its replaced instances', () => {
    const request = (atMs, method, path) => {
      const app = { id: '/shop/api', cmd: `./serve ${atMs}`, cpus: 0.1, mem: 16, instances: 3, ...rolling }
      return { atMs, do: 'request', framework, method, path, body: { id: '/shop', apps: [app] } }
    }
    const run = playingCluster(90_000, request(30_000, 'POST', '/v2/groups'), request(60_000, 'PUT', '/v2/groups/shop'))
    const now = run.momentAt(67_000)
    expect(run.resultIn(now)).toBeNull()
    expect(upgradeProgressAt(now, lastChangeAt(scanOf(now.trace, now.scenario), now.ordinal))).toEqual({
      count: 1,
      wanted: 3,
    })
  })

  it.each([
    ['does not fit', { cpus: 5 }, 47_000],
    ['crashes after 10 s', { cmd: 'sleep 10; exit 1' }, 52_000],
    ['never becomes healthy', { env: { MESOSCOPE_HEALTHY_AFTER: 'never' } }, 56_000],
  ])('does not wait for an upgrade whose new version %s', (_, app, fromMs) => {
    const headlines = headlinesOf(playingCluster(100_000, upgrade(app)), fromMs, 100_000)
    expect(headlines).not.toContain(undefined)
    expect(headlines).toEqual(headlinesOf(runningCluster(100_000, upgrade(app)), fromMs, 100_000))
  })

  it('does not hide an app that its upgrade has taken down', () => {
    const upgradeStrategy = { minimumHealthCapacity: 0, maximumOverCapacity: 0 }
    const run = playingCluster(70_000, upgrade({ upgradeStrategy, healthChecks: [{ ...check, delaySeconds: 12 }] }))
    expect(run.linesAt(49_000)[1]).toBe('/web is down')
  })

  it('shows a request that is refused during an upgrade, and then narrates the upgrade again', () => {
    const scale = { atMs: 46_000, do: 'scaleApp', framework, app: '/web', instances: 4 }
    const run = playingCluster(70_000, upgrade(), scale)
    expect(run.linesAt(49_000)[1]).toMatch(/rejects/)
    expect(run.linesAt(54_000)).toEqual(playingCluster(70_000, upgrade()).linesAt(54_000))
  })
})

import { TEXTS } from '#content/locales/allLanguages.ts'
import { describe, expect, it } from 'vitest'
import { INCIDENTS } from '#features/lessons/content/gallery/index.ts'
import { ACTION_NAMES } from '#model/actions/actions.ts'
import en from '#content/locales/en/chapters.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { WAIT_CAUSES } from '#model/explanation.ts'
import { simulate } from '#sim/simulate.ts'
import { historyOf } from '#facts/history/history.ts'
import { act, cluster, read, submit } from './chapters.fixture.ts'
import { overviewIn, overviewOfRun } from './overview.fixture.ts'

const THREE_APPS = cluster([
  submit(12_000, { id: '/web', cpus: 1, mem: 512, instances: 3 }),
  submit(25_000, {
    id: '/api',
    cmd: undefined,
    container: { type: 'DOCKER', docker: { image: 'nginx' } },
    cpus: 2,
    mem: 1024,
    instances: 3,
  }),
  submit(45_000, { id: '/db', cpus: 3, mem: 2048 }),
])

describe('an app with a slow health check, and a later one that waits', () => {
  const healthChecks = [{ protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 15 }]
  const apps = [submit(10_000, { id: '/shop', healthChecks }), submit(20_000, { id: '/reports', cpus: 6 })]
  const { of, body, overview, trace } = read(cluster(apps))
  const [[shop], [reports]] = [of('/shop'), of('/reports')]

  it('names the check as the longest part of the launch, and shows its result once', () => {
    expect(shop.remark).toMatch(/^took 16[.\d]* s, mostly waiting for the health check$/)
    expect(body(shop).rows.filter(({ label }) => label.includes('passes its health check'))).toHaveLength(1)
  })

  it('opens the latest action again after the earlier chapter has ended', () => {
    const end = body(shop).rows.at(-1).completeOrdinal
    expect(trace.at[end]).toBeGreaterThan(reports.fromMs)
    expect([end, trace.ordinalAt(30_000)].map(overview.defaultChapterAt)).toEqual([shop.id, reports.id])
  })
})

describe('the chapters of three apps', () => {
  const { chapters, of, body, overview, trace, settled, scenario, end } = read(THREE_APPS)

  it('have one line each', () => {
    expect(chapters.map(({ fromMs, title, outcome, why }) => [fromMs, title, outcome, why])).toEqual([
      [0, '3 agents and Marathon join', null, null],
      [12_000, '/web is running: 3 instances on agent-1', 'running', null],
      [25_000, '/api is running: 2 on agent-2, 1 on agent-3', 'running', null],
      [45_000, '/db is waiting: no agent has 3 CPUs free', 'waiting', 'InsufficientCpus'],
    ])
    expect(of('/api')[0].remark).toMatch(/^took [\d.]+ s, mostly pulling nginx$/)
  })

  it('merge parallel messages, and draw a status update as four hops', () => {
    const { rows } = body(of('/web')[0])
    expect(rows).toHaveLength(9)
    const launch = rows.find(({ hops }) => hops[0].step === 7)
    expect(launch.label).toBe('launch /web × 3 on agent-1')
    expect(launch.records.map((i) => trace.text(trace.name[i]))).toEqual(Array(3).fill('RunTaskMessage'))
    expect(rows.at(-1).hops.map(({ step }) => step)).toEqual([9, 10, 11, 12])
    expect(rows.at(-1).records).toHaveLength(12)
  })

  it('say what is offered, why it is declined, and who still pulls', () => {
    const [api] = of('/api')
    const { rows } = body(api)
    expect(rows.map(({ label }) => label)).toEqual(
      expect.arrayContaining([
        'offers agent-1 (1 CPU), agent-2 (4 CPUs), agent-3 (4 CPUs)',
        'declines agent-1: it offers 1 CPU, /api needs 2 CPUs',
      ]),
    )
    const { id, records } = rows.find(({ label }) => label.startsWith('/api × 3 running'))
    // The first host has reported both of its instances.
    const stop = trace.ordinalAt(trace.at[records[0]] + 500)
    expect(body(api, stop).rows.find((row) => row.id === id).caption.sentences[0]).toBe(
      'agent-3 is still pulling nginx: 3 s so far.',
    )
    expect(overview.chaptersAt(stop).at(-1)).toMatchObject({
      title: '/api is launching',
      outcome: null,
      remark: expect.stringMatching(/^2 of 3 running since 28\.4\ss$/),
    })
  })

  it('draw a repeated exchange once, and say until when it is declined', () => {
    const [db] = of('/db')
    const { rows, caption } = body(db)
    expect(rows.map(({ repeat }) => repeat?.count)).toEqual([undefined, undefined, undefined, 2, 2])
    expect(rows.at(-1).repeat.label).toMatch(/^2 times, the last after a revive; filtered until 171\.\d s$/)
    expect(caption.sentences).toEqual([expect.stringContaining('3 CPUs on one agent, and none has more than')])
    expect(overview.settledAt(db.id)).toBe(rows.at(-1).completeOrdinal)
    expect(settled(db).outcome).toBe('waiting')
    expect(overview.nextStop(rows.at(-1).completeOrdinal)).toBeNull()
  })

  it('introduce scheduler and task once', () => {
    const sentences = chapters.flatMap((chapter) => body(chapter).rows.flatMap(({ caption }) => caption.sentences))
    for (const term of [/is a Mesos framework/, /is one Mesos task/])
      expect(sentences.filter((one) => term.test(one))).toHaveLength(1)
  })

  it('stay the same objects while they do not change', () => {
    expect(overview.chaptersAt(end - 5)[1]).toBe(chapters[1])
    expect(overviewIn('en', trace, scenario)).toBe(overview)
  })

  it('are in Chinese too', () => {
    expect(overviewIn('zh', trace, scenario).chaptersAt(end)[3].title).toBe('/db 在等待：没有代理节点空闲 3 个 CPU')
  })

  it('start again after a cut', () => {
    const own = simulate(scenario).trace
    const cut = overviewIn('en', own, scenario)
    expect(cut.chaptersAt(own.count - 1)).toHaveLength(4)
    own.truncate(own.ordinalAt(20_000))
    expect(cut.chaptersAt(Infinity).map(({ subject }) => subject)).toEqual([null, '/web'])
  })
})

describe('a launch that fails', () => {
  it.each([
    [{ cmd: 'sleep 1; exit 1' }, 'exited with code 1'],
    [{ env: { MESOSCOPE_MEMORY: '900' } }, 'exceeded its memory limit'],
    [
      { env: { MESOSCOPE_FETCH: 'fail' }, fetch: [{ uri: 'http://example.com/a.tgz' }] },
      'its files could not be fetched',
    ],
    [
      { env: { MESOSCOPE_PULL: 'fail' }, container: { type: 'DOCKER', docker: { image: 'typo' } } },
      'the image typo could not be pulled',
    ],
  ])('with %j says: %s', (app, cause) => {
    const { of, body, overview, settled } = read(cluster([submit(8000, { id: '/job', ...app })], 45_000))
    expect(of('/job')).toHaveLength(1)
    const [job] = of('/job')
    expect(job).toMatchObject({ title: `/job keeps failing: ${cause}`, outcome: 'failing' })
    expect(settled(job).remark).toBe('3 failures')
    const { rows } = body(job, overview.settledAt(job.id))
    const broken = rows.findIndex(({ label }) => label === `/job failed: ${cause}`)
    expect(rows[broken]).toMatchObject({ isTrouble: true, repeat: { count: 3 } })
    expect(rows[broken].repeat.label).toMatch(/delays: 1 s, 1\.2 s/)
    expect(rows[broken + 1].label).toBe('Marathon delays the next launch by 1 s')
  })

  it('lists one delay for each round of failures', () => {
    const app = { id: '/job', cmd: 'sleep 2; exit 1', instances: 2 }
    const { of, body, overview } = read(cluster([submit(8000, app)], 45_000))
    const [job] = of('/job')
    const { rows } = body(job, overview.settledAt(job.id))
    expect(rows.find(({ repeat }) => repeat).repeat.label).toBe('5 failures in total; delays: 1.2 s, 1.5 s, 1.8 s')
  })

  it('is not blamed on an earlier restart of the scheduler', () => {
    const actions = [
      act(3000, 'crashScheduler'),
      act(4000, 'restartScheduler'),
      submit(8000, { id: '/job', env: { MESOSCOPE_MEMORY: '900' } }),
    ]
    expect(read(cluster(actions, 30_000)).of('/job')[0].outcome).toBe('failing')
  })
})

describe('changes and faults', () => {
  const web = submit(8000, { id: '/web', instances: 2, constraints: [['hostname', 'UNIQUE']] })
  const after = (...actions) => read(cluster([web, ...actions], 120_000))

  it.each([
    [
      act(20_000, 'scaleApp', { app: '/web', instances: 3 }),
      /^Scale \/web from 2 to 3\. It is running: 1 on agent-1, 1 on agent-2, 1 on agent-3/,
      'running',
    ],
    [
      act(20_000, 'scaleApp', { app: '/web', instances: 4 }),
      /It is waiting: its constraint hostname:UNIQUE allows only one per host/,
      'waiting',
    ],
    [
      act(20_000, 'request', { method: 'PUT', path: '/v2/apps/web', body: { instances: 0 } }),
      /^Scale \/web from 2 to 0/,
      'stopped',
    ],
    [act(20_000, 'restartApp', { app: '/web' }), /^Restart \/web\. It is running/, 'running'],
    [act(20_000, 'destroyApp', { app: '/web' }), /^Destroy \/web\. It is gone/, 'stopped'],
    [submit(20_000, { id: '/web' }), /Marathon rejects it: An app with id \[\/web\] already exists/, 'refused'],
  ])('%j', (action, title, outcome) => {
    const { of, settled } = after(action)
    const [launch, change] = of('/web')
    expect(launch.outcome).toBe('running')
    expect(change.title).toMatch(title)
    expect([change.outcome, settled(change).outcome]).toEqual([outcome, outcome])
  })

  it('tells a lost agent and the recovery of its app, and settles after both', () => {
    const { body, of } = after()
    const [agent] = body(of('/web')[0]).rows.at(-1).agents
    const { of: lost, overview } = after({ atMs: 20_000, do: 'cutLink', between: [agent, 'master'] })
    const [fault] = lost(agent)
    const [launch, recovery] = lost('/web')
    expect(fault.title).toMatch(
      /1 task is still running on that agent\. After [\d.]+ s the master marks agent-\d unreachable\.$/,
    )
    expect([launch.outcome, recovery.kind, recovery.outcome]).toEqual(['running', 'recovery', 'running'])
    expect(overview.settledAt(fault.id)).toBe(overview.settledAt(recovery.id))
  })

  it('gives each app of a group a chapter', () => {
    const apps = [
      { id: 'db', cmd: 'sleep 1000' },
      { id: 'ui', cmd: 'sleep 1000', cpus: 9 },
    ]
    const { chapters } = read(cluster([act(8000, 'submitGroup', { group: { id: '/shop', apps } })], 20_000))
    expect(chapters.slice(1).map(({ subject, outcome }) => [subject, outcome])).toEqual([
      ['/shop', 'waiting'],
      ['/shop/db', 'running'],
      ['/shop/ui', 'waiting'],
    ])
  })

  it('sums up an imported cluster', () => {
    const tasks = [{ id: 't', framework: 'old', resources: 'cpus:1;mem:1024' }]
    const agents = [{ id: 'a', agentId: 'm-S0', resources: 'cpus:4;mem:4096', tasks }]
    const frameworks = [{ id: 'old', kind: 'batch', frameworkId: 'm-0000' }]
    const { chapters, body } = read({ version: 1, title: 'test', agents, frameworks, untilMs: 5000 })
    expect(chapters[0]).toMatchObject({ kind: 'import', title: 'Imported cluster: 1 agent, 1 task; 3 CPUs, 3 GB free' })
    expect(body(chapters[0]).caption.sentences[0]).toContain('The messages are simulated')
  })
})

describe('offers among competing frameworks', () => {
  const { chapters, body } = read('two-frameworks')
  const offers = chapters.filter(({ kind }) => kind === 'offer')

  it('have a chapter for each launch, and one for the rounds that change nothing', () => {
    expect(offers.map(({ title }) => title)).toEqual([
      'memory-hungry wins a tie (0% = 0%) by the name of its role and starts task a-0 on agent-1',
      'cpu-hungry has the lower share (0% < 22%) and starts task b-0 on agent-1',
      'memory-hungry has the lower share (22% < 33%) and starts task a-1 on agent-1',
      'cpu-hungry has the lower share (33% < 44%) and starts task b-1 on agent-1',
      'memory-hungry has the lower share (44% < 67%) and starts task a-2 on agent-1',
      'cpu-hungry and memory-hungry decline 2 offers',
    ])
  })

  it('have the order before the grant, and name the dominant resource', () => {
    const order = [
      { framework: 'cpu-hungry', role: 'B', weight: 1, share: 3 / 9 },
      { framework: 'memory-hungry', role: 'A', weight: 1, share: 8 / 18 },
    ]
    const [compare, offer] = body(offers[3]).rows
    expect(offers[3].order).toEqual(order)
    expect(offer).toMatchObject({ label: 'offers agent-1: 4 CPUs, 9 GB', order, stage: 2 })
    expect(compare.caption.sentences.slice(1, 3).map((one) => one.split(': ')[0])).toEqual([
      'The dominant resource of cpu-hungry is CPU',
      'The dominant resource of memory-hungry is memory',
    ])
  })
})

it.each([
  ['idea-3-hoarding', /hoarder holds/],
  ['idea-6-two-acknowledgements', /repeats the update after 10 s/],
  ['idea-10-crashes', /After 10 s the master removes the framework/],
  ['bcs-orphan', /an orphan/],
  ['half-the-cluster-free', /no agent has 2 CPUs free/],
  ['sick-watchman', /\/shop loses 6 instances on .*health check failed/],
])('the chapters of %s tell its point', (id, point) => {
  const { chapters, overview, end } = overviewOfRun(INCIDENTS.find((one) => one.id === id)?.document ?? id)
  const texts = chapters.map(({ id: chapter, title }) => [title, ...overview.detailsAt(chapter, end)].join(' '))
  expect(texts.join('\n')).toMatch(point)
})

it('the chapter of one-minute-pull names the timeout until a later attempt succeeds', () => {
  const { overview, trace, scenario } = overviewOfRun(INCIDENTS.find(({ id }) => id === 'one-minute-pull').document)
  const failure = historyOf({ trace, scenario }).tasks[0].steps.find(({ state }) => state === 'ended')
  const titles = overview.chaptersAt(trace.ordinalAt(failure.atMs + 100)).map(({ title }) => title)
  expect(titles.at(-1)).toContain('its executor did not register in time')
})

it('has words for every action and every cause of waiting', () => {
  expect(ACTION_NAMES.filter((name) => !(`do.${name}` in TEXTS.en.chapterActions))).toEqual([])
  const causes = [...WAIT_CAUSES, ...NO_MATCH_REASONS].filter((why) => !/^(Insufficient|ClusterFull)/.test(why))
  expect(causes.filter((why) => !(`why.${why}` in en))).toEqual([])
})

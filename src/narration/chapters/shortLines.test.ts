import { describe, expect, it } from 'vitest'
import { historyOf } from '#facts/history/history.ts'
import { act, cluster, read, submit } from './chapters.fixture.ts'
import { violations } from './laws.fixture.ts'
import { summaryLines } from './summary.ts'

const on = (atMs, name, keys) => ({ atMs, do: name, ...keys })
const check = (maxConsecutiveFailures) => ({
  portDefinitions: [{ port: 0 }],
  healthChecks: [{ protocol: 'HTTP', portIndex: 0, gracePeriodSeconds: 5, intervalSeconds: 5, maxConsecutiveFailures }],
})
const LINES = [
  'The cluster starts | Marathon declines the offers: nothing to run',
  'Submit /shop | running after 1.1 s',
  'Update /shop: portDefinitions and 2 more changed | 8 failures: health check failed',
  'Roll back /shop | running after 1.1 s',
  'The agent process on agent-2 crashes | marked unreachable after 80 s',
  '/shop loses contact with 4 instances on agent-2 | replaced on agent-1',
  'The master crashes | running tasks carry on',
  'agent-2 restarts | ',
  'The master restarts | 4 leftover instances killed',
]
const rowsOf = ({ chapters, body }) => chapters.flatMap((chapter) => body(chapter).rows)
const sentencesOf = (run) => rowsOf(run).flatMap(({ caption }) => caption.sentences)

describe.each(['en', 'zh'])('an upgrade, a rollback, two crashes and their repairs, in %s', (lang) => {
  const actions = [
    submit(10_000, { id: '/shop', instances: 4 }),
    act(18_000, 'updateApp', { app: { id: '/shop', env: { MESOSCOPE_HEALTHY_AFTER: 'never' }, ...check(2) } }),
    act(60_000, 'cancelDeployment', { app: '/shop' }),
    on(70_000, 'crashAgent', { agent: 'agent-2' }),
    on(170_000, 'crashMaster'),
    on(171_000, 'restartAgent', { agent: 'agent-2' }),
    on(172_000, 'restartMaster'),
  ]
  const run = read(cluster(actions, 230_000), lang)
  const { overview, scenario, trace, chapters } = run

  it('have short lines, and captions that repeat neither the line nor the row', { tags: 'long' }, () => {
    for (let stop = overview.nextStop(-1); stop; stop = overview.nextStop(stop.ordinal)) {
      const { label, result } = overview.chaptersAt(stop.ordinal).find(({ id }) => id === stop.chapterId)
      const { rows, caption } = overview.bodyAt(stop.chapterId, stop.ordinal)
      expect(`${label} ${result}`.length, label).toBeLessThan(100)
      const shown = [label, result, ...rows.map((row) => row.label)].map((text) => text.toLowerCase())
      expect(shown.slice(2).filter((text) => text === shown[0] || text === shown[1])).toEqual([])
      for (const { headline, sentences } of [caption, ...rows.map((row) => row.caption)]) {
        expect(headline).toMatch(/^[^{}]+[^.。{}]$/)
        expect(shown).not.toContain(headline.toLowerCase())
        expect(sentences.length).toBeLessThan(4)
      }
    }
  })

  if (lang === 'en')
    it('say what was done, and what came of it', () => {
      expect(chapters.map(({ label, result }) => `${label} | ${result}`)).toEqual(LINES)
    })

  if (lang === 'en')
    it('give the whole time for which lost tasks ran beside their replacements', () => {
      const { tasks } = historyOf({ trace, scenario }).workload('/shop')
      const started = tasks.at(-1).steps.find(({ state }) => state === 'running').atMs
      const kills = tasks.map(({ steps }) => steps.at(-1)).filter(({ end }) => end?.cause === 'givenUp')
      const seconds = /For ([\d.]+) s, \/shop had \d processes/.exec(overview.detailsAt(chapters.at(-1).id, run.end))[1]
      expect(Number(seconds)).toBeCloseTo((kills[0].atMs - started) / 1000, 0)
      expect(rowsOf(run).filter(({ label }) => label.includes('passes its health check'))).toEqual([])
    })
})

it('a line keeps its cause when a later fault brings another', () => {
  const actions = [submit(10_000, { id: '/big', cpus: 6 }), on(12_000, 'crashMaster')]
  const { overview, trace, of } = read(cluster(actions, 30_000))
  const whyAt = (ms) => overview.chaptersAt(trace.ordinalAt(ms)).find(({ subject }) => subject === '/big').why
  expect([11_999, 14_000, 30_000].map(whyAt)).toEqual(Array(3).fill('InsufficientCpus'))
  expect(of('/big').slice(1)).toMatchObject([{ why: 'MasterGone', fromMs: 12_000 }])
})

it('a deployment that hangs on an old instance gets a chapter, and playing ends there', () => {
  const app = { id: '/ledger', cmd: "trap '' TERM; sleep 9000", taskKillGracePeriodSeconds: 60 }
  const update = act(15_000, 'updateApp', { app: { id: '/ledger', mem: 256 } })
  const run = read(cluster([submit(2000, app), update], 100_000))
  const [, change, hang] = run.of('/ledger')
  expect(run.of('/ledger').map(({ why, outcome }) => why ?? outcome)).toEqual([
    'running',
    'running',
    'KillUnanswered',
    'running',
  ])
  expect(run.overview.settledAt(change.id)).toBe(run.overview.settledAt(hang.id))
  expect(violations(run)).toEqual([])
})

it('the summary prints both times of a wait', () => {
  const { overview, end } = read(cluster([submit(5000, { id: '/big', cpus: 6 })], 30_000))
  expect(summaryLines(overview, end, ' ')[1]).toMatch(/^5\.0 s {2}\/big is waiting: .* \[5\.0–30\.0 s\]$/)
})

it('a group is done once its broken app has been corrected', () => {
  const apps = [{ id: 'db', cmd: 'sleep 1000', cpus: 9 }]
  const fix = act(20_000, 'updateApp', { force: true, app: { id: '/blog/db', cpus: 1 } })
  const { of } = read(cluster([act(5000, 'submitGroup', { group: { id: '/blog', apps } }), fix]))
  expect(of('/blog')[0].outcome).toBe('running')
})

it('the delay of a replaced version is not told in the launch of the new one', () => {
  const app = { id: '/report', instances: 2, backoffSeconds: 2, backoffFactor: 2, env: { MESOSCOPE_MEMORY: '700' } }
  const fix = act(100_000, 'updateApp', { force: true, app: { id: '/report', mem: 1024 } })
  const { of, body } = read(cluster([submit(5000, app), fix], 110_000))
  expect(of('/report').map((one) => body(one).rows.some(({ id }) => id.includes('backoff')))).toEqual([true, false])
})

it('a message to a scheduler is lost on the way to its driver', () => {
  const lose = on(5000, 'loseNext', { from: 'master', to: 'marathon', name: 'StatusUpdateMessage' })
  const { of, body } = read(cluster([lose, submit(6000, { id: '/mail' })], 30_000))
  expect(body(of('marathon')[0]).rows.at(-1).hops).toMatchObject([{ fate: 'lost' }])
})

it('all containers of a drained pod end by the drain', () => {
  const exec = { command: { shell: 'sleep 1000' } }
  const containers = ['web', 'log'].map((name) => ({ name, resources: { cpus: 0.5, mem: 128 }, exec }))
  const pod = act(5000, 'request', { method: 'POST', path: '/v2/pods', body: { id: '/shop', containers } })
  const drains = [1, 2, 3].map((k) => on(20_000, 'drainAgent', { agent: `agent-${k}` }))
  const { tasks } = historyOf(read(cluster([pod, ...drains], 30_000)))
  expect(tasks.map(({ steps }) => steps.at(-1).end.cause)).toEqual(['drain', 'drain'])
})

const failCheck = on(20_000, 'setHealth', { task: '/web', healthy: false })
const failover = [on(9000, 'crashMaster'), on(10_000, 'crashAgent', { agent: 'agent-1' }), on(11_000, 'restartMaster')]

it.each([
  [[submit(2000, { id: '/web', ...check(0) }), failCheck], 60_000, /never kills/, /killed and replaced/],
  [[submit(2000, { id: '/web', ...check(3) }), failCheck], 60_000, /After 4 failures in a row/, /never kills/],
  [[submit(2000, { id: '/web', cmd: 'exit 1', backoffFactor: 1 })], 20_000, /does not grow/, /multiplied/],
  [
    [submit(2000, { id: '/web', cmd: 'exit 1', backoffFactor: 2 })],
    20_000,
    /multiplied by the app’s backoffFactor, 2,/,
    /does not grow/,
  ],
  [failover, 630_000, /A new master waits 10 min/, /pings/],
  [[on(10_000, 'crashAgent', { agent: 'agent-1' })], 110_000, /pings went unanswered/, /A new master/],
])('a rule is told only where it holds: %#', (actions, untilMs, told, untold) => {
  const text = sentencesOf(read(cluster(actions, untilMs))).join(' ')
  expect(text).toMatch(told)
  expect(text).not.toMatch(untold)
})

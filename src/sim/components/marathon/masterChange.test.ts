import { expect, it } from 'vitest'
import { FOREVER, runMarathon, submit } from './marathon.fixture.ts'

const marathon = (atMs, name, keys = {}) => ({ atMs, do: name, framework: 'marathon', ...keys })

/** The master's ZooKeeper session expires at 30 s, and Marathon's driver notices. */
function failover({ app = FOREVER, backAtMs = 21_000, actions = [], ...story } = {}) {
  const crash = [
    { atMs: 20_000, do: 'crashMaster' },
    { atMs: backAtMs, do: 'restartMaster' },
  ]
  const all = [submit(2000, { id: '/web', ...app }), ...crash, ...actions].sort((a, b) => a.atMs - b.atMs)
  const run = runMarathon({ actions: all, untilMs: 100_000, ...story })
  expect(run.broken).toEqual([])
  const own = run.changes('marathon').filter(({ of }) => !of.includes('/'))
  const seconds = (records) => records.map(({ at }) => Math.floor(at / 1000))
  return {
    run,
    starts: seconds(own.filter(({ event }) => event === 'start')),
    exits: seconds(own.filter(({ event }) => event === 'gone')),
    sent: (name) => seconds(run.sent(name)),
    refusals: run.records.flatMap(({ impossible }) => impossible ?? []),
  }
}

it('exits without subscribing again, is restarted after 15 s, and reconciles 15 s later', () => {
  const { run, starts, exits, sent } = failover()
  expect([starts, exits]).toEqual([[0, 45], [30]])
  expect(sent('SUBSCRIBE')).toEqual([0, 45])
  expect(sent('RECONCILE')).toEqual([15, 15, 60, 60])
  expect(run.tasks('web')).toHaveLength(1)
  expect(run.app('/web', 100_000)).toMatchObject({ running: 1 })
})

it('forgets its backoff delay', () => {
  const { sent } = failover({ app: { ...FOREVER, cmd: 'exit 1', backoffSeconds: 200 } })
  expect(sent('ACCEPT').map((second) => second >= 45 && second < 55)).toEqual([false, true])
})

it('takes the delay from the scenario', () => {
  expect(failover({ keys: { restartDelayMs: 0 } }).starts).toEqual([0, 30])
  expect(failover({ keys: { restartDelayMs: 60_000 } }).starts).toEqual([0, 90])
})

it('exits only once if it is restarted before a master leads', () => {
  const { starts, exits, sent } = failover({ backAtMs: 70_000 })
  expect([starts, exits, sent('SUBSCRIBE').at(-1)]).toEqual([[0, 45], [30], 70])
})

it('refuses a request while it waits for its restart', () => {
  const { refusals } = failover({ actions: [marathon(35_000, 'scaleApp', { app: '/web', instances: 2 })] })
  expect(refusals).toEqual(['marathon exited when the leading master changed, and has not been restarted yet'])
})

it.each([
  ['before its exit', [marathon(25_000, 'crashScheduler')], [0]],
  ['while it waits', [marathon(35_000, 'crashScheduler')], [0]],
  ['after a restart by hand', [marathon(33_000, 'restartScheduler'), marathon(35_000, 'crashScheduler')], [0, 33]],
  ['until a restart by hand', [marathon(35_000, 'crashScheduler'), marathon(50_000, 'restartScheduler')], [0, 50]],
])('stays down after a crash %s', (_, actions, starts) => {
  expect(failover({ actions })).toMatchObject({ starts, refusals: [] })
})

it('restarts the instance that had taken over, with its store', () => {
  const takeover = marathon(10_000, 'restartScheduler', { takeover: true })
  const { run } = failover({ actions: [takeover, marathon(12_000, 'scaleApp', { app: '/web', instances: 2 })] })
  expect(run.sent('SUBSCRIBE').at(-1).from).toBe('driver:marathon~2')
  expect(run.app('/web', 100_000)).toMatchObject({ wanted: 2, running: 2 })
})

it('tears down after its restart if stopAtMs passed in between', () => {
  expect(failover({ keys: { stopAtMs: 40_000 } }).sent('TEARDOWN')).toEqual([45])
})

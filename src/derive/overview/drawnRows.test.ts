import { expect, it } from 'vitest'
import { cluster, read, submit } from './chapters.fixture.ts'

const drawn = ({ drawnLabel, label }) => drawnLabel ?? label

it('a launch is drawn with short labels, and keeps the whole ones', () => {
  const run = read(cluster([submit(10_000, { id: '/web', cpus: 1, mem: 512, instances: 3 })], 15_000))
  const messages = run.body(run.of('/web')[0]).rows.filter(({ shape }) => shape !== 'note')
  expect(messages.map(drawn).toSorted()).toEqual(
    [
      'run /web × 3',
      'asks for offers again',
      'offers 3 agents',
      'accepts agent-1',
      'declines 2 offers: not needed',
      'launch /web × 3',
      'start /web × 3',
      '/web × 3 starting',
      '/web × 3 running',
    ].toSorted(),
  )
  expect(messages.map(({ label }) => label)).toContain('accepts agent-1 for /web × 3')
})

it.each([1, 2, 3, 4])('a scheduler’s reaction to a power-off stands below the news of it: seed %i', (seed) => {
  const apps = [
    submit(3000, { id: '/web', cpus: 1, instances: 3 }),
    submit(12_000, { id: '/api', cpus: 1, instances: 2 }),
  ]
  const master = { agentPingTimeoutMs: 5000, maxAgentPingTimeouts: 2 }
  const run = read({ ...cluster([...apps, { atMs: 25_000, do: 'powerOff', agent: 'agent-1' }], 50_000), master, seed })
  const recoveries = run.chapters.filter(({ kind }) => kind === 'recovery')
  expect(recoveries).not.toEqual([])
  for (const chapter of recoveries) expect(drawn(run.body(chapter).rows[0])).toMatch(/unreachable$/)
})

it('a BCS launch shows the daemon, and the polls of the executor', () => {
  const run = read('bcs-launch')
  const placeOf = ({ lane, hops }) => lane ?? hops.map(({ from, to }) => `${from} > ${to}`).join()
  const rows = run.body(run.of('game')[0]).rows.map((row) => `${placeOf(row)}: ${drawn(row)}`)
  expect(rows.filter((row) => row.includes('daemons'))).toEqual([
    'executors > daemons: create game',
    'daemons: starts game',
    'executors > daemons: polls every second',
    'daemons: waits out the start grace period',
    'daemons > executors: answers: running',
  ])
})

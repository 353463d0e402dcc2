import { expect, it } from 'vitest'
import { act, cluster, read, submit } from './chapters.fixture.ts'

const drawn = ({ drawnLabel, label }) => drawnLabel ?? label

it('a launch is drawn with short labels, and keeps the whole ones', () => {
  const run = read(cluster([submit(10_000, { id: '/web', cpus: 1, mem: 512, instances: 3 })], 15_000))
  const messages = run.body(run.of('/web')[0]).rows.filter(({ shape }) => shape !== 'note')
  expect(messages.map(drawn).toSorted()).toEqual(
    [
      'run /web × 3',
      'asks for offers',
      'sends 3 offers',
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

const rowsOfKind = (run, chapter, kind) => run.body(chapter).rows.filter(({ events }) => events?.kind === kind)

it('draws the offer that a new framework holds', () => {
  const run = read('held-offers')
  expect(run.body(run.of('analytics')[0]).rows.map(drawn)).toEqual(['analytics subscribes', 'sends 3 offers'])
})

it('explains a missed ping with the master’s own settings', () => {
  const document = cluster([{ atMs: 5000, do: 'powerOff', agent: 'agent-1' }], 20_000)
  const run = read({ ...document, master: { maxAgentPingTimeouts: 3 } })
  const [{ caption }] = rowsOfKind(run, run.of('agent-1')[0], 'ping')
  expect(caption.sentences[0]).toMatch(/^The master waits for 3 missed pings, 15\ss each/)
})

it('says how the first offers are assigned, and why they are declined', () => {
  const run = read(cluster([], 2000))
  const [[offer], [decline]] = ['offer', 'decline'].map((kind) => rowsOfKind(run, run.chapters[0], kind))
  expect(offer.caption.sentences.at(-1)).toMatch(/\(DRF\) to choose which scheduler gets an offer/)
  expect(decline.drawnSentences[0]).toBe('Marathon declines because it has nothing to run.')
})

it('calls scaling to zero a stop', () => {
  const run = read(
    cluster([submit(8000, { id: '/web' }), act(12_000, 'scaleApp', { app: '/web', instances: 0 })], 13_000),
  )
  expect(run.body(run.of('/web')[1]).rows[0].label).toBe('stop all instances of /web')
})

it.each([1, 2, 3, 4, 5, 6])('counts as many missed pings as the master does: seed %i', (seed) => {
  for (const fault of [
    { do: 'powerOff', agent: 'agent-1' },
    { do: 'cutLink', between: ['master', 'agent-1'] },
  ]) {
    const run = read({ ...cluster([{ atMs: 5000, ...fault }], 100_000), seed })
    expect(rowsOfKind(run, run.of('agent-1')[0], 'ping')).toMatchObject([{ repeat: { count: 5 } }])
  }
})

it.each(['checkFails', 'healthyUpdate'])('gives each round of an upgrade its own routine %s row', (kind) => {
  const run = read('rolling-upgrade')
  const rows = rowsOfKind(run, run.of('/web')[1], kind)
  expect(rows).toHaveLength(4)
  for (const row of rows) expect(row).toMatchObject({ isTrouble: false, repeat: null })
})

// @module-tag long
import { getOrAdd } from '#base/collections.ts'
import { once } from '#base/once.ts'
import { describe, expect, it } from 'vitest'
import { pageOverviewOf } from '../contest/pageOverview.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { problemsOfPause, trueService } from '#verification/truth/results.fixture.ts'
import { drawn, drawnText, LAPTOP, TALL } from '#views/incident/drawn.fixture.ts'
import { momentOfTime } from '#views/incident/incident.fixture.ts'
import { FAULT_MS, onHosts, RACK_RUNS, RACK_VARIANTS, threeRacks } from '#views/incident/racks.fixture.ts'
import { API } from '#views/incident/twoApps.fixture.ts'
import { cluster } from '../chapters/chapters.fixture.ts'
import { censusAt } from '#facts/history/census.ts'
import { historyOf } from '#facts/history/history.ts'
import { impactsIn } from './impacts.ts'
import { after, pauseAfter, START, submit } from './result.fixture.ts'

const lastActionMs = ({ actions }): number => actions.at(-1).atMs
const pauses = new Map()
const lastPause = (document) => getOrAdd(pauses, document, () => pauseAfter(document, lastActionMs(document)))
const cutOff = threeRacks(onHosts(FAULT_MS, 'cutLink'))
const oneByOne = threeRacks(onHosts(FAULT_MS, 'powerOff', ['a-1']), onHosts(240_000, 'powerOff', ['a-3']))

it.each(Object.entries({ ...RACK_RUNS, ...RACK_VARIANTS, cutOff, oneByOne }))(
  'the result of %s has every affected app, with the figures of the simulator',
  { timeout: 60_000 },
  (_, document) => {
    const [pause, actionMs] = [lastPause(document), lastActionMs(document)]
    const impacts = impactsIn(pause, pause.result.period)
    const timed = { ...pause, action: document.actions.at(-1), actionMs, clickMs: actionMs, impacts }
    expect(problemsOfPause(trueService(pause, pause.at), timed)).toEqual([])
  },
)

describe('a rack that is cut off', () => {
  it('is judged by the app with the most duplicates for its size, and lists the app that has none', () => {
    const { lines } = lastPause(cutOff)
    expect(lines[1]).toBe('/db has 2 instances instead of 1')
    expect(lines.slice(3, 7)).toEqual([
      '/cache: 4 serving instead of 2',
      '/worker: 16 serving instead of 8',
      '/api: 9 serving instead of 6',
      '/web: 6 of 6 serving; 2 unreachable, not replaced',
    ])
  })

  it('has its result only when Marathon has heard of the last host', () => {
    const web = submit('/web', { instances: 3, constraints: [['hostname', 'UNIQUE']] })
    const pause = lastPause(
      cluster([{ ...web, atMs: 5000 }, ...onHosts(20_000, 'cutLink', ['agent-1', 'agent-2'])], 300_000),
    )
    const counted = censusAt(pause, historyOf(pause).workloads[0]).filter(({ belief }) => belief === 'serving')
    expect(counted.map(({ agent }) => agent)).toEqual(['agent-3'])
  })

  it('counts the apps with duplicates after the repair', () => {
    expect(lastPause(RACK_RUNS['rack-cut']).lines.slice(1, 4)).toEqual([
      '5 apps stayed up, but 4 of them had duplicates',
      'For 60 s, /db had duplicates: 2 instances instead of 1.',
      '/cache: had 2 duplicates for 64 s',
    ])
  })
})

it.each([
  ['powerOff', 'down'],
  ['drainAgent', 'unavailable'],
])('explains GROUP_BY after %s on a rack', (name, state) => {
  const { result } = lastPause(threeRacks(onHosts(FAULT_MS, name)))
  expect(result.notes.at(-1)).toBe(`/web must be spread evenly over 3 racks (rack:GROUP_BY:3), and rack a is ${state}.`)
  expect(result.phases.at(-1).kind).toBe('constraint')
})

it('does not call a rack down while one of its hosts is up', () => {
  const { result } = lastPause(threeRacks(onHosts(FAULT_MS, 'powerOff', ['a-2', 'a-3', 'a-4'])))
  expect(result.notes).toEqual([expect.stringMatching(/^No agent .*rack:GROUP_BY:3/)])
})

it.each([
  ['rack a', RACK_RUNS['rack-back'], ['/db', '/cache', '/worker', '/api']],
  [
    'a-1',
    threeRacks(onHosts(FAULT_MS, 'powerOff', ['a-1']), onHosts(300_000, 'restartAgent', ['a-1'])),
    ['/db', '/cache'],
  ],
])('names the fault and its outages after the restart of %s', (hosts, document, apps) => {
  const { lines, result } = lastPause(document)
  expect(lines[0]).toBe(`After ${hosts} lost power and restarted`)
  expect(result.others.map(({ name }) => name)).toEqual(apps)
})

it('gives the outage of an earlier fault in full and with its cause, but counts `downMs` from the action', () => {
  const { lines, result } = lastPause(oneByOne)
  expect(lines.slice(lines.indexOf('After a-1 lost power:'))).toContain('/cache: was down for 78 s')
  expect(result.others.find(({ name }) => name === '/cache').affected.downMs).toBeLessThan(20_000)
})

describe('eight apps on one host', () => {
  const pinned = { cpus: 0.1, constraints: [['hostname', 'LIKE', 'agent-1']] }
  const submissions = [...'abcdefgh'].map((name) => ({ atMs: 10_000, ...submit(`/${name}`, pinned) }))

  it('get one headline for their submission', () => {
    const { lines, result } = lastPause(cluster(submissions, 200_000))
    expect(lines.slice(0, 2)).toEqual([
      'After 8 apps were submitted',
      expect.stringMatching(/^8 apps are running after \d/),
    ])
    expect([result.others.length, lines.at(-1)]).toEqual([5, '2 more apps are running.'])
  })

  it('get five lines and a count when it loses power', () => {
    const { lines, result } = lastPause(cluster([...submissions, ...onHosts(20_000, 'powerOff', ['agent-1'])], 200_000))
    expect(result.others).toHaveLength(5)
    expect(lines).toContain('2 more apps were affected.')
  })
})

it.each(['first-dead', 'second-dead'])('does not count the action on a host that was already dead: %s', (name) => {
  expect(lastPause(RACK_VARIANTS[name]).lines[0]).toMatch(/^After (?:3 hosts|rack a) lost power$/)
})

it('says how long the cluster had no leader', () => {
  expect(lastPause(RACK_RUNS['master-failover']).lines[2]).toMatch(/^There was no leader for 20 s\./)
})

it('names the crashed agent processes of a rack in the plural', () => {
  const { lines, trace, scenario, ordinal } = lastPause(RACK_VARIANTS['rack-crash'])
  expect(lines[0]).toBe('After the agent processes on rack a crashed')
  const chapters = pageOverviewOf(trace, scenario, WORDS).chaptersAt(ordinal)
  expect(chapters.map(({ label }) => label)).toContain('The agent processes on rack a crash')
})

describe('a dead host that returns to an app that was already waiting', () => {
  const { healthChecks } = API
  const restarted = once(() =>
    after(
      START,
      submit('/web', { cpus: 4, constraints: [['hostname', 'LIKE', 'agent-1']] }),
      submit('/db', {
        instances: 3,
        healthChecks,
        container: { type: 'DOCKER', docker: { image: 'db' } },
        constraints: [['hostname', 'GROUP_BY', '3']],
      }),
      submit('/cache', { instances: 2, constraints: [['hostname', 'UNIQUE']] }),
      { do: 'powerOff', agent: 'agent-3' },
      { do: 'restartAgent', agent: 'agent-3' },
    ),
  )

  it('does not say that the app has all its instances', () => {
    expect(restarted().lines[1]).toBe('/db is back to 2 of 3 instances')
  })

  it.each([LAPTOP, TALL])('has no row for the repeat of an old death, at a height of $height', (area) => {
    const text = drawnText(drawn(momentOfTime(restarted(), restarted().at), area))
    expect(text).toContain('launch /db')
    expect(text).not.toMatch(/repeats|failed/)
  })
})

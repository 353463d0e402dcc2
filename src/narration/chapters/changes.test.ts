import { describe, expect, it } from 'vitest'
import { gameProcess } from '#content/scenarios/bcs.ts'
import { historyOf } from '#facts/history/history.ts'
import { waitCauseAt, waitsOf } from '#facts/waits/waits.ts'
import { explain } from '#facts/why/explain.ts'
import { act, cluster, read, submit } from './chapters.fixture.ts'
import { chapterHeading } from './summary.ts'

const CHECKED = {
  portDefinitions: [{ port: 0 }],
  healthChecks: [
    { protocol: 'MESOS_HTTP', portIndex: 0, gracePeriodSeconds: 20, intervalSeconds: 5, maxConsecutiveFailures: 2 },
  ],
}

/** The chapters after the start, with times in place of numbers of seconds. */
function told(actions, untilMs) {
  const run = read(cluster(actions, untilMs))
  const chapters = run.chapters.slice(1)
  const text = (line) => line.replace(/[\d.]+ (?:s|ms)\b/g, 'T')
  return {
    ...run,
    chapters,
    lines: chapters.map((chapter) => text(chapterHeading(chapter))),
    details: (chapter) => run.overview.detailsAt(chapter.id, run.end).map(text),
  }
}

describe('an update', () => {
  it('that fails and is rolled back speaks of versions, and only its failures are red', { tags: 'long' }, () => {
    const { chapters, lines, details, body } = told(
      [
        submit(5000, { id: '/shop', instances: 3, ...CHECKED }),
        act(30_000, 'updateApp', { app: { id: '/shop', env: { MESOSCOPE_HEALTHY_AFTER: 'never' } } }),
        act(120_000, 'cancelDeployment', { app: '/shop' }),
      ],
      150_000,
    )
    const [, update, rollback] = chapters
    expect(lines[1]).toBe(
      'Update /shop to a version that never gets healthy. Version 2 keeps failing: health check failed (6 failures; 3 of 3 serving, still the old version)',
    )
    expect(lines[2]).toMatch(/^Roll back \/shop\. Version 3 is running/)
    expect([update.outcome, update.toMs, rollback.outcome]).toEqual(['failing', 119_999, 'running'])
    expect(details(rollback)).toEqual(['Version 3 is a copy of version 1.'])
    expect(body(rollback).rows.filter(({ isTrouble }) => isTrouble)).toEqual([])
    expect(body(rollback).rows.findLast(({ label }) => label.startsWith('kill v1')).label).toMatch(/replacing 3 of 3$/)
    const verbs = body(rollback).rows.flatMap(({ label }) => /^(?:kill|launch) \w+/.exec(label) ?? [])
    expect([...new Set(verbs)]).toEqual(['kill v2', 'launch v3', 'kill v1'])
  })

  it('that has room for some new instances says that the rest wait for the old ones', () => {
    const actions = [
      submit(5000, { id: '/shop', cpus: 2, instances: 4, ...CHECKED }),
      act(40_000, 'updateApp', { app: { id: '/shop', mem: 256 } }),
    ]
    const waiting = told(actions, 45_000)
    expect(waiting.lines[1]).toMatch(
      /^Update \/shop: mem 128 → 256\. Version 2 is waiting: .* beside the old instances/,
    )
    expect(waiting.details(waiting.chapters[1]).join(' ')).toContain('old instances are using the resources it needs')
    const { chapters, lines } = told(actions, 90_000)
    expect(lines[1]).toMatch(/Version 2 is running: .* waited: no agent has 2 CPUs free beside the old instances/)
    expect(chapters.map(({ outcome }) => outcome)).toEqual(['running', 'running'])
  })
})

it('an agent that returns says that its tasks ran twice, and why they are killed', () => {
  const link = { between: ['agent-1', 'master'] }
  const { chapters, lines, details } = told(
    [
      submit(5000, { id: '/cache', instances: 2, constraints: [['hostname', 'GROUP_BY', '2']] }),
      { atMs: 30_000, do: 'cutLink', ...link },
      { atMs: 170_000, do: 'healLink', ...link },
    ],
    260_000,
  )
  expect(lines[2]).toMatch(/^\/cache has 3 instances serving, but should have 2/)
  expect(details(chapters[2]).join(' ')).toMatch(/^One of them is on agent-1, .* A new instance is running on/)
  expect(lines[3]).toMatch(/Marathon kills 1 instance that it had already expunged\.$/)
  expect(details(chapters[3])[1]).toBe('For T, /cache had 3 processes instead of 2.')
  expect(lines).toHaveLength(4)
})

it('a wait gets a chapter for each lasting cause', () => {
  const agent = { id: 'big', resources: 'cpus:8;mem:4096' }
  const { of } = told(
    [
      submit(5000, { id: '/db', cpus: 6 }),
      act(30_000, 'crashScheduler'),
      act(50_000, 'restartScheduler'),
      { atMs: 70_000, do: 'addAgent', agent },
    ],
    90_000,
  )
  expect(of('/db').map(({ fromMs, why }) => [Math.round(fromMs / 10_000), why])).toEqual([
    [1, 'InsufficientCpus'],
    [3, 'SchedulerGone'],
    [5, 'InsufficientCpus'],
    [7, null],
  ])
})

it(
  'the timeline, the list of apps and the open chapter name the cause that explain gives, also just after it changed',
  { tags: 'long' },
  () => {
    const agent = { id: 'big', resources: 'cpus:8;mem:4096' }
    const { trace, scenario, overview } = told(
      [
        submit(2000, { id: '/small' }),
        submit(12_000, { id: '/db', cpus: 6 }),
        act(30_000, 'crashScheduler'),
        act(42_000, 'restartScheduler'),
        { atMs: 55_000, do: 'addAgent', agent },
      ],
      60_000,
    )
    const causes = new Set()
    for (let ms = 12_500; ms < 60_000; ms += 700) {
      const ordinal = trace.ordinalAt(ms)
      const moment = { trace, scenario, ordinal, at: trace.at[ordinal] }
      const workload = historyOf(moment).workload('/db')
      const { why } = explain(moment, { app: '/db' })
      const wait = waitsOf(moment, workload).find(({ open }) => open)
      const chapter = overview.chaptersAt(ordinal).findLast(({ subject }) => subject === '/db')
      expect([waitCauseAt(moment, workload)?.why ?? null, wait?.step.why ?? why]).toEqual([why, why])
      // A line stays as it was when the user acted.
      const isPast = chapter.toMs < moment.at
      const told = isPast
        ? explain({ ...moment, ordinal: trace.ordinalAt(chapter.toMs), at: chapter.toMs }, { app: '/db' }).why
        : why
      expect(chapter.why ?? told).toBe(told)
      causes.add(wait?.step.why)
    }
    expect([...causes]).toEqual(expect.arrayContaining(['InsufficientCpus', 'SchedulerGone']))
  },
)

it('a process that died behind a cut link does not run again when the link is repaired', () => {
  const link = { between: ['agent-1', 'master'] }
  const { trace, scenario, of } = told(
    [
      submit(2000, { id: '/api', cmd: 'sleep 30; exit 1', constraints: [['hostname', 'IS', 'agent-1']] }),
      { atMs: 20_000, do: 'cutLink', ...link },
      { atMs: 70_000, do: 'healLink', ...link },
    ],
    72_000,
  )
  const found = explain({ trace, scenario, ordinal: trace.count - 1, at: 72_000 }, { app: '/api' })
  expect(found).toMatchObject({ waiting: true, why: 'Unreachable', facts: { how: 'missed' } })
  expect(of('/api').at(-1).outcome).toBe('waiting')
})

it('a request for offers that a cut link swallowed is told as lost, not as missing', () => {
  const link = { between: ['marathon', 'master'] }
  const { lines } = told(
    [
      { atMs: 10_000, do: 'cutLink', ...link },
      submit(15_000, { id: '/api' }),
      { atMs: 40_000, do: 'healLink', ...link },
    ],
    60_000,
  )
  expect(lines.at(-1)).toBe('/api is waiting: Marathon’s request for offers was lost')
})

it('a scaling whose kills cannot be delivered says that the surplus still runs', () => {
  const { lines } = told(
    [
      submit(2000, { id: '/api', instances: 3 }),
      { atMs: 20_000, do: 'cutLink', between: ['marathon', 'master'] },
      act(30_000, 'scaleApp', { app: '/api', instances: 1 }),
    ],
    50_000,
  )
  expect(lines.at(-1)).toContain('its scheduler cannot reach the master')
  expect(lines.join()).not.toContain('killed')
})

it('failed pulls are told with their image', () => {
  const container = { type: 'DOCKER', docker: { image: 'shop' } }
  const pinned = { id: '/shop', container, constraints: [['hostname', 'IS', 'agent-1']] }
  const { lines } = told([{ atMs: 1000, do: 'failLaunches', step: 'pull', agent: 'agent-1' }, submit(5000, pinned)])
  expect(lines[1]).toMatch(/^\/shop keeps failing: the image shop could not be pulled/)
})

it('an instance over its memory limit is killed and replaced', () => {
  const { lines } = told([submit(2000, { id: '/api' }), { atMs: 30_000, do: 'exceedMemory', task: '/api' }])
  expect(lines[1]).toMatch(/for using too much memory\. A new instance is running on agent-\d/)
})

it.each([
  [[{ atMs: 0, do: 'crashMaster' }], 'the master has not started yet'],
  [[{ atMs: 0, do: 'crashAgent', agent: 'agent-1' }], 'agent-1 has not started yet'],
  [
    [
      submit(2000, { id: '/shop', instances: 2 }),
      act(20_000, 'crashScheduler'),
      { atMs: 25_000, do: 'failTask', task: '/shop' },
    ],
    '/shop has 2 tasks: name one of them',
  ],
])('a refusal gives the true reason: %#', (actions, reason) => {
  expect(told(actions, 30_000).chapters.find(({ outcome }) => outcome === 'refused').title).toContain(reason)
})

it('the reload and the restart of a BCS process show their way to it, and settle there', () => {
  const process = gameProcess({ process: { startGracePeriod: 1, reloadCmd: './reload.sh' } })
  const on = (atMs, name, keys) => ({ atMs, do: name, framework: 'bcs', ...keys })
  const actions = [
    on(4000, 'submitProcess', { process }),
    on(30_000, 'reloadProcess', { process: 'game' }),
    on(40_000, 'restartProcess', { process: 'game' }),
  ]
  const { of, body, overview } = read({ ...cluster(actions, 70_000), frameworks: [{ id: 'bcs', kind: 'bcs' }] })
  const [, reload, restart, ...others] = of('game')
  const labels = (chapter) => body(chapter, overview.settledAt(chapter.id)).rows.map(({ label }) => label)
  expect(body(reload).rows[1].hops.map(({ to }) => to)).toEqual(['master', 'agents', 'executors'])
  expect(labels(reload).at(-1)).toBe('the process daemon runs the reload command of game')
  expect(labels(restart)).toEqual(
    expect.arrayContaining(['the process daemon stops game', 'the process daemon starts game']),
  )
  expect(body(reload).caption.sentences).toContainEqual(expect.stringMatching(/ran the reload command on agent-\d/))
  expect(restart.title).toMatch(/was stopped and started again/)
  expect([restart.outcome, others]).toEqual(['running', []])
})

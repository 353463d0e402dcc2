import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { userRun } from '#verification/truth/userRun.fixture.ts'
import { TWO_APP_RUNS } from '../incident/twoApps.fixture.ts'
import { timeAxis } from './axis.ts'
import { actionsRow, FOLDED, buildTimelineRows } from './rows.ts'
import { bottomOfRows, placeRows, rowScene, rowsBetween, type RowScene } from './scene.ts'
import { CUT_OFF, FAILED_UPGRADE, submit, threeAgents } from './stories.fixture.ts'
import { timelineTableRows } from './table.ts'
import { seenRun, seenUntil } from './timeline.fixture.ts'
import type { SeenRun } from './types.ts'

const UNFOLDED = { ...FOLDED, isSelected: () => true, isRequested: () => true }

function scenesOf(run: SeenRun, unfolding = UNFOLDED, width = 1034): readonly RowScene[] {
  const axis = timeAxis(run.scenario.untilMs ?? run.at, [], width, null)
  const context = {
    axis,
    seenMs: run.at,
    words: run.words,
    measure: (text: string) => 5.5 * text.length,
  }
  const rows = [actionsRow(run), ...buildTimelineRows(run, unfolding)].filter(({ kind }) => kind !== 'details')
  return placeRows(rows).map((row) => rowScene(row, context))
}

/** What a screenshot says: each row's name and its labels from left to right. */
function read(run: SeenRun): string {
  const lines = scenesOf(run).map(({ row, labels }) => {
    const texts = labels.toSorted((a, b) => a.x - b.x).map(({ text }) => text)
    return `${row.kind === 'instance' ? '  ' : ''}${row.name}: ${texts.join(' | ')}`.trimEnd()
  })
  return lines.join('\n')
}

function lastBarOf(run: SeenRun) {
  const bar = buildTimelineRows(run, FOLDED)[0].content().bars.at(-1)
  return [bar.variant, bar.text(run.at - bar.fromMs).labels[0].replaceAll('\u00a0', ' ')]
}

it('a compact track has the newest version right below its app', () => {
  const rows = buildTimelineRows(seenRun(FAILED_UPGRADE), { ...FOLDED, isSelected: () => true, isCompact: true })
  const versions = rows.slice(1).map(({ tasks }) => tasks.at(-1).version)
  expect([rows[0].kind, versions[0], versions.at(-1)]).toEqual(['workload', 3, 1])
})

it('the track of a job draws the tasks that really run', () => {
  const frameworks = [{ id: 'etl', kind: 'batch', tasks: [{ id: 't', count: 3, cpus: 3 }] }]
  const run = seenRun({ ...threeAgents(50_000, [{ atMs: 20_000, do: 'powerOff', agent: 'agent-1' }]), frameworks })
  expect(lastBarOf(run)).toEqual(['missing', '2 running; the master still counts 3'])
})

it('a track stops being red once a later instance has outlived the failed ones', { tags: 'long' }, () => {
  const run = seenRun(
    JSON.parse(
      readFileSync(
        new URL('../../narration/chapters/__cases__/statements/keeps-failing.json', import.meta.url),
        'utf8',
      ),
    ),
  )
  const variants = [29_000, 45_000, 55_000, 67_000].map((ms) => lastBarOf(seenUntil(run, ms))[0])
  expect(variants).toEqual(['missing', 'missing', 'starting', 'starting'])
})

it('a shortfall with several causes has one length', { tags: 'long' }, () => {
  const run = seenRun({ ...TWO_APP_RUNS['no-scheduler'], untilMs: 140_000 })
  const [, api] = buildTimelineRows(run, FOLDED)
  const shortfall = api.content().bars.filter(({ variant }) => variant === 'missing')
  const labels = shortfall.flatMap(({ text, fromMs, toMs }) => text(toMs - fromMs).labels)
  expect(shortfall.length).toBeGreaterThan(1)
  expect([...new Set(labels.flatMap((label) => /1 of 2 for (\d+)/.exec(label)?.[1] ?? []))]).toEqual(['57'])
})

it('the label of an outage includes the short relaunch that ends it', () => {
  const update = (atMs: number, cpus: number) => ({
    atMs,
    do: 'updateApp',
    framework: 'marathon',
    app: { id: '/web', cpus },
    force: true,
  })
  const app = submit(3000, {
    id: '/web',
    instances: 1,
    upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 0 },
  })
  const run = seenRun(threeAgents(90_000, [app, update(20_000, 50), update(70_000, 1)]))
  const down = buildTimelineRows(run, FOLDED)[0]
    .content()
    .bars.filter(({ variant }) => variant === 'missing')
  const seconds = Math.round((down.at(-1).toMs - down[0].fromMs) / 1000)
  expect(seconds).toBeGreaterThan(50)
  expect(read(run)).toMatch(new RegExp(`down for ${seconds}\\ss`))
})

it('the tasks of a dead host are marked as failed when it died, not when it returns', () => {
  const app = submit(3000, { id: '/web', constraints: [['hostname', 'CLUSTER', 'agent-1']] })
  const faults = [
    { atMs: 20_000, do: 'powerOff', agent: 'agent-1' },
    { atMs: 115_000, do: 'restartAgent', agent: 'agent-1' },
  ]
  const { marks } = buildTimelineRows(seenRun(threeAgents(140_000, [app, ...faults])), FOLDED)[0].content()
  expect(marks.map(({ fromMs }) => fromMs)).toEqual([20_000])
})

it('a wait is timed from its start, also if its cause has changed', () => {
  const run = seenRun(threeAgents(20_000, [submit(3000, { id: '/big', cpus: 6 })]))
  expect(lastBarOf(run)).toEqual(['starting', '0 of 1 for 17 s: InsufficientCpus'])
})

describe('the rows of the timeline', () => {
  const [upgrade, cutOff] = [seenRun(FAILED_UPGRADE), seenRun(CUT_OFF)]

  it('tell a failed upgrade and its rollback', () => {
    expect(read(upgrade)).toMatchInlineSnapshot(`
      "Your actions: submitApp | Upgrade /shop to v2 | Roll back /shop (v3)
      /shop:
        agent-1: v1 | v1 | replaced by a newer version
        agent-1: v1 | v1 | replaced by a newer version
        agent-1: v1 | v1 | replaced by a newer version
        agent-1: v2 · awaited checks | v2 · awaited checks | v2 · awaited checks | v3 | v3 · serving
        agent-2: v2 · awaited checks | v2 · awaited checks | v2 · awaited checks | v3 | v3 · serving
        agent-2: v2 · awaited checks | v2 · awaited checks | v2 · awaited checks | v3 | v3 · serving"
    `)
    expect(buildTimelineRows(upgrade, FOLDED)[0]?.content().notes?.[0]).toBe('6 killed: health check (v2)')
  })

  it('tell an outage as it was, and as the master saw it', () => {
    expect(read(cutOff)).toMatchInlineSnapshot(`
      "Your actions: submitApp | cutLink | healLink
      agent-1: cut off; the master has not noticed · 76 s | cut off, marked unreachable · 64 s
      /shop: 3 of 3 serving until 175 s; 1 cut off | 3 of 3 serving; the master counted only 2
        agent-1: was cut off; the master still counted it | was marked unreachable, but kept running | killed on its return: already considered lost
        agent-2: serving
        agent-3: serving
        agent-1: serving
      /cache: 2 of 2 serving until 106 s; 2 cut off | 4 serving; the master counted only 2
        agent-1: was cut off; the master still counted it | was marked unreachable, but kept running | killed on its return: already considered lost
        agent-1: was cut off; the master still counted it | was marked unreachable, but kept running | killed on its return: already considered lost
        agent-2: serving
        agent-2: serving"
    `)
  })

  it('call an instance cut off, not uncounted, while its kill cannot reach it', () => {
    const app = { id: '/web', cmd: 'serve', healthChecks: [{ protocol: 'HTTP', portIndex: 0, intervalSeconds: 2 }] }
    const actions = [
      { atMs: 8000, do: 'submitApp', framework: 'marathon', app },
      ...['master', 'marathon'].map((end) => ({ atMs: 15_000, do: 'cutLink', between: ['agent-1', end] })),
    ]
    const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }]
    const run = seenRun({ ...CUT_OFF, agents, actions, untilMs: 80_000 })
    const { bars } = buildTimelineRows(run, FOLDED)
      .find(({ kind }) => kind === 'workload')
      .content()
    expect(bars.at(-1).text(0).detail).toBe('1 of 1 serving; 1 cut off')
  })

  it('leave no gap in the service of an app, however narrow its levels get', () => {
    for (const width of [200, 352, 500, 1034]) {
      const boxes = scenesOf(upgrade, UNFOLDED, width)[1]?.boxes.toSorted((a, b) => a.x - b.x) ?? []
      const gaps = boxes
        .slice(1)
        .filter(({ x }, k) => boxes.slice(0, k + 1).every((box) => box.x + box.width < x - 0.01))
      expect([boxes.length > 2, gaps]).toEqual([true, []])
    }
  })

  it('are one row of 24 px for one app, whatever happens to it', () => {
    expect(bottomOfRows(placeRows(buildTimelineRows(upgrade, FOLDED)))).toBe(24)
  })

  it('have the head above the bars if they are stacked', () => {
    const [first, second] = placeRows(buildTimelineRows(cutOff, FOLDED), { isStacked: true })
    expect([first.band.y, second.top]).toEqual([first.headHeight, first.band.y + first.band.height])
  })

  it('leave room for a lesson’s frame below the last bars', () => {
    const rows = placeRows(buildTimelineRows(cutOff, FOLDED), { isStacked: true, hasNoHead: () => true })
    const { band } = rows.at(-1)
    expect(bottomOfRows(rows) - (band.y + band.height)).toBeGreaterThan(2)
  })

  it('unfold for a selection, and stay folded if the user says so', () => {
    const kinds = (...given: Parameters<typeof buildTimelineRows>) =>
      buildTimelineRows(...given).map(({ kind }) => kind)
    expect(kinds(seenUntil(upgrade, 25_000), { ...FOLDED, isSelected: () => true })).toContain('instance')
    expect(kinds(upgrade, { ...UNFOLDED, chosen: { 'workload marathon /shop': false } })).not.toContain('instance')
  })

  it('keep their order when an outage ends', () => {
    const tracks = (run: SeenRun) =>
      buildTimelineRows(run, { ...FOLDED, isRequested: () => true }).map(({ track }) => track)
    expect(tracks(seenUntil(cutOff, 100_000))).toEqual(['agent-1', '/shop', '/cache'])
    expect(tracks(cutOff)).toEqual(['agent-1', '/shop', '/cache'])
  })

  it('label an outage that has just begun', () => {
    const run = seenRun({ ...CUT_OFF, actions: [...CUT_OFF.actions, { atMs: 160_000, do: 'crashMaster' }] })
    expect(read(seenUntil(run, 160_000))).toMatch(/^master: down$/m)
  })

  it('go to apps in trouble first, then to the newest, and the rest share one that unfolds', () => {
    const apps = Array.from({ length: 30 }, (_, k) =>
      submit(1000, { id: `/app-${k}`, cpus: k === 20 ? 9 : 0.1, mem: 32 }),
    )
    const run = seenRun(threeAgents(40_000, apps))
    const names = (more = {}) => buildTimelineRows(run, { ...FOLDED, ...more }).map(({ name }) => name)
    expect(names()).toEqual(['/app-20', '/app-28', '/app-29', '27 more workloads'])
    expect(names({ maxWorkloads: 6 })).toHaveLength(7)
    expect(names({ isPointedAt: (id) => id === '/app-3' })).toContain('/app-3')
    const unfolded = placeRows(buildTimelineRows(run, { ...FOLDED, chosen: { 'rest rest': true } }))
    expect([unfolded.length, rowsBetween(unfolded, 300, 400).length]).toEqual([31, 5])
  })

  it(
    'draw a crash loop with a bounded number of shapes, none under 3 px, and its failures on top',
    { tags: 'long' },
    () => {
      const run = seenRun(threeAgents(600_000, [submit(1000, { id: '/bad', cmd: 'exit 1' })]))
      const [, app, instance] = scenesOf(run, UNFOLDED, 60) as [RowScene, RowScene, RowScene]
      expect(instance.row.tasks?.length).toBeGreaterThan(25)
      expect(instance.boxes.length).toBeLessThanOrEqual(21)
      expect(Math.min(...[...app.boxes, ...instance.boxes].map(({ width }) => width))).toBe(3)
      expect(app.boxes.at(-1)?.bar.variant).toBe('missing')
      expect(new Set(instance.glyphs.map(({ mark }) => mark.variant))).toEqual(new Set(['failed']))
    },
  )

  it('draw a bar that has just begun in front of the cursor, over the bar before it', () => {
    const whole = seenRun(threeAgents(600_000, [submit(100_000, { id: '/web' })]))
    const launch = scenesOf(whole, FOLDED)[1]?.boxes.find(({ bar }) => bar.variant === 'serving')?.bar.fromMs ?? 0
    const newest = scenesOf(seenUntil(whole, launch + 1), FOLDED, 6000)[1]?.boxes.at(-1)
    expect([newest?.bar.variant, newest?.width]).toEqual(['serving', 3])
    expect(newest?.x).toBeCloseTo((launch + 1) / 100 - 3)
  })

  it.each([1, 2, 3, 4, 5, 6])('reveal nothing of what follows in the generated run %i', { tags: 'long' }, (seed) => {
    const { document } = userRun(seed)
    const whole = seenRun(document)
    const at = Math.round(whole.at * 0.45) + 1
    const [part, stopped] = [seenUntil(whole, at), seenRun({ ...document, untilMs: at })]
    const names = (run: SeenRun) => buildTimelineRows(run, UNFOLDED).map(({ name }) => name)
    expect(names(part)).toEqual(names(stopped))
    expect(timelineTableRows(part, 2000)).toEqual(timelineTableRows(stopped, 2000))
  })
})

describe('five apps on a host that loses power', () => {
  const apps = ['/a', '/b', '/c', '/d', '/e'].map((id) => ({
    atMs: 5000,
    do: 'submitApp',
    framework: 'marathon',
    app: { id, cmd: 'serve', cpus: 0.1, mem: 32, constraints: [['hostname', 'LIKE', 'agent-1']] },
  }))
  const run = seenRun(threeAgents(120_000, [...apps, { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }]))
  const labelsOf = (row) => row.content().bars.map(({ text }) => text(0).labels[0]?.replaceAll('\u00a0', ' '))

  it('are down on the merged track too, not cut off', () => {
    expect(labelsOf(buildTimelineRows(run, FOLDED).at(-1))).toContain('down; the master still counted 2')
  })

  it('are no longer counted once they are marked unreachable', () => {
    const instance = buildTimelineRows(run, UNFOLDED).find(({ kind }) => kind === 'instance')
    expect(labelsOf(instance).slice(-2)).toEqual([
      'dead, but the master still counted it',
      'dead, and marked unreachable',
    ])
  })

  it('give the subject of the caption a track in place of another app', () => {
    const tracks = (unfolding) => buildTimelineRows(run, unfolding).map(({ track }) => track)
    expect(tracks(FOLDED)).toEqual(['/c', '/d', '/e', 'rest'])
    expect(tracks({ ...FOLDED, isSubject: ({ id }) => id === '/a' })).toEqual(['/a', '/d', '/e', 'rest'])
  })
})

it('says that a count is from before a scaling, or leaves out the former size', () => {
  const app = { id: '/web', cmd: 'serve', cpus: 1, mem: 32, instances: 3, constraints: [['hostname', 'UNIQUE']] }
  const run = seenRun(
    threeAgents(150_000, [
      { atMs: 5000, do: 'submitApp', framework: 'marathon', app },
      { atMs: 20_000, do: 'powerOff', agent: 'agent-1' },
      { atMs: 130_000, do: 'scaleApp', framework: 'marathon', app: '/web', instances: 2, force: true },
    ]),
  )
  const { bars } = buildTimelineRows(run, FOLDED)
    .find(({ track }) => track === '/web')
    .content()
  expect(bars.find(({ variant }) => variant === 'missing').text(0).labels).toEqual([
    '2 of 3; the master still counted 3 (before scaling)',
    'was 2 of 3 (before scaling)',
    'degraded',
  ])
})

import { EXAMPLES } from '#content/scenarios/examples.ts'
import { expect, it } from 'vitest'
import { cardOf } from '../contents/cardOf.ts'
import { WORDS } from '../diagram/diagram.fixture.ts'
import { momentAt } from '../moment/moment.ts'
import { act, cluster, read, submit } from '#narration/chapters/chapters.fixture.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import {
  barsAt,
  incidentAt,
  incidentProblems,
  momentOfResult,
  momentOfTime,
  OVERVIEW as view,
} from './incident.fixture.ts'
import { planIncident, showIncident } from './incident.ts'
import { isTroubleOver } from './outages.ts'

const LAPTOP_ROWS = 15
const example = (id: string) => EXAMPLES.find((one) => one.id === id)

const resultOf = ({ document, pause }) => momentOfResult(overviewOfRun(document), pause)

/** The dead host's result, with another submission. */
function deadHostWith(submission) {
  const { document, pause } = example('dead-host')
  const [{ atMs, framework }, ...rest] = document.actions
  const agents = document.agents.map((agent) => ({
    ...agent,
    resources: 'cpus:4;mem:4096;disk:1000;ports:[31000-32000]',
  }))
  return resultOf({ document: { ...document, agents, actions: [{ atMs, framework, ...submission }, ...rest] }, pause })
}

it('counts no ping on a row before it has timed out', () => {
  const run = overviewOfRun({ ...example('dead-host').document, untilMs: 50_000 })
  expect(textOf(incidentAt(momentOfTime(run, 49_000), LAPTOP_ROWS))).toMatch(/^ {2}agent-1 does not answer$/m)
})

function textOf({ plan: { pastWait }, lines, stretches, bars }): string {
  const rowText = ({ id, label, drawnLabel = label, reason, members }) => {
    const position = bars?.anchors.findIndex(({ rowId }) => rowId === id) ?? -1
    const alive = position < 0 ? '' : '|'.repeat(barsAt(bars, position).length)
    return `  ${[members && '▸', drawnLabel, reason && `(${reason})`, alive].filter(Boolean).join(' ')}`
  }
  return [
    ...lines.flatMap((line) => [
      line.label,
      ...stretches.flatMap((one) => (one.line === line ? one.rows.map(rowText) : [])),
    ]),
    ...(pastWait ? [`card: ${cardOf(WORDS, pastWait.contents, pastWait.atMs).text}`] : []),
    ...(bars?.bracket ? [`bracket: ${bars.bracket.lines.join(' ')}`] : []),
  ].join('\n')
}

it('shows each example from its cause to its outcome', async () => {
  const texts = EXAMPLES.map((one) => {
    const moment = resultOf(one)
    expect(incidentProblems(moment), one.id).toEqual([])
    return `# ${one.id}\n${textOf(incidentAt(moment, LAPTOP_ROWS))}\n`
  })
  await expect(texts.join('\n')).toMatchFileSnapshot('__golden__/examples.txt', '`npm run golden` writes it')
})

it('collapses first, then drops the card, then closes the middle chapter, and the cause last', () => {
  const moment = resultOf(example('short-partition'))
  const outlines = Array.from({ length: 40 }, (_, k) => {
    const { plan, open } = incidentAt(moment, 40 - k)
    const starts = open.map(({ chapter }) => Math.round(chapter.fromMs / 1000))
    return `${starts}${open[0].isCompact ? ' collapsed' : ''}${plan.pastWait ? ' card' : ''}`
  })
  expect([...new Set(outlines)]).toEqual([
    '20,61,80 card',
    '20,61,80 collapsed card',
    '20,61,80 collapsed',
    '20,80 collapsed',
    '80 collapsed',
  ])
})

it('collapses nothing before the result, or in a submission that succeeds', { tags: 'long' }, () => {
  const playing = showIncident(planIncident(resultOf(example('dead-host')), WORDS, null), { view }).open
  expect(playing.map(({ isCompact }) => isCompact)).toEqual([false, false])
  const submitted = resultOf({ ...example('dead-host'), pause: { atMs: 10_000 } })
  expect(incidentAt(submitted, 3).open.map(({ isCompact }) => isCompact)).toEqual([false])
})

it('expands only the launch that is clicked, selected or found', { tags: 'long' }, () => {
  const { plan, open } = incidentAt(resultOf(example('rolling-upgrade')), LAPTOP_ROWS)
  const { fold, members } = open[0].rows.filter((row) => row.fold)[1]
  const { ordinal } = fold
  for (const choice of [
    { view: { ...view, open: [ordinal] } },
    { revealed: [ordinal] },
    { matches: new Set([ordinal]) },
  ]) {
    const [{ rows }] = showIncident(plan, { view, ...choice }).open
    expect(rows.flatMap((row) => row.fold?.isOpen ?? [])).toEqual([false, true, false, false])
    expect(rows).toEqual(expect.arrayContaining(members))
  }
})

it('draws one bar for each instance of a pod', () => {
  const containers = ['a', 'b'].map((name) => ({
    name,
    resources: { cpus: 0.5, mem: 64 },
    exec: { command: { shell: './serve' } },
  }))
  const body = { id: '/pod', scaling: { kind: 'fixed', instances: 2 }, containers }
  const moment = deadHostWith({ do: 'request', method: 'POST', path: '/v2/pods', body })
  expect(incidentAt(moment, LAPTOP_ROWS).bars.bars.map(({ end }) => end)).toEqual(['failed', 'failed', null, null])
})

it('draws only the bracket for more than twelve instances', () => {
  const app = { id: '/many', cmd: './serve', cpus: 0.1, mem: 32, instances: 13 }
  expect(incidentAt(deadHostWith({ do: 'submitApp', app }), LAPTOP_ROWS).bars.bars).toEqual([])
})

it.each([
  ['dead-host', false],
  ['short-partition', true],
])('knows whether the fault of %s is over', (id, isOver) => {
  const moment = resultOf(example(id))
  expect(isTroubleOver(moment.now, incidentAt(moment, LAPTOP_ROWS).open[0].chapter)).toBe(isOver)
})

it('says how many of a row’s messages were lost, unless all were', { tags: 'long' }, () => {
  const { document } = example('dead-host')
  const remarks = [1, 3].map((count) => {
    const lose = { atMs: 5000, do: 'loseNext', from: 'master', to: 'agent-1', name: 'RunTaskMessage', count }
    const moment = resultOf({
      document: { ...document, actions: [lose, document.actions[0]] },
      pause: { atMs: 10_000 },
    })
    const rows = incidentAt(moment, LAPTOP_ROWS).open.flatMap((one) => one.rows)
    return rows.find(({ events }) => events?.kind === 'launch').remark
  })
  expect(remarks).toEqual(['1 of 3 is lost', undefined])
})

const resources = 'cpus:4;mem:4096'

it.each([
  [
    'hoarder is torn down',
    { do: 'teardown', framework: 'hoarder' },
    [{ id: 'hoarder', kind: 'hoarder', startAtMs: 3000 }],
  ],
  ['agent-2 is added', { do: 'addAgent', agent: { id: 'agent-2', resources } }, []],
])('draws a launch below “%s”, although another instance keeps waiting', { tags: 'long' }, (label, action, rivals) => {
  const app = { id: '/web', cmd: './serve', cpus: 4, mem: 64, instances: 3 }
  const { trace, scenario } = overviewOfRun({
    version: 1,
    agents: [{ id: 'agent-1', resources }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }, ...rivals],
    actions: [
      { atMs: 10_000, do: 'submitApp', framework: 'marathon', app },
      { atMs: 30_000, ...action },
    ],
    untilMs: 60_000,
  })
  for (const at of [32_000, 34_000, 50_000]) {
    const { open } = incidentAt(momentAt({ trace, scenario, ordinal: trace.ordinalAt(at), at }, view, WORDS), 100)
    expect(open.at(-2).chapter.label).toBe(label)
    expect(open.at(-1).rows.some(({ events, atMs }) => events?.kind === 'launch' && atMs >= 30_000)).toBe(true)
  }
})

it('draws a launch below the removal of another app, even after a short wait', () => {
  const action = (atMs, name, app) => ({ atMs, do: name, framework: 'marathon', app })
  const submit = (atMs, id) => action(atMs, 'submitApp', { id, cmd: './serve', cpus: 4, mem: 64 })
  const actions = [submit(10_000, '/old'), submit(20_000, '/new'), action(22_000, 'destroyApp', '/old')]
  const document = { ...example('dead-host').document, agents: [{ id: 'agent-1', resources }], actions }
  const { open } = incidentAt(resultOf({ document, pause: { atMs: 22_000 } }), 100)
  expect(open.map(({ chapter }) => chapter.label)).toEqual(['Submit /new', 'Destroy /old', 'A new instance of /new'])
})

it('keeps the count of repeated failures when their row expands', { tags: 'long' }, () => {
  const { plan, open } = incidentAt(resultOf(example('crash-loop')), LAPTOP_ROWS)
  const { label, records } = open[0].rows.find(({ events }) => events?.kind === 'failedAgain')
  const [{ rows }] = showIncident(plan, { view, matches: new Set(records) }).open
  expect(rows.map(({ repeat }) => repeat?.label)).toContain(label)
})

it.each([
  [105, 'launch /web × 15, 3 times'],
  [100, 'launch /web × 15, then 25 more'],
])('counts the repeated launches of %i instances in batches', { tags: 'long' }, (instances, label) => {
  const { trace, scenario, overview, of } = read(
    cluster([submit(10_000, { id: '/web', cpus: 0.05, mem: 8, instances })]),
  )
  const ordinal = overview.settledAt(of('/web')[0].id)
  const moment = momentAt({ trace, scenario, ordinal, at: trace.at[ordinal] }, view, WORDS)
  expect(textOf(incidentAt(moment, Infinity)).replaceAll('\u00a0', ' ')).toContain(label)
})

it('a collapsed launch that repeats does not name the agents of its first time', () => {
  const app = {
    id: '/web',
    cpus: 0.1,
    mem: 8,
    instances: 16,
    upgradeStrategy: { minimumHealthCapacity: 1, maximumOverCapacity: 0.125 },
  }
  const update = act(30_000, 'updateApp', { app: { id: '/web', mem: 16 } })
  const { trace, scenario, overview, of } = read(cluster([submit(10_000, app), update], 120_000))
  const ordinal = overview.settledAt(of('/web').at(-1).id)
  const moment = momentAt({ trace, scenario, ordinal, at: trace.at[ordinal] }, view, WORDS)
  expect(textOf(incidentAt(moment, 25))).toMatch(/▸ launch .*, (?:\d+ times|then \d+ more)[ |]*$/m)
})

it('ends a successful fix on its launch, although Marathon declines offers for the old version meanwhile', () => {
  const fix = act(146_001, 'updateApp', { app: { id: '/web', cpus: 4 }, force: true })
  const run = overviewOfRun({ ...cluster([submit(20_000, { id: '/web', cpus: 6 }), fix]), untilMs: 160_000 })
  const { stretches, bars } = incidentAt(momentOfResult(run, { atMs: fix.atMs }), 10)
  const last = stretches.at(-1).rows.at(-1)
  expect(last.label).toMatch(/^launch new \/web/)
  expect(last.members.some(({ label }) => label.includes('the old version'))).toBe(true)
  expect(bars.bracket).toBeNull()
})

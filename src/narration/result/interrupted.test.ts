// @module-tag long
import { FULL_BUDGET } from '#analysis/why/budget.ts'
import { explainWithFixes } from '#analysis/why/explainWithFixes.ts'
import { once } from '#base/once.ts'
import { withAction } from '#model/scenario/edit.ts'
import { simulate } from '#sim/simulate.ts'
import { rowContextOf } from '#ui/diagram/rowContext.ts'
import { layoutRows } from '#ui/diagram/rowStack.ts'
import { range } from 'd3'
import { describe, expect, it } from 'vitest'
import { chainAt } from '#views/charts/chain.ts'
import { summaryOverviewOf } from '../contest/summaryOverview.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { diagramStopsOf } from '#views/diagram/diagram.ts'
import { historyOf } from '#facts/history/history.ts'
import { isStaleTaskBelief } from '#facts/history/staleBeliefs.ts'
import { NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import { drawn, drawnText, LAPTOP, TALL } from '#views/incident/drawn.fixture.ts'
import { OVERVIEW } from '#views/incident/incident.fixture.ts'
import { brokenLaws } from '#views/incident/laws.fixture.ts'
import { recordOfChapter } from '#views/moment/chapterPlaces.ts'
import { momentAt } from '#views/moment/moment.ts'
import { scenarioOf } from '../chapters/overview.fixture.ts'
import { explain } from '#facts/why/explain.ts'
import { breakAt, DOCKER, FAULTS, LAUNCHES, restart } from './interrupted.fixture.ts'
import { after, pauseAfter, START, submit } from './result.fixture.ts'

const SLOW = { timeout: 120_000 }
const framework = 'marathon'
const momentOf = ({ trace, scenario, ordinal, at }) => momentAt({ trace, scenario, ordinal, at }, OVERVIEW, WORDS)
const diagramOf = (pause) => drawnText(drawn(momentOf(pause)))

/** The instances that have a live process, by the records of the processes' own state machines. */
function liveInstances(trace, ordinal = trace.count - 1): number {
  const changes = range(ordinal + 1).filter(
    (i) => trace.typeOf(i) === 'state' && /^(?:task|process):/.test(trace.machineAt(i)),
  )
  const states = new Map(changes.map((i) => [trace.machineAt(i), trace.newStateAt(i)]))
  // The pod's second container is no further instance.
  return [...states].filter(
    ([id, state]) => /^(?:running|launching|foreground)$/.test(state) && !/\.b(?:\.\d+)?$/.test(id),
  ).length
}

/** A result that says that the app has recovered, or was never down, claims all wanted instances. */
function statedCount(text: string, wanted: number): number {
  if (/web (?:was down|stayed up)/.test(text)) return wanted
  if (text.includes('web is down')) return 0
  const count = /(\d+) (?:of \d+ (?:serving|instances(?! waited))|instances?(?: on|:| instead)|serving instead)/.exec(
    text,
  )?.[1]
  return Number(count ?? (text.includes('One instance is still running') ? 1 : Number.NaN))
}

const subjectOf = ({ scenario }) => ({ app: scenario.frameworks[0].kind === 'bcs' ? 'web' : '/web' })

/** `explain` counts as the page does. In the summary, "is running" holds soon after its time, or gives a later one. */
function expectTrueCommands(pause, message: string): void {
  const { trace, scenario, ordinal } = pause
  expect(explain(pause, subjectOf(pause)).instances.serving, message).toBe(liveInstances(trace, ordinal))
  for (const { outcome, fromMs, toMs, title, remark } of summaryOverviewOf(trace, scenario, WORDS).chaptersAt(
    ordinal,
  )) {
    if (outcome !== 'running' || /took|from/.test(remark)) continue
    const [soon, end] = [Math.min(toMs, fromMs + NORMAL_WAIT_MS), toMs].map((ms) => trace.ordinalAt(ms))
    expect(liveInstances(trace, soon), `${message}: ${title}`).toBeGreaterThanOrEqual(liveInstances(trace, end))
  }
}

function expectRestartAsFix(pause, fault: string, step: number): void {
  const answer = explainWithFixes(pause.document, pause, subjectOf(pause), { ...FULL_BUDGET, nextEvents: 0 })
  const fixes = answer.fixes.map(({ does }) => does)
  if (answer.waiting) expect(fixes, `step ${step}`).toContain(fault === 'master' ? 'restartMaster' : 'restartScheduler')
}

function expectTruth(pause, wanted: number, step: number): void {
  const { trace, ordinal, at, document, result, lines } = pause
  const line = result.others.find(({ name }) => name.endsWith('web'))
  const text = line ? `${line.name}: ${line.text}` : `${result.headline}. ${result.detail}`
  const [live, message] = [liveInstances(trace, ordinal), `step ${step}: ${lines.join(' / ')}`]
  expect(text, message).toContain('web')
  expect(statedCount(text.replaceAll('\u00a0', ' '), wanted), message).toBe(live)
  expect(message).not.toMatch(/Meanwhile|more action/)
  expectTrueCommands(pause, message)
  if (/is waiting|: waiting/.test(text))
    expect(liveInstances(simulate(scenarioOf({ ...document, untilMs: at + 400_000 })).trace), message).toBe(live)
}

describe.each(Object.keys(LAUNCHES))('a fault at each step of a launch: %s', SLOW, (kind) => {
  const launch = once(LAUNCHES[kind])
  it.each(Object.keys(FAULTS))('%s', (fault) => {
    const wanted = liveInstances(launch().trace)
    const cases = range(4, 12)
      .map((step) => [step, breakAt(launch(), step, fault)])
      .filter(([, pause]) => pause)
    expect(wanted).toBeGreaterThan(0)
    expect(cases.length).toBeGreaterThanOrEqual(fault === 'executor' ? 3 : 6)
    for (const [step, pause] of cases) {
      expectTruth(pause, wanted, step)
      if (fault !== 'master' && fault !== 'scheduler') continue
      expectTruth(restart(pause), wanted, step)
      expectRestartAsFix(pause, fault, step)
    }
  })
})

describe('an interrupted launch', SLOW, () => {
  const docker = once(() => after(START, submit('/web', { ...DOCKER, instances: 2 })))

  it('starts without the master, and its status arrives after the restart', () => {
    const broken = breakAt(docker(), 7, 'master')
    const repaired = restart(broken)
    expect(broken.result.headline).toBe('/web has started, but Marathon does not know')
    expect(diagramOf(broken)).toMatch(/launch \/web[^]*> The master crashes[^]*running: queued on the agent/)
    expect(repaired.result.headline).toBe('/web is running, and Marathon now knows')
    expect(diagramOf(repaired)).toMatch(/Marathon subscribes[^]*\/web × 2 running[^]*The status of \/web has arrived/)
    const moments = [docker(), broken, repaired].map(momentOf)
    expect(new Set(moments.map((moment) => chainAt(moment, OVERVIEW).instance)).size).toBe(1)
    expect(moments.flatMap(brokenLaws)).toEqual([])
  })

  it("is repeated after the scenario's launch timeout if its accept was lost", () => {
    const frameworks = [{ id: framework, kind: 'marathon', flags: { taskLaunchConfirmTimeoutMs: 500_000 } }]
    const broken = breakAt(after({ document: { ...START.document, frameworks } }, submit('/web')), 5, 'master')
    expect(broken.result.detail).toContain('Marathon’s accept did not reach the master.')
    const repaired = restart(broken)
    expect(repaired.result.headline).toMatch(/^\/web is running after waiting/)
    expect(repaired.at).toBeGreaterThan(500_000)
    expect(drawn(momentOf(repaired)).plan.pastWait.contents.timer).toBe('launchTimeout')
  })

  const PHONE = { width: 390, height: 300 }
  const threeInstances = once(() => after(START, submit('/web', { instances: 3 })))

  it.each(['master', 'scheduler'] as const)(
    'numbers a status that was held up without a %s, in any window',
    (fault) => {
      const moment = momentOf(restart(breakAt(threeInstances(), 7, fault)))
      for (const area of [LAPTOP, PHONE]) {
        const { stretches } = drawn(moment, area).shown
        const rows = stretches.flatMap(({ rows: own, isCompact }) => (isCompact ? [] : own))
        const held = rows.filter((row) => !row.hidesSteps && row.hops[0]?.step === 10)
        expect(held.map(({ hops }) => hops.map(({ step }) => step))).toEqual([[10, 11, 12]])
      }
    },
  )

  it('keeps the label of Marathon’s restart at its lifeline in a narrow diagram', () => {
    const { shown, columns } = drawn(momentOf(restart(breakAt(threeInstances(), 7, 'master'))), { ...TALL, width: 450 })
    const rows = shown.stretches.flatMap((one) => one.rows).filter(({ label }) => label === 'Marathon is restarted')
    const context = rowContextOf(WORDS.with('overview'), { columns, fromMs: 0, isOverview: true, times: 'gaps' })
    const [{ label, marks }] = layoutRows(rows, context).rows
    expect(Math.abs(label.left - marks[0].left)).toBeLessThan(columns.columnWidth)
  })

  it('shows that Marathon was restarted before a late restart of the master', () => {
    const repaired = restart({ ...breakAt(threeInstances(), 7, 'master'), at: 37_000 })
    expect(diagramOf(repaired)).toMatch(/> The master crashes[^]*Marathon is restarted[^]*Marathon subscribes/)
    expect(diagramOf(repaired)).toMatch(/The master crashes +\|{3}/)
    expect(brokenLaws(momentOf(repaired))).toEqual([])
  })

  it('shows its lost accept, is stepped through from before that, and dates the new instances at their launch', () => {
    const broken = breakAt(threeInstances(), 5, 'master')
    const repaired = restart(broken)
    const moment = momentOf(repaired)
    for (const area of [LAPTOP, PHONE]) {
      const { items } = drawn(moment, area)
      const lost = items.filter(({ row }) => row?.hops[0]?.fate === 'lost')
      expect(lost.map(({ text }) => text)).toEqual(['accepts agent-1'])
      expect(repaired.result.firstOrdinal).toBeLessThan(lost[0].row.records[0])
      expect(items.find(({ text }) => text === '3 new instances of /web').seconds).toBe(311)
    }
    expect(brokenLaws(moment)).toEqual([])
    const crashId = repaired.result.interrupted.fault.id
    expect(recordOfChapter(moment.now, OVERVIEW, WORDS, crashId)).toBe(broken.ordinal)
  })

  it('draws the statuses that got through apart from those that did not', () => {
    const broken = breakAt(after(START, submit('/web', { instances: 3 })), 9, 'master')
    expect(broken.result.headline).toMatch(/^\/web has 3 instances running, but Marathon sees only [12]$/)
    const rows = drawn(momentOf(broken), TALL).items.filter(({ row }) => row?.taskState === 'TASK_RUNNING')
    expect(rows.map(({ row }) => `${row.tasks.length} to ${row.hops.at(-1).to}`).sort()).toEqual([
      '1 to client',
      '2 to master',
    ])
    expect(diagramOf(broken)).toMatch(/\/web running[^]*> The master crashes/)
    expect(brokenLaws(momentOf(broken))).toEqual([])
  })

  it.each(['master', 'scheduler'] as const)('draws "starting" above the queued "running" without a %s', (fault) => {
    const moment = momentOf(breakAt(after(START, submit('/web', { instances: 3 })), 7, fault))
    const rows = drawn(moment, TALL).items.flatMap(({ row }) => (row?.taskState ? row : []))
    expect(rows.map(({ taskState }) => taskState)).toEqual(['TASK_STARTING', 'TASK_RUNNING'])
    expect(rows[1].hops[0].step).toBe(9)
    expect(rows[1].hidesSteps).toBeFalsy()
    expect(brokenLaws(moment)).toEqual([])
  })

  it('draws a lost status below the crash, although an earlier one reaches the client after it', () => {
    const { trace, document } = after(START, submit('/web', { instances: 3 }))
    const forwarded = range(trace.count).filter((i) => trace.typeOf(i) === 'sent' && trace.stepOf(i) === 11)
    const atMs = trace.at[forwarded[2]] + 1
    const moment = momentOf(pauseAfter(withAction(document, { do: 'crashMaster', atMs }), atMs))
    const items = drawn(moment, TALL).items.filter(({ row, chapter }) => row?.taskState || chapter?.kind === 'fault')
    const ends = items.map(({ row }) => (row ? `${row.hops.at(-1).fate} at ${row.hops.at(-1).to}` : 'crash'))
    expect(ends.slice(0, 3)).toEqual(['arrived at client', 'arrived at client', 'crash'])
    expect(ends.slice(3)).toContain('lost at master')
    expect(brokenLaws(moment)).toEqual([])
  })

  it.each(['master', 'scheduler', 'link'] as const)('keeps its instance at the row of a fault: %s', (fault) => {
    const { trace, scenario, result } = breakAt(after(START, submit('/web', { instances: 3 })), 7, fault)
    const view = { ...OVERVIEW, followsLaunch: true }
    const { previousStop, nextStop } = diagramStopsOf(trace, scenario, view)
    const { id, firstOrdinal } = result.interrupted.fault
    const [before, atFault] = [previousStop(firstOrdinal), nextStop(firstOrdinal - 1)].map(({ ordinal }) =>
      momentAt({ trace, scenario, ordinal, at: trace.at[ordinal] }, view, WORDS),
    )
    expect(atFault.chapter.id).toBe(id)
    expect(chainAt(atFault, view).task.id).toBe(chainAt(before, view).task.id)
  })

  it.each([
    { do: 'scaleApp', framework, app: '/web', instances: 4 },
    { do: 'updateApp', framework, app: { id: '/web', cmd: 'serve again' } },
  ])('says why it still waits after a cut link has lost its accept: $do', (action) => {
    const change = after(docker(), action)
    const { atMs } = breakAt(change, 5, 'master').document.actions.at(-1)
    const between = [framework, 'master']
    const cut = pauseAfter(withAction(change.document, { do: 'cutLink', between, atMs }), atMs)
    expect(cut.result.detail).toContain('Marathon’s accept did not reach the master.')
    const { result } = after(cut, { do: 'healLink', between })
    expect(result.detail).toContain('has had no response')
    expect(result.notes).toEqual(['Marathon’s accept did not reach the master.'])
  })

  it('says where the new version runs if an upgrade loses its agent', () => {
    const upgrade = after(docker(), { do: 'updateApp', framework, app: { id: '/web', cmd: 'serve again' } })
    expect(breakAt(upgrade, 5, 'link').lines).toContain('2 instances of the new version are serving on agent-2.')
  })

  it('keeps its instance in the state machines when a lost accept is repeated', () => {
    const broken = breakAt(after(START, submit('/web', { instances: 3 })), 5, 'master')
    const repaired = momentOf(restart(broken))
    const { instance, task } = chainAt(repaired, OVERVIEW)
    expect(instance).toBe(chainAt(momentOf(broken), OVERVIEW).instance)
    expect(task.steps.at(-1).state).toBe('running')
    expect(drawn(repaired).shown.chapters.map(({ result }) => result)).toContain('waited: no leading master')
  })

  it("leaves the headline to the outage that follows an upgrade's lost accept", () => {
    const upgrade = after(docker(), { do: 'updateApp', framework, app: { id: '/web', cmd: 'serve again' } })
    const repaired = restart(breakAt(upgrade, 5, 'master'))
    expect(repaired.result.headline).toMatch(/^\/web was down for 245\ss/)
    expect(repaired.lines.join()).not.toContain('was updated')
    expect(brokenLaws(momentOf(repaired))).toEqual([])
  })

  it.each([
    { do: 'scaleApp', framework, app: '/web', instances: 4 },
    { do: 'updateApp', framework, app: { id: '/web', cmd: 'serve again' } },
  ])('can be a change: $do', (action) => {
    const broken = breakAt(after(docker(), action), 7, 'master')
    expect(broken.result.headline).toBe('2 new instances of /web have started, but Marathon does not know')
    expect(restart(broken).result.headline).toBe('/web is running, and Marathon now knows')
  })

  it('gets a line if another app of its group has the headline', () => {
    const group = { id: '/g', apps: ['/g/a', '/g/b'].map((id) => submit(id, DOCKER).app) }
    const { result } = breakAt(after(START, { do: 'submitGroup', framework, group }), 7, 'master')
    expect(result.headline).toContain('has started, but Marathon does not know')
    expect(result.others.map(({ text }) => text)).toEqual(['1 of 1 serving; Marathon does not know'])
  })

  it('gets only a line if the fault has not touched it', () => {
    const { lines } = pauseAfter(
      withAction(docker().document, { do: 'powerOff', agent: 'agent-3', atMs: 12_000 }),
      12_000,
    )
    expect(lines).toContain('/web: started; 2 of 2 serving')
  })

  it('has the durations that happened', () => {
    expect(diagramOf(breakAt(docker(), 7, 'power'))).toMatch(/pulls nginx: aborted after \d ms/)
    expect(drawn(momentOf(breakAt(docker(), 6, 'power')), TALL).plan.pastWait.contents.timer).toBe('pings')
    expect(breakAt(docker(), 7, 'link').result.phases).toEqual([])
  })

  it('leaves stale beliefs if its host dies before any process has started', () => {
    const { trace, scenario } = breakAt(docker(), 7, 'power')
    const now = { trace, scenario, at: 30_000, ordinal: trace.ordinalAt(30_000) }
    const [task] = historyOf(now).tasks
    expect(isStaleTaskBelief(now, task, 'master/task', 'live.staging')).toBe(true)
    expect(isStaleTaskBelief(now, task, 'marathon/instance', 'Provisioned')).toBe(true)
  })
})

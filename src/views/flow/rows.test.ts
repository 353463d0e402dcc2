import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { historyOf } from '#facts/history/history.ts'
import { failureAt } from '#facts/history/steps.ts'
import { momentAt } from '../moment/moment.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { findOutcomeRecord } from '#narration/pauses/outcome.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { lastChangeAt } from '#narration/result/change.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import crashingPod from './__cases__/crashing-pod.json' with { type: 'json' }
import { taskBarsOf } from './bars.ts'
import { explainFlowRow, referenceInOverview } from './explain.ts'
import { narratedRows } from './narration.ts'
import { dueResultAt } from './result.ts'
import { flowSheetOf, hasTags } from './sheet.ts'
import { rowLabel, stateOfRow, tasksOfRow, verdictText } from './texts.ts'

const WORDS = makeWords('en', en)
const SPREAD = { instances: 3, constraints: [['hostname', 'UNIQUE']] }

function submit(atMs, id, fields) {
  return { atMs, do: 'submitApp', framework: 'marathon', app: { id, cmd: 'sleep 9999', cpus: 1, mem: 128, ...fields } }
}

function flowOf(actions, { untilMs = 60_000, frameworks = [] } = {}) {
  const agents = [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;disk:1000;ports:[31000-32000]' }]
  const marathon = { id: 'marathon', kind: 'marathon' }
  const scenario = scenarioOf({ version: 1, agents, frameworks: [marathon, ...frameworks], actions, untilMs })
  const { trace } = simulate(scenario)
  const sheet = flowSheetOf({ trace, scenario })
  const { run, rows } = sheet
  const labelOf = (row) => (row.kind === 'action' ? 'action' : rowLabel(run, WORDS, row, Infinity))
  const verdictsOf = (row) =>
    row.verdicts.map((verdict) => `${verdict.agent} ${Object.values(verdictText(run, WORDS, row, verdict)).join(': ')}`)
  const resultOf = (atMs) => {
    const ordinal = findOutcomeRecord(
      pageOverviewOf(trace, scenario, WORDS),
      { trace, scenario, at: Infinity },
      { atMs },
    )
    return { result: dueResultAt(momentOfRecord(run, ordinal), WORDS, lastChangeAt(scanOf(trace, scenario), ordinal)) }
  }
  return { sheet, run, rows, labelOf, verdictsOf, resultOf }
}

describe('the rows of Flow', () => {
  it.each([
    [1, '(1 message lost)'],
    [2, '(2 messages lost)'],
    [3, '(message lost)'],
  ])('say so if %i of three launches are lost', (count, ending) => {
    const lose = (n) => ({ atMs: 6000, do: 'loseNext', from: 'master', to: `agent-${n}`, name: 'RunTaskMessage' })
    const { rows, labelOf } = flowOf([...[1, 2, 3].slice(0, count).map(lose), submit(7000, '/web', SPREAD)])
    expect(labelOf(rows.find(({ kind }) => kind === 'launch')).replaceAll('\u00a0', ' ')).toContain(ending)
  })

  it('have one pair for the offers of the start, and narrate the first launch', () => {
    const { sheet, rows, labelOf } = flowOf([submit(7000, '/web', SPREAD)])
    const start = rows.filter(({ fromMs }) => fromMs < 7000).map(labelOf)
    expect(start.filter((label) => /offers|declines/.test(label))).toEqual([
      'sends 3 offers',
      'declines 3 offers: not needed',
    ])
    expect(narratedRows(sheet).map((index) => labelOf(rows[index]))).toEqual([
      'action',
      'asks for offers',
      'sends 3 offers',
      'accepts 3 offers',
      'launch /web × 3',
      '/web × 3 running',
    ])
  })

  it('give the reason of the app that the user acted on last', () => {
    const scale = { atMs: 30_000, do: 'scaleApp', framework: 'marathon', app: '/web', instances: 4 }
    const { rows, verdictsOf } = flowOf([submit(7000, '/web', SPREAD), submit(15_000, '/big', { cpus: 5 }), scale])
    const firstAfter = (atMs, kind) => verdictsOf(rows.find((row) => row.fromMs > atMs && row.kind === kind))
    expect(firstAfter(7000, 'accept')).toContain('agent-2 /web: fits, one per host')
    expect(firstAfter(15_000, 'decline')).toContain('agent-2 /big: 2 CPUs short')
    expect(firstAfter(30_000, 'decline')).toContain('agent-2 /web: only one per host')
  })

  it('count the later rounds of a waiting app, also after some of its instances have launched', () => {
    const { rows, labelOf } = flowOf(
      [submit(7000, '/db', { cpus: 2 }), submit(15_000, '/big', { cpus: 3, instances: 4 })],
      { untilMs: 150_000 },
    )
    const later = rows.filter(({ fromMs, kind }) => fromMs > 19_000 && kind !== 'revive')
    expect(later.map(labelOf)).toEqual(['offered and declined 2 times: not enough CPUs'])
    expect(later[0].verdicts).toHaveLength(3)
  })

  it('keep the tasks of two frameworks apart, if they have the same id', () => {
    const batch = (id, startAtMs, runMs) => ({
      id,
      kind: 'batch',
      startAtMs,
      tasks: [{ id: 'job', cpus: 3, mem: 64, runMs }],
    })
    const { sheet, run, rows } = flowOf([], { frameworks: [batch('early', 0, 20_000), batch('late', 8000, 30_000)] })
    const hostOf = Object.fromEntries(taskBarsOf(run).map(({ task }) => [task.framework, task.agent]))
    expect(hostOf.early).not.toBe(hostOf.late)
    const drawn = rows
      .filter(({ tasks }) => tasks.length > 0)
      .map((row) => [
        stateOfRow(row) || row.kind,
        row.owner.framework,
        ...row.lanes,
        tasksOfRow(sheet.run, row)[0].agent,
      ])
    const row = (kind, framework) => [kind, framework, hostOf[framework], hostOf[framework]]
    const start = (framework) => ['accept', 'launch', 'TASK_RUNNING'].map((kind) => row(kind, framework))
    expect(drawn).toEqual([
      ...start('early'),
      ...start('late'),
      row('TASK_FINISHED', 'early'),
      row('TASK_FINISHED', 'late'),
    ])
  })

  it('count the missed pings, and say that a restarted host’s tasks had died', () => {
    const actions = [
      submit(7000, '/web', { cpus: 3 }),
      { atMs: 20_000, do: 'powerOff', agent: 'agent-1' },
      { atMs: 150_000, do: 'restartAgent', agent: 'agent-1' },
    ]
    const { rows, labelOf } = flowOf(actions, { untilMs: 170_000 })
    const labels = rows.map(labelOf)
    expect(labels.filter((label) => label.startsWith('ping'))).toEqual(
      [1, 2, 3, 4, 5].map((n) => `ping ${n} of 5: no answer`),
    )
    expect(labels).toContain('marks agent-1 unreachable')
    expect(labels).toContain('1 old instance of /web had died')
    expect(labels).not.toContain('/web failed')
  })
})

describe('a crash loop in Flow', () => {
  const pod = {
    id: '/crash',
    containers: ['exit 1', './serve'].map((shell, n) => ({
      name: `c${n}`,
      resources: { cpus: 1, mem: 64 },
      exec: { command: { shell } },
    })),
  }
  const crashing = submit(7000, '/crash', { cmd: 'exit 1' })
  const kindsOf = (rows, kind) => rows.filter((row) => row.kind === kind)

  it.each([
    ['an app', [crashing]],
    ['an app that runs for a while', [submit(7000, '/crash', { cmd: 'sleep 3; exit 1', ...SPREAD })]],
    ['an app beside one that waits', [submit(3000, '/big', { cpus: 5 }), crashing]],
    ['a pod', [{ atMs: 7000, do: 'request', framework: 'marathon', method: 'POST', path: '/v2/pods', body: pod }]],
  ])('of %s has two attempts, and then one row', (_name, actions) => {
    const { rows, labelOf } = flowOf(actions, { untilMs: 90_000 })
    expect(kindsOf(rows, 'launch')).toHaveLength(2)
    expect(kindsOf(rows, 'crashLoop')).toEqual([rows.at(-1)])
    expect(labelOf(rows.at(-1))).toMatch(/^Marathon keeps relaunching \/crash: \d+ failures, launch delay 1\S*\ss → /)
  })

  it('of a pod includes a killed container whose update arrives before that of the crash', () => {
    const scenario = scenarioOf(crashingPod)
    const { rows } = flowSheetOf({ trace: simulate(scenario).trace, scenario })
    expect(rows.filter(({ fromMs, isMinor }) => fromMs >= 49_000 && !isMinor)).toMatchObject([{ kind: 'crashLoop' }])
  })

  it('does not count an unreachable instance in the size of its app', () => {
    const app = submit(7000, '/crash', { cmd: 'sleep 2; exit 1' })
    const [task] = historyOf(flowOf([app]).run).tasks
    const powerOff = { atMs: task.steps[0].atMs, do: 'powerOff', agent: task.agent }
    const { rows, labelOf } = flowOf([app, powerOff], { untilMs: 120_000 })
    expect(new Set(rows.map(labelOf).filter((label) => label.endsWith('failed')))).toEqual(new Set(['/crash failed']))
  })

  it('includes the attempts that fail their health checks', () => {
    const healthChecks = [
      { protocol: 'MESOS_HTTP', path: '/', delaySeconds: 0, intervalSeconds: 2, gracePeriodSeconds: 5 },
    ]
    const app = submit(7000, '/sick', {
      healthChecks,
      portDefinitions: [{ port: 0 }],
      env: { MESOSCOPE_HEALTHY_AFTER: 'never' },
    })
    const { rows } = flowOf([app], { untilMs: 90_000 })
    expect(rows.filter(({ fromMs }) => fromMs > 35_000)).toEqual([])
    expect(rows.at(-1).kind).toBe('crashLoop')
  })

  it('counts only the failures up to the cursor, with the delay after the last one', () => {
    const { run, rows } = flowOf([submit(7000, '/crash', { cmd: 'exit 1', backoffSeconds: 2, backoffFactor: 2 })])
    const labelAt = (ms) => rowLabel(run, WORDS, rows.at(-1), run.trace.ordinalAt(ms)).replaceAll('\u00a0', ' ')
    const failures = run.trace.ordinalAt(59_000)
    const ends = historyOf(run).tasks.map((task) => failureAt(task, failures).atMs)
    expect(labelAt(ends[2] - 1000)).toContain('2 failures, launch delay 2 s → 4 s')
    expect(labelAt(ends[2] + 1000)).toContain('3 failures, launch delay 2 s → 8 s')
  })

  it('counts no failures for a command that exits with 0', () => {
    const { rows, labelOf } = flowOf([submit(7000, '/job', { cmd: 'echo hello; sleep 10' })])
    expect(labelOf(rows.at(-1))).toContain('finished 4 times')
  })

  it('shows the next attempt after an action in full, and so the launch of a repaired version', () => {
    const repair = {
      atMs: 60_000,
      do: 'updateApp',
      framework: 'marathon',
      force: true,
      app: { id: '/crash', cmd: './a' },
    }
    const { rows, labelOf } = flowOf([crashing, submit(30_000, '/web', {}), repair], { untilMs: 90_000 })
    const main = rows.filter(({ kind, fromMs }) => fromMs > 30_000 && /launch|crashLoop/.test(kind)).map(labelOf)
    expect(main).toEqual([
      'launch /web, /crash',
      expect.stringContaining('keeps'),
      expect.stringContaining('launch /crash v2'),
    ])
  })

  it('ends with a row for an attempt that lasts', () => {
    const broken = { atMs: 1000, do: 'failLaunches', step: 'fetch' }
    const app = submit(7000, '/web', { fetch: [{ uri: 'https://example.com/web.tgz' }] })
    const { run } = flowOf([broken, app])
    const repair = { atMs: run.timeOf(historyOf(run).tasks[2].acceptOrdinal) + 20, do: 'repairLaunches' }
    const { rows, labelOf } = flowOf([broken, app, repair])
    expect(kindsOf(rows, 'launch')).toHaveLength(2)
    expect(labelOf(rows.at(-1))).toBe('/web: lasts longer')
  })
})

describe('work that gets no usable offer', () => {
  const fill = (mem) => submit(7000, '/all', { cpus: 4, mem, instances: 3 })
  const labelsAfter = ({ rows, labelOf }) => rows.filter(({ fromMs }) => fromMs >= 20_000).map(labelOf)

  it.each([
    ['the cluster is full', [fill(4096)], []],
    ['hoarder is holding the offers', [], [{ id: 'hoarder', kind: 'hoarder', startAtMs: 5000 }]],
  ])('is told once that %s', (cause, actions, frameworks) => {
    const flow = flowOf([...actions, submit(20_000, '/web', {})], { frameworks })
    expect(labelsAfter(flow)).toEqual(['action', 'asks for offers', `nothing to offer: ${cause}`])
    expect(rowLabel(flow.run, { ...WORDS, hidesCauses: true }, flow.rows.at(-1), Infinity)).toBe('nothing to offer')
  })

  it('is told so if it is a job', () => {
    const frameworks = [{ id: 'batch', kind: 'batch', tasks: [{ id: 'job', atMs: 20_000, cpus: 1 }] }]
    expect(labelsAfter(flowOf([fill(4096)], { frameworks }))).toEqual(['nothing to offer: the cluster is full'])
  })

  it('has a reason on each host that is offered without CPUs', () => {
    const { rows, verdictsOf } = flowOf([fill(128), submit(20_000, '/web', {})])
    const declines = rows.findLast(({ kind }) => kind === 'decline')
    expect(verdictsOf(declines).toSorted()).toEqual([1, 2, 3].map((n) => `agent-${n} /web: 1 CPU short`))
    expect(rows.filter(({ kind }) => kind === 'noOffers')).toEqual([])
  })

  it('says that a decline is for a replaced version, in its label instead of on the hosts', () => {
    const update = { atMs: 20_000, do: 'updateApp', framework: 'marathon', force: true, app: { id: '/db', mem: 64 } }
    const { rows, verdictsOf, labelOf } = flowOf([submit(7000, '/db', { mem: 6144 }), update])
    const later = rows.filter(({ kind, fromMs }) => kind === 'decline' && fromMs > 20_000)
    expect(later.length).toBeGreaterThan(0)
    for (const line of later.flatMap(verdictsOf)) expect(line).toMatch(/\/db: old version: .*B short$/)
    for (const row of later) expect(labelOf(row)).toMatch(/not enough memory for the old version$/)
    expect(later.filter(hasTags)).toEqual([])
  })
})

describe('the left column of Flow', () => {
  it('keeps a result with its action when background jobs begin meanwhile', () => {
    const tasks = [{ id: 'job', cpus: 1, mem: 64, count: 100, atMs: 40_000, intervalMs: 30_000, runMs: 25_000 }]
    const frameworks = [{ id: 'batch', kind: 'batch', startAtMs: 40_000, tasks }]
    const actions = [submit(7000, '/web', {}), { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }]
    const { result } = flowOf(actions, { untilMs: 200_000, frameworks }).resultOf(20_000)
    expect(result.after).toBe('After agent-1 lost power')
    expect(result.headline).toMatch(/^\/web was down for \d+ s$/)
  })

  it.each([
    ['The cluster has a leader again', { atMs: 45_000, do: 'crashMaster' }, { atMs: 70_000, do: 'restartMaster' }],
    ['The cluster has more capacity', { atMs: 64_000, do: 'addAgent', agent: { id: 'new', resources: 'cpus:4' } }],
    ['/big is waiting', submit(70_000, '/big', { instances: 11 })],
  ])('keeps the result “%s” although the tasks of a recurring job start meanwhile', (headline, ...actions) => {
    const tasks = [{ id: 'job', cpus: 2, mem: 64, count: 100, atMs: 35_000, intervalMs: 30_000, runMs: 25_000 }]
    const frameworks = [{ id: 'batch', kind: 'batch', startAtMs: 35_000, tasks }]
    const flow = flowOf([submit(7000, '/web', SPREAD), ...actions], { untilMs: 300_000, frameworks })
    expect(flow.resultOf(actions.at(-1).atMs).result.headline).toBe(headline)
  })

  it('does not say of a host that is back that the master loses it', () => {
    const host = (atMs, name) => ({ atMs, do: name, agent: 'agent-3' })
    const { result } = flowOf([host(20_000, 'powerOff'), host(45_000, 'restartAgent')]).resultOf(45_000)
    expect([result.headline, result.detail]).toEqual([
      'agent-3 has rejoined the cluster',
      'The master trusts the agent’s list of running tasks.',
    ])
  })

  it('has the result of the second of two scalings in one millisecond', () => {
    const scale = (instances) => ({
      atMs: 30_000,
      do: 'scaleApp',
      framework: 'marathon',
      app: '/web',
      instances,
      force: true,
    })
    const { result } = flowOf([submit(7000, '/web', { ...SPREAD, instances: 2 }), scale(3), scale(4)]).resultOf(30_000)
    expect([result.after, result.headline]).toEqual(['After /web was scaled to 4', '/web is waiting'])
    expect([result.detail, ...result.notes].join(' ')).toContain('hostname:UNIQUE')
  })

  it('explains a pull as a pull, also in the Overview', () => {
    const container = { type: 'DOCKER', docker: { image: 'postgres:16' } }
    const { run, rows } = flowOf([submit(7000, '/db', { container })])
    const pull = rows.find(({ kind }) => kind === 'pull')
    expect(explainFlowRow(run, WORDS, pull, '').headline).toBe('agent-1 pulls postgres:16')
    const selection = referenceInOverview(run, WORDS, pull)
    const end = momentOfRecord(run, run.trace.count - 1)
    expect(momentAt(end, { ...DEFAULT_VIEW, figure: 'overview' }, WORDS, { selection }).overviewRow.events.kind).toBe(
      'pull',
    )
  })
})

it('does not give the cause of a decline away in an exercise', () => {
  const { run, rows } = flowOf([submit(7000, '/big', { cpus: 6 })])
  const row = rows.find(({ kind, fromMs }) => kind === 'decline' && fromMs > 7000)
  const reasonIn = (words) => verdictText(run, words, row, row.verdicts[0]).reason
  expect(reasonIn(WORDS)).toContain('CPU')
  expect(reasonIn({ ...WORDS, hidesCauses: true })).toBe('declined')
})

import { describe, expect, it } from 'vitest'
import { runOf, WORDS } from '../diagram/diagram.fixture.ts'
import { historyOf } from '#facts/history/history.ts'
import { momentAt } from '../moment/moment.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { boardAt } from './board.ts'
import { groupsOfChain } from './boardGroups.ts'
import { boardStepAt } from './boardStep.ts'
import { chainAt, chainOfTask } from './chain.ts'

const VIEW = { ...DEFAULT_VIEW, figure: 'overview' }
const RESOURCES = 'cpus:4;mem:4096;disk:1000;ports:[31000-32000]'
const ACTIVE = 'registered.connected.active'

const onAgent = (atMs: number, name: string, more = {}) => ({ atMs, do: name, agent: 'agent-1', ...more })
const onMarathon = (atMs: number, name: string, more = {}) => ({ atMs, do: name, framework: 'marathon', ...more })
const submit = (atMs: number, app = {}) =>
  onMarathon(atMs, 'submitApp', { app: { id: '/web', cmd: 'serve', cpus: 1, mem: 128, ...app } })

/** Returns a function that gives the board's lines at a time, by kind: of the marked row, or of the first task. */
function boardOf(actions: readonly { atMs: number }[], follows: 'row' | 'task' = 'row') {
  const { trace, scenario, diagram } = runOf({
    version: 1,
    agents: [{ id: 'agent', count: 1, resources: RESOURCES }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions,
    untilMs: actions.at(-1).atMs + 30_000,
  })
  return (at: number) => {
    const now = { trace, scenario, at, ordinal: trace.ordinalAt(at) }
    const moment = momentAt(now, VIEW, WORDS)
    const chain =
      follows === 'task'
        ? chainOfTask(now, historyOf(now).workloads[0].tasks[0])
        : chainAt({ ...moment, result: null }, VIEW)
    const step = boardStepAt(now, diagram(VIEW), moment.row, VIEW)
    const { groups } = boardAt(now, groupsOfChain(now, chain), step, { task: chain.task })
    return Object.fromEntries(groups.flatMap(({ lines }) => lines.map((line) => [line.kind, line])))
  }
}

describe('the master’s record of an agent with a new id', () => {
  const newId = [onAgent(5000, 'powerOff'), onAgent(10_000, 'restartAgent', { newId: true })]
  const resized = { rebooted: true, resources: 'cpus:8;mem:4096;ports:[31000-32000]' }

  it.each([[newId], [[onAgent(9000, 'crashAgent'), onAgent(10_000, 'restartAgent', resized)]]])(
    'is the new one for a later launch, and can be out of date: %#',
    (restart) => {
      const at = boardOf([...restart, submit(20_000), onAgent(30_000, 'powerOff')])
      expect(at(21_090)['master/agent']).toMatchObject({
        id: 'master/agent:agent-1~S1',
        state: ACTIVE,
        isOutOfDate: false,
      })
      expect(at(31_000)['master/agent']).toMatchObject({ state: ACTIVE, isOutOfDate: true })
    },
  )

  it('is the old one for an earlier launch', () => {
    const at = boardOf([submit(2000), onAgent(15_000, 'powerOff'), { ...newId[1], atMs: 120_000 }], 'task')
    const { stops, isOutOfDate } = at(130_000)['master/agent']
    expect([stops.at(-1).state, isOutOfDate]).toEqual(['unreachable', false])
  })

  it('is that of the new master after a failover', () => {
    const failover = [
      { atMs: 30_000, do: 'crashMaster' },
      { atMs: 31_000, do: 'restartMaster' },
    ]
    const at = boardOf([...newId, submit(20_000), ...failover, onAgent(60_000, 'crashAgent')], 'task')
    expect(at(55_000)['master/agent'].stops.at(-1).state).toBe(ACTIVE)
    expect(at(61_000)['master/agent'].stops.at(-1).state).toBe('registered.disconnected')
  })
})

it('shows the record of a framework that has registered anew', () => {
  const cut = { atMs: 30_000, do: 'cutLink', between: ['marathon', 'master'] }
  const at = boardOf([
    onMarathon(10_000, 'crashScheduler'),
    onMarathon(12_000, 'restartScheduler', { forgets: true }),
    cut,
  ])
  expect(at(27_001)['master/framework']).toMatchObject({ state: 'connected.active', isOutOfDate: false })
  expect(at(31_000)['master/framework']).toMatchObject({ state: 'connected.active', isOutOfDate: true })
})

it('shows the scheduler process that is in charge, before and after a takeover', () => {
  const takeover = onMarathon(20_000, 'restartScheduler', { takeover: true })
  const at = boardOf([submit(2000), takeover], 'task')
  expect(at(15_000)['marathon/instance']).toMatchObject({ id: expect.stringMatching(/^marathon\//), state: 'Running' })
  expect(at(45_000)['marathon/instance']).toMatchObject({ id: expect.stringMatching(/^marathon~2/), state: 'Running' })
  expect(boardOf([takeover])(45_000)).toMatchObject({
    marathon: { state: 'leading.registered' },
    driver: { state: 'running.connected' },
  })
})

it('marks a check result as out of date until the next check', () => {
  const setHealth = (atMs: number, healthy: boolean) => ({ atMs, do: 'setHealth', task: '/web', healthy })
  const healthChecks = [{ protocol: 'HTTP', portIndex: 0, intervalSeconds: 30 }]
  const at = boardOf([submit(2000, { healthChecks }), setHealth(50_000, false), setHealth(80_000, true)])
  const checks = [45_000, 60_000, 70_000, 85_000, 100_000].map((ms) => at(ms).check)
  expect(checks.map(({ stops, isOutOfDate }) => [stops.at(-1).state, isOutOfDate])).toEqual([
    ['healthy', false],
    ['healthy', true],
    ['unhealthy', false],
    ['unhealthy', true],
    ['healthy', false],
  ])
})

describe('a planned stop', () => {
  it('ends the Docker executor’s line at "gone"', () => {
    const container = { type: 'DOCKER', docker: { image: 'nginx' } }
    const at = boardOf([submit(2000, { container }), onMarathon(30_000, 'scaleApp', { app: '/web', instances: 0 })])
    expect(at(40_000)['docker-executor'].stops.at(-1)).toMatchObject({
      state: 'gone',
      phase: 'current',
      isTrouble: false,
    })
  })

  it('leaves a pod’s downloads done, and no line failed', () => {
    const containers = [{ name: 'a', resources: { cpus: 1, mem: 64 }, image: { kind: 'DOCKER', id: 'nginx' } }]
    const at = boardOf([
      onMarathon(2000, 'request', { method: 'POST', path: '/v2/pods', body: { id: '/pod', containers } }),
      onMarathon(30_000, 'request', { method: 'DELETE', path: '/v2/pods/pod' }),
    ])
    const lines = at(40_000)
    expect(lines['default-executor/container'].stops.map(({ state }) => state)).toEqual(['pulling', 'starting'])
    expect(Object.values(lines).filter(({ stops }) => stops.some(({ isTrouble }) => isTrouble))).toEqual([])
  })
})

it('stays on the waiting instance when a new agent does not help it', () => {
  const add = { atMs: 20_000, do: 'addAgent', agent: { id: 'tiny', resources: 'cpus:0.5;mem:512' } }
  const at = boardOf([submit(2000, { instances: 5 }), add])
  expect([19_000, 20_000, 25_000].map((ms) => at(ms)['marathon/instance'].state)).toEqual(Array(3).fill('Scheduled'))
})

it('does not light Marathon’s instance for an update that the Overview does not draw', () => {
  const { trace, scenario, diagram } = runOf({
    version: 1,
    agents: [{ id: 'agent', count: 1, resources: RESOURCES }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [submit(10_000)],
    untilMs: 15_000,
  })
  const view = { ...VIEW, followsLaunch: true }
  const model = diagram(view)
  const lit = new Set<string>()
  for (let stop = model.nextStop(trace.ordinalAt(9999)); stop; stop = model.nextStop(stop.ordinal)) {
    const now = { trace, scenario, ordinal: stop.ordinal, at: trace.at[stop.ordinal] }
    const moment = momentAt(now, view, WORDS)
    const groups = groupsOfChain(now, chainAt(moment, view))
    const lines = boardAt(now, groups, boardStepAt(now, model, moment.row, view), {}).groups.flatMap((one) => one.lines)
    for (const { state, isLit } of lines.find(({ kind }) => kind === 'marathon/instance').stops)
      if (isLit) lit.add(state)
  }
  expect([...lit]).toEqual(['Scheduled', 'Provisioned', 'Running'])
})

it('does not light a matched offer on the step of a decline', () => {
  const { trace, scenario, diagram } = runOf({
    version: 1,
    agents: [
      { id: 'a', count: 3, resources: 'cpus:0.5;mem:4096' },
      { id: 'b', resources: RESOURCES },
    ],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [submit(10_000)],
    untilMs: 12_000,
  })
  const litOnDeclines = []
  for (let ordinal = trace.ordinalAt(10_000); ordinal < trace.count; ordinal += 1) {
    const now = { trace, scenario, ordinal, at: trace.at[ordinal] }
    const moment = momentAt(now, VIEW, WORDS)
    if (!moment.row?.label.startsWith('declines')) continue
    const groups = groupsOfChain(now, chainAt({ ...moment, result: null }, VIEW))
    const board = boardAt(now, groups, boardStepAt(now, diagram(VIEW), moment.row, VIEW), {})
    const stops = [...board.groups.flatMap(({ lines }) => lines), ...board.others].flatMap((line) => line.stops)
    litOnDeclines.push(...stops.filter(({ isLit }) => isLit).map(({ change }) => change.event))
  }
  expect(litOnDeclines).toContain('decline')
  expect(litOnDeclines).not.toContain('provision')
})

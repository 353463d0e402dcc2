// @module-tag long
import { en } from '#content/locales/en/index.ts'
import { TEXTS } from '#content/locales/allLanguages.ts'
import { makeWords } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { SCENARIOS } from '#content/scenarios/index.ts'
import { CHARTS } from '#sim/components/charts.ts'
import { describe, expect, it } from 'vitest'
import { runOf, WORDS } from '../diagram/diagram.fixture.ts'
import { momentAt } from '../moment/moment.ts'
import { resultAt } from '#narration/result/result.ts'
import { DEFAULT_VIEW, type ViewOptions } from '#facts/settings/view.ts'
import { chainAt } from './chain.ts'
import { stateMeaning } from './meanings.ts'
import { isChangedBy, NOT_BEGUN, stripAt, VANISHED } from './strips.ts'
import { movesFrom } from './transitions.ts'
import { USUAL_WAYS } from './usualWays.ts'

/** The strips after each press of Next. */
function stepThrough(document: unknown, options: Partial<ViewOptions>) {
  const { trace, scenario, diagram } = runOf(document)
  const view = { ...DEFAULT_VIEW, ...options }
  const { nextStop } = diagram(view)
  const steps = []
  for (let stop = nextStop(-1); stop; stop = nextStop(stop.ordinal)) {
    const now = { trace, scenario, ordinal: stop.ordinal, at: trace.at[stop.ordinal] }
    const moment = momentAt(now, view, WORDS)
    const { instance, owner, machines } = chainAt(moment, view)
    const strips = machines.map((machine) => stripAt(now, machine))
    const changed = machines.filter((machine) => moment.row && isChangedBy(now, machine, moment.row, view))
    steps.push({
      ordinal: stop.ordinal,
      label: moment.row?.label,
      instance,
      owner,
      strips,
      changed: changed.map(({ kind }) => kind),
    })
  }
  return { trace, steps }
}

const launch = (app: object, ...actions: object[]) => ({
  version: 1,
  agents: [{ id: 'agent', count: 1, resources: 'cpus:4;mem:4096;disk:9000;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [
    { atMs: 5000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'serve', ...app } },
    ...actions,
  ],
  untilMs: actions.length > 0 ? 120_000 : 14_000,
})

const container = (name: string) => ({ name, resources: { cpus: 0.5, mem: 64 }, exec: { command: { shell: 'serve' } } })
const POD = {
  ...launch({}),
  actions: [
    {
      atMs: 5000,
      do: 'request',
      framework: 'marathon',
      method: 'POST',
      path: '/v2/pods',
      body: { id: '/pod', containers: ['a', 'b'].map(container) },
    },
  ],
}

describe('the definitions', () => {
  it.each([makeWords('en', en), makeWords('zh', zh)])('have a meaning for each state, and no other: $lang', (words) => {
    const states = Object.entries(CHARTS).flatMap(([kind, { next }]) =>
      Object.keys(next).map((state) => [kind, state] as const),
    )
    expect(states.filter(([kind, state]) => stateMeaning(words, kind, state) === '')).toEqual([])
    const used = new Set(states.map(([kind, state]) => stateMeaning(WORDS, kind, state)))
    expect(Object.values(TEXTS.en.stateMeanings).filter((text) => !used.has(text))).toEqual([])
  })

  it.each(Object.entries(USUAL_WAYS))('have each step of the usual ways of %s', (kind, ways) => {
    for (const states of ways.map((way) => way.split(' ')))
      for (const [n, to] of states.slice(1).entries())
        expect(
          movesFrom(CHARTS[kind], states[n]).map((move) => move.to),
          states[n],
        ).toContain(to)
  })
})

describe('the strips', () => {
  it.each(SCENARIOS)('equal the trace at each step of $id', ({ id }) => {
    const { trace, steps } = stepThrough(id, { figure: 'overview' })
    const recorded = new Map<string, string[]>()
    let read = 0
    for (const { ordinal, strips } of steps) {
      for (; read <= ordinal; read += 1) {
        if (trace.typeOf(read) !== 'state') continue
        const machine = trace.machineAt(read)
        recorded.set(machine, [...(recorded.get(machine) ?? []).slice(-20), trace.newStateAt(read)])
      }
      expect(strips.length).toBeGreaterThanOrEqual(3)
      for (const { id: machine, kind, state, stops } of strips) {
        const states = recorded.get(machine) ?? []
        const shown = stops.filter(({ phase }) => phase !== 'ahead').map((stop) => stop.state)
        expect(state, machine).toBe(states.at(-1) ?? '')
        if (states.at(-1) !== '')
          expect(
            shown.findLast((one) => one !== VANISHED),
            machine,
          ).toBe(state || NOT_BEGUN)
        const isInvented = (one: string) => !states.includes(one) || !(one in CHARTS[kind].next)
        expect(
          shown.filter((one) => one !== NOT_BEGUN && one !== VANISHED && isInvented(one)),
          machine,
        ).toEqual([])
        // No strip keeps a live state after its program has stopped.
        const isKeeperDown = recorded.get(machine?.split('/')[0])?.at(-1) === ''
        if (isKeeperDown) expect(shown.at(-1), machine).not.toMatch(/running$/i)
      }
    }
  })

  it.each([
    ['an app', launch({ instances: 3 }), ['agent/executor', 'task', 'master/task', 'marathon/instance']],
    ['a pod', POD, ['agent/executor', 'task', 'master/task', 'marathon/instance']],
    ['BCS', 'bcs-launch', ['process', 'daemon/process', 'process-executor/task', 'master/task', 'bcs/taskgroup']],
  ])('show "running" on its way to the scheduler, and mark each arrival: %s', (_, document, kinds) => {
    const { steps } = stepThrough(document, { depth: 3 })
    expect(steps[0].strips.slice(1).map(({ kind }) => kind)).toEqual(['master', 'allocator', 'agent'])
    const arrivals = kinds.map((kind) =>
      steps.find(({ strips }) => strips.some((strip) => strip.kind === kind && /running$/i.test(strip.state))),
    )
    const ordinals = arrivals.map(({ ordinal }) => ordinal)
    expect(ordinals).toEqual([...new Set(ordinals)].toSorted((a, b) => a - b))
    expect(arrivals.map(({ changed }) => changed)).toEqual(kinds.map((kind) => expect.arrayContaining([kind])))
  })

  it('stay with one instance while three start together', () => {
    const { steps } = stepThrough(launch({ instances: 3 }), { figure: 'overview' })
    expect(new Set(steps.flatMap(({ instance }) => instance ?? [])).size).toBe(1)
  })

  it.each([1, 2, 3, 4, 5, 6, 7, 8])('are not ahead of a row of several instances: seed %i', (seed) => {
    const { steps } = stepThrough({ ...launch({ instances: 2 * seed, cpus: 0.1 }), seed }, { figure: 'overview' })
    const inMarathon = (word: string) => steps.findLast(({ label }) => label?.includes(word)).strips[0].state
    expect(['starting', 'running'].map(inMarathon)).toEqual(['Starting', 'Running'])
  })

  it('show the instance that runs after an upgrade, not the one that was removed last', () => {
    const update = { atMs: 20_000, do: 'updateApp', framework: 'marathon', force: true, app: { id: '/web', cpus: 1 } }
    const join = { atMs: 60_000, do: 'addAgent', agent: { id: 'late', resources: 'cpus:1;mem:512' } }
    const { steps } = stepThrough(launch({ cpus: 9 }, update, join), { figure: 'overview' })
    expect(steps.findLast(({ instance }) => instance !== null).strips[0].state).toBe('Running')
    // The result of adding an agent is about that agent.
    expect(steps.at(-1).strips.at(-1).id).toBe('late')
  })

  it('tell the tasks of two frameworks apart if they have one id', () => {
    const tasks = [{ id: 't', cpus: 1, mem: 64 }]
    const frameworks = ['early', 'late'].map((id, n) => ({ id, kind: 'batch', startAtMs: 3000 * n, tasks }))
    const { steps } = stepThrough({ ...launch({}), frameworks, actions: [] }, { figure: 'overview' })
    const { owner, strips } = steps.findLast(({ label }) => label?.startsWith('accepts'))
    expect([owner.framework, ...strips.map(({ state }) => state)]).toEqual(['late', 'live.staging', '', ''])
  })

  it('show the task that a destroy is waiting for, not one that was lost and replaced', () => {
    const document = launch(
      {},
      { atMs: 9000, do: 'addAgent', agent: { id: 'spare', resources: 'cpus:4;mem:4096;ports:[31000-32000]' } },
      { atMs: 15_000, do: 'markAgentGone', agent: 'agent-1' },
      { atMs: 40_000, do: 'crashMaster' },
      { atMs: 41_000, do: 'destroyApp', framework: 'marathon', app: '/web' },
    )
    const { trace, scenario } = runOf(document)
    const view = { ...DEFAULT_VIEW, figure: 'overview' }
    const now = { trace, scenario, ordinal: trace.ordinalAt(60_000), at: 60_000 }
    const result = resultAt(now, WORDS)
    expect(chainAt({ ...momentAt(now, view, WORDS), result }, view).task.agent).toBe('spare')
  })

  it('disagree behind a cut link', () => {
    const cut = { atMs: 9000, do: 'cutLink', between: ['master', 'agent-1'] }
    const { steps } = stepThrough(launch({}, cut), { figure: 'overview' })
    const states = steps.map(({ strips }) => strips.slice(1).map(({ state }) => state))
    expect(states).toContainEqual(['unreachable.unreachable', 'running', 'running'])
  })

  it('append a failure, and begin anew with the next launch', () => {
    const { steps } = stepThrough(launch({ cmd: 'sleep 1; exit 1' }), { depth: 2 })
    const inMaster = steps.map(({ strips }) => strips[1].stops)
    const failure = inMaster.findIndex((stops) => stops.some(({ isTrouble }) => isTrouble))
    expect(inMaster[failure].slice(-2)).toMatchObject([
      { state: 'live.running', phase: 'taken', isTrouble: false },
      { state: 'terminal.failed', phase: 'current', isTrouble: true },
    ])
    const again = steps.slice(failure).find(({ strips }) => strips[0].state === 'Provisioned')
    expect(again.strips.map(({ stops }) => stops[0].state)).toEqual(['Failed', NOT_BEGUN, NOT_BEGUN, NOT_BEGUN])
  })
})

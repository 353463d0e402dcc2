// @module-tag long
import { type BoardLine, type BoardOptions, boardAt, CHECK_KIND } from '#views/charts/board.ts'
import { groupsOfChain } from '#views/charts/boardGroups.ts'
import { boardStepAt } from '#views/charts/boardStep.ts'
import { chainAt } from '#views/charts/chain.ts'
import { isPassing, ROUND_KINDS, VANISHED } from '#views/charts/strips.ts'
import { runOf, WORDS } from '#views/diagram/diagram.fixture.ts'
import { momentAt } from '#views/moment/moment.ts'
import { DEFAULT_VIEW, type ViewOptions } from '#facts/settings/view.ts'
import { describe, expect, it } from 'vitest'
import { seeds } from './seeds.fixture.ts'
import { userRun } from './userRun.fixture.ts'

const VIEWS: readonly Partial<ViewOptions>[] = [{ figure: 'overview' }, { depth: 1 }, { depth: 2 }, { depth: 3 }]
const MAX_STEPS = 200

/** The board after each press of Next; in a long run, after evenly spaced ones. */
function stepThrough(document: unknown, viewOptions = VIEWS[0], options: BoardOptions = {}) {
  const { trace, scenario, diagram } = runOf(document)
  const view = { ...DEFAULT_VIEW, ...viewOptions }
  const model = diagram(view)
  const stops: number[] = []
  for (let stop = model.nextStop(-1); stop; stop = model.nextStop(stop.ordinal)) stops.push(stop.ordinal)
  const steps = stops.flatMap((ordinal, n) => {
    if (n % Math.ceil(stops.length / MAX_STEPS) > 0) return []
    const now = { trace, scenario, ordinal, at: trace.at[ordinal] }
    const moment = momentAt(now, view, WORDS)
    const { row } = moment
    const chain = chainAt(moment, view)
    const step = boardStepAt(now, model, row, view)
    const { groups, others } = boardAt(now, groupsOfChain(now, chain), step, { task: chain.task, ...options })
    return { ordinal, previous: stops[n - 1] ?? -1, row, chain, others, lines: groups.flatMap(({ lines }) => lines) }
  })
  return { trace, steps, view }
}

const currentOf = (line?: BoardLine) => line?.stops.find(({ phase }) => phase === 'current')
const litOf = (lines: readonly BoardLine[]) =>
  lines.flatMap(({ kind, stops }) => stops.flatMap(({ isLit, state }) => (isLit ? `${kind} ${state}` : [])))

function expectToMatchTrace({ trace, steps, view }: ReturnType<typeof stepThrough>) {
  const [newest, entered] = [new Map<string, number>(), new Map<string, number>()]
  const lastEnd = new Map<string, number>()
  const isExecutorExit = (i: number) => trace.machineAt(i).startsWith('executor:') && trace.oldStateAt(i) === 'ended'
  const stateAfter = (i: number) => trace.newStateAt(i) || (isExecutorExit(i) ? 'gone' : '')
  let read = 0
  for (const { ordinal, previous, row, lines, others } of steps) {
    for (; read <= ordinal; read += 1) {
      if (trace.typeOf(read) !== 'state') continue
      newest.set(trace.machineAt(read), read)
      if (trace.newStateAt(read) === '') lastEnd.set(trace.machineAt(read), read)
      else if (trace.newStateAt(read) !== trace.oldStateAt(read)) entered.set(trace.machineAt(read), read)
    }
    for (const line of lines.filter(({ id }) => id !== null)) {
      const { id, kind } = line
      const [where, record, current] = [`${id} at ${ordinal}`, entered.get(id), currentOf(line)]
      expect(kind, where).not.toBe('')
      expect(line.state, where).toBe(newest.has(id) ? trace.newStateAt(newest.get(id)) : '')
      if (current?.state === VANISHED) {
        expect(
          [id, id.split('/')[0]].some((one) => lastEnd.get(one) > record),
          where,
        ).toBe(true)
        continue
      }
      const shown = lastEnd.get(id) > record && isExecutorExit(lastEnd.get(id)) ? lastEnd.get(id) : record
      expect(current?.state, where).toBe(shown === undefined ? undefined : stateAfter(shown))
      if (!(record > previous) || ROUND_KINDS.has(kind)) continue
      // The Overview leaves out these updates. Marathon's reaction to one is lit only at a row that has it.
      const event = trace.nameAt(record)
      const mayBeLeftOut = view.figure === 'overview' && kind === 'marathon/instance' && /STAGING|STARTING/.test(event)
      const isInRow = (i: number) => trace.typeOf(i) === 'sent' && trace.bodyString(i, 'state') === event
      expect(current.isLit, where).toBe(!mayBeLeftOut || Boolean(row?.records.some(isInRow)))
    }
    for (const { id, stops } of [...lines, ...others].filter((line) => line.id !== null))
      for (const { state, change } of stops.filter((stop) => stop.isLit && stop.state !== VANISHED)) {
        const record = change.ordinal
        expect([trace.machineAt(record), stateAfter(record), trace.nameAt(record)]).toEqual([id, state, change.event])
        expect(record).toBeLessThanOrEqual(ordinal)
        // The messages of two rows can overlap.
        if (record <= previous) expect(trace.at[ordinal] - trace.at[record]).toBeLessThan(1000)
      }
  }
  expect(steps.flatMap(({ lines }) => litOf(lines)).length).toBeGreaterThan(10)
}

describe('the board has the states and transitions of the trace', () => {
  it.each(seeds(4, { nightly: 12 }))('seed %i', (seed) => {
    expectToMatchTrace(stepThrough(userRun(seed, { isVaried: seed % 3 === 0 }).document, VIEWS[seed % 4]))
  })

  it.each(['bcs-stop', 'http-apis', 'idea-10-crashes'])('%s', (id) => expectToMatchTrace(stepThrough(id)))
})

describe('a Docker launch', () => {
  it.each(VIEWS)('keeps its lines, and shows what each row marks: %o', (view) => {
    const { trace, steps } = stepThrough('docker-app', view)
    const launch = steps.filter(({ chain }) => chain.instance !== null)
    expect(new Set(launch.map(({ lines }) => lines.map(({ kind }) => kind).join())).size).toBe(1)
    for (const { ordinal, row, lines, others } of launch) {
      // Only the running process can be ahead of what the others know.
      const isRunning = currentOf(lines.find(({ kind }) => kind === 'task'))?.state === 'running'
      for (const line of lines.filter(({ isOutOfDate }) => isOutOfDate))
        expect([isRunning, /running/i.test(line.state)], line.kind).toEqual([true, false])
      const lit = [...lines, ...others].flatMap(({ stops }) => stops.map((stop) => stop.isLit && stop.change.ordinal))
      for (const mark of row?.completeOrdinal === ordinal ? (row.marks ?? []) : [])
        if (mark.ordinal <= ordinal && !isPassing('', trace.newStateAt(mark.ordinal)))
          expect(lit, row.label).toContain(mark.ordinal)
    }
  })

  it('starts the process at the Overview’s row "start"', () => {
    const { lines } = stepThrough('docker-app').steps.find(({ row }) => row?.id.includes('/start-'))
    expect(litOf(lines)).toContain('task running')
  })
})

it('names the agent of each offer, also of a declined one without a line', () => {
  const { steps } = stepThrough('crash-loop')
  const { lines, others, chain } = steps.find((step) => step.chain.task && step.row?.label.startsWith('declines'))
  expect(lines.find(({ kind }) => kind === 'master/offer').detail).toBe(chain.task.agent)
  const declined = others.filter(({ state }) => state === 'declined').map(({ detail }) => detail)
  expect([chain.task.agent, ...declined].toSorted()).toEqual(['agent-1', 'agent-2', 'agent-3'])
})

it('marks the beliefs about a dead host as out of date, unless a lesson is asking', () => {
  const staleKinds = (options: BoardOptions) =>
    stepThrough('dead-host', VIEWS[0], options).steps.map(({ lines }) =>
      lines.flatMap(({ isOutOfDate, kind }) => (isOutOfDate ? kind : [])),
    )
  const stale = staleKinds({})
  expect(stale).toContainEqual(['marathon/instance', 'master/task', 'master/agent'])
  expect(stale.at(-1)).toEqual([])
  expect([...staleKinds({ hidesCauses: true }), ...staleKinds({ isPredicting: true })].flat()).toEqual([])
})

it('shows a failing health check, and keeps the cleanup after a failure red', () => {
  const currents = (id: string, kind: string, view = VIEWS[0]) =>
    stepThrough(id, view).steps.flatMap(({ lines }) => currentOf(lines.find((line) => line.kind === kind)) ?? [])
  expect(new Set(currents('slow-start', CHECK_KIND).map(({ state }) => state))).toEqual(
    new Set(['unchecked', 'unhealthy']),
  )
  const completed = currents('crash-loop', 'master/task', VIEWS[1]).filter(({ state }) => state === 'completed')
  expect(new Set(completed.map(({ isTrouble }) => isTrouble))).toEqual(new Set([true]))
})

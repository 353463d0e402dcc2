// @module-tag long
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { act } from '#narration/chapters/chapters.fixture.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { drawn, drawnText, LAPTOP, TALL } from './drawn.fixture.ts'
import { momentOfResult, momentOfTime } from './incident.fixture.ts'
import { isPassedCheck } from './launches.ts'
import { brokenLaws, brokenLawsIn } from './laws.fixture.ts'
import { hasKind } from './rowFacts.ts'
import { type Submission, SUBMIT_MS, submissionRun } from './submissions.fixture.ts'
import { TWO_APP_RUNS, twoApps } from './twoApps.fixture.ts'
import { seeds } from '#verification/truth/seeds.fixture.ts'

/** A window of 1366×650 with four apps' tracks. */
const CROWDED = { ...LAPTOP, height: 405 }
const ALL_STEPS = [4, 5, 6, 7, 8, 9, 10, 11, 12]

const rowsOf = ({ items }) => items.flatMap(({ row }) => row ?? [])
const textsOf = ({ items }, pattern: RegExp) => items.map(({ text }) => text).filter((text) => pattern.test(text))
const playedRows = ({ shown }) =>
  shown.open
    .at(-1)
    .plain.slice(0, Infinity)
    .filter(({ events }) => events)
const stepOf = ({ events, taskState = '' }) => `${events.kind} ${taskState}`

function numbersOf(drawing): number[] {
  const rows = drawing.shown.stretches.flatMap((stretch) => (stretch.isCompact ? [] : stretch.rows))
  const hops = rows.flatMap((row) => (row.hidesSteps ? [] : row.hops))
  return [...new Set<number>(hops.flatMap(({ step }) => step ?? []))]
}

function resultsOf(submission: Submission, area = CROWDED) {
  const document = submissionRun(submission)
  const run = overviewOfRun(document)
  return document.actions.map((action) => drawn(momentOfResult(run, action), area))
}

function barsSolidTooEarly({ bars, items, placeOf }) {
  return (bars?.bars ?? []).filter(({ tasks: [{ id }], parts }) => {
    const check = items.findIndex(({ row }) => row && isPassedCheck(row) && row.tasks.includes(id))
    return parts.some(({ from, isServing }) => isServing && placeOf(from) < check)
  })
}

const SUBMISSIONS = fc.record({
  kind: fc.constantFrom('plain', 'docker', 'fetch', 'pod'),
  check: fc.constantFrom('none', 'command', 'delayed', 'marathon'),
  instances: fc.integer({ min: 1, max: 20 }),
  hosts: fc.constantFrom(3, 12),
  added: fc.integer({ min: 1, max: 10 }),
  seed: fc.integer({ min: 1, max: 1000 }),
})

it.each(seeds(1))(
  'a submission and a scale-up have one row per step and round, and all numbers: seed %i',
  async (seed) => {
    const check = (submission: Submission): void => {
      for (const drawing of resultsOf(submission)) {
        const [text, played] = [drawnText(drawing), playedRows(drawing)]
        const rounds = played.filter((row) => hasKind(row, 'offer')).length
        const steps = played.filter(({ tasks }) => tasks.length > 0).map(stepOf)
        for (const step of steps) expect(steps.filter((one) => one === step).length, text).toBeLessThanOrEqual(rounds)
        expect(numbersOf(drawing), text).toEqual(ALL_STEPS)
        expect([...brokenLawsIn(drawing), ...barsSolidTooEarly(drawing).map(({ name }) => name)], text).toEqual([])
        if (rounds > 1) continue
        expect(drawing.fits, text).toBe(true)
        expect(drawing.plan.folding, text).not.toBe('declines')
      }
    }
    await fc.assert(fc.property(SUBMISSIONS, check), { seed, numRuns: 30, endOnFailure: true })
  },
)

it.each(['docker', 'fetch', 'pod', 'group', 'process'] as const)(
  '%s plays the same rows on six hosts as on one',
  (kind) => {
    const [[one], [six]] = [1, 6].map((instances) =>
      resultsOf({ kind, check: 'command', instances, hosts: 12, isSpread: true }),
    )
    expect(playedRows(six).map(stepOf).sort()).toEqual(playedRows(one).map(stepOf).sort())
    // BCS launches on an offer that it holds already, and sends the client no events.
    expect(numbersOf(six)).toEqual(kind === 'process' ? [4, 6, 7, 8, 9, 10, 11] : ALL_STEPS)
    expect([six.fits, ...brokenLawsIn(six)]).toEqual([true])
  },
)

it('collapses the declines last, and nothing if the result scrolls anyway', () => {
  const [{ moment }] = resultsOf({ kind: 'docker', check: 'command', instances: 2, hosts: 3 })
  const minorRows = (height: number) => textsOf(drawn(moment, { ...LAPTOP, height }), /^declines|starting$/).length
  expect([600, 405, 370, 250].map(minorRows)).toEqual([2, 1, 0, 2])
})

it.each([
  ['docker', 45],
  ['plain', 150],
] as const)('numbers the rounds of a %s app with %i instances, and scrolls', (kind, instances) => {
  const [drawing] = resultsOf({ kind, instances, hosts: 3 })
  const accepts = rowsOf(drawing).filter((row) => hasKind(row, 'accept'))
  expect(accepts.slice(0, 2).map(({ hops }) => hops[0].step)).toEqual([6, 6])
  expect([drawing.fits, ...numbersOf(drawing)]).toEqual([false, ...ALL_STEPS])
})

it('keeps the bars of quicker hosts dashed until Next reaches their check', () => {
  const [result] = resultsOf({ kind: 'docker', check: 'command', instances: 6, hosts: 12, isSpread: true })
  const { atMs } = rowsOf(result).find((row) => hasKind(row, 'start'))
  const { bars } = drawn(momentOfTime(result.moment.now, atMs), TALL).bars
  expect(bars.map(({ parts }) => parts.some(({ isServing }) => isServing))).toEqual(Array(6).fill(false))
})

it('gives the request of a scale-down no number', () => {
  const [, scaled] = resultsOf({ kind: 'plain', instances: 3, hosts: 3, added: -1 }, TALL)
  expect(rowsOf(scaled)[0].hops).toMatchObject([{ from: 'client', step: null }])
})

describe('one of four hosts keeps its own rows', () => {
  const base = submissionRun({ kind: 'docker', instances: 4, hosts: 3, isSpread: true })
  const withHost = (keys: object, ...faults: object[]) =>
    overviewOfRun({
      ...base,
      agents: [...base.agents, { id: 'odd', resources: 'cpus:8;mem:8192;ports:[31000-32000]', ...keys }],
      actions: [...faults.map((fault) => ({ atMs: SUBMIT_MS - 1000, ...fault })), ...base.actions],
    })
  const startsOf = ({ chapters, overview, end }) =>
    chapters
      .filter(({ subject }) => subject === '/api')
      .flatMap(({ id }) => overview.bodyAt(id, end).rows)
      .filter((row) => hasKind(row, 'start'))
      .map(({ agents }) => agents.toSorted().join())

  it('if it lags far behind', () => {
    const run = withHost({ imagePullMs: [40_000, 40_000] })
    expect(startsOf(run)).toEqual(['agent-1,agent-2,agent-3', 'odd'])
    const drawing = drawn(momentOfTime(run, 60_000), CROWDED)
    expect([...numbersOf(drawing), ...brokenLawsIn(drawing)]).toEqual(ALL_STEPS)
  })

  it('if its launch is late', () => {
    const delay = { do: 'delayNext', from: 'master', to: 'odd', name: 'RunTaskMessage', byMs: 8000 }
    expect(startsOf(withHost({}, delay))).toEqual(['agent-1,agent-2,agent-3', 'odd'])
  })

  it('if its pull fails', () => {
    expect(startsOf(withHost({}, { do: 'failLaunches', step: 'pull', agent: 'odd' }))).toEqual([
      'agent-1,agent-2,agent-3',
    ])
  })
})

describe('a pull', () => {
  const resultOf = (document, seed: number) =>
    momentOfResult(overviewOfRun({ ...document, seed, untilMs: 100_000 }), document.actions.at(-1))
  const pullingOf = ({ result }) => result.phases.find(({ kind }) => kind === 'pulling').time.replace('\u00a0', ' ')

  it.each([
    ['drain', 3, '4.5 s'],
    ['drain', 6, '3.6 s'],
  ])('has one row and one length, although a second launch joins it: %s, seed %i', (name, seed, time) => {
    const moment = resultOf(TWO_APP_RUNS[name], seed)
    expect(pullingOf(moment)).toBe(time)
    for (const area of [LAPTOP, TALL])
      expect(textsOf(drawn(moment, area), /pull/)).toEqual([`agent-2 pulls nginx:1.26: ${time}`])
    expect(brokenLaws(moment)).toEqual([])
  })

  it.each([
    ['a further scale-up joins it', act(63_000, 'scaleApp', { app: '/api', instances: 8, force: true }), /: 4\.5 s/],
    ['its host is drained', { do: 'drainAgent', agent: 'agent-2' }, /: 3 s/],
  ])('has one row without a pause if %s', (_, action, time) => {
    const scale = act(60_000, 'scaleApp', { app: '/api', instances: 6 })
    const moment = resultOf(twoApps({ 60_000: scale, 63_000: action }), 1)
    expect(textsOf(drawn(moment, TALL), /agent-2 pulls|pulling/)).toEqual([expect.stringMatching(time)])
    expect(brokenLaws(moment)).toEqual([])
  })

  it('is drawn whole if the outage begins during it, and the result counts the rest', () => {
    const restart = act(60_000, 'restartApp', { app: '/api', force: true })
    const moment = resultOf(twoApps({ 60_000: restart, 63_000: { do: 'markAgentGone', agent: 'agent-1' } }), 82)
    expect(pullingOf(moment)).toBe('2.4 s')
    for (const area of [LAPTOP, TALL])
      expect(textsOf(drawn(moment, area), /pull/)).toEqual([expect.stringContaining('5.4 s')])
    expect(brokenLaws(moment)).toEqual([])
  })
})

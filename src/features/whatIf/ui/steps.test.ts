// @module-tag long
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { historyOf } from '#facts/history/history.ts'
import { findResult } from '#views/moment/findResult.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { breakAt, DOCKER, LAUNCHES } from '#narration/result/interrupted.fixture.ts'
import { after, pauseAfter, resultOf, START, submit } from '#narration/result/result.fixture.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { runFaultSteps } from '#features/whatIf/analysis/runFaultSteps.ts'
import { runOfStep, stepsPlanAt } from '#features/whatIf/views/faultSteps.ts'
import { whenSettled } from '#features/whatIf/views/rowResult.ts'
import { stepOutcomeOf } from '#features/whatIf/views/stepOutcome.ts'
import { TRAITS } from '#model/actions/traits.ts'
import { withAction } from '#model/scenario/edit.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { conclusionOf } from './stepWording.ts'

const WORDS = makeWords('en', en)
const launchOf = (app: object) => () => after(START, submit('/web', app))
const APPS = {
  plain: launchOf({ instances: 2 }),
  docker: launchOf({ ...DOCKER, instances: 2, healthChecks: [{ protocol: 'COMMAND', command: { value: 'true' } }] }),
  image: launchOf({ ...DOCKER, instances: 2 }),
  failing: launchOf({ cmd: 'sleep 20; exit 1' }),
  http: launchOf({
    portDefinitions: [{ port: 0 }],
    healthChecks: [{ protocol: 'HTTP', portIndex: 0, path: '/', intervalSeconds: 10 }],
  }),
  pod: LAUNCHES.pod,
  process: LAUNCHES.process,
}

/** The table after a crash at step 7, which the user repairs after `restartMs`, or not at all. */
function tableOf(app: keyof typeof APPS, fault, restartMs?: number) {
  let run = breakAt(APPS[app](), 7, fault)
  const crash = run.document.actions.at(-1)
  if (restartMs) {
    const restart = { ...crash, do: TRAITS[crash.do].repair, atMs: crash.atMs + restartMs }
    run = pauseAfter(withAction(run.document, restart), restart.atMs)
  }
  const plan = stepsPlanAt(run, run.document)
  const steps = runFaultSteps(plan.document, plan.question)
  let next = steps.next()
  while (!next.done) next = steps.next()
  return { plan, rows: next.value, outcomes: next.value.map((row) => stepOutcomeOf(plan, row, WORDS)) }
}

/** Simulates the row's document again, as Watch does. */
function openedVerdict(plan, row, period) {
  const { document, endMs } = runOfStep(plan, row)
  const scenario = scenarioOf({ ...document, untilMs: endMs })
  const { trace } = simulate(scenario)
  const found = findResult({ trace, scenario, at: Infinity }, WORDS, period.lastChangeMs, whenSettled(period))
  const opened = resultOf(found.momentIn({ ...DEFAULT_VIEW, figure: 'overview' }).now)
  return opened.result.verdictOn(historyOf(opened).workloads[0])
}

/** The last column has the verdict from each listed step on: its kind, and its duration in seconds. */
it.each([
  ['plain', 'master', undefined, { 4: ['waiting', 25], 5: ['waiting', 301], 6: ['unreported', 25], 10: ['none'] }],
  ['plain', 'scheduler', 300_000, { 4: ['waiting', 300], 5: ['unreported', 300], 11: ['none'] }],
  ['plain', 'agent', 200_000, { 4: ['none'], 5: ['waiting', 81], 8: ['duplicates', 123] }],
  [
    'docker',
    'master',
    undefined,
    { 4: ['waiting', 46], 5: ['waiting', 322], 6: ['unreported', 4], 8: ['unreported', 10] },
  ],
  ['failing', 'master', undefined, { 4: ['waiting', 25], 5: ['waiting', 302], 6: ['waiting', 37], 10: ['down', 16] }],
  ['http', 'scheduler', undefined, { 4: ['waiting', 15], 5: ['unreported', 15] }],
  ['pod', 'agent', undefined, { 4: ['none'], 5: ['waiting', 13], 6: ['waiting', 15], 9: ['none'] }],
  ['process', 'agent', undefined, { 4: ['none'], 6: ['waiting'], 8: ['down'], 9: ['none'] }],
] as const)(
  'gives each row the verdict of the result that it opens: %s app, crash of the %s, restart after %s ms',
  { timeout: 120_000 },
  (app, fault, restartMs, expected) => {
    const { plan, rows, outcomes } = tableOf(app, fault, restartMs)
    expect(rows.map(({ step }) => step)).toEqual(
      app === 'process' ? [4, 6, 7, 8, 9, 10, 11] : [4, 5, 6, 7, 8, 9, 10, 11, 12],
    )
    expect(rows.map(({ faultMs }) => faultMs)).toContain(plan.fault.atMs)
    for (const [index, { step, verdict, period }] of outcomes.entries()) {
      const [kind, seconds] = Object.entries(expected).findLast(([from]) => Number(from) <= step)[1]
      expect.soft([verdict.kind, verdict.ms && Math.round(verdict.ms / 1000)], `step ${step}`).toEqual([kind, seconds])
      expect.soft(openedVerdict(plan, rows[index], period), `step ${step}`).toEqual(verdict)
    }
  },
)

it('does not say that an app waits when only its status update is late', () => {
  const { outcomes } = tableOf('image', 'agent')
  const { verdict, track } = outcomes.find(({ step }) => step === 8)
  expect([verdict.kind, Math.round(verdict.ms / 1000)]).toEqual(['unreported', 13])
  expect(track.slice(-2).map(({ serving, unreported }) => [serving, unreported])).toEqual([
    [2, 2],
    [2, 0],
  ])
})

it('assumes a restart, and concludes with the worst step and its cause in both languages', () => {
  const { plan, outcomes } = tableOf('plain', 'master')
  expect(plan.document.actions.at(-1)).toEqual({ do: 'restartMaster', atMs: plan.fault.atMs + 10_000 })
  const { headline, cause, steps } = conclusionOf(WORDS.with('whatIf'), plan, outcomes)
  expect(headline).toMatch(/^Worst after step 5: \/web waits 301\ss$/)
  expect(cause).toContain('accept was lost')
  expect(steps).toEqual([5])
  expect(conclusionOf(makeWords('zh', zh).with('whatIf'), plan, outcomes).headline).toMatch(/^第\s5\s步之后崩溃最严重/)
})

it('does not charge an app’s own crash loop to the crash', () => {
  const { plan, outcomes } = tableOf('failing', 'scheduler')
  expect(outcomes.map(({ verdict }) => verdict.kind)).toContain('failing')
  expect(conclusionOf(WORDS.with('whatIf'), plan, outcomes).steps).toEqual([4])
})

it('names all steps that are equally bad', () => {
  const { plan, outcomes } = tableOf('plain', 'agent', 200_000)
  expect(conclusionOf(WORDS.with('whatIf'), plan, outcomes).steps).toEqual([5, 6, 7])
})

it('has a verdict on an app whose HTTP check a crashed Marathon has not run', () => {
  const run = breakAt(APPS.http(), 12, 'scheduler')
  expect(run.result.verdictOn(run.result.subject)).toEqual({ kind: 'unreported' })
})

it('calls an app unreported while it serves on a crashed agent', () => {
  const { trace, scenario, document } = breakAt(APPS.image(), 8, 'agent')
  const at = document.actions.at(-1).atMs + 5000
  const run = resultOf({ trace, scenario, at, ordinal: trace.ordinalAt(at) })
  expect(run.result.verdictOn(historyOf(run).workloads[0])).toEqual({ kind: 'unreported' })
})

it.each(['power', 'link', 'executor'] as const)('has no rows for a fault of the %s', (fault) => {
  const run = breakAt(LAUNCHES.app(), 8, fault)
  expect(stepsPlanAt(run, run.document)).toBeNull()
})

it('has no rows for a crash after the launch', () => {
  const run = after(LAUNCHES.app(), { do: 'crashMaster' })
  expect(stepsPlanAt(run, run.document)).toBeNull()
})

// @module-tag long
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { scenarioOf } from '#derive/overview/overview.fixture.ts'
import { breakAt, DOCKER, LAUNCHES } from '#derive/result/interrupted.fixture.ts'
import { after, pauseAfter, resultOf, START, submit } from '#derive/result/result.fixture.ts'
import { runFaultSteps } from '#features/whatIf/analysis/runFaultSteps.ts'
import { runOfStep, stepsPlanAt } from '#features/whatIf/derive/faultSteps.ts'
import { resultOrdinal } from '#features/whatIf/derive/rowResult.ts'
import { momentAt } from '#derive/moment/moment.ts'
import { DEFAULT_VIEW } from '#derive/view.ts'
import { TRAITS } from '#model/actions/traits.ts'
import { withAction } from '#model/scenario/edit.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { conclusionOf, effectCell } from './stepWording.ts'

const WORDS = makeWords('en', en)
const APPS = {
  plain: { instances: 2 },
  docker: { ...DOCKER, instances: 2, healthChecks: [{ protocol: 'COMMAND', command: { value: 'true' } }] },
}
const plain = (text: string): string => text.replaceAll('\u00a0', ' ')

/** The table after a crash at step 7. Its restart is the user's next action, or follows after a given time. */
function tableOf(app: keyof typeof APPS, fault, restart: boolean | number) {
  let run = breakAt(after(START, submit('/web', APPS[app])), 7, fault)
  const { atMs, ...crash } = run.document.actions.at(-1)
  const repair = { ...crash, do: TRAITS[crash.do].repair }
  if (restart === true) run = after(run, repair)
  else if (restart) run = pauseAfter(withAction(run.document, { ...repair, atMs: atMs + restart }), atMs + restart)
  const plan = stepsPlanAt(run, run.document)
  const steps = runFaultSteps(plan.document, plan.question)
  let next = steps.next()
  while (!next.done) next = steps.next()
  return { plan, answer: next.value }
}

function openedResult(plan, row) {
  const { document, period, endMs } = runOfStep(plan, row)
  const scenario = scenarioOf({ ...document, untilMs: endMs })
  const { trace } = simulate(scenario)
  const nowAt = (ordinal: number) => ({ trace, scenario, ordinal, at: trace.at[ordinal] })
  const at = (ordinal: number) => momentAt(nowAt(ordinal), { ...DEFAULT_VIEW, figure: 'overview' }, WORDS)
  return resultOf(nowAt(resultOrdinal({ trace, scenario }, period, WORDS, at))).lines.join(' | ')
}

/** The outcome in the words of a row, read from the words of a result. The first that matches counts. */
const OUTCOMES: readonly (readonly [RegExp, string])[] = [
  [/\/web was down for (\S+ m?s)/, 'is down for $1'],
  [/\/web is down/, 'is still down'],
  [/\/web is running after waiting (\S+ s)/, 'waits $1'],
  [/\/web is waiting|\/web: waiting/, 'is still waiting'],
  [/has 4 instances instead of 2|had 2 duplicate/, 'runs on time; gets 2 duplicates'],
  [/It served for (\S+ s) before its status reached Marathon/, 'runs on time; Marathon hears $1 late'],
  [/but Marathon (does not know|does not count it yet|sees only)/, 'runs on time; Marathon does not know'],
]

function outcomeIn(result: string, hasHealthCheck: boolean): string {
  const [pattern, text] = OUTCOMES.find(([one]) => one.test(result)) ?? []
  const outcome = pattern ? result.match(pattern)[0].replace(pattern, text) : 'runs on time'
  if (!hasHealthCheck) return outcome
  return outcome
    .replace('Marathon hears', 'health report')
    .replace('Marathon does not know', 'no health report arrives')
}

describe.each(['plain', 'docker'] as const)('for a %s app', (app) => {
  it.each(['master', 'scheduler', 'agent'].flatMap((fault) => [false, true].map((restart) => [fault, restart])))(
    'each row agrees with the result that it opens: crash of the %s, restart %s',
    { timeout: 120_000 },
    (fault, restart) => {
      const { plan, answer } = tableOf(app, fault, restart)
      expect(answer.rows.map(({ step }) => step)).toEqual([4, 5, 6, 7, 8, 9, 10, 11, 12])
      expect(answer.rows.find(({ faultMs }) => faultMs === plan.fault.atMs)).toBeDefined()
      for (const row of answer.rows) {
        const result = openedResult(plan, row)
        const { text } = effectCell(WORDS.with('whatIf'), plan, row.outcome.effect)
        expect.soft(plain(text), `step ${row.step}: ${result}`).toBe(outcomeIn(result, app === 'docker'))
      }
    },
  )
})

it('concludes with the worst step and the cause of its run, in both languages', () => {
  const { plan, answer } = tableOf('plain', 'master', 7000)
  const { headline, cause, steps } = conclusionOf(WORDS, plan, answer)
  expect(plain(headline)).toMatch(/^Worst after step 5: \/web waits 30\d s$/)
  expect(cause).toContain('accept was lost')
  expect(steps).toEqual([5])
  expect(conclusionOf(makeWords('zh', zh), plan, answer).headline).toMatch(/^第 5 步之后崩溃最严重/)
})

it('names all steps that are equally bad', () => {
  const { plan, answer } = tableOf('plain', 'master', false)
  expect(conclusionOf(WORDS, plan, answer)).toMatchObject({
    headline: 'Worst after steps 4 and 5: /web is still waiting',
    cause: expect.stringContaining('no leading master'),
  })
})

it.each(['power', 'link', 'executor'] as const)('has no rows for a fault of the %s', (fault) => {
  const run = breakAt(LAUNCHES.app(), 8, fault)
  expect(stepsPlanAt(run, run.document)).toBeNull()
})

it('has no rows for a crash after the launch', () => {
  const run = after(LAUNCHES.app(), { do: 'crashMaster' })
  expect(stepsPlanAt(run, run.document)).toBeNull()
})

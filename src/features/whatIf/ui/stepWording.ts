/** The texts of the rows for a crash at each step, and their conclusion. */
import { causeOf } from '#derive/compare/incidents.ts'
import { momentAt } from '#derive/moment/moment.ts'
import { DEFAULT_VIEW } from '#derive/view.ts'
import { runOfStep, type StepsPlan } from '#features/whatIf/derive/faultSteps.ts'
import { resultOrdinal } from '#features/whatIf/derive/rowResult.ts'
import { isLateReport, type StepEffect, type StepsAnswer } from '#features/whatIf/model/faultSteps.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { TraceStore } from '#model/trace/store.ts'
import type { Words } from '#content/locales/words.ts'
import { frameworkName } from '#ui/widgets/names.ts'
import type { Cell } from './figures.ts'
import { timeText, type WhatIfWords } from './wording.ts'

export function effectCell(words: WhatIfWords, { question }: StepsPlan, effect: StepEffect): Cell {
  const { t } = words
  const { kind, amount } = effect
  const scheduler = frameworkName(question.target.framework)
  if (kind === 'onTime') return { text: t('step.onTime'), isWords: true }
  if (kind === 'duplicates')
    return { text: t('step.duplicates', { count: amount ?? 0 }), tone: 'warning', isWords: true }
  const key = amount === null ? (`step.${kind}.open` as const) : (`step.${kind}` as const)
  const text = t(key, { scheduler, time: timeText(words, amount ?? 0) })
  return isLateReport(effect) ? { text, tone: 'warning', isWords: true } : { text, tone: 'trouble' }
}

/** The result that Watch shows for the worst row. */
function worstResult(words: Words, plan: StepsPlan, { rows, worst }: StepsAnswer) {
  const row = rows.find(({ step }) => step === worst?.step)
  const run = row && runOfStep(plan, row)
  const parsed = run && parseScenario({ ...run.document, untilMs: run.endMs })
  if (!worst || !run || !parsed?.ok) return null
  const [trace, scenario] = [new TraceStore(), parsed.value]
  for (const chunk of worst.chunks) trace.append(chunk)
  const at = (ordinal: number) =>
    momentAt({ trace, scenario, ordinal, at: trace.at[ordinal] ?? 0 }, { ...DEFAULT_VIEW, figure: 'overview' }, words)
  return at(resultOrdinal({ trace, scenario }, run.period, words, at)).result
}

/** All steps with the same outcome as the worst are named with it. */
export function conclusionOf(words: Words, plan: StepsPlan, answer: StepsAnswer) {
  const own = words.with('whatIf')
  const name = plan.question.target.workload.id
  const texts = new Map(
    answer.rows.map(({ step, outcome }) => [step, outcome && effectCell(own, plan, outcome.effect).text]),
  )
  const outcome = answer.worst && texts.get(answer.worst.step)
  if (!outcome) return { headline: own.t('step.harmless', { name }), steps: [], cause: '' }
  const steps = [...texts.keys()].filter((step) => texts.get(step) === outcome)
  const params = { name, outcome, count: steps.length, steps: own.list(steps.map(String)) }
  const result = worstResult(words, plan, answer)
  return {
    headline: own.t(steps.length === texts.size ? 'step.same' : 'step.worst', params),
    steps: steps.length === texts.size ? [] : steps,
    cause: result ? causeOf(words, result) : '',
  }
}

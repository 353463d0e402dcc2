/** The texts of the rows for a crash at each step, and their conclusion. */
import { causeOf } from '#views/compare/incidents.ts'
import type { StepsPlan } from '#features/whatIf/views/faultSteps.ts'
import { compareSteps, type StepOutcome } from '#features/whatIf/views/stepOutcome.ts'
import { belongsTo } from '#features/whatIf/facts/subjects.ts'
import { frameworkName } from '#ui/widgets/names.ts'
import { greatest } from 'd3'
import type { Cell } from './figures.ts'
import { timeText, type WhatIfWords } from './wording.ts'

export function outcomeCell(
  words: WhatIfWords,
  { question }: StepsPlan,
  { verdict, result, service }: StepOutcome,
): Cell {
  const { t } = words
  const { kind, ms, count = 0 } = verdict
  const { framework } = question.target
  const params = { count, scheduler: frameworkName(framework), time: timeText(words, ms ?? 0) }
  // A result about another app does not say how long this launch took.
  const fine = {
    text: t(result?.subject && !belongsTo(result.subject, question.target) ? 'step.runs' : 'step.onTime'),
    isWords: true,
  } as const
  if (kind === 'none') return fine
  if (kind === 'failing') return { text: t('step.failing'), isWords: true }
  if (kind === 'duplicates') return { ...fine, detail: t('step.duplicates', params) }
  const text = t(ms === undefined ? (`step.${kind}.open` as const) : (`step.${kind}` as const), params)
  if (kind === 'unreported') return { ...fine, detail: text }
  const { serving, finalWanted: wanted } = service
  const isPartial = ms === undefined && serving > 0 && serving < wanted
  return isPartial ? { text, detail: t('step.serving', { count: serving, wanted }) } : { text }
}

/** All steps with the same outcome as the worst are named with it. */
export function conclusionOf(words: WhatIfWords, plan: StepsPlan, outcomes: readonly StepOutcome[]) {
  const textOf = (one: StepOutcome): string => {
    const { text, detail } = outcomeCell(words, plan, one)
    return detail ? words.t('step.but', { text, detail }) : text
  }
  const worst = greatest(outcomes, compareSteps)
  const outcome = worst ? textOf(worst) : words.t('step.onTime')
  const steps = outcomes.filter((one) => textOf(one) === outcome).map(({ step }) => step)
  const params = { name: plan.question.target.name, outcome, count: steps.length }
  const cause = worst?.result && worst.verdict.kind !== 'none' ? causeOf(words, worst.result) : ''
  if (steps.length === outcomes.length) return { headline: words.t('step.same', params), steps: [], cause }
  return { headline: words.t('step.worst', { ...params, steps: words.list(steps.map(String)) }), steps, cause }
}

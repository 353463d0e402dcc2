/** The sentence above the rows: "With 3 missed pings, /shop is down for 56 s instead of 86 s". */
import { sameJson } from '#base/json.ts'
import { compareService } from '#facts/history/serviceDifference.ts'
import type { Outcome } from '#features/whatIf/model/trial.ts'
import type { Plan } from '#features/whatIf/narration/plan.ts'
import type { SettingValue } from '#model/settings/types.ts'
import { contrastText, findingText, twoFindingsText, withDegradation } from '#narration/text/conclusion.ts'
import { sort } from 'd3'
import { type Column, columnOf, columnsOf, outageColumn } from './figures.ts'
import { namedValueText, valueText, type WhatIfWords } from './wording.ts'

/** A value can avoid an outage by leaving no host for the replacements. */
function staysDegraded({ service, runsAtMs }: Outcome, other: Outcome): boolean {
  return service.isShort && !service.isDown && runsAtMs === null && other.runsAtMs !== null
}

function columnsByImportance(words: WhatIfWords, plan: Plan, one: Outcome, other: Outcome): readonly Column[] {
  const isRival = ({ owner }: Column): boolean => owner !== undefined && owner.framework !== plan.target.framework
  // What an upgrade costs in resources matters less than how long it takes.
  const columns = sort(columnsOf(words, plan, [one, other]), (column) => isRival(column) || column.id === 'peak')
  const lasting = staysDegraded(one, other) || staysDegraded(other, one) ? columnOf(words, plan, 'short') : null
  return [lasting, outageColumn(words, plan, [one, other]), ...columns].filter((column) => column !== null)
}

/** The first figure that differs. If none does, the first that shows trouble. */
function mainFigure(words: WhatIfWords, plan: Plan, one: Outcome, other: Outcome) {
  const figures = columnsByImportance(words, plan, one, other).map(({ cellOf, head, owner }) => ({
    name: owner ? head : plan.target.name,
    isTrouble: cellOf(one).tone !== undefined,
    one: cellOf(one).finding,
    other: cellOf(other).finding,
  }))
  const differing = figures.find((figure) => !sameJson(figure.one, figure.other))
  if (differing) {
    const degraded = columnOf(words, plan, 'short')
    return {
      name: differing.name,
      one: withDegradation(differing.one, degraded?.cellOf(one).finding),
      other: withDegradation(differing.other, degraded?.cellOf(other).finding),
      differs: true,
    }
  }
  const figure = figures.find(({ isTrouble }) => isTrouble) ?? figures[0]
  return figure && { ...figure, differs: false }
}

function withValueText(words: WhatIfWords, { setting }: Plan, value: SettingValue): string {
  if (value === null) return words.maybe(`with.${setting}.none`, {}, '')
  return words.maybe(`with.${setting}`, { count: value, value: valueText(words, setting, value) }, '')
}

const withOtherText = (words: WhatIfWords, { setting }: Plan, value: SettingValue): string =>
  words.t('with.other', { value: namedValueText(words, setting, value) })

type OutcomeOf = (value: SettingValue) => Outcome | undefined

/** The run's own value is compared with the nearest row that differs, preferably one with better service. */
function ownConclusion(words: WhatIfWords, plan: Plan, own: Outcome, outcomeOf: OutcomeOf): string | null {
  const { values, place } = plan
  const rows = values.flatMap((value) => {
    const outcome = outcomeOf(value)
    return outcome && value !== place.value ? { value, outcome, figure: mainFigure(words, plan, own, outcome) } : []
  })
  const [nearest] = sort(
    rows.filter(({ figure }) => figure?.differs),
    ({ outcome }) => compareService(outcome.service, own.service),
    ({ value }) => Math.abs(values.indexOf(value) - values.indexOf(place.value)),
  )
  const figure = nearest?.figure ?? mainFigure(words, plan, own, own)
  if (!figure) return null
  const { name, one, other } = figure
  const isSameInAll = !nearest && rows.length > 0
  const run = isSameInAll ? words.t('with.any') : withValueText(words, plan, place.value)
  const text = nearest
    ? twoFindingsText(words, name, one, other, withOtherText(words, plan, nearest.value))
    : findingText(words, name, one)
  return words.with('compare').t('conclusion', { run, text })
}

/** Null if the chosen value or the run's own has no outcome. */
export function conclusionText(
  words: WhatIfWords,
  plan: Plan,
  chosen: SettingValue,
  outcomeOf: OutcomeOf,
): string | null {
  const own = outcomeOf(plan.place.value)
  const outcome = outcomeOf(chosen)
  if (!own || !outcome) return null
  if (chosen === plan.place.value) return ownConclusion(words, plan, own, outcomeOf)
  const figure = mainFigure(words, plan, outcome, own)
  if (!figure) return null
  const text = contrastText(words, figure.name, figure.one, figure.other, withOtherText(words, plan, plan.place.value))
  return words.with('compare').t('conclusion', { run: withValueText(words, plan, chosen), text })
}

/** Proposes the smallest edits with which Marathon accepts an app or a pod that it has refused. */
import { asObject, type Fields } from '#base/json.ts'
import type { FixLabel } from '#model/fixes.ts'
import { keyName } from '#model/marathon/allowedValues.ts'
import { emptyClusterOf } from '#model/marathon/answer.ts'
import type { Correction } from '#model/marathon/correctionRules.ts'
import { correctDefinition, operationOf } from '#model/marathon/corrections.ts'
import { dockerOnlySettings } from '#model/marathon/dockerOnly.ts'
import { lacksQuotes } from '#model/marathon/readScalar.ts'
import { applyPatch } from '#model/patch.ts'
import { valueAt } from '#model/pointer.ts'
import type { Change, WaitProblem } from './change.ts'

const onlyAddsQuotes = ({ before, after }: Correction): boolean => lacksQuotes(before) && typeof after === 'string'

function labelOf({ keys, before, after }: Correction): FixLabel {
  const variant = before === undefined && { how: 'add' }
  return { does: 'correctValue', facts: { key: keyName(keys), value: JSON.stringify(after), ...variant } }
}

/** Values that only lack their quotes share one label. It omits them, because variables may be secrets. */
function labelsOf(corrections: readonly Correction[]): readonly FixLabel[] {
  const key = corrections
    .filter(onlyAddsQuotes)
    .map(({ keys }) => keyName(keys))
    .join(', ')
  const others = corrections.filter((one) => !onlyAddsQuotes(one)).map(labelOf)
  return key === '' ? others : [{ does: 'correctValue', facts: { key, how: 'quote' } }, ...others]
}

/** The settings that have no effect after the corrections, because the container's type is no longer DOCKER. */
function lostSettings(definition: Fields, corrections: readonly Correction[]): readonly string[] {
  if (!corrections.some(({ keys, after }) => keyName(keys) === 'container.type' && after === 'MESOS')) return []
  const corrected = applyPatch(
    definition,
    corrections.map((correction) => operationOf(correction)),
  )
  return corrected.ok ? dockerOnlySettings(corrected.value) : []
}

export function correctRefusedDefinition(problem: WaitProblem): readonly Change[] {
  const { document, settings, explanation, workload, writtenText } = problem
  const { spec } = workload
  if (!settings || spec?.kind !== 'marathon' || !('app' in explanation)) return []
  const path = settings.pathOf('id').slice(0, -1)
  // In a group, the id may be relative.
  const definition = { ...asObject(valueAt(document, path.map(String))), id: explanation.app }
  const corrections = correctDefinition(definition, emptyClusterOf(spec), writtenText)
  const [first, ...also] = labelsOf(corrections)
  if (!first) return []
  const loses = lostSettings(definition, corrections).join(', ')
  const label = loses === '' ? first : { ...first, facts: { ...first.facts, loses } }
  const operations = corrections.map((correction) => operationOf(correction, path))
  return [{ operations, label: also.length > 0 ? { ...label, also } : label, cost: corrections.length }]
}

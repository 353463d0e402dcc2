/** Proposes the smallest edits with which Marathon accepts an app or a pod that it has refused. */
import { asObject, asTexts, fieldOf } from '#base/json.ts'
import type { FixLabel } from '#model/fixes.ts'
import { EMPTY_CLUSTER } from '#model/marathon/answer.ts'
import type { Correction } from '#model/marathon/correctionRules.ts'
import { correctDefinition, operationOf } from '#model/marathon/corrections.ts'
import { valueAt } from '#model/pointer.ts'
import type { Change, WaitProblem } from './change.ts'

/** `healthChecks[0].portIndex` */
const nameOf = ({ keys }: Correction): string => keys.join('.').replaceAll(/\.(\d+)(?=\.|$)/g, '[$1]')

const onlyAddsQuotes = ({ before, after }: Correction): boolean =>
  typeof before !== 'string' && after === String(before)

/** `hostname UNIQUE`, from an app's constraint or a pod's. */
function constraintText(constraint: unknown): string {
  const ofPod = ['fieldName', 'operator', 'value'].map((key) => fieldOf(constraint, key))
  return asTexts(Array.isArray(constraint) ? constraint : ofPod).join(' ')
}

function labelOf(correction: Correction): FixLabel {
  const { keys, before, after } = correction
  const key = nameOf(correction)
  if (after !== undefined) {
    const variant = before === undefined && { how: 'add' }
    return { does: 'correctValue', facts: { key, value: JSON.stringify(after), ...variant } }
  }
  const constraint = keys.at(-2) === 'constraints' && constraintText(before)
  return constraint ? { does: 'dropConstraint', facts: { constraint } } : { does: 'leaveOut', facts: { key } }
}

/** Values that only lack their quotes share one label. It omits them, because variables may be secrets. */
function labelsOf(corrections: readonly Correction[]): readonly FixLabel[] {
  const key = corrections.filter(onlyAddsQuotes).map(nameOf).join(', ')
  const others = corrections.filter((one) => !onlyAddsQuotes(one)).map(labelOf)
  return key === '' ? others : [{ does: 'correctValue', facts: { key, how: 'quote' } }, ...others]
}

export function correctRefusedDefinition(problem: WaitProblem): readonly Change[] {
  const { document, settings, explanation, workload } = problem
  const { spec } = workload
  if (!settings || spec?.kind !== 'marathon' || !('app' in explanation)) return []
  const path = settings.pathOf('id').slice(0, -1)
  // In a group, the id may be relative.
  const definition = { ...asObject(valueAt(document, path.map(String))), id: explanation.app }
  const cluster = { ...EMPTY_CLUSTER, defaultRole: spec.roles[0] ?? '*', features: new Set(spec.flags.enableFeatures) }
  const corrections = correctDefinition(definition, cluster)
  const [label, ...also] = labelsOf(corrections)
  if (!label) return []
  const operations = corrections.map((correction) => operationOf(correction, path))
  return [{ operations, label: also.length > 0 ? { ...label, also } : label, cost: corrections.length }]
}

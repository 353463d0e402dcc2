/** Applies a draft of the scenario to a document that has changed since the draft was begun. */
import { asList, parseOrUndefined, sameJson } from '#base/json.ts'
import { mergeJson } from '#base/mergeJson.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { printScenario } from '#model/scenario/print.ts'

/** Merges two versions of a list if one of them has only gained entries at its end. Otherwise null. */
function mergeLists(base: readonly unknown[], draft: unknown, current: unknown): unknown[] | null {
  if (!Array.isArray(draft) || !Array.isArray(current)) return null
  if (sameJson(current.slice(0, base.length), base)) return [...draft, ...current.slice(base.length)]
  return sameJson(draft.slice(0, base.length), base) ? [...current, ...draft.slice(base.length)] : null
}

/** `base` is the text that the draft began with. Null if the two changes conflict, or the base is unknown. */
export function rebaseDraft(
  base: string | undefined,
  draft: ScenarioDocument,
  current: ScenarioDocument,
): ScenarioDocument | null {
  if (base === undefined) return null
  const currentText = printScenario(current, 2)
  if (base === currentText) return draft
  let hasConflict = false
  const merged = mergeJson(parseOrUndefined(base), draft, JSON.parse(currentText), (original, drafted, now) => {
    const list = mergeLists(asList(original), drafted, now)
    hasConflict ||= list === null
    return list
  })
  const parsed = readScenario(JSON.stringify(merged))
  return parsed.ok && !hasConflict ? parsed.value.document : null
}

/** Identifies a document in stored summaries and in the address of a workspace. */
import { getOrAdd } from '#base/collections.ts'
import { hashText } from '#base/rng.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'

const HASHES = new WeakMap<ScenarioDocument, number>()

export function documentHash(document: ScenarioDocument): number {
  return getOrAdd(HASHES, document, () => hashText(printScenario(document)))
}

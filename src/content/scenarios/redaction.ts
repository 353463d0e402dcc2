/** Redaction as the page and the command apply it: values of the built-in scenarios are public, and stay. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { redact, type Redacted, replaceableValues, type Replacement } from '#model/secrets/redact.ts'
import { BUILT_IN } from './index.ts'

let publicValues: ReadonlySet<string> | null = null
/** The page asks again for every position of its cursor. Documents are never modified. */
const CACHE = new WeakMap<ScenarioDocument, Redacted>()

export function redactForSharing(document: ScenarioDocument): Redacted {
  publicValues ??= replaceableValues(BUILT_IN.map((scenario) => scenario.document))
  const redacted = CACHE.get(document) ?? redact(document, publicValues)
  CACHE.set(document, redacted)
  return redacted
}

export function likelySecretsIn(document: ScenarioDocument): readonly Replacement[] {
  return redactForSharing(document).replaced.filter(({ isLikelySecret }) => isLikelySecret)
}

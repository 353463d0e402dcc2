/** Redacts possible secrets from a scenario before it is shared. Values of built-in scenarios are public, and stay. */
import { getOrAdd } from '#base/collections.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { redact, type Redacted, redactVersions, replaceableValues } from '#model/secrets/redact.ts'
import { BUILT_IN } from './index.ts'

let known: ReadonlySet<string> | null = null
/** Cached because the page redacts at every move of the cursor. Documents are immutable. */
const CACHE = new WeakMap<ScenarioDocument, Redacted>()

function publicValues(): ReadonlySet<string> {
  return (known ??= replaceableValues(BUILT_IN.map((scenario) => scenario.document)))
}

export function redactForSharing(document: ScenarioDocument): Redacted {
  return getOrAdd(CACHE, document, () => redact(document, publicValues()))
}

/** Redacts the documents of branches that are compared with each other. */
export function redactTogether(documents: readonly ScenarioDocument[]): readonly ScenarioDocument[] {
  return redactVersions(documents, publicValues())
}

/** Redacts an action that is not in a scenario yet. */
export function redactAction<A extends Omit<Action, 'atMs'>>(action: A): A {
  const document: ScenarioDocument = { version: 1, agents: [], frameworks: [], actions: [action as unknown as Action] }
  return redact(document, publicValues()).document.actions?.[0] as unknown as A
}

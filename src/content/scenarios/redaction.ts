/** Redacts possible secrets from a scenario before it is shared. Values of built-in scenarios are public, and stay. */
import { getOrAdd } from '#base/collections.ts'
import { sameJson } from '#base/json.ts'
import type { LinkPosition } from '#model/link/types.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { redact, type Redacted, redactVersions, replaceableValues } from '#model/secrets/redact.ts'
import { BUILT_IN } from './index.ts'

type PublicValues = ReadonlySet<string>

/** The built-in lessons load on demand, so the values that only they have are listed here. */
const VALUES_IN_LESSONS = ['RELEASE', '/ready', './reload.sh']

let known: PublicValues | null = null
/** Cached because the page redacts at every move of the cursor. Documents are immutable. */
const CACHE = new WeakMap<PublicValues, WeakMap<ScenarioDocument, Redacted>>()

export function builtInValues(): PublicValues {
  known ??= new Set([...replaceableValues(BUILT_IN.map(({ document }) => document)), ...VALUES_IN_LESSONS])
  return known
}

export function redactForSharing(document: ScenarioDocument, publicValues = builtInValues()): Redacted {
  const results = getOrAdd(CACHE, publicValues, () => new WeakMap<ScenarioDocument, Redacted>())
  return getOrAdd(results, document, () => redact(document, publicValues))
}

/** Redacts the documents of branches that are compared with each other. */
export function redactTogether(
  documents: readonly ScenarioDocument[],
  publicValues = builtInValues(),
): readonly ScenarioDocument[] {
  return redactVersions(documents, publicValues)
}

function requestPathsOf({ actions = [] }: ScenarioDocument): readonly string[] {
  return actions.filter((action) => action.do === 'request').map(({ path }) => path)
}

/**
 * A position in the run of `original`, for a link to `shared`. A request to an unknown route is named after its path,
 * which the position's name and checksum would give away.
 */
export function redactPosition(
  position: LinkPosition,
  original: ScenarioDocument,
  shared: ScenarioDocument,
): LinkPosition {
  const hasSameNames = sameJson(requestPathsOf(original), requestPathsOf(shared))
  return hasSameNames ? position : { ...position, name: '', checksum: null }
}

/** Redacts an action that is not in a scenario yet. */
export function redactAction<A extends Omit<Action, 'atMs'>>(action: A): A {
  const document: ScenarioDocument = { version: 1, agents: [], frameworks: [], actions: [action as unknown as Action] }
  return redact(document, builtInValues()).document.actions?.[0] as unknown as A
}

/**
 * Turns an app or a pod that Marathon refuses into one that it accepts, with the smallest edits. Each edit corrects one
 * value or adds one key. Only if no correction is known, it removes the smallest part that has the error.
 *
 *     /upgradeStrategy/maximumOverCapacity  is undefined             add it, with Marathon's default
 *     /constraints(0)                       UNIQUE accepts no value  ["hostname", "UNIQUE", ""] → ["hostname", "UNIQUE"]
 *     /healthChecks(0)/intervalSeconds      error.min                remove that key, not the check
 */
import type { Fields } from '#base/json.ts'
import { pathParts } from '../import/places.ts'
import { applyPatch, type PatchOperation } from '../patch.ts'
import { pointer, valueAt } from '../pointer.ts'
import type { ClusterView } from './answer.ts'
import { type AppError, type Correction, correctionsFor } from './correctionRules.ts'
import { parseRunSpec } from './pod.ts'

/** Keys that an app cannot do without, or whose default would be another app. */
const REQUIRED_KEYS: ReadonlySet<string> = new Set(['id', 'cmd', 'args', 'container', 'containers', 'instances'])
const MAX_CORRECTIONS = 50

/** Marathon reports some errors under the path of a newer syntax, or of an app instead of a pod. */
const OTHER_PLACES: readonly (readonly [reported: RegExp, written: string])[] = [
  [/^\/container\/portMappings/, '/container/docker/portMappings'],
  [/^\/acceptedResourceRoles/, '/scheduling/placement/acceptedResourceRoles'],
  [/^\/upgrade\//, '/scheduling/upgrade/'],
]

function placeOf(definition: Fields, path: string): readonly string[] {
  const places = [path, ...OTHER_PLACES.map(([reported, written]) => path.replace(reported, written))].map(pathParts)
  return places.find((keys) => valueAt(definition, keys) !== undefined) ?? pathParts(path)
}

/** Null if Marathon accepts the definition. */
function errorsOf(definition: Fields, cluster: ClusterView): readonly AppError[] | null {
  const parsed = parseRunSpec(definition, cluster)
  if (parsed.ok) return null
  const { details = [] } = parsed.error.body
  if (typeof details === 'string') return []
  return details.flatMap(({ path, errors }) => errors.map((text) => ({ keys: placeOf(definition, path), text })))
}

/** Removals of the refused value, and then of each part that contains it. */
function removalsFor(definition: Fields, { keys }: AppError): readonly Correction[] {
  return (
    keys
      .map((_, dropped) => keys.slice(0, keys.length - dropped))
      .filter((part) => !REQUIRED_KEYS.has(part.join('/')) && valueAt(definition, part) !== undefined)
      .filter((part) => !/^(?:container\/docker(?:\/image)?|containers\/\d+)$/.test(part.join('/')))
      // Without one of its fields, a constraint or a command line would mean something else.
      .filter((part) => !/(?:^args|constraints\/\d+)\/\d+$/.test(part.join('/')))
      .map((part) => ({ keys: part, before: valueAt(definition, part) }))
  )
}

/** The correction as a JSON Patch operation on a document in which the definition is at `base`. */
export function operationOf({ keys, before, after }: Correction, base: readonly (string | number)[] = []) {
  const path = pointer(...base, ...keys)
  const operation: PatchOperation =
    after === undefined ? { op: 'remove', path } : { op: before === undefined ? 'add' : 'replace', path, value: after }
  return operation
}

function corrected(definition: Fields, correction: Correction): Fields | null {
  const patched = applyPatch(definition, [operationOf(correction)])
  return patched.ok ? (patched.value as Fields) : null
}

/** Some errors quote the object around them, which any edit changes. */
const isSameError = (a: AppError, b: AppError): boolean =>
  a.keys.join() === b.keys.join() && a.text.split(':')[0] === b.text.split(':')[0]

/** The first edit that ends one of the errors. Any correction comes before any removal. */
function nextCorrection(definition: Fields, errors: readonly AppError[], cluster: ClusterView) {
  for (const propose of [correctionsFor, removalsFor])
    for (const error of errors)
      for (const correction of propose(definition, error)) {
        const edited = corrected(definition, correction)
        if (!edited) continue
        const left = errorsOf(edited, cluster) ?? []
        // The removal of a list's entry moves the next one, and its error, to the same path.
        const isEntryRemoved = correction.after === undefined && left.length < errors.length
        if (isEntryRemoved || !left.some((other) => isSameError(other, error))) return { correction, edited }
      }
  return null
}

/** The edits in the order in which they apply. Empty if the definition is valid, or cannot be made so. */
export function correctDefinition(refused: Fields, cluster: ClusterView): readonly Correction[] {
  const corrections: Correction[] = []
  let definition = refused
  while (corrections.length < MAX_CORRECTIONS) {
    const errors = errorsOf(definition, cluster)
    if (errors === null) return corrections
    const next = nextCorrection(definition, errors, cluster)
    if (!next) break
    corrections.push(next.correction)
    definition = next.edited
  }
  return []
}

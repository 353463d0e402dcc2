/**
 * Turns an app or a pod that Marathon refuses into one that it accepts, without changing its meaning. If one of the
 * errors has no certain correction (`correctionRules.ts`), the definition gets none at all.
 *
 *     "mem": "2GB"                 2048
 *     ["hostname", "UNIQUE", ""]   ["hostname", "UNIQUE"]
 *     "VERSION": 3.10              "3.10" if the file's text is known, and otherwise no correction
 *     "mode": "readonly"           no correction
 */
import { type Fields, sameJson } from '#base/json.ts'
import { pathParts } from './pathParts.ts'
import type { WrittenText } from '../import/writtenValues.ts'
import { applyPatch, type PatchOperation } from '../patch.ts'
import { pointer, valueAt } from '../pointer.ts'
import type { ClusterView } from './answer.ts'
import { type AppError, type Correction, correctionFor } from './correctionRules.ts'
import { canonicalPath } from './ids.ts'
import { parseRunSpec } from './pod.ts'
import { isPodDocument } from './podDocument.ts'
import { unknownKeysOf } from './unknownKeys.ts'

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
function errorsOf(definition: Fields, cluster: ClusterView, writtenText?: WrittenText): readonly AppError[] | null {
  const parsed = parseRunSpec(definition, cluster)
  if (parsed.ok) return null
  const { details = [] } = parsed.error.body
  if (typeof details === 'string') return []
  const { allowed = {} } = parsed.error
  return details.flatMap(({ path: reported, errors }) => {
    // Marathon reports a wrong port index under the path of its health check.
    const path = allowed[`${reported}/portIndex`] ? `${reported}/portIndex` : reported
    const keys = placeOf(definition, path)
    const written = writtenText?.(canonicalPath(String(definition['id'])), keys, valueAt(definition, keys))
    return errors.map((text) => ({ keys, text, allowed: allowed[path], written }))
  })
}

/** The correction as a JSON Patch operation on a document in which the definition is at `base`. */
export function operationOf({ keys, before, after }: Correction, base: readonly (string | number)[] = []) {
  const path = pointer(...base, ...keys)
  const operation: PatchOperation = { op: before === undefined ? 'add' : 'replace', path, value: after }
  return operation
}

function applyFirstCorrection(definition: Fields, errors: readonly AppError[]) {
  for (const error of errors) {
    const correction = correctionFor(definition, error)
    if (!correction || sameJson(correction.before, correction.after)) continue
    const patched = applyPatch(definition, [operationOf(correction)])
    if (patched.ok) return { keys: correction.keys, edited: patched.value as Fields }
  }
  return null
}

type Keys = readonly string[]

const isWithin = (inner: Keys, outer: Keys): boolean => outer.every((key, i) => key === inner[i])

/** In brackets, `{ "http": 80 }` is a valid port definition, but only because Marathon ignores its key. */
function ignoresEditedValue(definition: Fields, edited: readonly Keys[]): boolean {
  const ignored = unknownKeysOf(definition, isPodDocument(definition) ? 'pod' : 'app')
  return ignored.some(({ path }) => edited.some((keys) => isWithin(path, keys)))
}

/** One edit for each changed value. Empty if the definition is valid, or cannot be made so without a guess. */
export function correctDefinition(
  refused: Fields,
  cluster: ClusterView,
  writtenText?: WrittenText,
): readonly Correction[] {
  const errorsIn = (one: Fields) => errorsOf(one, cluster, writtenText)
  let definition = refused
  let edited: readonly Keys[] = []
  for (let n = 0, errors = errorsIn(refused); errors; n += 1, errors = errorsIn(definition)) {
    const next = n < MAX_CORRECTIONS && applyFirstCorrection(definition, errors)
    if (!next) return []
    definition = next.edited
    if (!edited.some((keys) => isWithin(next.keys, keys)))
      edited = [...edited.filter((keys) => !isWithin(keys, next.keys)), next.keys]
  }
  if (ignoresEditedValue(definition, edited)) return []
  return edited.map((keys) => ({ keys, before: valueAt(refused, keys), after: valueAt(definition, keys) }))
}

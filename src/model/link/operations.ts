/** Shortens a JSON Patch for use in a URL: `{ op: 'replace', path: '/seed', value: 7 }` becomes `[2, '/seed', 7]`. */
import { asList } from '#base/json.ts'
import { applyPatch, makePatch, parsePatch } from '../patch.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import { minimalDocument } from '../scenario/print.ts'

/** Kinds of operations by number. Part of the link format: do not reorder. */
const PACKED_OPS = ['add', 'remove', 'replace'] as const

type PackedOperation = readonly [op: number, path: string, value?: unknown]

/** The difference between the minimal form of a scenario and another document. */
export function compactPatch(from: ScenarioDocument, to: unknown): readonly PackedOperation[] {
  return makePatch(minimalDocument(from), to).map((operation) => {
    const op = PACKED_OPS.indexOf(operation.op as (typeof PACKED_OPS)[number])
    return operation.op === 'remove' ? [op, operation.path] : [op, operation.path, operation.value]
  })
}

function unpackOperation(packed: unknown): unknown {
  const [number, path, value] = asList(packed)
  return { op: typeof number === 'number' ? PACKED_OPS[number] : undefined, path, value }
}

/** The inverse of `compactPatch`. The result is not validated yet. */
export function applyCompactPatch(from: ScenarioDocument, packed: unknown) {
  const operations = parsePatch(Array.isArray(packed) ? packed.map(unpackOperation) : packed)
  return operations.ok ? applyPatch(minimalDocument(from), operations.value) : operations
}

/** Builds the operations of a JSON Patch on a scenario document. */
import { applyPatch, type PatchOperation } from '#model/patch.ts'
import { pointer, valueAt } from '#model/pointer.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'

export type Path = readonly (string | number)[]

/** Sets a value, and creates missing parents: without a key `master`, `/master/x = 1` becomes `add /master {x: 1}`. */
export function setValueOp(document: ScenarioDocument, path: Path, value: unknown): PatchOperation {
  const parentPath = path.slice(0, -1)
  const key = String(path.at(-1))
  const parent = valueAt(document, parentPath.map(String))
  if (typeof parent !== 'object' || parent === null) return setValueOp(document, parentPath, { [key]: value })
  return { op: Object.hasOwn(parent, key) ? 'replace' : 'add', path: pointer(...path), value }
}

export const removeValueOp = (path: Path): PatchOperation => ({ op: 'remove', path: pointer(...path) })

/** Operations that set one value at several paths. Only consecutive paths may share a missing parent. */
export function setValueOps(document: ScenarioDocument, paths: readonly Path[], value: unknown): PatchOperation[] {
  let changed = document
  const operations: PatchOperation[] = []
  for (const [index, path] of paths.entries()) {
    const operation = setValueOp(changed, path, value)
    const nextHasSameParent = paths[index + 1]?.slice(0, -1).join() === path.slice(0, -1).join()
    // The next operation must see a parent that this one creates, or it would overwrite that parent.
    // In all other cases we save the cost of applying the patch.
    const patched = nextHasSameParent ? applyPatch(changed, [operation]) : null
    if (patched?.ok) changed = patched.value as ScenarioDocument
    operations.push(operation)
  }
  return operations
}

/**
 * If a document has no actions, each operation that adds one creates the list, overwriting the one before. This turns
 * `add /actions [a], add /actions [b]` into `add /actions [a], add /actions/- b`.
 */
export function createActionListOnce(operations: readonly PatchOperation[]): readonly PatchOperation[] {
  const first = operations.findIndex(({ path }) => path === '/actions')
  return operations.map((operation, index) =>
    index > first && operation.op === 'add' && operation.path === '/actions'
      ? { op: 'add', path: '/actions/-', value: (operation.value as readonly unknown[])[0] }
      : operation,
  )
}

/** A smaller request for one resource. `part` names the pod's container or the BCS process, and is empty for an app. */
export interface LoweredRequest {
  readonly part: string
  readonly amount: number
  readonly operation: PatchOperation
}

/** JSON Patch (RFC 6902) on plain JSON values: add, remove, replace and test. Values are never changed in place. */
import { type Result, err, ok } from '#base/result.ts'
import { type Fields, isPlainObject, sameJson } from '#base/json.ts'
import { type CodedError, coded } from './errors/coded.ts'
import { withError } from './errors/text.ts'
import { parseListIndex, pointer, pointerParts, valueAt } from './pointer.ts'

export type PatchOperation =
  | { readonly op: 'add' | 'replace' | 'test'; readonly path: string; readonly value: unknown }
  | { readonly op: 'remove'; readonly path: string }

export interface PatchIssue {
  /** Index of the operation that failed. */
  readonly operation: number
  readonly message: string
  readonly cause?: CodedError
}

/** Applies all operations in order. If one cannot be applied, returns its issue and applies none. */
export function applyPatch(root: unknown, operations: readonly PatchOperation[]): Result<unknown, PatchIssue> {
  let value = root
  for (const [index, operation] of operations.entries()) {
    const next = applyOperation(value, operation)
    if (!next.ok) return err(withError({ operation: index }, next.error))
    value = next.value
  }
  return ok(value)
}

function applyOperation(root: unknown, operation: PatchOperation): Result<unknown, CodedError> {
  const { path } = operation
  const parts = pointerParts(path)
  if (parts === null) return err(coded('patchBadPointer', { path }))
  if (operation.op === 'test')
    return sameJson(valueAt(root, parts), operation.value) ? ok(root) : err(coded('patchTestFailed', { path }))
  if (!['add', 'remove', 'replace'].includes(operation.op)) return err(coded('patchUnknownOp'))
  if (parts.length > 0) return applyBelow(root, parts, operation)
  return operation.op === 'remove' ? err(coded('patchRemoveRoot')) : ok(operation.value)
}

/** Copy of a container in which the operation was applied at a path below it, or an error. */
function applyBelow(
  container: unknown,
  [part = '', ...rest]: readonly string[],
  operation: PatchOperation,
): Result<unknown, CodedError> {
  const isTarget = rest.length === 0
  if (isTarget && operation.op === 'add') return addMember(container, part, operation.value)
  const child = valueAt(container, [part])
  if (child === undefined) return err(coded('patchNothingAt', { part }))
  if (isTarget && operation.op === 'remove') return ok(removeMember(container, part))
  const newChild = isTarget && operation.op === 'replace' ? ok(operation.value) : applyBelow(child, rest, operation)
  if (!newChild.ok) return newChild
  if (Array.isArray(container)) return ok(container.with(Number(part), newChild.value))
  return ok({ ...(container as object), [part]: newChild.value })
}

function removeMember(container: unknown, part: string): unknown {
  if (Array.isArray(container)) return container.toSpliced(Number(part), 1)
  return Object.fromEntries(Object.entries(container as object).filter(([key]) => key !== part))
}

function addMember(container: unknown, part: string, value: unknown): Result<unknown, CodedError> {
  if (Array.isArray(container)) {
    const index = parseListIndex(container, part, /* allowsAppend */ true)
    return index === null ? err(coded('patchBadIndex', { part })) : ok(container.toSpliced(index, 0, value))
  }
  return isPlainObject(container) ? ok({ ...container, [part]: value }) : err(coded('patchNoContainer', { part }))
}

export function parsePatch(value: unknown): Result<readonly PatchOperation[], PatchIssue> {
  if (!Array.isArray(value)) return err(withError({ operation: 0 }, coded('patchNoList')))
  for (const [index, operation] of value.entries()) {
    const error = operationError(operation)
    if (error !== null) return err(withError({ operation: index }, error))
  }
  return ok(value as readonly PatchOperation[])
}

function operationError(operation: unknown): CodedError | null {
  if (!isPlainObject(operation) || typeof operation['path'] !== 'string') return coded('patchBadOperation')
  const op = operation['op']
  if (op === 'remove') return null
  if (op !== 'add' && op !== 'replace' && op !== 'test') return coded('patchUnknownOp')
  return Object.hasOwn(operation, 'value') ? null : coded('patchNoValue', { op })
}

/**
 * Creates operations that turn `from` into `to`. Lists are compared from both ends, so that an appended entry is one
 * `add`. Linear time; the patch is short, but not always the shortest.
 */
export function makePatch(from: unknown, to: unknown, path = ''): readonly PatchOperation[] {
  if (sameJson(from, to)) return []
  if (Array.isArray(from) && Array.isArray(to)) return [...listPatch(from, to, path)]
  if (isPlainObject(from) && isPlainObject(to)) return [...objectPatch(from, to, path)]
  return [{ op: 'replace', path, value: to }]
}

function* objectPatch(from: Fields, to: Fields, path: string): Generator<PatchOperation> {
  for (const key of Object.keys(from)) {
    const at = path + pointer(key)
    if (Object.hasOwn(to, key)) yield* makePatch(from[key], to[key], at)
    else yield { op: 'remove', path: at }
  }
  for (const key of Object.keys(to)) {
    if (!Object.hasOwn(from, key)) yield { op: 'add', path: path + pointer(key), value: to[key] }
  }
}

function* listPatch(from: readonly unknown[], to: readonly unknown[], path: string): Generator<PatchOperation> {
  const shorter = Math.min(from.length, to.length)
  let sameAtStart = 0
  while (sameAtStart < shorter && sameJson(from[sameAtStart], to[sameAtStart])) sameAtStart += 1
  let sameAtEnd = 0
  while (sameAtEnd < shorter - sameAtStart && sameJson(from.at(-1 - sameAtEnd), to.at(-1 - sameAtEnd))) sameAtEnd += 1
  // Between the equal ends, entries that both lists have are patched in place; the rest is removed or added.
  const overlapEnd = shorter - sameAtEnd
  for (let i = sameAtStart; i < overlapEnd; i += 1) yield* makePatch(from[i], to[i], path + pointer(i))
  for (let i = from.length - sameAtEnd - 1; i >= overlapEnd; i -= 1) yield { op: 'remove', path: path + pointer(i) }
  for (let i = overlapEnd; i < to.length - sameAtEnd; i += 1) {
    const place = sameAtEnd === 0 ? '-' : i // `-` appends
    yield { op: 'add', path: path + pointer(place), value: to[i] }
  }
}

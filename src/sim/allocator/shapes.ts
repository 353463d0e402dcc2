/**
 * A shape is a set of declined resources. Most offer filters decline the same resources, so they share one
 * reference-counted row of `state.shapes`. Resources are split into `plain` (unreserved, non-revocable scalars: `width`
 * numbers per row, one column per resource name) and `rest` (a list of all others, such as ports).
 */
import { enlargedCopy } from '#base/collections.ts'
import { type Resources, formatResources } from '#model/resources.ts'
import { containsRest, toAmounts } from './amounts.ts'
import type { AllocatorState } from './state.ts'
import type { Amounts } from './tables.ts'

function appendRow(state: AllocatorState): number {
  const { shapes } = state
  const needed = (shapes.rowCount + 1) * state.width
  if (shapes.plain.length < needed) shapes.plain = enlargedCopy(shapes.plain, Math.max(16 * state.width, 2 * needed))
  shapes.rowCount += 1
  return shapes.rowCount - 1
}

/** Returns the shared row ("shape") of these refused resources, and increments its reference count. */
export function retainShape(state: AllocatorState, resources: Resources): number {
  const { shapes } = state
  // Formatting is slow, so the last lookup is cached.
  if (shapes.lastResources !== resources) {
    const text = formatResources(resources)
    shapes.lastShape = shapes.index.get(text) ?? addShape(state, resources, text)
    shapes.lastResources = resources
  }
  shapes.uses[shapes.lastShape] = (shapes.uses[shapes.lastShape] ?? 0) + 1
  return shapes.lastShape
}

function addShape(state: AllocatorState, resources: Resources, text: string): number {
  const { shapes } = state
  const { plain, rest } = toAmounts(state, resources)
  const shape = shapes.unusedRows.pop() ?? appendRow(state)
  shapes.plain.set(plain, shape * state.width)
  shapes.rest[shape] = rest
  shapes.text[shape] = text
  shapes.index.set(text, shape)
  return shape
}

export function releaseShape(state: AllocatorState, shape: number): void {
  const { shapes } = state
  shapes.uses[shape] = (shapes.uses[shape] as number) - 1
  if (shapes.uses[shape] !== 0) return
  shapes.index.delete(shapes.text[shape] as string)
  shapes.rest[shape] = []
  shapes.unusedRows.push(shape)
  if (shapes.lastShape === shape) shapes.lastResources = null
}

/**
 * Whether a filter of this shape hides an offer: every scalar of the offer is at most as large, every set is a subset.
 * Source: RefusedOfferFilter.
 */
export function shapeContains(state: AllocatorState, shape: number, { plain, rest }: Amounts): boolean {
  const { shapes, width } = state
  for (let col = 0; col < width; col += 1)
    if ((shapes.plain[shape * width + col] as number) < (plain[col] as number)) return false
  return containsRest(shapes.rest[shape] as Resources, rest)
}

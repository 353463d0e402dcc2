/**
 * The trace stores each string once and refers to it by its string id. A run can have millions of names such as
 * `master/offer:O7`, too many to hash. Their ids are instead kept in one array per family (`master/offer:O`), at their
 * index (7). The arrays hold the id plus 1, so that their initial 0 means none.
 */
import { enlargedCopy } from '#base/collections.ts'
import type { Sim } from './sim.ts'

export function findNameId({ world }: Sim, family: string, index: number): number | null {
  const stored = world.numberedNameIds.get(family)?.[index] ?? 0
  return stored === 0 ? null : stored - 1
}

/** Adds `text` to the trace's strings and returns its id, which only `findNameId` finds again. */
export function addName({ world, recorder }: Sim, family: string, index: number, text: string): number {
  let ids = world.numberedNameIds.get(family)
  if (ids === undefined || ids.length <= index) {
    ids = enlargedCopy(ids ?? new Int32Array(0), Math.max(64, 2 * index))
    world.numberedNameIds.set(family, ids)
  }
  const stringId = recorder.strings.append(text)
  ids[index] = stringId + 1
  return stringId
}

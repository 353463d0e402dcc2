/** Decodes links, and finds their moment in a run. */
import { decodeLink } from '#model/link/decode.ts'
import { foundMoment, reaches, type FoundMoment } from '#model/link/moment.ts'
import type { LinkPosition, OpenedLink } from '#model/link/types.ts'
import type { Branch } from '../session/session.ts'
import { builtIn } from './builtIn.ts'
import { inflate } from './deflate.ts'

export { ownMomentIn } from './ownMoment.ts'

export function decoded(fragment: string): Promise<OpenedLink> {
  return decodeLink(fragment, inflate, builtIn)
}

/**
 * The record that a link refers to; null until the run has reached it. A new branch still contains its parent's
 * records: those after `aheadMs` do not belong to its own run.
 */
export function momentIn(
  { trace, halted, aheadMs }: Pick<Branch, 'trace' | 'halted' | 'aheadMs'>,
  position: LinkPosition,
): FoundMoment | null {
  const isOwn = Math.max(position.at, trace.at[position.ordinal] ?? 0) <= aheadMs
  return halted !== null || (isOwn && reaches(trace, position)) ? foundMoment(trace, position) : null
}

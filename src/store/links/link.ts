/** The lazily loaded code for reading shared URLs: decodes one, and finds the trace record that it points at. */
import { decodeLink } from '#model/link/decode.ts'
import { locatePosition, traceReaches, type FoundMoment } from '#model/link/moment.ts'
import type { LinkPosition, DecodedLink } from '#model/link/types.ts'
import type { Branch } from '../session/session.ts'
import { builtIn } from './builtIn.ts'
import { inflate } from './deflate.ts'

export { parseWorkspaceQuery } from './workspaceQuery.ts'

export function decodeFragment(fragment: string): Promise<DecodedLink> {
  return decodeLink(fragment, inflate, builtIn)
}

/**
 * The record that a link refers to; null until the run has reached it. A new branch (variant of a run) starts with its
 * parent's records: those after `simulatedUntilMs` do not belong to its own run.
 */
export function locateInBranch(
  { trace, halted, simulatedUntilMs }: Pick<Branch, 'trace' | 'halted' | 'simulatedUntilMs'>,
  position: LinkPosition,
): FoundMoment | null {
  const isSimulated = Math.max(position.at, trace.at[position.ordinal] ?? 0) <= simulatedUntilMs
  return halted !== null || (isSimulated && traceReaches(trace, position)) ? locatePosition(trace, position) : null
}

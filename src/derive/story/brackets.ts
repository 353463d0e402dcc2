/** Groups consecutive messages of a launch into phases, which the landing page's last diagram marks with brackets. */
import type { StoryMessage } from './messages.ts'

export type BracketKind = 'offer' | 'no' | 'yes' | 'launch' | 'report'

export interface Bracket {
  readonly kind: BracketKind
  /** Index of the first and of the last message. */
  readonly first: number
  readonly last: number
}

const KINDS: Readonly<Record<StoryMessage['meaning'], BracketKind | null>> = {
  // The client's requests to the scheduler get no bracket.
  finds: null,
  asks: null,
  offers: 'offer',
  declines: 'no',
  accepts: 'yes',
  launches: 'launch',
  reports: 'report',
}

export function bracketsOf(messages: readonly StoryMessage[]): readonly Bracket[] {
  const found: Bracket[] = []
  messages.forEach(({ meaning }, i) => {
    const kind = KINDS[meaning]
    const previous = found.at(-1)
    if (previous?.kind === kind && previous.last === i - 1) found[found.length - 1] = { ...previous, last: i }
    else if (kind !== null) found.push({ kind, first: i, last: i })
  })
  return found
}

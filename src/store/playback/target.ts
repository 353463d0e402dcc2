/** Where a branch's playback ends. It outlasts pauses and jumps, until Play passes it or an edit replaces its record. */
import type { Change } from '#narration/pauses/outcome.ts'
import type { Place } from '../links/arrival.ts'
import { showsFlow } from '../session/flow.ts'
import { currentBranch, type Session } from '../session/session.ts'

export interface Target {
  /** Null until the record is found. */
  readonly ordinal: number | null
  /** False while further records may still move it. */
  readonly isFinal: boolean
  /** The cursor and the branch's `seen` when playback last set off for it. */
  readonly from: { readonly ordinal: number; readonly seen: number }
  /** The change whose outcome it is (`targetSearch.ts`). */
  readonly change?: Change
  /** Whether a run that ends before that outcome is made longer. */
  readonly extendsRun?: boolean
  readonly recap?: Recap
}

/** A replay of what has led to a moment (`recap.ts`). */
export interface Recap {
  /** The results on the way, the last being the target, and the real ms for the way to each. */
  readonly legs: readonly { readonly ordinal: number; readonly budgetMs: number }[]
  readonly end: Place
}

export const targetOf = (session: Session): Target | null => session.branches[session.current]?.target ?? null

export const startingFromCursor = (session: Session, target: Omit<Target, 'from'>): Target => ({
  ...target,
  from: { ordinal: session.cursor.ordinal, seen: currentBranch(session).seen },
})

/** Null once the cursor has reached it. */
export function targetAhead(session: Session): Target | null {
  const target = targetOf(session)
  return target && (target.ordinal ?? Infinity) > session.cursor.ordinal ? target : null
}

/** Flow plays on past a result. It only ends a recap. */
const passesTarget = (session: Session): boolean => showsFlow(session) && !targetOf(session)?.recap

/** Null while paused, and during a step of several rows. */
export const playedTarget = (session: Session): Target | null =>
  session.playing && session.playUntil === null && !passesTarget(session) ? targetOf(session) : null

export const currentLeg = (target: Target | null) =>
  target?.recap?.legs.find(({ ordinal }) => ordinal > target.from.ordinal)

/** The record that playback, or a single step, must not pass. */
export function endOfPlayback(session: Session): number | null {
  if (!session.playing) return passesTarget(session) ? null : (targetAhead(session)?.ordinal ?? null)
  const target = playedTarget(session)
  return session.playUntil ?? (currentLeg(target) ?? target)?.ordinal ?? null
}

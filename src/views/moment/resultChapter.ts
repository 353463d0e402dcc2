import type { DiagramRow } from '../diagram/types.ts'
import type { Chapter, Overview } from '#narration/chapters/chapter.ts'
import type { Result } from '#narration/result/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { ownerKey } from '#facts/trace/owners.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import { isPauseAfterChange } from './result.ts'

/** Whether a chapter can be open beside a result: it is not about another app than the headline. */
export function matchesResult({ id, owner }: Chapter, result: Result): boolean {
  if (id === result.chapter.id || !owner) return true
  if (!result.owner) return false
  return owner.app === null ? owner.framework === result.owner.framework : ownerKey(owner) === ownerKey(result.owner)
}

/**
 * Below the Overview, a chapter has all messages of its period, so the one at the cursor stays open if it matches. It
 * also does if the user has chosen what to follow.
 */
export function chapterAtResult(result: Result, atCursor: Chapter, { figure, follow }: ViewOptions): Chapter {
  const isFollowed = follow?.kind === 'instance' ? follow.chapter === undefined : Boolean(follow)
  return figure !== 'overview' && (isFollowed || matchesResult(atCursor, result)) ? atCursor : result.chapter
}

/** Below the Overview, a chapter's rows end where another app's chapter begins, unless its own app is followed. */
export function viewFollowing({ owner }: Pick<Chapter, 'owner'>, view: ViewOptions): ViewOptions {
  return view.figure === 'overview' || !owner ? view : { ...view, follow: { kind: 'app', owner } }
}

/** Whether Next stops at this row on its way to the action's result. The row's own chapter then stays open. */
export function isIntermediateStop(overview: Overview, now: TraceMoment, row: DiagramRow | null): boolean {
  const { trace, ordinal } = now
  return row?.completeOrdinal === ordinal && trace.typeOf(ordinal) !== 'halted' && !isPauseAfterChange(overview, now)
}

/** The moment that a session shows. All views ask for the same one, so the last answer is kept. */
import { type Focus, type Moment, momentAt, type MomentWords } from '#views/moment/moment.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { diagramStopsOf } from '#views/diagram/diagram.ts'
import { type Cursor, isAwaitingLink, type Session, runAt, selectsMoment, currentBranch } from '../session/session.ts'
import { isLive } from '../live/live.ts'

const LAST = new WeakMap<TraceStore, { readonly inputs: readonly unknown[]; readonly moment: Moment }>()

/**
 * Whether the page is moving from row to row. A live session is always playing, but its page is at rest while it waits
 * for the next row, or shows a selection.
 */
export function isPlayingRows(session: Session): boolean {
  const { playing, selection, view, cursor } = session
  if (!playing || !isLive(session)) return playing
  const { trace, scenario } = currentBranch(session)
  return !selectsMoment(selection) && diagramStopsOf(trace, scenario, view).nextStop(cursor.ordinal) !== null
}

/** `focus` adds what is not in the session. While a link's record is awaited, the moment is the run's start. */
export function momentOf(session: Session, words: MomentWords, cursor: Cursor = session.cursor, focus: Focus = {}) {
  const { view, selection } = session
  const isMoving = isPlayingRows(session) || focus.isMoving === true
  const now = runAt(session, isAwaitingLink(session) ? { ordinal: -1, at: 0 } : cursor)
  const { trace, scenario, ordinal, at } = now
  const record = selection?.kind === 'record' ? selection : null
  const selectedChapter = selection?.kind === 'chapter' ? selection : null
  const key = JSON.stringify([
    trace.count,
    trace.truncationCount,
    ordinal,
    at,
    record ?? selectedChapter,
    isMoving,
    focus,
  ])
  const inputs = [key, scenario, view, words.lang, words.hidesCauses]
  const last = LAST.get(trace)
  if (last?.inputs.every((input, index) => input === inputs[index])) return last.moment
  const moment = momentAt(now, view, words, { selection: record, selectedChapter, ...focus, isMoving })
  LAST.set(trace, { inputs, moment })
  return moment
}

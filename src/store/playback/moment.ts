/** The moment that a session shows. All views ask for the same one, so the last answer is kept. */
import { type Focus, type Moment, momentAt, type MomentWords } from '#derive/moment/moment.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { type Cursor, isAwaitingLink, type Session, shownMoment } from '../session/session.ts'

const LAST = new WeakMap<TraceStore, { readonly inputs: readonly unknown[]; readonly moment: Moment }>()

/** `focus` adds what is not in the session. While a link's record is awaited, the moment is the run's start. */
export function momentOf(session: Session, words: MomentWords, cursor: Cursor = session.cursor, focus: Focus = {}) {
  const { view, selection, playing } = session
  const isMoving = playing || focus.isMoving === true
  const now = shownMoment(session, isAwaitingLink(session) ? { ordinal: -1, at: 0 } : cursor)
  const { trace, scenario, ordinal, at } = now
  const record = selection?.kind === 'record' ? selection : null
  const key = JSON.stringify([trace.count, trace.truncationCount, ordinal, at, record, isMoving, focus])
  const inputs = [key, scenario, view, words.lang, words.hidesCauses]
  const last = LAST.get(trace)
  if (last?.inputs.every((input, index) => input === inputs[index])) return last.moment
  const moment = momentAt(now, view, words, { selection: record, ...focus, isMoving })
  LAST.set(trace, { inputs, moment })
  return moment
}

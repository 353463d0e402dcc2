/**
 * Converts between the cursor and the position in a link: a trace record, given by its index (`ordinal`), time and checksum. The
 * worker must first simulate the run up to that record.
 */
import { type LinkPosition, UNTIMED } from '#model/link/types.ts'
import { locatePosition, traceReaches } from '#model/link/moment.ts'
import { type Branch, currentBranch, cursorAtRecord, isAwaitingLink, type Session } from '../session/session.ts'
import { isRecordSimulated, meetsNeed } from '../session/simulated.ts'
import { waitForRecords } from '../session/waitForRecords.ts'
import { initialCursorOf } from './builtIn.ts'
import type { Opener } from './opening.ts'

/** The cursor without a name and checksum. Null where the scenario opens anyway, or while its record is not known. */
export function cursorPosition(session: Session): LinkPosition | null {
  const { cursor, base } = session
  const { ordinal } = cursor
  const branch = currentBranch(session)
  if (ordinal < 0)
    return cursor.at === 0 && initialCursorOf(base).at > 0 ? { ordinal, at: UNTIMED, name: '', checksum: null } : null
  if (isAwaitingLink(session) || !isRecordSimulated(branch, ordinal)) return null
  const at = branch.trace.at[ordinal] as number
  const afterMs = Math.floor(cursor.at) - at
  return { ordinal, at, name: '', checksum: null, ...(afterMs > 0 && { afterMs }) }
}

/** Shows a notice if the record has moved or no longer exists. Gives up if the user moves on, or stops the wait. */
export async function seekToLinkPosition({ writer, intents }: Opener, position: LinkPosition): Promise<void> {
  const { ordinal, at, afterMs = 0 } = position
  const signal = writer.lifetimes.beginJump()
  const need = { ordinal, atMs: at + afterMs, until: ({ trace }: Branch) => traceReaches(trace, position) }
  const endWait = (): void => writer.set({ awaitedLinkOrdinal: null })
  if (!meetsNeed(currentBranch(writer.session), need)) {
    writer.set({ awaitedLinkOrdinal: ordinal })
    signal.addEventListener('abort', endWait) // At once, because the next jump may be another link's.
    const isReached = await waitForRecords(writer, need, { signal, endsOnEdit: true, endsOnSeek: true })
    signal.removeEventListener('abort', endWait)
    if (signal.aborted) return
    endWait()
    if (!isReached) return
  }
  const { trace } = currentBranch(writer.session)
  const found = locatePosition(trace, position)
  const cursor = cursorAtRecord(trace, found.ordinal)
  const clockMs = cursor.at + afterMs
  // After an edit, the sender's cursor can stand just before the records of its millisecond.
  const lastPlayed = trace.at[found.ordinal + 1] === clockMs ? found.ordinal : trace.ordinalAt(clockMs)
  intents.seek(afterMs > 0 && found.how === 'same' ? { ordinal: lastPlayed, at: clockMs } : cursor)
  if (found.how === 'same') return
  const linkedMs = position.at === UNTIMED ? cursor.at : position.at
  const params = { event: position.ordinal + 1, seconds: linkedMs / 1000 }
  writer.notify({ key: found.how === 'moved' ? 'notice.moved' : 'notice.lost', params, tone: 'warning' })
}

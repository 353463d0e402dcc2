/**
 * Moves the cursor to the position in a link: a trace record, given by its index (`ordinal`), time and checksum. The
 * worker must first simulate the run up to that record.
 */
import { type LinkPosition, UNTIMED } from '#model/link/types.ts'
import { loadCodec } from './codec.ts'
import { currentBranch, cursorAtRecord, isAwaitingLink } from '../session/session.ts'
import { type Opener, waitForSession } from './opening.ts'

/** Shows a notice if the record has moved or no longer exists. Gives up if the user leaves the run or stops the wait. */
export async function seekToLinkPosition({ writer, intents }: Opener, position: LinkPosition): Promise<void> {
  const { locateInBranch } = await loadCodec()
  const branchId = writer.session.current
  const hasLeftBranch = (): boolean => writer.session.current !== branchId || !writer.session.branches[branchId]
  const findRecord = () => (hasLeftBranch() ? null : locateInBranch(currentBranch(writer.session), position))
  const isCancelled = (): boolean => hasLeftBranch() || !isAwaitingLink(writer.session)
  if (findRecord() === null) {
    // While `awaitedLinkOrdinal` is set, the worker simulates up to that record and `isAwaitingLink` is true.
    writer.set({ awaitedLinkOrdinal: position.ordinal })
    await waitForSession(writer, () => isCancelled() || findRecord() !== null)
    const wasCancelled = isCancelled()
    writer.set({ awaitedLinkOrdinal: null })
    if (wasCancelled) return
  }
  const found = findRecord()
  if (!found) return
  const cursor = cursorAtRecord(currentBranch(writer.session).trace, found.ordinal)
  intents.seek(cursor)
  if (found.how === 'same') return
  const linkedMs = position.at === UNTIMED ? cursor.at : position.at
  const params = { event: position.ordinal + 1, seconds: linkedMs / 1000 }
  writer.notify({ key: found.how === 'moved' ? 'notice.moved' : 'notice.lost', params, tone: 'warning' })
}

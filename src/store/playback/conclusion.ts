import { RUN_START, searchPattern } from '#views/subjects/momentSearch.ts'
import type { RecordPattern } from '#model/lesson/document.ts'
import type { App } from '../app.ts'
import { currentBranch } from '../session/session.ts'
import { momentOf } from './moment.ts'

/** Goes back to the row that a scenario's conclusion speaks of. It is selected, so that every depth shows it. */
export function returnToRow({ store, intents, playback }: App, row: RecordPattern): void {
  const session = store.getState()
  const found = searchPattern(currentBranch(session).trace, row, RUN_START)()
  if (!found) return
  const { ordinal } = found
  const moment = momentOf(session, session.words, session.cursor, { selection: { ordinal } })
  playback.jumpToRecord(moment.isSelected && moment.row ? Math.max(ordinal, moment.row.completeOrdinal) : ordinal)
  intents.select({ kind: 'record', ordinal })
}

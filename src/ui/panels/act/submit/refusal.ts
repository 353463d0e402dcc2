/** Shows how Marathon refuses an app: moves the cursor to the arrival of its response. */
import { findRecord } from '#derive/search/findRecord.ts'
import type { App } from '#store/app.ts'
import { until } from '#store/links/opening.ts'
import { currentBranch } from '#store/session/session.ts'

/** Virtual ms within which Marathon responds. */
const ANSWERS_WITHIN_MS = 5000

/**
 * Moves the cursor to the response with a status after `atMs`, once the run has reached it; returns false if there is
 * none.
 */
export async function showRefusal({ opener, intents }: App, status: number, atMs: number): Promise<boolean> {
  const { writer } = opener
  const id = writer.session.current
  const isOver = (): boolean => {
    const branch = writer.session.branches[id]
    return !branch || branch.halted !== null || branch.aheadMs >= atMs + ANSWERS_WITHIN_MS
  }
  await until(writer, isOver)
  if (writer.session.current !== id) return false
  const { trace } = currentBranch(writer.session)
  const ordinal = findRecord(trace, { where: { type: 'delivered', name: String(status) }, afterMs: atMs })
  if (ordinal < 0) return false
  intents.setPlaying(false)
  intents.seek({ ordinal, at: trace.at[ordinal] as number }, true)
  intents.select({ kind: 'record', ordinal })
  return true
}

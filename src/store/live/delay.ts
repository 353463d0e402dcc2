/** How far the page's playback is behind a live cluster. */
import { RECORD } from '#model/trace/records.ts'
import { currentBranch, type Session } from '../session/session.ts'

/**
 * Virtual ms from the cursor to the cluster's newest action or change of a task. Heartbeats and allocation rounds do
 * not count, so a quiet cluster is up to date however long it has been running.
 */
export function playbackLagMs(session: Session, now: number): number {
  const { trace, scenario } = currentBranch(session)
  const { ordinal, at } = session.cursor
  const unseen = trace.type.subarray(ordinal + 1, trace.count).lastIndexOf(RECORD.task)
  const taskAt = unseen < 0 ? 0 : (trace.at[ordinal + 1 + unseen] as number)
  const actionAt = scenario.actions.findLast(({ atMs }) => atMs <= now)?.atMs ?? 0
  return Math.max(0, Math.max(taskAt, actionAt) - at)
}

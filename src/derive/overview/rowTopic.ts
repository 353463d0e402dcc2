/** What a row tells, without its names and figures. Playback passes quickly over a topic that it has shown before. */
import type { PlaybackStop } from './chapter.ts'
import type { RowPlan } from './rows/plan.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterLog } from './scan/types.ts'

/** The topic of an offer for which frameworks have competed. */
export const DECISION = 'decision'

export const isDecision = ({ topic }: PlaybackStop): boolean => topic?.startsWith(DECISION) ?? false

/** For example `app status TASK_RUNNING`, or `action powerOff`. */
export function rowTopic(scan: Scan, { action, workload }: ChapterLog, { kind, events }: RowPlan): string {
  const [{ round, update, messages }] = events
  if (messages.some((sent) => scan.deliveryAt(sent) === 'lost')) return `lost ${kind}`
  if (kind === 'action') return `action ${action?.do}`
  if (kind === 'offer' && round?.allocation.isContested && round.accepts.length > 0) return DECISION
  // A decline of what a launch has left over says less than a decline of every offer.
  const variant = update?.state ?? (kind === 'decline' && round?.accepts.length === 0 ? 'all' : '')
  return `${workload?.kind ?? 'cluster'} ${kind} ${variant}`
}

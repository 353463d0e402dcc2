/** What a row tells, without its names and figures. Playback passes quickly over a topic that it has shown before. */
import type { PlaybackStop } from './chapter.ts'
import type { RowPlan } from './rows/plan.ts'
import { EVENT_TRAITS, type EventKind } from './scan/eventKinds.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterLog } from './scan/types.ts'

type HasTopic = Pick<PlaybackStop, 'topic'>

/** The topic of an offer for which frameworks have competed. */
export const DECISION = 'decision'

export const isDecision = ({ topic }: HasTopic): boolean => topic?.startsWith(DECISION) ?? false
export const isAction = ({ topic }: HasTopic): boolean => topic?.startsWith('action') ?? false

/** The inverse of `rowTopic`. `subject` is a kind of workload, `cluster` or `lost`. Actions and decisions have no `kind`. */
export function topicParts(stop: HasTopic) {
  const [subject = '', kind = '', variant = ''] = stop.topic?.split(' ') ?? []
  return { subject, variant, kind: !isAction(stop) && kind in EVENT_TRAITS ? (kind as EventKind) : null }
}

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

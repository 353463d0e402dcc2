/** What a row tells, without its names and figures. Playback passes quickly over a topic that it has shown before. */
import { LAUNCH_STEP } from '#facts/trace/launchStep.ts'
import type { OverviewArrow, OverviewRow, PlaybackStop } from './chapter.ts'
import type { RowPlan } from './rows/plan.ts'
import { beginsWave } from './rows/waves.ts'
import { EVENT_TRAITS, type EventKind } from './scan/eventKinds.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterLog } from './scan/types.ts'

type HasTopic = Pick<PlaybackStop, 'topic'>

/** The topic of an offer for which frameworks have competed. */
export const DECISION = 'decision'

/** So many decisions in a row are played and narrated one by one. */
export const MAX_SINGLE_TURNS = 6

/** The kill that begins a round of an upgrade. It is `folded` if its row also stands for later rounds. */
export const isWave = ({ topic }: HasTopic): boolean => topic?.includes(' kill wave') ?? false
export const isFoldedWave = ({ topic }: HasTopic): boolean => topic?.endsWith(' wave folded') ?? false
export const isDecision = ({ topic }: HasTopic): boolean => topic?.startsWith(DECISION) ?? false
export const isAction = ({ topic }: HasTopic): boolean => topic?.startsWith('action') ?? false

/** The inverse of `rowTopic`. `subject` is a kind of workload, `cluster` or `lost`. Actions and decisions have no `kind`. */
export function topicParts(stop: HasTopic) {
  const [subject = '', kind = '', variant = ''] = stop.topic?.split(' ') ?? []
  return { subject, variant, kind: !isAction(stop) && kind in EVENT_TRAITS ? (kind as EventKind) : null }
}

/** For example `app status TASK_RUNNING`, or `action powerOff`. */
export function rowTopic(scan: Scan, chapter: ChapterLog, { kind, events, folded }: RowPlan): string {
  const { action, workload } = chapter
  const [{ round, update, messages }] = events
  if (messages.some((sent) => scan.deliveryAt(sent) === 'lost')) return `lost ${kind}`
  if (kind === 'action') return `action ${action?.do}`
  if (kind === 'offer' && round?.allocation.isContested && round.accepts.length > 0) return DECISION
  if (beginsWave(scan, chapter, events[0])) return `${workload?.kind} kill wave${folded.length > 0 ? ' folded' : ''}`
  // A decline of what a launch has left over says less than a decline of every offer.
  const variant = update?.state ?? (kind === 'decline' && round?.accepts.length === 0 ? 'all' : '')
  return `${workload?.kind ?? 'cluster'} ${kind} ${variant}`
}

/** A new instance's TASK_RUNNING that an outage has held up on the agent. It goes on with step 10. */
export const isHeldStatus = ({
  events,
  hops,
  taskState,
}: Pick<Partial<OverviewRow>, 'events' | 'taskState'> & {
  readonly hops: readonly Pick<OverviewArrow, 'step'>[]
}): boolean => events?.kind === 'status' && taskState === 'TASK_RUNNING' && hops[0]?.step === LAUNCH_STEP.updateToMaster

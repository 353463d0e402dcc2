/**
 * Writes the texts for the notes on waits in the Overview's sequence diagram. Only chapters about an app or job
 * have such notes. A note stands on a lifeline (`lane`). An ordinal is the index of a trace record.
 *
 * Text keys begin with their place: `row.` is the label, `head.` the caption's headline and `tell.` a sentence under
 * it. `rowTexts` looks them up by a common name, such as `round` for the wait for the next allocation.
 */
import { isObstacle } from '#facts/waits/causeClasses.ts'
import { delaysOnlyStatus } from '#facts/waits/heldStatus.ts'
import { whyText } from '../../text/whyText.ts'
import { eventsUntil, ordinalsUntil } from '#facts/history/steps.ts'
import { shortCauseText } from '../../text/shortCauseText.ts'
import type { WorkloadLog } from '../scan/types.ts'
import { diagnoseAt } from '../waits.ts'
import { type RowContext, type RowTexts, rowTexts } from './rowTexts.ts'

/** An offer counts as that of the next allocation if it comes within this many allocation intervals. */
const INTERVAL_SLACK = 1.1

/** A wait that is still going on, with its diagnosed cause. */
export function ongoingWaitRow({ phrases, scan, firstEvent, chapter }: RowContext): RowTexts {
  const workload = chapter.workload as WorkloadLog
  const diagnosis = diagnoseAt(scan, workload, firstEvent.ordinal)
  const { why: cause, facts } = diagnosis
  // The label does not repeat a cause that the chapter's summary names. The summary names an obstacle (a cause that
  // does not end by itself), unless it reports failures.
  const isNamedInSummary =
    cause !== null && isObstacle(cause) && eventsUntil(chapter.failures, firstEvent.ordinal).length === 0
  const causeText = shortCauseText(phrases, diagnosis, workload)
  const isStatusHeld = delaysOnlyStatus(scan.traceMomentAt(firstEvent.ordinal), workload.history, cause)
  const headline = phrases.t(isStatusHeld ? 'interrupted.held' : 'head.waiting', { name: phrases.nameOf(workload) })
  const lastEvent = eventsUntil(chapter.events, firstEvent.ordinal).at(-1)
  if (workload.kind === 'process' && lastEvent?.update?.state === 'TASK_STARTING' && !isNamedInSummary)
    return {
      label: phrases.t('row.startGrace'),
      caption: phrases.caption(headline, phrases.t('tell.startGrace')),
      drawnLabel: phrases.t('short.startGrace'),
      lane: 'daemons',
    }
  return {
    label: isNamedInSummary ? phrases.t('row.stalled') : phrases.t('row.wait', { why: causeText }),
    caption: phrases.caption(headline, cause && whyText(phrases.words, cause, facts, workload.framework)),
  }
}

/** A wait that an offer has ended. It was for the next allocation, for Marathon's next REVIVE, or has another cause. */
export function endedWaitRow({ phrases, scan, firstEvent, chapter }: RowContext): RowTexts {
  const workload = chapter.workload as WorkloadLog
  const { ordinal: offerOrdinal, sinceOrdinal: waitStartOrdinal = offerOrdinal } = firstEvent
  const offerMs = scan.timeOf(offerOrdinal)
  const waitedMs = offerMs - scan.timeOf(waitStartOrdinal)
  const [name, time] = [phrases.nameOf(workload), phrases.duration(waitedMs)]
  const { allocationIntervalMs } = scan.scenario.master
  const isWithinOneInterval = (ms: number): boolean => ms <= allocationIntervalMs * INTERVAL_SLACK

  const reviveOrdinal = ordinalsUntil(scan.reviveOrdinals.get(workload.framework) ?? [], offerOrdinal).at(-1)
  const endsWithRevive = reviveOrdinal === offerOrdinal
  if (isWithinOneInterval(waitedMs) && !endsWithRevive) {
    const rule = phrases.t('tell.round', { time: phrases.duration(allocationIntervalMs) })
    return { ...rowTexts(phrases, 'round', { name, time }, [rule]), lane: 'master' }
  }

  const framework = scan.frameworks.get(workload.framework)
  const offerFollowsRevive = reviveOrdinal !== undefined && isWithinOneInterval(offerMs - scan.timeOf(reviveOrdinal))
  if (framework?.kind === 'marathon' && offerFollowsRevive) {
    const rule = phrases.t('tell.reviveInterval', { time: phrases.duration(framework.flags.minReviveOffersIntervalMs) })
    return rowTexts(phrases, 'reviveWait', { name, time, scheduler: phrases.framework(framework.id) }, [rule])
  }

  // The cause is gone at the end of the wait, so we diagnose its midpoint.
  const midpointOrdinal = Math.min(offerOrdinal, scan.firstOrdinalAtTime(offerMs - waitedMs / 2))
  const why = shortCauseText(phrases, diagnoseAt(scan, workload, midpointOrdinal), workload)
  return rowTexts(phrases, 'waited', { name, time, why })
}

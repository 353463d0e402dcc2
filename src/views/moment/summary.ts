import { losesMessage } from '#model/actions/traits.ts'
import { isFault } from '#narration/chapters/facts.ts'
import type { Moment } from './moment.ts'

/** Playback pauses at a message that the user has chosen to lose, whose chapter may have nothing to sum up yet. */
function isBareLoss({ isResult, result, row, caption }: Moment): boolean {
  if (!isResult || row?.hops[0]?.fate !== 'lost' || caption?.sentences.length !== 0 || caption.rule) return false
  const faults = result?.period.change.actions.filter(isFault)
  return !faults || (faults.length > 0 && faults.every(({ action }) => losesMessage(action)))
}

/** Whether the caption has the result or the chapter's summary, and not the marked row's explanation. */
export const showsSummary = (moment: Moment): boolean => moment.isSummary && !isBareLoss(moment)

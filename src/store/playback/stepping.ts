/**
 * Next and Back around a result. A result often has the same record as the last row before it, so a selection tells
 * them apart: that row is explained while it is selected, unless the selection has `showsResult`.
 */
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { type Moment, momentAt } from '#views/moment/moment.ts'
import { pausesAfterChanges } from '#views/moment/result.ts'
import type { RowReference } from '#views/moment/selectedRow.ts'
import { IN_FLIGHT_MS } from '#facts/history/steps.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { isRecordSimulated } from '../session/simulated.ts'
import { currentBranch, cursorAtRecord, playbackMoment, runAt, type Session } from '../session/session.ts'
import { stopsIn } from '../session/shownDiagram.ts'
import { momentOf } from './moment.ts'
import { referenceOfStop, separatesResults } from './selectedRow.ts'

/** If a result is shown: the row that stops at the same record, if any. */
export function rowBeforeResult(session: Session): RowReference | null {
  if (!separatesResults(session)) return null
  const { now, isSummary } = momentOf(session, session.words)
  const stop = isSummary ? stopsIn(session).previousStop(now.ordinal + 1) : null
  return stop?.ordinal === now.ordinal ? referenceOfStop(session, stop) : null
}

/** Whether a moment only says again what its action's result has said. Next and Back pass over it. */
export function repeatsResult(session: Session, { now, result }: Moment): boolean {
  if (!result) return false
  const { view, words } = session
  const [pause = Infinity] = pausesAfterChanges(pageOverviewOf(now.trace, now.scenario, words), now)
  if (pause >= now.ordinal) return false
  const first = momentAt(runAt(session, cursorAtRecord(now.trace, pause)), view, words).result
  return first?.headline === result.headline && first.period.change.atMs === result.period.change.atMs
}

/** The time by which the offer that the shown result announces has been answered. */
export function nextOfferAnsweredMs(session: Session): number | undefined {
  const { result, isSummary } = momentOf(session, session.words)
  return isSummary && result?.nextOffer ? result.nextOffer.atMs + IN_FLIGHT_MS : undefined
}

/** The record at which the offer that a result announces has been declined. A repeated offer has no row of its own. */
function endOfNextOffer(session: Session): readonly number[] {
  const { now, result, isSummary } = momentOf(session, session.words)
  if (!isSummary || !result?.nextOffer) return []
  const scan = scanOf(now.trace, now.scenario)
  const events = scan.chaptersById.get(result.chapter.id)?.events ?? []
  const round = events.find(({ kind, ordinal }) => kind === 'offer' && ordinal > now.ordinal)?.round
  if (!round || round.declines.length < round.offerCount) return []
  const arrival = scan.arrivalOrLoss(round.declines.at(-1) as number)
  return isRecordSimulated(currentBranch(session), arrival) ? [now.trace.ordinalAt(scan.timeOf(arrival))] : []
}

/** The record of a result that lies between the cursor and the adjacent row, such as that of a long wait. */
export function resultBetweenRows(session: Session, direction: 1 | -1): number | undefined {
  if (!separatesResults(session) || session.view.figure !== 'overview') return undefined
  const now = playbackMoment(session)
  const { nextStop, previousStop } = stopsIn(session)
  const row = (direction === 1 ? nextStop : previousStop)(now.ordinal)?.ordinal ?? direction * Infinity
  const pauses = pausesAfterChanges(pageOverviewOf(now.trace, now.scenario, session.words), now)
  return [...pauses, ...(direction === 1 ? endOfNextOffer(session) : [])]
    .filter((pause) => pause > Math.min(now.ordinal, row) && pause < Math.max(now.ordinal, row))
    .sort((a, b) => direction * (a - b))[0]
}

/**
 * The offers that the hosts' boxes show. They follow the rows, because rows share stops and hops take time, so that the
 * master's own list would often be ahead of the picture:
 *
 *     sends 2 offers      both hosts are hatched
 *     declines agent-1    agent-1 is free again; agent-2 stays hatched, although its ACCEPT has arrived too
 *     accepts agent-2     the CPUs of the new task are reserved for it, and the rest is free
 *     launch /web         its block takes their place
 */
import { agentViews } from '#narration/cluster/agents.ts'
import { historyOf } from '#facts/history/history.ts'
import { IN_FLIGHT_MS, stepsUntil } from '#facts/history/steps.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { findOffer, openOffersAt, type TracedOffer } from '#facts/trace/offers.ts'
import { firstRecordOf, type FlowSheet } from './sheet.ts'
import type { FlowRow, Verdict } from './types.ts'

/** The rows that have just been shown, and those whose messages have set off. */
function rowsAround(sheet: FlowSheet, { ordinal, at }: TraceMoment) {
  const first = 1 + sheet.lastIndex(({ stop }) => sheet.run.timeOf(stop) < at - IN_FLIGHT_MS)
  const next = 1 + sheet.indexAt(ordinal)
  const end = 1 + sheet.lastIndex((row) => firstRecordOf(row) <= ordinal)
  return { recent: sheet.rows.slice(first, next), pending: sheet.rows.slice(next, end) }
}

/** Leaves out the answers that are lost or delayed, whose offers stay open. */
function arrivedVerdicts({ run }: FlowSheet, { verdicts, stop }: FlowRow): readonly Verdict[] {
  const lastOfInstant = run.trace.ordinalAt(run.timeOf(stop))
  return verdicts.filter(({ id }) => findOffer(run.trace, id)?.outcomeAt(lastOfInstant))
}

function openInMaster(now: TraceMoment): readonly TracedOffer[] {
  // Listing them takes time, and mostly there are none.
  if (agentViews(now).every(({ offeredTo }) => offeredTo.length === 0)) return []
  const steps = stepsUntil(historyOf(now).component('master')?.steps ?? [], now.ordinal)
  // A crash ends all offers without a record.
  const crash = steps.findLast(({ states }) => states.includes('down'))?.ordinal ?? -1
  return openOffersAt(now.trace, now.ordinal).filter(({ createdOrdinal }) => createdOrdinal > crash)
}

/** `acceptedTasks`: the ids of the tasks that the newest rows have accepted. */
export function shownOffersAt(sheet: FlowSheet, now: TraceMoment) {
  const { recent, pending } = rowsAround(sheet, now)
  const answers = recent.flatMap((row) => arrivedVerdicts(sheet, row))
  const answeredLater = pending
    .filter(({ kind }) => kind === 'accept' || kind === 'decline')
    .flatMap(({ verdicts }) => verdicts.flatMap(({ id }) => findOffer(now.trace, id) ?? []))
    .filter((offer) => ['accepted', 'declined'].includes(offer.outcomeAt(now.ordinal)?.end ?? ''))
  const isIn = (rows: readonly FlowRow[], { id }: TracedOffer): boolean =>
    rows.some(({ offers }) => offers.some((one) => one.id === id))
  // A round that has no row of its own would only flicker, unless the scheduler keeps its offers.
  const isHeld = ({ createdOrdinal }: TracedOffer): boolean => now.at - sheet.run.timeOf(createdOrdinal) > IN_FLIGHT_MS
  const byId = new Map([...openInMaster(now), ...answeredLater].map((offer) => [offer.id, offer]))
  for (const { id } of answers) byId.delete(id)
  return {
    offers: [...byId.values()].filter((offer) => isIn(recent, offer) || (isHeld(offer) && !isIn(pending, offer))),
    acceptedTasks: new Set(answers.flatMap((verdict) => (verdict.isAccepted ? verdict.tasks : []))),
  }
}

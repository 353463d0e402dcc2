/**
 * Reads what the master offers, and what an app or job (a topic) needs. A round is one message with offers to a
 * framework, together with the answers. An ordinal is the index of a trace record.
 */
import { type Demand, demandOfApp, demandOfTask } from '#model/demand.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { TaskSpec } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { appAt } from '../../trace/seriesIndex.ts'
import { demandOfProcess } from '../../why/processDemand.ts'
import { toTraceMoment } from '../context.ts'
import type { Scan } from './scan.ts'
import type { OfferSummary, OfferRound, Topic } from './types.ts'

/** Decodes the message at the first call; most rounds are never looked into. */
export function offersOfRound(trace: TraceStore, round: OfferRound): readonly OfferSummary[] {
  round.offers ??= (trace.body(round.sentOrdinal) as MessageBodies['ResourceOffersMessage']).offers.map(
    ({ id, hostname, resources }) => ({ id, agent: hostname, resources }),
  )
  return round.offers
}

/** Equal for rounds that offer a framework the same resources. */
export function roundSignature(trace: TraceStore, round: OfferRound): string {
  if (round.signature === null) {
    const offers = offersOfRound(trace, round).map(({ agent, resources }) => `${agent}=${resources}`)
    round.signature = `${round.framework} ${offers.sort().join(' ')}`
  }
  return round.signature
}

/** The spec `build` with a count of 3 stands for the tasks `build-0` to `build-2`. */
function lastTaskIdOf({ id, count }: TaskSpec): string {
  return count === null ? id : `${id}-${count - 1}`
}

/** What one more instance of a topic needs at a record; null if only its scheduler knows. */
export function demandAt(scan: Scan, { kind, framework, id, parts, tasks }: Topic, ordinal: number): Demand | null {
  if (kind === 'process') return demandOfProcess(toTraceMoment(scan, ordinal), framework, id)
  const scheduler = scan.frameworks.get(framework)
  if (scheduler?.kind === 'marathon')
    return demandOfApp(appAt(scan.trace, framework, id, ordinal)?.point.app, scheduler.flags)
  const launchedIds = new Set(tasks.filter((task) => task.accepted <= ordinal).map((task) => task.id))
  const nextSpec = parts.find(({ spec }) => !launchedIds.has(lastTaskIdOf(spec)))?.spec
  return nextSpec ? demandOfTask(nextSpec, nextSpec.count ?? 1) : null
}

/** Tells apart the results in which weights have shaped the whole split from those in which a weight came too late. */
import { scanOf } from '../chapters/overview.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { contestOf, type Phase } from './contest.ts'
import { isWeightTooLate, splitBefore } from './split.ts'
import { standingsOf } from './standings.ts'
import { starvedByWeight } from './starved.ts'

/** The phase at the moment, once it has stated its split. */
function statedPhase({ trace, scenario, ordinal }: TraceMoment) {
  const scan = scanOf(trace, scenario)
  const phase = contestOf(scan)?.phases.findLast(({ firstOrdinal }) => firstOrdinal <= ordinal)
  return phase && (phase.plan().resultOrdinal ?? Infinity) <= ordinal ? { scan, phase } : null
}

/** Whether the teams have had different weights since before their first tasks. */
export function isWeightedFromStart(now: TraceMoment): boolean {
  const { scan, phase } = statedPhase(now) ?? {}
  if (!scan || !phase || (phase.previous && (!phase.roleChange || splitBefore(scan, phase)))) return false
  const standings = standingsOf(scan, phase.teams, { tasks: [], isMedian: true, isUsual: false }, now.ordinal)
  return new Set(standings.map(({ weight }) => weight)).size > 1
}

/** Whether a weight from the start now wins only offers that its framework declines. */
export function isWeightWasted(now: TraceMoment): boolean {
  const { scan, phase } = statedPhase(now) ?? {}
  if (!scan || !phase || splitBefore(scan, phase)) return false
  const standings = standingsOf(scan, phase.teams, { tasks: [], isMedian: false, isUsual: false }, now.ordinal)
  return starvedByWeight(now, phase, standings) !== null
}

interface LateWeights {
  /** The role whose weight was set last. */
  readonly role: string
  /** The newest weight of each role. */
  readonly weights: ReadonlyMap<string, number>
  /** The first record of the first of these changes. */
  readonly firstOrdinal: number
}

/** The weights that were set one after the other before this result, and moved nothing because no task ended. */
export function lateWeightsAt(now: TraceMoment): LateWeights | null {
  const { scan, phase: last } = statedPhase(now) ?? {}
  if (!scan || !last || !isWeightTooLate(scan, last, now.ordinal)) return null
  const weights = new Map<string, number>()
  let { firstOrdinal } = last
  for (let phase: Phase | undefined = last; phase; phase = phase.previous) {
    const action = phase.roleChange?.action
    if (action?.do !== 'setWeight' || (phase !== last && !isWeightTooLate(scan, phase, phase.end - 1))) break
    const role = String(action['role'])
    if (!weights.has(role)) weights.set(role, Number(action['weight']))
    firstOrdinal = phase.firstOrdinal
  }
  return { role: [...weights.keys()][0] ?? '', weights, firstOrdinal }
}

/**
 * Divides lost service into the periods that texts state. With 3 instances wanted:
 *
 *     levels     3 | 2 | 1 | 0     | 1 | 2 | 3 | 1 | 2
 *     periods      |-------|-------|-------|   |---|---
 *
 * An outage is always a period of its own, and so is the count that an app is left with.
 */
import type { ServicePeriod } from '#model/service.ts'
import { durationOf, isShort, type Level } from './service.ts'

/** Periods less than this apart are joined, as when an upgrade stops the next instance. */
export const MIN_PERIOD_MS = 1000

/** Since when the last count has held. A new instance may overlap an old one for a moment. */
export function steadySinceMs(levels: readonly Level[]): number {
  const { serving: count = 0, fromMs: lastMs = 0 } = levels.at(-1) ?? {}
  let sinceMs = lastMs
  for (const { serving, fromMs } of levels.toReversed()) {
    if (serving === count) sinceMs = fromMs
    else if (serving < count || sinceMs - fromMs >= MIN_PERIOD_MS) break
  }
  return sinceMs
}

interface Group {
  readonly fromMs: number
  readonly kind: 'down' | 'degraded' | 'left'
  readonly levels: Level[]
  toMs: number
}

function groupsOf(levels: readonly Level[], leftFromMs: number, startsMs: ReadonlySet<number>): readonly Group[] {
  const groups: Group[] = []
  for (const level of levels.filter(isShort)) {
    const kind = level.serving === 0 ? 'down' : level.fromMs >= leftFromMs ? 'left' : 'degraded'
    const index = kind === 'down' ? groups.findLastIndex((group) => group.kind === kind) : groups.length - 1
    const group = groups[index]
    const isNewCause =
      kind === 'degraded' && startsMs.has(level.fromMs) && level.serving < (group?.levels.at(-1)?.serving ?? 0)
    if (group?.kind === kind && !isNewCause && level.fromMs - group.toMs < MIN_PERIOD_MS) {
      groups.length = index + 1
      group.levels.push(level)
      group.toMs = level.toMs
    } else groups.push({ fromMs: level.fromMs, toMs: level.toMs, kind, levels: [level] })
  }
  return groups
}

/** `isOpen`: the last level is a shortfall that goes on. At each of `startsMs`, another cause lowers the count. */
export function lostPeriods(
  levels: readonly Level[],
  isOpen = levels.slice(-1).some(isShort),
  startsMs: ReadonlySet<number> = new Set(),
): ServicePeriod[] {
  const groups = groupsOf(levels, isOpen ? steadySinceMs(levels) : Infinity, startsMs)
  // Instances stop and start a moment apart, which is no period of its own.
  const isTransition = (group: Group, index: number): boolean =>
    group.kind === 'degraded' &&
    group.toMs - group.fromMs < MIN_PERIOD_MS &&
    (groups[index - 1]?.toMs === group.fromMs || groups[index + 1]?.fromMs === group.toMs)
  return groups
    .filter((group, index) => !isTransition(group, index))
    .map((group) => {
      const { serving, wanted } = group.levels.reduce((low, level) => (level.serving < low.serving ? level : low))
      const varies = durationOf(group.levels.filter((level) => level.serving > serving)) >= MIN_PERIOD_MS
      const toMs = isOpen && group === groups.at(-1) ? null : group.toMs
      return { fromMs: group.fromMs, toMs, serving, wanted, ...(varies && { varies }) }
    })
}

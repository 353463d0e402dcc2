/**
 * Reconstructs the state of the allocator's DRF sorters at any trace record (`ordinal` is its index). The trace holds
 * only occasional snapshots of the sorters, so we update the latest one with each framework's newer allocation and
 * suppression.
 */
import {
  changedSortersSeries,
  type FrameworkSharePoint,
  shareSeries,
  type SorterEntry,
  type Sorters,
  sortersSeries,
  suppressedSeries,
} from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { roleOfName } from './allocationIndex.ts'
import { pointAt } from '../trace/seriesIndex.ts'

/** Starts from the last snapshot after a cluster change or an allocation. Null before any framework has subscribed. */
export function sortersAt(trace: TraceStore, ordinal: number): Sorters | null {
  const [snapshot] = [changedSortersSeries(), sortersSeries()]
    .flatMap((name) => pointAt(trace, name, ordinal) ?? [])
    .sort((a, b) => b.ordinal - a.ordinal)
  if (!snapshot) return null
  const { resources, roles } = snapshot.body() as Sorters

  const currentFramework = (role: string, { idle, ...entry }: SorterEntry): SorterEntry => {
    const share = pointAt(trace, shareSeries(role, entry.name), ordinal)
    const newer = share && share.ordinal > snapshot.ordinal ? (share.body() as FrameworkSharePoint) : null
    const held = newer ? resources.map(({ name }) => newer.held[name] ?? 0) : entry.held
    if (idle === 'Inactive') return { ...entry, held, idle }
    const isSuppressed = pointAt(trace, suppressedSeries(entry.name, role), ordinal)?.value === 1
    return isSuppressed ? { ...entry, held, idle: 'Suppressed' } : { ...entry, held }
  }
  const currentRole = (role: SorterEntry): SorterEntry => {
    // Only roles have children; the leaves are frameworks.
    const children = (role.children ?? []).map((child) =>
      child.children ? currentRole(child) : currentFramework(roleOfName(role.name), child),
    )
    const held = resources.map((_, column) => children.reduce((sum, child) => sum + (child.held[column] ?? 0), 0))
    return { ...role, held, children }
  }
  return { resources, roles: roles.map(currentRole) }
}

/** Sorts the proposed fixes for an app that does not start, the least invasive first. */
import type { FixKind } from '#model/fixes.ts'
import type { Change } from './change.ts'

/** Below 0: keeps what the user asked for and removes the cause. Above 0: gives up a safeguard. */
const RANKS: Readonly<Partial<Record<FixKind, number>>> = {
  moreMemory: -1,
  moreMemoryAndAdd: -1,
  longerRegistration: -1,
  longerLaunch: -1,
  longerGrace: -1,
  repairAgent: -1,
  repairLaunches: -1,
  recreate: -1,
  submitAgain: -1,
  unreserve: -1,
  removeAbandoned: -1,
  suppressIdle: -1,
  longerDeclines: -1,
  ignoreMaintenance: 1,
  noBackoff: 1,
  dropHealthChecks: 1,
  dropReadiness: 1,
  dropHealthChecksAndAdd: 1,
  dropReadinessAndAdd: 1,
}

const rankOf = ({ label }: Change): number => RANKS[label.does] ?? 0

/** Whether a change's JSON Patch does more than append actions, which begin at the time that the user asks about. */
export function rewritesPast({ operations }: Change): boolean {
  return !operations.every(({ op, path }) => op === 'add' && /^\/actions(?:\/-)?$/.test(path))
}

/**
 * Sorts by rank, number of operations and cost (how drastic a change is). Among equals, a change that leaves the past
 * alone comes first. Removes duplicates: three equal agents lead to the same change.
 */
export function sortChanges(changes: readonly Change[]): readonly Change[] {
  const distinct = new Map(changes.map((change) => [JSON.stringify(change.operations), change]))
  return [...distinct.values()].sort(
    (a, b) =>
      rankOf(a) - rankOf(b) ||
      a.operations.length - b.operations.length ||
      a.cost - b.cost ||
      Number(rewritesPast(a)) - Number(rewritesPast(b)),
  )
}

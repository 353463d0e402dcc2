/** How far a branch is simulated. After an edit its trace may still hold the former run's records: they do not count. */
import type { Branch, Cursor } from './session.ts'

/** What a caller needs of a run. Every given condition must hold. */
export interface Need {
  /** This record. */
  readonly ordinal?: number
  /** All records up to this virtual time. */
  readonly atMs?: number
  /** More records, until this returns true. */
  readonly until?: (branch: Branch) => boolean
}

export function isRecordSimulated({ trace, halted, simulatedUntilMs }: Branch, ordinal: number): boolean {
  return ordinal < trace.count && (halted !== null || (trace.at[ordinal] ?? 0) <= simulatedUntilMs)
}

export function isSimulatedPast({ halted, simulatedUntilMs }: Branch, atMs: number): boolean {
  return halted !== null || simulatedUntilMs > atMs
}

/** A run that has ended meets every need, because no more records will come. */
export function meetsNeed(branch: Branch, { ordinal = -1, atMs = -1, until }: Need): boolean {
  if (branch.halted !== null) return true
  return isRecordSimulated(branch, ordinal) && isSimulatedPast(branch, atMs) && (until?.(branch) ?? true)
}

/** Whether the worker has given up on the branch's present document. */
export const hasFailed = ({ epoch, failedEpoch }: Branch): boolean => failedEpoch === epoch

/** Whether the worker is still on its way to a time. */
export function isCatchingUpTo(branch: Branch, atMs: number): boolean {
  return branch.halted === null && !hasFailed(branch) && branch.simulatedUntilMs < atMs
}

/** The time of what the panels show. After a jump ahead of the worker, they stay at an earlier record until it arrives. */
export function shownTimeMs(branch: Branch, { ordinal, at }: Cursor): number {
  const { trace, simulatedUntilMs } = branch
  if (isSimulatedPast(branch, at) || ordinal >= trace.count) return at
  const unchangedUntilMs = ordinal + 1 < trace.count ? (trace.at[ordinal + 1] as number) : simulatedUntilMs
  return unchangedUntilMs < Math.floor(at) ? (trace.at[ordinal] ?? 0) : at
}

/** How long a decline filter lasts. Source: hierarchical.cpp, recoverResources. */
import type { Filters } from './messages/objects.ts'

/** 365 days. */
export const LONGEST_REFUSE_MS = 31_536_000_000
/** Default of Filters.refuse_seconds. Source: mesos.proto. */
const DEFAULT_REFUSE_MS = 5000

/** Filters.refuse_seconds in whole ms. A missing or invalid value means the default. */
export function refuseMsOf({ refuseSeconds }: Filters): number {
  if (refuseSeconds === undefined || Number.isNaN(refuseSeconds) || refuseSeconds < 0) return DEFAULT_REFUSE_MS
  return refuseSeconds === 0 ? 0 : Math.max(1, Math.round(refuseSeconds * 1000))
}

/** From one allocation interval to 365 days. 0 means no filter; a negative value means 5 s. */
export function filterLifeMs(master: { readonly allocationIntervalMs: number }, refuseMs: number): number {
  if (refuseMs === 0) return 0
  const asked = refuseMs > 0 ? Math.min(refuseMs, LONGEST_REFUSE_MS) : DEFAULT_REFUSE_MS
  return Math.max(master.allocationIntervalMs, asked)
}

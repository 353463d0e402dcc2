/**
 * Given a condition that holds at one time of a run (`seenMs`), finds when it began, and checks that it lasts. Testing
 * the condition is costly, so we probe it only every 250 ms. If it is seen at 8000 ms, for example:
 *
 * 1. We probe backwards. It holds at 7750 and 7500, but not at 7250.
 * 2. We bisect between 7250 and 7500, and find its start at 7310.
 * 3. We probe the required duration from 7310 on. If the condition holds at each of these probes, the result is 7310.
 */
import { partitionPoint } from '#base/search.ts'

const PROBE_INTERVAL_MS = 250

type Condition = (ms: number) => boolean

/** The start, which is searched for only after `afterMs`. Null if the condition does not last for `minMs`. */
export function startIfLasting(holds: Condition, afterMs: number, seenMs: number, minMs: number): number | null {
  const startMs = findStart(holds, afterMs, seenMs)
  const gapMs = lastFailingProbe(holds, startMs, minMs)
  if (gapMs === null) return startMs
  const endsTooSoon = gapMs > seenMs
  if (endsTooSoon) return null
  // Step 3 has hit a brief gap, say at 7560, that lay between the probes of step 1. The true start is after that gap.
  return startIfLasting(holds, gapMs, seenMs, minMs)
}

/** Steps 1 and 2. */
function findStart(holds: Condition, afterMs: number, seenMs: number): number {
  let probeMs = seenMs - PROBE_INTERVAL_MS
  while (probeMs > afterMs && holds(probeMs)) probeMs -= PROBE_INTERVAL_MS
  return partitionPoint(Math.max(afterMs + 1, probeMs), probeMs + PROBE_INTERVAL_MS, (ms) => !holds(ms))
}

/** Step 3. Null if no probe fails. */
function lastFailingProbe(holds: Condition, startMs: number, minMs: number): number | null {
  for (let ms = startMs + minMs; ms > startMs; ms -= PROBE_INTERVAL_MS) if (!holds(ms)) return ms
  return null
}

/** Finds the periods in which an app is out of service: it has served, is still wanted, and no instance serves. */
import type { Cursor } from '../view.ts'
import { stepsToSpans } from './steps.ts'
import type { InstanceCounts, Span, Workload } from './types.ts'

/** An instance that ends sooner, as with the command `exit 1`, has not brought the app into service. */
const MIN_SERVICE_MS = 1000

export function serviceOutagesOf({ counts }: Workload, cursor: Cursor): readonly Span<InstanceCounts>[] {
  const outages: Span<InstanceCounts>[] = []
  let hasServed = false
  let servedMs = 0 // Since the last moment without an instance.
  for (const span of stepsToSpans(counts, cursor)) {
    if (span.step.wanted === 0) [hasServed, servedMs] = [false, 0]
    else if (span.step.available > 0) servedMs += span.toMs - span.fromMs
    else {
      const last = outages.at(-1)
      if (servedMs >= MIN_SERVICE_MS) {
        hasServed = true
        outages.push(span)
      } else if (hasServed && last) outages[outages.length - 1] = { ...last, toMs: span.toMs, open: span.open }
      servedMs = 0
    }
  }
  return outages
}

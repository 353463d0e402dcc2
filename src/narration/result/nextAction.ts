/**
 * When the user's next action happens. Playback pauses at a result while its last acknowledgements are still under way,
 * so an action in the next millisecond would show a rare race instead of the usual case.
 *
 *     11.1 s   /web runs       20 s   5 to 10 s later, when the cluster has settled
 *     33.3 s   /web is down    34 s   within a second, because waiting would count as downtime
 */
import { historyOf } from '#facts/history/history.ts'
import { lacksInstances } from '#facts/history/service.ts'
import { isApp, workloadsUntil } from '#facts/history/steps.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

const SETTLE_MS = 5000
const HURRIED_MS = 500

export function nextActionMs(now: TraceMoment): number {
  const isInTrouble = workloadsUntil(historyOf(now), now.ordinal).some(
    (workload) => isApp(workload) && (lacksInstances(workload, now.ordinal) || keepsFailing(now, workload)),
  )
  const stepMs = isInTrouble ? HURRIED_MS : SETTLE_MS
  return Math.ceil(now.at / stepMs + 1) * stepMs
}

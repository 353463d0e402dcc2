/** Recognises that an app goes round in a circle if nobody acts: launch, failure, launch. */
import type { TraceMoment } from '#derive/trace/moment.ts'
import { diagnose, pendingWorkloadOf } from '#derive/why/explain.ts'
import { failuresAt } from '#derive/why/failures.ts'
import type { Explanation, Why } from '#model/explanation.ts'
import type { Loop } from '#model/next.ts'
import type { WhyFacts } from '#model/whyFacts.ts'

/** The causes that an app passes through from one failure to the next. */
const PHASES: ReadonlySet<Why | null> = new Set([
  'KillUnanswered',
  'Backoff',
  'OffersSuppressed',
  'Filtered',
  'NoOffers',
  'Pulling',
  'Starting',
  'Unhealthy',
  'NotReady',
  null,
])
/** The variants of those causes in which a lost message has stopped the loop. */
const STALLED: ReadonlySet<WhyFacts['how']> = new Set(['lost', 'unheard', 'idle', 'started', 'unanswered'])

/** The loop that the app is in at a moment after the question (`original`), if any. */
export function loopAt(moment: TraceMoment, original: Explanation): Loop | null {
  const workload = pendingWorkloadOf(moment, original)
  const failures = workload?.appState && failuresAt(moment, workload.framework, workload.appState)
  if (!failures || failures.kind === 'lost') return null
  const newFailures = Math.max(0, failures.count - (original.failures?.count ?? 0))
  // More failures than instances mean that some instance has failed again.
  if (!failures.broken && newFailures <= workload.wanted) return null
  const { why, facts } = diagnose(moment, original)
  // A program that is not broken may stay up, once it runs.
  if (why === null && !failures.broken) return null
  return PHASES.has(why) && !STALLED.has(facts.how) ? { kind: failures.kind, failures: newFailures } : null
}

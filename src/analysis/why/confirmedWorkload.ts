/** The counts by which waiting and every fix are judged, for apps and frameworks alike. */
import type { CensusRow } from '#facts/history/census.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { agentsOutOfReach } from '#facts/why/connections.ts'
import { pendingWorkloadOf } from '#facts/why/explain.ts'
import { censusOf } from '#facts/why/instanceFindings.ts'
import type { PendingWorkload } from '#facts/why/pendingWorkload.ts'
import type { Subject } from '#model/explanation.ts'

/** `unready` counts if the scheduler does not wait for that check, as BCS does not for the first health check. */
const isConfirmed = ({ state, belief, isOld }: CensusRow): boolean =>
  (state === 'serving' || state === 'unready') && belief === 'serving' && !isOld

/** `serving` is the census of the newest version on reachable agents, as far as the scheduler has heard of it. */
export function confirmedWorkloadOf(moment: TraceMoment, subject: Subject): PendingWorkload | null {
  const pending = pendingWorkloadOf(moment, subject)
  if (!pending || pending.serving === 0) return pending
  // As in `instances.running`, a returning agent counts before the master has written its registry.
  const outOfReach = agentsOutOfReach(moment)
  const confirmed = censusOf(moment, subject, pending.framework).filter(
    (row) => isConfirmed(row) && !outOfReach.has(row.agent),
  )
  // A trial may record only the scheduler's total, and the census then takes the master's word.
  return { ...pending, serving: Math.min(pending.serving, confirmed.length) }
}

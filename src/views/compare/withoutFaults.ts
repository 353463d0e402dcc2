/** Predicts whether a run without its faults has any messages to compare, without simulating that run. */
import type { ActionName } from '#model/actions/actions.ts'
import { actsOn, TRAITS } from '#model/actions/traits.ts'
import { historyOf } from '#facts/history/history.ts'
import { lacksInstances } from '#facts/history/service.ts'
import { stepAt, stepsUntil, workloadsUntil } from '#facts/history/steps.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

export const isFaultOrRepair = (action: { readonly do: ActionName }): boolean =>
  ['fault', 'recovery'].includes(TRAITS[action.do].kind)

/** False if there was no fault, or if the cluster would have been idle from the first fault on. */
export function hasWorkWithoutFaults(now: TraceMoment): boolean {
  const history = historyOf(now)
  const actions = stepsUntil(history.actions, now.ordinal)
  const first = actions.find(({ action }) => isFaultOrRepair(action))
  if (!first) return false
  // A message that a fault has lost or delayed is delivered in the other run.
  if (actions.some(({ action, atMs }) => atMs >= first.atMs && (!isFaultOrRepair(action) || actsOn(action, 'message'))))
    return true
  const before = first.ordinal - 1
  return workloadsUntil(history, now.ordinal).some((workload) => {
    const counts = stepAt(workload.counts, before)
    return !counts || counts.deploying || lacksInstances(workload, before)
  })
}

/** Finds the app that the last fault took down because all its instances were on one host. */
import { actsOn, takesDown } from '#model/actions/traits.ts'
import { isLargeCluster } from '#model/scenario/size.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceAt } from '#facts/history/service.ts'
import { stepAt, tasksUntil } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { impactsSince } from '../result/impacts.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

/** With `subject`, only that app counts. Null in a large cluster, in which the trial would take too long. */
export function appDownWithItsHost(moment: TraceMoment, subject: Workload | null = null): Workload | null {
  const fault = stepAt(historyOf(moment).actions, moment.ordinal)
  if (!fault || isLargeCluster(moment.scenario)) return null
  const { action, ordinal, atMs } = fault
  if (!takesDown(action) || !actsOn(action, 'agent', 'agentUse', 'machine')) return null
  const wasOnThatHost = (workload: Workload): boolean =>
    serviceAt(workload, ordinal - 1) > 1 &&
    tasksUntil(workload, ordinal - 1)
      .filter(({ steps }) => stepAt(steps, ordinal - 1)?.state === 'running')
      .every(({ agent }) => 'agent' in action && agent === action.agent)
  const found = impactsSince(moment, atMs).find(
    (impact) =>
      impact.workload === (subject ?? impact.workload) &&
      impact.downMs > 0 &&
      ['app', 'pod'].includes(impact.workload.kind) &&
      wasOnThatHost(impact.workload),
  )
  return found?.workload ?? null
}

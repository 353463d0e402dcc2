/** Demand of one taskgroup of a BCS process, as its scheduler has recorded it, and the executor's part of a demand. */
import { memberAt } from '#base/json.ts'
import { EXECUTOR_RESOURCES } from '#model/bcs/executor.ts'
import { DEFAULT_EXECUTOR_RESOURCES, embeddedPod } from '#model/marathon/podDocument.ts'
import { resourcesOf, scalarMilli } from '#model/resources.ts'
import type { ScalarName } from '#model/shortages.ts'
import type { AppPoint } from '#model/trace/series.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { appAt } from '../trace/seriesIndex.ts'
import { type Demand, demandOfApp } from '#model/demand.ts'

/** Null if the scheduler does not have the process. */
export function demandOfProcess({ trace, ordinal }: TraceMoment, framework: string, name: string): Demand | null {
  const { needs, wanted = 0 } = appAt(trace, framework, name, ordinal)?.point ?? {}
  if (!needs) return null
  const { ports, ...amounts } = needs
  return { ...demandOfApp({ ...amounts, instances: wanted }, null), anyPorts: ports, acceptedRoles: null }
}

/** How much of an instance's demand is for its executor. Only pods and BCS processes ask for theirs. */
export function executorShare(
  { kind, appState }: { readonly kind: string; readonly appState: AppPoint | null },
  resource: ScalarName,
): number {
  if (kind === 'bcs') return scalarMilli(resourcesOf(EXECUTOR_RESOURCES), resource) / 1000
  const pod = embeddedPod(appState?.outdated?.document ?? appState?.app)
  if (!pod || resource === 'gpus') return 0
  return Number(memberAt(pod, ['executorResources', resource]) ?? DEFAULT_EXECUTOR_RESOURCES[resource])
}

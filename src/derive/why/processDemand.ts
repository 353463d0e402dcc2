/** Demand of one taskgroup of a BCS process, as its scheduler has recorded it. */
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

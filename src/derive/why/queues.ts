import { stepAt } from '../history/steps.ts'
import type { Workload } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { frameworksWithTurnover } from './leftovers.ts'

/** A job of more short tasks than this is a queue. */
const MAX_AWAITED_TASKS = 3

/** A queue launches all the time, so no result waits for it. */
export function isQueue({ scenario, ordinal }: TraceMoment, { kind, framework, counts }: Workload): boolean {
  const wanted = stepAt(counts, ordinal)?.wanted ?? 0
  return kind === 'job' && wanted > MAX_AWAITED_TASKS && frameworksWithTurnover(scenario).includes(framework)
}

/** The workloads that launch tasks all the time, whatever is done to the cluster. No result waits for them. */
import { stepAt } from '../history/steps.ts'
import type { Workload } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { appAt } from '../trace/seriesIndex.ts'
import { isCrashLooping } from './failures.ts'
import { frameworksWithTurnover } from './leftovers.ts'

/** A job of more short tasks than this is a queue. */
const MAX_AWAITED_TASKS = 3

export function isQueue({ scenario, ordinal }: TraceMoment, { kind, framework, counts }: Workload): boolean {
  const wanted = stepAt(counts, ordinal)?.wanted ?? 0
  return kind === 'job' && wanted > MAX_AWAITED_TASKS && frameworksWithTurnover(scenario).includes(framework)
}

/** Whether an app has failed again and again, and has not recovered, even if it runs at the moment. */
export function keepsFailing(moment: TraceMoment, { framework, id }: Workload): boolean {
  const app = appAt(moment.trace, framework, id, moment.ordinal)
  return app ? isCrashLooping(moment, app) : false
}

/** The workloads that launch tasks all the time, whatever is done to the cluster. No result waits for them. */
import { isRecurring, nextArrivalMs } from '#model/scenario/arrivals.ts'
import { stepAt } from '../history/steps.ts'
import type { Workload } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { appAt } from '../trace/seriesIndex.ts'
import { knownJobs } from './batchTasks.ts'
import { isCrashLooping } from './failures.ts'
import { frameworksWithTurnover } from './leftovers.ts'

/** A job of more short tasks than this is a queue. */
const MAX_AWAITED_TASKS = 3

/** Whether a job's tasks arrive one by one, and more are to come. */
export function keepsArriving(moment: TraceMoment, { framework, id }: Workload): boolean {
  const spec = moment.scenario.frameworks.find((one) => one.id === framework)
  if (spec?.kind !== 'batch') return false
  return knownJobs(moment, spec).some(
    (job) => job.id === id && isRecurring(job) && nextArrivalMs(job, moment.at) !== null,
  )
}

export function isQueue(moment: TraceMoment, workload: Workload): boolean {
  if (keepsArriving(moment, workload)) return true
  const { scenario, ordinal } = moment
  const { kind, framework, counts } = workload
  const wanted = stepAt(counts, ordinal)?.wanted ?? 0
  return kind === 'job' && wanted > MAX_AWAITED_TASKS && frameworksWithTurnover(scenario).includes(framework)
}

/** Whether an app has failed again and again, and has not recovered, even if it runs at the moment. */
export function keepsFailing(moment: TraceMoment, { framework, id }: Pick<Workload, 'framework' | 'id'>): boolean {
  const app = appAt(moment.trace, framework, id, moment.ordinal)
  return app ? isCrashLooping(moment, app) : false
}

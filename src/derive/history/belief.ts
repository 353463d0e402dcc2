/** Who counts another number of instances than really serve. `text/beliefText.ts` prints the answer. */
import type { TraceMoment } from '../trace/moment.ts'
import { type CensusRow, censusAt, isRecentChange } from './census.ts'
import { historyOf } from './history.ts'
import { statesAt, stepAt, stepsUntil } from './steps.ts'
import type { Task, Workload } from './types.ts'

/** A component that is down believes nothing, so both of these are running. */
export type Believer = 'master' | 'scheduler'

export interface Belief {
  readonly holder: Believer
  /** The scenario's id of the workload's framework. */
  readonly framework: string
  /** The instances that the holder takes to be serving. Never equal to `serving`. */
  readonly count: number
  readonly serving: number
}

/**
 * Who can hold an opinion on these tasks. The master must be running, and must have heard of them since its last
 * crash: a new master learns of tasks only from the agents that register. Otherwise it is the scheduler, or nobody.
 */
export function believerAt(moment: TraceMoment, framework: string, tasks: readonly Task[]): Believer | null {
  const { trace, ordinal } = moment
  const history = historyOf(moment)
  const lastDown = stepsUntil(history.component('master')?.steps ?? [], ordinal).findLast(({ down }) => down)
  const isKnown = ({ records }: Task): boolean =>
    !lastDown || records.some((k) => k > lastDown.ordinal && k <= ordinal && trace.seenBy(k) === 'master')
  if (!statesAt(history, 'master', ordinal).includes('down') && tasks.every(isKnown)) return 'master'
  return runningScheduler(moment, framework)
}

function runningScheduler(moment: TraceMoment, framework: string): Believer | null {
  return statesAt(historyOf(moment), framework, moment.ordinal).includes('down') ? null : 'scheduler'
}

/** Null if the count is right, apart from status updates that are still on their way. */
export function beliefAt(moment: TraceMoment, workload: Workload, rows = censusAt(moment, workload)): Belief | null {
  const { framework } = workload
  const statesOf = ({ tasks }: CensusRow) => tasks.map(({ steps }) => stepAt(steps, moment.ordinal)?.state)
  const serves = ({ state }: CensusRow): boolean => state === 'serving'
  // Without a master, no status update is on its way.
  const hasMaster = !statesAt(historyOf(moment), 'master', moment.ordinal).includes('down')
  // Nobody is wrong about an instance that is shutting down as it was told to.
  const isInTransition = (row: CensusRow): boolean =>
    !row.reach && ((hasMaster && isRecentChange(row, moment.at)) || (row.mustStop && serves(row)))
  const countOf = (believes: (row: CensusRow) => boolean): number =>
    rows.filter((row) => (isInTransition(row) ? serves(row) : believes(row))).length
  const serving = rows.filter(serves).length

  // Checks are the scheduler's business: for the master, an instance that has not passed them is running all the same.
  const awaitsCheck = rows.some(
    (row) => serves(row) && statesOf(row).some((state) => /checking|unhealthy/.test(`${state}`)),
  )
  const counted = rows.filter(({ isRunningInMaster }) => isRunningInMaster).map(({ tasks }) => tasks[0])
  const first = awaitsCheck ? null : believerAt(moment, framework, counted)
  const opinions = [
    [first === 'master' ? first : null, countOf(({ isRunningInMaster }) => isRunningInMaster)],
    [runningScheduler(moment, framework), countOf(({ belief }) => belief === 'serving')],
  ] as const
  const [holder, count = serving] = opinions.find(([who, number]) => who !== null && number !== serving) ?? []
  return holder ? { holder, framework, count, serving } : null
}

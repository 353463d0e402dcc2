/** Who is wrong about a workload's instances. `text/beliefText.ts` prints a wrong count. */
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

const serves = ({ state }: CensusRow): boolean => state === 'serving'

/** Nobody is wrong about an instance whose status update is on its way, or that is shutting down as it was told to. */
function isInTransition(moment: TraceMoment, row: CensusRow): boolean {
  // Without a master, no status update is on its way.
  const hasMaster = !statesAt(historyOf(moment), 'master', moment.ordinal).includes('down')
  return !row.reach && ((hasMaster && isRecentChange(row, moment.at)) || (row.mustStop && serves(row)))
}

/** Null if the count is right, apart from status updates that are still on their way. */
export function beliefAt(moment: TraceMoment, workload: Workload, rows = censusAt(moment, workload)): Belief | null {
  const { framework } = workload
  const statesOf = ({ tasks }: CensusRow) => tasks.map(({ steps }) => stepAt(steps, moment.ordinal)?.state)
  const countOf = (believes: (row: CensusRow) => boolean): number =>
    rows.filter((row) => (isInTransition(moment, row) ? serves(row) : believes(row))).length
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

export interface Mistake {
  readonly holder: Believer
  readonly thinks: 'runs' | 'starts' | 'unreachable' | 'lost'
  readonly task: Task
}

/** The instances that the master or their scheduler is wrong about. */
export function mistakesAt(moment: TraceMoment, workload: Workload): readonly Mistake[] {
  const { framework } = workload
  const mistakes: Mistake[] = []
  for (const row of censusAt(moment, workload)) {
    if (isInTransition(moment, row)) continue
    const { belief, tasks } = row
    const [task] = tasks
    const step = stepAt(task.steps, moment.ordinal)
    const hasEnded = row.state === 'ended'
    const isGivenUp = step?.discrepancy === 'stillRunning'
    const isLaunching = serves(row) && step?.state === 'launching'
    const ofMaster = { runs: hasEnded && row.isRunningInMaster, starts: isLaunching, lost: isGivenUp }
    const ofScheduler = {
      runs: hasEnded && belief === 'serving',
      starts: belief === 'pending' && !row.lacks && (isLaunching || (serves(row) && step?.state === 'running')),
      lost: belief === 'unreachable' ? row.hasProcess : belief === 'unlisted' && isGivenUp,
    }
    for (const kind of ['runs', 'starts', 'lost'] as const) {
      const thinks = kind === 'lost' && step?.state === 'unreachable' ? 'unreachable' : kind
      if (ofMaster[kind] && believerAt(moment, framework, tasks) === 'master')
        mistakes.push({ holder: 'master', thinks, task })
      if (ofScheduler[kind] && runningScheduler(moment, framework)) mistakes.push({ holder: 'scheduler', thinks, task })
    }
  }
  return mistakes
}

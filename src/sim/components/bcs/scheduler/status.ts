/** Computes BCS' status of tasks, taskgroups and applications. Source: docs/reference/bcs.md#scheduler-states. */

export type TaskState = 'staging' | 'starting' | 'running' | 'killing' | 'finish' | 'fail' | 'error' | 'killed' | 'lost'
export type GroupStatus = TaskState | 'restarting'

const STATE_OF: Readonly<Record<string, TaskState>> = {
  TASK_STAGING: 'staging',
  TASK_STARTING: 'starting',
  TASK_RUNNING: 'running',
  TASK_KILLING: 'killing',
  TASK_FINISHED: 'finish',
  TASK_FAILED: 'fail',
  TASK_GONE: 'fail',
  TASK_ERROR: 'error',
  TASK_KILLED: 'killed',
  TASK_LOST: 'lost',
  TASK_UNREACHABLE: 'lost',
  TASK_GONE_BY_OPERATOR: 'lost',
  TASK_DROPPED: 'lost', // Unknown to BCS. Mesos reports it as TASK_LOST to frameworks without PARTITION_AWARE.
}

export function bcsStatusOf(state: string): TaskState | null {
  return STATE_OF[state] ?? null
}

/** Final states. `lost` is not final: a lost task may only be unreachable. */
const TERMINAL: ReadonlySet<GroupStatus> = new Set<GroupStatus>(['finish', 'fail', 'error', 'killed'])

export function isFinalStatus(status: GroupStatus): boolean {
  return TERMINAL.has(status)
}

/**
 * The worst state among the tasks. Simplified: BCS calls a mix of finished, killed and staging tasks Unknown; here it
 * is staging while a task is, and else finished. Source: update.go, updateTaskgroup.
 */
export function worstStatus(states: readonly GroupStatus[]): GroupStatus {
  const some = (state: GroupStatus): boolean => states.includes(state)
  const all = (state: GroupStatus): boolean => states.length > 0 && states.every((one) => one === state)
  for (const state of ['fail', 'killing', 'error'] as const) if (some(state)) return state
  for (const state of ['finish', 'killed'] as const) if (all(state)) return state
  for (const state of ['lost', 'starting', 'restarting', 'running', 'staging'] as const) if (some(state)) return state
  return 'finish'
}

export interface AppFacts {
  readonly stopping: boolean
  /** Whether a launch still needs offers. */
  readonly launching: boolean
  readonly rescheduling: boolean
  /** Whether a launch found no offer in time. */
  readonly gaveUp: boolean
  readonly groups: readonly GroupStatus[]
}

/** Status of an application, as the event of its machine. Source: update.go, updateApplicationStatus. */
export function appStatus({ stopping, launching, rescheduling, gaveUp, groups }: AppFacts): string {
  const all = (state: GroupStatus): boolean => groups.length > 0 && groups.every((one) => one === state)
  const some = (...states: readonly GroupStatus[]): boolean => groups.some((one) => states.includes(one))
  if (stopping) return 'operating'
  if (launching) return groups.length === 0 ? 'staging' : 'deploying'
  if (gaveUp && groups.length === 0) return 'error'
  if (all('finish')) return 'finish'
  if (some('error')) return 'error'
  if (rescheduling || some('fail', 'lost', 'killed', 'killing')) return 'abnormal'
  if (all('running')) return 'running'
  const isPartlyFinished = some('finish') && !some('staging', 'starting')
  return isPartlyFinished ? 'abnormal' : 'deploying'
}

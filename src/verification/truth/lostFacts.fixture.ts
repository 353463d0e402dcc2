/** The checks of each field of `LostTasks` and `EndReason`. Of the code that makes them, only types are imported. */
import { isTerminal } from '#model/taskState.ts'
import type { EndReason, LostTasks } from '#narration/chapters/lostTasks.ts'
import type { Task } from '#facts/history/types.ts'
import type { FieldChecks } from './fieldChecks.fixture.ts'
import { type Ledger, statesAt, type TaskState } from './ledger.fixture.ts'
import { CAUSES, endOf, hasMasterState, siblingsOf, statesOf } from './taskFacts.fixture.ts'

const statesThen = ({ task, atMs }: EndReason, ledger: Ledger) => statesAt(statesOf(ledger, task), atMs)

/** The master keeps no record of a launch that it refuses, and a new master has none of an earlier task. */
const isUnrecorded = (task: Task, ms: number, ledger: Ledger): boolean =>
  statesOf(ledger, task).length === 0 ||
  statesAt(statesOf(ledger, task), ms).some(({ isForgotten, master }) => isForgotten && !isTerminal(master))

function isOutOfService({ master, isKilled, isUnhealthy, marathon }: TaskState): boolean {
  const isEnding = isTerminal(master) || master === 'TASK_UNREACHABLE' || master === 'TASK_KILLING' || isKilled
  return isEnding || isUnhealthy || marathon?.isWanted === false
}

function hasState(why: EndReason, ledger: Ledger): boolean {
  const holds = (one: TaskState): boolean => isOutOfService(one) && hasMasterState(one, why.state)
  return isUnrecorded(why.task, why.atMs, ledger) || statesThen(why, ledger).some(holds)
}

function hasCause(why: EndReason, ledger: Ledger): boolean {
  const { task, atMs, state, cause } = why
  if (cause === 'unreachable' || state === 'TASK_UNREACHABLE')
    return cause === 'unreachable' && state === 'TASK_UNREACHABLE'
  if (cause === 'unhealthy') return statesThen(why, ledger).some(({ isUnhealthy }) => isUnhealthy)
  if (isTerminal(state)) return CAUSES[cause](endOf(task, { asOfMs: atMs }, ledger))
  return !/^(?:failed|finished|memory|invalid|lost)$/.test(cause)
}

const sentStatuses = ({ task }: EndReason, { statuses }: Ledger) =>
  (statuses.get(task.id) ?? []).filter(({ state }) => isTerminal(state))
const ifRecorded = <T>({ task, atMs }: EndReason, ledger: Ledger, value: T): T | undefined =>
  isUnrecorded(task, atMs, ledger) ? undefined : value

export const REASON_CHECKS: FieldChecks<EndReason, Ledger> = {
  task: {
    holds: hasState,
    corrupt: ({ task, atMs }, ledger) => siblingsOf([task]).find((one) => (statesOf(ledger, one)[0]?.atMs ?? 0) > atMs),
  },
  atMs: {
    holds: hasState,
    corrupt: (why, ledger) => ifRecorded(why, ledger, (statesOf(ledger, why.task)[0]?.atMs ?? 0) - 1),
  },
  state: { holds: hasState, corrupt: (why, ledger) => ifRecorded(why, ledger, 'TASK_GONE') },
  cause: {
    holds: hasCause,
    corrupt: (why, ledger) => ifRecorded(why, ledger, why.cause === 'failed' ? 'finished' : 'failed'),
  },
  reason: {
    holds: (why, ledger) =>
      why.reason === null ||
      [...statesThen(why, ledger), ...sentStatuses(why, ledger)].some(({ reason }) => reason === why.reason),
    corrupt: () => 'REASON_INVALID_FRAMEWORKID',
  },
  message: {
    holds: (why, ledger) =>
      why.message === '' || sentStatuses(why, ledger).some(({ message }) => message === why.message),
    corrupt: ({ message }) => message.slice(0, -1) || 'It failed',
  },
  agent: {
    holds: (why, ledger) => why.agent === null || statesThen(why, ledger).some(({ agent }) => agent === why.agent),
    corrupt: () => 'maintenance',
  },
}

/** Whether a task is out of service at some time of a period. */
function isOutDuring(task: Task, fromMs: number, toMs: number, ledger: Ledger): boolean {
  const states = statesOf(ledger, task)
  const during = states.filter(({ atMs }, k) => atMs <= toMs && (states[k + 1]?.atMs ?? Infinity) >= fromMs)
  return isUnrecorded(task, toMs, ledger) || during.some(isOutOfService)
}

/** The tasks of an app that failed as the quoted one did, strictly within the period. */
function plainFailures({ why, fromMs, toMs }: LostTasks, ledger: Ledger): readonly Task[] {
  if (why.task.workload.kind !== 'app' || why.cause !== 'failed') return []
  return why.task.workload.tasks.filter((task) => {
    const failed = statesOf(ledger, task).find(({ master }) => master === 'TASK_FAILED')
    const isAlike =
      task.version === why.task.version && sentStatuses({ ...why, task }, ledger)[0]?.message === why.message
    return failed?.marathon?.isWanted && isAlike && failed.atMs > fromMs && failed.atMs < toMs
  })
}

/** Whether the simulator changed one of the tasks at that time. */
const isChangeAt = (ms: number, { tasks }: LostTasks, ledger: Ledger): boolean =>
  tasks.some(
    (task) =>
      isUnrecorded(task, ms, ledger) || statesOf(ledger, task).some((one) => one.atMs === ms && isOutOfService(one)),
  )
const areRecorded = ({ tasks, toMs }: LostTasks, ledger: Ledger): boolean =>
  tasks.every((task) => !isUnrecorded(task, toMs, ledger))

export const LOST_CHECKS: FieldChecks<LostTasks, Ledger> = {
  tasks: {
    holds: (fact, ledger) =>
      new Set(fact.tasks).size === fact.tasks.length &&
      fact.tasks.every((task) => isOutDuring(task, fact.fromMs, fact.toMs, ledger)) &&
      plainFailures(fact, ledger).every((task) => fact.tasks.includes(task)),
    corrupt: (fact, ledger) => {
      const [member] = plainFailures(fact, ledger)
      if (member) return fact.tasks.filter((task) => task !== member)
      const later = siblingsOf(fact.tasks).find((task) => (statesOf(ledger, task)[0]?.atMs ?? 0) > fact.toMs)
      return later && [...fact.tasks, later]
    },
  },
  fromMs: {
    holds: (fact, ledger) => isChangeAt(fact.fromMs, fact, ledger),
    corrupt: (fact, ledger) => (areRecorded(fact, ledger) ? fact.fromMs - 1 : undefined),
  },
  toMs: {
    holds: (fact, ledger) => fact.toMs >= fact.fromMs && isChangeAt(fact.toMs, fact, ledger),
    corrupt: (fact, ledger) => (areRecorded(fact, ledger) ? fact.fromMs - 1 : undefined),
  },
  // `REASON_CHECKS` has its fields.
  why: {
    holds: ({ tasks, why, fromMs }) => tasks.includes(why.task) && why.atMs >= fromMs,
    corrupt: ({ why, fromMs }) => ({ ...why, atMs: fromMs - 1 }),
  },
}

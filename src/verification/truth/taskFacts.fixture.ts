/** The checks of each field of `Instances` and `EndedTasks`. Of the code that makes them, only types are imported. */
import { isTerminal } from '#model/taskState.ts'
import type { EndedTasks } from '#facts/history/endedTasks.ts'
import type { Goal, Instances } from '#facts/history/instances.ts'
import type { Task } from '#facts/history/types.ts'
import type { FieldChecks } from './fieldChecks.fixture.ts'
import { type Ledger, stateAfter, statesAt, type TaskState } from './ledger.fixture.ts'

/** A scheduler hears of a change a few messages after the master. */
const NEWS_MS = 1000

export const statesOf = ({ tasks }: Ledger, { id }: Task): readonly TaskState[] => tasks.get(id) ?? []
export const siblingsOf = (tasks: readonly Task[]): Task[] => [
  ...new Set(tasks.flatMap(({ workload }) => workload.tasks)),
]
const isDistinct = (tasks: readonly Task[]): boolean => new Set(tasks).size === tasks.length

export function hasMasterState({ master, isForgotten }: TaskState, state: string): boolean {
  // What became of a task that a new master has never heard of is inferred from its agent.
  if (isForgotten && !isTerminal(master)) return true
  return master === state
}

function isTrueOf(task: Task, { view, state, fromMs, toMs }: Instances, ledger: Ledger): boolean {
  const states = statesOf(ledger, task)
  // The master keeps no record of a launch that it refuses.
  if (states.length === 0) return view === 'master' && /^TASK_(?:ERROR|LOST|DROPPED)$/.test(state)
  const holds = (one: TaskState) =>
    view === 'host' ? one.isAlive && state === 'TASK_RUNNING' : hasMasterState(one, state)
  const between = states.filter(({ atMs }, k) => atMs < toMs && (states[k + 1]?.atMs ?? Infinity) > fromMs)
  return [fromMs, toMs].every((ms) => statesAt(states, ms).some(holds)) && (fromMs === toMs || between.every(holds))
}

const isSound = (fact: Instances, ledger: Ledger): boolean => fact.tasks.every((task) => isTrueOf(task, fact, ledger))

/** The tasks that belong into the list beyond doubt, whatever a check or a message in flight might say. */
function plainMembers({ tasks, view, scope, versions, fromMs, goal }: Instances, ledger: Ledger): readonly Task[] {
  const isPlain = ({ isAlive, isSick, master, isKilled, isForgotten, isAgentAway, marathon }: TaskState): boolean => {
    // An app's instances are listed by their real service, which a sick one leaves before any check has noticed.
    if (view === 'host' && scope === 'workload' && isSick) return false
    const isOnPlan =
      marathon?.isWanted && (!marathon.hasChecks || marathon.isHealthy) && marathon.isNewest === (versions !== 'old')
    const isKnown = isAlive && master === 'TASK_RUNNING' && !isForgotten
    return isKnown && (scope === 'agent' || (isOnPlan === true && !isKilled && !isAgentAway))
  }
  const isInScope = (task: Task) =>
    scope === 'agent' ? tasks.some(({ agent }) => agent === task.agent) : task.workload.kind === 'app'
  return (goal?.workload.tasks ?? siblingsOf(scope === 'some' ? [] : tasks)).filter((task) => {
    const states = statesOf(ledger, task)
    const around = states.filter(
      ({ atMs }, k) => atMs <= fromMs + NEWS_MS && (states[k + 1]?.atMs ?? Infinity) >= fromMs - NEWS_MS,
    )
    return isInScope(task) && (around[0]?.atMs ?? Infinity) < fromMs - NEWS_MS && around.every(isPlain)
  })
}

const isComplete = (fact: Instances, ledger: Ledger): boolean =>
  plainMembers(fact, ledger).every((task) => fact.tasks.includes(task))

/** Marathon's answers, during the fact's first millisecond, to whether each task has the newest version. */
function newestFlags({ tasks, fromMs }: Instances, ledger: Ledger): readonly (readonly boolean[])[] {
  const flagsOf = (task: Task) =>
    statesAt(statesOf(ledger, task), fromMs).flatMap(({ marathon }) => marathon?.isNewest ?? [])
  return tasks.map(flagsOf).filter((flags) => flags.length > 0)
}

/** The states of the first task, if the master has never forgotten it. */
function certainStates({ tasks: [task] }: Instances, ledger: Ledger): readonly TaskState[] {
  const states = task ? statesOf(ledger, task) : []
  return states.some(({ isForgotten }) => isForgotten) ? [] : states
}

/** A job wants its tasks that have not ended. Only its scheduler knows how many it has yet to launch. */
function isWanted({ workload: { id, tasks }, wanted }: Goal, { fromMs, toMs }: Instances, ledger: Ledger): boolean {
  const counts = ledger.wanted.get(id)
  if (counts) return [fromMs, toMs].some((ms) => statesAt(counts, ms).some(({ count }) => count === wanted))
  const isLive = (task: Task): boolean => {
    const states = statesAt(statesOf(ledger, task), toMs)
    return states.length > 0 && states.every(({ isAlive, master }) => isAlive && master === 'TASK_RUNNING')
  }
  return id === '' ? wanted >= tasks.filter(isLive).length : wanted === 0
}

export const INSTANCES_CHECKS: FieldChecks<Instances, Ledger> = {
  goal: {
    holds: (fact, ledger) =>
      !fact.goal ||
      (fact.tasks.every((task) => fact.goal?.workload.tasks.includes(task)) && isWanted(fact.goal, fact, ledger)),
    corrupt: ({ goal }) => (goal?.workload.id ? { ...goal, wanted: goal.wanted + 7 } : undefined),
  },
  tasks: {
    holds: (fact, ledger) => isDistinct(fact.tasks) && isSound(fact, ledger) && isComplete(fact, ledger),
    corrupt: (fact, ledger) => {
      // A fact about agents names them only through its tasks, so each must keep one.
      const hasPeer = (one: Task): boolean =>
        fact.tasks.some((task) => task !== one && (fact.scope !== 'agent' || task.agent === one.agent))
      const member = plainMembers(fact, ledger).find(hasPeer)
      if (member) return fact.tasks.filter((task) => task !== member)
      const later = siblingsOf(fact.tasks).find((task) => (statesOf(ledger, task)[0]?.atMs ?? 0) > fact.toMs)
      return later && [...fact.tasks, later]
    },
  },
  view: {
    holds: isSound,
    corrupt: (fact, ledger) => {
      const states = statesAt(certainStates(fact, ledger), fact.toMs)
      const isGivenUp = states.length > 0 && states.every(({ master }) => master === 'TASK_UNREACHABLE')
      return isGivenUp ? (fact.view === 'host' ? 'master' : 'host') : undefined
    },
  },
  state: {
    holds: isSound,
    corrupt: (fact, ledger) => (certainStates(fact, ledger).length > 0 ? 'TASK_GONE' : undefined),
  },
  versions: {
    holds: (fact, ledger) =>
      fact.versions === 'any' || newestFlags(fact, ledger).every((flags) => flags.includes(fact.versions === 'newest')),
    corrupt: (fact, ledger) => {
      const [flags] = newestFlags(fact, ledger)
      return flags && new Set(flags).size === 1 ? (flags[0] ? 'old' : 'newest') : undefined
    },
  },
  scope: {
    holds: isComplete,
    corrupt: (fact, ledger) =>
      plainMembers({ ...fact, scope: 'workload' }, ledger).length > fact.tasks.length ? 'workload' : undefined,
  },
  fromMs: {
    holds: (fact, ledger) => fact.fromMs <= fact.toMs && isSound(fact, ledger),
    corrupt: (fact, ledger) => certainStates(fact, ledger).map(({ atMs }) => atMs - 1)[0],
  },
  toMs: {
    holds: (fact, ledger) => fact.toMs <= ledger.endMs && isSound(fact, ledger),
    corrupt: (fact, ledger) => {
      const last = certainStates(fact, ledger).at(-1)
      const hasEnded = fact.state === 'TASK_RUNNING' && last && !last.isAlive && isTerminal(last.master)
      return hasEnded && last.atMs < ledger.endMs ? last.atMs + 1 : undefined
    },
  },
}

/** How a task had ended by the time of a fact. */
export function endOf(task: Task, { asOfMs }: Pick<EndedTasks, 'asOfMs'>, ledger: Ledger) {
  const states = statesOf(ledger, task).filter(({ atMs }) => atMs <= asOfMs)
  const last = states.at(-1)
  const lastAlive = states.findLastIndex(({ isAlive }) => isAlive)
  const exitMs = lastAlive < 0 ? undefined : states[lastAlive + 1]?.atMs
  const known = states[states.findLastIndex(({ master }) => !isTerminal(master)) + 1]
  const lostPower = ledger.scenario.actions.some(
    (action) => action.do === 'powerOff' && action.agent === task.agent && action.atMs === exitMs,
  )
  // Without a record, the master's times cannot be confirmed.
  const isRecorded = states.length > 0 && !states.some(({ isForgotten, master }) => isForgotten && !isTerminal(master))
  return { last, hadStarted: lastAlive >= 0, exitMs, knownMs: known?.atMs ?? null, lostPower, isRecorded }
}

type End = ReturnType<typeof endOf>

const endsOf = (fact: EndedTasks, ledger: Ledger): End[] => fact.tasks.map((task) => endOf(task, fact, ledger))
const hasStatus = (pattern: RegExp) => (end: End) => !end.isRecorded || pattern.test(end.last?.master ?? '')
/** BCS reports a process that it has stopped as finished or failed, and so may an executor that was killed. */
const wasKilled = (end: End): boolean => hasStatus(/^TASK_(?:KILLED|FINISHED|FAILED)$/)(end)
const wasRetired = (end: End): boolean => wasKilled(end) && end.last?.marathon?.isWanted !== true
const wasLost = hasStatus(/^TASK_(?:LOST|DROPPED|GONE|GONE_BY_OPERATOR|UNKNOWN|KILLED|FAILED)$/)

/** `ends.fixture.ts` also checks each cause against the scenario's actions. */
export const CAUSES: Readonly<Record<EndedTasks['cause'], (end: End) => boolean>> = {
  powerOff: ({ lostPower }) => lostPower,
  exited: ({ hadStarted }) => hadStarted,
  finished: hasStatus(/^TASK_FINISHED$/),
  failed: hasStatus(/^TASK_FAILED$/),
  memory: hasStatus(/^TASK_FAILED$/),
  invalid: hasStatus(/^TASK_ERROR$/),
  upgrade: wasKilled,
  scale: wasRetired,
  surplus: wasRetired,
  destroy: wasRetired,
  user: wasKilled,
  health: wasKilled,
  overdue: wasKilled,
  givenUp: wasKilled,
  sibling: wasKilled,
  killed: wasKilled,
  teardown: wasKilled,
  drain: wasLost,
  maintenance: wasLost,
  lost: wasLost,
}

/** Null if one of them cannot be confirmed. */
function endTimes(fact: EndedTasks, ledger: Ledger): readonly number[] | null {
  const times = endsOf(fact, ledger).map(({ exitMs, knownMs, isRecorded }) => exitMs ?? (isRecorded ? knownMs : null))
  return times.includes(null) ? null : (times as number[])
}

function knownTime(fact: EndedTasks, ledger: Ledger): number | null | undefined {
  const ends = endsOf(fact, ledger)
  if (!ends.every(({ isRecorded }) => isRecorded)) return undefined
  return ends.some(({ knownMs }) => knownMs === null) ? null : Math.max(...ends.map(({ knownMs }) => knownMs ?? 0))
}

function haveAllEnded(fact: EndedTasks, ledger: Ledger): boolean {
  const hasEnded = ({ exitMs, knownMs, isRecorded }: End) => exitMs !== undefined || knownMs !== null || !isRecorded
  const isOver = (task: Task) => stateAfter(statesOf(ledger, task), fact.asOfMs)?.isAlive !== true
  return fact.tasks.every(isOver) && endsOf(fact, ledger).every(hasEnded)
}

/** A power-off takes every process of its host. */
function missedVictims(fact: EndedTasks, ledger: Ledger): readonly Task[] {
  const agents = fact.cause === 'powerOff' && fact.fromMs === fact.toMs && fact.knownMs === null ? fact.tasks : []
  const isVictim = (task: Task) => task.agent === agents[0]?.agent && endOf(task, fact, ledger).exitMs === fact.toMs
  return siblingsOf(fact.tasks).filter((task) => isVictim(task) && !fact.tasks.includes(task))
}

export const ENDED_CHECKS: FieldChecks<EndedTasks, Ledger> = {
  tasks: {
    holds: (fact, ledger) =>
      fact.tasks.length > 0 &&
      isDistinct(fact.tasks) &&
      haveAllEnded(fact, ledger) &&
      missedVictims(fact, ledger).length === 0,
    corrupt: (fact, ledger) => {
      const alive = siblingsOf(fact.tasks).find((task) => stateAfter(statesOf(ledger, task), fact.asOfMs)?.isAlive)
      return alive && [...fact.tasks, alive]
    },
  },
  hadStarted: {
    holds: (fact, ledger) => endsOf(fact, ledger).every(({ hadStarted }) => hadStarted === fact.hadStarted),
    corrupt: ({ hadStarted }) => !hadStarted,
  },
  cause: {
    holds: (fact, ledger) =>
      endsOf(fact, ledger).every((end) => CAUSES[fact.cause](end) && end.lostPower === (fact.cause === 'powerOff')),
    corrupt: ({ cause }) => (cause === 'powerOff' ? 'failed' : 'powerOff'),
  },
  fromMs: {
    holds: (fact, ledger) => fact.fromMs === Math.min(...(endTimes(fact, ledger) ?? [fact.fromMs])),
    corrupt: (fact, ledger) => (endTimes(fact, ledger) ? fact.fromMs - 1 : undefined),
  },
  toMs: {
    holds: (fact, ledger) => fact.toMs === Math.max(...(endTimes(fact, ledger) ?? [fact.toMs])),
    corrupt: (fact, ledger) => (endTimes(fact, ledger) ? fact.toMs + 1 : undefined),
  },
  knownMs: {
    holds: (fact, ledger) => [undefined, fact.knownMs].includes(knownTime(fact, ledger)),
    corrupt: (fact, ledger) =>
      knownTime(fact, ledger) === undefined ? undefined : fact.knownMs === null ? fact.toMs : null,
  },
  asOfMs: {
    holds: (fact, ledger) => fact.asOfMs <= ledger.endMs && haveAllEnded(fact, ledger),
    corrupt: (fact) => (fact.hadStarted && fact.knownMs === null ? fact.toMs - 1 : undefined),
  },
}

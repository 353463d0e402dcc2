/**
 * Computes the status shown above each lane (column) of the sequence diagram: how many agents and tasks there are, and
 * what is down. An ordinal is the index of a trace record.
 */
import { getOrAdd } from '#base/collections.ts'
import { lastAtMost } from '#base/search.ts'
import { componentsOf } from '../trace/components.ts'
import { historyOf } from '../history/history.ts'
import { troubledComponentsUntil, isProcessRunning, stepAt } from '../history/steps.ts'
import type { History, Task } from '../history/types.ts'
import type { LaneId } from '../overview/chapter.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { IntColumn } from '../trace/columns.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import { seriesIndex } from '../trace/seriesIndex.ts'

export interface LaneFacts {
  /** Registered and active agents, as the master knows them. */
  readonly agents: number
  /** Tasks whose processes run, also on agents that the master has lost. */
  readonly runningTasks: number
  /** Running tasks that the master has given up. */
  readonly outOfContact: number
  readonly agentsDown: number
  /** Lanes whose components are all down, with the ordinal at which the last one went down. */
  readonly down: ReadonlyMap<LaneId, number>
}

type Run = Pick<TraceMoment, 'trace' | 'scenario'>

const TASK_COUNTS = new WeakMap<History, TaskCounts>()

export function laneFacts(run: Run, ordinal: number): LaneFacts {
  const { joins, leaves } = agentChanges(run.trace)
  const history = historyOf(run)
  const countSoFar = (ordinals: number[]): number => lastAtMost(ordinals, ordinal) + 1
  return {
    agents: countSoFar(joins) - countSoFar(leaves),
    ...getOrAdd(TASK_COUNTS, history, () => new TaskCounts()).at(history, ordinal),
    ...downAt(run, ordinal),
  }
}

function downAt(run: Run, ordinal: number): Pick<LaneFacts, 'agentsDown' | 'down'> {
  const down = new Map<LaneId, number>()
  const agentDownOrdinals: number[] = []
  for (const { id, kind, steps } of troubledComponentsUntil(historyOf(run), ordinal)) {
    const step = stepAt(steps, ordinal)
    // A recovering component has been started again, so it does not count as down.
    if (!step?.states.includes('down') || step.down === 'recovering') continue
    if (kind === 'agent') agentDownOrdinals.push(step.ordinal)
    else down.set(kind === 'master' ? 'master' : `framework:${id}`, step.ordinal)
  }
  const agentsDown = agentDownOrdinals.length
  if (agentsDown > 0 && agentsDown >= componentsOf(run.scenario).agents.length) {
    const lastDownOrdinal = agentDownOrdinals.reduce((a, b) => Math.max(a, b))
    down.set('agents', lastDownOrdinal)
  }
  return { agentsDown, down }
}

function setMembership(tasks: Set<Task>, task: Task, isMember: boolean): void {
  if (isMember) tasks.add(task)
  else tasks.delete(task)
}

/** Stores the task counts after every change, because counting 50,000 tasks at each move of the cursor is too slow. */
class TaskCounts {
  /** A table with a row for each change: its record, and the sizes that the two sets below had after it. */
  private readonly ordinals = new IntColumn()
  private readonly countColumns = { running: new IntColumn(), outOfContact: new IntColumn() }
  private readonly running = new Set<Task>()
  private readonly outOfContact = new Set<Task>()
  /** Tasks whose process has started and not exited. */
  private readonly withLiveProcess = new Set<Task>()
  private eventsRead = 0
  private processChangesRead = 0

  at(history: History, ordinal: number): Pick<LaneFacts, 'runningTasks' | 'outOfContact'> {
    this.readUntil(history, ordinal)
    const index = this.ordinals.lastAtMost(ordinal)
    if (index < 0) return { runningTasks: 0, outOfContact: 0 }
    return { runningTasks: this.countColumns.running.at(index), outOfContact: this.countColumns.outOfContact.at(index) }
  }

  /** Merges two lists in the order of the trace: the master's view of the tasks, and the starts and exits of processes. */
  private readUntil({ events, processChanges }: History, ordinal: number): void {
    for (;;) {
      const event = events[this.eventsRead]
      const change = processChanges[this.processChangesRead]
      const eventOrdinal = event?.step.ordinal ?? Infinity
      if (change && change.ordinal <= Math.min(eventOrdinal, ordinal)) {
        this.processChangesRead += 1
        setMembership(this.withLiveProcess, change.task, change.isAlive)
        this.recount(change.task, change.ordinal)
      } else if (event && eventOrdinal <= ordinal) {
        this.eventsRead += 1
        if (event.kind === 'task') this.recount(event.task, eventOrdinal)
      } else return
    }
  }

  private recount(task: Task, ordinal: number): void {
    const { state, discrepancy } = stepAt(task.steps, ordinal) ?? {}
    // `isProcessRunning` misses a process whose TASK_RUNNING has not reached the master, so those are added.
    const mayBeUnreported = this.withLiveProcess.has(task) && state !== 'ended'
    setMembership(this.running, task, mayBeUnreported || isProcessRunning(task, ordinal))
    setMembership(this.outOfContact, task, discrepancy === 'stillRunning')
    this.ordinals.push(ordinal)
    this.countColumns.running.push(this.running.size)
    this.countColumns.outOfContact.push(this.outOfContact.size)
  }
}

/** The ordinals at which an agent becomes active, and those at which one stops being so; both ascending. */
const agentChanges = memoizePerTrace((trace) => {
  const joins: number[] = []
  const leaves: number[] = []
  // Each agent has a time series, with the value 1 while it is active. The samples (points) of all series are numbered
  // in one sequence: `points` has the numbers of one series, and those below `pointsRead` have been read.
  let pointsRead = 0
  /** Reads the new points. `memoizePerTrace` calls it at every access. */
  function grow(): void {
    if (pointsRead === trace.pointCount) return
    for (const { points, ordinals, values } of seriesIndex(trace).withTopic('agent')) {
      const firstUnread = lastAtMost(points, pointsRead - 1) + 1
      for (let index = firstUnread; index < points.length; index += 1) {
        const [wasActive, isActive] = [values[index - 1] === 1, values[index] === 1]
        if (isActive && !wasActive) joins.push(ordinals[index] as number)
        if (wasActive && !isActive) leaves.push(ordinals[index] as number)
      }
    }
    for (const list of [joins, leaves]) list.sort((a, b) => a - b)
    pointsRead = trace.pointCount
  }
  return { joins, leaves, grow }
})

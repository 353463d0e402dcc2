/**
 * Computes the status shown above each lane (column) of the sequence diagram: how many agents and tasks there are, and
 * what is down. An ordinal is the index of a trace record.
 */
import { getOrAdd } from '#base/collections.ts'
import { lastAtMost } from '#base/search.ts'
import { componentsOf } from '../trace/components.ts'
import { historyOf } from '../history/history.ts'
import { componentsUntil, isProcessRunning, stepAt } from '../history/steps.ts'
import type { History, Task } from '../history/types.ts'
import type { LaneId } from '../overview/chapter.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { IntColumn } from '../trace/columns.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import { seriesIndex } from '../trace/seriesIndex.ts'

export interface LaneFacts {
  /** Registered and active agents, as the master knows them. */
  readonly agents: number
  /** Tasks whose processes run, whatever the master believes. */
  readonly runningTasks: number
  /** Running tasks that the master has given up. */
  readonly outOfContact: number
  readonly agentsDown: number
  /** Lanes whose components are all down, with the ordinal at which the last one went down. */
  readonly down: ReadonlyMap<LaneId, number>
}

type Run = Pick<TraceMoment, 'trace' | 'scenario'>

function downAt(run: Run, ordinal: number): Pick<LaneFacts, 'agentsDown' | 'down'> {
  const down = new Map<LaneId, number>()
  const agentDownOrdinals: number[] = []
  for (const { id, kind, steps } of componentsUntil(historyOf(run), ordinal)) {
    const step = stepAt(steps, ordinal)
    if (!step?.states.includes('down') || step.down === 'recovering') continue
    if (kind === 'agent') agentDownOrdinals.push(step.ordinal)
    else down.set(kind === 'master' ? 'master' : `framework:${id}`, step.ordinal)
  }
  if (agentDownOrdinals.length > 0 && agentDownOrdinals.length >= componentsOf(run.scenario).agents.length)
    down.set(
      'agents',
      agentDownOrdinals.reduce((a, b) => Math.max(a, b)),
    )
  return { agentsDown: agentDownOrdinals.length, down }
}

/** Stores the task counts after every change, because counting 50,000 tasks at each move of the cursor is too slow. */
class TaskCounts {
  private readonly ordinals = new IntColumn()
  private readonly columns = { running: new IntColumn(), outOfContact: new IntColumn() }
  private readonly running = new Set<Task>()
  private readonly outOfContact = new Set<Task>()
  private readonly alive = new Set<Task>()
  private eventsRead = 0
  private changesRead = 0

  at(history: History, ordinal: number): Pick<LaneFacts, 'runningTasks' | 'outOfContact'> {
    for (let event; (event = history.events[this.eventsRead]) && event.step.ordinal <= ordinal; this.eventsRead += 1) {
      this.readProcesses(history, event.step.ordinal)
      if (event.kind === 'task') this.count(event.task, event.step.ordinal)
    }
    this.readProcesses(history, ordinal)
    const k = this.ordinals.lastAtMost(ordinal)
    if (k < 0) return { runningTasks: 0, outOfContact: 0 }
    return { runningTasks: this.columns.running.at(k), outOfContact: this.columns.outOfContact.at(k) }
  }

  /** Applies real process starts and exits. A task's steps are the master's view, which lags if an update is lost. */
  private readProcesses({ processChanges }: History, ordinal: number): void {
    for (let change; (change = processChanges[this.changesRead]) && change.ordinal <= ordinal; this.changesRead += 1) {
      this.alive[change.isAlive ? 'add' : 'delete'](change.task)
      this.count(change.task, change.ordinal)
    }
  }

  private count(task: Task, ordinal: number): void {
    const { state, discrepancy } = stepAt(task.steps, ordinal) ?? {}
    const runs = (this.alive.has(task) && state !== 'ended') || isProcessRunning(task, ordinal)
    this.running[runs ? 'add' : 'delete'](task)
    this.outOfContact[discrepancy === 'stillRunning' ? 'add' : 'delete'](task)
    this.ordinals.push(ordinal)
    this.columns.running.push(this.running.size)
    this.columns.outOfContact.push(this.outOfContact.size)
  }
}

const COUNTS = new WeakMap<History, TaskCounts>()

/** The ordinals at which an agent becomes active, and those at which one stops being so; both ascending. */
const agentChanges = memoizePerTrace((trace) => ({
  pointsRead: 0,
  joins: [] as number[],
  leaves: [] as number[],
  grow(): void {
    if (this.pointsRead === trace.pointCount) return
    // An agent's time series has the value 1 while it is active. Only the points since the last call are read.
    for (const { points, ordinals, values } of seriesIndex(trace).withTopic('agent'))
      for (let k = points.length - 1; (points[k] ?? -1) >= this.pointsRead; k -= 1)
        if ((values[k] === 1) !== (values[k - 1] === 1))
          this[values[k] === 1 ? 'joins' : 'leaves'].push(ordinals[k] as number)
    for (const list of [this.joins, this.leaves]) list.sort((a, b) => a - b)
    this.pointsRead = trace.pointCount
  },
}))

export function laneFacts(run: Run, ordinal: number): LaneFacts {
  const { joins, leaves } = agentChanges(run.trace)
  const history = historyOf(run)
  return {
    // The difference of the two indexes is the number of joins minus the number of leaves so far.
    agents: lastAtMost(joins, ordinal) - lastAtMost(leaves, ordinal),
    ...getOrAdd(COUNTS, history, () => new TaskCounts()).at(history, ordinal),
    ...downAt(run, ordinal),
  }
}

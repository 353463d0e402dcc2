/**
 * Counts the tasks whose processes run at a trace record, which is given by its index (ordinal). Going through 50,000
 * tasks at each step of the playback would be too slow, so we read the run's history once, and store the counts after
 * every change.
 *
 * The history has two lists for this. `processChanges` has the real starts and exits of the processes. `events` has
 * each new step of a task: its `state` as the master knows it, and a `discrepancy` if the master is wrong.
 */
import { getOrAdd } from '#base/collections.ts'
import { isProcessRunning, stepAt } from '#facts/history/steps.ts'
import type { History, Task } from '#facts/history/types.ts'
import { IntColumn } from '#facts/trace/columns.ts'

export interface TaskCounts {
  /** Tasks whose processes run, also on agents that the master has lost. */
  readonly runningTasks: number
  /** Running tasks that the master has given up. */
  readonly outOfContact: number
  /** Running tasks that the master still has as staging or starting. */
  readonly unreported: number
}

const counters = new WeakMap<History, TaskCounter>()

export function taskCountsAt(history: History, ordinal: number): TaskCounts {
  return getOrAdd(counters, history, () => new TaskCounter()).at(history, ordinal)
}

function setMembership(tasks: Set<Task>, task: Task, isMember: boolean): void {
  if (isMember) tasks.add(task)
  else tasks.delete(task)
}

class TaskCounter {
  /** A table with a row for each change: its record, and the sizes that the next three sets had after it. */
  private readonly ordinals = new IntColumn()
  private readonly countColumns = {
    running: new IntColumn(),
    outOfContact: new IntColumn(),
    unreported: new IntColumn(),
  }
  private readonly running = new Set<Task>()
  private readonly outOfContact = new Set<Task>()
  private readonly unreported = new Set<Task>()
  /** Tasks whose process has started and not exited. */
  private readonly withLiveProcess = new Set<Task>()
  /** Tasks whose process has exited, whether or not the master knows. */
  private readonly withDeadProcess = new Set<Task>()
  private eventsRead = 0
  private processChangesRead = 0

  at(history: History, ordinal: number): TaskCounts {
    this.readUntil(history, ordinal)
    const index = this.ordinals.lastAtMost(ordinal)
    if (index < 0) return { runningTasks: 0, outOfContact: 0, unreported: 0 }
    const { running, outOfContact, unreported } = this.countColumns
    return { runningTasks: running.at(index), outOfContact: outOfContact.at(index), unreported: unreported.at(index) }
  }

  /** Reads on in both lists, always taking the entry that comes first in the trace. */
  private readUntil({ events, processChanges }: History, ordinal: number): void {
    for (;;) {
      const event = events[this.eventsRead]
      const change = processChanges[this.processChangesRead]
      const eventOrdinal = event?.step.ordinal ?? Infinity
      if (change && change.ordinal <= Math.min(eventOrdinal, ordinal)) {
        this.processChangesRead += 1
        setMembership(this.withLiveProcess, change.task, change.isAlive)
        setMembership(this.withDeadProcess, change.task, !change.isAlive)
        this.recount(change.task, change.ordinal)
      } else if (event && eventOrdinal <= ordinal) {
        this.eventsRead += 1
        if (event.kind === 'task') this.recount(event.task, eventOrdinal)
      } else return
    }
  }

  private recount(task: Task, ordinal: number): void {
    const { state, discrepancy } = stepAt(task.steps, ordinal) ?? {}
    // `isProcessRunning` goes by the steps, which show a start only once TASK_RUNNING has reached the master. To count
    // the task from its real start, we also go by `processChanges`.
    const runsByProcessChanges = this.withLiveProcess.has(task) && state !== 'ended'
    setMembership(
      this.running,
      task,
      runsByProcessChanges || (!this.withDeadProcess.has(task) && isProcessRunning(task, ordinal)),
    )
    setMembership(this.outOfContact, task, discrepancy === 'stillRunning')
    setMembership(this.unreported, task, runsByProcessChanges && state === 'launching')
    this.ordinals.push(ordinal)
    this.countColumns.unreported.push(this.unreported.size)
    this.countColumns.running.push(this.running.size)
    this.countColumns.outOfContact.push(this.outOfContact.size)
  }
}

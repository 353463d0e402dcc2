/**
 * Follows the real processes of tasks while a trace is read, so that the history can tell where the master is wrong: a
 * task may be dead while the master has it as running, and the other way round. A task's `known` holds what the
 * trace has told about it so far, and this file writes the state of the process there. `log` has the current time.
 */
import type { ComponentWriter } from './components.ts'
import type { Frameworks, TrackedTask } from './frameworks.ts'
import type { HistoryLog } from './log.ts'
import { taskWhere } from './reusedIds.ts'
import { IN_FLIGHT_MS } from './steps.ts'
import { hasEndedForGood, type TaskProcess } from './taskKnowledge.ts'

export interface ProcessId {
  readonly taskId: string
  /** Given only if two frameworks use the task id. */
  readonly framework?: string
}

const ALIVE: TaskProcess = { state: 'alive' }
const NOT_STARTED: TaskProcess = { state: 'notStarted' }

export class ProcessTracker {
  private readonly log: HistoryLog
  private readonly components: ComponentWriter
  private readonly frameworks: Frameworks
  private readonly onTaskChanged: (tracked: TrackedTask) => void
  /** Task ids of processes that started before the master knew their task, as in an imported cluster. */
  private readonly unclaimedTaskIds = new Set<string>()
  /** The times of the exits whose status update may still be on its way to the master, oldest first. */
  private readonly recentExitMsByTask = new Map<TrackedTask, number>()

  constructor(
    log: HistoryLog,
    components: ComponentWriter,
    frameworks: Frameworks,
    onTaskChanged: (tracked: TrackedTask) => void,
  ) {
    this.log = log
    this.components = components
    this.frameworks = frameworks
    this.onTaskChanged = onTaskChanged
  }

  /** Returns the process of a task that the master has just heard of, and takes it off the unclaimed ones. */
  claim(taskId: string): TaskProcess {
    const hasStarted = this.unclaimedTaskIds.delete(taskId)
    return hasStarted ? ALIVE : NOT_STARTED
  }

  onStart(id: ProcessId, machine: string): void {
    const tracked = this.findTask(id, (process) => process.state !== 'alive')
    if (!tracked) {
      this.unclaimedTaskIds.add(id.taskId)
      return
    }
    // A pod's executor ignores kills while it launches containers, so one that starts during a drain keeps running.
    if (tracked.task.workload.kind === 'pod') tracked.known.isDrainBegun = false
    this.recentExitMsByTask.delete(tracked)
    tracked.processMachine = machine
    this.setProcess(tracked, ALIVE)
  }

  onExit(id: ProcessId, machine: string): void {
    const tracked = this.findTask(id, (process) => process.state === 'alive', machine)
    if (!tracked) {
      this.unclaimedTaskIds.delete(id.taskId)
      return
    }
    const wasAgentDown = this.components.wasDownUntilNow(tracked.task.agent)
    this.recentExitMsByTask.set(tracked, this.log.atMs)
    this.setProcess(tracked, { state: 'dead', wasAgentDown, isUpdateOverdue: false })
  }

  /** Marks the tasks that the master still has as running although their processes ended a while ago. */
  onTimePassed(): void {
    for (const [tracked, exitMs] of this.recentExitMsByTask) {
      if (this.log.atMs - exitMs <= IN_FLIGHT_MS) return // The remaining exits are even more recent.
      this.recentExitMsByTask.delete(tracked)
      const { status, process } = tracked.known
      if (status !== 'TASK_RUNNING' || process.state !== 'dead') continue
      process.isUpdateOverdue = true
      this.onTaskChanged(tracked)
    }
  }

  /** Searches the given framework, or else all, for a task with this id whose process matches. */
  private findTask(
    id: ProcessId,
    matches: (process: TaskProcess) => boolean,
    machine?: string,
  ): TrackedTask | undefined {
    return this.frameworks.find(id.framework, ({ tasks }) => {
      const newest = tasks.get(id.taskId)
      const tracked = newest && taskWhere(newest, ({ processMachine }) => processMachine === machine)
      if (!tracked || !matches(tracked.known.process)) return undefined
      // A process may outlive its task, after a teardown or under BCS' daemon.
      return tracked.known.process.state === 'alive' || !hasEndedForGood(tracked.known) ? tracked : undefined
    })
  }

  private setProcess(tracked: TrackedTask, process: TaskProcess): void {
    tracked.known.process = process
    const { ordinal, atMs } = this.log
    const change = { ordinal, atMs, task: tracked.task, isAlive: process.state === 'alive' }
    this.log.processChanges.push(change)
    tracked.task.processChanges.push(change)
    if (!hasEndedForGood(tracked.known)) this.onTaskChanged(tracked)
  }
}

/**
 * Writes the history of tasks while a trace is read. Each handler updates what is known about a task (`known`) and then
 * calls `recordStep`, which appends a step (an entry of the task's history) if the task's visible state has changed.
 * A task is tracked once the master has heard of it. `log` is the history being written, and has the current time.
 */
import { getOrAdd, pushTo } from '#base/collections.ts'
import type { CausePoint } from '#model/trace/causes.ts'
import type { ComponentWriter } from './components.ts'
import type { Frameworks, TrackedTask } from './frameworks.ts'
import type { HistoryLog } from './log.ts'
import { ProcessTracker } from './processes.ts'
import { ProgramTracker } from './programs.ts'
import { isEndStatus, type TaskStatusRecord } from './records.ts'
import { taskWhere } from './reusedIds.ts'
import { applyNote, hasEndedForGood, mayReturn } from './taskKnowledge.ts'
import { nextTaskStep } from './taskStep.ts'
import type { Component, ComponentState, ComponentStep } from './types.ts'

/** Whether a record is about a new task, for which the framework has used the id of an earlier one. */
function isIdReused({ task, known }: TrackedTask, { status, agent }: TaskStatusRecord): boolean {
  const isOnOtherAgent = agent !== '' && task.agent !== '' && agent !== task.agent
  if (isOnOtherAgent) return true
  if (status !== 'TASK_STAGING' || !isEndStatus(known.status)) return false
  // An ended task is staging again. It is the same task only if it was lost before its process started.
  const wasLostInLaunch = mayReturn(known) && known.process.state === 'notStarted' && known.endNote === null
  return !wasLostInLaunch
}

export class TaskWriter {
  readonly processes: ProcessTracker
  readonly programs: ProgramTracker
  private readonly log: HistoryLog
  private readonly components: ComponentWriter
  private readonly frameworks: Frameworks
  /** The tasks that have not ended, or that the master has only lost track of, so that they may return. */
  private readonly liveTasksByAgent = new Map<string, Set<TrackedTask>>()
  /** How often the master has crashed. */
  private masterCrashes = 0

  constructor(log: HistoryLog, components: ComponentWriter, frameworks: Frameworks) {
    this.log = log
    this.components = components
    this.frameworks = frameworks
    this.programs = new ProgramTracker(log, components, frameworks)
    this.processes = new ProcessTracker(log, components, frameworks, (tracked) => this.recordStep(tracked))
  }

  /** `tracked` is the known task with the record's id, if any. Returns the task that has the status. */
  onMasterStatus(record: TaskStatusRecord, tracked: TrackedTask | undefined): TrackedTask {
    const isRelaunch =
      record.status === 'TASK_STAGING' && this.frameworks.ensure(record.framework).isLaunchedUnderNewId(record.taskId)
    const subject = tracked && !isRelaunch && !isIdReused(tracked, record) ? tracked : this.trackNewTask(record)
    this.setStatus(subject, record)
    return subject
  }

  /**
   * A scheduler is told that a task has ended. We record that only if the master has no status for the task: it has
   * refused the launch, or has forgotten the task in a failover.
   */
  onSchedulerSeesEnd(record: TaskStatusRecord): void {
    const { framework, taskId, agent, status } = record
    const tracked = this.frameworks.ensure(framework).tasks.get(taskId)
    if (!tracked) {
      // A scheduler may also ask about an id that it has never launched; the answer then names no agent.
      const wasLaunched =
        agent !== '' ||
        status === 'TASK_ERROR' ||
        status === 'TASK_DROPPED' ||
        record.reason === 'REASON_INVALID_OFFERS'
      if (wasLaunched) this.setStatus(this.trackNewTask(record), record)
    } else if (this.isForgottenByMaster(tracked) && tracked.known.status !== 'TASK_UNREACHABLE') {
      this.setStatus(tracked, record)
    }
  }

  /** In a note, a component records what no Mesos message tells: what it wants to run, or why it kills a task. */
  onNote(note: CausePoint): void {
    if (note.note === 'health') return this.programs.onHealth(note)
    const framework = this.frameworks.ensure(note.framework)
    if (note.note === 'workload') return framework.ensureWorkload(note.id, note.kind).setDesiredState(note)
    if (note.note === 'job') return framework.ensureWorkload(note.id, 'job').setUnlaunched(note.unlaunched)
    // `fresh`: the scheduler has started without its stored state, so it wants nothing any more.
    if (note.note === 'fresh') {
      // A second scheduler without that state registers as another framework, and the first carries on.
      if (this.components.hasSeveralProcesses(note.framework)) return
      return framework.workloads.forEach((workload) => workload.clearDesiredState())
    }
    const newest = framework.tasks.get(note.task)
    if (!newest) return pushTo(framework.notesOfUntrackedTasks, note.task, note)
    const tracked = note.note === 'end' ? taskWhere(newest, ({ known }) => !known.isUp && !known.endNote) : newest
    applyNote(tracked.known, note)
    if (note.note === 'probe' || note.note === 'finished') this.programs.review(tracked)
    else this.recordStep(tracked)
  }

  /** An outage of an agent or of the master changes what the master can know, so we review the affected tasks. */
  onComponentChange({ id, kind }: Component, step: ComponentStep): void {
    if (kind === 'agent') this.onAgentChange(id, step.states)
    this.programs.onOutage()
    if (kind !== 'master') return
    if (step.down === 'crash') this.masterCrashes += 1
    for (const tasks of this.liveTasksByAgent.values()) for (const tracked of tasks) this.recordStep(tracked)
  }

  private onAgentChange(agent: string, states: readonly ComponentState[]): void {
    if (this.components.isPoweredOff(agent)) this.programs.onPowerOff(agent)
    for (const tracked of this.liveTasksByAgent.get(agent) ?? []) {
      // The master reports nothing about a task that it has forgotten, so the status is inferred from the agent's.
      if (this.isForgottenByMaster(tracked)) {
        if (states.includes('removed')) tracked.known.status = 'TASK_GONE_BY_OPERATOR'
        else if (states.includes('unreachable')) tracked.known.status = 'TASK_UNREACHABLE'
      }
      this.recordStep(tracked)
    }
  }

  /** After a failover, the master does not know a task until the task's agent reregisters. */
  private isForgottenByMaster({ known, masterCrashesAtLastStatus }: TrackedTask): boolean {
    return masterCrashesAtLastStatus < this.masterCrashes && !isEndStatus(known.status)
  }

  private trackNewTask({ framework, taskId, agent }: TaskStatusRecord): TrackedTask {
    const process = this.processes.claim(taskId) // It may have started before the master heard of the task.
    const tracked = this.frameworks.ensure(framework).trackNewTask(taskId, agent, process)
    this.programs.claim(tracked)
    return tracked
  }

  private setStatus(tracked: TrackedTask, { status, reason }: TaskStatusRecord): void {
    tracked.masterCrashesAtLastStatus = this.masterCrashes
    tracked.known.status = status
    tracked.known.reason = reason
    // An earlier KILL may never have reached the agent, so a task that returns counts as running, not as stopping.
    if (status === 'TASK_UNREACHABLE') tracked.known.isKillReceived = false
    this.recordStep(tracked)
  }

  private recordStep(tracked: TrackedTask): void {
    const { log, components } = this
    const { task, known, workloadWriter, instance } = tracked
    const liveTasks = getOrAdd(this.liveTasksByAgent, task.agent, () => new Set())
    if (hasEndedForGood(known)) liveTasks.delete(tracked)
    else liveTasks.add(tracked)

    const agentStates = components.statesOf(task.agent)
    const isMasterDown = components.statesOf('master').includes('down')
    const outages = { agentStates, isMasterDown, isPoweredOff: components.isPoweredOff(task.agent) }
    const step = nextTaskStep({ ordinal: log.ordinal, atMs: log.atMs, task, known, ...outages })
    if (!step) return
    task.steps.push(step)
    log.events.push({ kind: 'task', step, task })
    workloadWriter.recount(instance, task.version)
  }
}

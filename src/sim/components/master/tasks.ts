/**
 * The master's records of tasks. The exported functions update a task's record and send an event to its
 * state machine (`machines/task.ts`), which at once runs these actions:
 * - The first live state, such as TASK_STAGING: `holdResources` counts the task's resources as used.
 * - A terminal state: `freeResources`.
 * - `acknowledged`: `complete` moves the record to the framework's completed tasks.
 * - `unreachable`, or `lostWithAgent` for a TASK_LOST or an ended task: `freeResources`, then `moveToUnreachable`.
 * `recordTaskChange` and `recordCause` only write to the trace, the log of the run that the UI shows.
 * Source: master.cpp, addTask, updateTask, removeTask; master.hpp, Framework, Slave.
 */
import { secondsAt } from '#base/units.ts'
import { must } from '#base/assert.ts'
import { isTerminal } from '#model/taskState.ts'
import { appendFullStatus } from '../seenStatuses.ts'
import type { AgentRecord, FrameworkRecord, MasterApi, TaskRecord } from './data.ts'
import { agentMachineId, unusedMachineKey, taskKey, taskMachineId } from './lookUp.ts'
import { addUsedResources, releaseResources } from './usage.ts'
import type { TaskInput } from './machines/task.ts'
import { recordCause } from '../causes.ts'
import { recordTaskChange } from './series.ts'

type NewTask = Pick<TaskRecord, 'taskId' | 'name' | 'executorId' | 'role' | 'resources' | 'state'> &
  Partial<Pick<TaskRecord, 'reason' | 'forwardedState' | 'forwardedUuid' | 'statuses'>>

/** Adds a task on a registered agent. A task that returns with its unreachable agent keeps its state machine. */
export function addTask(api: MasterApi, framework: FrameworkRecord, agent: AgentRecord, newTask: NewTask): void {
  const { taskId, state, reason = null, statuses = [], forwardedState, forwardedUuid } = newTask
  const unreachable = framework.unreachable.get(taskId)
  // An unreachable task with this id on another agent is a different task, and is forgotten.
  const isReturning = unreachable?.slaveId === agent.id
  if (unreachable && !isReturning) api.removeMachine(taskMachineId(unreachable))
  framework.unreachable.delete(taskId)
  framework.completed.delete(taskId)
  const record = isReturning ? unreachable : newRecord(api, framework, agent, newTask)
  const task: TaskRecord = Object.assign(record, { state, reason, statuses, forwardedState, forwardedUuid })
  framework.tasks.set(taskId, task)
  agent.tasks.set(taskKey(framework.id, taskId), task)
  if (!isReturning) api.spawn('master/task', taskMachineId(task), { frameworkId: framework.id, taskId })
  api.sendEvent(taskMachineId(task), { type: state })
  recordTaskChange(api, task, /* live */ !isTerminal(state))
}

function newRecord(api: MasterApi, framework: FrameworkRecord, agent: AgentRecord, newTask: NewTask) {
  const key = unusedMachineKey(api, 'task', newTask.taskId, framework.key)
  return { key, frameworkId: framework.id, slaveId: agent.id, holdsResources: false, lastTracedState: '', ...newTask }
}

/** Changes the state of a task's record. A terminal state does not change. */
export function applyReportedState(api: MasterApi, task: TaskRecord, state: string, reason: string | null): void {
  if (isTerminal(task.state)) return
  const isAccepted = api.sendEvent(taskMachineId(task), { type: state })
  if (isAccepted) setState(api, task, state, reason)
}

function setState(api: MasterApi, task: TaskRecord, state: string, reason: string | null): void {
  task.state = state
  task.reason = reason
  recordTaskChange(api, task, /* live */ !isTerminal(state))
}

/** Moves a task to the completed ones: its terminal update was acknowledged, or the master itself ended it. */
export function completeTask(api: MasterApi, task: TaskRecord): void {
  api.sendEvent(taskMachineId(task), { type: 'acknowledged' })
}

/** Adds a status created by the master to the task's statuses, even if the task has ended. Source: updateTask. */
function appendMasterStatus(api: MasterApi, task: TaskRecord, state: string, reason: string): void {
  const timestamp = secondsAt(api.now)
  task.statuses = appendFullStatus(task.statuses, { state, timestamp, source: 'SOURCE_MASTER', reason })
}

/** Ends a task by decision of the master, regardless of the agent. */
export function endTask(api: MasterApi, task: TaskRecord, state: string, reason: string): void {
  appendMasterStatus(api, task, state, reason)
  if (!isTerminal(task.state)) {
    api.sendEvent(taskMachineId(task), { type: state })
    setState(api, task, state, reason)
  }
  completeTask(api, task)
}

/** Moves a task of an unreachable agent to the unreachable ones, from which it may return. */
export function markTaskUnreachable(api: MasterApi, task: TaskRecord, state: string, reason: string): void {
  const isLive = !isTerminal(task.state)
  appendMasterStatus(api, task, state, reason)
  if (isLive) {
    task.state = state
    task.reason = reason
  }
  const isUnreachable = isLive && state === 'TASK_UNREACHABLE'
  api.sendEvent(taskMachineId(task), { type: isUnreachable ? 'unreachable' : 'lostWithAgent' })
  recordTaskChange(api, task, /* live */ false)
}

export function frameworkOf(api: MasterApi, { frameworkId }: TaskInput): FrameworkRecord {
  return must(api.data.frameworks.get(frameworkId), `the master knows the framework ${frameworkId}`)
}

/** The records of the task whose state machine runs the current action. */
function currentRecords(api: MasterApi): { framework: FrameworkRecord; task: TaskRecord } {
  const { taskId } = api.context as TaskInput
  const framework = frameworkOf(api, api.context as TaskInput)
  const task = framework.tasks.get(taskId) ?? framework.unreachable.get(taskId)
  return { framework, task: must(task, `the master knows the task ${taskId}`) }
}

/** Entry action of live states: counts the task's resources as used on its agent. */
function holdResources(api: MasterApi): void {
  const { task } = currentRecords(api)
  const agent = api.data.agents.get(task.slaveId)
  task.holdsResources = true
  if (agent) addUsedResources(api, agent, task.frameworkId, task.resources)
}

/** Exit action of live states: releases the resources at once, before any acknowledgement. */
function freeResources(api: MasterApi): void {
  const { task } = currentRecords(api)
  const agent = api.data.agents.get(task.slaveId)
  task.holdsResources = false
  if (agent) releaseResources(api, agent, task.frameworkId, task)
}

function complete(api: MasterApi): void {
  const { framework, task } = currentRecords(api)
  leaveAgent(api, task)
  moveToCompleted(api, framework, task)
}

function moveToCompleted(api: MasterApi, framework: FrameworkRecord, task: TaskRecord): void {
  framework.tasks.delete(task.taskId)
  framework.unreachable.delete(task.taskId)
  framework.completed.delete(task.taskId) // A reused task id moves to the end.
  framework.completed.set(task.taskId, task)
  dropOldest(framework.completed, api.scenario.master.maxCompletedTasksPerFramework)
  api.removeMachine(taskMachineId(task))
}

function moveToUnreachable(api: MasterApi): void {
  const { framework, task } = currentRecords(api)
  framework.tasks.delete(task.taskId)
  leaveAgent(api, task)
  framework.unreachable.set(task.taskId, task)
  const dropped = dropOldest(framework.unreachable, api.scenario.master.maxUnreachableTasksPerFramework)
  if (dropped) api.removeMachine(taskMachineId(dropped))
}

/** Removes and returns the oldest entry if there are more than `maxSize`. */
export function dropOldest<V>(entries: Map<string, V>, maxSize: number): V | undefined {
  const [oldest] = entries
  if (!oldest || entries.size <= maxSize) return undefined
  entries.delete(oldest[0])
  return oldest[1]
}

export const TASK_EFFECTS = { holdResources, freeResources, complete, moveToUnreachable }

/** Removes the task from its agent's tasks and kills. */
function leaveAgent(api: MasterApi, task: TaskRecord): void {
  const agent = api.data.agents.get(task.slaveId)
  if (!agent) return
  agent.tasks.delete(taskKey(task.frameworkId, task.taskId))
  const killed = agent.killed.get(task.frameworkId)
  killed?.delete(task.taskId)
  if (killed?.size === 0) agent.killed.delete(task.frameworkId)
}

/**
 * Marks a draining agent as drained if it has no tasks and operations left. Checked when the drain starts, with each
 * acknowledgement, and with the agent's report after a registration; not when tasks are removed by a teardown or a
 * broken link. Source: master.cpp, checkAndTransitionDrainingAgent and its callers.
 */
export function checkDrained(api: MasterApi, agent: AgentRecord): void {
  const drain = api.data.draining.get(agent.id)
  if (drain?.state !== 'DRAINING' || agent.tasks.size > 0 || agent.operations.size > 0) return
  api.sendEvent(agentMachineId(agent), { type: 'drained', markGone: drain.markGone })
}

/** Records a removed framework's tasks as TASK_KILLED; sends no updates. Source: master.cpp, removeFramework. */
export function removeTasksOf(api: MasterApi, framework: FrameworkRecord): void {
  for (const task of framework.tasks.values()) endTask(api, task, 'TASK_KILLED', 'REASON_FRAMEWORK_REMOVED')
  for (const task of framework.unreachable.values()) {
    appendMasterStatus(api, task, 'TASK_KILLED', 'REASON_FRAMEWORK_REMOVED')
    if (!isTerminal(task.state)) setState(api, task, 'TASK_KILLED', 'REASON_FRAMEWORK_REMOVED')
    moveToCompleted(api, framework, task)
  }
}

/**
 * Removes unreachable tasks of an agent that has returned or was removed. The master forgets those that the agent did
 * not report, without listing them as completed.
 */
export function forgetUnreachable(api: MasterApi, slaveId: string): void {
  for (const framework of api.data.frameworks.values())
    for (const task of framework.unreachable.values())
      if (task.slaveId === slaveId) {
        recordCause(api, { note: 'dropped', framework: framework.name, task: task.taskId })
        framework.unreachable.delete(task.taskId)
        api.removeMachine(taskMachineId(task))
      }
}

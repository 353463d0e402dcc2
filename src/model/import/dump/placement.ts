/**
 * Places the tasks and executors of a dump (a real master's saved `/state` or similar) on the agents of a new scenario.
 * Whatever has no agent or does not fit is left out, with a warning for the user in `notes`.
 */
import { parsePodTaskId } from '../../marathon/ids.ts'
import { formatResources, NO_RESOURCES, type Resources, resourcesOf } from '../../resources.ts'
import { INITIAL_TASK_STATES } from '../../scenario/agent.ts'
import type { ExecutorDocument, RunningDocument } from '../../scenario/document.ts'
import { taskIdError, LONGEST_TASK_ID } from '../../scenario/leaves.ts'
import { isTerminal } from '../../taskState.ts'
import type { Notes } from '../note.ts'
import { allocateOnAgent } from './freeResources.ts'
import type { DumpedAgent, DumpedExecutor, DumpedFramework, DumpedTask } from './read.ts'

/** An agent of the new scenario, with what has been placed on it so far. */
export interface AgentDraft {
  readonly dumped: DumpedAgent
  /** The id in the scenario; `dumped.id` is that of Mesos. */
  readonly id: string
  /** Reduced by each successful `allocateOnAgent`. */
  free: Resources
  /** The resources of the running tasks and of the executors. */
  readonly allocations: Resources[]
  readonly tasks: RunningDocument[]
  readonly executors: ExecutorDocument[]
}

/** A framework of the new scenario, with the tasks that have been placed so far. */
export interface FrameworkDraft {
  readonly dumped: DumpedFramework
  readonly id: string
  readonly role: string
  readonly tasks: PlacedTask[]
}

/** A running task. Its resources have the roles of the reservations from which they were allocated. */
export interface PlacedTask {
  readonly task: DumpedTask
  readonly allocated: Resources
  readonly allocatedToExecutor: Resources
}

export function placeTasksOf(framework: FrameworkDraft, agentsByMesosId: Map<string, AgentDraft>, notes: Notes) {
  const { tasks, executors, unreachable } = framework.dumped
  // Not all versions of the master name an executor's type, but a pod always has the default executor.
  const podExecutorIds = new Set(tasks.filter(({ id }) => parsePodTaskId(id)).map((task) => task.executorId))
  for (const executor of executors) {
    const agent = agentsByMesosId.get(executor.agentId)
    const isDefault = executor.isDefault || podExecutorIds.has(executor.id)
    if (agent) placeExecutor(framework, { ...executor, isDefault }, agent, notes)
    else notes.add('taskWithoutAgent', executor.id)
  }
  for (const id of unreachable) notes.add('unreachable', id)
  const seenIds = new Set<string>()
  for (const task of tasks) {
    const agent = agentsByMesosId.get(task.agentId)
    if (agent && !seenIds.has(task.id)) placeTask(framework, task, agent, notes)
    else notes.add('taskWithoutAgent', task.id)
    seenIds.add(task.id)
  }
}

function placeExecutor(framework: FrameworkDraft, executor: DumpedExecutor, agent: AgentDraft, notes: Notes): void {
  const role = executor.role || framework.role
  const allocated = allocateOnAgent(agent, executor.resources, role)
  if (!allocated) return notes.add('taskTooLarge', executor.id)
  agent.allocations.push(allocated)
  agent.executors.push({
    id: executor.id,
    framework: framework.id,
    ...(allocated.length > 0 && { resources: formatResources(allocated) }),
    ...(role !== framework.role && { role }),
    ...(executor.isDefault && { type: 'DEFAULT' }),
  })
}

function placeTask(framework: FrameworkDraft, task: DumpedTask, agent: AgentDraft, notes: Notes): void {
  const state = INITIAL_TASK_STATES.find((known) => known === task.state)
  const role = task.role || framework.role
  if (state === undefined || task.id.length > LONGEST_TASK_ID || taskIdError(task.id))
    return notes.add('taskUnreadable', task.id)
  // A task that has ended and waits for its acknowledgement uses none of the agent's resources.
  const allocated = isTerminal(state) ? task.resources : allocateOnAgent(agent, task.resources, role)
  if (!allocated) return notes.add('taskTooLarge', task.id)
  // Keys with their default value are left out.
  agent.tasks.push({
    id: task.id,
    framework: framework.id,
    ...(task.name !== '' && task.name !== task.id && { name: task.name }),
    ...(allocated.length > 0 && { resources: formatResources(allocated) }),
    ...(role !== framework.role && { role }),
    ...(task.executorId !== '' && task.executorId !== task.id && { executor: task.executorId }),
    ...(state !== 'TASK_RUNNING' && { state }),
    ...(task.image !== '' && { image: task.image }),
  })
  if (isTerminal(state)) return
  agent.allocations.push(allocated)
  const executor = agent.executors.find((placed) => placed.id === task.executorId && placed.framework === framework.id)
  const allocatedToExecutor = executor?.resources ? resourcesOf(executor.resources) : NO_RESOURCES
  framework.tasks.push({ task, allocated, allocatedToExecutor })
}

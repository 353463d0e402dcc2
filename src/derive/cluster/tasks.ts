/** The tasks on an agent at a moment, and what the agent is doing for them. */
import type { Owner } from '../overview/chapter.ts'
import { stateIndex } from '../panels/stateIndex.ts'
import { type WhyContext, stateOf } from '../why/moment.ts'
import type { AgentView } from './agents.ts'
import { type Amounts, parseAmounts } from './amounts.ts'
import { type NestedDownload, slowestContainer } from '../why/nested.ts'
import { appPointOf } from './apps.ts'
import { masterView, ownerOfTask, taskIndex } from './taskIndex.ts'
import { parsePodTaskId, podExecutorId } from '#model/marathon/ids.ts'

export interface TaskView {
  readonly id: string
  readonly owner: Owner
  /** The master's state, such as `TASK_RUNNING`. */
  readonly state: string
  readonly amounts: Amounts
}

/** In order of launch. Tasks on an agent that the master has lost are included: they may still run. */
export function tasksOn(
  { trace, scenario, ordinal }: WhyContext,
  { id: agent, status }: AgentView,
): readonly TaskView[] {
  const isLost = status === 'cutOff' || status === 'unreachable'
  const tasks: TaskView[] = []
  for (const entry of taskIndex(trace).byAgent.get(agent) ?? []) {
    const seen = masterView(trace, entry, ordinal)
    if (seen?.point.agent !== agent) continue
    const { state, resources } = seen.point
    if (seen.isLive || (isLost && state === 'TASK_UNREACHABLE'))
      tasks.push({ id: entry.id, owner: ownerOfTask(scenario, entry), state, amounts: parseAmounts(resources) })
  }
  return tasks
}

export interface TaskMarks {
  /** Only during an upgrade or a restart of its app. */
  readonly version: 'old' | 'new' | null
  /** Null without checks. */
  readonly health: 'healthy' | 'unhealthy' | 'unchecked' | 'notReady' | null
}

/** What the scheduler knows about a task beyond its state. */
export function marksOf(moment: WhyContext, { id, owner }: Pick<TaskView, 'id' | 'owner'>): TaskMarks {
  const task = appPointOf(moment, owner)?.tasks.find((one) => one.id === id)
  if (!task) return { version: null, health: null }
  const { state } = stateOf(moment, `${owner.framework}/replace:${owner.app}`)
  const isReplacing = state?.startsWith('replacing') === true
  const version = isReplacing ? (task.leaves ? 'old' : 'new') : null
  if (task.healthy === false) return { version, health: 'unhealthy' }
  if (task.lacks) return { version, health: task.lacks === 'health' ? 'unchecked' : 'notReady' }
  return { version, health: task.healthy ? 'healthy' : null }
}

/** Id of the agent's state machine for the executor of a task. The tasks of a pod share their instance's. */
function executorMachine(moment: WhyContext, agent: string, task: Pick<TaskView, 'id' | 'owner'>): string {
  const own = `${agent}/executor:${task.id}`
  if (stateIndex(moment.trace).at(own, moment.ordinal)) return own
  const ofPod = parsePodTaskId(task.id)
  if (ofPod) return `${agent}/executor:${podExecutorId(ofPod.instance)}`
  const instance = appPointOf(moment, task.owner)?.tasks.find(({ id }) => id === task.id)?.instance ?? task.id
  return `${agent}/executor:${instance.replace(/^.+\.(?=instance-)/, '')}`
}

function nestedOf(moment: WhyContext, agent: string, task: Pick<TaskView, 'id' | 'owner'>): NestedDownload | null {
  const executor = executorMachine(moment, agent, task).slice(`${agent}/executor:`.length)
  return slowestContainer(moment, agent, executor, task.id)
}

/** Ids of the state machines of a task's launch: its executor's and, in a task group, the slowest container's. */
export function launchMachines(moment: WhyContext, agent: string, task: Pick<TaskView, 'id' | 'owner'>): string[] {
  const executor = executorMachine(moment, agent, task)
  const nested = nestedOf(moment, agent, task)
  return nested ? [executor, nested.machine] : [executor]
}

/** The task whose download holds up this one's launch: itself, or another container of its pod. */
export function awaitedTask(moment: WhyContext, agent: string, task: Pick<TaskView, 'id' | 'owner'>): string {
  return nestedOf(moment, agent, task)?.task ?? task.id
}

export interface Download {
  readonly kind: 'pulling' | 'fetching'
  readonly owner: Owner
  readonly sinceMs: number
}

/** The first image or file that the agent is downloading for one of its tasks. */
export function downloadOn(moment: WhyContext, agent: string, tasks: readonly TaskView[]): Download | null {
  for (const task of tasks) {
    if (task.state !== 'TASK_STAGING' && task.state !== 'TASK_STARTING') continue
    for (const machine of launchMachines(moment, agent, task)) {
      const { state, since } = stateOf(moment, machine)
      const kind = (['pulling', 'fetching'] as const).find((one) => state?.endsWith(one))
      if (kind) return { kind, owner: task.owner, sinceMs: since }
    }
  }
  return null
}

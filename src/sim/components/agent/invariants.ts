/** Consistency checks of the agents' data, which tests and the fuzzer run after every event. */
import { isTerminal } from '#model/taskState.ts'
import type { Invariant, WorldView } from '../../kernel/definition.ts'
import { firstError } from '../define.ts'
import type { AgentData, ExecutorEntry, FrameworkEntry } from './data.ts'
import type { UpdatesData } from './updatesData.ts'

const MANAGER_ID_PREFIX = 'updates:'

/** Ids of running agents, found by their status-update managers `updates:AGENT`. An id with `/` is a child machine. */
function* agentsOf(view: WorldView): Generator<string> {
  for (const id of view.ids())
    if (id.startsWith(MANAGER_ID_PREFIX) && !id.includes('/')) yield id.slice(MANAGER_ID_PREFIX.length)
}

/** At most one update of each task is sent and unacknowledged, and it is the oldest one. */
function oneInFlight(view: WorldView): string | null {
  for (const agent of agentsOf(view)) {
    const { streams } = view.dataOf(MANAGER_ID_PREFIX + agent) as UpdatesData
    for (const { inFlight, pending, taskId } of streams.values()) {
      if (inFlight.size > 1) return `${inFlight.size} updates of ${taskId} are in flight from ${agent}`
      const [uuid] = inFlight
      if (uuid !== undefined && uuid !== pending[0]?.uuid) return `${agent} sent an update of ${taskId} out of its turn`
    }
  }
  return null
}

function executorError({ queued, queuedGroups, launched, terminated }: ExecutorEntry): string | null {
  for (const task of launched.values()) if (isTerminal(task.state)) return `${task.taskId} has ended and counts as live`
  for (const task of terminated.values()) if (!isTerminal(task.state)) return `${task.taskId} lives and counts as ended`
  for (const { tasks } of queuedGroups)
    if (!tasks.every(({ taskId }) => queued.has(taskId))) return 'a task group waits in part'
  return null
}

function frameworkError(framework: FrameworkEntry): string | null {
  const seen = new Set(framework.pending.keys())
  for (const executor of framework.executors.values()) {
    const wrong = executorError(executor)
    if (wrong !== null) return wrong
    for (const taskId of [...executor.queued.keys(), ...executor.launched.keys(), ...executor.terminated.keys()]) {
      if (seen.has(taskId)) return `${taskId} is in two buckets`
      seen.add(taskId)
    }
  }
  return null
}

/** Each task is in exactly one bucket (pending, queued, launched or terminated), which matches its state. */
function bucketsAgree(view: WorldView): string | null {
  return firstError(agentsOf(view), (agent) => {
    const wrong = firstError((view.dataOf(agent) as AgentData).frameworks.values(), frameworkError)
    return wrong && `${agent}: ${wrong}`
  })
}

export const AGENT_INVARIANTS: readonly Invariant[] = [
  { name: 'one update of a task in flight', check: oneInFlight },
  { name: "a task in one of its agent's buckets", check: bucketsAgree },
]

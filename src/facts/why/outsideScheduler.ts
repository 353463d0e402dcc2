/** A scheduler outside the simulator reveals only its calls, so it is described as the master sees it. */
import { memberAt } from '#base/json.ts'
import type { OutsideScheduler } from '#model/explanation.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { isTerminal } from '#model/taskState.ts'
import { historyOf } from '../history/history.ts'
import { masterStateAt } from '../history/instances.ts'
import { IN_FLIGHT_MS, stepAt, tasksUntil } from '../history/steps.ts'
import type { Task, Workload } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { callsOf, schedulerDisconnectionCause } from './connections.ts'
import { emptyWorkloadOf, type PendingWorkload } from './pendingWorkload.ts'

function workloadOf(moment: TraceMoment, framework: string): Workload | undefined {
  const name = historyOf(moment).frameworkName(framework)
  return historyOf(moment).workload(name, name)
}

/** Its wishes are unknown, so it lacks no task. It waits only if it has left tasks behind. */
export function outsidePendingWorkload(moment: TraceMoment, spec: FrameworkSpec): PendingWorkload {
  const counts = stepAt(workloadOf(moment, spec.id)?.counts ?? [], moment.ordinal)
  const running = counts?.confirmedRunning ?? 0
  const instances = { wanted: running, serving: running, running, runningNewest: running }
  return { ...emptyWorkloadOf(spec), ...instances, isDone: !counts?.wanted }
}

/** Null for a simulated scheduler. */
export function outsideSchedulerAt(moment: TraceMoment, framework: string): OutsideScheduler | null {
  const { trace, scenario, ordinal } = moment
  if (!scenario.frameworks.some(({ id, kind }) => id === framework && kind === 'external')) return null
  const tasks = tasksUntil(workloadOf(moment, framework) ?? { tasks: [] }, ordinal)
  const tasksByState: Record<string, number> = {}
  for (const task of tasks) {
    const state = masterStateAt(trace, task, ordinal)
    tasksByState[state] = (tasksByState[state] ?? 0) + 1
  }
  const calls = callsOf(moment, framework, 'ACKNOWLEDGE')
  const lastAcks = new Map(calls.map((call) => [memberAt(call.body, ['task_id', 'value']), call.ordinal]))
  const outage = schedulerDisconnectionCause(moment, framework)
  // Without a connection, an acknowledgement would bring no update either.
  const unacknowledged = outage
    ? []
    : tasks.flatMap((task) => unacknowledgedState(moment, task, lastAcks.get(task.id) ?? -1) ?? [])
  return { outage: outage && { why: outage.why, facts: outage.facts }, tasksByState, unacknowledged }
}

/** The state of the update that blocks a task's later ones. Only the agent's updates need an acknowledgement. */
function unacknowledgedState({ trace, ordinal, at }: TraceMoment, task: Task, lastAck: number): string | null {
  const { records, steps } = task
  const step = stepAt(steps, ordinal)
  // The master reports the loss of an agent itself, whatever that agent has queued.
  if (step?.state === 'ended' ? /lost|maintenance/.test(step.end.cause) : step?.state === 'unreachable') return null
  const seenBy = (who: string) => records.filter((record) => record <= ordinal && trace.seenBy(record) === who)
  const received = seenBy('scheduler')
  const last = received.at(-1)
  if (last === undefined) return null
  const state = trace.nameAt(last)
  const hasState = (record: number): boolean => trace.nameAt(record) === state
  const first = received.find(hasState) ?? last
  const isOverdue = lastAck < first && at - (trace.at[first] as number) > IN_FLIGHT_MS
  return isOverdue && !isTerminal(state) && seenBy('agent').some(hasState) ? state : null
}

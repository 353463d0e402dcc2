/**
 * Produces the events of the operator API's stream (TASK_ADDED, AGENT_REMOVED, …). The simulated master emits none, so
 * after each step of the simulation we compare its state with what subscribers were last told. Each generator below
 * yields one kind of difference, and updates its `known…` table. Source: master.cpp, updateTask, addSlave,
 * removeFramework; framework.cpp, addTask.
 */
import { sameJson } from '#base/json.ts'
import { agentResponse, frameworkResponse } from '#sim/components/master/answers/operator.ts'
import { statusResponse, taskResponse } from '#sim/components/master/answers/operatorTasks.ts'
import type { MasterView } from '#sim/components/master/answers/view.ts'
import type { FrameworkRecord, MasterData, TaskRecord } from '#sim/components/master/data.ts'
import type { StoredStatus } from '#sim/components/seenStatuses.ts'
import { Touched } from './touched.ts'

/** Builds an event's JSON for one subscriber. Must be called before the simulation goes on. */
export type MasterEvent = (view: MasterView) => object

/** A task as the subscribers know it. */
interface KnownTask {
  readonly state: string
  readonly statuses: readonly StoredStatus[]
  readonly isUnreachable: boolean
}

export class MasterEvents {
  /** Notes which tasks and agents the simulation's log has mentioned since the last `drain`. We skip the rest. */
  private readonly touched = new Touched()
  /** The caller must pass each new entry of the simulation's log to this function. */
  readonly onRecord = this.touched.onRecord
  private readonly data: MasterData
  private readonly knownAgents: Set<string>
  private readonly knownFrameworks = new Map<FrameworkRecord, Pick<FrameworkRecord, 'info' | 'reregisteredAt'>>()
  /** Tasks that may still change: by task id, and then by the master's object, as frameworks may use the same id. */
  private readonly knownTasks = new Map<string, Map<TaskRecord, KnownTask>>()

  constructor(data: MasterData) {
    this.data = data
    this.knownAgents = new Set(data.agents.keys())
    for (const framework of data.frameworks.values()) {
      this.knownFrameworks.set(framework, { ...framework })
      for (const task of [...framework.tasks.values(), ...framework.unreachable.values()]) this.syncKnownTask(task)
    }
  }

  /** Events since the last call, in the master's order: additions, changes of tasks, removals. */
  drain(): readonly MasterEvent[] {
    const added = [...this.agentsAdded(), ...this.frameworksChanged()]
    const removed = [...this.frameworksRemoved(), ...this.agentsRemoved()]
    // `touched.taskIds` is incomplete in two cases: the log had an update whose task it could not tell, or an agent or
    // framework was removed, which adds a status to its ended tasks without a log entry.
    const mustCompareAll = this.touched.hasUnknownTask || removed.length > 0
    const taskIds = new Set([...this.touched.taskIds, ...(mustCompareAll ? this.knownTasks.keys() : [])])
    const taskEvents = [...taskIds].flatMap((id) => [...this.tasksChanged(id)])
    this.touched.clear()
    return [...added, ...taskEvents, ...removed]
  }

  private *agentsAdded(): Generator<MasterEvent> {
    if (!this.touched.isAnyAgentTouched) return
    for (const [id, agent] of this.data.agents) {
      if (this.knownAgents.has(id)) continue
      this.knownAgents.add(id)
      yield (view) => ({ type: 'AGENT_ADDED', agent_added: { agent: agentResponse(view, agent) } })
    }
  }

  private *agentsRemoved(): Generator<MasterEvent> {
    // `drain` has already made all new agents known, so equal sizes mean that none was removed.
    if (this.knownAgents.size === this.data.agents.size) return
    for (const id of this.knownAgents) {
      if (this.data.agents.has(id)) continue
      this.knownAgents.delete(id)
      yield () => ({ type: 'AGENT_REMOVED', agent_removed: { agent_id: { value: id } } })
    }
  }

  private *frameworksChanged(): Generator<MasterEvent> {
    for (const framework of this.data.frameworks.values()) {
      const known = this.knownFrameworks.get(framework)
      const { info, reregisteredAt } = framework
      const isSame = known?.reregisteredAt === reregisteredAt && (known.info === info || sameJson(known.info, info))
      // Store even an equal copy of `info`, so that the cheap `===` succeeds next time.
      if (!isSame || known.info !== info) this.knownFrameworks.set(framework, { info, reregisteredAt })
      if (isSame) continue
      const type = known ? 'FRAMEWORK_UPDATED' : 'FRAMEWORK_ADDED'
      yield (view) => ({ type, [type.toLowerCase()]: { framework: frameworkResponse(view, framework) } })
    }
  }

  private *frameworksRemoved(): Generator<MasterEvent> {
    for (const framework of this.knownFrameworks.keys()) {
      if (this.data.frameworks.get(framework.id) === framework) continue
      this.knownFrameworks.delete(framework)
      yield (view) => {
        const { framework_info } = frameworkResponse(view, framework) as { readonly framework_info: object }
        return { type: 'FRAMEWORK_REMOVED', framework_removed: { framework_info } }
      }
    }
  }

  private *tasksChanged(taskId: string): Generator<MasterEvent> {
    const active = new Set([...this.data.frameworks.values()].flatMap(({ tasks }) => tasks.get(taskId) ?? []))
    const formerlyKnown = this.knownTasks.get(taskId)?.keys() ?? []
    for (const task of new Set([...formerlyKnown, ...active])) {
      const known = this.knownTasks.get(taskId)?.get(task)
      // A task that returns with its unreachable agent is announced like a new one.
      const isReachableAgain = known?.isUnreachable && active.has(task)
      if (known && !isReachableAgain) yield* updatesOf(task, known)
      else yield (view) => ({ type: 'TASK_ADDED', task_added: { task: taskResponse(view, task) } })
      this.syncKnownTask(task)
    }
  }

  /** Stores the task's present state as known, or forgets a task that the master has removed. */
  private syncKnownTask(task: TaskRecord): void {
    const { taskId, state, statuses } = task
    const framework = this.data.frameworks.get(task.frameworkId)
    const isUnreachable = framework?.unreachable.get(taskId) === task
    const withSameId = this.knownTasks.get(taskId) ?? new Map<TaskRecord, KnownTask>()
    if (isUnreachable || framework?.tasks.get(taskId) === task) withSameId.set(task, { state, statuses, isUnreachable })
    else withSameId.delete(task)
    if (withSameId.size === 0) this.knownTasks.delete(taskId)
    else this.knownTasks.set(taskId, withSameId)
  }
}

/**
 * A TASK_UPDATED event for each new status that changes the state or reports a check.
 *
 * The state can also change without a new status: an agent retries TASK_RUNNING, now with `latest_state` TASK_FINISHED.
 * Unlike Mesos, we report that too, with the last status.
 */
function* updatesOf(task: TaskRecord, known: KnownTask): Generator<MasterEvent> {
  const newStatuses = task.statuses.filter((status) => !known.statuses.includes(status))
  const reportable = newStatuses.filter(
    ({ state, reason }) => state !== known.statuses.at(-1)?.state || reason?.endsWith('CHECK_STATUS_UPDATED'),
  )
  const changedWithoutStatus = reportable.length === 0 && task.state !== known.state
  for (const status of changedWithoutStatus ? task.statuses.slice(-1) : reportable) {
    yield (view) => {
      const framework_id = { value: task.frameworkId }
      const task_updated = { framework_id, status: statusResponse(view, task, status), state: task.state }
      return { type: 'TASK_UPDATED', task_updated }
    }
  }
}

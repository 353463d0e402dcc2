/** State of the batch framework, a simple scheduler that launches a fixed list of tasks. */
import { hasTaskId, taskIdOf } from '#model/jobTasks.ts'
import type { SentBy } from '#model/messages/channels.ts'
import type { Filters, Offer } from '#model/messages/objects.ts'
import { arrivedCount, nextArrivalMs } from '#model/scenario/arrivals.ts'
import type { AgentSpec, BatchSpec, TaskSpec } from '#model/scenario/types.ts'
import { isTerminal } from '#model/taskState.ts'
import type { Api } from '../../kernel/definition.ts'
import type { OfferAnswers } from '../offerAnswers.ts'

/** Tasks with the same spec; `next` is the index of the first one not launched. Batches may share a `spec.id`. */
export interface Batch {
  readonly spec: TaskSpec
  next: number
  /** How many of its tasks had arrived when `takeNewlyDue` last returned the batch. */
  recordedCount: number
}

export interface LaunchedTask {
  state: string
  readonly slaveId: string
  /** The agent's id in the scenario. */
  readonly agent: string
}

/** Persistent state. A scheduler needs it to fail over. */
export interface BatchStore {
  frameworkId: string | null
  batches: Batch[]
  /** Launched tasks by id. */
  readonly tasks: Map<string, LaunchedTask>
  /** The framework's current reservations as resource text, by `slaveId`. */
  readonly reserved: Map<string, string>
  /** Number of tasks that have not ended, launched or not. */
  unfinished: number
}

export interface BatchData {
  readonly framework: string
  readonly spec: BatchSpec
  driver: string
  store: BatchStore
  /** Filters of every answer to an offer. */
  readonly filters: Filters
  /** By agent, how the user has chosen to answer its next offer. */
  readonly answers: OfferAnswers
  /** Number of tasks that are due and not launched. */
  pending: number
  /** Whether it has suppressed offers for lack of work (`suppressWhenIdle`). */
  isIdle: boolean
}

export type BatchApi = Api<BatchData, SentBy['scheduler']>

export function batchSize(spec: TaskSpec): number {
  return spec.count ?? 1
}

export function hasDueTask({ batches }: BatchStore, now: number): boolean {
  return batches.some(({ spec, next }) => next < arrivedCount(spec, now))
}

/** Initial store, with the tasks that run on agents when the scenario begins. */
export function initialStore(spec: BatchSpec, agents: readonly AgentSpec[]): BatchStore {
  const { frameworkId } = spec
  const store: BatchStore = { frameworkId, batches: [], tasks: new Map(), reserved: new Map(), unfinished: 0 }
  addBatches(store, spec.tasks)
  if (frameworkId === null) return store
  for (const { id: agent, agentId, tasks } of agents)
    for (const { id, framework, state } of tasks) {
      if (framework !== spec.id) continue
      store.tasks.set(id, { state, slaveId: agentId ?? '', agent })
      if (!isTerminal(state)) store.unfinished += 1
    }
  return store
}

export function addBatches(store: BatchStore, tasks: readonly TaskSpec[]): void {
  for (const spec of tasks) {
    store.batches.push({ spec, next: 0, recordedCount: 0 })
    store.unfinished += batchSize(spec)
  }
}

/** The ids of a job's launched tasks that have not ended. */
export function liveTasksOf({ batches, tasks }: BatchStore, job: string): readonly string[] {
  const specs = batches.map(({ spec }) => spec).filter(({ id }) => id === job)
  const isOfJob = (task: string): boolean => specs.some((spec) => hasTaskId(spec, task))
  return [...tasks].filter(([id, { state }]) => !isTerminal(state) && isOfJob(id)).map(([id]) => id)
}

/** Whether a batch belongs to the job, has begun, and has tasks that are waiting or still to arrive. */
export function isPendingBatchOf({ spec, next, recordedCount }: Batch, job: string): boolean {
  return spec.id === job && recordedCount > 0 && next < batchSize(spec)
}

/** Cuts a job down to the tasks that it has launched. */
export function withdrawUnlaunched(store: BatchStore, job: string): void {
  store.batches = store.batches.flatMap((batch) => {
    const { spec, next } = batch
    if (!isPendingBatchOf(batch, job)) return batch
    store.unfinished -= batchSize(spec) - next
    return next === 0 ? [] : { spec: { ...spec, count: next }, next, recordedCount: next }
  })
}

/** Stores the next `count` tasks of a batch as launched on the offer's agent. */
export function addLaunchedTasks(store: BatchStore, batch: Batch, count: number, { slaveId, hostname }: Offer): void {
  for (let index = batch.next; index < batch.next + count; index += 1)
    store.tasks.set(taskIdOf(batch.spec, index), { state: 'TASK_STAGING', slaveId, agent: hostname })
  batch.next += count
}

export function setTaskState(store: BatchStore, task: LaunchedTask, state: string): void {
  if (isTerminal(task.state)) store.unfinished += 1 // Counted as ended before: a lost task may return.
  task.state = state
  if (isTerminal(state)) store.unfinished -= 1
}

/** Number of due launches, and the time of the next later one (null: none). */
export function countDue(store: BatchStore, now: number): { readonly pending: number; readonly nextAt: number | null } {
  let pending = 0
  let nextAt: number | null = null
  for (const { spec, next } of store.batches) {
    pending += arrivedCount(spec, now) - next
    const arrivalMs = nextArrivalMs(spec, now)
    if (arrivalMs !== null) nextAt = Math.min(nextAt ?? Infinity, arrivalMs)
  }
  return { pending, nextAt }
}

/** For each id with a task that became due since the last call, the number of its due tasks that are not launched. */
export function takeNewlyDue({ batches }: BatchStore, now: number): ReadonlyMap<string, number> {
  const unlaunched = new Map<string, number>()
  for (const batch of batches) {
    const count = arrivedCount(batch.spec, now)
    if (count === batch.recordedCount) continue
    batch.recordedCount = count
    unlaunched.set(batch.spec.id, 0)
  }
  if (unlaunched.size === 0) return unlaunched
  // A second pass, because batches with the same id that became due earlier count too.
  for (const { spec, next, recordedCount } of batches) {
    const sum = unlaunched.get(spec.id)
    if (sum !== undefined) unlaunched.set(spec.id, sum + recordedCount - next)
  }
  return unlaunched
}

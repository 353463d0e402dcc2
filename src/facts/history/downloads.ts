/**
 * Records image pulls and file fetches. An agent pulls an image once, however many containers wait for it:
 *
 *     first container    |-------pulling-------|
 *     second container         |----pulling----|
 *     the download       |---------------------|
 */
import { getOrAdd, pushTo } from '#base/collections.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Cursor } from '../settings/view.ts'
import type { Appendable, HistoryLog } from './log.ts'
import type { Download, DownloadWait, History, Task } from './types.ts'

/** An agent's state machine for an executor, and a default executor's for one container of a pod. */
const EXECUTOR_MACHINE = /^([^/]+)\/executor:(.+)$/
/** The id of the state machine of a pod's container: `…@AGENT/container:TASK`. */
export const CONTAINER_MACHINE = /@([^@/]+)\/container:(.+)$/

const KIND_BY_STATE: ReadonlyMap<string, Download['kind']> = new Map([
  ['registering.pulling', 'pull'],
  ['registering.fetching', 'fetch'],
  ['pulling', 'pull'],
  ['fetching', 'fetch'],
])

export const canDownload = (machine: string): boolean =>
  EXECUTOR_MACHINE.test(machine) || CONTAINER_MACHINE.test(machine)

export class DownloadTracker {
  private readonly trace: TraceStore
  private readonly log: HistoryLog
  private readonly openWaitsByMachine = new Map<string, { readonly tasks: readonly Task[]; end: DownloadWait['end'] }>()
  /** By agent, image and due time. */
  private readonly pulls = new Map<string, Appendable<Download>>()

  constructor(trace: TraceStore, log: HistoryLog) {
    this.trace = trace
    this.log = log
  }

  /** Reads the current record, a state change of a machine that `canDownload`. */
  onStateChange(): void {
    const { log } = this
    const kind = KIND_BY_STATE.get(this.trace.newStateAt(log.ordinal))
    if (!kind && this.openWaitsByMachine.size === 0) return
    const machine = this.trace.machineAt(log.ordinal)
    const now = { ordinal: log.ordinal, atMs: log.atMs }
    const open = this.openWaitsByMachine.get(machine)
    if (open) open.end = now
    this.openWaitsByMachine.delete(machine)
    const tasks = kind ? this.tasksOf(machine) : []
    if (!kind || !tasks[0]) return
    const { agent, image } = tasks[0]
    const dueMs = this.dueMs()
    const begin = (): Appendable<Download> => ({ kind, start: now, dueMs, waits: [] })
    const download = kind === 'pull' ? getOrAdd(this.pulls, `${agent} ${image} ${dueMs}`, begin) : begin()
    const wait = { download, tasks, start: now, end: null }
    download.waits.push(wait)
    log.downloadWaits.push(wait)
    this.openWaitsByMachine.set(machine, wait)
    for (const task of tasks) pushTo(log.downloadWaitsByTask, task, wait)
  }

  /** The agent does all downloads, also a pod's. Their machines vanish without a record of their own. */
  onAgentStop(agent: string): void {
    const { ordinal, atMs } = this.log
    for (const [machine, wait] of this.openWaitsByMachine) {
      if (wait.tasks[0]?.agent !== agent) continue
      wait.end = { ordinal, atMs, isAborted: true }
      this.openWaitsByMachine.delete(machine)
    }
  }

  private tasksOf(machine: string): Task[] {
    const { log } = this
    const container = CONTAINER_MACHINE.exec(machine)
    const [, agent = '', id = ''] = container ?? EXECUTOR_MACHINE.exec(machine) ?? []
    if (!container) return log.liveTasksOfExecutor(agent, id, log.ordinal)
    return (log.tasksById.get(id) ?? []).filter((task) => task.agent === agent).slice(-1)
  }

  /** The step that enters the state also arms its timer. */
  private dueMs(): number {
    const { trace } = this
    const { ordinal } = this.log
    for (let i = ordinal + 1; i < trace.count && trace.cause[i] === trace.cause[ordinal]; i += 1) {
      const isArmed = trace.typeOf(i) === 'timer' && trace.timerEventOf(i) === 'armed'
      if (isArmed && /fetch|pull/i.test(trace.nameAt(i))) return trace.due[i] as number
    }
    return Infinity
  }
}

/** When a container stopped waiting, or its tasks ended; null if neither has happened up to a record. */
export function endMsOfWait({ start, end, tasks }: DownloadWait, ordinal: number): number | null {
  const taskEnd = tasks[0]?.steps.find((step) => step.state === 'ended' && step.ordinal > start.ordinal)
  const first = taskEnd && (!end || taskEnd.ordinal < end.ordinal) ? taskEnd : end
  return first && first.ordinal <= ordinal ? first.atMs : null
}

/** The download that a task is waiting for at a record, if any. */
export function awaitedDownload(history: History, task: Task, ordinal: number): Download | undefined {
  const isOpen = (wait: DownloadWait): boolean => wait.start.ordinal <= ordinal && endMsOfWait(wait, ordinal) === null
  return history.downloadWaitsOf(task).find(isOpen)?.download
}

/** A download lasts from its first container's start to its last one's end, or to the cursor. */
export function spanOfDownload({ start, dueMs, waits }: Download, { ordinal, at }: Cursor) {
  let [toMs, isOver] = [start.atMs, true]
  for (const wait of waits) {
    if (wait.start.ordinal > ordinal) break
    const endMs = endMsOfWait(wait, ordinal)
    toMs = Math.max(toMs, Math.min(endMs ?? at, dueMs))
    isOver &&= endMs !== null
  }
  return { fromMs: start.atMs, toMs, isOver }
}

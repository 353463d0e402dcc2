/**
 * Sorts status updates, kills and BCS commands into the Overview's chapters: that of the task's app or job (its topic),
 * and that of the fault that caused them. `i` is the index of the trace record being read. All hops of one update
 * become a single event, whose kind says what is new about it:
 *
 *     executor → agent → master → scheduler   TASK_RUNNING                `status`: the first with this state
 *                agent → master → scheduler   TASK_RUNNING                `resend`: no acknowledgement came
 *     executor → agent → master → scheduler   TASK_RUNNING, healthy       `health`: the result of a check
 *                        master → scheduler   TASK_RUNNING                `confirm`: the answer to a reconciliation
 */
import { isTerminal } from '#model/taskState.ts'
import type { Task } from '../../history/types.ts'
import { findFaultChapter } from './faults.ts'
import { endCauseOf, hasEnded, isKilledOnReturn } from '../facts.ts'
import type { TaskEventKind } from './eventKinds.ts'
import { chapterEndAt, type Scan, type NewEvent } from './scan.ts'
import { baseComponentOf } from '#model/roles.ts'
import { addLaunchEvent, addressedTasks, findTaskOnAgent, findFrameworkTask, tasksOfMachine } from './tasks.ts'
import type { ChapterLog, TrackedUpdate } from './types.ts'
import { LAUNCH_STEP } from '../launchStep.ts'

const LAUNCH_STATES: ReadonlySet<string> = new Set(['TASK_STAGING', 'TASK_STARTING', 'TASK_RUNNING'])

/** Adds news of a task to the chapter of its workload, and to that of the action or fault that caused it. */
export function addTaskEvent(scan: Scan, task: Task, event: NewEvent, fault: ChapterLog | null): ChapterLog[] {
  const { topic, target } = scan.taskLog(task)
  const cause = target && !target.topic ? target : fault
  const current = scan.currentChapter(topic, event.at) ?? (cause ? null : scan.beginChapter(topic, event.at, 'loss'))
  // A task that its scheduler has written off belongs in the chapter of the returning agent, not in its app's.
  const isStray = cause && current && chapterEndAt(current) && isKilledOnReturn(task, event.at)
  const workloadChapter = isStray ? null : current
  // If both chapters get the event, the playback's Next button skips it here and stops in that of the cause.
  if (workloadChapter) scan.addEvent(workloadChapter, event, cause !== null)
  if (cause) scan.addEvent(cause, event)
  return [workloadChapter, cause].filter((chapter) => chapter !== null)
}

export class StatusScan {
  private readonly scan: Scan
  /** By the ordinal of its newest message. */
  private readonly updatesInFlight = new Map<number, { readonly task: Task; readonly status: TrackedUpdate }>()
  /** The messages of each task's newest command. */
  private readonly commands = new Map<Task, number[]>()

  constructor(scan: Scan) {
    this.scan = scan
  }

  /** Adds one hop of a status update to the update that it forwards, or begins a new update. */
  onStatusMessage(i: number): void {
    const { scan } = this
    const step = scan.trace.stepOf(i)
    if (step < LAUNCH_STEP.updateToAgent) return
    const before = step > LAUNCH_STEP.updateToAgent ? scan.findInCauses(i, this.updatesInFlight) : undefined
    if (before && before.status.step === step - 1) return this.addHop(before.task, before.status, i, step)
    if (step === LAUNCH_STEP.updateToClient) return
    const [id = '', state = ''] = [scan.trace.member(i, 'taskId'), scan.trace.member(i, 'state')]
    const task =
      step === LAUNCH_STEP.updateToScheduler
        ? findFrameworkTask(scan, i, baseComponentOf(scan.to(i)), id)
        : findTaskOnAgent(scan, i, step === LAUNCH_STEP.updateToAgent ? scan.to(i) : scan.from(i), id)
    if (!task) return
    // An agent holds an update back until the one before is acknowledged, and repeats one that is not.
    const isSame = (status: TrackedUpdate): boolean =>
      status.state === state && scan.trace.stepOf(status.messages[0] as number) < LAUNCH_STEP.updateToScheduler
    const same = step === LAUNCH_STEP.updateToMaster ? scan.taskLog(task).statuses.filter(isSame) : []
    const held = same.find((status) => status.step === LAUNCH_STEP.updateToAgent)
    const isResent =
      same.at(-1)?.messages.some((sent) => scan.trace.stepOf(sent) === LAUNCH_STEP.updateToMaster) ?? false
    if (held) this.addHop(task, held, i, step)
    else this.beginUpdate(task, state, i, isResent)
  }

  private addHop(task: Task, status: TrackedUpdate, i: number, step: number): void {
    this.updatesInFlight.delete(status.messages.at(-1) as number)
    if (step < LAUNCH_STEP.updateToClient) this.updatesInFlight.set(i, { task, status })
    status.messages.push(i)
    status.step = step
    if (step === LAUNCH_STEP.updateToScheduler) this.scan.taskLog(task).reportedState = status.state
    for (const chapter of status.chapters) this.scan.markChanged(chapter, i)
  }

  private beginUpdate(task: Task, state: string, i: number, isResent: boolean): void {
    const step = this.scan.trace.stepOf(i)
    const isFromMaster = step === LAUNCH_STEP.updateToScheduler
    const { statuses, reportedState } = this.scan.taskLog(task)
    // BCS reports a process that it restarts as being killed, and then as running.
    const isRestarted =
      step === LAUNCH_STEP.updateToAgent && state === 'TASK_RUNNING' && statuses.at(-1)?.state === 'TASK_KILLING'
    const isNewState = isFromMaster
      ? state !== reportedState && state !== 'TASK_STAGING'
      : isRestarted || !statuses.some((one) => one.state === state)
    const kind = isNewState ? 'status' : this.repetitionKind(i)
    const status: TrackedUpdate = { state, messages: [], step, chapters: [] }
    statuses.push(status)
    this.addHop(task, status, i, step)
    const event: NewEvent = { at: i, kind: isResent ? 'resend' : kind, messages: status.messages, task, status }

    status.chapters.push(...this.addToChapters(task, event, status))
  }

  /** An update that repeats a state is the result of a health check only if it says so. */
  private repetitionKind(i: number): TaskEventKind {
    const step = this.scan.trace.stepOf(i)
    if (step === LAUNCH_STEP.updateToScheduler) return 'confirm'
    const isHealthy = this.scan.trace.flag(i, 'healthy')
    if (isHealthy === undefined) return step === LAUNCH_STEP.updateToAgent ? 'report' : 'resend'
    return isHealthy ? 'health' : 'healthFails'
  }

  private addToChapters(task: Task, event: NewEvent, { state, step }: TrackedUpdate): readonly ChapterLog[] {
    const { scan } = this
    const { kind, at } = event
    const isLaunch = LAUNCH_STATES.has(state) && step !== LAUNCH_STEP.updateToScheduler
    if (kind === 'status' && isLaunch) return addLaunchEvent(scan, task, event)
    const fault = isLaunch && endCauseOf(task, at) === null ? null : findFaultChapter(scan, task, at)
    if (kind === 'status' && !LAUNCH_STATES.has(state)) return addTaskEvent(scan, task, event, fault)
    // An agent that returns also lists the tasks that had ended before it left.
    if (kind === 'confirm' && fault && fault.subject === task.agent && isTerminal(state) && hasEnded(task, fault.first))
      return []
    // The rest repeats a state, or tells that a task is back. Neither begins a chapter.
    const current = kind === 'confirm' ? null : scan.currentChapter(scan.taskLog(task).topic, at)
    const workloadChapter = current && fault && chapterEndAt(current) ? null : current
    if (workloadChapter) scan.addEvent(workloadChapter, event, fault !== null)
    if (fault) scan.addEvent(fault, event)
    return [workloadChapter, fault].filter((chapter) => chapter !== null)
  }

  /** Adds a message to those that it passes on, if it is their next hop. */
  private passOn(messages: number[] | null | undefined, i: number): void {
    const last = messages?.at(-1)
    if (last !== undefined && this.scan.to(last) === this.scan.from(i)) messages?.push(i)
  }

  /** A KILL or a SHUTDOWN: from the scheduler to the master, to the agent, to the executor. */
  onKill(i: number): void {
    const { scan } = this
    for (const task of addressedTasks(scan, i)) {
      const log = scan.taskLog(task)
      if (scan.to(i) !== 'master') {
        this.passOn(log.kill, i)
        continue
      }
      const messages = [i]
      addTaskEvent(
        scan,
        task,
        { at: i, kind: log.kill ? 'killAgain' : 'kill', messages, task },
        findFaultChapter(scan, task, i),
      )
      log.kill = messages
    }
  }

  /** BCS' RELOAD or RESTART, on the same way as a kill. */
  onCommand(i: number): void {
    const { scan, commands } = this
    const data = scan.trace.member(i, 'data')
    if (data !== 'RELOAD' && data !== 'RESTART') return
    for (const task of addressedTasks(scan, i)) {
      if (scan.to(i) !== 'master') {
        this.passOn(commands.get(task), i)
        continue
      }
      const messages = [i]
      commands.set(task, messages)
      addTaskEvent(
        scan,
        task,
        { at: i, kind: data === 'RELOAD' ? 'reloadCommand' : 'restartCommand', messages, task },
        null,
      )
    }
  }

  /** An agent destroys an executor that it had told to shut down. */
  onExecutorDestroyed(i: number): void {
    const { scan } = this
    if (scan.trace.text(scan.trace.link[i] as number) !== 'terminating.asked') return
    for (const task of tasksOfMachine(scan, i))
      if (scan.taskLog(task).kill) addTaskEvent(scan, task, { at: i, kind: 'destroyed', task }, null)
  }

  /** A note on a task whose id follows the prefix of a component: `task:ID`, `process:ID`. */
  addNote(i: number, component: string, kind: TaskEventKind): void {
    const { scan } = this
    const tasks = scan.history.tasksWithId(component.slice(component.indexOf(':') + 1), i)
    const task = tasks.findLast((one) => scan.taskLog(one).kill !== null) ?? tasks.at(-1)
    if (!task) return
    if (kind === 'daemonStarts' && hasEnded(task, i)) addTaskEvent(scan, task, { at: i, kind: 'orphan', task }, null)
    else if (kind === 'daemonStarts' || kind === 'download') addLaunchEvent(scan, task, { at: i, kind, task })
    else addTaskEvent(scan, task, { at: i, kind, task }, findFaultChapter(scan, task, i))
  }
}

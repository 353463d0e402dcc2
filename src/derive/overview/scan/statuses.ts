/**
 * Follows status updates, kills and commands on their way, and files them under their topic and their fault. The hops of
 * one update become one event, whose kind says what is new about it:
 *
 *     executor → agent → master → scheduler   TASK_RUNNING                `status`: the first with this state
 *                agent → master → scheduler   TASK_RUNNING                `resend`: no acknowledgement came
 *     executor → agent → master → scheduler   TASK_RUNNING, healthy       `health`: the result of a check
 *                        master → scheduler   TASK_RUNNING                `confirm`: the answer to a reconciliation
 */
import { isTerminal } from '#model/taskState.ts'
import type { Task } from '../../history/types.ts'
import { faultOf } from './faults.ts'
import { endCauseOf, hasEnded, isKilledOnReturn } from '../facts.ts'
import type { TaskEventKind } from './eventKinds.ts'
import { endOf, type Scan, type NewEvent } from './scan.ts'
import { baseComponentOf } from '#model/roles.ts'
import { addLaunchEvent, addressedTasks, taskIn, taskOf, tasksOfMachine } from './tasks.ts'
import type { ChapterLog, Status } from './types.ts'

const STARTS: ReadonlySet<string> = new Set(['TASK_STAGING', 'TASK_STARTING', 'TASK_RUNNING'])

/** Adds news of a task to the chapter of its workload, and to that of the action or fault that caused it. */
export function addNews(scan: Scan, task: Task, event: NewEvent, fault: ChapterLog | null): ChapterLog[] {
  const { topic, target } = scan.logOf(task)
  const cause = target && !target.topic ? target : fault
  const current = scan.current(topic, event.at) ?? (cause ? null : scan.begin(topic, event.at, 'loss'))
  // A task that its scheduler has written off belongs in the chapter of the returning agent, not in its app's.
  const isStray = cause && current && endOf(current) && isKilledOnReturn(task, event.at)
  const own = isStray ? null : current
  if (own) scan.add(own, event, cause !== null)
  if (cause) scan.add(cause, event)
  return [own, cause].filter((chapter) => chapter !== null)
}

export class StatusScan {
  private readonly scan: Scan
  /** By the ordinal of its newest message. */
  private readonly underWay = new Map<number, readonly [Task, Status]>()
  /** The messages of each task's newest command. */
  private readonly commands = new Map<Task, number[]>()

  constructor(scan: Scan) {
    this.scan = scan
  }

  /** One hop of a status update. Step 9 goes to the agent, 10 to the master, 11 the scheduler, 12 the client. */
  hop(i: number): void {
    const { scan } = this
    const step = scan.trace.stepOf(i)
    if (step < 9) return
    const before = step > 9 ? scan.causeIn(i, this.underWay) : undefined
    if (before && before[1].step === step - 1) return this.extend(before[0], before[1], i, step)
    if (step === 12) return
    const [id = '', state = ''] = [scan.trace.member(i, 'taskId'), scan.trace.member(i, 'state')]
    const task =
      step === 11
        ? taskOf(scan, i, baseComponentOf(scan.to(i)), id)
        : taskIn(scan, i, step === 9 ? scan.to(i) : scan.from(i), id)
    if (!task) return
    // An agent holds an update back until the one before is acknowledged, and repeats one that is not.
    const isSame = (status: Status): boolean =>
      status.state === state && scan.trace.stepOf(status.messages[0] as number) < 11
    const same = step === 10 ? scan.logOf(task).statuses.filter(isSame) : []
    const held = same.find((status) => status.step === 9)
    const isResent = same.at(-1)?.messages.some((sent) => scan.trace.stepOf(sent) === 10) ?? false
    if (held) this.extend(task, held, i, step)
    else this.begin(task, state, i, isResent)
  }

  private extend(task: Task, status: Status, i: number, step: number): void {
    this.underWay.delete(status.messages.at(-1) as number)
    if (step < 12) this.underWay.set(i, [task, status])
    status.messages.push(i)
    status.step = step
    if (step === 11) this.scan.logOf(task).reportedState = status.state
    for (const chapter of status.chapters) this.scan.mark(chapter, i)
  }

  private begin(task: Task, state: string, i: number, isResent: boolean): void {
    const step = this.scan.trace.stepOf(i)
    const isFromMaster = step === 11
    const { statuses, reportedState } = this.scan.logOf(task)
    // BCS reports a process that it restarts as being killed, and then as running.
    const isRestarted = step === 9 && state === 'TASK_RUNNING' && statuses.at(-1)?.state === 'TASK_KILLING'
    const isNews = isFromMaster
      ? state !== reportedState && state !== 'TASK_STAGING'
      : isRestarted || !statuses.some((one) => one.state === state)
    const isHealthy = this.scan.trace.flag(i, 'healthy')
    // An update that repeats a state is the result of a health check only if it says so.
    const repeated = isFromMaster
      ? 'confirm'
      : isHealthy === undefined
        ? 'resend'
        : isHealthy
          ? 'health'
          : 'healthFails'
    const kind = isResent ? 'resend' : isNews ? 'status' : repeated
    const status: Status = { state, messages: [], step, chapters: [] }
    statuses.push(status)
    this.extend(task, status, i, step)
    const event: NewEvent = { at: i, kind, messages: status.messages, task, status }

    status.chapters.push(...this.file(task, event, status))
  }

  private file(task: Task, event: NewEvent, { state, step }: Status): readonly ChapterLog[] {
    const { scan } = this
    const { kind, at } = event
    const isLaunch = STARTS.has(state) && step !== 11
    if (kind === 'status' && isLaunch) return addLaunchEvent(scan, task, event)
    const fault = isLaunch && endCauseOf(task, at) === null ? null : faultOf(scan, task, at)
    if (kind === 'status' && !STARTS.has(state)) return addNews(scan, task, event, fault)
    // An agent that returns also lists the tasks that had ended before it left.
    if (kind === 'confirm' && fault && fault.subject === task.agent && isTerminal(state) && hasEnded(task, fault.first))
      return []
    // The rest repeats a state, or tells that a task is back. Neither begins a chapter.
    const current = kind === 'confirm' ? null : scan.current(scan.logOf(task).topic, at)
    const own = current && fault && endOf(current) ? null : current
    if (own) scan.add(own, event, fault !== null)
    if (fault) scan.add(fault, event)
    return [own, fault].filter((chapter) => chapter !== null)
  }

  /** Adds a message to those that it passes on, if it is their next hop. */
  private passOn(messages: number[] | null | undefined, i: number): void {
    const last = messages?.at(-1)
    if (last !== undefined && this.scan.to(last) === this.scan.from(i)) messages?.push(i)
  }

  /** A KILL or a SHUTDOWN: from the scheduler to the master, to the agent, to the executor. */
  kill(i: number): void {
    const { scan } = this
    for (const task of addressedTasks(scan, i)) {
      const log = scan.logOf(task)
      if (scan.to(i) !== 'master') {
        this.passOn(log.kill, i)
        continue
      }
      const messages = [i]
      addNews(scan, task, { at: i, kind: log.kill ? 'killAgain' : 'kill', messages, task }, faultOf(scan, task, i))
      log.kill = messages
    }
  }

  /** BCS' RELOAD or RESTART, on the same way as a kill. */
  command(i: number): void {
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
      addNews(scan, task, { at: i, kind: data === 'RELOAD' ? 'reloadCommand' : 'restartCommand', messages, task }, null)
    }
  }

  /** An agent destroys an executor that it had told to shut down. */
  destroyed(i: number): void {
    const { scan } = this
    if (scan.trace.text(scan.trace.link[i] as number) !== 'terminating.asked') return
    for (const task of tasksOfMachine(scan, i))
      if (scan.logOf(task).kill) addNews(scan, task, { at: i, kind: 'destroyed', task }, null)
  }

  /** A note on a task whose id follows the prefix of a component: `task:ID`, `process:ID`. */
  note(i: number, component: string, kind: TaskEventKind): void {
    const { scan } = this
    const tasks = scan.history.tasksWithId(component.slice(component.indexOf(':') + 1), i)
    const task = tasks.findLast((one) => scan.logOf(one).kill !== null) ?? tasks.at(-1)
    if (!task) return
    if (kind === 'daemonStarts' && hasEnded(task, i)) addNews(scan, task, { at: i, kind: 'orphan', task }, null)
    else if (kind === 'daemonStarts' || kind === 'download') addLaunchEvent(scan, task, { at: i, kind, task })
    else addNews(scan, task, { at: i, kind, task }, faultOf(scan, task, i))
  }
}

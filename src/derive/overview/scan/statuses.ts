/** Follows status updates and kills, and begins a chapter when an app that ran loses a task. */
import { isTerminal } from '#model/taskState.ts'
import { appSeries } from '#model/trace/series.ts'
import { servedAt } from '../../panels/seriesIndex.ts'
import { frameworkOf, type Ledger, type NewEvent } from './ledger.ts'
import { addLaunchEvent, addTask, killedTasks, member, taskIn, taskOf, tasksOfMachine } from './tasks.ts'
import type { Status, Task, Thread, Workload } from './types.ts'

/** A task that fails within this time of its ACCEPT belongs to the chapter of its launch. */
const YOUNG_MS = 45_000
/** A chapter with an event within this time is still under way. */
const UNDER_WAY_MS = 10_000

const STARTS: ReadonlySet<string> = new Set(['TASK_STAGING', 'TASK_STARTING', 'TASK_RUNNING'])

function isServed({ trace }: Ledger, { framework, id }: Workload, i: number): boolean {
  const series = trace.series.get(appSeries(framework, id))
  const k = series ? trace.pointAt(series, i - 1) : -1
  const served = series && k >= 0 ? servedAt(trace, series, k) : null
  return served !== null && served.wanted > 0 && served.serving >= served.wanted
}

/** The chapter for bad news about a workload: its current one while that is under way, else a new one. */
export function disrupted(ledger: Ledger, workload: Workload, i: number, fault: Thread | null, stays = false): Thread {
  const thread = ledger.current(workload, i)
  if (!thread) return ledger.begin(workload, i, 'loss', fault)
  const isUnderWay = ledger.idleMs(thread, i) < UNDER_WAY_MS && (!fault || thread.first > fault.first)
  if (workload.id !== '' && !stays && !isUnderWay && isServed(ledger, workload, i))
    return ledger.begin(workload, i, 'loss', fault)
  if (fault && workload.id !== '' && !fault.children.includes(thread)) fault.children.push(thread)
  return thread
}

function faultOf(ledger: Ledger, { agent, workload }: Task, i: number): Thread | null {
  const thread = ledger.recentWatcher(i, `agent:${agent}`, `framework:${workload.framework}`, 'master')
  return thread && (thread.kind !== 'other' || /^(?:reconcile|call)$/.test(thread.action?.do ?? '')) ? thread : null
}

/** Whether a task that fails without a word of its executor does so because of a fault of its agent. */
function isWithAgent(ledger: Ledger, task: Task, i: number): boolean {
  const fault = ledger.recentWatcher(i, `agent:${task.agent}`)
  return fault !== null && task.accepted < fault.first && !/LAUNCH_FAILED|LIMITATION/.test(ledger.trace.bodyText(i))
}

/** Whether a task is of the version that a restart or an update replaces, however long that takes. */
function isReplaced({ workload: { thread }, accepted, isUnhealthy }: Task): boolean {
  return (
    thread !== null &&
    /^(?:restart|update)App$/.test(thread.action?.do ?? '') &&
    accepted < thread.first &&
    !isUnhealthy
  )
}

/** Adds bad news about a task to the chapter of its workload, and to that of the action or fault that caused it. */
function addLoss(ledger: Ledger, task: Task, event: NewEvent, fault: Thread | null, isFailure = false): Thread[] {
  const { workload, target } = task
  const isYoung = task.accepted >= 0 && ledger.ms(event.at) - ledger.ms(task.accepted) < YOUNG_MS
  const stays =
    (target !== null && target === workload.thread) ||
    task.kill !== null ||
    (event.kind === 'kill' && fault === null && isReplaced(task)) ||
    ((isFailure || event.kind === 'processExits') && (isYoung || (workload.thread?.failures.length ?? 0) > 0))
  const cause = target && !target.workload ? target : fault
  const isShown = workload.kind !== 'outside' || workload.thread !== null || cause === null
  const own = isShown ? disrupted(ledger, workload, event.at, fault, stays) : null
  const added = own && ledger.add(own, event, cause !== null)
  if (added && isFailure) own.failures.push(added)
  if (cause) ledger.add(cause, event)
  return [own, cause].filter((thread) => thread !== null)
}

/** Whether a task ended by itself although it should run. */
function isOwnFailure(task: Task, state: string, fault: Thread | null): boolean {
  if (task.target !== null || fault !== null) return false
  if (state === 'TASK_KILLED') return task.isUnhealthy || task.isOverdue
  return (
    state === 'TASK_FAILED' ||
    state === 'TASK_ERROR' ||
    (state === 'TASK_FINISHED' && task.workload.kind === 'app' && task.kill === null)
  )
}

export class StatusScan {
  private readonly ledger: Ledger
  /** By the ordinal of its newest message. */
  private readonly underWay = new Map<number, readonly [Task, Status]>()

  constructor(ledger: Ledger) {
    this.ledger = ledger
  }

  /** A message of steps 9 to 12. */
  hop(i: number): void {
    const { ledger } = this
    const step = ledger.trace.stepOf(i)
    if (step < 9) return
    const before = step > 9 ? ledger.causeIn(i, this.underWay) : undefined
    if (before && before[1].step === step - 1) return this.extend(before[0], before[1], i, step)
    if (step === 12) return
    const text = ledger.trace.bodyText(i)
    const [id = '', state = ''] = [member(text, 'taskId'), member(text, 'state')]
    const task =
      step === 11
        ? taskOf(ledger, frameworkOf(ledger.to(i)), id)
        : taskIn(ledger, text, step === 9 ? ledger.to(i) : ledger.from(i), id)
    if (!task) return
    const same = task.statuses.findLast((status) => status.state === state)
    const held = step === 10 ? task.statuses.find((status) => status.state === state && status.step === 9) : undefined
    if (held) this.extend(task, held, i, step)
    else
      this.begin(
        task,
        state,
        i,
        step === 10 && same !== undefined && same.messages.some((m) => ledger.trace.stepOf(m) === 10),
      )
  }

  private extend(task: Task, status: Status, i: number, step: number): void {
    this.underWay.delete(status.messages.at(-1) as number)
    if (step < 12) this.underWay.set(i, [task, status])
    status.messages.push(i)
    status.step = step
    if (step === 11) task.reportedState = status.state
    for (const thread of status.threads) this.ledger.mark(thread, i)
  }

  private begin(task: Task, state: string, i: number, isResent: boolean): void {
    const { ledger } = this
    const step = ledger.trace.stepOf(i)
    const isOwn = /^TASK_(?:FAILED|FINISHED|ERROR)$/.test(state) && (step === 9 || !isWithAgent(ledger, task, i))
    const isNews =
      !isResent &&
      (step === 11
        ? state !== task.reportedState && state !== 'TASK_STAGING'
        : !task.statuses.some((one) => one.state === state))
    const isLaunch = STARTS.has(state) && step !== 11
    const fault = isLaunch || isOwn || (task.kill && step !== 11) ? null : faultOf(ledger, task, i)
    const isFailure = isNews && isOwnFailure(task, state, fault)
    const status: Status = { state, messages: [], step, isFailure, threads: [] }
    const kind = isResent ? 'resend' : isNews ? 'status' : step === 11 ? 'confirm' : 'health'
    const event = { at: i, kind, messages: status.messages, task, status }
    task.statuses.push(status)
    this.extend(task, status, i, step)
    status.threads.push(...this.place(task, event, fault, isLaunch))
  }

  private place(task: Task, event: NewEvent, fault: Thread | null, isLaunch: boolean): readonly Thread[] {
    const { ledger } = this
    const { kind, status, at } = event
    const isBack = kind === 'status' && !isLaunch && STARTS.has(status?.state ?? '')
    if (kind === 'status' && isLaunch) return addLaunchEvent(ledger, task, event)
    if (kind === 'status' && !isBack) return addLoss(ledger, task, event, fault, status?.isFailure)
    if (kind === 'health' && ledger.trace.bodyText(at).includes('"healthy":false')) {
      task.isUnhealthy = true
      return addLoss(ledger, task, event, null)
    }
    const own = kind === 'confirm' ? null : ledger.current(task.workload, at)
    if (own) ledger.add(own, event, fault !== null)
    if (fault) ledger.add(fault, event)
    return [own, fault].filter((thread) => thread !== null)
  }

  /** A `task` record; only the master's view is kept, and ends that only the scheduler hears of. */
  seen(i: number): void {
    const { ledger } = this
    const { trace } = ledger
    const cause = trace.cause[i] as number
    const state = ledger.name(i)
    const isAtMaster = cause >= 0 && trace.typeOf(cause) === 'delivered' ? ledger.to(cause) === 'master' : null
    if (isAtMaster === false && !isTerminal(state)) return
    const seenBy = isAtMaster ? 'master' : member(trace.bodyText(i), 'seenBy')
    if (seenBy !== 'master' && !(seenBy === 'scheduler' && isTerminal(state))) return
    const [framework, id] = [ledger.idOf(frameworkOf(ledger.from(i))), ledger.to(i)]
    const known = taskOf(ledger, framework, id)
    if (!known && seenBy !== 'master') return
    const task = known ?? addTask(ledger, framework, id, trace.text(trace.link[i] as number), { reportedState: state })
    const last = task.states.at(-1) ?? ''
    if (last === state || (seenBy !== 'master' && isTerminal(last))) return
    task.ordinals.push(i)
    task.states.push(state)
    if (state === 'TASK_KILLED' && trace.bodyText(i).includes('FRAMEWORK_REMOVED'))
      addLoss(ledger, task, { at: i, kind: 'removedWith', task }, faultOf(ledger, task, i))
    for (const thread of [task.workload.thread, task.contest, task.target]) if (thread) ledger.mark(thread, i)
  }

  /** A KILL or a SHUTDOWN: from the scheduler to the master, to the agent, to the executor. */
  kill(i: number): void {
    const { ledger } = this
    const isFirst = ledger.to(i) === 'master'
    for (const task of killedTasks(ledger, i)) {
      const last = task.kill?.at(-1)
      if (!isFirst && task.kill && last !== undefined && ledger.to(last) === ledger.from(i)) task.kill.push(i)
      else if (isFirst) {
        const messages = [i]
        const { workload, accepted, states } = task
        const isStuck = (states.at(-1) ?? '').startsWith('TASK_STA') && ledger.ms(i) - ledger.ms(accepted) >= YOUNG_MS
        task.isOverdue ||=
          isStuck && workload.kind === 'app' && !workload.pending && (workload.thread?.first ?? i) < accepted
        addLoss(
          ledger,
          task,
          { at: i, kind: task.kill ? 'killAgain' : 'kill', messages, task },
          task.isUnhealthy || task.isOverdue || workload.pending ? null : this.killCause(task, i),
        )
        task.kill = messages
      }
    }
  }

  /** The fault after which a scheduler kills a task, unless a request for its app is newer. */
  private killCause(task: Task, i: number): Thread | null {
    const fault = faultOf(this.ledger, task, i)
    return fault && fault.first > (task.workload.thread?.first ?? -1) ? fault : null
  }

  /** An agent destroys an executor that it had told to shut down. */
  destroyed(i: number): void {
    const { ledger } = this
    if (ledger.trace.text(ledger.trace.link[i] as number) !== 'terminating.asked') return
    for (const task of tasksOfMachine(ledger, i))
      if (task.kill) addLoss(ledger, task, { at: i, kind: 'destroyed', task }, null)
  }

  /** A note on a task whose id follows the prefix of a component: `task:ID`, `process:ID`. */
  note(i: number, component: string, kind: string): void {
    const { ledger } = this
    const tasks = ledger.tasks.get(component.slice(component.indexOf(':') + 1))
    const task = tasks?.findLast(({ kill }) => kill !== null) ?? tasks?.at(-1)
    if (!task) return
    if (kind === 'daemonStarts' && isTerminal(task.states.at(-1) ?? ''))
      addLoss(ledger, task, { at: i, kind: 'orphan', task }, null)
    else if (/^(?:daemonStarts|download)$/.test(kind)) addLaunchEvent(ledger, task, { at: i, kind, task })
    else addLoss(ledger, task, { at: i, kind, task }, task.kill ? null : faultOf(ledger, task, i), false)
  }
}

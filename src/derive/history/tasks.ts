/** Writes the steps of tasks, and passes their effect on to the counts of their workloads. */
import { pushTo } from '#base/collections.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { ownerOfTaskId } from '#model/taskOwner.ts'
import type { CausePoint, Note } from '#model/trace/causes.ts'
import type { ComponentWriter } from './components.ts'
import type { Growing, Log } from './log.ts'
import { endOf, factOf, mayReturn, stateOf, type TaskKnowledge } from './taskStep.ts'
import type { Task, TaskStep, WorkloadKind } from './types.ts'
import { NO_TALLY, type Tally, WorkloadWriter } from './workloads.ts'

/** The tasks of one launch of an instance: one task, the containers of a pod, or a BCS taskgroup. */
interface Launch {
  readonly tasks: Task[]
  tally: Tally
}

interface TaskBook extends TaskKnowledge {
  readonly task: Growing<Task>
  readonly writer: WorkloadWriter
  readonly launch: Launch
  /** Number of master crashes before the master last reported the task. */
  crashesBefore: number
}

interface FrameworkBook {
  readonly workloads: Map<string, WorkloadWriter>
  /** The newest task of each id. */
  readonly tasks: Map<string, TaskBook>
  /** Notes about tasks that have not reached the master yet. */
  readonly early: Map<string, Note[]>
  readonly launches: Map<string, Launch>
}

/** A `task` record. */
export interface Status {
  readonly framework: string
  readonly task: string
  readonly agent: string
  readonly state: string
  readonly reason: string | null
}

/** An instance serves if all its tasks do; containers of a pod may have finished. */
function tallyOf(tasks: readonly Task[]): Tally {
  let [open, active, serving, unconfirmed, leaving] = [false, true, true, false, false]
  for (const { steps } of tasks) {
    const step = steps.at(-1) as TaskStep
    if (step.state === 'ended') {
      if (step.end.cause !== 'finished') active = serving = false
      continue
    }
    open = true
    if (step.state !== 'running') serving = false
    if (step.state === 'stopping' || step.state === 'unreachable') active = false
    if (step.fact !== null) unconfirmed = true
    if (step.stopping !== null) leaving = true
  }
  return open ? { open, active, serving, unconfirmed: serving && unconfirmed, leaving } : NO_TALLY
}

export class TaskWriter {
  private readonly log: Log
  private readonly components: ComponentWriter
  private readonly kindOf: (framework: string) => FrameworkSpec['kind']
  private readonly frameworks = new Map<string, FrameworkBook>()
  /** Tasks by agent that have not ended, or may return. */
  private readonly onAgent = new Map<string, Set<TaskBook>>()
  /** Processes that started before the master knew their task, as in an imported cluster. */
  private readonly unclaimed = new Map<string, TaskKnowledge['process']>()
  private crashes = 0

  constructor(log: Log, components: ComponentWriter, kindOf: (framework: string) => FrameworkSpec['kind']) {
    this.log = log
    this.components = components
    this.kindOf = kindOf
  }

  private bookOf(framework: string): FrameworkBook {
    let book = this.frameworks.get(framework)
    if (!book) {
      book = { workloads: new Map(), tasks: new Map(), early: new Map(), launches: new Map() }
      this.frameworks.set(framework, book)
    }
    return book
  }

  /** The first result in one framework, or in any. */
  find<T>(framework: string | undefined, inBook: (book: FrameworkBook) => T | undefined): T | undefined {
    for (const book of framework === undefined ? this.frameworks.values() : [this.frameworks.get(framework)]) {
      const found = book && inBook(book)
      if (found) return found
    }
    return undefined
  }

  /** Whether a plain framework has had tasks, and all of them have ended. */
  isDone(framework: string): boolean {
    const writers = [...this.bookOf(framework).workloads.values()]
    const hasEnded = ({ workload }: WorkloadWriter): boolean => workload.counts.at(-1)?.wanted === 0
    return /^(?:batch|external)$/.test(this.kindOf(framework)) && writers.length > 0 && writers.every(hasEnded)
  }

  private writerOf(framework: string, id: string, kind: WorkloadKind): WorkloadWriter {
    const { workloads } = this.bookOf(framework)
    let writer = workloads.get(id)
    if (!writer) workloads.set(id, (writer = new WorkloadWriter(this.log, framework, id, kind)))
    return writer
  }

  /** The job with a task's id, with or without its index; else the workload of the framework's other tasks. */
  private jobOf(framework: string, task: string): WorkloadWriter {
    const { workloads } = this.bookOf(framework)
    const job = workloads.get(task) ?? workloads.get(task.replace(/-\d+$/, ''))
    return job ?? this.writerOf(framework, framework, 'tasks')
  }

  private add({ framework, task: id, agent }: Status): TaskBook {
    const book = this.bookOf(framework)
    const notes = book.early.get(id) ?? []
    book.early.delete(id)
    const owner = ownerOfTaskId(id, this.kindOf(framework))
    const kind = this.kindOf(framework) === 'bcs' ? 'process' : owner && 'container' in owner ? 'pod' : 'app'
    const writer = owner ? this.writerOf(framework, owner.app, kind) : this.jobOf(framework, id)
    if (writer.unlaunched > 0) writer.unlaunched -= 1
    const launchKey = owner && kind !== 'app' ? `${owner.instance} ${owner.incarnation}` : null
    const launch = (launchKey === null ? null : book.launches.get(launchKey)) ?? { tasks: [], tally: NO_TALLY }
    if (launchKey !== null) book.launches.set(launchKey, launch)
    const { workload } = writer
    const version = writer.versionOf(notes.find((note) => note.note === 'launch')?.key)
    const instance = owner?.instance ?? id
    const task: Growing<Task> = { id, workload, instance, agent, version, steps: [], records: [] }
    const added: TaskBook = {
      task,
      writer,
      launch,
      crashesBefore: this.crashes,
      status: '',
      reason: null,
      executor: 'passed',
      scheduler: 'passed',
      kill: null,
      isKillReceived: false,
      isKilledAlive: false,
      endNote: null,
      diedUnattended: false,
      process: this.unclaimed.get(id) ?? 'notStarted',
    }
    this.unclaimed.delete(id)
    for (const note of notes) learn(added, note)
    book.tasks.set(id, added)
    workload.tasks.push(task)
    launch.tasks.push(task)
    this.log.tasks.push(task)
    pushTo(this.log.byAgent, agent, task)
    return added
  }

  masterSees(status: Status): void {
    const known = this.bookOf(status.framework).tasks.get(status.task)
    this.setStatus(known && !isAnotherTask(known, status) ? known : this.add(status), status)
  }

  /**
   * A scheduler learns of an end that the master has no record for: a launch that it refused, or a task that it does not
   * know after a failover.
   */
  schedulerSeesEnd(status: Status): void {
    const book = this.bookOf(status.framework)
    const known = book.tasks.get(status.task)
    const wasLaunched = status.agent !== '' || status.state === 'TASK_ERROR' || status.state === 'TASK_DROPPED'
    if (
      known ? stateOf(known) !== 'ended' && known.status !== 'TASK_UNREACHABLE' && this.isForgotten(known) : wasLaunched
    )
      this.setStatus(known ?? this.add(status), status)
  }

  addRecord({ framework, task }: Status): void {
    this.frameworks.get(framework)?.tasks.get(task)?.task.records.push(this.log.ordinal)
  }

  private isForgotten({ crashesBefore }: TaskBook): boolean {
    return crashesBefore < this.crashes
  }

  private setStatus(book: TaskBook, { state, reason }: Pick<Status, 'state' | 'reason'>): void {
    book.status = state
    book.reason = reason
    book.crashesBefore = this.crashes
    if (state === 'TASK_UNREACHABLE') book.isKillReceived = false
    this.settle(book)
  }

  note(point: CausePoint): void {
    const book = this.bookOf(point.framework)
    if (point.note === 'workload') return this.writerOf(point.framework, point.id, point.kind).intend(point)
    if (point.note === 'fresh') return forgetIntentions(book)
    if (point.note === 'job') {
      const writer = this.writerOf(point.framework, point.id, 'job')
      writer.unlaunched = point.unlaunched
      return writer.settle()
    }
    const known = book.tasks.get(point.task)
    if (!known) return void book.early.set(point.task, [...(book.early.get(point.task) ?? []), point])
    learn(known, point)
    this.settle(known)
  }

  /** `framework` is given if two frameworks use the task's id. */
  processChanges(task: string, framework: string | undefined, process: TaskKnowledge['process']): void {
    const book = this.find(framework, ({ tasks }) => {
      const found = tasks.get(task)
      const isChange = (found?.process === 'alive') !== (process === 'alive')
      return found && isChange && this.onAgent.get(found.task.agent)?.has(found) ? found : undefined
    })
    if (book) {
      book.process = process
      book.diedUnattended = process === 'dead' && this.components.wasDownUntilNow(book.task.agent)
      this.settle(book)
    } else if (process === 'alive') this.unclaimed.set(task, process)
    else this.unclaimed.delete(task)
  }

  masterChanges(hasCrashed: boolean): void {
    if (hasCrashed) this.crashes += 1
    for (const books of this.onAgent.values()) for (const book of books) this.settle(book)
  }

  /** A new master knows no tasks of an agent that has not returned, and so has no records of their fate. */
  agentChanges(agent: string): void {
    const states = this.components.statesOf(agent)
    const state = states.includes('removed') ? 'TASK_GONE_BY_OPERATOR' : 'TASK_UNREACHABLE'
    const isLost = states.includes('removed') || states.includes('unreachable')
    for (const book of this.onAgent.get(agent) ?? []) {
      const isOpen = stateOf(book) !== 'ended'
      if (isLost && isOpen && this.isForgotten(book)) book.status = state
      this.settle(book)
    }
  }

  /** Appends a step if the task has changed. */
  private settle(book: TaskBook): void {
    const { task, writer, launch } = book
    const step = this.stepOf(book)
    const isOver = step.state === 'ended' && !mayReturn(book.status)
    const others = this.onAgent.get(task.agent) ?? new Set()
    if (others.size === 0) this.onAgent.set(task.agent, others)
    if (isOver) others.delete(book)
    else others.add(book)
    const last = task.steps.at(-1)
    if (last && sameStep(last, step)) return
    task.steps.push(step)
    this.log.events.push({ kind: 'task', step, task })
    writer.add(launch.tally, task.version, -1)
    launch.tally = tallyOf(launch.tasks)
    writer.add(launch.tally, task.version, 1)
    writer.settle()
  }

  private stepOf(book: TaskBook): TaskStep {
    const { ordinal, atMs } = this.log
    const { agent, workload, steps } = book.task
    const states = this.components.statesOf(agent)
    const isAway = states.includes('down') || states.includes('cutOff')
    const last = steps.at(-1)
    const isUnheard = this.components.statesOf('master').includes('down') || last?.fact === 'dead'
    const fact = factOf(book, isAway, isUnheard)
    const state = stateOf(book)
    if (state === 'ended') {
      const end =
        last?.state === 'ended' && last.end.status === book.status ? last.end : endOf(book, workload.kind, states)
      return { ordinal, atMs, state, fact, end }
    }
    // The order to drain does not reach an agent that is away.
    const isTold = !isAway || (last?.state === 'stopping' && last.stopping === 'drain')
    const isDrained = state !== 'unreachable' && states.includes('draining') && isTold
    const stopping = book.kill ?? (isDrained ? 'drain' : book.isKillReceived ? 'killed' : null)
    return { ordinal, atMs, state: isDrained ? 'stopping' : state, fact, stopping }
  }
}

function sameStep(a: TaskStep, b: TaskStep): boolean {
  if (a.state !== b.state || a.fact !== b.fact) return false
  return a.state === 'ended' ? b.state === 'ended' && a.end === b.end : b.state !== 'ended' && a.stopping === b.stopping
}

/** Whether a framework has used the id of a task again. */
function isAnotherTask(known: TaskBook, { state, agent }: Status): boolean {
  if (agent !== known.task.agent && known.task.agent !== '') return true
  if (stateOf(known) !== 'ended' || state !== 'TASK_STAGING') return false
  // A task that was lost in its launch returns as staging.
  return !mayReturn(known.status) || known.process !== 'notStarted' || known.endNote !== null
}

function learn(known: TaskKnowledge, note: Note): void {
  if (note.note === 'launch') for (const by of note.checkers) known[by] = 'pending'
  else if (note.note === 'check') known[note.by] = note.result
  else if (note.note === 'kill') known.kill ??= note.reason
  else if (note.note === 'killReceived') {
    known.isKillReceived = true
    known.isKilledAlive ||= known.process !== 'dead' && known.endNote === null
  } else if (note.note === 'end') known.endNote ??= note
  else if (note.note === 'dropped' && known.status === 'TASK_UNREACHABLE') known.status = 'TASK_UNKNOWN'
}

/** A scheduler without its earlier state wants nothing that it wanted before. */
function forgetIntentions({ workloads }: FrameworkBook): void {
  for (const writer of workloads.values()) {
    const { kind, versions } = writer.workload
    writer.unlaunched = 0
    if (kind === 'job' || kind === 'tasks') writer.settle()
    else if (versions.length > 0) writer.intend({ wanted: 0, deploying: false, presence: 'gone' })
  }
}

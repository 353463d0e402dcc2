/**
 * Reads the transitions of the simulator's state machines for the history of a run: which components and task processes
 * run, and what the master believes about agents and frameworks. A machine's id tells what it stands for:
 *
 *     master, agent-1, marathon      the process of a component; `marathon~2` is a second process of that scheduler
 *     driver:spark                   the connection of an external scheduler, whose process is not simulated
 *     master/agent:agent-1           the master's view of an agent
 *     master/framework:marathon      the master's view of a framework
 *     task:ID, process:ID            the process of a task (the second form is for Tencent's scheduler BCS)
 *     agent-1/executor:ID            a container, which may wait for a download
 */
import { enlargedCopy } from '#base/collections.ts'
import { TRAITS } from '#model/actions/traits.ts'
import { baseComponentOf } from '#model/roles.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { componentOfRegistration, type ComponentWriter } from './components.ts'
import { canDownload, DownloadTracker } from './downloads.ts'
import type { Frameworks } from './frameworks.ts'
import type { HistoryLog } from './log.ts'
import type { ProcessId, ProcessTracker } from './processes.ts'
import type { ProgramTracker } from './programs.ts'
import { NOT_RUNNING } from './records.ts'
import { readStateRecord, type StateChange } from '../trace/stateIndex.ts'

/** Numbered from 1, so that a typed array can cache them and 0 means "not classified yet". */
const KIND = {
  other: 1,
  master: 2,
  agent: 3,
  scheduler: 4,
  agentView: 5,
  frameworkView: 6,
  taskProcess: 7,
  container: 8,
}
const AGENT_VIEW_PREFIX = 'master/agent:'
const FRAMEWORK_VIEW_PREFIX = 'master/framework:'

/** The states in which the process of a task lives. Only BCS has the last two. */
const ALIVE_STATES: ReadonlySet<string> = new Set(['running', 'launching', 'foreground'])

/** While BCS' process is `launching`, only its start script runs. */
const isProgramUp = (state: string): boolean => state === 'running' || state === 'foreground'

/** The objects that add what we find to the history. */
interface Writers {
  readonly components: ComponentWriter
  readonly frameworks: Frameworks
  readonly processes: ProcessTracker
  readonly programs: ProgramTracker
}

export class StateChangeReader {
  private readonly trace: TraceStore
  /** The history so far. Its `ordinal` is the index of the record being read. */
  private readonly log: HistoryLog
  private readonly writers: Writers
  private readonly downloads: DownloadTracker
  /** Cache of `classify`, indexed by the position of a machine's id in the trace's string table. */
  private kindCache = new Uint8Array(1024)
  /** Frameworks that left because all their tasks had ended. That is not an outage. */
  private readonly finishedFrameworks = new Set<string>()

  constructor(trace: TraceStore, log: HistoryLog, writers: Writers) {
    this.trace = trace
    this.log = log
    this.writers = writers
    this.downloads = new DownloadTracker(trace, log)
  }

  /** An edit gives new meanings to the end of the trace's string table. */
  forgetStrings(): void {
    this.kindCache.fill(0)
  }

  /** Reads the `state` record with this index. */
  read(ordinal: number): void {
    const kind = this.kindAt(ordinal)
    if (kind === KIND.other) return
    if (kind === KIND.container) return this.downloads.onStateChange()
    const change = readStateRecord(this.trace, ordinal)
    if (kind === KIND.taskProcess) this.readTaskProcess(change)
    else if (kind === KIND.master) this.readMaster(change)
    else if (kind === KIND.agent) this.readAgent(change)
    else if (kind === KIND.scheduler) this.readScheduler(change)
    else if (kind === KIND.frameworkView) this.readFrameworkView(change)
    else if (kind === KIND.agentView)
      this.writers.components.onMasterViewChange(change.of.slice(AGENT_VIEW_PREFIX.length), 'agent', change.state)
  }

  private kindAt(ordinal: number): number {
    const idIndex = this.trace.from[ordinal] as number // In a `state` record, `from` is the machine's id.
    if (idIndex >= this.kindCache.length) this.kindCache = enlargedCopy(this.kindCache, 2 * idIndex)
    return (this.kindCache[idIndex] ||= this.classify(this.trace.text(idIndex)))
  }

  private classify(machine: string): number {
    if (machine.startsWith('task:') || machine.startsWith('process:')) return KIND.taskProcess
    if (machine.startsWith(AGENT_VIEW_PREFIX)) return KIND.agentView
    if (machine.startsWith(FRAMEWORK_VIEW_PREFIX)) return KIND.frameworkView
    if (machine.includes('/')) return canDownload(machine) ? KIND.container : KIND.other
    if (machine.startsWith('driver:'))
      return this.log.frameworkKinds.get(baseComponentOf(machine)) === 'external' ? KIND.scheduler : KIND.other
    const component = machine.endsWith('~2') ? baseComponentOf(machine) : machine
    return KIND[this.log.componentKind(component) ?? 'other']
  }

  private readTaskProcess({ of: machine, before, state }: StateChange): void {
    const wasAlive = ALIVE_STATES.has(before)
    const isAlive = ALIVE_STATES.has(state)
    if (!wasAlive && !isAlive) return
    const { processes, programs } = this.writers
    const id = this.parseProcessId(machine)
    if (!wasAlive) processes.onStart(id, machine)
    if (!isAlive) processes.onExit(id, machine)
    if (isProgramUp(state) && !isProgramUp(before)) programs.onStart(machine, id)
    if (isProgramUp(before) && !isProgramUp(state)) programs.onExit(machine, id)
  }

  /** The machine is `task:KEY`. */
  private parseProcessId(machine: string): ProcessId {
    const { id, framework } = this.log.parseKey(machine.slice(machine.indexOf(':') + 1))
    return framework ? { taskId: id, framework } : { taskId: id }
  }

  /** A master that does not lead yet counts as recovering only after a crash, not at its first start. */
  private readMaster({ of: machine, state }: StateChange): void {
    const { components } = this.writers
    if (state === NOT_RUNNING) components.onProcessDown(machine, 'master', 'crash')
    else if (state !== 'leading' && components.hasOutage(machine))
      components.onProcessDown(machine, 'master', 'recovering')
    else components.onProcessUp(machine, 'master')
  }

  private readAgent({ of: machine, state }: StateChange): void {
    const { components } = this.writers
    if (state !== NOT_RUNNING) return components.onProcessUp(machine, 'agent')
    this.downloads.onAgentStop(machine)
    if (!components.isPoweredOff(machine))
      components.onProcessDown(machine, 'agent', this.isCausedByCrashAction() ? 'crash' : 'shutdown')
  }

  private readScheduler({ of: machine, before, state }: StateChange): void {
    const { components } = this.writers
    const framework = baseComponentOf(machine)
    const hasJustStarted = before === NOT_RUNNING
    if (hasJustStarted) this.finishedFrameworks.delete(framework)
    if (state !== NOT_RUNNING) return components.onProcessUp(machine, 'scheduler')
    if (this.isCausedByCrashAction()) return components.onProcessDown(machine, 'scheduler', 'crash')
    // Marathon exits when the leading master changes, and its supervisor starts it again.
    if (before === 'abdicating') return components.onProcessDown(machine, 'scheduler', 'restarting')
    if (this.isFinished(framework)) this.finishedFrameworks.add(framework)
    else components.onProcessDown(machine, 'scheduler', 'shutdown')
  }

  private readFrameworkView({ of: machine, state }: StateChange): void {
    const registration = machine.slice(FRAMEWORK_VIEW_PREFIX.length) // Has a `~` suffix if it has registered anew.
    const framework = componentOfRegistration(registration)
    const isLeaving = state === 'completed' || state === 'disconnected' || state === 'connected.inactive'
    if (isLeaving && this.isFinished(framework)) this.finishedFrameworks.add(framework)
    else this.writers.components.onMasterViewChange(registration, 'scheduler', state)
  }

  /** Whether a framework leaves because its work is done. One that is already in an outage does not. */
  private isFinished(framework: string): boolean {
    if (this.finishedFrameworks.has(framework)) return true
    return !this.writers.components.hasOutage(framework) && this.writers.frameworks.ensure(framework).isDone()
  }

  /** Only an action of the scenario crashes an agent or a scheduler; any other exit is orderly. */
  private isCausedByCrashAction(): boolean {
    const lastAction = this.log.actions.at(-1)
    if (!lastAction || this.trace.cause[this.log.ordinal] !== lastAction.ordinal) return false
    return TRAITS[lastAction.action.do].fault === 'crash'
  }
}

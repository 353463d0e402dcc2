/**
 * Builds the history of a run: what happened to each workload, task and component (see types.ts). The input is the
 * trace, the simulator's log of records; `i` and `ordinal` are indexes into it. All views read this one history.
 */
import { enlargedCopy } from '#base/collections.ts'
import { fieldOf } from '#base/json.ts'
import { partitionPoint } from '#base/search.ts'
import { TRAITS } from '#model/actions/traits.ts'
import { addedAgent } from '#model/scenario/action.ts'
import type { FrameworkSpec, Scenario } from '#model/scenario/types.ts'
import { isTerminal } from '#model/taskState.ts'
import type { CausePoint } from '#model/trace/causes.ts'
import { RECORD } from '#model/trace/records.ts'
import { causesSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import { ComponentWriter } from './components.ts'
import { baseComponentOf } from '#model/roles.ts'
import { launchRequests } from './launches.ts'
import { HistoryLog } from './log.ts'
import { TaskWriter } from './tasks.ts'
import type { Component, History, Task, UserAction, Workload } from './types.ts'

/**
 * Whose state machine a `state` record is about. The master keeps an `agentView` and a `frameworkView` for each agent
 * and framework. `unread` marks an empty slot in the cache.
 */
const MACHINE_KIND = {
  unread: 0,
  other: 1,
  master: 2,
  agent: 3,
  scheduler: 4,
  agentView: 5,
  frameworkView: 6,
  process: 7,
}

/** States in which the process of a task lives; BCS has three. */
const ALIVE: ReadonlySet<string> = new Set(['running', 'launching', 'foreground'])

const AGENT_VIEW = 'master/agent:'
const FRAMEWORK_VIEW = 'master/framework:'

/** The tasks of a list that were launched up to a record. Lists are in order of launch. */
function launchedUntil(tasks: readonly Task[] = [], ordinal = 0): readonly Task[] {
  const launchOrdinalOf = ({ accepted, steps }: Task): number => (accepted < 0 ? (steps[0]?.ordinal ?? 0) : accepted)
  const count = partitionPoint(0, tasks.length, (k) => launchOrdinalOf(tasks[k] as Task) <= ordinal)
  return count === tasks.length ? tasks : tasks.slice(0, count)
}

/** Passes each record, and each note that a component wrote to the series `causes`, to the writers once, in order. */
class HistoryReader extends HistoryLog implements History {
  private readonly trace: TraceStore
  private readonly componentWriter: ComponentWriter
  private readonly taskWriter: TaskWriter
  private scenario: Scenario | null = null
  private readonly frameworks = new Map<string, FrameworkSpec['kind']>()
  private readonly agents = new Set<string>()
  /** Cache of `classify`, indexed by the position of a machine's id in the trace's string table. */
  private machineKinds = new Uint8Array(1024)
  /** Batch frameworks that left because all their tasks had ended. That is not an outage. */
  private readonly finishedFrameworks = new Set<string>()
  private recordsRead = 0
  private causesRead = 0

  constructor(trace: TraceStore) {
    super()
    this.trace = trace
    this.componentWriter = new ComponentWriter(this)
    this.taskWriter = new TaskWriter(this, this.componentWriter, {
      kindOf: (id) => this.frameworks.get(id) ?? 'external',
      idOf: (name) => this.frameworkWithName(name),
    })
  }

  workload(id: string, framework?: string): Workload | undefined {
    return this.taskWriter.find(framework, ({ workloads }) => workloads.get(id)?.listed)
  }

  task(id: string, framework?: string): Task | undefined {
    return this.taskWriter.find(framework, ({ tasks }) => tasks.get(id)?.task)
  }

  tasksOn(agent: string): readonly Task[] {
    return this.byAgent.get(agent) ?? []
  }

  launchedBy(accept: number): readonly Task[] {
    return this.byAccept.get(accept) ?? []
  }

  tasksWithId(id: string, ordinal: number): readonly Task[] {
    return launchedUntil(this.byId.get(id), ordinal)
  }

  tasksOfExecutor(executor: string, ordinal: number): readonly Task[] {
    return launchedUntil(this.byExecutor.get(executor) ?? this.byId.get(executor), ordinal)
  }

  frameworkWithName(name: string): string {
    return this.frameworks.has(name) ? name : ([...this.names].findLast(([, own]) => own === name)?.[0] ?? name)
  }

  component(id: string): Component | undefined {
    return this.componentWriter.component(id)
  }

  /** The scenario may gain agents and frameworks while its trace continues, as in a live session. */
  read(scenario: Scenario): void {
    if (scenario !== this.scenario) {
      this.scenario = scenario
      for (const { id, kind } of scenario.frameworks) this.frameworks.set(id, kind)
      for (const { id } of scenario.agents) this.agents.add(id)
    }
    const { trace } = this
    const causes = trace.series.get(causesSeries())
    for (; causes && this.causesRead < causes.ordinals.length; this.causesRead += 1) {
      this.readRecords((causes.ordinals[this.causesRead] as number) + 1)
      this.moveTo(this.recordsRead - 1)
      this.taskWriter.onNote(trace.pointBody(causes, this.causesRead) as CausePoint)
    }
    this.readRecords(trace.count)
  }

  private moveTo(ordinal: number): void {
    this.ordinal = ordinal
    this.atMs = this.trace.at[ordinal] as number
  }

  private readRecords(end: number): void {
    const { type, name, at } = this.trace
    for (let i = this.recordsRead; i < end; i += 1) {
      if (at[i] !== this.atMs) {
        this.moveTo(i)
        this.taskWriter.onTimePassed()
      }
      if (type[i] === RECORD.sent) {
        const call = this.trace.text(name[i] as number)
        if (call === 'ACCEPT') this.readAccept(i)
        else if (call === 'SUBSCRIBE') this.readSubscribe(i)
      } else if (type[i] === RECORD.state) this.readState(i)
      else if (type[i] === RECORD.task) this.readTask(i)
      else if (type[i] === RECORD.action) this.readAction(i)
      else if (type[i] === RECORD.allocation) this.allocations.push({ ordinal: i, atMs: this.atMs })
    }
    this.recordsRead = Math.max(this.recordsRead, end)
  }

  private senderOf(i: number): string {
    return baseComponentOf(this.trace.fromAt(i))
  }

  private readAccept(i: number): void {
    this.moveTo(i)
    for (const request of launchRequests(this.trace, i)) this.taskWriter.onAccept(this.senderOf(i), request)
  }

  private readSubscribe(i: number): void {
    const framework = this.senderOf(i)
    if (this.frameworks.get(framework) !== 'external') return
    const name = fieldOf(fieldOf(this.trace.body(i), 'frameworkInfo'), 'name')
    if (typeof name === 'string') this.names.set(framework, name)
  }

  private readAction(i: number): void {
    this.moveTo(i)
    const action = this.trace.body(i) as UserAction['action']
    const step = { ordinal: i, atMs: this.atMs, action }
    this.actions.push(step)
    this.events.push({ kind: 'action', step })
    if (action.impossible !== undefined) return
    if (action.do === 'addAgent') this.agents.add(addedAgent(action).id)
    // A crash cancels the restart that the scheduler waits for.
    if (action.do === 'crashScheduler' && this.component(action.framework)?.steps.at(-1)?.down === 'restarting')
      this.componentWriter.onProcessChange(action.framework, 'scheduler', 'crash')
    for (const { id, kind } of this.componentWriter.applyAction(step, (end) => this.kindOf(end)))
      if (kind === 'agent') this.taskWriter.onAgentChange(id)
  }

  private kindOf(id: string): Component['kind'] | null {
    if (id === 'master') return 'master'
    if (this.agents.has(id)) return 'agent'
    return this.frameworks.has(id) ? 'scheduler' : null
  }

  private readTask(i: number): void {
    const { trace } = this
    const seenBy = trace.seenBy(i)
    const state = trace.nameAt(i)
    const isEnd = isTerminal(state) || state === 'TASK_UNKNOWN'
    this.moveTo(i)
    const status = {
      framework: trace.fromAt(i),
      task: trace.toAt(i),
      agent: trace.text(trace.link[i] as number),
      state,
      reason: isEnd ? (trace.member(i, 'reason') ?? null) : null,
    }
    if (seenBy === 'master') this.taskWriter.onMasterStatus(status)
    else if (seenBy === 'scheduler' && isEnd) this.taskWriter.onSchedulerSeesEnd(status)
    this.taskWriter.addRecord(status)
  }

  /** The `MACHINE_KIND` of a machine's id. The suffix `~2` marks the second process of a scheduler. */
  private classify(id: string): number {
    if (id.startsWith('task:') || id.startsWith('process:')) return MACHINE_KIND.process
    if (id.startsWith(AGENT_VIEW)) return MACHINE_KIND.agentView
    if (id.startsWith(FRAMEWORK_VIEW)) return MACHINE_KIND.frameworkView
    if (id.includes('/')) return MACHINE_KIND.other
    // Of an outside scheduler only the connection is simulated.
    if (id.startsWith('driver:'))
      return this.frameworks.get(baseComponentOf(id)) === 'external' ? MACHINE_KIND.scheduler : MACHINE_KIND.other
    return MACHINE_KIND[this.kindOf(id.endsWith('~2') ? baseComponentOf(id) : id) ?? 'other']
  }

  private machineKindOf(stringIndex: number): number {
    if (stringIndex >= this.machineKinds.length) this.machineKinds = enlargedCopy(this.machineKinds, 2 * stringIndex)
    return (this.machineKinds[stringIndex] ||= this.classify(this.trace.text(stringIndex)))
  }

  /** In a `state` record, `from` is the machine, `to` the new state and `link` the old; '' means not running. */
  private readState(i: number): void {
    const { trace, componentWriter, taskWriter } = this
    const machineKind = this.machineKindOf(trace.from[i] as number)
    if (machineKind === MACHINE_KIND.other) return
    const [id, state] = [trace.fromAt(i), trace.toAt(i)]
    this.moveTo(i)
    if (machineKind === MACHINE_KIND.process) this.readProcess(id, state)
    else if (machineKind === MACHINE_KIND.master) this.readMaster(state)
    else if (machineKind === MACHINE_KIND.scheduler) this.readScheduler(id, state)
    else if (machineKind === MACHINE_KIND.frameworkView) this.readFrameworkView(id.slice(FRAMEWORK_VIEW.length), state)
    else if (machineKind === MACHINE_KIND.agentView) {
      const registration = id.slice(AGENT_VIEW.length)
      if (componentWriter.onMasterViewChange(registration, 'agent', state))
        taskWriter.onAgentChange(registration.replace(/~.*/, ''))
    } else if (componentWriter.onProcessChange(id, 'agent', state === '' ? this.exitCause() : undefined))
      taskWriter.onAgentChange(id)
  }

  /** Only an action crashes an agent or a scheduler; otherwise it exits by itself. */
  private exitCause(): 'crash' | 'shutdown' {
    const last = this.actions.at(-1)
    const isByAction = last !== undefined && this.trace.cause[this.ordinal] === last.ordinal
    return isByAction && TRAITS[last.action.do].fault === 'crash' ? 'crash' : 'shutdown'
  }

  /** `task:ID`, `task:ID~FRAMEWORK`, or BCS' `process:ID`. */
  private readProcess(id: string, state: string): void {
    const isAlive = ALIVE.has(state)
    if (isAlive === ALIVE.has(this.trace.text(this.trace.link[this.ordinal] as number))) return
    const process = isAlive ? 'alive' : 'dead'
    const name = id.slice(id.indexOf(':') + 1)
    const tildeIndex = name.lastIndexOf('~')
    const framework = tildeIndex < 0 ? undefined : name.slice(tildeIndex + 1)
    if (framework !== undefined && this.frameworks.has(framework))
      this.taskWriter.onProcessChange(name.slice(0, tildeIndex), framework, process)
    else this.taskWriter.onProcessChange(name, undefined, process)
  }

  /** A master that does not lead yet counts as recovering only after a crash, not at its first start. */
  private readMaster(state: string): void {
    const wasDown = this.componentWriter.statesOf('master').length > 0
    const recovering = wasDown && state !== 'leading' ? 'recovering' : undefined
    const down = state === '' ? 'crash' : recovering
    if (this.componentWriter.onProcessChange('master', 'master', down)) this.taskWriter.onMasterChange(state === '')
  }

  private hasLeftWhenDone(framework: string): boolean {
    const hasNoOutage = this.componentWriter.statesOf(framework).length === 0
    if (hasNoOutage && this.taskWriter.isDone(framework)) this.finishedFrameworks.add(framework)
    return this.finishedFrameworks.has(framework)
  }

  private readScheduler(process: string, state: string): void {
    const framework = baseComponentOf(process)
    const before = this.trace.text(this.trace.link[this.ordinal] as number)
    const ended = state === '' ? this.exitCause() : undefined
    const down = ended === 'shutdown' && before === 'abdicating' ? 'restarting' : ended
    if (before === '') this.finishedFrameworks.delete(framework)
    if (down === 'shutdown' && this.hasLeftWhenDone(framework)) return
    this.componentWriter.onProcessChange(process, 'scheduler', down)
  }

  private readFrameworkView(registration: string, state: string): void {
    const isAway = state === 'completed' || state === 'disconnected' || state === 'connected.inactive'
    if (isAway && this.hasLeftWhenDone(registration.replace(/~.*/, ''))) return
    this.componentWriter.onMasterViewChange(registration, 'scheduler', state)
  }
}

const readerOf = memoizePerTrace((trace) => ({ reader: new HistoryReader(trace), grow: () => undefined }))

/** Returns the same object, extended by any new records; it is rebuilt when an edit truncates the trace. */
export function historyOf({ trace, scenario }: { readonly trace: TraceStore; readonly scenario: Scenario }): History {
  const { reader } = readerOf(trace)
  reader.read(scenario)
  return reader
}

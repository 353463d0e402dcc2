/**
 * Builds the history of a run: what happened to each workload (app or job), task and component (master, agent or
 * scheduler), as lists of steps, one per change. The input is the trace, the simulator's log of records; an `ordinal`
 * is an index into it. All views read this one history.
 */
import { memberAt } from '#base/json.ts'
import { baseComponentOf } from '#model/roles.ts'
import { addedAgent } from '#model/scenario/action.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { CausePoint } from '#model/trace/causes.ts'
import { RECORD } from '#model/trace/records.ts'
import { causesSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import { CHECKPOINT_RECORDS, ReaderCheckpoints } from '../trace/readerCheckpoints.ts'
import { ComponentWriter } from './components.ts'
import { Frameworks } from './frameworks.ts'
import { launchRequests } from './launches.ts'
import { HistoryLog, launchedUntil } from './log.ts'
import { StateChangeReader } from './machines.ts'
import { isEndStatus, taskStatusAt } from './records.ts'
import { taskOfStatus } from './reusedIds.ts'
import { TaskWriter } from './tasks.ts'
import type { History, UserAction } from './types.ts'

const readerOf = memoizePerTrace((trace) => new HistoryReader(trace))

/** Returns one object per trace, extended by any new records; after an edit it is another object. */
export function historyOf({ trace, scenario }: { readonly trace: TraceStore; readonly scenario: Scenario }): History {
  const reader = readerOf(trace)
  reader.read(scenario)
  return reader.view
}

/** Whether the history keeps the objects of its first `recordCount` records through any edit after them. */
export function hasHistoryCheckpoint(trace: TraceStore, recordCount: number): boolean {
  return readerOf(trace).checkpoints.has(recordCount)
}

/** Steps, events, notes and the scenario never change. */
function isConstant(object: object): boolean {
  return 'ordinal' in object || 'step' in object || 'note' in object || 'seed' in object
}

/**
 * Reads each record once, in order, and passes it to the writers, which add steps to the history. The base class
 * `HistoryLog` holds the results, and the `ordinal` and `atMs` of the current record, with which steps are stamped.
 */
class HistoryReader extends HistoryLog {
  /** Replaced at each edit, so that callers can cache by it. */
  view = this.newView()
  readonly checkpoints = new ReaderCheckpoints(this, isConstant)
  private readonly trace: TraceStore
  private readonly frameworks = new Frameworks(this)
  private readonly componentWriter: ComponentWriter
  private readonly taskWriter: TaskWriter
  private readonly stateChangeReader: StateChangeReader
  private scenario: Scenario | null = null
  private recordsRead = 0
  private causeNotesRead = 0

  constructor(trace: TraceStore) {
    super()
    const { frameworks } = this
    // The two writers need each other. The callback runs only while records are read, when `taskWriter` is set.
    const components = new ComponentWriter(this, (changed, step) => this.taskWriter.onComponentChange(changed, step))
    this.trace = trace
    this.componentWriter = components
    this.taskWriter = new TaskWriter(this, components, frameworks)
    const { processes, programs } = this.taskWriter
    this.stateChangeReader = new StateChangeReader(trace, this, { components, frameworks, processes, programs })
  }

  private newView(): History {
    const { workloads, tasks, components, actions, allocations, links, maintenance, events, processChanges } = this
    return {
      workloads,
      tasks,
      components,
      actions,
      allocations,
      links,
      maintenance,
      events,
      processChanges,
      downloadWaits: this.downloadWaits,
      workload: (id, framework) =>
        this.frameworks.find(framework, (found) => {
          const writer = found.workloads.get(id)
          // An ACCEPT that names a workload creates its writer, but does not yet make it part of the history (listed).
          return writer?.isListed ? writer.workload : undefined
        }),
      task: (id, framework) => this.frameworks.find(framework, (found) => found.tasks.get(id)?.task),
      tasksOn: (agent) => this.tasksByAgent.get(agent) ?? [],
      downloadWaitsOf: (task) => this.downloadWaitsByTask.get(task) ?? [],
      launchedBy: (acceptOrdinal) => this.tasksByAcceptOrdinal.get(acceptOrdinal) ?? [],
      tasksWithId: (id, ordinal) => launchedUntil(this.tasksById.get(id), ordinal),
      tasksOfExecutor: (id, ordinal) => this.tasksOfExecutor(id, ordinal),
      liveTasksOfExecutor: (agent, key, ordinal) => this.liveTasksOfExecutor(agent, key, ordinal),
      frameworkName: (id) => this.frameworkName(id),
      frameworkIdOfName: (name) => this.frameworkIdOfName(name),
      component: (id) => this.componentWriter.component(id),
    }
  }

  resume(trace: TraceStore, keptCount: number): boolean {
    if (!this.checkpoints.restore(trace, keptCount)) return false
    this.stateChangeReader.forgetStrings()
    this.view = this.newView()
    return true
  }

  /** Reads the records that are new. In a live session, the scenario may also have gained agents and frameworks. */
  read(scenario: Scenario): void {
    if (scenario !== this.scenario) {
      this.scenario = scenario
      for (const { id, kind } of scenario.frameworks) this.frameworkKinds.set(id, kind)
      for (const { id } of scenario.agents) this.agentIds.add(id)
    }
    const { trace } = this
    // A cause note is a component's reason for what it does, such as why it kills a task. Notes are stored apart from
    // the records, so we interleave them: each is read right after the record that it belongs to.
    const causeNotes = trace.series.get(causesSeries())
    for (; causeNotes && this.causeNotesRead < causeNotes.ordinals.length; this.causeNotesRead += 1) {
      this.readRecordsThrough(causeNotes.ordinals[this.causeNotesRead] as number)
      this.taskWriter.onNote(trace.pointBody(causeNotes, this.causeNotesRead) as CausePoint)
    }
    this.readRecordsThrough(trace.count - 1)
  }

  private readRecordsThrough(lastOrdinal: number): void {
    const { trace } = this
    for (let ordinal = this.recordsRead; ordinal <= lastOrdinal; ordinal += 1) {
      if (ordinal % CHECKPOINT_RECORDS === 0 && trace.isEditable) {
        this.recordsRead = ordinal
        this.checkpoints.takeIfDue(ordinal)
      }
      this.ordinal = ordinal
      if (trace.at[ordinal] !== this.atMs) {
        this.atMs = trace.at[ordinal] as number
        this.taskWriter.processes.onTimePassed()
      }
      const type = trace.type[ordinal]
      if (type === RECORD.sent) {
        const message = trace.nameAt(ordinal)
        if (message === 'ACCEPT') this.readAccept(ordinal)
        else if (message === 'SUBSCRIBE') this.readSubscribe(ordinal)
      } else if (type === RECORD.state) this.stateChangeReader.read(ordinal)
      else if (type === RECORD.task) this.readTaskStatus(ordinal)
      else if (type === RECORD.action) this.readAction(ordinal)
      else if (type === RECORD.allocation) this.allocations.push({ ordinal, atMs: this.atMs })
    }
    this.recordsRead = Math.max(this.recordsRead, lastOrdinal + 1)
  }

  private readAccept(ordinal: number): void {
    const name = this.frameworkName(baseComponentOf(this.trace.fromAt(ordinal)))
    for (const request of launchRequests(this.trace, ordinal)) this.frameworks.ensure(name).onAccept(request)
  }

  /** An external scheduler chooses the name under which the master knows its framework. */
  private readSubscribe(ordinal: number): void {
    const framework = baseComponentOf(this.trace.fromAt(ordinal))
    if (this.frameworkKinds.get(framework) !== 'external') return
    const name = memberAt(this.trace.body(ordinal), ['frameworkInfo', 'name'])
    if (typeof name === 'string') this.subscribedNames.set(framework, name)
  }

  private readAction(ordinal: number): void {
    const action = this.trace.body(ordinal) as UserAction['action']
    const userAction = { ordinal, atMs: this.atMs, action }
    this.actions.push(userAction)
    this.events.push({ kind: 'action', step: userAction })
    if (action.impossible !== undefined) return // The simulator has refused the action.
    if (action.do === 'addAgent') this.agentIds.add(addedAgent(action).id)
    this.componentWriter.onAction(userAction)
    this.taskWriter.programs.onOutage()
  }

  private readTaskStatus(ordinal: number): void {
    const seenBy = this.trace.seenBy(ordinal)
    const record = taskStatusAt(this.trace, ordinal)
    const update = seenBy === 'scheduler' ? { ...record, framework: this.frameworkName(record.framework) } : record
    if (seenBy === 'scheduler' && isEndStatus(update.status)) this.taskWriter.onSchedulerSeesEnd(update)
    const newest = this.frameworks.byName.get(update.framework)?.tasks.get(update.taskId)
    const known = newest && taskOfStatus(newest, update.agent, this.trace, ordinal)
    const trackedTask = seenBy === 'master' ? this.taskWriter.onMasterStatus(update, known) : known
    trackedTask?.task.records.push(ordinal)
  }
}

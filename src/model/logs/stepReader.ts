/**
 * Reads the lines of normal operation in one log file, such as "Launching task t", and stores them with their tasks.
 * A step is the number of one of the twelve messages of a launch (`STEP`), and decides where its line is stored:
 * - 1 to 6, from SUBSCRIBE to ACCEPT, name no task: in `recentSteps`, until the next launched task inherits them;
 * - 7 and 8, the task's way to its agent and executor: in the task's `steps`;
 * - 9 to 12, a status update's way back: in the `steps` of that update.
 * A finding is a problem that an earlier line has shown, and a recovery is a sign that such a problem is over.
 */
import type { Findings } from './findings.ts'
import type { LineMatch } from './matchLine.ts'
import {
  copyOutOfChunk,
  FAILED_STATES,
  type LoggedTask,
  type LogLine,
  stateRank,
  type StepLines,
  type LogEntry,
  type LoggedUpdate,
} from './report.ts'
import { STEP } from './causes.ts'
import type { Recovery } from './patterns/recoveries.ts'
import type { StepPattern } from './patterns/pattern.ts'
import { idNamedBy, type TaskTable } from './taskTable.ts'

/** What all files of one report add to. */
export interface SharedState {
  readonly tasks: TaskTable
  readonly findings: Findings
  /** The latest line of any file for each of the steps 1 to 6. */
  readonly steps: StepLines
  hasResentUpdate?: boolean
}

type Groups = LineMatch['groups']
type ProgressPattern = Extract<StepPattern, { kind: 'progress' }>

const taskIdsIn = ({ task, tasks }: Groups) => tasks?.split(/,\s*/) ?? (task === undefined ? [] : [task])

// Details in the line of a status update.
const isReconciliation = ({ text }: LogEntry): boolean => text.includes('Reconciliation')
const isCreatedByAgent = ({ text }: LogEntry): boolean => text.includes('from @0.0.0.0:0')
const isCreatedByMaster = ({ text }: LogEntry): boolean => text.includes('Sending status update')
const saysHealthy = ({ text }: LogEntry): boolean =>
  text.includes('health state healthy') || text.includes('healthy: true')

/** Stores the line of a status update under its step. An update that no executor sent begins at a later `firstStep`. */
function addUpdateStep(update: LoggedUpdate, step: number, entry: LogEntry): void {
  const { [STEP.updateToAgent]: fromExecutor, [STEP.updateToMaster]: fromAgent } = update.steps
  const beginsAtAgent = step === STEP.updateToAgent && !fromExecutor && isCreatedByAgent(entry)
  const beginsAtMaster = step === STEP.updateToScheduler && !fromExecutor && !fromAgent && isCreatedByMaster(entry)
  if (beginsAtAgent) {
    // An agent logs its own update as if an executor had sent it. No such message exists, so the line is not stored.
    update.firstStep = STEP.updateToMaster
    return
  }
  if (beginsAtMaster) update.firstStep = STEP.updateToScheduler
  update.steps[step] ??= entry.toLine()
}

export class StepReader {
  /** This file's latest line for each of the steps 1 to 6. */
  readonly recentSteps: StepLines = {}
  /** In an executor's log: the single task that it has started, if any. Its later lines often omit the id. */
  sandboxTasks: readonly LoggedTask[] = []
  /** In an executor's log: whether it was asked to kill its task. */
  isExecutorKilling = false
  /** Marathon's line "Disconnected", until it subscribes again. It explains a later exit. */
  disconnectedLine: string | undefined
  /** The last state that this file reports for each task. */
  private readonly lastStates = new Map<LoggedTask, string>()
  private readonly shared: SharedState

  constructor(shared: SharedState) {
    this.shared = shared
  }

  /** Reads an entry from which `pattern` has captured `groups`. Returns the tasks that the entry is about. */
  read(pattern: StepPattern, groups: Groups, entry: LogEntry): readonly LoggedTask[] {
    const { findings } = this.shared
    switch (pattern.kind) {
      case 'progress':
        return this.readProgress(pattern, groups, entry)
      case 'taskRecovery':
        // For speed, acknowledgements are skipped until an agent has resent an update.
        if (pattern.recovery === 'acknowledged' && !this.shared.hasResentUpdate) return []
        return this.applyToKnownTasks(groups, entry, pattern.recovery)
      case 'kill': {
        const tasks = this.applyToKnownTasks(groups, entry, pattern.recovery)
        // A kill after a failure is only a clean-up, so the task does not count as killed.
        for (const task of tasks) task.isKilled ||= !task.updates.some(({ state }) => FAILED_STATES.has(state))
        this.isExecutorKilling ||= pattern.program === 'executor'
        return tasks
      }
      case 'killSkipped': {
        const tasks = this.applyToKnownTasks(groups, entry)
        findings.noteKillSkipped(entry.text, tasks)
        return tasks
      }
      case 'schedulerDisconnected':
        this.disconnectedLine = entry.toLine().text
        return []
      case 'confirmation': // Further evidence for earlier findings, some of which are reported only if they recur.
        findings.unattributed.countSupportingLine(pattern.causes)
        return []
    }
  }

  /** Files come in any order, so a task keeps the state that is latest in the life cycle among all files. */
  end(): void {
    for (const [task, state] of this.lastStates)
      if (stateRank(state) >= stateRank(task.lastState)) task.lastState = state
  }

  /** Finds the known tasks that an entry is about, and applies its recovery to them. */
  private applyToKnownTasks(groups: Groups, { file, text }: LogEntry, recovery?: Recovery): readonly LoggedTask[] {
    const id = idNamedBy(text, groups)
    const tasks = id === undefined ? this.sandboxTasks : this.shared.tasks.resolve(id)
    if (recovery) this.shared.findings.applyRecovery(recovery, { file, text: id ?? null }, tasks)
    return tasks
  }

  private readProgress(pattern: ProgressPattern, groups: Groups, entry: LogEntry): readonly LoggedTask[] {
    const { step, recovery, program } = pattern
    const { state, executor } = groups
    if (recovery) this.shared.findings.applyRecovery(recovery, entry, /* tasks */ [])
    if (recovery === 'schedulerSubscribed') this.disconnectedLine = undefined
    if (step !== undefined && step <= STEP.accept) this.addStepWithoutTask(step, entry.toLine())
    const tasks = taskIdsIn(groups).flatMap((id) => this.shared.tasks.byId.get(id) ?? this.addTask(id, entry) ?? [])
    for (const task of tasks) {
      this.inheritRecentSteps(task, pattern, entry)
      if (state !== undefined) this.addUpdate(task, state, step, entry)
      else if (step !== undefined) task.steps[step] ??= entry.toLine()
      if (executor !== undefined) this.shared.tasks.setExecutor(task, executor)
    }
    if (program === 'executor') {
      this.sandboxTasks = tasks.length === 1 ? tasks : []
      this.isExecutorKilling = false
    }
    return tasks
  }

  private addStepWithoutTask(step: number, line: LogLine): void {
    this.recentSteps[step] = line
    this.shared.steps[step] = line
    // The twelve steps have two offers: `firstOffer` is declined and `offer` is accepted. Their lines look the same, so
    // an offer counts as `firstOffer` only once a DECLINE follows it.
    const offer = this.recentSteps[STEP.offer]
    if (step === STEP.decline && offer) this.addStepWithoutTask(STEP.firstOffer, offer)
  }

  private addTask(id: string, entry: LogEntry): LoggedTask | null {
    const task = this.shared.tasks.add(id, entry)
    if (!task) return null
    this.shared.findings.attachEarlierFindings(task)
    if (!isReconciliation(entry)) this.shared.findings.resolveForApp('taskLaunched', task.app)
    return task
  }

  /** Lines up to `STEP.accept` name no task, so a task gets the last ones before its launch in the same file. */
  private inheritRecentSteps(task: LoggedTask, { program, step }: ProgressPattern, entry: LogEntry): void {
    const isLaunch = program === 'master' && step === STEP.taskToAgent
    const isFirstUpdate = program === 'scheduler' && !this.lastStates.has(task) && !isReconciliation(entry)
    if (!isLaunch && !isFirstUpdate) return
    for (const [number, line] of Object.entries(this.recentSteps)) task.steps[Number(number)] ??= line
  }

  private addUpdate(task: LoggedTask, state: string, step: number | undefined, entry: LogEntry): void {
    let update = task.updates.find((known) => known.state === state)
    if (!update) {
      update = { state: copyOutOfChunk(state), firstLine: entry.toLine(), steps: {}, firstStep: STEP.updateToAgent }
      task.updates.push(update)
    }
    this.lastStates.set(task, update.state)
    if (step !== undefined) addUpdateStep(update, step, entry)
    this.shared.findings.noteTaskState(task, state, { file: entry.file, isHealthy: saysHealthy(entry) })
  }
}

/**
 * Reconstructs the launches of tasks from the normal lines of one log file, such as "Launching task t".
 *
 * A launch consists of twelve numbered messages, its steps (`STEP`). We keep the line that proves each step:
 * - Steps 1 to 6 lead from SUBSCRIBE to ACCEPT. Their lines name no task, so they wait in `recentSteps` and are copied
 *   to the tasks that are launched next.
 * - Steps 7 and 8 take the task to its agent and executor. Their lines go to `task.steps`.
 * - Steps 9 to 12 take a status update back. They repeat for each update, so their lines go to `update.steps`.
 *
 * A normal line may also be a recovery: a sign that a problem which an earlier line has shown (a finding) is over.
 * A `LogEntry` is the line that is being read, and `toLine()` gives the form in which it is stored.
 */
import type { Findings } from './findings.ts'
import type { LineMatch } from './matchLine.ts'
import {
  copySubstring,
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
  /** Like `recentSteps`, but across all files. The report shows these lines apart from any task. */
  readonly steps: StepLines
  /** Set by `causeReader.ts` once an agent has resent a status update for lack of an acknowledgement. */
  hasResentUpdate?: boolean
}

type RegexGroups = LineMatch['groups']
type ProgressPattern = Extract<StepPattern, { kind: 'progress' }>

const taskIdsIn = ({ task, tasks }: RegexGroups) => tasks?.split(/,\s*/) ?? (task === undefined ? [] : [task])

// Details in the line of a status update.
const isReconciliation = ({ text }: LogEntry): boolean => text.includes('Reconciliation')
const isCreatedByAgent = ({ text }: LogEntry): boolean => text.includes('from @0.0.0.0:0') // An empty sender.
const isCreatedByMaster = ({ text }: LogEntry): boolean => text.includes('Sending status update')
const saysHealthy = ({ text }: LogEntry): boolean =>
  text.includes('health state healthy') || text.includes('healthy: true')

/**
 * Stores the line of a status update under its step. An update normally travels from the executor through the agent and
 * the master to the scheduler. If the agent or the master has created it, `firstStep` records where its way begins.
 */
function addUpdateStep(update: LoggedUpdate, step: number, entry: LogEntry): void {
  const cameFromExecutor = update.steps[STEP.updateToAgent] !== undefined
  const cameFromAgent = cameFromExecutor || update.steps[STEP.updateToMaster] !== undefined
  const beginsAtAgent = step === STEP.updateToAgent && !cameFromExecutor && isCreatedByAgent(entry)
  const beginsAtMaster = step === STEP.updateToScheduler && !cameFromAgent && isCreatedByMaster(entry)
  if (beginsAtAgent) {
    // An agent logs its own update as if an executor had sent it. No such message exists, so the line is not stored.
    update.firstStep = STEP.updateToMaster
    return
  }
  if (beginsAtMaster) update.firstStep = STEP.updateToScheduler
  update.steps[step] ??= entry.toLine()
}

const hasFailed = (task: LoggedTask): boolean => task.updates.some(({ state }) => FAILED_STATES.has(state))

/** The public fields give context to `causeReader.ts`, which reads the error lines of the same file. */
export class StepReader {
  /** This file's latest line for each of the steps 1 to 6. */
  readonly recentSteps: StepLines = {}
  /** In an executor's log: the task that lines without an id are about. Empty unless it has started exactly one. */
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
  read(pattern: StepPattern, groups: RegexGroups, entry: LogEntry): readonly LoggedTask[] {
    const { findings } = this.shared
    switch (pattern.kind) {
      case 'progress':
        return this.readProgress(pattern, groups, entry)
      case 'taskRecovery':
        // Acknowledgements are frequent, and have nothing to resolve until an agent has resent an update.
        if (pattern.recovery === 'acknowledged' && !this.shared.hasResentUpdate) return []
        return this.recoverNamedTasks(groups, entry, pattern.recovery)
      case 'kill': {
        const tasks = this.recoverNamedTasks(groups, entry, pattern.recovery)
        // A kill after a failure is only a clean-up, so the task does not count as killed.
        for (const task of tasks) if (!hasFailed(task)) task.isKilled = true
        if (pattern.program === 'executor') this.isExecutorKilling = true
        return tasks
      }
      case 'killSkipped': {
        const tasks = this.knownTasks(idNamedBy(entry.text, groups))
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

  /** Ends the file. Files come in any order, so of their last states a task keeps the latest in its life cycle. */
  end(): void {
    for (const [task, state] of this.lastStates)
      if (stateRank(state) >= stateRank(task.lastState)) task.lastState = state
  }

  private knownTasks(id: string | undefined): readonly LoggedTask[] {
    return id === undefined ? this.sandboxTasks : this.shared.tasks.resolve(id)
  }

  /** Applies the recovery, if there is one, to the known tasks that the entry is about, and returns them. */
  private recoverNamedTasks(groups: RegexGroups, { file, text }: LogEntry, recovery?: Recovery): readonly LoggedTask[] {
    const id = idNamedBy(text, groups)
    const tasks = this.knownTasks(id)
    // A finding without a task is resolved if `text` mentions its subject, so we pass only the id. Null matches all.
    if (recovery) this.shared.findings.applyRecovery(recovery, { file, text: id ?? null }, tasks)
    return tasks
  }

  private readProgress(pattern: ProgressPattern, groups: RegexGroups, entry: LogEntry): readonly LoggedTask[] {
    const { step, recovery, program } = pattern
    if (recovery) this.shared.findings.applyRecovery(recovery, entry, /* tasks */ [])
    if (recovery === 'schedulerSubscribed') this.disconnectedLine = undefined
    if (step !== undefined && step <= STEP.accept) this.addStepWithoutTask(step, entry.toLine())
    const tasks = taskIdsIn(groups).flatMap((id) => this.findOrAddTask(id, entry) ?? [])
    for (const task of tasks) this.addLineToTask(task, pattern, groups, entry)
    // An executor's progress line means that it has just registered or started tasks.
    if (program === 'executor') {
      this.sandboxTasks = tasks.length === 1 ? tasks : []
      this.isExecutorKilling = false
    }
    return tasks
  }

  private addLineToTask(task: LoggedTask, pattern: ProgressPattern, groups: RegexGroups, entry: LogEntry): void {
    const { state, executor } = groups
    this.inheritRecentSteps(task, pattern, entry)
    if (state !== undefined) this.addUpdate(task, state, pattern.step, entry)
    else if (pattern.step !== undefined) task.steps[pattern.step] ??= entry.toLine()
    if (executor !== undefined) this.shared.tasks.setExecutor(task, executor)
  }

  private addStepWithoutTask(step: number, line: LogLine): void {
    this.recentSteps[step] = line
    this.shared.steps[step] = line
    // The twelve steps have two offers: `firstOffer` is declined and `offer` is accepted. Their lines look the same, so
    // an offer counts as `firstOffer` only once a DECLINE follows it.
    const offer = this.recentSteps[STEP.offer]
    if (step === STEP.decline && offer) this.addStepWithoutTask(STEP.firstOffer, offer)
  }

  /** Returns null if the table of tasks is full. */
  private findOrAddTask(id: string, entry: LogEntry): LoggedTask | null {
    const known = this.shared.tasks.byId.get(id)
    if (known) return known
    const task = this.shared.tasks.add(id, entry)
    if (!task) return null
    this.shared.findings.attachEarlierFindings(task)
    if (!isReconciliation(entry)) this.shared.findings.resolveForApp('taskLaunched', task.app)
    return task
  }

  /** Copies steps 1 to 6 to a task at its launch. A scheduler's log shows a launch only by the task's first update. */
  private inheritRecentSteps(task: LoggedTask, { program, step }: ProgressPattern, entry: LogEntry): void {
    const isLaunch = program === 'master' && step === STEP.taskToAgent
    const isFirstUpdate = program === 'scheduler' && !this.lastStates.has(task) && !isReconciliation(entry)
    if (!isLaunch && !isFirstUpdate) return
    for (const [recentStep, line] of Object.entries(this.recentSteps)) task.steps[Number(recentStep)] ??= line
  }

  private addUpdate(task: LoggedTask, state: string, step: number | undefined, entry: LogEntry): void {
    let update = task.updates.find((known) => known.state === state)
    if (!update) {
      // The state is copied because a substring would keep the whole chunk of log text in memory.
      update = { state: copySubstring(state), firstLine: entry.toLine(), steps: {}, firstStep: STEP.updateToAgent }
      task.updates.push(update)
    }
    this.lastStates.set(task, update.state)
    if (step !== undefined) addUpdateStep(update, step, entry)
    this.shared.findings.noteTaskState(task, state, { file: entry.file, isHealthy: saysHealthy(entry) })
  }
}

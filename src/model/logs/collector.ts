/**
 * Builds a `LogReport` from real Mesos and Marathon logs, for `readLogs`. Memory grows with tasks, not with lines.
 *
 * Each log entry is matched against three tables of patterns:
 * - `step`: normal progress, such as "Launching task t". It is stored with the task, and may end earlier troubles.
 * - `cause`: a known problem (a "trouble"), such as "Memory limit exceeded". It is passed to `Findings`.
 * - `error`: any error or warning. If no trouble explains it, it is passed to `UnexplainedErrors`.
 *
 * A step is one of the twelve messages of a launch; see `STEP` in report.ts.
 */
import { EntryReader } from './entries.ts'
import { Findings, canResultFromKill } from './findings.ts'
import { type LineMatch, looksLikeLog, matchLine } from './matchLine.ts'
import type { LinePattern } from './patterns/pattern.ts'
import { quotesOffer, findOfferShortage } from './quotedOffer.ts'
import {
  CAUSES,
  copyOutOfChunk,
  FAILED_STATES,
  type Finding,
  isTerminal,
  type LogCause,
  type LogFile,
  type LoggedTask,
  type LogLine,
  type LogReport,
  MARATHON_ID,
  MAX_ENTRY_LENGTH,
  MAX_TASKS,
  stateRank,
  STEP,
  type StepLines,
} from './report.ts'
import { UnexplainedErrors } from './unexplained.ts'

/** A stored line is cut to this length, unless it matches a cause or an error pattern. */
const MAX_STORED_LENGTH = 1200
/** Lines that the master prints about a subscription and its first offers. */
const SUBSCRIPTION_LINES = 12
/** Matches the rest of a status line that has no message. */
const NO_MESSAGE = /^(?:Reconciliation: Latest task state)?(?:, healthy: \w*)?(?:[)']|\s*$)/
/** A line of a printed protocol buffer, after any prefix. */
const OFFER_LINE = /(?:[{}]|(?:^|\s)[a-z_]+: (?:".*"|[\w.]+))\s*$/

type Groups = LineMatch['groups']

/** The log entry being read. `line()` copies the text for the report, and is called only if the entry is stored. */
interface Entry {
  readonly file: number
  readonly text: string
  readonly line: () => LogLine
}

function appIdFromTaskId(id: string): string | null {
  const name = MARATHON_ID.exec(id)?.[1]
  return name === undefined ? null : `/${name.replaceAll('_', '/')}`
}

/** The id of the task, instance or executor that a line names. */
function findTaskId(text: string, groups: Groups): string | undefined {
  const named = groups['task'] ?? groups['executor']
  return named ?? /(?:for executor '{1,2}|\b[Tt]ask [['"]|(?:for|of) task (?![['"]))([^\s\]'",]+)/.exec(text)?.[1]
}

/** Reads the task and message from the JSON of a Marathon event, whose keys come in any order. */
function eventGroups(text: string, state: string | undefined): Groups {
  const value = (key: string) => new RegExp(`"${key}": ?"((?:[^"\\\\]|\\\\.)*)`).exec(text)?.[1]
  return { state, task: value('taskId'), message: value('message') } as Groups
}

export class LogCollector {
  private readonly files: LogFile[] = []
  private readonly tasks = new Map<string, LoggedTask>()
  private readonly executors = new Map<string, Set<LoggedTask>>()
  /** Tasks by the UUID in their ids, since Marathon logs instance ids. Filled from `unindexed` on demand. */
  private readonly instances = new Map<string, Set<LoggedTask>>()
  private readonly unindexed: LoggedTask[] = []
  private readonly findings = new Findings()
  private readonly errors = new UnexplainedErrors()
  private readonly steps: StepLines = {}
  private hasMoreTasks = false
  /** Acknowledgements are frequent, so their tasks are looked up only after an agent has resent an update. */
  private hasResentUpdate = false
  /** The last line of each step that names no task. This field and those below describe only the current file. */
  private recentSteps: StepLines = {}
  private lastStates = new Map<LoggedTask, string>()
  /** The task that an executor's log has started. Later lines without an id are about it. */
  private sandboxTask: LoggedTask | null = null
  /** Whether the executor whose log is being read was asked to kill. */
  private isKilling = false
  /** The last line that explains a later trouble (Marathon's "Disconnected"), until the scheduler subscribes again. */
  private context: string | undefined
  /** A declined offer that Marathon prints over several lines; `text` collects them until `flushOffer`. */
  private offer: { readonly match: LineMatch; readonly entry: Entry; text: string } | null = null
  /** For patterns with `minLines`: the number of matching lines so far, by the pattern's rank and the task's id. */
  private repeats = new Map<string, number>()

  /** Begins a file; returns the function that takes its text, piece by piece. */
  addFile(name: string): (chunk: string, isLast: boolean) => void {
    const file: LogFile = { name, lines: 0, understood: 0, programs: [], isLog: false }
    const index = this.files.push(file) - 1
    this.recentSteps = {}
    this.sandboxTask = null
    this.isKilling = false
    this.context = undefined
    this.repeats = new Map()
    const reader = new EntryReader((text, line, count) => {
      if (this.read(text, index, line)) file.understood += count
    })
    return (chunk, isLast) => {
      if (reader.lines === 0) file.isLog ||= looksLikeLog(chunk)
      reader.write(chunk, isLast)
      file.lines = reader.lines - reader.blankLines
      file.isLog ||= file.understood > 0
      if (!isLast) return
      this.flushOffer()
      for (const [task, state] of this.lastStates) if (stateRank(state) >= stateRank(task.last)) task.last = state
      this.lastStates = new Map()
    }
  }

  report(): LogReport {
    const { files, steps, hasMoreTasks } = this
    const tasks = [...this.tasks.values()]
    return { files, tasks, steps, hasMoreTasks, ...this.findings.conclude(tasks, steps), ...this.errors.report() }
  }

  /** Returns whether the entry was understood. */
  private read(text: string, file: number, lineNumber: number): boolean {
    const found = matchLine(text)
    if (this.offer && !found && this.offer.text.length < MAX_ENTRY_LENGTH && OFFER_LINE.test(text)) {
      this.offer.text += `\n${text}`
      return true
    }
    if (!found) return false
    this.flushOffer()
    const { step, error } = found
    // `task-failed` matches any mention of a failed state. Ignore it if a step pattern has parsed the line.
    const cause = step && found.cause?.rule.cause === 'task-failed' ? null : found.cause
    let cachedLine: LogLine | null = null
    const line = (): LogLine =>
      (cachedLine ??= {
        file,
        line: lineNumber,
        text: copyOutOfChunk(found.cause || error ? text : text.slice(0, MAX_STORED_LENGTH)),
      })
    const isHarmless = error?.groups['harmless'] !== undefined
    const isExplained = Boolean(cause || step?.groups['state'] || step?.rule.confirms || step?.rule.isContext)
    if (error && !isHarmless && !isExplained) this.errors.add(text, error.index, line)
    // A `confirms` pattern only supports causes that were guessed earlier; it is no step of its own.
    if (step?.rule.confirms) this.findings.confirm(step.rule.confirms)
    if (!cause && (!step || step.rule.confirms)) return isHarmless || step !== null
    const { programs } = this.files[file] as LogFile
    const program = step?.rule.program ?? cause?.rule.program
    if (program && !programs.includes(program)) programs.push(program)
    const entry = { file, text, line }
    const groups =
      step?.rule.step === STEP.updateToClient ? eventGroups(text, step.groups['state']) : (step?.groups ?? {})
    const tasks = step ? this.readStep(step.rule, groups, entry) : []
    const { state, message = '' } = groups
    if (cause?.rule.cause === 'insufficient-resources' && quotesOffer(text)) this.offer = { match: cause, entry, text }
    else if (cause) this.readTrouble(cause, tasks, state, entry)
    else if (state !== undefined && FAILED_STATES.has(state)) {
      const hasMessage = !NO_MESSAGE.test(message)
      const offset = hasMessage ? text.lastIndexOf(message) : text.indexOf(state)
      for (const task of tasks) this.findings.addFailure(task, state, { line: line(), offset, hasMessage })
    }
    return true
  }

  /** Reports the collected offer. If its amounts show a shortage, the guessed cause becomes a certain one. */
  private flushOffer(): void {
    if (!this.offer) return
    const { match, entry, text } = this.offer
    const { isGuess: _isGuess, ...provenRule } = match.rule
    this.offer = null
    if (findOfferShortage(text))
      this.readTrouble({ ...match, rule: provenRule }, [], undefined, entry, copyOutOfChunk(text))
    else this.readTrouble(match, [], undefined, entry)
  }

  /** Counts a match of the pattern for this task, and returns whether the pattern's `minLines` is reached. */
  private countTowardsMinLines({ rule: { minLines = 1 }, rank }: LineMatch, { id }: LoggedTask): boolean {
    if (minLines === 1) return true
    const count = (this.repeats.get(`${rank} ${id}`) ?? 0) + 1
    this.repeats.set(`${rank} ${id}`, count)
    return count >= minLines
  }

  /** Records the finding of a matched line. For a status line, `statusTasks` and `state` are its tasks and state. */
  private readTrouble(
    match: LineMatch,
    statusTasks: readonly LoggedTask[],
    state: string | undefined,
    entry: Entry,
    context = this.context,
  ): void {
    const { rule, groups, index: offset } = match
    const cause = rule.cause as LogCause
    const { text, line } = entry
    const id = statusTasks.length > 0 || rule.cause === 'task-failed' ? undefined : findTaskId(text, groups)
    const sandboxTask = id === undefined && CAUSES[cause].isInSandbox ? this.sandboxTask : null
    const tasks = statusTasks.length > 0 ? statusTasks : sandboxTask ? [sandboxTask] : this.tasksNamed(id)
    const app =
      groups['app'] === undefined ? (tasks[0]?.app ?? appIdFromTaskId(id ?? '')) : copyOutOfChunk(groups['app'])
    const finding = {
      cause,
      isGuess: rule.isGuess === true,
      isFinal: rule.isFinal === true,
      app,
      offset,
      line: line(),
      ...(context && { context }),
    }
    // A process that ends because someone asked for its kill has not failed.
    const isExpectedExit =
      state === undefined ? this.isKilling && !text.includes('TASK_FAILED') : !FAILED_STATES.has(state)
    const isDeliberateEnd = isExpectedExit || tasks.some((task) => task.isKilled) || text.includes('TASK_KILLED')
    if (isDeliberateEnd && canResultFromKill(finding)) return
    const subject = rule.subject ?? groups['subject'] ?? id
    this.hasResentUpdate ||= cause === 'update-unacknowledged'
    if (tasks.length === 0)
      this.findings.addUnattributed(
        this.reclassifyEarlyDisconnect(finding),
        subject === undefined ? null : copyOutOfChunk(subject),
        rule.minLines,
      )
    for (const task of tasks) {
      if (this.countTowardsMinLines(match, task)) this.findings.addToTask(task, finding)
      // Marathon kills a task after its last allowed health check failure, or if it is overdue ("Should kill").
      task.isKilled ||= (cause === 'health-check-failed' && finding.isFinal) || text.startsWith('Should kill', offset)
    }
  }

  /** A scheduler that is disconnected right after it subscribed, without any call, did not get the master's answer. */
  private reclassifyEarlyDisconnect(finding: Finding): Finding {
    const { [STEP.subscribe]: line, [STEP.decline]: decline, [STEP.accept]: accept } = this.recentSteps
    if (finding.cause !== 'scheduler-disconnected' || !line || finding.line.line - line.line > SUBSCRIPTION_LINES)
      return finding
    const hasCalledMaster = [decline, accept].some((call) => call && call.line > line.line)
    return hasCalledMaster ? finding : { ...finding, cause: 'scheduler-not-registered', isGuess: true }
  }

  private readStep(rule: LinePattern, groups: Groups, entry: Entry): readonly LoggedTask[] {
    const { step, shows } = rule
    const { line } = entry
    if (rule.isKill || rule.skipsKill || shows === 'taskHealthy' || shows === 'taskEnded')
      return this.readKillOrRecovery(rule, groups, entry)
    if (shows === 'acknowledged') return this.hasResentUpdate ? this.readKillOrRecovery(rule, groups, entry) : []
    if (shows) this.findings.applyRecovery(shows, entry, [])
    if (rule.isContext) this.context = line().text
    else if (shows === 'schedulerSubscribed') this.context = undefined
    const ids = groups['tasks']?.split(/,\s*/) ?? (groups['task'] === undefined ? [] : [groups['task']])
    if (ids.length === 0 && step !== undefined && step <= STEP.accept) {
      // An offer is stored as `STEP.offer`. If it is declined, it also serves as `STEP.firstOffer`.
      if (step === STEP.decline && this.recentSteps[STEP.offer])
        this.steps[STEP.firstOffer] = this.recentSteps[STEP.firstOffer] = this.recentSteps[STEP.offer]
      this.steps[step] = this.recentSteps[step] = line()
    }
    const tasks = ids.flatMap((id) => this.findOrAddTask(id, rule, entry) ?? [])
    const { state, executor } = groups
    for (const task of tasks) {
      if (state !== undefined) this.addUpdate(task, state, step, entry)
      else if (step !== undefined) task.steps[step] ??= line()
      if (executor !== undefined && executor !== task.id)
        this.executors.set(copyOutOfChunk(executor), (this.executors.get(executor) ?? new Set()).add(task))
    }
    if (rule.program === 'executor') {
      this.sandboxTask = tasks.length === 1 ? (tasks[0] as LoggedTask) : null
      this.isKilling = false
    }
    return tasks
  }

  /** Reads a kill, an acknowledgement, a passed health check or the end of a process. These lines add no new task. */
  private readKillOrRecovery(rule: LinePattern, groups: Groups, entry: Entry): readonly LoggedTask[] {
    const id = findTaskId(entry.text, groups)
    const tasks = id === undefined && this.sandboxTask ? [this.sandboxTask] : this.tasksNamed(id)
    // An executor's line has no id; it is about the task that the same log has started.
    if (rule.shows) this.findings.applyRecovery(rule.shows, { file: entry.file, text: id ?? null }, tasks)
    if (rule.skipsKill) this.findings.noteKillSkipped(entry.text, tasks)
    if (!rule.isKill) return tasks
    for (const task of tasks) task.isKilled ||= !task.updates.some(({ state }) => FAILED_STATES.has(state))
    this.isKilling ||= rule.program === 'executor'
    return tasks
  }

  private findOrAddTask(id: string, rule: LinePattern, { text, line }: Entry): LoggedTask | null {
    let task = this.tasks.get(id)
    if (!task) {
      if (this.tasks.size >= MAX_TASKS) this.hasMoreTasks = true
      if (this.hasMoreTasks) return null
      const copiedId = copyOutOfChunk(id)
      const app = appIdFromTaskId(copiedId)
      task = { id: copiedId, app, first: line(), steps: {}, updates: [], last: null, finding: null, isKilled: false }
      this.tasks.set(copiedId, task)
      this.unindexed.push(task)
      this.findings.attachEarlierFindings(task)
      if (!text.includes('Reconciliation')) this.findings.noteAppLaunched(app)
    }
    // Lines up to `STEP.accept` name no task, so a task gets the last ones before its own first line in the same log.
    const isLaunch = rule.program === 'master' && rule.step === STEP.taskToAgent
    const isFirstReport = rule.program === 'scheduler' && !this.lastStates.has(task) && !text.includes('Reconciliation')
    if (isLaunch || isFirstReport)
      for (const [step, recent] of Object.entries(this.recentSteps)) if (recent) task.steps[Number(step)] ??= recent
    return task
  }

  private addUpdate(task: LoggedTask, state: string, step: number | undefined, { file, text, line }: Entry): void {
    let update = task.updates.find((one) => one.state === state)
    if (!update)
      task.updates.push(
        (update = { state: copyOutOfChunk(state), first: line(), steps: {}, origin: STEP.updateToAgent }),
      )
    this.lastStates.set(task, update.state)
    // `origin` is an update's first step: it is later if the agent (no sender address) or the master created it.
    if (step === STEP.updateToAgent && text.includes('from @0.0.0.0:0') && !update.steps[STEP.updateToAgent])
      update.origin = STEP.updateToMaster
    else if (step !== undefined) update.steps[step] ??= line()
    if (
      step === STEP.updateToScheduler &&
      text.includes('Sending status update') &&
      !update.steps[STEP.updateToMaster] &&
      !update.steps[STEP.updateToAgent]
    )
      update.origin = STEP.updateToScheduler
    if (state === 'TASK_RUNNING') this.findings.noteTaskRunning(task, file)
    const isHealthy =
      state === 'TASK_RUNNING' && (text.includes('health state healthy') || text.includes('healthy: true'))
    if (isHealthy || isTerminal(state))
      this.findings.applyRecovery(isHealthy ? 'taskHealthy' : 'taskEnded', { file, text: task.id }, [task])
  }

  /** Resolves the id of a task, an executor or a Marathon instance to known tasks. */
  private tasksNamed(id: string | undefined): readonly LoggedTask[] {
    if (id === undefined) return []
    const task = this.tasks.get(id)
    if (task) return [task]
    for (const one of this.unindexed.splice(0)) {
      const uuid = MARATHON_ID.exec(one.id)?.[2]
      if (uuid !== undefined) this.instances.set(uuid, (this.instances.get(uuid) ?? new Set()).add(one))
    }
    // Marathon reuses an instance for its next task.
    const ofInstance = [...(this.instances.get(MARATHON_ID.exec(id)?.[2] ?? '') ?? [])].slice(-1)
    return [...(this.executors.get(id) ?? ofInstance)]
  }
}

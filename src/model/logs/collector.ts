/** Collects tasks and troubles from the entries of logs. Memory grows with the number of tasks, not of lines. */
import { EntryReader } from './entries.ts'
import { Findings } from './findings.ts'
import { looksLikeLog, matchLine } from './matchLine.ts'
import type { LinePattern } from './patterns.ts'
import {
  FAILED_STATES,
  type LogFile,
  type LoggedTask,
  type LogLine,
  type LogReport,
  MAX_TASKS,
  stateRank,
  type StepLines,
} from './report.ts'

const MAX_KEPT = 1200
/** A task's id from Marathon: the app with `_` for `/`, then a UUID. */
const MARATHON_ID = /^(.+?)\.(?:instance-|marathon-)?[\da-f]{8}-[\da-f]{4}-/

type Groups = Readonly<Partial<Record<string, string>>>

/** A copy that does not keep the chunk alive of which the text is a part. */
const detached = (text: string): string => ` ${text}`.slice(1)

/** An event's keys come in any order. */
function eventGroups(text: string, state: string | undefined): Groups {
  const value = (key: string) => new RegExp(`"${key}": ?"((?:[^"\\\\]|\\\\.)*)`).exec(text)?.[1]
  return { state, task: value('taskId'), message: value('message') } as Groups
}

export class LogCollector {
  private readonly files: LogFile[] = []
  private readonly tasks = new Map<string, LoggedTask>()
  private readonly executors = new Map<string, Set<LoggedTask>>()
  private readonly findings = new Findings()
  private readonly steps: StepLines = {}
  private hasMoreTasks = false
  /** Of the file that is being read: the last line of each step without a task, last states, the sandbox's task. */
  private recent: StepLines = {}
  private lastStates = new Map<LoggedTask, string>()
  private started: LoggedTask | null = null

  /** Begins a file; returns the function that takes its text, piece by piece. */
  addFile(name: string): (chunk: string, isLast: boolean) => void {
    const file: LogFile = { name, lines: 0, understood: 0, programs: [], isLog: false }
    const index = this.files.push(file) - 1
    this.recent = {}
    this.started = null
    const reader = new EntryReader((text, line, count) => {
      if (this.read(text, index, line)) file.understood += count
    })
    return (chunk, isLast) => {
      if (reader.lines === 0) file.isLog ||= looksLikeLog(chunk)
      reader.write(chunk, isLast)
      file.lines = reader.lines
      file.isLog ||= file.understood > 0
      if (!isLast) return
      for (const [task, state] of this.lastStates) if (stateRank(state) >= stateRank(task.last)) task.last = state
      this.lastStates = new Map()
    }
  }

  report(): LogReport {
    const { files, steps, hasMoreTasks } = this
    const tasks = [...this.tasks.values()]
    return { files, tasks, steps, hasMoreTasks, ...this.findings.conclude(tasks, steps) }
  }

  private read(text: string, file: number, number: number): boolean {
    const found = matchLine(text)
    if (!found) return false
    const { step, cause } = found
    if (step?.rule.confirms) return this.findings.confirm(step.rule.confirms)
    let kept: LogLine | null = null
    const line = (): LogLine => (kept ??= { file, line: number, text: detached(text.trim().slice(0, MAX_KEPT)) })
    const { programs } = this.files[file] as LogFile
    const program = step?.rule.program ?? cause?.rule.program
    if (program && !programs.includes(program)) programs.push(program)
    const groups = step?.rule.step === 12 ? eventGroups(text, step.groups['state']) : (step?.groups ?? {})
    const tasks = step ? this.readStep(step.rule, groups, text, line) : []
    const { state, message } = groups
    const hasFailed = state !== undefined && FAILED_STATES.has(state)
    // A kill ends a process with a signal or an exit code, which is no failure.
    const isByKill = state !== undefined && !hasFailed && cause?.rule.cause === 'command-failed'
    if (cause?.rule.cause && !isByKill) {
      const about = tasks.length > 0 ? tasks : this.tasksNamedIn(text, cause.groups)
      const { app = null } = cause.groups
      const finding = { cause: cause.rule.cause, isGuess: cause.rule.isGuess === true, app: app && detached(app) }
      this.findings.add(finding, about, line, cause.index - text.search(/\S/))
    } else if (hasFailed) for (const task of tasks) this.findings.addFailure(task, state, message, line)
    return true
  }

  private readStep(rule: LinePattern, groups: Groups, text: string, line: () => LogLine): readonly LoggedTask[] {
    const { step, ends } = rule
    if (ends) this.findings.end(ends)
    const ids = groups['tasks']?.split(/,\s*/) ?? (groups['task'] === undefined ? [] : [groups['task']])
    if (ids.length === 0 && step !== undefined && step <= 6) {
      if (step === 3 && this.recent[5]) this.steps[2] = this.recent[2] = this.recent[5]
      this.steps[step] = this.recent[step] = line()
    }
    const tasks = ids.flatMap((id) => this.taskOf(id, rule, text, line) ?? [])
    const { state, executor } = groups
    for (const task of tasks) {
      if (state !== undefined) this.addUpdate(task, state, { step, text, line })
      else if (step !== undefined) task.steps[step] ??= line()
      if (executor !== undefined && executor !== task.id)
        this.executors.set(detached(executor), (this.executors.get(executor) ?? new Set()).add(task))
      if (rule.program === 'executor') this.started = task
    }
    return tasks
  }

  private taskOf(id: string, rule: LinePattern, text: string, line: () => LogLine): LoggedTask | null {
    let task = this.tasks.get(id)
    if (!task) {
      if (this.tasks.size >= MAX_TASKS) this.hasMoreTasks = true
      if (this.hasMoreTasks) return null
      const own = detached(id)
      const name = MARATHON_ID.exec(own)?.[1]
      const app = name === undefined ? null : `/${name.replaceAll('_', '/')}`
      task = { id: own, app, first: line(), steps: {}, updates: [], last: null, finding: null }
      this.tasks.set(own, task)
      if (!text.includes('Reconciliation')) this.findings.launched(app)
    }
    // These lines name no task: the last ones before its first line in the same log are taken for its own.
    const isLaunch = rule.program === 'master' && rule.step === 7
    const isFirstReport = rule.program === 'scheduler' && !this.lastStates.has(task) && !text.includes('Reconciliation')
    if (isLaunch || isFirstReport)
      for (const [step, recent] of Object.entries(this.recent)) if (recent) task.steps[Number(step)] ??= recent
    return task
  }

  private addUpdate(
    task: LoggedTask,
    state: string,
    seen: { step: number | undefined; text: string; line: () => LogLine },
  ): void {
    const { step, text, line } = seen
    let update = task.updates.find((one) => one.state === state)
    if (!update) task.updates.push((update = { state: detached(state), first: line(), steps: {}, origin: 9 }))
    this.lastStates.set(task, update.state)
    if (step === 9 && text.includes('from @0.0.0.0:0') && !update.steps[9]) update.origin = 10
    else if (step !== undefined) update.steps[step] ??= line()
    if (step === 11 && text.includes('Sending status update') && !update.steps[10] && !update.steps[9])
      update.origin = 11
    if (state === 'TASK_RUNNING') this.findings.running(task, text.includes('health state healthy'))
  }

  /** The known tasks that a line about a trouble concerns. */
  private tasksNamedIn(text: string, groups: Groups): readonly LoggedTask[] {
    const executor = groups['executor'] ?? /for executor '{1,2}([^\s']+)/.exec(text)?.[1]
    const id = groups['task'] ?? executor ?? /\b[Tt]ask [['"]?([^\s\]'",]+)/.exec(text)?.[1] ?? ''
    const task = this.tasks.get(id)
    if (task) return [task]
    if (executor !== undefined) return [...(this.executors.get(executor) ?? [])]
    return this.started && /exited with status|Failed to fetch/.test(text) ? [this.started] : []
  }
}

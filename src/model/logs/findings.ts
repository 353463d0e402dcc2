/** Keeps the troubles that logs state, drops those that later lines show to be over, and names the main one. */
import {
  FAILED_STATES,
  type Finding,
  findingRank,
  type LogCause,
  type LoggedTask,
  type LogLine,
  type LogReport,
  stateRank,
  type StepLines,
} from './report.ts'

const MAX_QUOTE = 240
const MAX_EVIDENCE = 5
/** Troubles without a task that are kept: one for each cause and app. */
const MAX_LOOSE = 200
/** A trouble without a task explains a failure that follows within so many lines. */
const NEAR_LINES = 40

/** Causes that a launch ends. */
const WAITS: readonly LogCause[] = ['constraint-unmet', 'port-unavailable', 'insufficient-resources', 'stale-offer']
/** Causes that can explain why a task failed. */
const OF_A_TASK: ReadonlySet<LogCause> = new Set<LogCause>([
  'image-pull-failed',
  'fetch-failed',
  'container-start-failed',
  'executor-timeout',
  'out-of-memory',
  'command-failed',
  'executor-exited',
  'agent-lost',
])

/** The words of a line from an offset on, without the logger's name and closing brackets. */
function quoteOf(text: string, from: number): string {
  const words = text
    .slice(Math.max(0, from))
    .replace(/\)?\s*\((?:mesosphere|akka)\.[^)]*\)?\s*$|","\w+":.*$/, '')
    .replace(/,? healthy: \w*\)?$/, '')
  return words.length > MAX_QUOTE ? `${words.slice(0, MAX_QUOTE)}…` : words.trim()
}

const hasEndedWell = ({ updates }: LoggedTask): boolean =>
  updates.some(({ state }) => stateRank(state) === 5 && !FAILED_STATES.has(state))

export class Findings {
  private readonly loose = new Map<string, Finding>()
  /** The last line of each trouble without a task that can explain a failure. */
  private readonly latest = new Map<LogCause, Finding>()
  private readonly unacknowledged = new Set<LoggedTask>()
  private readonly confirmed = new Set<LogCause>()

  add(found: Omit<Finding, 'line' | 'quote'>, tasks: readonly LoggedTask[], line: () => LogLine, offset: number): void {
    const { cause } = found
    const made = (): Finding => ({ ...found, line: line(), quote: quoteOf(line().text, offset) })
    if (tasks.length > 0) {
      for (const task of tasks) {
        if (cause === 'update-unacknowledged') this.unacknowledged.add(task)
        // An executor ends after its task did; that is not why the task ended.
        const isOver =
          cause === 'executor-exited' &&
          task.updates.some(({ state, first }) => stateRank(state) === 5 && first !== line())
        if (!isOver && (!task.finding || findingRank(found) < findingRank(task.finding))) task.finding = made()
      }
      return
    }
    const key = `${cause} ${found.app} ${found.isGuess}`
    const isNew = !this.loose.has(key) && this.loose.size < MAX_LOOSE
    if (!isNew && !OF_A_TASK.has(cause)) return
    const finding = made()
    if (isNew) this.loose.set(key, finding)
    if (OF_A_TASK.has(cause)) this.latest.set(cause, finding)
  }

  /** A failed status whose line states no known cause. */
  addFailure(task: LoggedTask, state: string, message: string | undefined, line: () => LogLine): void {
    const quote = quoteOf(message ?? '', 0).replace(/^\)|^Reconciliation: Latest task state\)?$|'$/g, '')
    const known = task.finding?.cause === 'update-unacknowledged' ? null : task.finding
    if (known && (quote === '' || known.cause !== 'reason-not-logged')) return
    const { file, line: number, text } = line()
    const near = [...this.latest.values()]
      .filter((one) => one.line.file === file && number - one.line.line <= NEAR_LINES)
      .sort((a, b) => findingRank(a) - findingRank(b))[0]
    const stated = state === 'TASK_ERROR' ? 'invalid-task' : state === 'TASK_UNREACHABLE' ? 'agent-lost' : null
    const cause = stated ?? (quote === '' ? 'reason-not-logged' : 'task-failed')
    const own = {
      cause,
      line: line(),
      quote: quote || quoteOf(text, text.indexOf(state)),
      app: task.app,
      isGuess: false,
    } as const
    task.finding = cause === 'reason-not-logged' && near ? { ...near, isGuess: true } : own
  }

  /** A line that makes a guessed cause likely; false if nothing was guessed. */
  confirm(cause: LogCause): boolean {
    const isGuessed = [...this.loose.values()].some((finding) => finding.cause === cause)
    if (isGuessed) this.confirmed.add(cause)
    return isGuessed
  }

  end(causes: readonly LogCause[], app: string | null = null): void {
    if (causes.includes('update-unacknowledged')) this.acknowledged()
    for (const [key, finding] of this.loose)
      if (causes.includes(finding.cause) && (app === null || (finding.app ?? app) === app)) this.loose.delete(key)
  }

  /** The scheduler acknowledges updates again. */
  private acknowledged(): void {
    for (const task of this.unacknowledged) if (task.finding?.cause === 'update-unacknowledged') task.finding = null
    this.unacknowledged.clear()
  }

  /** Offers that did not fit are no trouble once the app has a new task. */
  launched(app: string | null): void {
    this.end(WAITS, app)
  }

  running(task: LoggedTask, isHealthy: boolean): void {
    this.end(['backoff'], task.app)
    const cause = task.finding?.cause
    const isBack = cause === 'agent-lost' && task.updates.every(({ state }) => stateRank(state) < 5)
    if (isBack || (isHealthy && cause === 'health-check-failed')) task.finding = null
  }

  conclude(tasks: readonly LoggedTask[], steps: StepLines): Pick<LogReport, 'findings' | 'cause' | 'evidence'> {
    for (const task of tasks)
      if (hasEndedWell(task) && (task.finding?.cause === 'executor-exited' || task.finding?.cause === 'command-failed'))
        task.finding = null
    const ofTasks = tasks.flatMap(({ finding }) => finding ?? [])
    const holds = ({ cause }: Finding): boolean => {
      if (cause === 'scheduler-not-registered') return this.confirmed.has(cause) && tasks.length === 0
      if (cause === 'no-agents') return steps[1] !== undefined && tasks.length === 0
      if (cause === 'scheduler-gone' || cause === 'executor-exited')
        return tasks.length === 0 || !tasks.every(hasEndedWell)
      return true
    }
    const byRank = (a: Finding, b: Finding): number => findingRank(a) - findingRank(b)
    const loose = [...this.loose.values()].filter(holds).sort(byRank)
    const all = [...ofTasks, ...loose].sort(byRank)
    const cause = all[0]?.cause ?? null
    const lines = new Map(
      all.filter((one) => one.cause === cause).map((one) => [`${one.line.file} ${one.line.line}`, one]),
    )
    const explained = new Set(ofTasks.map((one) => one.cause))
    const isFirst = (one: Finding, k: number): boolean =>
      loose.findIndex(
        (other) =>
          other.cause === one.cause || (one.isGuess && WAITS.includes(one.cause) && WAITS.includes(other.cause)),
      ) === k
    const findings = loose.filter(
      (one, k) => !explained.has(one.cause) && isFirst(one, k) && (one.cause !== 'backoff' || explained.size === 0),
    )
    return { findings, cause, evidence: [...lines.values()].slice(0, MAX_EVIDENCE) }
  }
}

/**
 * Picks the main cause of failure once all of the user's Mesos and Marathon logs are read.
 *
 * A finding is a cause, such as `agent-lost`, with the log line that shows it. It is a guess if the line only suggests
 * the cause. `CAUSES` describes each cause, and `STEP` names the steps of a task launch. Findings come in three sorts:
 * - The finding of a task. Each task has at most one.
 * - Unattributed findings, which belong to no task. Their `subject` is the id that their line names, if any.
 * - Resolved findings, whose problem has ended according to a later line. The report lists them as `ended`.
 */
import type { Findings } from './findings.ts'
import type { Unattributed } from './unattributed.ts'
import { canResultFromKill, CAUSES, type LogCause, STEP, byPriority } from './causes.ts'
import { FAILED_STATES, type Finding, isTerminal, type LoggedTask, type LogReport, type StepLines } from './report.ts'
import { explainsDockerExit } from './patterns/advice.ts'
import { isStartFailure } from './taskFinding.ts'

const MAX_EVIDENCE = 5

/** A cause is not reported if the logs also state one of its root causes, which are listed here. */
const ROOT_CAUSES_OF: Partial<Record<LogCause, readonly LogCause[]>> = {
  'scheduler-gone': ['scheduler-not-registered'],
  'scheduler-disconnected': ['scheduler-not-registered', 'scheduler-gone', 'scheduler-refused', 'scheduler-exited'],
  'scheduler-exited': ['scheduler-refused'],
  'scheduler-not-registered': ['scheduler-refused', 'no-leader'],
  'agent-not-registered': ['agent-refused', 'agent-start-failed', 'no-leader'],
  'no-quorum': ['master-exited', 'no-leader'],
}

type Diagnosis = Pick<LogReport, 'findings' | 'cause' | 'evidence' | 'ended'>

/** `steps` has the logged launch steps that name no task, such as SUBSCRIBE. Clears harmless findings of `tasks`. */
export function diagnose(collected: Findings, tasks: readonly LoggedTask[], steps: StepLines): Diagnosis {
  for (const task of tasks) clearFindingIfHarmless(task)
  const taskFindings = tasks.flatMap(({ finding }) => finding ?? [])

  const seenOftenEnough = collected.unattributed.reportable() // Some lines only count if they are repeated.
  const unattributed = withoutConsequences(withoutDisproved(seenOftenEnough, tasks, steps)).sort(byPriority)

  const unresolved = [...taskFindings, ...unattributed].sort(byPriority)
  const unresolvedCauses = new Set(unresolved.map(({ cause }) => cause))
  const mainCause = unresolved[0]?.cause ?? null
  const evidence = unresolved.filter(({ cause }) => cause === mainCause)
  return {
    findings: withoutRedundant(unattributed, taskFindings), // The tasks' own findings are reported with the tasks.
    cause: mainCause,
    evidence: uniqueBy(evidence, ({ line }) => `${line.file} ${line.line}`).slice(0, MAX_EVIDENCE),
    ended: [...collected.resolved.values()].filter(({ cause }) => !unresolvedCauses.has(cause)),
  }
}

const endedWithoutFailure = ({ updates }: LoggedTask): boolean =>
  updates.some(({ state }) => isTerminal(state) && !FAILED_STATES.has(state))

/** Killing a task on purpose leaves lines that look like faults, such as its exit code. We drop their finding. */
function clearFindingIfHarmless(task: LoggedTask): void {
  const { finding } = task
  if (!finding || !endedWithoutFailure(task)) return
  // This cause is guessed if a kill is sent several times. Since the task has ended, it was only slow to stop.
  const wasSlowToStop = finding.cause === 'kill-unanswered' && finding.isGuess
  if (wasSlowToStop || canResultFromKill(finding)) task.finding = null
}

function explainsTaskFailure({ finding: { cause } }: Unattributed): boolean {
  const isRejectedByMaster = CAUSES[cause].step === STEP.taskToAgent // The launch fails before it reaches an agent.
  return CAUSES[cause].failsTask || isRejectedByMaster
}

/** The agent reports the end of an executor even if its container never started. */
function followsFailedStart({ finding, subject }: Unattributed, all: readonly Unattributed[]): boolean {
  const isItsFailedStart = (other: Unattributed): boolean =>
    other.subject === subject && other.finding.cause !== finding.cause && isStartFailure(other.finding)
  return finding.cause === 'executor-exited' && all.some(isItsFailedStart)
}

/** Drops the unattributed findings that the rest of the logs disproves or makes irrelevant. */
function withoutDisproved(all: readonly Unattributed[], tasks: readonly LoggedTask[], steps: StepLines): Finding[] {
  const hasTasks = tasks.length > 0
  const stillApplies = ({ finding, subject }: Unattributed): boolean => {
    switch (finding.cause) {
      // A task proves that some scheduler and some agent have registered, but not that a named one has.
      case 'scheduler-not-registered':
      case 'agent-not-registered':
        return subject !== null || !hasTasks
      // Missing agents are a problem only if a scheduler has subscribed and then launched nothing.
      case 'no-agents':
        return steps[STEP.subscribe] !== undefined && !hasTasks
      // A line that has only a failed state adds nothing if another line gives the reason.
      case 'task-failed':
        return !tasks.some((task) => task.finding) && !all.some(explainsTaskFailure)
      // Schedulers and executors leave when their work is done.
      case 'scheduler-gone':
      case 'scheduler-disconnected':
      case 'executor-exited':
        return !hasTasks || !tasks.every(endedWithoutFailure)
      default:
        return true
    }
  }
  return all.filter((one) => stillApplies(one) && !followsFailedStart(one, all)).map(({ finding }) => finding)
}

function withoutConsequences(findings: readonly Finding[]): Finding[] {
  return findings.filter((effect) => !findings.some(({ cause }) => ROOT_CAUSES_OF[effect.cause]?.includes(cause)))
}

/** Whether a finding would tell the user nothing new beside one that is shown already. */
function isCoveredBy(finding: Finding, shown: Finding): boolean {
  if (finding.app !== null && shown.app !== null && finding.app !== shown.app) return false
  if (finding.cause === shown.cause) return !explainsDockerExit(finding, shown)
  // If one reason for declined offers is shown, a mere guess at another such reason is not needed.
  if (CAUSES[shown.cause].isDecline) return finding.isGuess && CAUSES[finding.cause].isDecline === true
  // Otherwise `shown` is a failure, and Marathon's backoff is just its reaction to that.
  return finding.cause === 'backoff'
}

function uniqueBy(findings: readonly Finding[], keyOf: (finding: Finding) => string): Finding[] {
  return [...new Map(findings.map((finding) => [keyOf(finding), finding])).values()]
}

function withoutRedundant(unattributed: readonly Finding[], taskFindings: readonly Finding[]): readonly Finding[] {
  const distinctTaskFindings = uniqueBy(taskFindings, ({ cause, app }) => `${cause} ${app}`)
  const kept: Finding[] = []
  for (const finding of unattributed)
    if (![...distinctTaskFindings, ...kept].some((shown) => isCoveredBy(finding, shown))) kept.push(finding)
  return kept
}

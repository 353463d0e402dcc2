/**
 * Picks the main cause of failure once all Mesos and Marathon logs are read.
 *
 * A finding is a cause, such as `agent-lost`, with the log line that shows it. It is a guess if the line only suggests
 * the cause. Each task has at most one finding. A finding without a task is unattributed, and its `subject` is the id
 * that its line names, if any. It is reported unless it is disproved, follows from another cause, or repeats one.
 */
import type { Findings } from './findings.ts'
import type { Unattributed } from './unattributed.ts'
import { canResultFromKill, CAUSES, type LogCause, STEP, byPriority } from './causes.ts'
import { FAILED_STATES, type Finding, isTerminal, type LoggedTask, type LogReport, type StepLines } from './report.ts'

const MAX_EVIDENCE = 5

/** A cause is not reported if the logs also state one of its root causes, which are listed here. */
const CONSEQUENCE_OF: Partial<Record<LogCause, readonly LogCause[]>> = {
  'scheduler-gone': ['scheduler-not-registered'],
  'scheduler-disconnected': ['scheduler-not-registered', 'scheduler-gone', 'scheduler-refused', 'scheduler-exited'],
  'scheduler-exited': ['scheduler-refused'],
  'scheduler-not-registered': ['scheduler-refused', 'no-leader'],
  'agent-not-registered': ['agent-refused', 'agent-start-failed', 'no-leader'],
  'no-quorum': ['master-exited', 'no-leader'],
}

type Diagnosis = Pick<LogReport, 'findings' | 'cause' | 'evidence' | 'ended'>

/** `steps`: the logged messages that name no task, such as SUBSCRIBE. Also removes harmless findings from `tasks`. */
export function diagnose(findings: Findings, tasks: readonly LoggedTask[], steps: StepLines): Diagnosis {
  for (const task of tasks) if (task.finding && isHarmlessAfterAll(task.finding, task)) task.finding = null
  const taskFindings = tasks.flatMap(({ finding }) => finding ?? [])
  const plausible = withoutDisproved(findings.unattributed.reportable(), tasks, steps)
  const unattributed = withoutConsequences(plausible).sort(byPriority)
  const all = [...taskFindings, ...unattributed].sort(byPriority)
  const cause = all[0]?.cause ?? null
  const evidence = all.filter((finding) => finding.cause === cause)
  const openCauses = new Set(all.map((finding) => finding.cause))
  return {
    findings: withoutRedundant(unattributed, taskFindings),
    cause,
    evidence: uniqueBy(evidence, ({ line }) => `${line.file} ${line.line}`).slice(0, MAX_EVIDENCE),
    ended: [...findings.resolved.values()].filter((finding) => !openCauses.has(finding.cause)),
  }
}

const endedWithoutFailure = ({ updates }: LoggedTask): boolean =>
  updates.some(({ state }) => isTerminal(state) && !FAILED_STATES.has(state))

/** Whether a finding says why a task failed, or why the master rejected it. */
const explainsFailure = ({ cause }: Finding): boolean =>
  CAUSES[cause].failsTask || CAUSES[cause].step === STEP.taskToAgent

/** If a task has ended without failure, its exit code and the repetitions of its kill were harmless. */
function isHarmlessAfterAll(finding: Finding, task: LoggedTask): boolean {
  const isRepeatedKill = finding.cause === 'kill-unanswered' && finding.isGuess
  return (isRepeatedKill || canResultFromKill(finding)) && endedWithoutFailure(task)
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
      // Missing agents matter only to a scheduler.
      case 'no-agents':
        return steps[STEP.subscribe] !== undefined && !hasTasks
      // A line that has only a failed state adds nothing if another line gives the reason.
      case 'task-failed':
        return !tasks.some((task) => task.finding) && !all.some((other) => explainsFailure(other.finding))
      // Schedulers and executors leave when their work is done.
      case 'scheduler-gone':
      case 'scheduler-disconnected':
      case 'executor-exited':
        return !hasTasks || !tasks.every(endedWithoutFailure)
      default:
        return true
    }
  }
  return all.filter(stillApplies).map(({ finding }) => finding)
}

function withoutConsequences(findings: readonly Finding[]): Finding[] {
  return findings.filter((effect) => !findings.some(({ cause }) => CONSEQUENCE_OF[effect.cause]?.includes(cause)))
}

function isCoveredBy(finding: Finding, shown: Finding): boolean {
  if (finding.app !== null && shown.app !== null && finding.app !== shown.app) return false
  if (finding.cause === shown.cause) return true
  // One reason for declining offers makes a guessed one needless, and any failure explains Marathon's backoff.
  if (CAUSES[shown.cause].isDecline) return finding.isGuess && CAUSES[finding.cause].isDecline === true
  return finding.cause === 'backoff'
}

function uniqueBy(findings: readonly Finding[], keyOf: (finding: Finding) => string): Finding[] {
  return [...new Map(findings.map((finding) => [keyOf(finding), finding])).values()]
}

function withoutRedundant(unattributed: readonly Finding[], taskFindings: readonly Finding[]): readonly Finding[] {
  const ofTasks = uniqueBy(taskFindings, ({ cause, app }) => `${cause} ${app}`)
  const kept: Finding[] = []
  for (const finding of unattributed)
    if (![...ofTasks, ...kept].some((shown) => isCoveredBy(finding, shown))) kept.push(finding)
  return kept
}

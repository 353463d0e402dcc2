/**
 * Turns the analysis of real logs (`LogReport`) into the list of results that the page and `mesoscope logs` show, and
 * writes the caption for each result. `say` returns the translated text for a key.
 *
 * - A finding is a diagnosed problem, such as a failed image pull, with the log line that shows it.
 * - A case is one task, or one finding that names no task. It gets a sequence diagram and a caption.
 * - A chapter is an entry in the list. Fifty tasks of /web that fail in the same way are one chapter with fifty cases.
 * - A step is the number of a message in a launch (`STEP`): 1 to 8 lead from SUBSCRIBE to the executor, and 9 to 12
 *   carry a status update back to the client.
 *
 * Each task has its own `finding` and `steps`. `report.findings` and `report.steps` are from lines that name no task.
 */
import { pushTo } from '#base/collections.ts'
import type { Say, TextsOf } from '#content/locales/words.ts'
import type { Caption } from '#narration/text/phrases.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'
import { CAUSES, STEP, type Step, byPriority } from '#features/logs/model/causes.ts'
import { adviceFor, nextLogFor, stepFor } from '#features/logs/model/patterns/advice.ts'
import { unmetConstraints } from '#features/logs/model/quotedConstraints.ts'
import { findOfferShortage } from '#features/logs/model/quotedOffer.ts'
import type { Finding, LoggedTask, LogLine, LogReport, StepLines } from '#features/logs/model/report.ts'
import { loadedLogFor, type NextLog } from '#features/logs/facts/loadedLog.ts'
import { maskLogSecrets, quoteLogLine } from '#features/logs/facts/quotes.ts'

export type SayLogs = Say<TextsOf<'logs'>>

/** What one diagram shows: a task, or a finding that belongs to no known task. */
export interface LogCase {
  readonly name: string
  readonly task: LoggedTask | null
  readonly finding: Finding | null
  /** For each step that the logs show, the line that shows it. */
  readonly steps: StepLines
  /** The log line that dates the case: that of its finding, or else its first. */
  readonly line: LogLine
}

export interface LogChapter extends Chapter {
  readonly cases: readonly [LogCase, ...LogCase[]]
}

/** Chapters are sorted by file and line, not by time: the clocks of different hosts cannot be compared. */
export function logChapters(say: SayLogs, report: LogReport): readonly LogChapter[] {
  const groups = groupTaskCases(say, report)
  for (const finding of report.findings) groups.push([caseWithoutTask(say, report, finding)])
  // Logs without tasks and findings may still show subscriptions and offers.
  const [firstStepLine] = Object.values(report.steps)
  if (groups.length === 0 && firstStepLine)
    groups.push([
      {
        name: say('cluster'),
        task: null,
        finding: null,
        steps: withoutDeclinedOffer(report.steps),
        line: firstStepLine,
      },
    ])
  return groups
    .sort(([a], [b]) => a.line.file - b.line.file || a.line.line - b.line.line)
    .map((cases, index) => buildChapter(say, cases, index))
}

/** An offer's line stands at both offer steps once a DECLINE follows it. Without an ACCEPT, only the first is right. */
function withoutDeclinedOffer(steps: StepLines): StepLines {
  const { [STEP.offer]: offer, ...others } = steps
  return offer === steps[STEP.firstOffer] && !steps[STEP.accept] ? others : steps
}

/** The chapter to show first: the one with the most important finding. With a tie or no findings, the last wins. */
export function mainChapter(chapters: readonly LogChapter[]): LogChapter | undefined {
  const leastImportantFirst = chapters.flatMap(({ cases }) => cases[0].finding ?? []).sort((a, b) => byPriority(b, a))
  const mainFinding = leastImportantFirst.at(-1)
  return mainFinding ? chapters.findLast(({ cases }) => cases[0].finding === mainFinding) : chapters.at(-1)
}

/** The cases of all tasks, grouped by app and outcome. */
function groupTaskCases(say: SayLogs, { tasks }: LogReport): LogChapter['cases'][] {
  const groups = new Map<string, [LogCase, ...LogCase[]]>()
  for (const task of tasks) {
    const { app, id, finding, steps, firstLine, lastState } = task
    const logCase = { name: app ?? say('taskName', { id }), task, finding, steps, line: finding?.line ?? firstLine }
    const groupKey = [app, finding?.cause, finding && adviceFor(finding), lastState ?? furthestStep(logCase)]
    pushTo(groups, JSON.stringify(groupKey), logCase)
  }
  return [...groups.values()]
}

/** Each cause stops a launch at a known step. The diagram of this case shows only the logged steps before that one. */
function caseWithoutTask(say: SayLogs, report: LogReport, finding: Finding): LogCase {
  const failedStep = stepFor(finding)
  const { isOfCluster, isDecline } = CAUSES[finding.cause]
  const stepsBefore = Object.entries(report.steps).filter(([step]) => failedStep !== null && Number(step) < failedStep)
  // If an app is rejected or its offers are declined, no task exists yet, so we can only speak of "an app".
  const unknownNameKey = isDecline || failedStep === STEP.submitApp ? 'someApp' : 'someTask'
  const name = finding.app ?? say(isOfCluster ? 'cluster' : unknownNameKey)
  return { name, task: null, finding, steps: Object.fromEntries(stepsBefore), line: finding.line }
}

function buildChapter(say: SayLogs, cases: LogChapter['cases'], index: number): LogChapter {
  const [logCase] = cases // The cases are alike, so the first speaks for all.
  const { name, task, finding } = logCase
  const app = task?.app ?? finding?.app ?? null
  const progressTitle = task?.lastState
    ? say('title.state', { name, state: task.lastState })
    : say('title.step', { name, step: furthestStep(logCase) })
  const title = finding ? say('title.trouble', { name, trouble: describeLogFinding(say, finding) }) : progressTitle
  const remark = cases.length > 1 ? say('alike', { count: cases.length - 1 }) : ''
  return {
    id: `log-${index}`,
    kind: 'launch',
    // `Chapter` also serves simulated runs. Logs have no trace records and no common clock, so these are placeholders.
    firstOrdinal: index,
    fromMs: 0,
    toMs: 0,
    label: title,
    result: remark,
    isResultTrouble: false,
    title,
    remark,
    subject: app,
    owner: app === null ? null : { framework: 'scheduler', app },
    outcome: null,
    why: null,
    isTrouble: finding !== null,
    cases,
  }
}

/** Says what went wrong, during the launch or later. Quotes the log, gives advice, and names the log to read next. */
export function buildLogCaption(say: SayLogs, report: LogReport, logCase: LogCase): Caption {
  const { name, finding } = logCase
  if (!finding) return progressCaption(say, report, logCase)
  const { cause, line, isGuess } = finding
  const [step, findingText] = [failedLaunchStep(logCase), describeLogFinding(say, finding)]
  // For a failure without a logged reason, the usual advice is to read Marathon's log. If the line is from that very
  // log, we drop the advice and point to the task's sandbox instead.
  const isFromMarathonLog = report.files[line.file]?.programs.includes('scheduler')
  const onlySandboxCanTell = cause === 'reason-not-logged' && isFromMarathonLog
  return {
    headline:
      step !== null
        ? say('stopped.at', { step, trouble: findingText })
        : say('stopped.later', { name, trouble: findingText }),
    sentences: [
      say('quote', { place: formatLogLocation(say, report, line), quote: quoteLogLine(finding) }),
      ...(isGuess ? [say('guess')] : []),
      ...(onlySandboxCanTell ? [] : [adviceText(say, finding)]),
      nextLogText(say, report, logCase, onlySandboxCanTell ? 'sandbox' : nextLogFor(finding)),
    ],
  }
}

/** For a case without a finding: "/web was last seen at step 7 of 12", and whether anything points to a failure. */
function progressCaption(say: SayLogs, report: LogReport, logCase: LogCase): Caption {
  const { name, task } = logCase
  const [step, state] = [furthestStep(logCase), task?.lastState]
  const hasUnknownErrors = report.unexplained.length > 0
  const verdict = hasUnknownErrors ? say('seen.errors') : say(task?.isKilled ? 'seen.killed' : 'seen.fine')
  if (state) return { headline: say('seen.state', { name, state, step }), sentences: [verdict] }
  const whereToLookNext = nextLogText(say, report, logCase, logAfter(step))
  return { headline: say('seen.step', { name, step }), sentences: [verdict, whereToLookNext] }
}

/** The step at which the case's finding stopped the launch; null if that is unknown, or the launch succeeded. */
export function failedLaunchStep({ finding, task }: LogCase): Step | null {
  if (!finding) return null
  const step = stepFor(finding)
  if (step !== STEP.taskToExecutor || !task) return step
  // Containers and executors can also fail later. The step has succeeded if the logs show that the task arrived.
  const hasStarted = task.updates.some(({ state }) => state === 'TASK_RUNNING' || state === 'TASK_STARTING')
  const exitedAfterGettingTask = finding.cause === 'executor-exited' && task.steps[STEP.taskToExecutor]
  return hasStarted || exitedAfterGettingTask ? null : step
}

const loggedSteps = (lines: StepLines): readonly number[] => Object.keys(lines).map(Number)

/** The furthest step that the logs show: of the task's last status update if it has one, else of the launch. */
function furthestStep({ task, steps }: LogCase): number {
  const update = task?.updates.find(({ state }) => state === task.lastState)
  // An update starts at step 9, 10 or 11, depending on whether the executor, the agent or the master created it.
  if (update) return Math.max(update.firstStep, ...loggedSteps(update.steps))
  // A task that a log names has at least been sent to its agent.
  return Math.max(task ? STEP.taskToAgent : STEP.subscribe, ...loggedSteps(steps))
}

export function describeLogFinding(say: SayLogs, finding: Finding): string {
  const { cause, isGuess } = finding
  const advice = adviceFor(finding)
  if (advice === 'offerExpired' || advice === 'noFailover' || advice === 'notConfirmed') return say(`title.${advice}`)
  // This guess comes from a line that Marathon prints for any declined offer, so no specific cause is named.
  if (isGuess && cause === 'insufficient-resources') return say('noMatch')
  return isGuess ? say('unproven', { trouble: say(cause) }) : say(cause)
}

function adviceText(say: SayLogs, finding: Finding): string {
  // If Marathon has logged the offer that it declined (`context`), we can say which resource was short.
  const shortage = findOfferShortage(finding.context ?? '')
  if (shortage) return `${say('shortage', { ...shortage })} ${say('advice.tooSmall')}`
  const constraints = unmetConstraints(finding.context ?? '').map(maskLogSecrets)
  if (constraints.length > 0) return say('unmet', { count: constraints.length, constraints: constraints.join('; ') })
  const advice = adviceFor(finding)
  return advice ? say(`advice.${advice}`) : say(`why.${finding.cause}`)
}

/** The log that would show what happened after a step. */
function logAfter(step: number): NextLog {
  if (step === STEP.taskToExecutor) return 'sandbox'
  return step === STEP.taskToAgent ? 'agent' : 'marathon'
}

/** Names the log to read next, or if the user has loaded it, the place in it. */
function nextLogText(say: SayLogs, report: LogReport, { task, line }: LogCase, log: NextLog): string {
  const loaded = loadedLogFor(report, log, task, line)
  if (!loaded) return say('next', { log: say(`log.${log}`) })
  const params = { lines: say(`loaded.${loaded.program}`), file: loaded.name, time: timeInSeconds(line) }
  return say(params.time === '' ? 'next.inFile' : 'next.aroundTime', params)
}

export const timeInSeconds = (line: LogLine): string => printedTime(line).slice(0, 'HH:MM:SS'.length)

export function formatLogLocation(say: SayLogs, report: LogReport, { file, line }: LogLine): string {
  return say('place', { file: report.files[file]?.name ?? '', line: String(line) })
}

/** The time that a line prints: the program's own (glog, logback or JSON format), else any time in it, else ''. */
export function printedTime({ text }: LogLine): string {
  // The formats: `I0102 15:04:05.123`, `[2019-01-02 15:04:05,123` and `"timestamp": "2019-01-02T15:04:05.123`.
  const programFormats = /(?:[IWEF]\d{4,8} |\[\d{4}-\d\d-\d\d |"timestamp": ?"[\d-]+T)(\d\d:\d\d:\d\d(?:[.,]\d{3})?)/
  return (programFormats.exec(text) ?? /(\d\d:\d\d:\d\d)/.exec(text))?.[1]?.replace(',', '.') ?? ''
}

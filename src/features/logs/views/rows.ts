/**
 * Builds the sequence diagram of a task from real logs. Rows follow the numbered messages of a launch (`STEP`), not the
 * printed times, which come from different clocks. A row's `hops` are its arrows; `say` translates a text key.
 *
 * A `LogCase` is what one diagram shows: a task, a diagnosed problem (`finding`), or both. Its `steps` hold the log
 * line that shows each step, if there is one. Steps 1 to 8 lead up to the task's start and get one row each. Steps 9
 * to 12 are the path of a status update, and share one row for each update.
 */
import type { DiagramRow } from '#views/diagram/types.ts'
import type { OverviewArrow, LaneId, OverviewRow } from '#narration/chapters/chapter.ts'
import { CAUSES, STEP, type Step } from '#features/logs/model/causes.ts'
import { FAILED_STATES, type LoggedUpdate, type LogLine, stateRank, type Finding } from '#features/logs/model/report.ts'
import {
  failedLaunchStep,
  type LogCase,
  printedTime,
  type SayLogs,
  describeLogFinding,
} from '#features/logs/narration/cases.ts'

type RowStyle = Pick<DiagramRow, 'colorOwner' | 'block'>

export interface LogRow extends OverviewRow, RowStyle {
  readonly lines: readonly LogLine[]
}

const SCHEDULER = 'framework:scheduler'
const UPDATE_STEPS = [STEP.updateToAgent, STEP.updateToMaster, STEP.updateToScheduler, STEP.updateToClient]
type StepBeforeUpdates = Exclude<Step, (typeof UPDATE_STEPS)[number]>
const STEPS_BEFORE_UPDATES = Object.values(STEP).filter(
  (step): step is StepBeforeUpdates => step <= STEP.taskToExecutor,
)

/** The sender and the receiver of each step. */
const STEP_ENDPOINTS: Readonly<Record<Step, readonly [from: LaneId, to: LaneId]>> = {
  [STEP.subscribe]: [SCHEDULER, 'master'],
  [STEP.firstOffer]: ['master', SCHEDULER],
  [STEP.decline]: [SCHEDULER, 'master'],
  [STEP.submitApp]: ['client', SCHEDULER],
  [STEP.offer]: ['master', SCHEDULER],
  [STEP.accept]: [SCHEDULER, 'master'],
  [STEP.taskToAgent]: ['master', 'agents'],
  [STEP.taskToExecutor]: ['agents', 'executors'],
  [STEP.updateToAgent]: ['executors', 'agents'],
  [STEP.updateToMaster]: ['agents', 'master'],
  [STEP.updateToScheduler]: ['master', SCHEDULER],
  [STEP.updateToClient]: [SCHEDULER, 'client'],
}

export function logRows(say: SayLogs, logCase: LogCase): readonly LogRow[] {
  const { task, finding, steps } = logCase
  const app = task?.app ?? finding?.app
  const name = app ?? task?.id ?? say('theApp')
  const failedStep = failedLaunchStep(logCase)
  const stepRows = STEPS_BEFORE_UPDATES.filter((step) => failedStep === null || step <= failedStep).map((step) =>
    finding && step === failedStep
      ? failedStepRow(say, name, step, finding)
      : ordinaryStepRow(say, name, step, steps[step]),
  )
  const owner = app ? { framework: 'scheduler', app } : null
  return [...stepRows, ...updateAndCauseRows(say, logCase, failedStep)].map((row) => ({
    ...row,
    owner,
    ...styleOf(row, name),
  }))
}

function styleOf({ shape, hops: [hop] }: LogRow, app: string): RowStyle {
  if (!hop || shape === 'decline' || hop.step === STEP.subscribe) return {}
  const isOffer = hop.step === STEP.firstOffer || hop.step === STEP.offer
  const colorOwner = { framework: 'scheduler', app: isOffer ? null : app }
  return shape === 'status' ? { colorOwner } : { colorOwner, block: isOffer ? 'offer' : 'task' }
}

/** The status updates in lifecycle order. The cause goes before the first update that kills or ends the task. */
function updateAndCauseRows(say: SayLogs, { task, finding }: LogCase, failedStep: Step | null): readonly LogRow[] {
  const failedBeforeUpdates = failedStep !== null && failedStep <= STEP.taskToExecutor
  const updates = (task?.updates ?? []).toSorted((a, b) => stateRank(a.state) - stateRank(b.state))
  const rows = updates.map((update) => statusRow(say, update))
  // Without any logged update, one placeholder row shows the path that an update would take.
  if (rows.length === 0 && !failedBeforeUpdates) {
    const hops = UPDATE_STEPS.map((step) => stepArrow(step, 'unseen'))
    rows.push(buildRow(say, say('step.status'), { id: 'status', shape: 'status', hops, lines: [] }))
  }
  if (!finding) return rows
  const cause = causeRow(say, finding, failedStep)
  const firstEndingIndex = updates.findIndex(({ state }) => stateRank(state) >= stateRank('TASK_KILLING'))
  if (firstEndingIndex >= 0) return rows.toSpliced(firstEndingIndex, 0, cause)
  return failedBeforeUpdates ? [cause, ...rows] : [...rows, cause]
}

/** Returns the arrow of a step. Its fate is `unseen` if no log line shows the message. */
function stepArrow(step: Step, fate: OverviewArrow['fate']): OverviewArrow {
  const [from, to] = STEP_ENDPOINTS[step]
  return { from, to, step, fate }
}

type RowFields = Pick<LogRow, 'id' | 'shape' | 'hops' | 'lines'> & Partial<LogRow>

function buildRow(say: SayLogs, text: string, fields: RowFields): LogRow {
  const [line] = fields.lines
  const time = line ? printedTime(line) : ''
  const textWithTime = time ? say('row.time', { label: text, time }) : text
  // A row without a log line says so in its label, unless it shows a failure.
  const label = line || fields.isTrouble ? textWithTime : say('row.unseen', { label: text })
  // Rows have the type of a simulated run's rows. Logs have no trace records, so those fields stay empty.
  const traceFields = { agents: [], tasks: [], records: [], completeOrdinal: 0, repeat: null }
  const defaults = { lane: null, owner: null, isTrouble: false, ...traceFields }
  return { ...defaults, label, shortLabel: label, caption: { headline: text, sentences: [] }, ...fields }
}

function statusRow(say: SayLogs, { state, steps, firstStep, firstLine }: LoggedUpdate): LogRow {
  const travelledSteps = UPDATE_STEPS.filter((step) => step >= firstStep) // An agent or master may create an update.
  const stepLines = travelledSteps.flatMap((step) => steps[step] ?? [])
  const hops = travelledSteps.map((step) => stepArrow(step, steps[step] ? 'arrived' : 'unseen'))
  const lines = stepLines.length > 0 ? stepLines : [firstLine]
  return buildRow(say, state, { id: state, shape: 'status', hops, lines, isTrouble: FAILED_STATES.has(state) })
}

/** `name`: the app or task that is launched. */
function ordinaryStepRow(say: SayLogs, name: string, step: StepBeforeUpdates, line: LogLine | undefined): LogRow {
  return buildRow(say, say(`step.${step}`, { name }), {
    id: `step ${step}`,
    shape: step === STEP.decline ? 'decline' : 'message',
    hops: [stepArrow(step, line ? 'arrived' : 'unseen')],
    lines: line ? [line] : [],
  })
}

/** The message of a failed step is drawn as lost, unless Marathon has sent a DECLINE in its place. */
function failedStepRow(say: SayLogs, name: string, step: StepBeforeUpdates, { cause, line }: Finding): LogRow {
  const { isDecline } = CAUSES[cause]
  const hops = [stepArrow(step, isDecline ? 'arrived' : 'lost')]
  const fields = { id: `step ${step}`, hops, lines: [line], isTrouble: true }
  if (isDecline) return buildRow(say, say(`step.${STEP.decline}`), { ...fields, shape: 'decline' })
  const label = cause === 'backoff' ? say('step.waits') : say(`step.${step}`, { name })
  return buildRow(say, label, { ...fields, shape: 'message' })
}

/** A note with the cause, at the sender of the failed step, or else at the agent. Marathon's timeout is its own. */
function causeRow(say: SayLogs, finding: Finding, failedStep: Step | null): LogRow {
  const laneWithoutStep = finding.cause === 'staging-timeout' ? STEP_ENDPOINTS[STEP.accept][0] : 'agents'
  const lane = failedStep === null ? laneWithoutStep : STEP_ENDPOINTS[failedStep][0]
  const label = describeLogFinding(say, finding)
  return buildRow(say, label, { id: 'cause', shape: 'note', hops: [], lane, lines: [finding.line], isTrouble: true })
}

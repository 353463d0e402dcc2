/**
 * Builds the sequence diagram of a task from real logs. Rows follow the numbered messages of a launch (`STEP`), not the
 * printed times, which come from different clocks. A row's `hops` are its arrows; `say` translates a text key.
 */
import { CAUSES, FAILED_STATES, type LoggedUpdate, type LogLine, stateRank, STEP } from '#model/logs/report.ts'
import type { OverviewArrow, LaneId, OverviewRow } from '../overview/chapter.ts'
import { failedLaunchStep, type LogCase, printedTime, type SayLogs, describeLogFinding } from './cases.ts'

export interface LogRow extends OverviewRow {
  readonly lines: readonly LogLine[]
}

const SCHEDULER = 'framework:scheduler'
/** `STEP.subscribe` to `STEP.taskToExecutor`. */
const LAUNCH_STEPS = [1, 2, 3, 4, 5, 6, 7, 8] as const
const UPDATE_STEPS = [STEP.updateToAgent, STEP.updateToMaster, STEP.updateToScheduler, STEP.updateToClient]

/** The sender and the receiver of each step, in the order of `STEP`. */
const STEP_ENDPOINTS: readonly (readonly [LaneId, LaneId])[] = [
  [SCHEDULER, 'master'],
  ['master', SCHEDULER],
  [SCHEDULER, 'master'],
  ['client', SCHEDULER],
  ['master', SCHEDULER],
  [SCHEDULER, 'master'],
  ['master', 'agents'],
  ['agents', 'executors'],
  ['executors', 'agents'],
  ['agents', 'master'],
  ['master', SCHEDULER],
  [SCHEDULER, 'client'],
]

/** Returns the arrow of a step. Its fate is `unseen` if no log line shows the message. */
function stepArrow(step: number, fate: OverviewArrow['fate']): OverviewArrow {
  const [from, to] = STEP_ENDPOINTS[step - 1] as (typeof STEP_ENDPOINTS)[number]
  return { from, to, step, fate }
}

function buildRow(
  say: SayLogs,
  text: string,
  parts: Pick<LogRow, 'id' | 'shape' | 'hops' | 'lines'> & Partial<LogRow>,
): LogRow {
  const [line] = parts.lines
  const time = line ? printedTime(line) : ''
  const textWithTime = time ? say('row.time', { label: text, time }) : text
  const label = line || parts.isTrouble ? textWithTime : say('row.unseen', { label: text })
  const empty = { lane: null, owner: null, isTrouble: false, agents: [], tasks: [], records: [], stop: 0, repeat: null }
  return { ...empty, label, shortLabel: label, caption: { headline: text, sentences: [] }, ...parts }
}

function statusRow(say: SayLogs, { state, steps, origin, first }: LoggedUpdate): LogRow {
  const travelledSteps = UPDATE_STEPS.filter((step) => step >= origin)
  const lines = travelledSteps.flatMap((step) => steps[step] ?? [])
  const hops = travelledSteps.map((step) => stepArrow(step, steps[step] ? 'arrived' : 'unseen'))
  return buildRow(say, state, {
    id: state,
    shape: 'status',
    hops,
    lines: lines.length > 0 ? lines : [first],
    isTrouble: FAILED_STATES.has(state),
  })
}

export function logRows(say: SayLogs, logCase: LogCase): readonly LogRow[] {
  const { task, finding, steps } = logCase
  const app = task?.app ?? finding?.app
  const name = app ?? task?.id ?? say('theApp')
  const failedStep = failedLaunchStep(logCase) // 0 if no step failed
  const failedBeforeUpdates = failedStep > 0 && failedStep <= STEP.taskToExecutor
  const launchRows = LAUNCH_STEPS.filter((step) => failedStep === 0 || step <= failedStep).map((step) => {
    const line = step === failedStep ? finding?.line : steps[step]
    const failedByDecline = step === failedStep && finding && CAUSES[finding.cause].isDecline
    const isDecline = step === STEP.decline || (step === STEP.accept && failedByDecline)
    const hops = [stepArrow(step, step === failedStep && !isDecline ? 'lost' : line ? 'arrived' : 'unseen')]
    const parts = { id: `step ${step}`, hops, lines: line ? [line] : [], isTrouble: step === failedStep }
    const label = isDecline
      ? say(`step.${STEP.decline}`)
      : step === failedStep && finding?.cause === 'backoff'
        ? say('step.waits')
        : say(`step.${step}`, { name })
    return buildRow(say, label, { ...parts, shape: isDecline ? 'decline' : 'message' })
  })
  const updates = (task?.updates ?? []).toSorted((a, b) => stateRank(a.state) - stateRank(b.state))
  const statuses = updates.map((update) => statusRow(say, update))
  if (statuses.length === 0 && !failedBeforeUpdates) {
    const hops = UPDATE_STEPS.map((step) => stepArrow(step, 'unseen'))
    statuses.push(buildRow(say, say('step.status'), { id: 'status', shape: 'status', hops, lines: [] }))
  }
  if (finding) {
    const lane = STEP_ENDPOINTS[failedStep - 1]?.[0] ?? 'agents'
    const causeRow = buildRow(say, describeLogFinding(say, finding), {
      id: 'cause',
      shape: 'note',
      hops: [],
      lane,
      lines: [finding.line],
      isTrouble: true,
    })
    // The cause goes before TASK_KILLING or a later state; else first if the launch itself broke; else last.
    const firstEnding = updates.findIndex(({ state }) => stateRank(state) >= stateRank('TASK_KILLING'))
    statuses.splice(firstEnding >= 0 ? firstEnding : failedBeforeUpdates ? 0 : statuses.length, 0, causeRow)
  }
  return [...launchRows, ...statuses].map((row) => ({ ...row, owner: app ? { framework: 'scheduler', app } : null }))
}

/** Chooses the messages that Flow draws, and says what each adds to the sheet. */
import { fieldOf } from '#base/json.ts'
import { reportedState, textsIn } from '#model/trace/messageParts.ts'
import { pingWaitOfRecord } from '../contents/waits.ts'
import { declineReasonFinder } from '../declineReason.ts'
import { historyOf } from '../history/history.ts'
import { taskStatusAt } from '../history/records.ts'
import { isApp, stepsUntil, workloadOwner, workloadsUntil } from '../history/steps.ts'
import { findFrameworkTask, findTaskOnAgent } from '../history/taskLookup.ts'
import type { Task } from '../history/types.ts'
import { hadDiedWhileUnreachable } from '../history/instances.ts'
import { cargoOf, frameworkOf } from '../records/cargo.ts'
import { ownerOfMessage } from '../records/instances.ts'
import { type AnsweredOffer, answeredOffers, offersOfMessage } from '../records/offers.ts'
import type { TraceParticipant } from '../records/participants.ts'
import type { RunIndex } from '../records/runIndex.ts'
import { momentOfRecord } from '../trace/moment.ts'
import { ownerKey } from '../trace/owners.ts'
import { appsAt } from '../trace/seriesIndex.ts'
import type { FlowArrow, MessageKind, RowPart } from './types.ts'
import { declineVerdicts } from './verdicts.ts'

/** A message that takes longer is drawn when it is sent, so that it does not hold up the rows below it. */
export const LATE_MS = 1000
/** The bars show these states. */
const UNDRAWN_STATES = new Set(['TASK_STAGING', 'TASK_STARTING', 'TASK_KILLING'])
const ROUTINE_KINDS: ReadonlySet<MessageKind> = new Set(['register', 'subscribe', 'rescind'])

const KIND_BY_NAME: ReadonlyMap<string, MessageKind> = new Map([
  ['RegisterSlaveMessage', 'register'],
  ['ReregisterSlaveMessage', 'reregister'],
  ['SUBSCRIBE', 'subscribe'],
  ['REVIVE', 'revive'],
  ['RESCIND', 'rescind'],
  ['RescindResourceOfferMessage', 'rescind'],
])

/** Null for what runs inside a host, such as an executor. */
function laneOf({ role, framework, program }: TraceParticipant): string | null {
  if (role === 'client') return 'client'
  if (framework) return framework
  return ['executor', 'daemon', 'registry'].includes(program) ? null : program
}

function arrowOf(run: RunIndex, sent: number, isLost: boolean): FlowArrow {
  return { from: laneOf(run.from(sent)) ?? '', to: laneOf(run.to(sent)) ?? '', isLost, task: null }
}

/** Null for a message that Flow never draws. */
export function kindOfMessage(run: RunIndex, sent: number): MessageKind | 'request' | null {
  const from = laneOf(run.from(sent))
  const to = laneOf(run.to(sent))
  if (from === null || to === null || from === to) return null
  const name = run.trace.nameAt(sent)
  if (name === 'UPDATE_FRAMEWORK') {
    const suppressed = fieldOf(run.trace.body(sent), 'suppressedRoles')
    return Array.isArray(suppressed) && suppressed.length > 0 ? null : 'revive'
  }
  const kind = KIND_BY_NAME.get(name) ?? cargoOf(run, sent)
  return kind === undefined || kind === 'report' ? null : kind
}

/** A batch framework is in the background once an app exists, unless the user has submitted a job to it. */
function isBackground(run: RunIndex, framework: string | null, ordinal: number): boolean {
  if (run.scenario.frameworks.find(({ id }) => id === framework)?.kind !== 'batch') return false
  const history = historyOf(run)
  const hasUsersJob = stepsUntil(history.actions, ordinal).some(
    ({ action }) => action.do === 'submitTasks' && action.framework === framework,
  )
  return !hasUsersJob && workloadsUntil(history, ordinal).some(isApp)
}

/** Which of the master's consecutive unanswered pings a lost ping or pong is, counted from 1; null if it is none. */
function missedPingNumber(run: RunIndex, lost: number): number | null {
  const sent = run.sentRecordOf(lost)
  const context = { ...momentOfRecord(run, lost), run, history: historyOf(run), owner: null, hidesCauses: false }
  const wait = pingWaitOfRecord(context, sent)
  if (!wait) return null
  const number = Math.floor((run.timeOf(sent) - wait.fromMs) / run.scenario.master.agentPingTimeoutMs) + 1
  return number <= wait.parts ? number : null
}

/** A ping is drawn only if it or its pong is lost, and so from the record of that loss. Null for other losses. */
export function partOfLoss(run: RunIndex, lost: number): RowPart | null {
  const sent = run.sentRecordOf(lost)
  const number = /^P[io]ngSlaveMessage$/.test(run.trace.nameAt(sent)) ? missedPingNumber(run, lost) : null
  if (number === null) return null
  const arrow = arrowOf(run, sent, true)
  const lanes = [arrow.to === 'master' ? arrow.from : arrow.to]
  return {
    kind: 'ping',
    key: `${number}`,
    record: lost,
    last: lost,
    framework: null,
    owner: null,
    isMinor: false,
    arrow,
    lanes,
  }
}

/** Whether the task's scheduler has this state already, as in a reconciliation or a health report. */
function isKnownState({ trace }: RunIndex, task: Task, state: string, sent: number): boolean {
  const last = task.records.findLast((record) => record < sent && trace.seenBy(record) === 'scheduler')
  return last === undefined
    ? task.acceptOrdinal < 0 && state === 'TASK_RUNNING'
    : taskStatusAt(trace, last).status === state
}

function taskPart(run: RunIndex, part: RowPart, arrow: FlowArrow): RowPart | null {
  const { kind, record } = part
  const history = historyOf(run)
  const ids = [...new Set(textsIn(run.trace, record, 'taskId'))]
  const [id = ''] = ids
  const task =
    part.framework === null
      ? findTaskOnAgent({ history, trace: run.trace }, record, arrow.to === 'master' ? arrow.from : arrow.to, id)
      : findFrameworkTask(history, record, part.framework, id)
  if (!task) return null
  const state = kind === 'status' ? (reportedState(run.trace, record) ?? '') : ''
  if (UNDRAWN_STATES.has(state)) return null
  if (kind === 'status' && arrow.to !== 'client' && isKnownState(run, task, state, record)) return null
  const owner = workloadOwner(task.workload)
  const hadDied = state === 'TASK_FAILED' && hadDiedWhileUnreachable({ task, ordinal: record })
  return {
    ...part,
    key: `${hadDied ? 'hadDied' : state} ${ownerKey(owner)}`,
    framework: task.framework,
    owner,
    isMinor: isBackground(run, task.framework, record),
    arrow: { ...arrow, task: task.id },
    lanes: [task.agent],
    tasks: ids,
  }
}

/** What an outside scheduler wants is unknown, so it counts as idle only until its first launch. */
function hasNothingToLaunch(run: RunIndex, sent: number, framework: string, offers: readonly AnsweredOffer[]): boolean {
  const kind = run.scenario.frameworks.find(({ id }) => id === framework)?.kind
  if (kind === 'bcs') return !appsAt(run.trace, sent).some((app) => app.framework === framework && app.point.queued > 0)
  if (kind === 'external') return !workloadsUntil(historyOf(run), sent).some((one) => one.framework === framework)
  const reasonOf = declineReasonFinder(momentOfRecord(run, sent), framework)
  return offers.slice(0, 1).every((offer) => reasonOf(offer)?.kind === 'idle')
}

function offerPart(run: RunIndex, part: RowPart, framework: string): RowPart {
  const offers = offersOfMessage(run.trace, part.record).map(({ id, agent, created }) => ({
    id,
    agent,
    resources: created.resources,
  }))
  const isIdle = hasNothingToLaunch(run, part.record, framework, offers)
  const lanes = offers.map(({ agent }) => agent)
  return { ...part, key: isIdle ? `idle ${framework}` : framework, isMinor: part.isMinor || isIdle, lanes, offers }
}

function answerPart(run: RunIndex, part: RowPart, framework: string): RowPart {
  const { kind, record } = part
  const lanes = answeredOffers(run, record).map(({ agent }) => agent)
  if (kind === 'decline') return { ...part, lanes, verdicts: declineVerdicts(run, record, framework) }
  const launched = historyOf(run).launchedBy(record)
  const [workload, ...others] = new Set(launched.map((task) => task.workload))
  // An ACCEPT that only reserves resources launches nothing, but may name an app.
  const named = workload ? workloadOwner(workload) : ownerOfMessage(run, record)
  const owner = { framework, app: others.length === 0 ? (named?.app ?? null) : null }
  return { ...part, key: ownerKey(owner), owner, lanes, tasks: launched.map(({ id }) => id) }
}

/** Null if the message adds nothing. Its outcome must be in the trace, unless it is late. */
export function partOfMessage(run: RunIndex, record: number, kind: MessageKind | 'request'): RowPart | null {
  const { trace } = run
  const outcome = run.arrivalOrLossOf(record)
  const isLate = (trace.due[record] as number) - run.timeOf(record) > LATE_MS
  const isLost = !isLate && (outcome < 0 || trace.typeOf(outcome) === 'lost')
  const arrow = arrowOf(run, record, isLost)
  const framework = frameworkOf(run, record)
  const last = isLate ? record : Math.max(record, outcome)
  const common = { record, last, framework, arrow, owner: framework === null ? null : { framework, app: null } }
  if (kind === 'request')
    return { ...common, kind: 'action', key: `${record}`, owner: ownerOfMessage(run, record), isMinor: false }
  const isInBackground = isBackground(run, framework, record)
  const part = { ...common, kind, key: framework ?? '', isMinor: isInBackground || ROUTINE_KINDS.has(kind) }
  switch (kind) {
    case 'launch':
    case 'status':
    case 'kill':
      return taskPart(run, part, arrow)
    case 'offer':
      return offerPart(run, part, framework ?? '')
    case 'accept':
    case 'decline':
      return answerPart(run, part, framework ?? '')
    case 'register':
    case 'reregister':
    case 'subscribe':
      // A component that is cut off tries again and again.
      return isLost ? null : { ...part, lanes: [arrow.from] }
    case 'revive':
      return isInBackground ? null : part
    case 'rescind':
      return part
  }
}

/** Chooses the messages that Flow draws, and says what each adds to the sheet. */
import { fieldOf } from '#base/json.ts'
import { reportedState, textsIn } from '#model/trace/messageParts.ts'
import { pingWaitOfRecord } from '../contents/waits.ts'
import { historyOf } from '#facts/history/history.ts'
import { taskStatusAt } from '#facts/history/records.ts'
import { workloadOwner } from '#facts/history/steps.ts'
import { findFrameworkTask, findTaskOnAgent } from '#facts/history/taskLookup.ts'
import type { Task } from '#facts/history/types.ts'
import { hadDiedWhileUnreachable } from '#facts/history/instances.ts'
import { cargoOf, frameworkOf } from '#facts/records/cargo.ts'
import { ownerOfMessage } from '#facts/records/instances.ts'
import { answeredOffers } from '#facts/records/offers.ts'
import type { TraceParticipant } from '#facts/records/participants.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { findOffer } from '#facts/trace/offers.ts'
import { ownerKey } from '#facts/trace/owners.ts'
import { isBackgroundScheduler, isBackgroundTask } from './background.ts'
import { contextAt, offerParts, turnsOfOffers } from './offers.ts'
import type { FlowArrow, MessageKind, RowPart, Turn } from './types.ts'

/** A message that takes longer is drawn when it is sent, so that it does not hold up the rows below it. */
export const LATE_MS = 1000
/** The bars show these states. */
const UNDRAWN_STATES = new Set(['TASK_STAGING', 'TASK_STARTING', 'TASK_KILLING'])
const UNDRAWN_BACKGROUND_STATES = new Set(['TASK_RUNNING', 'TASK_FINISHED'])
/** These states come for all tasks of a host at once, so the apps share a row. */
const HOST_STATES = new Set(['TASK_UNREACHABLE', 'TASK_LOST', 'TASK_GONE_BY_OPERATOR'])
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

/** Which of the master's consecutive unanswered pings a lost ping or pong is, counted from 1; null if it is none. */
function missedPingNumber(run: RunIndex, lost: number): number | null {
  const sent = run.sentRecordOf(lost)
  const wait = pingWaitOfRecord(contextAt(run, lost), sent)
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

/** The decision behind the offer on which a task was launched, if schedulers competed for it. */
function turnOfLaunch(run: RunIndex, { acceptOrdinal, framework, agent }: Task): Turn | undefined {
  const [offer] = answeredOffers(run, acceptOrdinal)
  const sent = offer && findOffer(run.trace, offer.id)?.messageOrdinal
  return sent ? turnsOfOffers(run, sent, framework).find(({ order }) => order.grant.agent === agent) : undefined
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
  const isMinor = isBackgroundTask(run, task, record)
  if (UNDRAWN_STATES.has(state) || (isMinor && UNDRAWN_BACKGROUND_STATES.has(state))) return null
  if (kind === 'status' && arrow.to !== 'client' && isKnownState(run, task, state, record)) return null
  const owner = workloadOwner(task.workload)
  const hadDied = state === 'TASK_FAILED' && hadDiedWhileUnreachable({ task, ordinal: record })
  const turn = kind === 'launch' && isMinor ? turnOfLaunch(run, task) : undefined
  const subject = kind === 'launch' || HOST_STATES.has(state) ? task.framework : ownerKey(owner)
  return {
    ...part,
    key: `${hadDied ? 'hadDied' : state} ${subject} ${turn?.position ?? ''}`,
    turn,
    framework: task.framework,
    owner,
    // The death was drawn when it happened. Its late report is no new failure.
    isMinor: isMinor || hadDied,
    arrow: { ...arrow, task: task.id },
    lanes: [task.agent],
    tasks: ids,
  }
}

function answerPart(run: RunIndex, part: RowPart, framework: string): RowPart {
  const { kind, record } = part
  const offers = answeredOffers(run, record)
  const answer = { ...part, offers, lanes: offers.map(({ agent }) => agent) }
  if (kind === 'decline') return answer
  const launched = historyOf(run).launchedBy(record)
  const [workload, ...others] = new Set(launched.map((task) => task.workload))
  // An ACCEPT that only reserves resources launches nothing, but may name an app.
  const named = workload ? workloadOwner(workload) : ownerOfMessage(run, record)
  return {
    ...answer,
    key: workload ? framework : `reserve ${framework}`,
    owner: { framework, app: others.length === 0 ? (named?.app ?? null) : null },
    isMinor: part.isMinor && launched.every((task) => isBackgroundTask(run, task, record)),
    tasks: launched.map(({ id }) => id),
  }
}

/** Once a scheduler has launched something, its requests for offers are routine. */
function hasLaunched(run: RunIndex, framework: string | null, ordinal: number): boolean {
  return historyOf(run).workloads.some(
    (one) => one.framework === framework && (one.acceptedTasks[0]?.acceptOrdinal ?? Infinity) < ordinal,
  )
}

/** The message's outcome must be in the trace, unless it is late. */
export function partsOfMessage(run: RunIndex, record: number, kind: MessageKind | 'request'): readonly RowPart[] {
  const { trace } = run
  const outcome = run.arrivalOrLossOf(record)
  const isLate = (trace.due[record] as number) - run.timeOf(record) > LATE_MS
  const isLost = !isLate && (outcome < 0 || trace.typeOf(outcome) === 'lost')
  const arrow = arrowOf(run, record, isLost)
  const framework = frameworkOf(run, record)
  const last = isLate ? record : Math.max(record, outcome)
  const common = { record, last, framework, arrow, owner: framework === null ? null : { framework, app: null } }
  if (kind === 'request')
    return [{ ...common, kind: 'action', key: `${record}`, owner: ownerOfMessage(run, record), isMinor: false }]
  const part = { ...common, kind, key: framework ?? '', isMinor: ROUTINE_KINDS.has(kind) }
  const isInBackground = (): boolean => isBackgroundScheduler(run, framework, record)
  switch (kind) {
    case 'launch':
    case 'status':
    case 'kill':
      return [taskPart(run, part, arrow)].filter((one) => one !== null)
    case 'offer':
      return !isLost && isInBackground() ? [] : offerParts(run, part, framework ?? '')
    case 'accept':
    case 'decline':
      return [answerPart(run, { ...part, isMinor: !isLost && isInBackground() }, framework ?? '')]
    case 'register':
    case 'reregister':
    case 'subscribe':
      // A component that is cut off tries again and again.
      return isLost ? [] : [{ ...part, lanes: [arrow.from] }]
    case 'revive':
    case 'rescind':
      return isInBackground() ? [] : [{ ...part, isMinor: part.isMinor || hasLaunched(run, framework, record) }]
  }
}

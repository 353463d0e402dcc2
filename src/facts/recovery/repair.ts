/**
 * Finds what made up for a lost message, by following causes back to a timer.
 *
 * One chain from the launch's completion is not enough, because it ends at the allocator's periodic timer:
 *
 *     ACCEPT is lost      overdueTasks → KILL → TASK_UNKNOWN      allocationInterval → offer → … → TASK_RUNNING
 *
 * So we follow the chain of each piece of news about the message's instance or offer, and take the latest timer.
 */
import type { Repair, RepairKind } from '#model/loss.ts'
import { agentOf, baseComponentOf, ownerOf } from '#model/roles.ts'
import { isTerminal } from '#model/taskState.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { instancesInMessage } from '../records/instances.ts'
import { toInstanceId } from '../records/participants.ts'
import type { RunIndex } from '../records/runIndex.ts'
import { isLost } from './messages.ts'
import { offersOfMessage } from '../records/offers.ts'

const UPDATE = /^(?:StatusUpdateMessage|UPDATE)$/
const UPDATE_OR_ACKNOWLEDGEMENT = /^(?:StatusUpdate|UPDATE$|ACKNOWLEDGE$)/
const ACKNOWLEDGEMENT = /^(?:StatusUpdateAcknowledgementMessage|ACKNOWLEDGE)$/
const REVIVE = /^(?:REVIVE|UPDATE_FRAMEWORK)$/
const REGISTRATION = /register|^SUBSCRIBE/i
const HTTP = /^(?:[A-Z]+ |\d{3}$)/

interface TimerRule {
  readonly kind: RepairKind
  /** The names of the messages whose loss it can make up for. */
  readonly repairs: RegExp
  /** The timer waits for one answer, so it counts only if it already ran at the loss. */
  readonly awaitsAnswer?: true
  /** A further condition on the lost message and the timer. */
  readonly onlyIf?: (run: RunIndex, sent: number, timer: number) => boolean
}

const REGISTRATION_RETRY: TimerRule = { kind: 'registrationRetry', repairs: REGISTRATION, awaitsAnswer: true }

/** By the first word of the timer's name. */
const TIMER_RULES: Readonly<Record<string, TimerRule>> = {
  overdueTasks: {
    kind: 'launchTimeout',
    repairs: /^(?:ACCEPT|RunTask|LAUNCH|SUBSCRIBE|StatusUpdateM|UPDATE$)|Register/,
  },
  executorRegistrationTimeout: { kind: 'registrationTimeout', repairs: REGISTRATION, awaitsAnswer: true },
  statusUpdateRetry: { kind: 'updateRetry', repairs: UPDATE_OR_ACKNOWLEDGEMENT, awaitsAnswer: true },
  reconciliation: { kind: 'reconciliation', repairs: /^(?:ACCEPT|StatusUpdate|UPDATE$|ACKNOWLEDGE$)/ },
  killRetry: { kind: 'killRetry', repairs: /^kill/i },
  httpTimeout: { kind: 'requestTimeout', repairs: HTTP, awaitsAnswer: true },
  reap: { kind: 'executorExit', repairs: UPDATE, onlyIf: isLastReportOfReapedExecutor },
  // Source: default_executor.cpp, _shutdown and launchGroup.
  selfExit: { kind: 'executorGivesUp', repairs: /^UPDATE$/, onlyIf: isFromExitingExecutor },
  reviveRepeat: { kind: 'revive', repairs: REVIVE },
  reviveInterval: { kind: 'revive', repairs: REVIVE },
  offerTimeout: { kind: 'offerTimeout', repairs: /^(?:ResourceOffersMessage|OFFERS|ACCEPT|DECLINE)$/ },
  registrationBackoff: REGISTRATION_RETRY,
  subscribeBackoff: REGISTRATION_RETRY,
  subscribeAgain: REGISTRATION_RETRY,
  subscribeRetry: REGISTRATION_RETRY,
}

/** Looks at the records up to `last`. Null if nothing has made up for the loss, or if we cannot tell what did. */
export function repairOf(run: RunIndex, sent: number, last: number): Repair | null {
  const { trace } = run
  const news = [...taskNews(run, sent, last), ...offerNews(trace, sent, last), ...repeatedCalls(trace, sent, last)]
  const timers = news.flatMap((record) => timerBehind(run, record, sent) ?? [])
  const latest = timers.sort((a, b) => a.atMs - b.atMs).at(-1)
  if (latest?.kind !== 'executorGivesUp') return latest ?? laterMessage(run, sent, last)
  const after = timers.findLast(({ kind }) => kind !== latest.kind)
  return after ? { ...latest, after } : laterMessage(run, sent, last)
}

/** The repeat of an update whose acknowledgement was lost. It is no news to the scheduler, and may follow the launch. */
export function repeatedUpdate(run: RunIndex, sent: number, last: number): Repair | null {
  const { trace } = run
  if (!ACKNOWLEDGEMENT.test(trace.nameAt(sent)) || run.to(sent).role === 'execdriver') return null
  const uuid = trace.bodyString(sent, 'uuid')
  const isRepeat = (i: number): boolean =>
    trace.name[i] === trace.name[sent] && trace.to[i] === trace.to[sent] && trace.bodyString(i, 'uuid') === uuid
  const repeat = uuid ? nextArriving(trace, sent, last, isRepeat) : null
  return repeat === null ? null : timerBehind(run, repeat, sent)
}

/** The records at which the scheduler first hears of each state of the message's tasks. */
function taskNews(run: RunIndex, sent: number, last: number): readonly number[] {
  const { trace } = run
  const instances = new Set(instancesInMessage(run, sent))
  const firstRecords = new Map<string, number>()
  for (let i = 0; i <= last && instances.size > 0; i += 1) {
    if (trace.type[i] !== RECORD.task || !instances.has(toInstanceId(trace.taskIdAt(i)))) continue
    const key = `${trace.taskIdAt(i)} ${trace.nameAt(i)}`
    if (trace.seenBy(i) === 'scheduler' && !firstRecords.has(key)) firstRecords.set(key, i)
  }
  return [...firstRecords.values()].filter((i) => i > sent)
}

function offerNews(trace: TraceStore, sent: number, last: number): readonly number[] {
  return offersOfMessage(trace, sent).flatMap(({ endOrdinal }) => (endOrdinal <= last ? endOrdinal : []))
}

/** The next revive or registration between the same two components. */
function repeatedCalls(trace: TraceStore, sent: number, last: number): readonly number[] {
  const names = [REVIVE, REGISTRATION].find((pattern) => pattern.test(trace.nameAt(sent)))
  const ends = [trace.from[sent], trace.to[sent]]
  const isRepeat = (i: number): boolean =>
    ends.includes(trace.from[i]) && ends.includes(trace.to[i]) && names?.test(trace.nameAt(i)) === true
  const repeat = names ? nextArriving(trace, sent, last, isRepeat) : null
  return repeat === null ? [] : [repeat]
}

function nextArriving(trace: TraceStore, sent: number, last: number, matches: (i: number) => boolean): number | null {
  for (let i = sent + 1; i <= last; i += 1)
    if (trace.type[i] === RECORD.sent && matches(i) && !isLost(trace, i)) return i
  return null
}

function isLastReportOfReapedExecutor(run: RunIndex, sent: number, timer: number): boolean {
  const isEnd = isTerminal(run.trace.bodyString(sent, 'state') ?? '')
  return isEnd && run.from(sent).role === 'execdriver' && run.from(timer).role === 'agent'
}

function isFromExitingExecutor({ trace }: RunIndex, sent: number, timer: number): boolean {
  return trace.fromAt(sent) === trace.fromAt(timer).replace(/^executor:/, 'execdriver:')
}

/** Whether a message is BCS' CreateProcess or its answer. The executor repeats its polls, but never this call. */
function isOfCreation(run: RunIndex, sent: number): boolean {
  const request = run.from(sent).role === 'daemon' ? run.causeOf(sent) : sent
  return run.trace.nameAt(request) === 'POST /process'
}

function timerBehind(run: RunIndex, record: number, sent: number): Repair | null {
  const { trace } = run
  for (let i = record; i > sent; i = trace.cause[i] as number) {
    if (trace.type[i] !== RECORD.timer || trace.timerEventOf(i) !== 'fired') continue
    const rule = TIMER_RULES[/^\w+/.exec(trace.nameAt(i))?.[0] ?? '']
    if (!rule?.repairs.test(trace.nameAt(sent)) || rule.onlyIf?.(run, sent, i) === false) continue
    // A reconciliation may report that a task is still on its way, which repairs nothing.
    if (rule.kind === 'reconciliation' && /^TASK_STA(?:G|RT)ING$/.test(trace.nameAt(record))) return null
    // Marathon's rate limiter also releases the UPDATE_FRAMEWORK that suppresses offers.
    if (trace.nameAt(i).startsWith('reviveInterval') && trace.nameAt(record) !== 'REVIVE') return null
    const armedAtMs = trace.at[trace.cause[i] as number] as number
    if (rule.awaitsAnswer && armedAtMs > (trace.at[sent] as number)) continue
    return repairAt(trace, rule.kind === 'requestTimeout' && isOfCreation(run, sent) ? 'createTimeout' : rule.kind, i)
  }
  return null
}

/** Nobody repeats a check, or an executor's update, because it was lost. But the next one can take its place. */
function laterMessage(run: RunIndex, sent: number, last: number): Repair | null {
  const { trace } = run
  const isCheck = run.from(sent).role === 'task' || run.to(sent).role === 'task'
  if (!isCheck && !(run.from(sent).role === 'execdriver' && UPDATE.test(trace.nameAt(sent)))) return null
  const isSuccessor = (i: number): boolean =>
    trace.from[i] === trace.from[sent] &&
    trace.to[i] === trace.to[sent] &&
    (isCheck ||
      (trace.name[i] === trace.name[sent] && trace.bodyString(i, 'taskId') === trace.bodyString(sent, 'taskId')))
  const next = nextArriving(trace, sent, last, isSuccessor)
  if (next === null) return null
  if (isCheck) return repairAt(trace, 'nextCheck', next)
  const state = trace.bodyString(next, 'state') ?? ''
  if (state === trace.bodyString(sent, 'state')) return repairAt(trace, 'nextReport', next)
  return /^TASK_(?:RUNNING|FINISHED)$/.test(state) ? { ...repairAt(trace, 'nextUpdate', next), state } : null
}

function repairAt(trace: TraceStore, kind: RepairKind, record: number): Repair {
  const component = ownerOf(trace.fromAt(record)) ?? trace.fromAt(record)
  return { kind, atMs: trace.at[record] as number, by: agentOf(component) ?? baseComponentOf(component) }
}

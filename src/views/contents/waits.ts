/** Finds the timer that will end a wait. A wait is a span of time, so how far it has filled follows from the clock. */
import { readAppSummary } from '#model/trace/appPoints.ts'
import { RECORD } from '#model/trace/records.ts'
import { appSeries, type AppPoint } from '#model/trace/series.ts'
import { appOfId } from '#model/taskOwner.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { stateIndex } from '#facts/trace/stateIndex.ts'
import { schedulerDisconnectionCause, unreachableSince } from '#facts/why/connections.ts'
import type { ContentsContext, WaitContents } from './types.ts'

/** A timer is armed within so many records of the change of state that starts it. */
const TIMER_SEARCH_RECORDS = 12
/** Limits how far pings and an app's snapshots are read back. */
const MAX_READ_BACK = 200
const LAUNCHING = new Set(['Provisioned', 'Staging', 'Starting'])

/** The ping that an observer has sent at a time, or -1. */
function pingAt({ trace }: ContentsContext, observer: string, atMs: number): number {
  for (let i = trace.ordinalAt(atMs); i >= 0 && trace.at[i] === atMs; i -= 1)
    if (trace.type[i] === RECORD.sent && trace.fromAt(i) === observer && trace.nameAt(i) === 'PingSlaveMessage')
      return i
  return -1
}

/** `open`: the ping or its pong is still under way at the context's record. */
function fateOfPing({ run, trace, ordinal }: ContentsContext, ping: number): 'answered' | 'missed' | 'open' {
  if (!run.hasEndedBy(ping, ordinal)) return 'open'
  const arrival = run.arrivalOrLossOf(ping)
  for (let i = arrival + 1; i < trace.count && trace.cause[i] === arrival; i += 1) {
    if (!run.isSent(i) || trace.nameAt(i) !== 'PongSlaveMessage') continue
    if (!run.hasEndedBy(i, ordinal)) return 'open'
    return trace.typeOf(run.arrivalOrLossOf(i)) === 'lost' ? 'missed' : 'answered'
  }
  return 'missed'
}

/** The unanswered pings around the one that was sent at `sentMs`. Null once the agent has answered again. */
export function pingWait(context: ContentsContext, observer: string, sentMs: number): WaitContents | null {
  const { agentPingTimeoutMs: intervalMs, maxAgentPingTimeouts: parts } = context.scenario.master
  const fateAt = (atMs: number) => {
    const ping = pingAt(context, observer, atMs)
    return ping < 0 ? null : fateOfPing(context, ping)
  }
  if (fateAt(sentMs) !== 'missed') return null
  let fromMs = sentMs
  for (let n = 0; fateAt(fromMs - intervalMs) === 'missed'; n += 1) {
    if (n === MAX_READ_BACK) return null
    fromMs -= intervalMs
  }
  const dueMs = fromMs + parts * intervalMs
  const newestMs = fromMs + Math.min(parts - 1, Math.floor((context.at - fromMs) / intervalMs)) * intervalMs
  const newest = fateAt(newestMs)
  if (newest === null || newest === 'answered') return null
  return { kind: 'wait', timer: 'pings', fromMs, dueMs, parts, owner: null }
}

/** The wait of a lost ping or pong, of a ping's timeout, or of the observer's verdict. */
export function pingWaitOfRecord(context: ContentsContext, record: number): WaitContents | null {
  const { run, trace, scenario } = context
  const name = trace.nameAt(record)
  if (name === 'PingSlaveMessage') return pingWait(context, trace.fromAt(record), run.timeOf(record))
  if (name === 'PongSlaveMessage') return pingWaitOfRecord(context, run.sentRecordOf(run.causeOf(record)))
  if (name !== 'agentPingTimeout' && name !== 'markUnreachable') return null
  return pingWait(context, trace.fromAt(record), run.timeOf(record) - scenario.master.agentPingTimeoutMs)
}

/** The wait that has ended when the master marks an agent unreachable at this `state` record, if pings ended it. */
export function pingWaitOfVerdict(context: ContentsContext, record: number): WaitContents | null {
  const { run, trace } = context
  for (let i = record, n = 0; i >= 0 && n < TIMER_SEARCH_RECORDS; i = run.causeOf(i), n += 1)
    if (trace.nameAt(i) === 'markUnreachable' && run.isSent(i)) return pingWaitOfRecord(context, i)
  return null
}

const timerWait = (timer: WaitContents['timer'], owner: Owner, fromMs: number, dueMs: number): WaitContents | null =>
  dueMs > fromMs ? { kind: 'wait', timer, fromMs, dueMs, parts: 1, owner } : null

/** The wait of a timer record, armed or fired, if it is a backoff or BCS' grace period. */
export function waitOfTimer({ run, trace, scenario, history, ordinal }: ContentsContext, record: number) {
  const armed = trace.timerEventOf(record) === 'armed' ? record : run.causeOf(record)
  if (trace.typeOf(armed) !== 'timer') return null
  const [fromMs, dueMs] = [run.timeOf(armed), trace.due[armed] as number]
  const { key, framework } = run.from(record)
  const name = trace.nameAt(record)
  if (name === 'backoff') return timerWait('backoff', { framework: framework ?? '', app: key }, fromMs, dueMs)
  if (name !== 'startGracePeriod') return null
  const bcs = history.tasksWithId(key, ordinal).at(-1)?.framework ?? scenario.frameworks[0]?.id ?? ''
  return timerWait('gracePeriod', { framework: bcs, app: appOfId(key, trace) }, fromMs, dueMs)
}

function backoffOf({ trace, ordinal, at }: ContentsContext, owner: Owner, { id, delayUntilMs }: AppPoint) {
  const series = trace.series.get(appSeries(owner.framework, id))
  if (!series || delayUntilMs === null || delayUntilMs <= at) return null
  const newest = trace.pointIndexAt(series, ordinal)
  let first = newest
  while (
    first > Math.max(0, newest - MAX_READ_BACK) &&
    readAppSummary(trace, series, first - 1)?.delayUntilMs === delayUntilMs
  )
    first -= 1
  return timerWait('backoff', owner, series.timesMs[first] as number, delayUntilMs)
}

/** Marathon gives a launch one timeout until its first status, and another until it runs. */
function launchTimeoutOf({ run, scenario, history, ordinal }: ContentsContext, owner: Owner, { tasks }: AppPoint) {
  const spec = scenario.frameworks.find(({ id }) => id === owner.framework)
  const launching = tasks.find(({ condition, leaves }) => LAUNCHING.has(condition) && !leaves)
  const accept = launching && history.tasksWithId(launching.id, ordinal).at(-1)?.acceptOrdinal
  if (spec?.kind !== 'marathon' || accept === undefined || accept < 0) return null
  if (stepAt(history.component(owner.framework)?.steps ?? [], ordinal)?.down) return null
  const { taskLaunchConfirmTimeoutMs, taskLaunchTimeoutMs } = spec.flags
  const timeoutMs = launching?.condition === 'Provisioned' ? taskLaunchConfirmTimeoutMs : taskLaunchTimeoutMs
  return timerWait('launchTimeout', owner, run.timeOf(accept), run.timeOf(accept) + timeoutMs)
}

/** The launch timeout that Marathon's check for overdue tasks finds expired. `record` is that timer, or follows from it. */
export function expiredLaunchTimeout(context: ContentsContext, record: number): WaitContents | null {
  const { run, trace, owner } = context
  let check = record
  while (check >= 0 && trace.typeOf(check) !== 'timer' && record - check < MAX_READ_BACK) check = run.causeOf(check)
  if (check < 0 || trace.nameAt(check) !== 'overdueTasks' || !owner?.app) return null
  const point = appAt(trace, owner.framework, owner.app, check)?.point
  return point ? launchTimeoutOf({ ...context, ordinal: check }, owner, point) : null
}

/** The agent gives an executor a limited time to register, which includes the pull and the downloads. */
function registrationTimeoutOf({ trace, history, ordinal }: ContentsContext, owner: Owner, { tasks }: AppPoint) {
  for (const { id, leaves } of tasks) {
    const task = leaves ? undefined : history.tasksWithId(id, ordinal).at(-1)
    if (!task) continue
    const machine = `${task.agent}/executor:${task.executor}`
    const newestFirst = stateIndex(trace).history(machine, ordinal, MAX_READ_BACK)
    const isRegistering = newestFirst.every(({ state }) => /^registering(?!\.returning)/.test(state))
    const isAgentDown = stepAt(history.component(task.agent)?.steps ?? [], ordinal)?.down
    const armed =
      isRegistering && !isAgentDown ? timerNear(trace, newestFirst.at(-1), 'executorRegistrationTimeout') : null
    if (armed !== null)
      return timerWait('registrationTimeout', owner, trace.at[armed] as number, trace.due[armed] as number)
  }
  return null
}

/** The record of a timer that a change of state has armed. */
function timerNear(
  trace: TraceStore,
  change: { of: string; ordinal: number } | undefined,
  name: string,
): number | null {
  if (!change) return null
  const end = Math.min(trace.count, change.ordinal + TIMER_SEARCH_RECORDS)
  for (let i = Math.max(0, change.ordinal - TIMER_SEARCH_RECORDS); i < end; i += 1)
    if (trace.nameAt(i) === name && trace.machineAt(i) === change.of) return i
  return null
}

function gracePeriodOf(context: ContentsContext, { tasks }: AppPoint): WaitContents | null {
  const { trace, ordinal } = context
  for (const { id, agent } of tasks) {
    const machine = `daemon:${agent}/process:${id}`
    const change = stateIndex(trace).at(machine, ordinal)
    const armed = change?.state === 'starting' ? timerNear(trace, change, 'startGracePeriod') : null
    if (armed !== null) return waitOfTimer(context, armed)
  }
  return null
}

/** Without a master, Marathon exits before its launch timeout. A silent agent is usually marked unreachable before it. */
function isForestalled(context: ContentsContext, owner: Owner, { tasks }: AppPoint, wait: WaitContents): boolean {
  if (wait.timer !== 'launchTimeout') return false
  if (schedulerDisconnectionCause(context, owner.framework)?.why === 'MasterGone') return true
  const { agentPingTimeoutMs, maxAgentPingTimeouts } = context.scenario.master
  const agent = tasks.find(({ condition, leaves }) => LAUNCHING.has(condition) && !leaves)?.agent
  const silentMs = agent ? unreachableSince(context, agent) : null
  return silentMs !== null && silentMs + agentPingTimeoutMs * (maxAgentPingTimeouts + 1) < wait.dueMs
}

/** The timer that an app is waiting out at the context's moment. */
export function waitOfApp(context: ContentsContext, owner: Owner): WaitContents | null {
  const point =
    owner.app === null ? undefined : appAt(context.trace, owner.framework, owner.app, context.ordinal)?.point
  if (!point) return null
  const isProcess = point.needs !== undefined
  const backoff = backoffOf(context, owner, point)
  if (backoff) return backoff
  const ofScheduler = isProcess ? gracePeriodOf(context, point) : launchTimeoutOf(context, owner, point)
  const ofAgent = isProcess || ofScheduler ? registrationTimeoutOf(context, owner, point) : null
  const first = ofAgent && ofAgent.dueMs < (ofScheduler?.dueMs ?? Infinity) ? ofAgent : ofScheduler
  return first && isForestalled(context, owner, point, first) ? null : first
}

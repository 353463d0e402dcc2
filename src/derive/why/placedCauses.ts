/**
 * Finds out why instances that already have an agent (`placed`) do not serve. In a cause, `why` is its code and
 * `facts.how` the variant of its sentence. An instance's `hold` is its scheduler's reason for not replacing it.
 */
import { parsePodTaskId, podExecutorId } from '#model/marathon/ids.ts'
import type { WhyFacts } from '#model/questions.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { TimerRecord } from '#model/trace/records.ts'
import { historyOf } from '../history/history.ts'
import { IN_FLIGHT_MS, hasDied } from '../history/steps.ts'
import { type StateAt, stateIndex } from '../trace/stateIndex.ts'
import { registrationTimeoutFacts } from './failures.ts'
import { type Cause, firstCause, stateInMaster, machineStateAt, unreachableSince } from './connections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type PlacedInstance, stepOfTask } from './instances.ts'
import { slowestContainer } from './nested.ts'
import { slowScheduler } from './slow.ts'
import type { PendingWorkload } from './pendingWorkload.ts'

/** State of a task's executor in its agent. An executor runs one task, a task group, or all tasks of a framework. */
function executorOf(
  { trace, ordinal }: TraceMoment,
  { agent, task, instance = task }: PlacedInstance,
): StateAt | undefined {
  const ids = [task, instance, podExecutorId(instance), 'custom']
  return ids.flatMap((id) => stateIndex(trace).at(`${agent}/executor:${id}`, ordinal) ?? [])[0]
}

const executorState = (moment: TraceMoment, placed: PlacedInstance): string => executorOf(moment, placed)?.state ?? ''

/** A state machine arms the timers of a state within this many trace records of entering it. */
const NEAR_RECORDS = 12
const RECENT_STATES = 3

/** Whether the agent's timer for the executor's registration is due before that of the download. */
function timesOutDuringDownload(moment: TraceMoment, placed: PlacedInstance): boolean {
  const { trace } = moment
  const executor = executorOf(moment, placed)
  if (!executor || !/pulling|fetching/.test(executor.state)) return false
  const due = { timeout: Infinity, download: 0 }
  for (const { ordinal } of stateIndex(trace).history(executor.of, moment.ordinal, RECENT_STATES))
    for (let i = Math.max(0, ordinal - NEAR_RECORDS); i < Math.min(trace.count, ordinal + NEAR_RECORDS); i += 1) {
      const timer = trace.typeOf(i) === 'timer' ? (recordAt(trace, i) as TimerRecord) : null
      if (timer?.of !== executor.of || timer.what !== 'armed') continue
      if (timer.name === 'executorRegistrationTimeout') due.timeout = timer.dueAt ?? Infinity
      else due.download = Math.max(due.download, timer.dueAt ?? 0)
    }
  return due.timeout <= due.download
}

/** Whether the agent's process daemon is unpacking a package before the process starts. */
function isDownloading(moment: TraceMoment, placed: PlacedInstance): boolean {
  const { agent, task } = placed
  const daemon = machineStateAt(moment, `daemon:${agent}/process:${task}`).state ?? ''
  return /pulling|fetching/.test(executorState(moment, placed)) || /download|unpack/.test(daemon)
}

/** Whether the agent pulls an image or fetches a file for one of a pod's containers. */
function isPodDownloading(moment: TraceMoment, { agent, task }: PlacedInstance): boolean {
  const pod = parsePodTaskId(task)
  const slowest = pod && slowestContainer(moment, agent, podExecutorId(pod.instance), task)
  return slowest !== null && /pulling|fetching/.test(machineStateAt(moment, slowest.machine).state ?? '')
}

/** A launch that takes longer than this to reach its agent is worth telling. */
const DELIVERY_MS = 1000

/** Whether the agent has not heard of a task that was launched a while ago. */
function isLaunchUndelivered(moment: TraceMoment, { framework }: PendingWorkload, { task }: PlacedInstance): boolean {
  const { trace, ordinal, at } = moment
  const own = historyOf(moment)
    .tasksWithId(task, ordinal)
    .findLast((one) => one.framework === framework)
  if (!own || at - (trace.at[own.accepted] ?? at) <= DELIVERY_MS) return false
  return !own.records.some((i) => i <= ordinal && trace.seenBy(i) === 'agent')
}

function launching(moment: TraceMoment, pending: PendingWorkload): Cause | null {
  const { placed } = pending
  const starting = placed.filter(({ stage, leaves, agent }) => {
    return stage === 'launching' && !leaves && unreachableSince(moment, agent) === null
  })
  const pulling = starting.find((one) => isDownloading(moment, one) || isPodDownloading(moment, one))
  if (pulling) {
    const { agent, task } = pulling
    const aborts =
      timesOutDuringDownload(moment, pulling) &&
      ({ how: 'aborts', ...registrationTimeoutFacts(moment, agent) } as const)
    return { why: 'Pulling', facts: { agent, task, ...aborts } }
  }
  const [first] = starting
  if (!first) return null
  const { agent, task } = first
  const isLost = isLaunchUndelivered(moment, pending, first)
  // The offer was rescinded before the scheduler accepted it, or the scheduler has not processed the update that the
  // task runs.
  const slow = slowScheduler(moment, pending.framework)
  if (slow && ['', 'running'].includes(executorState(moment, first))) return slow
  return { why: 'Starting', facts: { agent, task, ...(isLost ? { how: 'unheard' } : {}) } }
}

/** BCS stops the process of a task to restart it, or to end the task. */
function stopsProcess(moment: TraceMoment, { placed, framework }: PendingWorkload): Cause | null {
  const found = placed.find(({ stage }) => stage === 'stopping')
  if (!found || unreachableSince(moment, found.agent) !== null) return null
  const { agent, task } = found
  const step = stepOfTask(moment, framework, task)
  return step?.state === 'ended' || step?.stopping
    ? { why: 'KillUnanswered', facts: { agent, task, how: 'slow' } }
    : { why: 'Starting', facts: { agent, task, how: 'restarts' } }
}

/** What is known of an instance that has not passed a check; it may not even run, although its scheduler believes so. */
function checkOf(moment: TraceMoment, framework: string, placed: PlacedInstance): WhyFacts['check'] {
  const { agent, task, lacks, failedHealthCheck } = placed
  if (unreachableSince(moment, agent) !== null) return 'cutOff'
  const process = machineStateAt(moment, `task:${task}`).state ?? 'running'
  if (process !== 'running' || hasDied(stepOfTask(moment, framework, task))) return 'ended'
  if (historyOf(moment).links.cutAt([framework], [agent], moment.ordinal) !== null) return 'unseen'
  return lacks === 'readiness' ? undefined : failedHealthCheck ? 'fails' : 'silent'
}

/** Cause for instances that run and have not passed a check. `count` has those that are like the first. */
export function pendingCheck(moment: TraceMoment, { placed, framework }: PendingWorkload): Cause | null {
  const staying = placed.filter(({ leaves }) => !leaves)
  const found = staying.find(({ lacks }) => lacks === 'health') ?? staying.find(({ lacks }) => lacks === 'readiness')
  if (!found) return null
  const { agent, task, lacks } = found
  const check = checkOf(moment, framework, found)
  const count = staying.filter((one) => one.lacks === lacks && checkOf(moment, framework, one) === check).length
  return {
    why: lacks === 'health' ? 'Unhealthy' : 'NotReady',
    facts: { framework, agent, task, count, ...(check && { check }) },
  }
}

/** Who knows that an instance's agent is away, and why the scheduler does not replace the instance. */
function unreachableFacts(
  moment: TraceMoment,
  { agent, stage, hold, holdUntilMs: untilMs = 0 }: PlacedInstance,
): WhyFacts {
  if (hold === 'strategy' || hold === 'expunge') return { how: untilMs > moment.at ? hold : 'overdue', untilMs }
  if (hold !== undefined && hold !== 'reservation') return { how: hold }
  const { state, since } = stateInMaster(moment, 'agent', agent)
  if (stage === 'lost') return { how: 'lost' }
  if (/^(?:unreachable|gone|removed)$/.test(state ?? ''))
    return { how: moment.at - since <= IN_FLIGHT_MS ? 'justLost' : 'unreported', fromMs: since }
  return stage === 'launching' ? { how: 'launching' } : {}
}

function unreachable(moment: TraceMoment, { placed, point }: PendingWorkload): Cause | null {
  const away = placed.filter(
    ({ agent, stage, leaves }) => !leaves && (stage === 'lost' || unreachableSince(moment, agent) !== null),
  )
  // An UnreachableInactive instance has been replaced, unless a deployment prevents that.
  const found = away.find(({ hold }) => hold !== 'expunge') ?? (point?.deployments.length ? away[0] : undefined)
  if (!found) return null
  const { agent, task, hold } = found
  const { unreachableStrategy } = (point?.app ?? {}) as { unreachableStrategy?: { inactiveAfterSeconds?: number } }
  const facts: WhyFacts = {
    agent,
    task,
    count: away.filter((one) => one.agent === agent).length,
    ...unreachableFacts(moment, found),
    ...(hold === 'strategy' && { ms: (unreachableStrategy?.inactiveAfterSeconds ?? 0) * 1000 }),
  }
  return { why: 'Unreachable', facts, since: unreachableSince(moment, agent) ?? moment.at }
}

/** BCS has decided not to launch a taskgroup again. */
export function notRescheduled({ point }: PendingWorkload): Cause | null {
  const { hold, agent, id: task, condition: state } = point?.tasks.find((one) => one.hold !== undefined) ?? {}
  if ((hold !== 'policy' && hold !== 'maxtimes') || !agent || !task || !state) return null
  return { why: 'NotRescheduled', facts: { how: hold, agent, task, state, ...point?.restartPolicy } }
}

/** All wanted instances serve, and the deployment waits for another one to stop. */
export function stuckStop(moment: TraceMoment, { placed, point, isStuck }: PendingWorkload): Cause | null {
  const fromMs = point?.stopSinceMs
  if (!isStuck || fromMs === undefined) return null
  const { agent = '', task = '' } = placed.find(({ leaves, stage }) => leaves && stage !== 'lost') ?? {}
  const check = unreachableSince(moment, agent) !== null && ({ check: 'cutOff' } as const)
  return { why: 'KillUnanswered', facts: { agent, task, how: 'stuck', fromMs, ...check } }
}

/** Cause for a KILL without an update that the task has ended. */
function killUnanswered(moment: TraceMoment, pending: PendingWorkload): Cause | null {
  const { placed, framework, unmatched, missedEnd } = pending
  // An upgrade moves on once an instance is unreachable, so the kill of any other instance is the better cause.
  const lostLast = placed.toSorted((a, b) => Number(a.stage === 'lost') - Number(b.stage === 'lost'))
  for (const { agent, task, stage } of lostLast) {
    // A queued instance does not wait for the kill of an unreachable one.
    if (stage === 'lost' && unmatched > 0) continue
    const kill = machineStateAt(moment, `${framework}/kill:${task}`)
    if (kill.state !== 'issued' || (missedEnd && hasDied(stepOfTask(moment, framework, task)))) continue
    const isReached = unreachableSince(moment, agent) === null
    const facts: WhyFacts = { agent, task, ...(isReached ? { how: 'slow' } : {}) }
    return { why: 'KillUnanswered', facts, since: kill.since }
  }
  return null
}

/** Cause after an update was overridden by force: Marathon counts instances of any version, and replaces none. */
function oldVersion(_moment: TraceMoment, { point, old, unmatched }: PendingWorkload): Cause | null {
  return old > 0 && unmatched === 0 && point?.deployments.length === 0 ? { why: 'OldVersion', facts: {} } : null
}

/** Cause while a task's last update is lost or late: the scheduler replaces no instance that it believes to run. */
function missedUpdate(_moment: TraceMoment, pending: PendingWorkload): Cause | null {
  const { missedEnd, unnoticedEnd, framework, unmatched } = pending
  const { agent, task } = missedEnd ?? unnoticedEnd ?? {}
  if (!agent || !task || unmatched > 0) return null
  return { why: missedEnd ? 'MasterUnreachable' : 'Unreachable', facts: { framework, agent, task, how: 'missed' } }
}

const CAUSES = [launching, stopsProcess, pendingCheck, unreachable, killUnanswered, oldVersion, missedUpdate]

export function placedCause(moment: TraceMoment, pending: PendingWorkload): Cause | null {
  return firstCause(CAUSES, moment, pending)
}

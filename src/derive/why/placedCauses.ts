/** Finds causes for instances that have an agent but do not serve. */
import { parsePodTaskId, podExecutorId } from '#model/marathon/ids.ts'
import type { WhyFacts } from '#model/questions.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { TimerRecord } from '#model/trace/records.ts'
import { appSeries, taskSeries } from '#model/trace/series.ts'
import { historyOf } from '../history/history.ts'
import { hasDied } from '../history/steps.ts'
import { type StateAt, stateIndex } from '../trace/stateIndex.ts'
import { registrationTimeoutFacts } from './failures.ts'
import { type Cause, firstCause, masterViewOf, stateOf, unreachableSince } from './moment.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type Placed, STUCK_MS, stepOfTask } from './instances.ts'
import { slowestContainer } from './nested.ts'
import { registrationAt } from './registrations.ts'
import { slowScheduler } from './slow.ts'
import type { PendingWorkload } from './pendingWorkload.ts'

/** The agent's machine of a task's executor, which belongs to one task, a task group, or all tasks of a framework. */
function executorOf({ trace, ordinal }: TraceMoment, { agent, task, instance = task }: Placed): StateAt | undefined {
  const ids = [task, instance, podExecutorId(instance), 'custom']
  return ids.flatMap((id) => stateIndex(trace).at(`${agent}/executor:${id}`, ordinal) ?? [])[0]
}

const executorState = (moment: TraceMoment, placed: Placed): string => executorOf(moment, placed)?.state ?? ''

/** A machine arms the timers of a state within this many records of entering it. */
const NEAR_RECORDS = 12

/** Whether the agent's timer for the executor's registration is due before that of the download. */
function isDoomed(moment: TraceMoment, placed: Placed): boolean {
  const { trace } = moment
  const executor = executorOf(moment, placed)
  if (!executor || !/pulling|fetching/.test(executor.state)) return false
  const due = { timeout: Infinity, download: 0 }
  for (const { ordinal } of stateIndex(trace).history(executor.of, moment.ordinal, 3))
    for (let i = Math.max(0, ordinal - NEAR_RECORDS); i < Math.min(trace.count, ordinal + NEAR_RECORDS); i += 1) {
      const timer = trace.typeOf(i) === 'timer' ? (recordAt(trace, i) as TimerRecord) : null
      if (timer?.of !== executor.of || timer.what !== 'armed') continue
      if (timer.name === 'executorRegistrationTimeout') due.timeout = timer.dueAt ?? Infinity
      else due.download = Math.max(due.download, timer.dueAt ?? 0)
    }
  return due.timeout <= due.download
}

/** Whether the agent's process daemon is unpacking a package before the process starts. */
function isFetched(moment: TraceMoment, placed: Placed): boolean {
  const { agent, task } = placed
  const daemon = stateOf(moment, `daemon:${agent}/process:${task}`).state ?? ''
  return /pulling|fetching/.test(executorState(moment, placed)) || /download|unpack/.test(daemon)
}

/** Whether the agent pulls an image or fetches a file for one of a pod's containers. */
function isPodFetched(moment: TraceMoment, { agent, task }: Placed): boolean {
  const pod = parsePodTaskId(task)
  const slowest = pod && slowestContainer(moment, agent, podExecutorId(pod.instance), task)
  return slowest !== null && /pulling|fetching/.test(stateOf(moment, slowest.machine).state ?? '')
}

/** Maximum time for the messages of a launch. */
const PATIENCE_MS = 1000

/**
 * Whether the launch was lost on its way to the agent: no executor is starting or has started a process for the
 * task.
 */
function isUnheard(moment: TraceMoment, { framework, point }: PendingWorkload, placed: Placed): boolean {
  const { trace, ordinal } = moment
  const { task } = placed
  const key = registrationAt(trace, 'framework', framework, ordinal)?.key ?? framework
  const data = point && trace.series.get(appSeries(framework, point.id))
  // The master may not know the task either; then only the scheduler has the time of the launch.
  const noted = data?.ats[trace.pointAt(data, ordinal)]
  const launched = trace.series.get(taskSeries(key, task))?.ats[0] ?? noted ?? moment.at
  return (
    moment.at - launched > PATIENCE_MS &&
    !isFetched(moment, placed) &&
    !executorState(moment, placed).startsWith('registering') &&
    ['task', 'process'].every((kind) => stateIndex(trace).at(`${kind}:${task}`, ordinal) === null)
  )
}

function launching(moment: TraceMoment, pending: PendingWorkload): Cause | null {
  const { placed } = pending
  const coming = placed.filter(({ stage, leaves, agent }) => {
    return stage === 'launching' && !leaves && unreachableSince(moment, agent) === null
  })
  const pulling = coming.find((one) => isFetched(moment, one) || isPodFetched(moment, one))
  if (pulling) {
    const { agent, task } = pulling
    const aborts = isDoomed(moment, pulling) && ({ how: 'aborts', ...registrationTimeoutFacts(moment, agent) } as const)
    return { why: 'Pulling', facts: { agent, task, ...aborts } }
  }
  const [first] = coming
  if (!first) return null
  const { agent, task } = first
  const isLost = isUnheard(moment, pending, first)
  // The offer was rescinded before the scheduler accepted it, or the scheduler has not processed the update that the
  // task runs.
  const slow = slowScheduler(moment, pending.framework)
  if (slow && /^(?:running)?$/.test(executorState(moment, first))) return slow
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

/** Why an instance may not run, although its scheduler believes so. */
function doubtAbout(moment: TraceMoment, framework: string, { agent, task }: Placed): 'cutOff' | 'ended' | null {
  if (unreachableSince(moment, agent) !== null) return 'cutOff'
  const process = stateOf(moment, `task:${task}`).state ?? 'running'
  return process !== 'running' || hasDied(stepOfTask(moment, framework, task)) ? 'ended' : null
}

export function unhealthy(moment: TraceMoment, { placed, framework }: PendingWorkload): Cause | null {
  const found = placed.find(({ lacks, leaves }) => lacks === 'health' && !leaves)
  if (!found) return null
  const isUnseen = historyOf(moment).links.cutAt([framework], [found.agent], moment.ordinal) !== null
  const result = isUnseen ? 'unseen' : found.failedHealthCheck ? 'fails' : 'silent'
  const check = doubtAbout(moment, framework, found) ?? result
  return { why: 'Unhealthy', facts: { framework, agent: found.agent, task: found.task, check } }
}

export function notReady(moment: TraceMoment, { placed, framework }: PendingWorkload): Cause | null {
  const found = placed.find(({ lacks, leaves }) => lacks === 'readiness' && !leaves)
  if (!found) return null
  const check = doubtAbout(moment, framework, found)
  return { why: 'NotReady', facts: { agent: found.agent, task: found.task, ...(check && { framework, check }) } }
}

/** Who knows that an instance's agent is away, and why the scheduler does not replace the instance. */
function knowledgeOf(moment: TraceMoment, { agent, stage, hold, holdUntilMs: untilMs = 0 }: Placed): WhyFacts {
  if (hold === 'strategy' || hold === 'expunge') return { how: untilMs > moment.at ? hold : 'overdue', untilMs }
  if (hold !== undefined && hold !== 'reservation') return { how: hold }
  const { state, since } = masterViewOf(moment, 'agent', agent)
  if (stage === 'lost') return { how: 'lost' }
  if (/^(?:unreachable|gone|removed)$/.test(state ?? '')) return { how: 'unreported', fromMs: since }
  return stage === 'launching' ? { how: 'launching' } : {}
}

function unreachable(moment: TraceMoment, { placed, framework, point }: PendingWorkload): Cause | null {
  const away = placed.filter(
    ({ agent, stage, leaves }) => !leaves && (stage === 'lost' || unreachableSince(moment, agent) !== null),
  )
  // An UnreachableInactive instance has been replaced, unless a deployment prevents that.
  const found = away.find(({ hold }) => hold !== 'expunge') ?? (point?.deployments.length ? away[0] : undefined)
  if (!found) return null
  const { agent, task, stage, hold } = found
  const ended = stage === 'lost' && stepOfTask(moment, framework, task)?.state === 'ended'
  const { unreachableStrategy } = (point?.app ?? {}) as { unreachableStrategy?: { inactiveAfterSeconds?: number } }
  const facts: WhyFacts = {
    agent,
    task,
    count: away.filter((one) => one.agent === agent).length,
    ...knowledgeOf(moment, found),
    ...(hold === 'strategy' && { ms: (unreachableStrategy?.inactiveAfterSeconds ?? 0) * 1000 }),
    ...(ended && { check: 'ended' }),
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
  return { why: 'KillUnanswered', facts: { agent, task, how: 'stuck', fromMs, ...check }, since: fromMs + STUCK_MS }
}

/** Cause for a KILL without an update that the task has ended. */
function killUnanswered(moment: TraceMoment, { placed, framework }: PendingWorkload): Cause | null {
  for (const { agent, task } of placed) {
    const kill = stateOf(moment, `${framework}/kill:${task}`)
    if (kill.state !== 'issued') continue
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

/** Cause after the repair of a link or the master's restart: the scheduler replaces no instance that it believes to run. */
function missedUpdate(_moment: TraceMoment, pending: PendingWorkload): Cause | null {
  const { missedEnd, unnoticedEnd, framework, unmatched } = pending
  const { agent, task } = missedEnd ?? unnoticedEnd ?? {}
  if (!agent || !task || unmatched > 0) return null
  return { why: missedEnd ? 'MasterUnreachable' : 'Unreachable', facts: { framework, agent, task, how: 'missed' } }
}

const CAUSES = [launching, stopsProcess, unhealthy, notReady, unreachable, killUnanswered, oldVersion, missedUpdate]

export function placedCause(moment: TraceMoment, pending: PendingWorkload): Cause | null {
  return firstCause(CAUSES, moment, pending)
}

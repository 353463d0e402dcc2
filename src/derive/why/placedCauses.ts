/** Finds causes for instances that have an agent but do not serve. */
import { parsePodTaskId, podExecutorId } from '#model/marathon/ids.ts'
import type { WhyFacts } from '#model/questions.ts'
import { appSeries, taskSeries } from '#model/trace/series.ts'
import { historyOf } from '../history/history.ts'
import { hasDied } from '../history/steps.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import { type Cause, stateOf, unreachableSince } from './moment.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type Placed, stepOfTask } from './instances.ts'
import { slowestContainer } from './nested.ts'
import { registrationAt } from './registrations.ts'
import { slowScheduler } from './slow.ts'
import type { PendingWorkload } from './pendingWorkload.ts'

/**
 * State of the task's executor in the agent: an executor belongs to one task, a task group, or all tasks of a
 * framework.
 */
function executorState({ trace, ordinal }: TraceMoment, { agent, task, instance = task }: Placed): string {
  const index = stateIndex(trace)
  for (const executor of [task, instance, podExecutorId(instance), 'custom']) {
    const own = index.at(`${agent}/executor:${executor}`, ordinal)
    if (own) return own.state
  }
  return ''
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

function launching(moment: TraceMoment, pendingWorkload: PendingWorkload): Cause | null {
  const { placed } = pendingWorkload
  const coming = placed.filter(({ stage, leaves, agent }) => {
    return stage === 'launching' && !leaves && unreachableSince(moment, agent) === null
  })
  const pulling = coming.find((one) => isFetched(moment, one) || isPodFetched(moment, one))
  if (pulling) return { why: 'Pulling', facts: { agent: pulling.agent, task: pulling.task } }
  const [first] = coming
  if (!first) return null
  const { agent, task } = first
  const isLost = isUnheard(moment, pendingWorkload, first)
  // The offer was rescinded before the scheduler accepted it, or the scheduler has not processed the update that the
  // task runs.
  const slow = slowScheduler(moment, pendingWorkload.framework)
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

function unhealthy(moment: TraceMoment, { placed, framework }: PendingWorkload): Cause | null {
  const found = placed.find(({ lacks, leaves }) => lacks === 'health' && !leaves)
  if (!found) return null
  const isUnseen = historyOf(moment).links.cutAt([framework], [found.agent], moment.ordinal) !== null
  const result = isUnseen ? 'unseen' : found.failedHealthCheck ? 'fails' : 'silent'
  const check = doubtAbout(moment, framework, found) ?? result
  return { why: 'Unhealthy', facts: { framework, agent: found.agent, task: found.task, check } }
}

function notReady(moment: TraceMoment, { placed, framework }: PendingWorkload): Cause | null {
  const found = placed.find(({ lacks, leaves }) => lacks === 'readiness' && !leaves)
  if (!found) return null
  const check = doubtAbout(moment, framework, found)
  return { why: 'NotReady', facts: { agent: found.agent, task: found.task, ...(check && { framework, check }) } }
}

interface LostDocument {
  readonly unreachableStrategy?: string | { readonly inactiveAfterSeconds?: number }
  readonly container?: { readonly volumes?: readonly { readonly persistent?: unknown }[] }
}

/** Reason why Marathon does not replace an instance although it knows that the agent is unreachable. */
function patience({ point }: PendingWorkload): WhyFacts {
  const { unreachableStrategy, container } = (point?.app ?? {}) as LostDocument
  if (container?.volumes?.some(({ persistent }) => persistent !== undefined) === true) return { how: 'volume' }
  const seconds = typeof unreachableStrategy === 'object' ? (unreachableStrategy.inactiveAfterSeconds ?? 0) : 0
  if (unreachableStrategy === 'disabled') return { how: 'forever' }
  return seconds > 0 ? { how: 'strategy', ms: seconds * 1000 } : {}
}

function unreachable(moment: TraceMoment, pendingWorkload: PendingWorkload): Cause | null {
  for (const { agent, stage, leaves, task } of pendingWorkload.placed) {
    const since = unreachableSince(moment, agent)
    if (leaves || (stage !== 'lost' && since === null)) continue
    const how: WhyFacts =
      stage === 'launching' ? { how: 'launching' } : stage === 'lost' ? patience(pendingWorkload) : {}
    const ended = stage === 'lost' && stepOfTask(moment, pendingWorkload.framework, task)?.state === 'ended'
    return {
      why: 'Unreachable',
      facts: { agent, task, ...how, ...(ended && { check: 'ended' }) },
      since: since ?? moment.at,
    }
  }
  return null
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

/** Cause after the repair of a link: the scheduler replaces no instance that it believes to run. */
function missedUpdate(_moment: TraceMoment, { missedEnd, framework, unmatched }: PendingWorkload): Cause | null {
  if (!missedEnd || unmatched > 0) return null
  const { agent, task } = missedEnd
  return { why: 'MasterUnreachable', facts: { framework, agent, task, how: 'missed' } }
}

/** Cause after the repair of an agent's link, or the master's restart: nobody else knows that a process has ended. */
function unnoticedEnd(_moment: TraceMoment, { unnoticedEnd: found, unmatched }: PendingWorkload): Cause | null {
  if (!found || unmatched > 0) return null
  return { why: 'Unreachable', facts: { agent: found.agent, task: found.task, how: 'missed' } }
}

const CAUSES = [
  launching,
  stopsProcess,
  unhealthy,
  notReady,
  unreachable,
  killUnanswered,
  oldVersion,
  missedUpdate,
  unnoticedEnd,
]

export function placedCause(moment: TraceMoment, pendingWorkload: PendingWorkload): Cause | null {
  for (const causeOf of CAUSES) {
    const cause = causeOf(moment, pendingWorkload)
    if (cause) return cause
  }
  return null
}

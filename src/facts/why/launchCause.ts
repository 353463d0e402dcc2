/**
 * Finds out why an instance that was launched on a reachable agent does not run yet. In the cause, `why` is its code,
 * `facts` fill in its sentence, and `facts.how` selects a variant. An `ordinal` is the index of a trace record.
 */
import { podExecutorId } from '#model/marathon/ids.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { TimerRecord } from '#model/trace/records.ts'
import { awaitedDownload } from '../history/downloads.ts'
import { historyOf } from '../history/history.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import { registrationTimeoutFacts } from './failures.ts'
import { hasExited, recordedStateAt, unreachableSince } from './connections.ts'
import type { PlacedInstance } from './instances.ts'
import { isExecutorIdle, isLaunchUndelivered, isStartUnreported, launchedTask } from './launchHops.ts'
import type { PendingWorkload } from './pendingWorkload.ts'
import { slowSchedulerCause } from './slow.ts'
import { type Cause, countedTasks } from './cause.ts'

export function launchCause(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  const { placed: instances, framework, kind } = workload
  // An outgoing instance has an older version or is being stopped, so nobody waits for it.
  const starting = instances.filter(
    ({ stage, isOutgoing, agent }) => stage === 'launching' && !isOutgoing && unreachableSince(moment, agent) === null,
  )
  const inDaemon = kind === 'bcs' ? sharedCause(starting, (instance) => daemonCause(moment, instance)) : null
  return (
    inDaemon ??
    sharedCause(
      starting,
      (instance) => downloadCause(moment, framework, instance) ?? startCause(moment, framework, instance),
    )
  )
}

/** In these variants, the launch does not go on by itself. */
const STUCK: ReadonlySet<Cause['facts']['how']> = new Set(['aborts', 'unheard', 'idle'])

/** The cause that will last longest, with all instances that have the same. */
function sharedCause(instances: readonly PlacedInstance[], causeOf: (instance: PlacedInstance) => Cause | null) {
  const causes = instances.map(causeOf)
  const first =
    causes.find((cause) => STUCK.has(cause?.facts.how)) ??
    causes.find((cause) => cause?.why === 'Pulling') ??
    causes.find(Boolean) ??
    null
  if (!first?.facts.task) return first
  const alike = instances.filter((_, k) => causes[k]?.why === first.why && causes[k].facts.how === first.facts.how)
  return { ...first, facts: { ...first.facts, ...countedTasks(alike) } }
}

function downloadCause(moment: TraceMoment, framework: string, instance: PlacedInstance): Cause | null {
  const { agent, task } = instance
  const containers = launchedTask(moment, framework, task)?.launch.tasks ?? []
  const [download] = containers.flatMap((one) => awaitedDownload(historyOf(moment), one, moment.ordinal) ?? [])
  // BCS' daemon gets a process's package by itself, outside Mesos.
  if (!download && !/download|unpack/.test(stateInDaemon(moment, instance))) return null
  if (download && timesOutBefore(moment, instance, download.dueMs))
    return { why: 'Pulling', facts: { agent, task, how: 'aborts', ...registrationTimeoutFacts(moment, agent) } }
  return { why: 'Pulling', facts: { agent, task } }
}

function startCause(moment: TraceMoment, framework: string, instance: PlacedInstance): Cause {
  const { agent, task } = instance
  const launched = launchedTask(moment, framework, task)
  const executorChange = lastExecutorChange(moment, instance)
  if (launched && isExecutorIdle(moment, launched, executorChange))
    return { why: 'Starting', facts: { agent, task, how: 'idle' } }
  // Blame a slow scheduler if no executor exists (it accepts late) or the executor runs (it reads the update late).
  const executorState = executorChange?.state
  const slowCause = slowSchedulerCause(moment, framework)
  if (slowCause && (!executorState || executorState === 'running')) return slowCause
  if (launched && isLaunchUndelivered(moment, launched))
    return { why: 'Starting', facts: { agent, task, how: 'unheard' } }
  if (launched && isStartUnreported(moment, launched))
    return { why: 'Starting', facts: { agent, task, framework, how: 'started' } }
  return { why: 'Starting', facts: { agent, task } }
}

/** The last change of the agent's state machine for a task's executor: the machine's id (`of`) and its new `state`. */
function lastExecutorChange({ trace, ordinal }: TraceMoment, { agent, task, instance = task }: PlacedInstance) {
  // An executor is named after its task, its taskgroup or its pod, or `custom` if a framework's tasks share it.
  const possibleIds = [task, instance, podExecutorId(instance), 'custom']
  return possibleIds.flatMap((id) => stateIndex(trace).at(`${agent}/executor:${id}`, ordinal) ?? [])[0]
}

/** The trace has no index of timers, but a state's timers are armed within this many records of the change of state. */
const TIMER_SEARCH_RADIUS = 12
/** A downloading executor has had at most this many states, so these include the one that armed its timeout. */
const RECENT_STATES = 3

function* recentlyArmedTimers({ trace, ordinal }: TraceMoment, machine: string): Generator<TimerRecord> {
  for (const change of stateIndex(trace).history(machine, ordinal, RECENT_STATES)) {
    const end = Math.min(trace.count, change.ordinal + TIMER_SEARCH_RADIUS)
    for (let i = Math.max(0, change.ordinal - TIMER_SEARCH_RADIUS); i < end; i += 1) {
      const timer = trace.typeOf(i) === 'timer' ? (recordAt(trace, i) as TimerRecord) : null
      if (timer?.of === machine && timer.what === 'armed') yield timer
    }
  }
}

/** Whether an executor has yet to register, and its registration timeout is due by `dueMs`. */
function timesOutBefore(moment: TraceMoment, instance: PlacedInstance, dueMs: number): boolean {
  const lastChange = lastExecutorChange(moment, instance)
  if (!lastChange?.state.startsWith('registering') || dueMs === Infinity) return false
  const timers = [...recentlyArmedTimers(moment, lastChange.of)]
  return (timers.findLast(({ name }) => name === 'executorRegistrationTimeout')?.dueAt ?? Infinity) <= dueMs
}

/** The state of a task's process in BCS' daemon. It stays as it was while the daemon is down. */
function stateInDaemon(moment: TraceMoment, { agent, task }: PlacedInstance): string {
  return recordedStateAt(moment, `daemon:${agent}/process:${task}`).state ?? ''
}

/** Cause for a launch of BCS whose daemon is down, or has crashed while it prepared the process. */
function daemonCause(moment: TraceMoment, instance: PlacedInstance): Cause | null {
  const { agent, task } = instance
  if (hasExited(moment, `daemon:${agent}`)) return { why: 'Starting', facts: { agent, task, how: 'daemonDown' } }
  if (stateInDaemon(moment, instance) === 'staging.lost')
    return { why: 'Starting', facts: { agent, task, how: 'daemonLost' } }
  return null
}

/** The table of the work and waits that are drawn as bars. The simulator models each of them with one timer. */
import { agentOf } from '#model/roles.ts'
import { RECORD } from '#model/trace/records.ts'
import { historyOf } from '#facts/history/history.ts'
import type { Download, Task } from '#facts/history/types.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf } from '#facts/records/effects.ts'
import { parseParticipant, type TraceParticipant } from '#facts/records/participants.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import type { Phase } from './types.ts'

export interface Work {
  /** Its text is `work.NAME`. */
  readonly name: string
  /** The phase that the row of its end belongs to, whatever is above it. */
  readonly phase?: Phase
  /** The timer is only a deadline, so it is normal for the bar to end earlier. */
  readonly isWait?: true
  /** Below Wire, it has a bar only once it takes long. */
  readonly isMinor?: true
  /** The timer starts again when it fires, and the bar continues. */
  readonly isRetried?: true
}

/** By the role of the timer's component, and the start of the timer's name. */
const WORK: Readonly<Record<string, readonly (readonly [timer: string, Work])[]>> = {
  agent: [
    ['imagePull', { name: 'pull', phase: 'launch' }],
    ['fetch', { name: 'fetch', phase: 'launch' }],
    ['containerLaunch', { name: 'start' }],
    ['containerRecovery', { name: 'recover' }],
    ['executorReregistrationTimeout', { name: 'reregister', isWait: true }],
  ],
  updates: [['statusUpdateRetry', { name: 'ack', isWait: true, isMinor: true, isRetried: true }]],
  executor: [
    ['imagePull', { name: 'pull', phase: 'launch' }],
    ['fetch', { name: 'fetch', phase: 'launch' }],
    ['containerLaunch', { name: 'nested', phase: 'launch', isWait: true }],
    ['dockerInspect', { name: 'inspect', isWait: true }],
    ['killGrace', { name: 'grace', isWait: true }],
    ['selfExit', { name: 'exit', isWait: true, isMinor: true }],
    ['ackWait', { name: 'acks', isWait: true }],
  ],
  task: [['run shutdown', { name: 'shutdown' }]],
  registry: [['transfer', { name: 'download', phase: 'launch' }]],
  daemon: [
    ['unpack', { name: 'unpack', phase: 'launch' }],
    ['startGracePeriod', { name: 'startGrace', isWait: true }],
    ['stopTimeout', { name: 'grace', isWait: true }],
  ],
  process: [
    ['startCmd', { name: 'startCmd', phase: 'launch' }],
    ['stopCmd', { name: 'stopCmd' }],
    ['reloadCmd', { name: 'reloadCmd' }],
  ],
}

/** The roles of the components that are started for a task. At Inside and Wire they are also the ids of their lanes. */
export const TRANSIENT_ROLES: ReadonlySet<string> = new Set(['execdriver', 'executor', 'task', 'process'])

/** The work whose timer a record arms, fires or cancels. */
export function workOf(run: RunIndex, record: number): Work | undefined {
  if (run.trace.type[record] !== RECORD.timer) return undefined
  return WORK[run.from(record).role]?.find(([timer]) => run.trace.nameAt(record).startsWith(timer))?.[1]
}

export function workFinishedBy(run: RunIndex, event: number): Work | undefined {
  const work = workOf(run, event)
  return work && !work.isRetried && run.trace.timerEventOf(event) === 'fired' ? work : undefined
}

/** Whether an event ends a pull, a fetch or an executor's start with a failure. */
export function hasWorkFailed(run: RunIndex, event: number): boolean {
  const isFailure = (state: number): boolean =>
    run.from(state) === run.from(event) && ['terminated', 'failed'].includes(run.trace.newStateAt(state))
  return workFinishedBy(run, event) !== undefined && effectsOf(run, event, DEPTH.wire).states.some(isFailure)
}

/** Who is responsible for a record. The agent downloads for a pod's containers, and BCS' daemon for a process. */
export function actorOf(run: RunIndex, record: number): TraceParticipant {
  const machine = run.from(record)
  const isDelegated = (machine.kind === 'container' || machine.role === 'registry') && workOf(run, record)
  if (!isDelegated) return machine
  const agent = agentOf(machine.component)
  if (agent) return parseParticipant(`${agent}/task:${machine.key}`, new Set([agent]))
  let request = record
  while (run.trace.type[request] === RECORD.timer) request = run.causeOf(request)
  const process = run.trace.nameAt(record).split(' ')[1]
  return parseParticipant(`${run.from(request).component}/process:${process}`, new Set())
}

/** Whether an event starts an executor or a process. */
export function isCreation(run: RunIndex, event: number): boolean {
  const { trace } = run
  if (trace.type[event] === RECORD.delivered) return ['fork', 'StartCmd'].includes(trace.nameAt(event))
  if (workFinishedBy(run, event)?.name !== 'start') return false
  return effectsOf(run, event, DEPTH.wire).states.some((state) => run.from(state).role === 'executor')
}

/** The tasks of an executor, a container or a process up to a record, oldest first. */
export function tasksOf(run: RunIndex, { component, key, kind }: TraceParticipant, record: number): readonly Task[] {
  const history = historyOf(run)
  const name = component.slice(component.indexOf(':') + 1)
  if (!kind.startsWith('exec')) return history.tasksWithId(key || name, record).slice(-1)
  const agent = agentOf(component) ?? component
  return history.tasksOfExecutor(key || name.slice(0, -agent.length - 1), record).filter((task) => task.agent === agent)
}

/** The pull that an armed timer waits for. Several containers can share it. */
export function pullOf(run: RunIndex, armed: number): Download | undefined {
  if (workOf(run, armed)?.name !== 'pull') return undefined
  const waits = tasksOf(run, run.from(armed), armed).flatMap(historyOf(run).downloadWaitsOf)
  return waits.find(({ start }) => run.causeOf(start.ordinal) === run.causeOf(armed))?.download
}

/** How long the work took that a timer ends. A container that joins a pull has the time of the whole pull. */
export function workMs(run: RunIndex, fired: number): number {
  const armed = run.causeOf(fired)
  return run.timeOf(fired) - (pullOf(run, armed)?.start.atMs ?? run.timeOf(armed))
}

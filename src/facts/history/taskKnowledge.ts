/**
 * What the trace has revealed about one task so far. It has three sources: the master's task statuses, the task's real
 * process, and notes. A note is an entry in the trace in which a component records what no Mesos message tells, such as
 * a scheduler's reason for a kill.
 */
import type { Checker, CheckResult, EndNote, Note, ProcessHealth } from '#model/trace/causes.ts'
import { isEndStatus } from './records.ts'
import type { EndCause } from './types.ts'

/** The real process of a task, whatever the master believes. processes.ts keeps it up to date. */
export type TaskProcess =
  | { readonly state: 'notStarted' | 'alive' }
  | {
      readonly state: 'dead'
      /** Whether the process ended while its agent was down, or with the reboot of its host. */
      readonly wasAgentDown: boolean
      /** Whether the master still had the task as running when the status update should have arrived. */
      isUpdateOverdue: boolean
    }

export interface TaskKnowledge {
  /** The master's last status of the task, such as `TASK_RUNNING` (empty before the first), and its reason. */
  status: string
  reason: string | null
  process: TaskProcess
  /** Whether its agent has begun to kill it for a drain. */
  isDrainBegun: boolean
  /** The results of health and readiness checks, by who runs them; `passed` if there is no check. */
  readonly checks: Record<'executor' | 'scheduler', CheckResult>
  /** Whether the user's program runs. It may outlive the end that the master reports, and excludes a start script. */
  isUp: boolean
  /** Whether it is a container of a pod that has exited with 0. */
  hasFinished: boolean
  /** Whether its pod's executor gave up its launch, because the agent had stopped. */
  isLaunchAborted: boolean
  /** Those whose first passed check it waits for before it serves. `checks` has what they have reported. */
  unconvinced: readonly Checker[]
  /** What its checks ask of its process. */
  needs: readonly (keyof ProcessHealth)[]
  /** Whether a scheduler with checks of its own has heard that it runs. */
  isSeenRunning: boolean
  /** programs.ts keeps this up to date. */
  serves: boolean
  /** Why somebody decided to kill the task; the first decision counts. */
  killCause: EndCause | null
  /** Whether the master has received a KILL for the task. */
  isKillReceived: boolean
  /** Whether the master received such a kill before the task had ended on its agent. */
  wasKillBeforeExit: boolean
  /** Details of the task's end on the agent. */
  endNote: EndNote | null
}

const NONE: readonly never[] = []

export function initialKnowledge(process: TaskProcess): TaskKnowledge {
  return {
    status: '',
    reason: null,
    process,
    isDrainBegun: false,
    checks: { executor: 'passed', scheduler: 'passed' },
    isUp: false,
    hasFinished: false,
    isLaunchAborted: false,
    unconvinced: NONE,
    needs: NONE,
    isSeenRunning: false,
    serves: false,
    killCause: null,
    isKillReceived: false,
    wasKillBeforeExit: false,
    endNote: null,
  }
}

export function applyNote(known: TaskKnowledge, note: Note): void {
  if (note.note === 'launch') for (const checker of note.checkers) known.checks[checker] = 'pending'
  if (note.note === 'launch' && note.checkers.length > 0) known.unconvinced = note.checkers
  if (note.note === 'launch' && note.needs) known.needs = note.needs
  if (note.note === 'probe') {
    if (note.result === 'pending') known.unconvinced = [...known.unconvinced, note.by]
    if (note.result === 'passed') known.unconvinced = known.unconvinced.filter((checker) => checker !== note.by)
    // Without a `launch` note, only a failure shows that a task has a health check.
    if (note.result === 'failed' && known.needs.length === 0) known.needs = ['healthy']
  }
  if (note.note === 'check' && note.by === 'scheduler') known.isSeenRunning = true
  if (note.note === 'finished') known.hasFinished = true
  if (note.note === 'launchAborted') known.isLaunchAborted = true
  if (note.note === 'check') known.checks[note.by] = note.result
  if (note.note === 'kill') known.killCause ??= note.reason
  if (note.note === 'killAbandoned' && known.process.state !== 'dead') known.killCause = null
  if (note.note === 'drain' && known.process.state !== 'dead') known.isDrainBegun = true
  if (note.note === 'end') known.endNote ??= note
  if (note.note === 'killReceived') {
    known.isKillReceived = true
    if (known.process.state !== 'dead' && known.endNote === null) known.wasKillBeforeExit = true
  }
  // 'dropped': the master forgets an unreachable task without a status update, so we set the status ourselves.
  if (note.note === 'dropped' && known.status === 'TASK_UNREACHABLE') known.status = 'TASK_UNKNOWN'
}

/** A pod goes on without a container that has finished, but needs all others. */
export function doesInstanceServe(tasks: readonly TaskKnowledge[]): boolean {
  return tasks.some(({ serves }) => serves) && tasks.every(({ hasFinished, serves }) => hasFinished || serves)
}

/** Whether the master has only lost track of the task: its process may live on, and the task may return. */
export function mayReturn({ status }: TaskKnowledge): boolean {
  return /^TASK_(?:UNREACHABLE|LOST|UNKNOWN|GONE_BY_OPERATOR)$/.test(status)
}

export function hasEndedForGood(known: TaskKnowledge): boolean {
  return isEndStatus(known.status) && !mayReturn(known)
}

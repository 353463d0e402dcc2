/**
 * Which tasks have really ended, when, why, and when the master heard of it. The master's view alone would say that a
 * task on a dead host fails when the host returns, and that a launch which never reached that host died there too.
 */
import { pushTo } from '#base/collections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { historyOf } from './history.ts'
import { stepAt, stepsUntil } from './steps.ts'
import type { EndCause, EndStep, History, Task, TaskStep } from './types.ts'

export interface EndedTasks {
  readonly kind: 'ended'
  /** Never empty. */
  readonly tasks: readonly Task[]
  /** False for launches that ended without a process. */
  readonly hadStarted: boolean
  /** `powerOff`: they died with their host. `exited`: their processes have ended, and the master has not heard why. */
  readonly cause: EndCause | 'powerOff' | 'exited'
  /** When the first and the last process ended. A launch without a process ends when the master says so. */
  readonly fromMs: number
  readonly toMs: number
  /** From when on the master had all of them as ended; null while it has not. */
  readonly knownMs: number | null
  /** The time of the question. */
  readonly asOfMs: number
}

/** Groups those of `tasks` that have ended by their cause, and by whether they had started. */
export function endedTasksAt(moment: TraceMoment, tasks: readonly Task[]): readonly EndedTasks[] {
  const history = historyOf(moment)
  const groups = new Map<string, EndedTasks[]>()
  for (const task of tasks) {
    const end = endOf(history, task, moment)
    if (end) pushTo(groups, `${end.cause} ${end.hadStarted}`, end)
  }
  return [...groups.values()].map(joined)
}

/** `ends` must not be empty. */
function joined(ends: readonly EndedTasks[]): EndedTasks {
  const all = ends.reduce((a, b) => ({
    ...a,
    fromMs: Math.min(a.fromMs, b.fromMs),
    toMs: Math.max(a.toMs, b.toMs),
    knownMs: a.knownMs === null || b.knownMs === null ? null : Math.max(a.knownMs, b.knownMs),
  }))
  return { ...all, tasks: ends.flatMap(({ tasks }) => tasks) }
}

function endOf(history: History, task: Task, { ordinal, at }: TraceMoment): EndedTasks | null {
  const change = stepAt(task.processChanges, ordinal)
  if (change?.isAlive) return null
  const steps = stepsUntil(task.steps, ordinal)
  const known = knownEnd(steps)
  const atMs = (change ?? known)?.atMs
  if (atMs === undefined) return null
  const lostPower = stepAt(history.component(task.agent)?.steps ?? [], change?.ordinal ?? -1)?.down === 'powerOff'
  return {
    kind: 'ended',
    tasks: [task],
    hadStarted: change !== undefined,
    // The agent of a lost task may return, and report how it really ended.
    cause: lostPower ? 'powerOff' : known ? (steps.at(-1) as EndStep).end.cause : 'exited',
    fromMs: atMs,
    toMs: atMs,
    knownMs: known?.atMs ?? null,
    asOfMs: at,
  }
}

/** The step since which the master has had the task as ended. A lost task that returns has not ended after all. */
export function knownEnd(steps: readonly TaskStep[]): EndStep | undefined {
  return steps[steps.findLastIndex(({ state }) => state !== 'ended') + 1] as EndStep | undefined
}

/** What the lines and rows of a chapter are computed from, and look-ups at a record. */
import { firstNot, lastAtMost } from '#base/search.ts'
import type { Explanation, Subject } from '#model/questions.ts'
import { isTerminal } from '#model/taskState.ts'
import { appSeries } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import { servedAt } from '../panels/seriesIndex.ts'
import { diagnose, explain } from '../why/explain.ts'
import type { WhyContext } from '../why/moment.ts'
import type { Phrases } from './phrases.ts'
import { type Ledger, taskCount } from './scan/ledger.ts'
import type { Event, Task, Thread, Workload } from './scan/types.ts'

export interface Context {
  readonly ledger: Ledger
  readonly phrases: Phrases
  readonly cursor: number
}

/** The entries of an ascending list of ordinals that are not after the cursor. */
export function until(ordinals: readonly number[], cursor: number): readonly number[] {
  return (ordinals.at(-1) ?? -1) <= cursor ? ordinals : ordinals.slice(0, lastAtMost(ordinals, cursor) + 1)
}

export function eventsUntil(events: readonly Event[], cursor: number): readonly Event[] {
  const count = firstNot(0, events.length, (k) => (events[k] as Event).at <= cursor)
  return count === events.length ? events : events.slice(0, count)
}

export function seriesOf({ trace }: Ledger, workload: Workload | null): Series | undefined {
  return workload?.id ? trace.series.get(appSeries(workload.framework, workload.id)) : undefined
}

/** The state of a task as the master sees it; staging from its ACCEPT on, and null before. */
export function stateAt(task: Task, cursor: number): string | null {
  return (
    task.states[lastAtMost(task.ordinals, cursor)] ??
    (task.accepted >= 0 && task.accepted <= cursor ? 'TASK_STAGING' : null)
  )
}

export interface Tally {
  /** Null for an app that does not exist. */
  readonly wanted: number | null
  /** Instances of the newest version that run and have passed their checks. */
  readonly serving: number
  readonly running: readonly Task[]
  /** Tasks that are starting or being killed. */
  readonly changing: readonly Task[]
  /** Tasks that have ended or are unreachable. */
  readonly ended: readonly Task[]
}

export function tallyAt(ledger: Ledger, workload: Workload, cursor: number): Tally {
  const lists = { running: [] as Task[], changing: [] as Task[], ended: [] as Task[] }
  for (const task of workload.tasks) {
    const state = stateAt(task, cursor)
    if (state === null) continue
    const hasEnded = isTerminal(state) || state === 'TASK_UNREACHABLE' || state === 'TASK_UNKNOWN'
    lists[state === 'TASK_RUNNING' ? 'running' : hasEnded ? 'ended' : 'changing'].push(task)
  }
  const { running, changing, ended } = lists
  if (workload.id === '') {
    const known = running.length + changing.length + ended.length
    return { ...lists, wanted: Math.max(known, taskCount(workload.specs)) - ended.length, serving: running.length }
  }
  const series = seriesOf(ledger, workload)
  const k = series ? ledger.trace.pointAt(series, cursor) : -1
  const served = series && k >= 0 ? servedAt(ledger.trace, series, k) : null
  return { ...lists, wanted: served?.wanted ?? null, serving: Math.min(served?.serving ?? 0, running.length) }
}

const MAX_ANSWERS = 8

/** Caches the newest answers for each workload: on a large cluster, one costs as much as reading 10,000 records. */
function perWorkload<T>(ask: (moment: WhyContext, subject: Subject) => T) {
  const answers = new WeakMap<Workload, Map<number, T>>()
  return ({ trace, scenario }: Ledger, workload: Workload, ordinal: number): T => {
    const known = answers.get(workload) ?? new Map<number, T>()
    answers.set(workload, known)
    const { id, framework } = workload
    const moment = { trace, scenario, ordinal, at: trace.at[ordinal] as number }
    const found = known.get(ordinal) ?? ask(moment, id === '' ? { framework } : { app: id })
    known.delete(ordinal)
    known.set(ordinal, found)
    if (known.size > MAX_ANSWERS) known.delete(known.keys().next().value as number)
    return found
  }
}

export const explainAt = perWorkload<Explanation>(explain)
export const diagnoseAt = perWorkload(diagnose)

/** The first record at or after a time; the trace's length if it has none. */
export function firstAt({ trace }: Ledger, ms: number): number {
  return trace.ordinalAt(ms - 1) + 1
}

/** The last record that a chapter tells about: a later chapter of its workload ends it. */
export function horizonOf(thread: Thread, cursor: number): number {
  return cursor < thread.followed ? cursor : thread.closed - 1
}

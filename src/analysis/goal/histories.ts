/** Counts over time and ends of tasks, read from a run. */
import { parsePodTaskId, parseTaskId } from '#model/marathon/ids.ts'
import { isTerminal } from '#model/taskState.ts'
import { recordAt } from '#model/trace/decode.ts'
import { RECORD, type TaskRecord } from '#model/trace/records.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { appPoints, type JudgedRun } from './judgedRun.ts'

/** A count from a time on; null while the app does not exist. */
export interface Step {
  readonly atMs: number
  readonly count: number | null
}

/** Keeps the last step of each millisecond: values in between are never seen. */
function settled(steps: readonly Step[]): readonly Step[] {
  return steps.filter((step, i) => steps[i + 1]?.atMs !== step.atMs)
}

export function appHistory(run: JudgedRun, app: string, count: (point: AppPoint) => number): readonly Step[] {
  const steps = appPoints(run, app).map(([atMs, point]) => ({
    atMs,
    count: point && !point.gone ? count(point) : null,
  }))
  return settled([{ atMs: 0, count: null }, ...steps])
}

export function taskRecords({ trace }: JudgedRun): readonly TaskRecord[] {
  const records: TaskRecord[] = []
  for (let i = 0; i < trace.count; i += 1)
    if (trace.type[i] === RECORD.task) records.push(recordAt(trace, i) as TaskRecord)
  return records
}

export function appOfTask({ task }: TaskRecord): string | undefined {
  return (parseTaskId(task) ?? parsePodTaskId(task))?.app
}

/** The master reports TASK_LOST for an agent that it cannot reach, on which the process goes on running. */
function hasEnded({ state, seenBy, reason }: TaskRecord): boolean {
  if (!isTerminal(state) || seenBy === 'scheduler' || seenBy === 'client') return false
  return (
    seenBy !== 'master' ||
    state !== 'TASK_LOST' ||
    !['REASON_SLAVE_REMOVED', 'REASON_RECONCILIATION'].includes(reason ?? '')
  )
}

/** Number of tasks whose processes run, also behind a partition. */
export function taskHistory(run: JudgedRun, counts: (record: TaskRecord) => boolean): readonly Step[] {
  const running = new Set<string>()
  const ended = new Set<string>()
  const steps: Step[] = [{ atMs: 0, count: 0 }]
  for (const record of taskRecords(run).filter(counts)) {
    const key = `${record.framework}/${record.task}/${record.agent}`
    if (record.state === 'TASK_STAGING') ended.delete(key)
    else if (hasEnded(record)) {
      ended.add(key)
      running.delete(key)
    } else if (record.state === 'TASK_RUNNING' && record.agent !== '' && !ended.has(key)) running.add(key)
    steps.push({ atMs: record.at, count: running.size })
  }
  return settled(steps)
}

/** Times at which frameworks decline offers. */
export function declineTimes({ trace }: JudgedRun): readonly number[] {
  const [name, master] = [trace.numberOf('DECLINE'), trace.numberOf('master')]
  const times: number[] = []
  for (let i = 0; name >= 0 && i < trace.count; i += 1)
    if (trace.type[i] === RECORD.sent && trace.name[i] === name && trace.to[i] === master)
      times.push(trace.at[i] as number)
  return times
}

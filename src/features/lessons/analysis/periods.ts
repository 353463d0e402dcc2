/** Judges the conditions of a lesson's goal that must hold throughout a period, such as "no task of /web fails". */
import { recordsNamed } from '#analysis/recordsNamed.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceIn } from '#facts/history/service.ts'
import type { GoalCondition, ItemVerdict } from '#model/lesson/goal.ts'
import type { JudgedRun } from './judgedRun.ts'
import type { StateCondition } from './states.ts'

type PeriodCondition = Exclude<GoalCondition, StateCondition>
type ConditionOf<Kind> = Extract<PeriodCondition, { kind: Kind }>

const MET: ItemVerdict = { met: true }
const MINUTE_MS = 60_000
const FAILED_STATES = ['TASK_FAILED', 'TASK_ERROR', 'TASK_LOST', 'TASK_DROPPED', 'TASK_GONE', 'TASK_UNREACHABLE']
const KILLED_STATES = ['TASK_KILLED', 'TASK_GONE_BY_OPERATOR']

export function judgePeriod(condition: PeriodCondition, run: JudgedRun, untilMs: number): ItemVerdict {
  if (condition.kind === 'declines') return judgeDeclines(condition, run, untilMs)
  const { app } = condition
  if (app !== undefined && !historyOf(run).workload(app)) return { met: false, finding: { is: 'missing', name: app } }
  return condition.kind === 'available' ? judgeUptime(condition, run, untilMs) : judgeTaskEnds(condition, run, untilMs)
}

function judgeUptime({ app, count, fromMs }: ConditionOf<'available'>, run: JudgedRun, untilMs: number): ItemVerdict {
  const workloads = [historyOf(run).workload(app) ?? []].flat()
  // Without `fromMs`, the period begins when the app first has the required `count`.
  const startMs = fromMs ?? serviceIn(workloads, 0, untilMs).find(({ serving }) => serving >= count)?.fromMs ?? untilMs
  const dip = serviceIn(workloads, startMs, untilMs).find(({ serving }) => serving < count)
  return dip ? { met: false, finding: { is: 'dropped', count: dip.serving, atMs: dip.fromMs } } : MET
}

function judgeTaskEnds(condition: ConditionOf<'noFailures' | 'noKills'>, run: JudgedRun, untilMs: number): ItemVerdict {
  const { kind, app, fromMs = 0 } = condition
  const states = kind === 'noKills' ? KILLED_STATES : FAILED_STATES
  const { trace } = run
  // Use the earliest report of a task's end by any component: the master may be down or partitioned.
  const tasks = historyOf(run).tasks.filter((task) => app === undefined || task.app === app)
  const endRecords = tasks.flatMap((task) => task.records).filter((record) => states.includes(trace.nameAt(record)))
  const endTimes = endRecords.map((record) => trace.at[record] as number).filter((ms) => ms >= fromMs)
  const atMs = endTimes.reduce((first, ms) => Math.min(first, ms), Infinity)
  return atMs <= untilMs ? { met: false, finding: { is: kind === 'noKills' ? 'killed' : 'failed', atMs } } : MET
}

function judgeDeclines({ count, fromMs = 0 }: ConditionOf<'declines'>, run: JudgedRun, untilMs: number): ItemVerdict {
  const { trace } = run
  const declines = recordsNamed(trace, 'sent', 'DECLINE').filter((i) => trace.toAt(i) === 'master')
  const times = declines.map((i) => trace.at[i] as number).filter((atMs) => atMs >= fromMs && atMs <= untilMs)
  // The limit is `count` per minute, so we look for a decline that is followed by `count` more within a minute.
  const atMs = times.find((first, i) => (times[i + count] ?? Infinity) < first + MINUTE_MS)
  if (atMs === undefined) return MET
  const inMinute = times.filter((time) => time >= atMs && time < atMs + MINUTE_MS)
  return { met: false, finding: { is: 'declined', count: inMinute.length, atMs } }
}

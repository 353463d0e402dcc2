/** Judges the conditions of a lesson's goal that must hold throughout a period, such as "no task of /web fails". */
import { historyOf } from '#derive/history/history.ts'
import type { GoalCondition, ItemVerdict } from '#model/lesson/goal.ts'
import { appCounts } from './counts.ts'
import type { JudgedRun } from './judgedRun.ts'
import type { StateCondition } from './states.ts'
import { recordsNamed } from '../recordsNamed.ts'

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
  // A step function of the instances of any version that run and pass their checks.
  const steps = appCounts(run, app, ({ serving }) => serving).map((step) => ({ ...step, count: step.count ?? 0 }))
  // Without `fromMs`, the period begins when the app first has the required `count`.
  const startMs = fromMs ?? steps.find((step) => step.count >= count)?.atMs ?? untilMs
  // A step lasts until the next one, so the step in force at `startMs` is included.
  const inPeriod = steps.filter(({ atMs }, index) => atMs <= untilMs && (steps[index + 1]?.atMs ?? Infinity) > startMs)
  const dip = inPeriod.find((step) => step.count < count)
  if (!dip) return MET
  return { met: false, finding: { is: 'dropped', count: dip.count, atMs: Math.max(dip.atMs, startMs) } }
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

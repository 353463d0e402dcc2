/** Conditions that must hold during a period of the run. */
import type { GoalCondition, ItemVerdict } from '#model/lesson/goal.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { appHistory, appOfTask, declineTimes, taskRecords } from './histories.ts'
import { appTimeline, type JudgedRun } from './judgedRun.ts'
import type { StateCondition } from './states.ts'

type PeriodCondition = Exclude<GoalCondition, StateCondition>
type ConditionOf<Kind> = Extract<PeriodCondition, { kind: Kind }>

const MET: ItemVerdict = { met: true }
const MINUTE_MS = 60_000
const FAILED = ['TASK_FAILED', 'TASK_ERROR', 'TASK_LOST', 'TASK_DROPPED', 'TASK_GONE', 'TASK_UNREACHABLE']
const KILLED = ['TASK_KILLED', 'TASK_GONE_BY_OPERATOR']

function availableIn({ tasks, tasksOmitted, running, unhealthy }: AppPoint): number {
  if (tasksOmitted > 0) return running - unhealthy
  return tasks.filter(({ condition, healthy, lacks }) => condition === 'Running' && healthy !== false && !lacks).length
}

function available({ app, count, fromMs }: ConditionOf<'available'>, run: JudgedRun, untilMs: number): ItemVerdict {
  const steps = appHistory(run, app, availableIn)
  // Without a time, the period begins when the app first has that many instances.
  const start = fromMs ?? steps.find((step) => (step.count ?? 0) >= count)?.atMs ?? untilMs
  const inPeriod = steps.filter(({ atMs }, i) => atMs <= untilMs && (steps[i + 1]?.atMs ?? Infinity) > start)
  const low = inPeriod.find((step) => (step.count ?? 0) < count)
  return low ? { met: false, finding: { is: 'dropped', count: low.count ?? 0, atMs: Math.max(low.atMs, start) } } : MET
}

function noEnds(condition: ConditionOf<'noFailures' | 'noKills'>, run: JudgedRun, untilMs: number): ItemVerdict {
  const { kind, app, fromMs = 0 } = condition
  const states = kind === 'noKills' ? KILLED : FAILED
  const end = taskRecords(run).find((record) => {
    const isInPeriod = record.at >= fromMs && record.at <= untilMs
    return isInPeriod && states.includes(record.state) && (app === undefined || appOfTask(record) === app)
  })
  return end ? { met: false, finding: { is: kind === 'noKills' ? 'killed' : 'failed', atMs: end.at } } : MET
}

function declines({ count, fromMs = 0 }: ConditionOf<'declines'>, run: JudgedRun, untilMs: number): ItemVerdict {
  const times = declineTimes(run).filter((atMs) => atMs >= fromMs && atMs <= untilMs)
  const atMs = times.find((first, i) => (times[i + count] ?? Infinity) < first + MINUTE_MS)
  if (atMs === undefined) return MET
  const inMinute = times.filter((time) => time >= atMs && time < atMs + MINUTE_MS)
  return { met: false, finding: { is: 'declined', count: inMinute.length, atMs } }
}

export function judgePeriod(condition: PeriodCondition, run: JudgedRun, untilMs: number): ItemVerdict {
  if (condition.kind === 'declines') return declines(condition, run, untilMs)
  const { app } = condition
  if (app !== undefined && !appTimeline(run, app)) return { met: false, finding: { is: 'missing', name: app } }
  return condition.kind === 'available' ? available(condition, run, untilMs) : noEnds(condition, run, untilMs)
}

/**
 * Judges the conditions of a goal that a run must reach and then keep, such as "3 instances of /web are running".
 * `run` is the learner's attempt, and `original` the unedited lesson.
 *
 * `measure` turns a condition into a count over time, from which we get the spans of time in which it holds. It is met
 * if one span begins by the deadline and lasts for `HOLD_MS`. Time before the scenario's last scheduled event, such as
 * a crash, does not count towards `HOLD_MS`, because the solution has to survive that event.
 */
import { assertNever } from '#base/assert.ts'
import { lastAtMost } from '#base/search.ts'
import { type GoalCondition, HOLD_MS, type ItemVerdict, SETTLE_MS } from '#model/lesson/goal.ts'
import { agentSeries } from '#model/trace/series.ts'
import { appCounts, type CountStep, liveInstanceCounts, taskCounts } from './counts.ts'
import type { JudgedRun } from './judgedRun.ts'
import { lessonOwnTasks } from './ownTasks.ts'

export type StateCondition = Extract<GoalCondition, { kind: 'instances' | 'deployed' | 'tasks' | 'drained' }>

/** A span that ends within this time after the scenario's last event counts as broken by that event. */
const LAST_EVENT_EFFECT_MS = 5000

export function isStateCondition(condition: GoalCondition): condition is StateCondition {
  return ['instances', 'deployed', 'tasks', 'drained'].includes(condition.kind)
}

/** The count that a condition is about, over time, and the test that the count must pass. */
interface Measurement {
  /** The id of the app, framework or agent. */
  readonly name: string
  /** Each change of the count. Null if the scenario has nothing of that name. */
  readonly steps: readonly CountStep[] | null
  readonly holds: (count: number) => boolean
  /** Tells the learner what was counted, if the condition is never reached. */
  readonly countKind?:
    | 'count' // Everything; the default.
    | 'ownCount' // Only the lesson's own tasks, without those that the learner added.
    | 'newCount' // Only the instances of the newest version.
}

/**
 * Counts a framework's tasks, in such a way that the learner cannot win by adding easier ones. If the goal wants 3
 * tasks, and 2 of the lesson's own run beside 4 added ones, the count is 2. Once 3 of its own run, the count is the
 * total of 7, which meets "at least 3" but not "exactly 3".
 */
function measureTasks(condition: StateCondition & { kind: 'tasks' }, run: JudgedRun, original: JudgedRun): Measurement {
  const { framework: name, count: wanted, exactly } = condition
  const holds = (count: number): boolean => (exactly ? count === wanted : count >= wanted)
  if (!run.scenario.frameworks.some(({ id }) => id === name)) return { name, steps: null, holds }
  const totalSteps = taskCounts(run, ({ framework }) => framework === name)
  const ownTasks = lessonOwnTasks(name, run, original)
  // The lesson has too few tasks of its own, so the learner is meant to add some, and all tasks count.
  if (ownTasks.count < wanted) return { name, steps: totalSteps, holds }
  const ownSteps = taskCounts(run, (task) => task.framework === name && ownTasks.includes(task))
  const stepTimes = ownSteps.map(({ atMs }) => atMs)
  const steps = totalSteps.map((step) => {
    const ownCount = ownSteps[lastAtMost(stepTimes, step.atMs)]?.count ?? 0
    return ownCount < wanted ? { ...step, count: ownCount } : step
  })
  const ignoresAddedTasks = steps.at(-1)?.count !== totalSteps.at(-1)?.count
  return { name, steps, holds, countKind: ignoresAddedTasks ? 'ownCount' : 'count' }
}

function measure(condition: StateCondition, run: JudgedRun, original: JudgedRun): Measurement {
  switch (condition.kind) {
    case 'instances': {
      const steps = liveInstanceCounts(run, condition.app)
      const oldInstancesAtEnd = appCounts(run, condition.app, ({ old }) => old).at(-1)?.count ?? 0
      const countKind = oldInstancesAtEnd > 0 ? 'newCount' : 'count'
      return { name: condition.app, steps, holds: (count) => count >= condition.count, countKind }
    }
    case 'deployed': {
      // Zero means no deployment is running, and no old instances remain, as they would after a cancelled one.
      const steps = appCounts(run, condition.app, ({ deploying, old }) => Number(deploying) + old)
      return { name: condition.app, steps, holds: (count) => count === 0 }
    }
    case 'tasks':
      return measureTasks(condition, run, original)
    case 'drained': {
      const { agent: name } = condition
      const steps = run.trace.series.has(agentSeries(name)) ? taskCounts(run, ({ agent }) => agent === name) : null
      return { name, steps, holds: (count) => count === 0 }
    }
    default:
      return assertNever(condition)
  }
}

const STILL_HOLDS = Infinity

/** A period in which a condition holds. */
interface Span {
  readonly fromMs: number
  untilMs: number
}

function spansWhereMet(steps: readonly CountStep[], holds: Measurement['holds']): readonly Span[] {
  const spans: Span[] = []
  for (const { atMs, count } of steps) {
    const last = spans.at(-1)
    const isOpen = last?.untilMs === STILL_HOLDS
    const isMet = count !== null && holds(count)
    if (isMet && !isOpen) spans.push({ fromMs: atMs, untilMs: STILL_HOLDS })
    else if (!isMet && isOpen) last.untilMs = atMs
  }
  return spans
}

/** The verdict's `finding` selects the sentence that the learner is shown. */
export function judgeState(condition: StateCondition, run: JudgedRun, original: JudgedRun): ItemVerdict {
  const { name, steps, holds, countKind = 'count' } = measure(condition, run, original)
  const finalCount = steps?.at(-1)?.count ?? null
  if (!steps || finalCount === null) return { met: false, finding: { is: 'missing', name } }
  const spans = spansWhereMet(steps, holds)
  const isLongEnough = ({ fromMs, untilMs }: Span): boolean =>
    Math.min(untilMs, run.endMs) >= Math.max(fromMs, run.lastEventMs) + HOLD_MS
  const longSpan = spans.find(isLongEnough)
  const defaultDeadlineMs = run.lastEventMs + SETTLE_MS
  if (longSpan) return judgeDeadline(longSpan, spans, condition.byMs ?? defaultDeadlineMs)
  // No span is long enough. We ignore those that did not survive the last event, because they were no solution at all.
  const shortSpan = spans.find(
    ({ fromMs, untilMs }) => fromMs > run.lastEventMs || untilMs > run.lastEventMs + LAST_EVENT_EFFECT_MS,
  )
  if (!shortSpan) return { met: false, finding: { is: countKind, count: finalCount } }
  // A span that still holds is too short only because it began too close to the end of the run.
  if (shortSpan.untilMs === STILL_HOLDS) return { met: false, finding: { is: 'late', atMs: shortSpan.fromMs } }
  return { met: false, finding: { is: 'relapsed', atMs: shortSpan.untilMs } }
}

function judgeDeadline(longSpan: Span, spans: readonly Span[], deadlineMs: number): ItemVerdict {
  if (longSpan.fromMs <= deadlineMs) return { met: true, finding: { is: 'reached', atMs: longSpan.fromMs } }
  const spanAtDeadline = spans.find(({ fromMs, untilMs }) => fromMs <= deadlineMs && deadlineMs < untilMs)
  if (spanAtDeadline) return { met: false, finding: { is: 'interrupted', atMs: spanAtDeadline.untilMs } }
  return { met: false, finding: { is: 'late', atMs: longSpan.fromMs } }
}

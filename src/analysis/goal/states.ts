/** Conditions that a run must reach and then keep. */
import { assertNever } from '#base/assert.ts'
import { type GoalCondition, HOLD_MS, type ItemVerdict, SETTLE_MS } from '#model/lesson/goal.ts'
import { agentSeries } from '#model/trace/series.ts'
import { appHistory, type Step, taskHistory } from './histories.ts'
import type { JudgedRun } from './judgedRun.ts'

export type StateCondition = Extract<GoalCondition, { kind: 'instances' | 'deployed' | 'tasks' | 'drained' }>

/** A state that ends this soon after the last event was ended by it, and is no relapse. */
const EFFECT_MS = 5000

export function isState(condition: GoalCondition): condition is StateCondition {
  return ['instances', 'deployed', 'tasks', 'drained'].includes(condition.kind)
}

interface Measured {
  readonly name: string
  /** Null if the scenario has nothing of that name. */
  readonly steps: readonly Step[] | null
  readonly holds: (count: number) => boolean
}

function measured(condition: StateCondition, run: JudgedRun): Measured {
  switch (condition.kind) {
    case 'instances': {
      const steps = appHistory(run, condition.app, ({ serving, running }) => serving ?? running)
      return { name: condition.app, steps, holds: (count) => count >= condition.count }
    }
    case 'deployed': {
      const steps = appHistory(run, condition.app, ({ deployments }) => deployments.length)
      return { name: condition.app, steps, holds: (count) => count === 0 }
    }
    case 'tasks': {
      const { framework: name, count: wanted, exactly } = condition
      const exists = run.scenario.frameworks.some(({ id }) => id === name)
      const steps = exists ? taskHistory(run, ({ framework }) => framework === name) : null
      return { name, steps, holds: (count) => (exactly ? count === wanted : count >= wanted) }
    }
    case 'drained': {
      const { agent: name } = condition
      const steps = run.trace.series.has(agentSeries(name)) ? taskHistory(run, ({ agent }) => agent === name) : null
      return { name, steps, holds: (count) => count === 0 }
    }
    default:
      return assertNever(condition)
  }
}

interface Span {
  readonly fromMs: number
  untilMs: number
}

function spansOf(steps: readonly Step[], holds: Measured['holds']): readonly Span[] {
  const spans: Span[] = []
  for (const { atMs, count } of steps) {
    const last = spans.at(-1)
    const isOpen = last?.untilMs === Infinity
    const isMet = count !== null && holds(count)
    if (isMet && !isOpen) spans.push({ fromMs: atMs, untilMs: Infinity })
    else if (!isMet && isOpen) last.untilMs = atMs
  }
  return spans
}

export function judgeState(condition: StateCondition, run: JudgedRun): ItemVerdict {
  const { name, steps, holds } = measured(condition, run)
  const count = steps?.at(-1)?.count ?? null
  if (!steps || count === null) return { met: false, finding: { is: 'missing', name } }
  const spans = spansOf(steps, holds)
  const lasting = spans.find(({ fromMs, untilMs }) => {
    return Math.min(untilMs, run.endMs) >= Math.max(fromMs, run.lastEventMs) + HOLD_MS
  })
  if (lasting) {
    const met = lasting.fromMs <= (condition.byMs ?? run.lastEventMs + SETTLE_MS)
    return { met, finding: { is: met ? 'reached' : 'late', atMs: lasting.fromMs } }
  }
  const brief = spans.find(({ fromMs, untilMs }) => fromMs > run.lastEventMs || untilMs > run.lastEventMs + EFFECT_MS)
  if (!brief) return { met: false, finding: { is: 'count', count } }
  const isOpen = brief.untilMs === Infinity
  return { met: false, finding: isOpen ? { is: 'late', atMs: brief.fromMs } : { is: 'relapsed', atMs: brief.untilMs } }
}

/** The form fields of each kind of condition in a challenge's goal, and the defaults of a new goal. */
import { appsAt } from '#facts/trace/seriesIndex.ts'
import type { Subject } from '#model/lesson/document.ts'
import type { Goal, GoalCondition } from '#model/lesson/goal.ts'
import type { Branch } from '#store/session/session.ts'

export type ConditionKind = GoalCondition['kind']

/** The ids in a run that a condition can name. */
export type RunNames = Readonly<Record<'app' | 'framework' | 'agent', readonly string[]>>

interface ConditionFields {
  /** The kind of thing that the condition names; null if it is about the whole cluster. */
  readonly about: keyof RunNames | null
  /** The name may be left out, which means any app. */
  readonly isOptional?: true
  readonly hasCount?: true
  /** The key of its time: a deadline, or the time from which it must hold. */
  readonly time: 'byMs' | 'fromMs'
}

export const CONDITION_FIELDS: Readonly<Record<ConditionKind, ConditionFields>> = {
  instances: { about: 'app', hasCount: true, time: 'byMs' },
  deployed: { about: 'app', time: 'byMs' },
  tasks: { about: 'framework', hasCount: true, time: 'byMs' },
  drained: { about: 'agent', time: 'byMs' },
  available: { about: 'app', hasCount: true, time: 'fromMs' },
  noFailures: { about: 'app', isOptional: true, time: 'fromMs' },
  noKills: { about: 'app', isOptional: true, time: 'fromMs' },
  declines: { about: null, hasCount: true, time: 'fromMs' },
}

type Run = Pick<Branch, 'trace' | 'scenario'>

export function namesInRun({ trace, scenario }: Run): RunNames {
  return {
    app: appsAt(trace, trace.count - 1).map(({ point }) => point.id),
    framework: scenario.frameworks.map(({ id }) => id),
    agent: scenario.agents.map(({ id }) => id),
  }
}

/** A condition such as `{ kind: 'instances', app: '/web', count: 1 }`. `preset` overrides its name and count. */
export function newCondition(kind: ConditionKind, names: RunNames, preset: object = {}): GoalCondition {
  const { about, isOptional, hasCount } = CONDITION_FIELDS[kind]
  const values: Partial<Record<string, unknown>> = preset
  const count = hasCount && { count: values['count'] ?? 1 }
  if (about === null || (isOptional && values[about] === undefined)) return { kind, ...count } as GoalCondition
  return { kind, [about]: values[about] ?? names[about][0] ?? '', ...count } as GoalCondition
}

/** A goal about `subject` (what the lesson highlights), or else about the newest app or the first framework. */
export function newGoal(run: Run, subject: Subject | undefined): Goal {
  const names = namesInRun(run)
  if (subject?.kind === 'agent') return { conditions: [newCondition('drained', names, { agent: subject.id })] }
  if (subject?.kind === 'share') return { conditions: [newCondition('tasks', names, { framework: subject.id })] }
  const apps = appsAt(run.trace, run.trace.count - 1).map(({ point }) => point)
  const app = apps.find(({ id }) => subject?.kind === 'app' && subject.id === id) ?? apps.at(-1)
  if (!app) return { conditions: [newCondition('tasks', names)] }
  return { conditions: [newCondition('instances', names, { app: app.id, count: Math.max(1, app.wanted) })] }
}

export function isConditionComplete(condition: GoalCondition): boolean {
  const { about, isOptional, hasCount } = CONDITION_FIELDS[condition.kind]
  const values: Partial<Record<string, unknown>> = { ...condition }
  const isNameValid = about === null || isOptional === true || Boolean(values[about])
  return isNameValid && (!hasCount || 'count' in values)
}

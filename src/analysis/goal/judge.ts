/**
 * Judges a learner's scenario against a goal. It simulates the scenario beyond its last event, so that every change
 * with the wanted result counts, and one that helps only briefly does not.
 */
import {
  type Finding,
  type Goal,
  HOLD_MS,
  type ItemVerdict,
  SETTLE_MS,
  SHORTCUTS,
  type Verdict,
} from '#model/lesson/goal.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { type JudgedRun, lastEventOf, runTo } from './judgedRun.ts'
import { judgePeriod } from './periods.ts'
import { breachOf } from './rules.ts'
import { editedEvent, removedWork } from './shortcuts.ts'
import { isState, judgeState } from './states.ts'

const SHORTCUT_FINDERS = { editEvents: editedEvent, removeWork: removedWork }

function judgeConditions({ conditions }: Goal, run: JudgedRun, original: JudgedRun): readonly ItemVerdict[] {
  const states = conditions.map((condition) => (isState(condition) ? judgeState(condition, run, original) : null))
  // Period conditions are checked until every state condition that was reached has held for `HOLD_MS`.
  const reached = states.map((state) => (state?.finding?.is === 'reached' ? state.finding.atMs : 0))
  return conditions.map((condition, i) => {
    if (isState(condition)) return states[i] as ItemVerdict
    return judgePeriod(condition, run, Math.max(run.lastEventMs, condition.fromMs ?? 0, ...reached) + HOLD_MS)
  })
}

function metUnless(finding: Finding | null): ItemVerdict {
  return finding ? { met: false, finding } : { met: true }
}

/** The runs of the lessons' own scenarios, which are the same for every attempt. */
const ORIGINAL_RUNS = new WeakMap<Scenario, JudgedRun>()

/** `original`: the lesson's own scenario. Null if a run is too large to be judged. */
export function* judge(goal: Goal, original: Scenario, scenario: Scenario): Generator<void, Verdict | null> {
  const { conditions, rules = [], allow = [] } = goal
  const conditionTimes = conditions.map((condition) => (isState(condition) ? condition.byMs : condition.fromMs) ?? 0)
  const run = yield* runTo(scenario, Math.max(lastEventOf(scenario) + SETTLE_MS, ...conditionTimes) + HOLD_MS)
  const originalRun = run && (ORIGINAL_RUNS.get(original) ?? (yield* runTo(original, lastEventOf(original) + HOLD_MS)))
  if (!run || !originalRun) return null
  ORIGINAL_RUNS.set(original, originalRun)
  const items = [
    ...judgeConditions(goal, run, originalRun),
    ...rules.map((rule) => metUnless(breachOf(rule, run, originalRun))),
    ...SHORTCUTS.filter((kind) => !allow.includes(kind)).map((kind) =>
      metUnless(SHORTCUT_FINDERS[kind](run, originalRun)),
    ),
  ]
  return { solved: items.every(({ met }) => met), items }
}

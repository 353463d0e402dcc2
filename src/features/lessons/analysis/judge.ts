/**
 * Decides whether a learner has solved a challenge, a lesson whose scenario they must change. The goal has
 * three kinds of items, each of which gets a verdict, with a `finding` as its evidence:
 * - conditions: a state to reach ("/web has 3 instances"), or something to keep up for a period ("no task fails");
 * - rules about what the learner may change ("add no agents");
 * - shortcuts, which count as cheating (deleting the app), unless the goal allows them.
 * After the last scheduled event, a state has `SETTLE_MS` to be reached, and must then last for `HOLD_MS`.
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
import { type JudgedRun, lastScheduledMs, simulateForJudging } from './judgedRun.ts'
import { judgePeriod } from './periods.ts'
import { findRuleBreach } from './rules.ts'
import { findEditOfProblem } from './editedEvents.ts'
import { isStateCondition, judgeState } from './states.ts'
import { findRemovedWork } from './removedWork.ts'

const SHORTCUT_FINDERS = { editEvents: findEditOfProblem, removeWork: findRemovedWork }

function judgeConditions({ conditions }: Goal, attemptRun: JudgedRun, originalRun: JudgedRun): readonly ItemVerdict[] {
  const stateVerdicts = conditions.map((condition) =>
    isStateCondition(condition) ? judgeState(condition, attemptRun, originalRun) : null,
  )
  // Period conditions are checked until every state condition that was reached has held for `HOLD_MS`.
  const reachedTimes = stateVerdicts.map((verdict) => (verdict?.finding?.is === 'reached' ? verdict.finding.atMs : 0))
  return conditions.map((condition, i) => {
    if (isStateCondition(condition)) return stateVerdicts[i] as ItemVerdict
    const periodEndMs = Math.max(attemptRun.lastEventMs, condition.fromMs ?? 0, ...reachedTimes) + HOLD_MS
    return judgePeriod(condition, attemptRun, periodEndMs)
  })
}

function metUnless(breach: Finding | null): ItemVerdict {
  return breach ? { met: false, finding: breach } : { met: true }
}

/** The runs of the lessons' own scenarios, which are the same for every attempt. */
const ORIGINAL_RUNS = new WeakMap<Scenario, JudgedRun>()

/** Yields while it simulates. `original` is the unedited scenario. Returns null if a run is too large to judge. */
export function* judge(goal: Goal, original: Scenario, attempt: Scenario): Generator<void, Verdict | null> {
  const { conditions, rules = [], allow = [] } = goal
  // The run must cover each state's deadline (`byMs`) and each period's start (`fromMs`).
  const conditionTimes = conditions.map(
    (condition) => (isStateCondition(condition) ? condition.byMs : condition.fromMs) ?? 0,
  )
  const endMs = Math.max(lastScheduledMs(attempt) + SETTLE_MS, ...conditionTimes) + HOLD_MS
  const attemptRun = yield* simulateForJudging(attempt, endMs)
  if (!attemptRun) return null
  // The original has no state to reach. It only shows what the learner has changed, so it gets no `SETTLE_MS`.
  const originalEndMs = lastScheduledMs(original) + HOLD_MS
  const originalRun = ORIGINAL_RUNS.get(original) ?? (yield* simulateForJudging(original, originalEndMs))
  if (!originalRun) return null
  ORIGINAL_RUNS.set(original, originalRun)
  const items = [
    ...judgeConditions(goal, attemptRun, originalRun),
    ...rules.map((rule) => metUnless(findRuleBreach(rule, attemptRun, originalRun))),
    ...SHORTCUTS.filter((kind) => !allow.includes(kind)).map((kind) =>
      metUnless(SHORTCUT_FINDERS[kind](attemptRun, originalRun)),
    ),
  ]
  return { solved: items.every(({ met }) => met), items }
}

/**
 * Tests proposed changes of a scenario (candidates), to find those that help a waiting app or framework (fixes).
 * A `Trial` simulates one run and watches it for the wanted launch. `fixOf` compares that with waiting.
 */
import { isObstacle } from '#facts/waits/causeClasses.ts'
import { diagnose } from '#facts/why/explain.ts'
import type { Fix, Remedies, TriedChange } from '#model/fixes.ts'
import { SAME_EVENT_MS } from '#model/next.ts'
import { hasLeftovers } from '#model/service.ts'
import type { Change } from './changes/change.ts'
import type { Plan } from './plan.ts'
import { compareHarm, isHarmless } from './price.ts'
import type { Trial } from './trial.ts'
import { type Controls, fixOf, startTrial } from './verdict.ts'

const MAX_FIXES = 5

export interface Search extends Controls {
  /** The candidates, and the launch that they should bring about (`goal`). */
  readonly plan: Plan
  readonly isBudgetSpent: () => boolean
  /** The part of the result that is known before any change is tried. */
  readonly baseResult: Remedies
}

/**
 * Tries the candidates in order until the budget is spent, but at least one. Before each, it yields the result so far,
 * for a progress display. While it simulates, it also yields without a value, so that the caller can pause or cancel.
 */
export function* tryCandidates(search: Search) {
  const { plan, runs, waiting, isBudgetSpent, baseResult } = search
  const fixes = new Map<Fix, Change>()
  const tried: TriedChange[] = []
  // A change that stops the leftovers later than the scheduler gives them up must not displace a faster one.
  const slowFixes = new Map<Fix, Change>()
  let changesSkipped = plan.skipped
  let lastFailure: string | undefined // Why a task that a candidate had launched did not stay up.
  for (const [index, candidate] of plan.candidates.entries()) {
    if (isRedundant(candidate.change, fixes)) continue
    const candidatesLeft = plan.candidates.length - index
    if (tried.length > 0 && isBudgetSpent()) {
      changesSkipped += candidatesLeft
      break
    }
    // A drastic change (a last resort) is not proposed if waiting leads to a launch too, only later.
    if (candidate.change.isLastResort && (yield* waiting.findLaunch(isBudgetSpent)) !== null) continue
    const changesTried = tried.length
    yield { ...baseResult, fixes: leastHarmful(fixes), changesTried, changesPlanned: changesTried + candidatesLeft }
    const trial = yield* startTrial(plan, runs, candidate.document)
    if (!trial) continue
    tried.push({ ...candidate.change.label, ...obstacleAfterRefusal(plan, trial) })
    lastFailure = trial.failureAfterLaunch?.message || lastFailure
    const fix = yield* fixOf(plan, candidate, trial, search)
    if (!fix) continue
    const isSlow = plan.leavesLeftovers && (fix.observed?.atMs ?? fix.launchesAtMs) > plan.waitEndsAtMs + SAME_EVENT_MS
    const known = isSlow ? slowFixes : fixes
    if (isWorthListing(fix, candidate.change, known)) known.set(fix, candidate.change)
  }
  if ([...fixes.keys()].every(({ finalService }) => hasLeftovers(finalService)))
    for (const [fix, change] of slowFixes) fixes.set(fix, change)
  return { fixes: leastHarmful(fixes), tried, changesSkipped, lastFailure }
}

/** A correction that gets a refused app accepted is needed, even if the app then waits for something else. */
function obstacleAfterRefusal({ problem, goal, owner }: Plan, trial: Trial): Pick<TriedChange, 'obstacle'> {
  if (problem.explanation.why !== 'NotDeployed' || trial.launchesAtMs !== null) return {}
  const { why, facts } = diagnose(trial.moment, goal.subject)
  const isAccepted = why !== null && why !== 'NotDeployed'
  return isAccepted && isObstacle(why) ? { obstacle: { why, facts, scheduler: owner.framework } } : {}
}

/** Each fix with the change that was proposed for it. */
type KnownFixes = ReadonlyMap<Fix, Change>

const leastHarmful = (fixes: KnownFixes) => [...fixes.keys()].sort(compareHarm).slice(0, MAX_FIXES)

/** The known fixes of which a change is a more drastic form: it names their kind, or has all their operations. */
function milderFormsOf({ operations, label, supersededBy = [] }: Change, fixes: KnownFixes): readonly Fix[] {
  const patch = new Set(operations.map((operation) => JSON.stringify(operation)))
  const isIncluded = (known: Change) => known.operations.every((operation) => patch.has(JSON.stringify(operation)))
  // An edit that comes with a resubmission is needless if the resubmission alone helps.
  const milderKinds = label.also?.some(({ does }) => does === 'submitAgain')
    ? [...supersededBy, 'recreate', 'submitAgain']
    : supersededBy
  return [...fixes].flatMap(([fix, known]) => (milderKinds.includes(fix.does) || isIncluded(known) ? fix : []))
}

/** Whether a change is not worth a test run, given the harmless fixes that are known already. */
function isRedundant(change: Change, fixes: KnownFixes): boolean {
  const harmless = [...fixes.keys()].filter(isHarmless)
  return harmless.length === MAX_FIXES || milderFormsOf(change, fixes).some(isHarmless)
}

/** A more drastic form of a known fix must do less harm, or bring more instances. */
function isWorthListing(fix: Fix, change: Change, fixes: KnownFixes): boolean {
  return milderFormsOf(change, fixes).every(
    (known) => compareHarm(fix, known) < 0 || fix.price.missing < known.price.missing,
  )
}

/**
 * Tests proposed changes of a scenario (candidates), to find those that help a waiting app or framework (fixes).
 * A `Trial` simulates one run and watches it for the wanted launch. `fixOf` compares that with the unchanged run.
 */
import type { Fix, Remedies } from '#model/fixes.ts'
import { MAX_EVENTS_PER_RUN } from './budget.ts'
import type { Change } from './changes/change.ts'
import type { Plan } from './plan.ts'
import type { TestRuns } from './testRuns.ts'
import { Trial } from './trial.ts'
import { fixOf } from './verdict.ts'

const MAX_FIXES = 5
/** A fix does harm if it takes the resources of other tasks. */
const HARM = { none: 0, displacesBatchTasks: 1, displacesApps: 2 }

export interface Search {
  /** The candidates, and the launch that they should bring about (`goal`). */
  readonly plan: Plan
  readonly runs: TestRuns
  /** The run without any change. Each `findLaunch` continues it from where the last one stopped. */
  readonly unchanged: Trial
  readonly isBudgetSpent: () => boolean
  /** The part of the result that is known before any change is tried. */
  readonly baseResult: Remedies
}

/**
 * Tries the candidates in order until the budget is spent, but at least one. Before each, it yields the result so far,
 * for a progress display. While it simulates, it also yields without a value, so that the caller can pause or cancel.
 */
export function* tryCandidates({ plan, runs, unchanged, isBudgetSpent, baseResult }: Search) {
  const fixes: Fix[] = []
  let changesTried = 0
  let changesSkipped = plan.skipped
  let lastFailure: string | undefined // Why a task that a candidate had launched did not stay up.
  for (const [index, candidate] of plan.candidates.entries()) {
    if (isRedundant(candidate.change, fixes)) continue
    const candidatesLeft = plan.candidates.length - index
    if (changesTried > 0 && isBudgetSpent()) {
      changesSkipped += candidatesLeft
      break
    }
    // A drastic change (a last resort) is not proposed if the unchanged run launches too, only later.
    if (candidate.change.isLastResort && (yield* unchanged.findLaunch(isBudgetSpent)) !== null) continue
    yield { ...baseResult, fixes: leastHarmful(fixes), changesTried, changesPlanned: changesTried + candidatesLeft }
    const changedRun = runs.changed(candidate.document)
    if (!changedRun) continue // The change has made the scenario invalid.
    const trial = new Trial(changedRun, plan.goal)
    yield* trial.findLaunch(() => changedRun.events > MAX_EVENTS_PER_RUN)
    changesTried += 1
    lastFailure = trial.failureAfterLaunch?.message ?? lastFailure
    const fix = yield* fixOf(plan, candidate, trial, unchanged)
    if (fix) fixes.push(fix)
  }
  return { fixes: leastHarmful(fixes), changesTried, changesSkipped, lastFailure }
}

function harmOf({ does: kind, displaces: displacedApps, displacesTasksOf: displacedFrameworks }: Fix): number {
  if (displacedApps.length > 0) return HARM.displacesApps
  // Nobody misses the tasks of an abandoned framework.
  return displacedFrameworks.length > 0 && kind !== 'removeAbandoned' ? HARM.displacesBatchTasks : HARM.none
}

const leastHarmful = (fixes: readonly Fix[]) => fixes.toSorted((a, b) => harmOf(a) - harmOf(b)).slice(0, MAX_FIXES)

/** Whether a change is not worth a test run, given the harmless fixes that are known already. */
function isRedundant({ operations, supersededBy }: Change, fixes: readonly Fix[]): boolean {
  const harmless = fixes.filter((fix) => harmOf(fix) === HARM.none)
  if (harmless.length === MAX_FIXES) return true
  // A change can name another kind of change that makes it unnecessary.
  if (harmless.some(({ does: kind }) => kind === supersededBy)) return true
  // A change is a JSON Patch. If some of its operations are a fix by themselves, it is needlessly large.
  const patch = new Set(operations.map((operation) => JSON.stringify(operation)))
  return harmless.some(({ change: fixPatch }) => fixPatch.every((operation) => patch.has(JSON.stringify(operation))))
}

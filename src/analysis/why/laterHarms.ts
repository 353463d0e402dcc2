/** Finds what the scenario's own actions after the question do to the subject's app. */
import { serviceDifferences } from '#facts/history/serviceDifference.ts'
import type { Harm, Remedies } from '#model/fixes.ts'
import { MAX_EVENTS_PER_RUN } from './budget.ts'
import { harmsIn, isClearlyLonger } from './harm.ts'
import { laterActionTimes } from './laterActions.ts'
import { advanceWithin } from './outcome.ts'
import type { Replay } from './replay.ts'
import { MAX_TEST_RUN_MS } from './trialDurations.ts'
import type { Search } from './tryCandidates.ts'

/** If the scenario lasts that long, its last action is followed beyond the agent's recovery timeout of 15 minutes. */
const MAX_AFTERMATH_MS = 1_200_000

/** Whether a harm is another than the one that comes anyway, beyond what chance explains. */
function differs(harm: Harm, anyway: Harm | undefined): boolean {
  if (harm.losesVolume && !anyway?.losesVolume) return true
  if (!harm.service) return false
  if (!anyway?.service) return true
  return serviceDifferences(harm.service, anyway.service).some(({ figure, one, other }) => {
    if (figure === 'serving' || figure === 'lowest' || figure === 'falls') return true
    if (figure === 'firstFallMs') return isClearlyLonger(Math.abs(one - other), 0)
    return isClearlyLonger(one, other) || isClearlyLonger(other, one)
  })
}

export function* laterHarmsOf({ plan, unchanged, waiting }: Search): Generator<void, Partial<Remedies>> {
  const { problem, goal, budget, owner } = plan
  const { questionMs } = goal
  const times = laterActionTimes(problem.document, questionMs)
  if (times.length === 0 || owner.app === null) return {}
  const advance = (run: Replay, untilMs: number) =>
    advanceWithin(run, untilMs, run.events + Math.min(budget.nextEvents, MAX_EVENTS_PER_RUN))
  const aftermathEndMs = (actionMs: number): number =>
    Math.max(actionMs + budget.horizonMs, Math.min(actionMs + MAX_AFTERMATH_MS, problem.document.untilMs ?? 0))

  const lastInReachMs = times.findLast((ms) => ms < questionMs + MAX_TEST_RUN_MS)
  if (lastInReachMs === undefined) return { followedUntilMs: Math.max(questionMs, unchanged.replay.reachedMs) }
  const targetMs = aftermathEndMs(lastInReachMs)
  yield* advance(unchanged.replay, targetMs)
  const endMs = Math.max(questionMs, Math.min(targetMs, unchanged.replay.reachedMs))
  const stop = endMs < targetMs || lastInReachMs !== times.at(-1) ? { followedUntilMs: endMs } : {}
  const harms = harmsIn(unchanged.replay.momentAt(endMs), owner, questionMs)
  if (harms.length === 0) return stop

  yield* advance(waiting.replay, endMs)
  const anyway = harmsIn(waiting.replay.momentAt(Math.min(endMs, waiting.replay.reachedMs)), owner, questionMs)
  const laterHarms = harms.filter((harm) =>
    differs(
      harm,
      anyway.find(({ app }) => app === harm.app),
    ),
  )
  return laterHarms.length > 0 ? { laterHarms, ...stop } : stop
}

/**
 * Finds what really serves after a wait. A scheduler is done once it has given an instance up, but that process may
 * serve on. So a run with old, surplus, cut-off or stopping instances goes on until the app is as wanted.
 */
import { finalServiceOf } from '#facts/history/finalService.ts'
import { historyOf } from '#facts/history/history.ts'
import { statesAt } from '#facts/history/steps.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { SAME_EVENT_MS } from '#model/next.ts'
import { type FinalService, isAsWanted } from '#model/service.ts'
import type { Budget } from './budget.ts'
import { workloadsOf } from './displaced.ts'
import { advanceWithin, LONGEST_TIMER_MS, MAX_EVENTS_WITHOUT_PROGRESS } from './outcome.ts'
import type { Replay } from './replay.ts'

/** What remains for this long counts as lasting, even if the budget ends before `LONGEST_TIMER_MS`. */
const LASTING_REMAINS_MS = 300_000
/** Outlasts the 15 minutes for which, by default, an executor waits for its crashed agent. */
const EXECUTOR_RECOVERY_MS = 960_000

function remainsOnCrashedAgent(run: Replay, { remains }: FinalService, atMs: number): boolean {
  const moment = run.momentAt(atMs)
  const agents = remains.flatMap(({ cutOffOn = [] }) => cutOffOn)
  return agents.some((agent) => statesAt(historyOf(moment), agent, moment.ordinal).includes('down'))
}

/** `sinceMs`: when this run began to differ from what the user has seen. `doneMs`: when its scheduler is done. */
export function* followService(
  run: Replay,
  owner: Owner,
  { sinceMs, doneMs }: { readonly sinceMs: number; readonly doneMs: number },
  budget: Budget,
): Generator<void, FinalService> {
  const serviceAt = (atMs: number) => finalServiceOf(run.momentAt(atMs), workloadsOf(run, owner), sinceMs)
  const eventLimit = run.events + (budget.fromMoment ? budget.nextEvents : MAX_EVENTS_WITHOUT_PROGRESS)
  let service = serviceAt(doneMs)
  if (service.remains.length === 0) return service
  for (let followedMs = 0; followedMs < LONGEST_TIMER_MS && !isAsWanted(service);) {
    const nextMs = Math.min(Math.max(SAME_EVENT_MS, 2 * followedMs), LONGEST_TIMER_MS)
    if (doneMs + nextMs > run.reachedMs && !(yield* advanceWithin(run, doneMs + nextMs, eventLimit)))
      return followedMs < LASTING_REMAINS_MS ? { ...service, stoppedAtMs: doneMs + followedMs } : service
    followedMs = nextMs
    service = serviceAt(doneMs + followedMs)
  }
  if (service.remains.length === 0 || !remainsOnCrashedAgent(run, service, doneMs + LONGEST_TIMER_MS)) return service
  // These instances still count as remaining, but the longer run shows until when.
  if (doneMs + EXECUTOR_RECOVERY_MS > run.reachedMs)
    yield* advanceWithin(run, doneMs + EXECUTOR_RECOVERY_MS, eventLimit)
  return serviceAt(doneMs + LONGEST_TIMER_MS)
}

/** The service that apps lost because of a learner's changes. */
import { historyOf } from '#facts/history/history.ts'
import { durationOf, type Level, periodsOf, serviceAt } from '#facts/history/service.ts'
import { workloadsUntil } from '#facts/history/steps.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'

export interface ServiceCost {
  readonly app: string
  /** How many instances served before the change, and the fewest after it. */
  readonly before: number
  readonly fewest: number
  /** How long none served; or, if some always did, how long fewer than before. */
  readonly ms: number
}

/**
 * Compares with the service just before the first change, so that scaling an app down and up again counts too. What
 * begins after the scenario's next own action may be that action's doing, and is left out.
 */
export function solutionCost(now: TraceMoment, original: ScenarioDocument, edited: ScenarioDocument): ServiceCost[] {
  const changeMs = identicalUntilMs({ ...original, untilMs: null }, { ...edited, untilMs: null })
  const laterTimes = (original.actions ?? []).map(({ atMs }) => atMs).filter((atMs) => atMs >= changeMs)
  const nextScriptedMs = Math.min(...laterTimes)
  const ordinalBefore = now.trace.ordinalAt(changeMs - 1)
  const apps = workloadsUntil(historyOf(now), ordinalBefore).filter(({ kind }) => kind !== 'job' && kind !== 'tasks')
  const costs = apps.map((app) => {
    const before = serviceAt(app, ordinalBefore)
    const periodsWith = (holds: (level: Level) => boolean) =>
      periodsOf(app, now, holds).filter(({ fromMs, open }) => !open && fromMs >= changeMs && fromMs < nextScriptedMs)
    const degraded = periodsWith(({ serving }) => serving < before)
    const fewest = Math.min(before, ...degraded.map((period) => period.fewest))
    const ms = durationOf(fewest === 0 ? periodsWith(({ serving }) => serving === 0) : degraded)
    return { app: app.id, before, fewest, ms }
  })
  return costs.filter(({ before, fewest }) => fewest < before)
}

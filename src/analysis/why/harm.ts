/** Finds what an app loses in a simulated future: if nobody acts, with the scenario's later actions, or with a fix. */
import { lostPeriods } from '#facts/history/lostPeriods.ts'
import { isShort, type Level, serviceIn, summarize } from '#facts/history/service.ts'
import { endCauseOfStep, stepAt, workloadOwner } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { tasksOnReplacedVolumes } from '#facts/history/volumes.ts'
import { appKeys } from '#facts/trace/appName.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { Dip, Harm } from '#model/fixes.ts'
import { workloadsOf } from './displaced.ts'
import { loopStartMs } from './loop.ts'

/** Two runs drift apart by chance, so a time differs clearly only by this much, and by this share. */
const MIN_GAP_MS = 4000
const MIN_GAP_SHARE = 0.1

export const isClearlyLonger = (ms: number, otherMs: number): boolean =>
  ms - otherMs >= Math.max(MIN_GAP_MS, otherMs * MIN_GAP_SHARE)

export type LostService = Pick<Harm, 'periods' | 'service' | 'outages' | 'fewest'>
export const NO_LOSS: LostService = { periods: [], service: null, outages: [], fewest: null }

/** The unbroken periods that some levels form. */
function dipsOf(app: Workload, levels: readonly Level[], last: Level | undefined): readonly Dip[] {
  const dips: Dip[] = []
  for (const level of levels) {
    const { fromMs, serving, wanted } = level
    const toMs = level === last ? null : level.toMs
    const previous = dips.at(-1)
    if (previous?.toMs === fromMs) {
      dips[dips.length - 1] = { ...previous, toMs }
      continue
    }
    const step = app.service.findLast(({ atMs }) => atMs <= fromMs)
    const isLaunchTimeout = step?.task && endCauseOfStep(stepAt(step.task.steps, step.ordinal)) === 'overdue'
    dips.push({ fromMs, toMs, serving, wanted, ...(isLaunchTimeout && { isLaunchTimeout }) })
  }
  return dips
}

/** Sums up an app's levels from their first drop on. What it lacks before that is the wait that the user asks about. */
export function lossIn(app: Workload, levels: readonly Level[]): LostService {
  const drop = levels.findIndex((level, index) => isShort(level) && level.serving < (levels[index - 1]?.serving ?? 0))
  if (drop < 0) return NO_LOSS
  const period = levels.slice(drop)
  const { lowest, firstFallMs, falls, downMs, shortMs, missedInstanceMs, toMs, serving, finalWanted } =
    summarize(period)
  const lowestLevels = period.filter((level) => isShort(level) && level.serving === lowest?.serving)
  const dips = dipsOf(app, lowestLevels, period.at(-1))
  return {
    periods: lostPeriods(period),
    service: { lowest, firstFallMs, falls, downMs, shortMs, missedInstanceMs, toMs, serving, finalWanted },
    outages: lowest?.serving === 0 ? dips : [],
    fewest: dips[0] ?? null,
  }
}

export const lossAfter = (future: TraceMoment, app: Workload, questionMs: number): LostService =>
  lossIn(app, serviceIn([app], questionMs, future.at, future.ordinal))

export function volumesLostAfter(future: TraceMoment, app: Workload, questionMs: number): number {
  const question = { ...future, ordinal: future.trace.ordinalAt(questionMs) }
  return tasksOnReplacedVolumes(future, app).length - tasksOnReplacedVolumes(question, app).length
}

export function harmTo(future: TraceMoment, app: Workload, loss: LostService, losesVolume: boolean): Harm {
  const [first] = loss.periods
  const loopFromMs = first && loopStartMs(future, app, first.fromMs)
  const keys = appKeys(future.scenario, app.framework, app.id)
  const finishes = appAt(future.trace, app.framework, app.id, future.ordinal)?.point.failures?.kind === 'finished'
  return {
    ...keys,
    ...loss,
    ...(loopFromMs !== undefined && { loopFromMs, ...(finishes && { finishes }) }),
    losesVolume,
  }
}

/** What the owner's apps lose between the question and `future`. A batch framework's count dips whenever a task ends. */
export function harmsIn(future: TraceMoment, owner: Owner, questionMs: number): readonly Harm[] {
  return workloadsOf(future, owner)
    .filter((workload) => workloadOwner(workload).app !== null)
    .map((app) =>
      harmTo(future, app, lossAfter(future, app, questionMs), volumesLostAfter(future, app, questionMs) > 0),
    )
    .filter(({ service, losesVolume }) => service !== null || losesVolume)
}

/** What the boxes of the schedulers and the master show: the work that waits, and what they wrongly believe. */
import { groups } from 'd3'
import { type Mistake, mistakesAt } from '../history/belief.ts'
import { historyOf } from '../history/history.ts'
import { serviceAt } from '../history/service.ts'
import { isApp, workloadsUntil } from '../history/steps.ts'
import type { Workload } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { appsAt } from '../trace/seriesIndex.ts'
import { summarizeBatchTasks } from '../why/batchTasks.ts'
import { hasStarted } from '../why/connections.ts'

export interface QueuedWork {
  readonly name: string
  readonly count: number
  /** Null for a job. */
  readonly app: string | null
}

/** A scheduler has a box and a lifeline from its start on. One that is due shows them before its first record. */
export function isSchedulerShown(now: TraceMoment, framework: string): boolean {
  const startAtMs = now.scenario.frameworks.find(({ id }) => id === framework)?.startAtMs ?? 0
  return startAtMs <= now.at || hasStarted(now, framework)
}

/** What a scheduler has waiting for an offer. */
export function queuedIn(now: TraceMoment, framework: string): readonly QueuedWork[] {
  if (!isSchedulerShown(now, framework)) return []
  const spec = now.scenario.frameworks.find(({ id }) => id === framework)
  if (spec?.kind === 'batch')
    return summarizeBatchTasks(now, spec).missing.map(({ task, count }) => ({ name: task.id, count, app: null }))
  return appsAt(now.trace, now.ordinal)
    .filter((app) => app.framework === framework && app.point.gone !== true)
    .map(({ point }) => ({ name: point.id, count: point.unmatched ?? point.queued, app: point.id }))
    .filter(({ count }) => count > 0)
}

export interface WrongBelief {
  /** `master`, or the id of a framework. */
  readonly holder: string
  readonly thinks: Mistake['thinks']
  readonly name: string
  readonly hosts: readonly string[]
}

/** A box has room for the first only. That is an app's before a job's, and of those the one that serves least. */
export function wrongBeliefsAt(now: TraceMoment): readonly WrongBelief[] {
  const servingOf = (workload: Workload): number => serviceAt(workload, now.ordinal)
  return workloadsUntil(historyOf(now), now.ordinal)
    .toSorted((a, b) => Number(isApp(b)) - Number(isApp(a)) || servingOf(a) - servingOf(b))
    .flatMap((workload) =>
      groups(mistakesAt(now, workload), ({ holder, thinks }) => `${holder} ${thinks}`).map(([, alike]) => {
        const { holder, thinks, task } = alike[0] as Mistake
        return {
          holder: holder === 'master' ? holder : workload.framework,
          thinks,
          name: workload.id || task.id,
          hosts: [...new Set(alike.map((mistake) => mistake.task.agent))],
        }
      }),
    )
}

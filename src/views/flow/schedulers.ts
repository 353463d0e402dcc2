/** What the boxes of the schedulers and the master show: waiting work, upgrades, and what they wrongly believe. */
import { unique } from '#base/collections.ts'
import { groups } from 'd3'
import { isUpgrading } from '#narration/cluster/deployments.ts'
import { type Mistake, mistakesAt } from '#facts/history/belief.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceAt } from '#facts/history/service.ts'
import { isApp, workloadsUntil } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { appsAt } from '#facts/trace/seriesIndex.ts'
import { summarizeBatchTasks } from '#facts/why/batchTasks.ts'
import { hasStarted } from '#facts/why/connections.ts'

export interface QueuedWork {
  readonly name: string
  readonly count: number
  /** Whether it has further instances or tasks, which are not waiting. */
  readonly hasOthers: boolean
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
    return summarizeBatchTasks(now, spec).missing.map(({ task, count }) => ({
      name: task.id,
      count,
      hasOthers: (task.count ?? 1) > count,
      app: null,
    }))
  return appsAt(now.trace, now.ordinal)
    .filter((app) => app.framework === framework && app.point.gone !== true)
    .map(({ point: { id, unmatched, queued, wanted } }) => {
      const count = unmatched ?? queued
      return { name: id, count, hasOthers: wanted > count, app: id }
    })
    .filter(({ count }) => count > 0)
}

export interface Upgrade {
  readonly framework: string
  readonly app: string
  /** Instances of all versions. */
  readonly serving: number
}

export function upgradesAt(now: TraceMoment): readonly Upgrade[] {
  return workloadsUntil(historyOf(now), now.ordinal)
    .filter((app) => isUpgrading(app, now.ordinal))
    .map((app) => ({ framework: app.framework, app: app.id, serving: serviceAt(app, now.ordinal) }))
}

export interface WrongBelief {
  /** `master`, or the id of a framework. */
  readonly holder: string
  readonly thinks: Mistake['thinks']
  /** The apps, or the jobs, that it holds this belief about. */
  readonly names: readonly string[]
  readonly areApps: boolean
  readonly hosts: readonly string[]
}

/** A box has room for the first only. That is about apps rather than jobs, and about the app that serves least. */
export function wrongBeliefsAt(now: TraceMoment): readonly WrongBelief[] {
  const servingOf = (workload: Workload): number => serviceAt(workload, now.ordinal)
  const mistakes = workloadsUntil(historyOf(now), now.ordinal)
    .toSorted((a, b) => Number(isApp(b)) - Number(isApp(a)) || servingOf(a) - servingOf(b))
    .flatMap((workload) => mistakesAt(now, workload))
  const holderOf = ({ holder, task }: Mistake): string => (holder === 'master' ? holder : task.framework)
  return groups(mistakes, (one) => `${holderOf(one)} ${one.thinks} ${isApp(one.task.workload)}`).map(([, alike]) => {
    const first = alike[0] as Mistake
    return {
      holder: holderOf(first),
      thinks: first.thinks,
      names: unique(alike.map(({ task }) => task.workload.id || task.id)),
      areApps: isApp(first.task.workload),
      hosts: unique(alike.map(({ task }) => task.agent)),
    }
  })
}

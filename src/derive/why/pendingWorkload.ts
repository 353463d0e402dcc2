/** Common form of an app and of a plain framework's tasks. */
import type { Site } from '#model/marathon/constraints.ts'
import type { BatchSpec, FrameworkSpec } from '#model/scenario/types.ts'
import type { AppPoint } from '#model/trace/series.ts'
import type { AppAt } from '../trace/seriesIndex.ts'
import { type Demand, demandOfApp, demandOfTask } from './demand.ts'
import { type Instances, instancesOf, tasksOf } from './instances.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { demandOfProcess } from './processDemand.ts'

export interface PendingWorkload extends Instances {
  readonly framework: string
  readonly kind: FrameworkSpec['kind']
  readonly roles: readonly string[]
  /** Number of instances that wait for an offer; `demand` is that of each. */
  readonly unmatched: number
  readonly demand: Demand | null
  /** Id of the plain framework's tasks with this `demand`. */
  readonly firstTask: string | null
  /** Due time in virtual ms of the plain framework's first task that does not run yet; null if all run. */
  readonly dueMs: number | null
  /** Newest point of the app's timeline; null for a plain framework. */
  readonly point: AppPoint | null
}

/** Waiter of a framework without tasks. */
export function idlePendingWorkload({ id, kind, roles }: FrameworkSpec): PendingWorkload {
  return {
    framework: id,
    kind,
    roles,
    wanted: 0,
    serving: 0,
    running: 0,
    current: 0,
    old: 0,
    placed: [],
    unmatched: 0,
    demand: null,
    firstTask: null,
    dueMs: null,
    point: null,
  }
}

export function appPendingWorkload(moment: TraceMoment, app: AppAt): PendingWorkload {
  const { framework, point } = app
  const spec = moment.scenario.frameworks.find(({ id }) => id === framework)
  const document = point.app as { readonly role?: string } | undefined
  const instances = instancesOf(moment, app)
  // A BCS scheduler gives up after a while; the resources that were missing then are still the cause.
  const givenUp = spec?.kind === 'bcs' && point.queued === 0 ? instances.wanted - instances.placed.length : 0
  return {
    ...instances,
    framework,
    kind: spec?.kind ?? 'marathon',
    roles: spec?.kind === 'marathon' && document?.role !== undefined ? [document.role] : (spec?.roles ?? ['*']),
    unmatched: point.unmatched ?? Math.max(point.queued, givenUp),
    demand:
      spec?.kind === 'bcs'
        ? demandOfProcess(moment, framework, point.id)
        : demandOfApp(point.app, spec?.kind === 'marathon' ? spec.flags : null),
    firstTask: null,
    dueMs: null,
    point,
  }
}

/**
 * Waiter of a plain framework. Ended tasks are not wanted any more; those that the master does not know wait for an
 * offer.
 */
export function batchPendingWorkload(moment: TraceMoment, spec: BatchSpec, job?: string): PendingWorkload {
  const { missing, ...instances } = tasksOf(moment, spec, job)
  const [first] = missing
  return {
    ...instances,
    framework: spec.id,
    kind: 'batch',
    roles: spec.roles,
    unmatched: missing.reduce((sum, { count }) => sum + count, 0),
    demand: first ? demandOfTask(first.task, first.count) : null,
    firstTask: first?.task.id ?? null,
    point: null,
  }
}

/** Sites of the instances that count for the constraints of the next one. */
export function sitesOf({ placed }: PendingWorkload, sites: ReadonlyMap<string, Site>): readonly Site[] {
  return placed.flatMap(({ agent, stage, leaves, isInactive }) =>
    leaves || (stage === 'lost' && !isInactive) ? [] : (sites.get(agent) ?? []),
  )
}

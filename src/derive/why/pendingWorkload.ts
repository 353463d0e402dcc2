/** Describes an app, a BCS process or a batch framework's tasks in one form, for the diagnosis of waits. */
import type { BatchSpec, FrameworkSpec } from '#model/scenario/types.ts'
import type { AppPoint, AppTask } from '#model/trace/series.ts'
import type { AppSnapshot } from '../trace/seriesIndex.ts'
import { type Demand, demandOfApp, demandOfTask } from '#model/demand.ts'
import { type InstanceSummary, summarizeInstances, summarizeBatchTasks } from './instances.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { demandOfProcess } from './processDemand.ts'

export interface PendingWorkload extends InstanceSummary {
  readonly framework: string
  readonly kind: FrameworkSpec['kind']
  readonly roles: readonly string[]
  /** Number of instances that wait for an offer; `demand` is that of each. */
  readonly unmatched: number
  readonly demand: Demand | null
  /** Id of the batch framework's tasks with this `demand`. */
  readonly firstTask: string | null
  /** An instance that waits for its own reservation, if all that wait for an offer do. */
  readonly bound?: AppTask
  /** The agent of each instance that counts for the constraints of the next one. */
  readonly placedOn?: readonly string[] | undefined
  /** Newest point of the app's timeline; null for a batch framework. */
  readonly point: AppPoint | null
}

/** A framework without tasks. */
export function idlePendingWorkload({ id, kind, roles }: FrameworkSpec): PendingWorkload {
  const instances = { wanted: 0, serving: 0, running: 0, current: 0, old: 0, placed: [] }
  return { ...instances, framework: id, kind, roles, unmatched: 0, demand: null, firstTask: null, point: null }
}

export function appPendingWorkload(moment: TraceMoment, app: AppSnapshot): PendingWorkload {
  const { framework, point } = app
  const spec = moment.scenario.frameworks.find(({ id }) => id === framework)
  const document = (point.outdated?.document ?? point.app) as { readonly role?: string } | undefined
  const instances = summarizeInstances(moment, app)
  // BCS gives up a launch after a while; what was missing then may still be the cause.
  const givenUp = point.gaveUp ? point.wanted - new Set(point.tasks.map(({ instance }) => instance)).size : 0
  const unmatched = point.unmatched ?? point.queued + givenUp
  const bound = point.tasks.filter(({ hold }) => hold === 'reservation')
  return {
    ...instances,
    framework,
    kind: spec?.kind ?? 'marathon',
    roles: spec?.kind === 'marathon' && document?.role !== undefined ? [document.role] : (spec?.roles ?? ['*']),
    unmatched,
    ...(bound[0] && bound.length >= unmatched && { bound: bound[0] }),
    demand:
      spec?.kind === 'bcs'
        ? demandOfProcess(moment, framework, point.id)
        : demandOfApp(document, spec?.kind === 'marathon' ? spec.flags : null),
    firstTask: null,
    placedOn: point.placedOn,
    point,
  }
}

/** A batch framework. Ended tasks are not wanted any more; those that the master does not know wait for an offer. */
export function batchPendingWorkload(moment: TraceMoment, spec: BatchSpec, job?: string): PendingWorkload {
  const { missing, ...instances } = summarizeBatchTasks(moment, spec, job)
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

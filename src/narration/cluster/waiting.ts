/**
 * Lists the instances and tasks that wait for an offer at the playback position (`moment`), for the cluster panel.
 * For each app, the trace has a time series whose points are the scheduler's snapshots of that app.
 */
import { initialCount } from '#model/scenario/arrivals.ts'
import type { BatchSpec } from '#model/scenario/types.ts'
import type { Series } from '#model/trace/store.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { seriesIndex } from '#facts/trace/seriesIndex.ts'
import { type Demand, demandOfApp, demandOfTask } from '#model/demand.ts'
import { hasStarted } from '#facts/why/connections.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { demandOfProcess } from '#facts/why/processDemand.ts'
import { type Amounts, mapAmounts } from './amounts.ts'
import { appPointOf } from './apps.ts'
import { readAppSummary } from '#model/trace/appPoints.ts'
import { summarizeBatchTasks } from '#facts/why/batchTasks.ts'
import { taskHistoryStepAt } from '#facts/why/taskReality.ts'

export interface Waiting {
  readonly owner: Owner
  readonly count: number
  /** How many of them belong to an older version, if the newest one is waiting too. `need` is the newest one's. */
  readonly oldCount?: number
  /** Resources of one instance. */
  readonly need: Amounts
}

/** The tasks of larger batch frameworks are not counted, because that takes longer than an animation frame. */
const MAX_BATCH_TASKS = 2000

/** The last result of `queuedCountAt` for each app. */
const queuedCounts = new WeakMap<Series, { readonly snapshotId: number | undefined; readonly count: number }>()

/** At most `limit` apps (newest first) and batch frameworks. `more` counts the queued apps that are left out. */
export function waitingAt(
  moment: TraceMoment,
  limit: number,
  isIncluded: (owner: Owner) => boolean = () => true,
): { readonly shown: Waiting[]; readonly more: number } {
  const queuedApps = seriesIndex(moment.trace)
    .withTopic('app')
    .filter((series) => queuedCountAt(moment, series) > 0 && isIncluded(ownerOfSeries(series)))
  const shown: Waiting[] = []
  let more = 0
  for (const series of queuedApps.toReversed()) {
    if (shown.length < limit) shown.push(...waitingOfApp(moment, series))
    else more += 1
  }
  for (const spec of moment.scenario.frameworks)
    if (spec.kind === 'batch' && shown.length < limit && isIncluded({ framework: spec.id, app: null }))
      shown.push(...waitingOfBatch(moment, spec))
  return { shown, more }
}

/** How many of an app's instances are queued. Parses only a summary, because a snapshot may be tens of kilobytes. */
function queuedCountAt({ trace, ordinal }: TraceMoment, series: Series): number {
  const pointIndex = trace.pointIndexAt(series, ordinal)
  const snapshotId = series.points[pointIndex]
  const cached = queuedCounts.get(series)
  if (cached && cached.snapshotId === snapshotId) return cached.count
  const count = pointIndex < 0 ? 0 : (readAppSummary(trace, series, pointIndex)?.queued ?? 0)
  queuedCounts.set(series, { snapshotId, count })
  return count
}

/** Converts a `Demand` (what one instance needs from an offer, in thousandths) into plain amounts for display. */
function needOf({ scalars, anyPorts, fixedPorts }: Demand): Amounts {
  return mapAmounts((measure) => (measure === 'ports' ? anyPorts + fixedPorts.length : scalars[measure] / 1000))
}

/** The series is named `app/FRAMEWORK/APP`, and an app's id may contain slashes. */
function ownerOfSeries(series: Series) {
  const [, framework = '', ...idParts] = series.name.split('/')
  return { framework, app: idParts.join('/') }
}

function waitingOfApp(moment: TraceMoment, series: Series): Waiting[] {
  const owner = ownerOfSeries(series)
  const { framework } = owner
  const snapshot = appPointOf(moment, owner)
  if (!snapshot) return []
  // Only Marathon records a definition. Without one, the app is a "process" of Tencent's scheduler BCS.
  const { tasks, outdated } = snapshot
  const definition = outdated?.document ?? snapshot.app
  const demand = definition ? demandOfApp(definition, /* flags */ null) : demandOfProcess(moment, framework, owner.app)
  if (!demand) return []
  // Only Marathon counts the queued instances that still lack an offer (`unmatched`).
  const withoutOffer = snapshot.unmatched ?? snapshot.queued
  // An instance with an offer still waits while the ACCEPT travels. Marathon calls it 'Provisioned' by then.
  const isKnownToMaster = (taskId: string) => taskHistoryStepAt(moment, framework, taskId) !== undefined
  const inTransit = tasks.filter(({ id, condition }) => condition === 'Provisioned' && !isKnownToMaster(id))
  const count = withoutOffer + inTransit.length
  const oldCount = tasks.filter(({ condition, leaves }) => condition === 'Scheduled' && leaves).length
  const hasBothVersions = oldCount > 0 && oldCount < count
  return count > 0 ? [{ owner, count, ...(hasBothVersions && { oldCount }), need: needOf(demand) }] : []
}

/** Counts all tasks that the framework lacks. They may differ in size, so the need shown is that of the first. */
function waitingOfBatch(moment: TraceMoment, spec: BatchSpec): Waiting[] {
  const taskCount = spec.tasks.reduce((sum, job) => sum + initialCount(job), 0)
  if (taskCount > MAX_BATCH_TASKS || !hasStarted(moment, spec.id)) return []
  // Each entry is a task's definition, with the `count` of its copies that are missing.
  const { missing } = summarizeBatchTasks(moment, spec)
  const [firstMissing] = missing
  if (!firstMissing) return []
  const count = missing.reduce((sum, tasks) => sum + tasks.count, 0)
  return [
    {
      owner: { framework: spec.id, app: null },
      count,
      need: needOf(demandOfTask(firstMissing.task, firstMissing.count)),
    },
  ]
}

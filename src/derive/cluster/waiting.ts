/** Lists the instances and tasks that wait for an offer at the playback position, for the cluster panel. */
import type { BatchSpec } from '#model/scenario/types.ts'
import type { Series } from '#model/trace/store.ts'
import type { Owner } from '../trace/owners.ts'
import { seriesIndex } from '../trace/seriesIndex.ts'
import { type Demand, demandOfApp, demandOfTask } from '#model/demand.ts'
import { hasStarted } from '../why/connections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { demandOfProcess } from '../why/processDemand.ts'
import { type Amounts, mapAmounts } from './amounts.ts'
import { appPointOf } from './apps.ts'
import { appHead } from '#model/trace/appPoints.ts'
import { summarizeBatchTasks } from '../why/batchTasks.ts'
import { stepOfTask } from '../why/taskReality.ts'

export interface Waiting {
  readonly owner: Owner
  readonly count: number
  /** Resources of one instance. */
  readonly need: Amounts
}

/** The tasks of larger batch frameworks are not counted, because that takes longer than an animation frame. */
const MAX_BATCH_TASKS = 2000

const queuedCounts = new WeakMap<Series, { readonly snapshotId: number | undefined; readonly count: number }>()

/** At most `limit` apps (newest first) and batch frameworks. `more` counts the queued apps that are left out. */
export function waitingAt(moment: TraceMoment, limit: number): { readonly shown: Waiting[]; readonly more: number } {
  const queuedApps = seriesIndex(moment.trace)
    .withTopic('app')
    .filter((series) => queuedCountAt(moment, series) > 0)
  const batches = moment.scenario.frameworks.filter((spec) => spec.kind === 'batch')
  const shown: Waiting[] = []
  while (shown.length < limit && queuedApps.length > 0) {
    // The series is named `app/FRAMEWORK/APP`, and an app's id may contain slashes.
    const [, framework = '', ...app] = (queuedApps.pop() as Series).name.split('/')
    shown.push(...waitingOfApp(moment, { framework, app: app.join('/') }))
  }
  for (const spec of batches) if (shown.length < limit) shown.push(...waitingOfBatch(moment, spec))
  return { shown, more: queuedApps.length }
}

/** Reads the count without parsing the app's snapshot in the trace, which may be tens of kilobytes long. */
function queuedCountAt({ trace, ordinal }: TraceMoment, series: Series): number {
  const pointIndex = trace.pointAt(series, ordinal)
  const snapshotId = series.points[pointIndex]
  const cached = queuedCounts.get(series)
  if (cached && cached.snapshotId === snapshotId) return cached.count
  const count = pointIndex < 0 ? 0 : (appHead(trace, series, pointIndex)?.queued ?? 0)
  queuedCounts.set(series, { snapshotId, count })
  return count
}

/** A demand holds its scalars in thousandths. */
function needOf({ scalars, anyPorts, fixedPorts }: Demand): Amounts {
  return mapAmounts((measure) => (measure === 'ports' ? anyPorts + fixedPorts.length : scalars[measure] / 1000))
}

/** An instance waits until the master has accepted its launch. */
function waitingOfApp(moment: TraceMoment, owner: Owner): Waiting[] {
  const { framework, app } = owner
  const snapshot = appPointOf(moment, owner)
  // A snapshot without a Marathon definition belongs to a BCS process.
  const demand = snapshot?.app ? demandOfApp(snapshot.app, null) : demandOfProcess(moment, framework, app ?? '')
  if (!snapshot || !demand) return []
  const isKnownToMaster = (id: string) => Boolean(stepOfTask(moment, framework, id))
  const inTransit = snapshot.tasks.filter(({ id, condition }) => condition === 'Provisioned' && !isKnownToMaster(id))
  const withoutOffer = snapshot.unmatched ?? snapshot.queued
  const count = withoutOffer + inTransit.length
  return count > 0 ? [{ owner, count, need: needOf(demand) }] : []
}

function waitingOfBatch(moment: TraceMoment, spec: BatchSpec): Waiting[] {
  const taskCount = spec.tasks.reduce((sum, { count }) => sum + (count ?? 1), 0)
  if (taskCount > MAX_BATCH_TASKS || !hasStarted(moment, spec.id)) return []
  const { missing } = summarizeBatchTasks(moment, spec)
  const [next] = missing
  if (!next) return []
  const count = missing.reduce((sum, tasks) => sum + tasks.count, 0)
  return [{ owner: { framework: spec.id, app: null }, count, need: needOf(demandOfTask(next.task, next.count)) }]
}

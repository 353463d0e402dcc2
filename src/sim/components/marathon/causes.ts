/**
 * Writes notes to the trace's `causes` series, which later explains why tasks started and ended: changes of a workload
 * (an app or pod), launches, and results of Marathon's own checks. A note's `key` is the app's `configVersion`.
 */
import { fieldChanges } from '#model/fieldChanges.ts'
import { isMesosLevel } from '#model/marathon/migrate.ts'
import { podJson, healthCheckOf } from '#model/marathon/writePod.ts'
import type { App } from '#model/marathon/shape.ts'
import { isConfigChange, isReordering } from '#model/marathon/update.ts'
import { appJson } from '#model/marathon/write.ts'
import type { Checker, CheckResult, DefinitionNote, FieldChange, WorkloadNote } from '#model/trace/causes.ts'
import { declinesSeries, type WaitingApp } from '#model/trace/series.ts'
import { recordCause } from '../causes.ts'
import { isInDeployment, type LauncherEntry, type MarathonApi } from './data.ts'
import type { OfferRound } from './fit.ts'
import { updateCounts } from './instanceCounts.ts'
import type { InstanceRecord, RunSpec, TaskRecord } from './store.ts'
import { isGone, unpassedCheck } from './appStatus.ts'

/** An app that is no longer stored is `deleted` while its instances are being stopped, and `gone` afterwards. */
function presenceOf({ data }: MarathonApi, id: string): WorkloadNote['presence'] {
  if (data.store.apps.has(id)) return 'present'
  return !isInDeployment(data, id) && isGone(data, id) ? 'gone' : 'deleted'
}

function noteWorkload(api: MarathonApi, id: string, definition?: DefinitionNote): void {
  const { data } = api
  const app = data.store.apps.get(id)?.app
  const wanted = app?.instances ?? 0
  const deploying = isInDeployment(data, id)
  const presence = presenceOf(api, id)
  const fingerprint = `${wanted} ${deploying} ${presence}`
  if (!definition && data.writtenNotes.get(id) === fingerprint) return // Unchanged since the last note.
  data.writtenNotes.set(id, fingerprint)
  const about = { framework: data.framework, id, kind: app?.pod ? 'pod' : 'app' } as const
  recordCause(api, { note: 'workload', ...about, wanted, deploying, presence, ...(definition && { definition }) })
}

/** The app's JSON without its number of instances, so that scaling does not count as a changed field. */
function documentOf(app: App): unknown {
  return app.pod ? { ...podJson(app), scaling: null } : { ...appJson(app), instances: null }
}

/** An update sets a health check's missing `portIndex` to 0. That is Marathon's change, not the user's. */
function isFilledInPortIndex({ path, from, to }: FieldChange): boolean {
  return path.endsWith('.portIndex') && (from ?? 0) === (to ?? 0)
}

function definitionNoteOf(
  api: MarathonApi,
  spec: RunSpec,
  before: RunSpec | undefined,
  isRollback: boolean,
): DefinitionNote {
  const { app, configVersion: key } = spec
  if (!before) return { key, cause: 'created', changes: [] }
  if (!isConfigChange(before.app, app)) return { key, cause: 'restart', changes: [] }
  const changes = fieldChanges(documentOf(before.app), documentOf(app)).filter(
    (change) => !isFilledInPortIndex(change) && !isReordering(before.app, app, change.path),
  )
  if (!isRollback) return { key, cause: 'update', changes }
  const earlier = api.data.store.versions.get(app.id)?.findLast((stored) => !isConfigChange(stored.app, app))
  return { key, cause: 'rollback', changes, ...(earlier && { restores: earlier.configVersion }) }
}

/** Called when a change of an app is stored. */
export function recordAppChangeCause(
  api: MarathonApi,
  id: string,
  before: RunSpec | undefined,
  isRollback: boolean,
): void {
  if (!api.recordsSeries) return
  const spec = api.data.store.apps.get(id)
  const hasNewConfig = spec !== undefined && spec.configVersion !== before?.configVersion
  noteWorkload(api, id, hasNewConfig ? definitionNoteOf(api, spec, before, isRollback) : undefined)
}

/** Called when Marathon starts with the apps of the scenario, and without the store of an earlier process. */
export function noteInitialApps(api: MarathonApi): void {
  const { framework, store } = api.data
  recordCause(api, { note: 'fresh', framework })
  for (const id of store.apps.keys()) recordAppChangeCause(api, id, /* before */ undefined, /* isRollback */ false)
}

function hasMarathonChecks({ healthChecks, readinessChecks }: App): boolean {
  return readinessChecks.length > 0 || !healthChecks.every(isMesosLevel)
}

export function noteLaunch(api: MarathonApi, { app, configVersion: key }: RunSpec, task: TaskRecord): void {
  const { pod } = app
  const byMarathon: readonly Checker[] = hasMarathonChecks(app) ? ['scheduler'] : []
  const mesosTasks = task.containers ?? [task] // A pod has one Mesos task per container.
  for (const [index, { id }] of mesosTasks.entries()) {
    const container = pod?.containers[index]
    const hasMesosCheck =
      pod && container ? healthCheckOf(container, pod) !== null : app.healthChecks.some(isMesosLevel)
    const checkers: readonly Checker[] = hasMesosCheck ? ['executor', ...byMarathon] : byMarathon
    const hasCheck = {
      healthy: hasMesosCheck || !app.healthChecks.every(isMesosLevel),
      ready: app.readinessChecks.length > 0,
    }
    const needs = (['healthy', 'ready'] as const).filter((need) => hasCheck[need])
    const about = { framework: api.data.framework, task: id }
    recordCause(api, { note: 'launch', ...about, key, checkers, ...(needs.length > 0 && { needs }) })
  }
}

/** Limits the size of a trace in which hundreds of apps decline thousands of offers. The newest apps are kept. */
const MAX_APPS_PER_DECLINE = 50

/** Records why each app that is still waiting does not use an offer. A rerun for one app's diagnosis needs no record. */
export function recordDecline(
  api: MarathonApi,
  offer: string,
  launchers: readonly LauncherEntry[],
  mismatches?: OfferRound['mismatches'],
): void {
  if (!api.recordsSeries || api.focus !== null) return
  const waiting = launchers.filter(({ scheduled }) => scheduled.size > 0)
  if (waiting.length === 0) return
  const apps = waiting
    .slice(-MAX_APPS_PER_DECLINE)
    .map(({ app: id, launchable }): WaitingApp =>
      launchable.size > 0 ? { id, ...mismatches?.get(id) } : { id, isDelayed: true },
    )
  const omittedApps = waiting.length - apps.length
  api.recordPoint(declinesSeries(api.data.framework), 1, { offer, apps, ...(omittedApps > 0 && { omittedApps }) })
}

function checkResultOf(api: MarathonApi, instance: InstanceRecord): CheckResult {
  if (instance.healthy === false) return 'failed'
  return unpassedCheck(api, instance) === undefined ? 'passed' : 'pending'
}

/** Unlike `checkResultOf`, this ignores timeouts and the grace period, and survives a restart of Marathon. */
function probeResultOf(api: MarathonApi, app: App, task: TaskRecord): CheckResult {
  const answers = app.healthChecks.flatMap((check, index) => (isMesosLevel(check) ? [] : [task.answers?.[index]]))
  if (answers.includes(false)) return 'failed'
  // Readiness is checked only during a deployment.
  const needsNoReadiness = app.readinessChecks.length === 0 || !isInDeployment(api.data, app.id)
  task.wasReady ||= needsNoReadiness || api.data.readyTasks.has(task.id)
  return task.wasReady && !answers.includes(undefined) ? 'passed' : 'pending'
}

/** Called when a task has answered one of Marathon's own checks, or may no longer need to. */
export function noteProbes(api: MarathonApi, { task, spec }: InstanceRecord): void {
  if (!task || !api.recordsSeries) return
  const result = probeResultOf(api, spec.app, task)
  if (result === 'pending' || result === task.notedProbe) return
  task.notedProbe = result
  recordCause(api, { note: 'probe', framework: api.data.framework, task: task.id, by: 'scheduler', result })
}

function noteMarathonChecks(api: MarathonApi, instance: InstanceRecord): void {
  const { task, condition, spec } = instance
  if (!task || condition !== 'Running' || !hasMarathonChecks(spec.app)) return
  noteProbes(api, instance)
  const result = checkResultOf(api, instance)
  if (result === task.notedCheck) return
  task.notedCheck = result
  recordCause(api, { note: 'check', framework: api.data.framework, task: task.id, by: 'scheduler', result })
}

/** Called at the end of an event, for the apps that it has changed. It also updates their counts. */
export function noteChangedApps(api: MarathonApi): void {
  if (!api.recordsSeries) return
  for (const id of api.data.changedApps) {
    noteWorkload(api, id)
    for (const instance of updateCounts(api.data, id)) noteMarathonChecks(api, instance)
  }
}

/**
 * Writes a point (a sample of the app's state) to the trace for each Marathon app that an event has changed.
 *
 * To explain why an app does not run, the simulator reruns the scenario, unchanged or with a fix such as a new agent.
 * These reruns set `api.focus` to that app, and write less in order to be fast.
 */
import { instancesSeries } from '#model/trace/appPoints.ts'
import { appSeries } from '#model/trace/series.ts'
import { type MarathonApi, type MarathonData, isInDeployment } from './data.ts'
import { documentOf } from './offerDetails.ts'
import { appPoint } from './appPoint.ts'

export function writeAppPoints(api: MarathonApi): void {
  if (api.recordsSeries) {
    for (const id of api.data.changedApps) if (isInFocus(api, id)) writeIfChanged(api, id)
  }
  api.data.changedApps.clear()
}

/** The first point of each version of an app also contains the app's document. */
function writeIfChanged(api: MarathonApi, id: string): void {
  const { store, writtenPoints, framework } = api.data
  const point = appPoint(api, id)
  // A large app lists only its first instances, which most events leave alone. They get a series of their own.
  const tasks = point.tasksOmitted > 0 && point.tasks.length > 0 ? JSON.stringify(point.tasks) : null
  const tasksSeries = instancesSeries(api.data.id, id)
  const text = JSON.stringify(tasks === null ? point : { ...point, tasks: tasksSeries })
  const spec = store.apps.get(id)
  const version = spec?.version ?? null
  const previous = writtenPoints.get(id)
  const isNewVersion = previous?.version !== version
  if (previous?.text === text && previous.tasks === tasks && !isNewVersion) return
  if (tasks !== null && tasks !== previous?.tasks) api.recordJsonPoint(tasksSeries, point.tasks.length, tasks)
  writtenPoints.set(id, { text, tasks, version })
  // `appPoint` carries this time over to the next point. It is stored, because a deletion outlasts a restart.
  if (point.stopSinceMs === undefined) store.stopAwaitedSince.delete(id)
  else store.stopAwaitedSince.set(id, point.stopSinceMs)
  const document = spec && isNewVersion ? documentOf(spec) : null
  // Inserts the document before the closing brace, to avoid serializing the point twice.
  const json = document === null ? text : `${text.slice(0, -1)},"app":${JSON.stringify(document)}}`
  api.recordJsonPoint(appSeries(framework, id), /* value */ point.wanted, json)
}

/** A rerun records its own app. Without a fix it also records deploying apps, which may be what blocks its app. */
function isInFocus({ focus, data }: MarathonApi, id: string): boolean {
  if (focus === null || focus.app === id) return true
  const isWithoutFix = focus.serving < 0 // Only a rerun with a fix has an instance count to beat; others have -1.
  return isWithoutFix && isInDeployment(data, id)
}

/** Marks the apps with waiting instances as changed when the launch tokens are exhausted or available again. */
export function markAppsAwaitingTokens(data: MarathonData): void {
  const areExhausted = data.launchTokens <= 0
  if (areExhausted === data.wereTokensExhausted) return
  data.wereTokensExhausted = areExhausted
  for (const { app, scheduled } of data.launchers.values()) if (scheduled.size > 0) data.changedApps.add(app)
}

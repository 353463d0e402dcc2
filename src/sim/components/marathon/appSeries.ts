/**
 * Writes a point (a sample of the app's state) to the trace for each Marathon app that an event has changed.
 *
 * To explain why an app does not run, the simulator reruns the scenario, unchanged or with a fix such as a new agent.
 * These reruns set `api.focus` to that app, and write less in order to be fast.
 */
import { byAgent, unusedOffersSeries } from '#model/trace/appPoints.ts'
import { appSeries } from '#model/trace/series.ts'
import { type MarathonApi, type MarathonData, isInDeployment } from './data.ts'
import { documentOf } from './offerDetails.ts'
import { appPoint, type LoggedAppPoint } from './appPoint.ts'
import { updateInstanceLog } from './instanceList.ts'

export function writeAppPoints(api: MarathonApi): void {
  if (api.recordsSeries) {
    for (const id of api.data.changedApps) if (isInFocus(api, id)) writeIfChanged(api, id)
  }
  api.data.changedApps.clear()
}

/** A point holds this many offers itself. */
const MAX_INLINE_OFFERS = 20

/**
 * A large app has a point for each of thousands of events, most of which change little or nothing in its offers. So
 * these go to a series of their own, which the `stored` point names (`model/trace/appPoints.ts`).
 */
function withoutLongOffers({ data, focus }: MarathonApi, point: LoggedAppPoint) {
  const { id, offers = [] } = point
  const hasLongOffers = focus === null && offers.length > MAX_INLINE_OFFERS
  const logged = { series: unusedOffersSeries(data.id, id), count: offers.length }
  const stored = {
    ...point,
    ...(point.offers && { offers: hasLongOffers ? logged : offers.toSorted(byAgent) }),
  }
  return { stored, offers: hasLongOffers ? offers : [] }
}

/** The first point of each version of an app also contains the app's document. */
function writeIfChanged(api: MarathonApi, id: string): void {
  const { store, writtenPoints, framework } = api.data
  const point = appPoint(api, id)
  const { stored, offers } = withoutLongOffers(api, point)
  const text = JSON.stringify(stored)
  const spec = store.apps.get(id)
  const version = spec?.version ?? null
  const previous = writtenPoints.get(id)
  const isNewVersion = previous?.version !== version
  const hasNewTasks = typeof point.tasks === 'string' && updateInstanceLog(api, id, point.tasks)
  if (previous?.text === text && !hasNewTasks && !isNewVersion) return
  const loggedCount = previous?.newestOffer ? offers.lastIndexOf(previous.newestOffer) + 1 : 0
  for (const offer of offers.slice(loggedCount)) api.recordPoint(unusedOffersSeries(api.data.id, id), 1, offer)
  writtenPoints.set(id, { text, version, newestOffer: offers.at(-1) })
  // `appPoint` carries this time over to the next point. It is stored, because a deletion outlasts a restart.
  if (point.stopSinceMs === undefined) store.stopAwaitedSince.delete(id)
  else store.stopAwaitedSince.set(id, point.stopSinceMs)
  const document = spec && isNewVersion ? documentOf(spec) : null
  // Inserts the document before the closing brace, to avoid serializing the point twice.
  const json = document === null ? text : `${text.slice(0, -1)},"app":${JSON.stringify(document)}}`
  api.recordJsonPoint(appSeries(framework, id), /* value */ point.wanted, json)
}

/** Has the next point contain the document, also after an edit of a pod that has kept its version. */
export function markDefinitionChanged(data: MarathonData, id: string): void {
  const written = data.writtenPoints.get(id)
  if (written) data.writtenPoints.set(id, { ...written, version: null })
  data.changedApps.add(id)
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

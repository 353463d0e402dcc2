/**
 * Collects the details with which the UI explains why an app's waiting instances match no offer. They become fields of
 * an `AppPoint`, the snapshot of an app that is recorded during a run. They are read from the app's launcher
 * (Marathon's TaskLauncherActor), which knows the versions that wait to be launched and the offers that did not fit.
 */
import { appJson } from '#model/marathon/write.ts'
import { podJson } from '#model/marathon/writePod.ts'
import { type AppPoint, MAX_OFFERS_SHOWN } from '#model/trace/series.ts'
import { instancesOf, type LauncherEntry, type MarathonData } from './data.ts'
import { instancesForConstraints } from './fit.ts'
import { funnelSteps, lastOffersFunnel } from './funnel.ts'
import type { RunSpec } from './store.ts'

/** The JSON definition of an app or pod. */
export function documentOf(spec: RunSpec): object {
  const document = appJson(spec.app, { ...spec, lastConfigChangeAt: spec.configVersion })
  return spec.app.pod ? { ...document, pod: podJson(spec.app) } : document
}

/**
 * The statistics of `GET /v2/queue`. A funnel counts the offers that passed each step of the matching. The offers are
 * still in the order of their arrival.
 */
export function offerStatistics(
  entry: LauncherEntry | undefined,
): Pick<AppPoint, 'funnel' | 'funnelLastOffers' | 'offers'> {
  if (!entry || entry.funnel.processed === 0) return {}
  return {
    funnel: funnelSteps(entry.funnel),
    funnelLastOffers: funnelSteps(lastOffersFunnel(entry)),
    offers: [...entry.lastUnusedOffers.values()].slice(-MAX_OFFERS_SHOWN),
  }
}

/**
 * Returns what the UI needs, besides the app's definition, to understand how offers are matched:
 * - `placedOn`: the agent of each instance that constraints such as UNIQUE take into account.
 * - `outdated`: the older definition that offers are matched against, if only instances of older configurations wait.
 */
export function placementsAndOutdatedSpec(data: MarathonData, app: string): Pick<AppPoint, 'outdated' | 'placedOn'> {
  const waitingSpecs = [...(data.launchers.get(app)?.versions.values() ?? [])].map(({ spec }) => spec)
  const current = waitingSpecs.find(({ configVersion }) => configVersion === data.store.apps.get(app)?.configVersion)
  const spec = current ?? waitingSpecs[0]
  if (!spec) return {}
  const placedOn = instancesForConstraints(data, spec).flatMap(({ task }) => task?.placement.agent ?? [])
  return { ...(placedOn.length > 0 && { placedOn }), ...(!current && { outdated: { document: documentOf(spec) } }) }
}

/**
 * Maps each agent whose last offer failed a GROUP_BY constraint to the text of that constraint.
 *
 * This is needed only if the scenario reproduces Marathon's bugs (`asImplemented`). GROUP_BY then reads the app's
 * instance count from an instance that is already placed: after scaling from 2 to 6, it may still plan for 2. So the UI
 * cannot compute the refused agents from the app's definition.
 */
export function agentsFailingGroupBy(data: MarathonData, app: string): Pick<AppPoint, 'excluded'> {
  if (!data.spec.asImplemented) return {}
  // Offers from before the last change of an instance were matched against other placements, so they are ignored.
  const lastChangeAt = instancesOf(data, app).reduce((last, instance) => Math.max(last, instance.since), 0)
  const unusedOffers = [...(data.launchers.get(app)?.lastUnusedOffers.values() ?? [])]
  const refusals = unusedOffers.flatMap(({ agent, at, reasons }) => {
    const constraintText = reasons.find(({ reason }) => reason === 'UnfulfilledConstraint')?.needed
    return at >= lastChangeAt && constraintText?.includes('GROUP_BY') ? [[agent, constraintText] as const] : []
  })
  return refusals.length === 0 ? {} : { excluded: Object.fromEntries(refusals) }
}

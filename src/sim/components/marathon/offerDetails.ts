/** Builds the fields of an app's recorded snapshot (`AppPoint`) that tell why its waiting instances match no offer. */
import { normalisedApp } from '#model/marathon/write.ts'
import { podJson } from '#model/marathon/writePod.ts'
import { type AppPoint, MAX_OFFERS_SHOWN } from '#model/trace/series.ts'
import { instancesOf, type LauncherEntry, type MarathonData } from './data.ts'
import { instancesForConstraints } from './fit.ts'
import { funnelSteps, lastOffersFunnel } from './funnel.ts'
import type { RunSpec } from './store.ts'

/** The JSON definition of an app or pod. */
export function documentOf(spec: RunSpec): object {
  const document = normalisedApp(spec.app, { ...spec, lastConfigChangeAt: spec.configVersion })
  return spec.app.pod ? { ...document, pod: podJson(spec.app) } : document
}

/** The statistics of `GET /v2/queue`. A funnel counts the offers that passed each step of the matching. */
export function offerStatistics(
  entry: LauncherEntry | undefined,
): Pick<AppPoint, 'funnel' | 'funnelLastOffers' | 'offers'> {
  if (!entry || entry.funnel.processed === 0) return {}
  return {
    funnel: funnelSteps(entry.funnel),
    funnelLastOffers: funnelSteps(lastOffersFunnel(entry)),
    offers: [...entry.lastUnusedOffers.values()].slice(-MAX_OFFERS_SHOWN).sort((a, b) => (a.agent < b.agent ? -1 : 1)),
  }
}

/**
 * What offers are matched with. `placedOn`: the agents of the instances that count for constraints. `outdated`: the
 * definition of the waiting instances, if none of them has the app's current configuration.
 */
export function placementsAndOutdatedSpec(data: MarathonData, app: string): Pick<AppPoint, 'outdated' | 'placedOn'> {
  const specs = [...(data.launchers.get(app)?.versions.values() ?? [])].map(({ spec }) => spec)
  const current = specs.find(({ configVersion }) => configVersion === data.store.apps.get(app)?.configVersion)
  const spec = current ?? specs[0]
  if (!spec) return {}
  const placedOn = instancesForConstraints(data, spec).flatMap(({ task }) => task?.placement.agent ?? [])
  return { ...(placedOn.length > 0 && { placedOn }), ...(!current && { outdated: { document: documentOf(spec) } }) }
}

/**
 * The agents that failed GROUP_BY since an instance last changed. Marathon's last release, which the scenario selects
 * with `asImplemented`, takes the target count for GROUP_BY from a placed instance, where it may be outdated. The app's
 * definition then does not tell which agents are refused.
 */
export function agentsFailingGroupBy(data: MarathonData, app: string): Pick<AppPoint, 'excluded'> {
  if (!data.spec.asImplemented) return {}
  const changedAt = instancesOf(data, app).reduce((last, { since }) => Math.max(last, since), 0)
  const unmet = [...(data.launchers.get(app)?.lastUnusedOffers.values() ?? [])].flatMap(({ agent, at, reasons }) => {
    const needed = reasons.find(({ reason }) => reason === 'UnfulfilledConstraint')?.needed
    return at >= changedAt && needed?.includes('GROUP_BY') ? [[agent, needed] as const] : []
  })
  return unmet.length === 0 ? {} : { excluded: Object.fromEntries(unmet) }
}

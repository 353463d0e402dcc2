/** REST responses for launch queue and deployments. Source: QueueInfoConversion.scala, DeploymentsResource.scala. */
import { formatIso, type SimTime } from '#base/units.ts'
import { delayedUntil } from '../backoff.ts'
import type { LauncherEntry, MarathonData } from '../data.ts'
import type { DeploymentRecord } from '../store.ts'
import { funnelSteps, lastOffersFunnel, emptyFunnel } from '../funnel.ts'
import { readinessOf, specJson } from './apps.ts'
import { actionBody, isPodIn, stepBody } from '../plan.ts'
import { timeMember } from './tasks.ts'
import type { MarathonView } from './view.ts'
import { queuedInstances } from '../appStatus.ts'

function offersSummary(launcher: LauncherEntry | undefined): object {
  const funnel = launcher?.funnel ?? emptyFunnel() // Counts the app's offers by the first check that they failed.
  const declined = Object.values(funnel.declined).reduce((sum, count) => sum + count, 0)
  return {
    processedOffersCount: funnel.processed,
    unusedOffersCount: declined,
    ...timeMember('lastUnusedOfferAt', launcher?.lastUnusedAt),
    ...timeMember('lastUsedOfferAt', launcher?.lastUsedAt),
    rejectSummaryLastOffers: funnelSteps(launcher ? lastOffersFunnel(launcher) : emptyFunnel()),
    rejectSummaryLaunchAttempt: funnelSteps(funnel),
  }
}

/** The unused offers. The simulated Marathon stores only agent, reasons and time of an offer. */
function lastUnused(launcher: LauncherEntry | undefined, hosts: MarathonView['hosts']): readonly object[] {
  return [...(launcher?.lastUnusedOffers.values() ?? [])].map(({ agent, at, reasons }) => ({
    offer: { hostname: hosts.get(agent) ?? agent },
    reason: reasons.map(({ reason }) => reason),
    timestamp: formatIso(at),
  }))
}

/** Marathon compares whole seconds, so an app is overdue 1 s after its backoff. Source: LaunchStats.scala, queueDelay. */
function delayJson(until: SimTime | null, now: SimTime): object {
  const seconds = Math.trunc(((until ?? now) - now) / 1000)
  return { timeLeftSeconds: Math.max(0, seconds), overdue: until === null || seconds < 0 }
}

function queueItem({ data, now, hosts }: MarathonView, id: string, withOffers: boolean): object | null {
  const queued = queuedInstances(data, id)
  const [first] = queued
  const spec = data.store.apps.get(id) ?? first?.spec
  if (!first || !spec) return null
  const launcher = data.launchers.get(id)
  return {
    // Without `role`, which Marathon returns since 1.9, because python-marathon rejects unknown members.
    count: queued.length,
    delay: delayJson(delayedUntil(data, spec), now),
    since: formatIso(Math.min(...queued.map(({ since }) => since))),
    processedOffersSummary: offersSummary(launcher),
    ...(withOffers ? { lastUnusedOffers: lastUnused(launcher, hosts) } : {}),
    [spec.app.pod ? 'pod' : 'app']: specJson(spec),
  }
}

/** `GET /v2/queue`. */
export function queueAnswer(view: MarathonView, embeds: readonly string[]): object {
  const withOffers = embeds.includes('lastUnusedOffers')
  return { queue: [...view.data.instancesByApp.keys()].flatMap((id) => queueItem(view, id, withOffers) ?? []) }
}

function deploymentJson(data: MarathonData, plan: DeploymentRecord): object {
  const { id, version, affectedApps, steps } = plan
  const stepIndex = data.progress.get(id)?.stepIndex ?? 0
  const isPod = (appId: string) => isPodIn(plan, appId)
  return {
    id,
    version: formatIso(version),
    affectedApps: affectedApps.filter((appId) => !isPod(appId)),
    affectedPods: affectedApps.filter(isPod),
    steps: steps.map((actions) => stepBody(plan, actions)),
    currentActions: (steps[stepIndex] ?? []).map((action) => ({
      ...actionBody(plan, action),
      readinessCheckResults: readinessOf(data, action.app),
    })),
    currentStep: Math.min(stepIndex + 1, steps.length),
    totalSteps: steps.length,
  }
}

/** `GET /v2/deployments`. */
export function deploymentsAnswer({ data }: MarathonView): readonly object[] {
  return [...data.store.deployments.values()].map((plan) => deploymentJson(data, plan))
}

/** Launch queue and deployments. Source: QueueInfoConversion.scala, DeploymentsResource.scala. */
import { formatIso, type SimTime } from '#base/units.ts'
import { queuedOf } from '../appPoint.ts'
import { delayedUntil } from '../backoff.ts'
import type { LauncherBook, MarathonBooks } from '../books.ts'
import type { DeploymentRecord } from '../store.ts'
import { funnelSteps, lastOffersFunnel, makeFunnel } from '../funnel.ts'
import { readinessOf, specJson } from './apps.ts'
import { actionBody, isPodIn, stepBody } from '../plan.ts'
import { timeMember } from './tasks.ts'
import type { MarathonView } from './view.ts'

function offersSummary(book: LauncherBook | undefined): object {
  const funnel = book?.funnel ?? makeFunnel()
  const declined = Object.values(funnel.declined).reduce((sum, count) => sum + count, 0)
  return {
    processedOffersCount: funnel.processed,
    unusedOffersCount: declined,
    ...timeMember('lastUnusedOfferAt', book?.lastUnusedAt),
    ...timeMember('lastUsedOfferAt', book?.lastUsedAt),
    rejectSummaryLastOffers: funnelSteps(book ? lastOffersFunnel(book) : makeFunnel()),
    rejectSummaryLaunchAttempt: funnelSteps(funnel),
  }
}

/** The unused offers. The simulated Marathon stores only agent, reasons and time of an offer. */
function lastUnused(book: LauncherBook | undefined): readonly object[] {
  return [...(book?.unused.values() ?? [])].map(({ agent, at, reasons }) => ({
    offer: { hostname: agent },
    reason: reasons.map(({ reason }) => reason),
    timestamp: formatIso(at),
  }))
}

/** Marathon compares whole seconds, so an app is overdue 1 s after its backoff. Source: LaunchStats.scala, queueDelay. */
function delayJson(until: SimTime | null, now: SimTime): object {
  const seconds = Math.trunc(((until ?? now) - now) / 1000)
  return { timeLeftSeconds: Math.max(0, seconds), overdue: until === null || seconds < 0 }
}

function queueItem({ books, now }: MarathonView, id: string, withOffers: boolean): object | [] {
  const queued = queuedOf(books, id)
  const [first] = queued
  const spec = books.store.apps.get(id) ?? first?.spec
  if (!first || !spec) return []
  const book = books.launchers.get(id)
  return {
    // Without `role`, which Marathon returns since 1.9, because python-marathon rejects unknown members.
    count: queued.length,
    delay: delayJson(delayedUntil(books, spec), now),
    since: formatIso(Math.min(...queued.map(({ since }) => since))),
    processedOffersSummary: offersSummary(book),
    ...(withOffers ? { lastUnusedOffers: lastUnused(book) } : {}),
    [spec.app.pod ? 'pod' : 'app']: specJson(spec),
  }
}

/** `GET /v2/queue`. */
export function queueAnswer(view: MarathonView, embeds: readonly string[]): object {
  const withOffers = embeds.includes('lastUnusedOffers')
  return { queue: [...view.books.byApp.keys()].flatMap((id) => queueItem(view, id, withOffers)) }
}

function deploymentJson(books: MarathonBooks, plan: DeploymentRecord): object {
  const { id, version, affectedApps, steps } = plan
  const at = books.progress.get(id)?.step ?? 0
  const isPod = (one: string) => isPodIn(plan, one)
  return {
    id,
    version: formatIso(version),
    affectedApps: affectedApps.filter((one) => !isPod(one)),
    affectedPods: affectedApps.filter(isPod),
    steps: steps.map((actions) => stepBody(plan, actions)),
    currentActions: (steps[at] ?? []).map((action) => ({
      ...actionBody(plan, action),
      readinessCheckResults: readinessOf(books, action.app),
    })),
    currentStep: Math.min(at + 1, steps.length),
    totalSteps: steps.length,
  }
}

/** `GET /v2/deployments`. */
export function deploymentsAnswer({ books }: MarathonView): readonly object[] {
  return [...books.store.deployments.values()].map((plan) => deploymentJson(books, plan))
}

/**
 * Counts the offers that an app could not use, as `GET /v2/queue` shows them. The counts form a funnel: of 10 offers, 3
 * may fail on the role, 5 of the remaining 7 on CPUs, and so on. Source: OfferMatchStatistics.scala;
 * docs/reference/marathon.md#queue-and-statistics.
 */
import { NO_MATCH_REASONS, type FunnelStep, type UnusedOffer } from '#model/trace/series.ts'
import type { Funnel, LauncherEntry } from './data.ts'

export function emptyFunnel(): Funnel {
  return { processed: 0, declined: {} }
}

/** All reasons in order. Each step processes the offers that the previous step did not decline. */
export function funnelSteps({ processed, declined }: Funnel): readonly FunnelStep[] {
  let left = processed
  const steps: FunnelStep[] = []
  for (const reason of NO_MATCH_REASONS) {
    steps.push({ reason, processed: left, declined: declined[reason] ?? 0 })
    left -= declined[reason] ?? 0
  }
  return steps
}

export function countUsedOffer(entry: LauncherEntry, now: number): void {
  entry.funnel.processed += 1
  entry.lastUsedAt = now
}

/** Counts an unused offer once, under its first reason. */
export function countUnusedOffer(entry: LauncherEntry, offer: UnusedOffer): void {
  count(entry.funnel, offer)
  entry.lastUnusedOffers.delete(offer.agent) // Deleting first keeps the map ordered from oldest to newest.
  entry.lastUnusedOffers.set(offer.agent, offer)
  entry.lastUnusedAt = offer.at
}

function count(funnel: Funnel, { reasons: [first] }: UnusedOffer): void {
  funnel.processed += 1
  if (first) funnel.declined[first.reason] = (funnel.declined[first.reason] ?? 0) + 1
}

/** The funnel of the newest unused offer of each agent. */
export function lastOffersFunnel({ lastUnusedOffers }: LauncherEntry): Funnel {
  const funnel = emptyFunnel()
  for (const offer of lastUnusedOffers.values()) count(funnel, offer)
  return funnel
}

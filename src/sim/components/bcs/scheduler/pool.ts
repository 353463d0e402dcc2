/**
 * The scheduler of Tencent BCS keeps offers instead of declining them: one per host, ranked by free resources. In the
 * simulator, a host's name is also the id that the scenario gives its agent. Source:
 * docs/reference/bcs.md#offers-and-launches.
 */
import { type Resources, scalarMilli } from '#model/resources.ts'
import { addedAgent } from '#model/scenario/action.ts'
import type { Effects } from '../../../kernel/definition.ts'
import { receiver } from '../../../kernel/handlers.ts'
import { toResources } from '../../resourceText.ts'
import type { BcsApi, Offer, PooledOffer } from './data.ts'
import * as calls from './calls.ts'

/** An offer may be used for `OFFER_VALID_MS`, and is declined after `OFFER_LIFE_MS`. */
export const OFFER_VALID_MS = 240_000
export const OFFER_LIFE_MS = 245_000
/** Time in which a host is not used after its agent was lost. */
export const LOST_AGENT_MS = 180_000

const timerOf = (host: string): string => `offerLife ${host}`

function removeFromPool(api: BcsApi, host: string): void {
  api.data.pool.delete(host)
  api.cancelTimer(timerOf(host))
}

/** All agents that have been added by now. Simplified: we read the scenario instead of asking the master. */
export function agentsSoFar({ scenario: { agents, actions }, now }: BcsApi) {
  const added = actions.flatMap((action) => (action.do === 'addAgent' && action.atMs <= now ? addedAgent(action) : []))
  return [...agents, ...added]
}

function score({ resources }: Offer, total: Resources = []): number {
  const offered = toResources(resources)
  const freeShare = (name: string): number => scalarMilli(offered, name) / Math.max(1, scalarMilli(total, name))
  return freeShare('cpus') + freeShare('mem')
}

/** Whether the agent of a host was lost a short while ago. */
export function isAvoided(api: BcsApi, host: string): boolean {
  return api.now - (api.data.lostAt.get(host) ?? -Infinity) < LOST_AGENT_MS
}

function isUsable(api: BcsApi, { offer, since }: PooledOffer): boolean {
  return api.now - since < OFFER_VALID_MS && !isAvoided(api, offer.hostname)
}

/** Usable offers, the one with the largest free share first; equal ones by hostname. */
export function rankedOffers(api: BcsApi): readonly Offer[] {
  const usable = [...api.data.pool.values()].filter((pooled) => isUsable(api, pooled)).map(({ offer }) => offer)
  const totals = new Map(agentsSoFar(api).map(({ id, resources }) => [id, resources]))
  const scored = usable.map((offer) => ({ offer, score: score(offer, totals.get(offer.hostname)) }))
  scored.sort((a, b) => b.score - a.score || (a.offer.hostname < b.offer.hostname ? -1 : 1))
  return scored.map(({ offer }) => offer)
}

const on = receiver<BcsApi, 'driver'>()

export const POOL_EFFECTS = {
  /** Adds offers to the pool. If a host already has one, both are declined, so that Mesos offers their sum. */
  addOffersToPool: on('OFFERS', (api, event) => {
    const { pool } = api.data
    for (const offer of event.body.offers) {
      const { hostname } = offer
      const pooled = pool.get(hostname)
      if (pooled) {
        removeFromPool(api, hostname)
        calls.decline(api, [pooled.offer.id, offer.id])
      } else {
        pool.set(hostname, { offer, since: api.now })
        api.startTimer(timerOf(hostname), OFFER_LIFE_MS, { type: 'offerLife', host: hostname }, { isBackground: true })
      }
    }
  }),
  declineExpiredOffer: (api, event) => {
    const host = event['host'] as string
    const pooled = api.data.pool.get(host)
    if (!pooled) return
    removeFromPool(api, host)
    calls.decline(api, [pooled.offer.id])
  },
  removeRescindedOffer: on('RESCIND', (api, { body: { offerId } }) => {
    for (const [host, { offer }] of api.data.pool) if (offer.id === offerId) removeFromPool(api, host)
  }),
  removeUsedOffer: (api, event) => removeFromPool(api, event['host'] as string),
  clearPool: (api) => {
    for (const host of api.data.pool.keys()) removeFromPool(api, host)
  },
  /** Notes when a host's agent was lost. FAILURE has only the agent id, so taskgroups and offers give the host. */
  noteLostAgent: on('FAILURE', (api, { body: { agentId, executorId } }) => {
    if (executorId !== undefined) return // Only an executor has failed, not its agent.
    const groupsOnAgent = [...api.data.store.groups.values()].filter(({ slaveId }) => slaveId === agentId)
    for (const { agent: host } of groupsOnAgent) api.data.lostAt.set(host, api.now)
    for (const [host, { offer }] of api.data.pool) if (offer.agentId === agentId) api.data.lostAt.set(host, api.now)
  }),
} satisfies Effects<BcsApi>

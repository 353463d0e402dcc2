/** A decline's card stays at a result while its app waits. By then an agent may lack something else than it did. */
import { insufficientResource } from '#model/shortages.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { explain } from '#facts/why/explain.ts'
import { mainMisfit } from '#facts/why/mainMisfit.ts'
import type { Declined } from './types.ts'

/** A card with more offers sums them up, and names few agents. */
const MAX_OFFERS = 20

/** Gives each agent the shortage that the cluster shows for it at this moment. */
export function withCurrentShortages(
  moment: TraceMoment,
  app: string,
  offers: readonly Declined[],
): readonly Declined[] {
  if (offers.length > MAX_OFFERS) return offers
  const findings = explain(moment, { app })
  return offers.map((offer) => {
    const { reason: then } = offer
    if (then?.kind !== 'misfit' || then.subject !== app || then.isOldVersion) return offer
    const agent = findings.agents.find((one) => one.agent === offer.agent && one.standing === 'active')
    const now = agent && mainMisfit(agent.misfits, findings)
    if (!now || !insufficientResource(now.reason) || !insufficientResource(then.reason)) return offer
    if (now.reason === then.reason && now.offered === then.offered) return offer
    const { reason, needed = '', offered = '' } = now
    return { ...offer, reason: { ...then, reason: reason as typeof then.reason, needed, offered }, hasChanged: true }
  })
}

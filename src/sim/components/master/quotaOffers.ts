/** Rescinds offers when a quota is set; no offer filter is installed. Source: quota_handler.cpp, _update. */
import { windowValues } from '#base/window.ts'
import { quantities } from '#model/resources.ts'
import { quantitiesOf } from '../../allocator/quantities.ts'
import type { MasterApi, OfferRecord } from './data.ts'
import { endOffer } from './offers.ts'
import { consumedQuota, isWithin } from './quota.ts'
import type { QuotaRecord } from './registry.ts'
import { offersOf, offersOn } from './offerIndex.ts'

/**
 * First rescinds the role's own offers until its consumed and offered resources are within the limits. Then rescinds
 * offers of other roles until the role's resources, including the rescinded ones, reach its guarantees. Resources that
 * are reserved and offered count twice: as consumed quota and as offered.
 */
export function rescindForQuota(api: MasterApi, role: string, quota: QuotaRecord): void {
  const { data } = api
  const isOwn = (offer: OfferRecord): boolean => isWithin(offer.role, role)
  // Consumed plus offered amounts of the role, by resource name.
  const held = consumedQuota(data, role)
  const addToHeld = (offer: OfferRecord, sign: 1 | -1): void => {
    for (const [name, amount] of quantities(offer.resources))
      held.set(name, Math.max(0, (held.get(name) ?? 0) + sign * amount))
  }
  for (const offer of windowValues(data.offers)) if (isOwn(offer)) addToHeld(offer, 1)

  const limits = [...quantitiesOf(quota.limits)]
  const isWithinLimits = (): boolean => limits.every(([name, limit]) => (held.get(name) ?? 0) <= limit)
  const offersInFrameworkOrder = [...data.frameworks.values()].flatMap((framework) => offersOf(data, framework))
  for (const offer of offersInFrameworkOrder.filter(isOwn)) {
    if (isWithinLimits()) break
    addToHeld(offer, -1)
    endOffer(api, offer, 'rescind')
  }

  const guarantees = [...quantitiesOf(quota.guarantees)]
  const meetsGuarantees = (): boolean => guarantees.every(([name, wanted]) => (held.get(name) ?? 0) >= wanted)
  for (const offer of [...data.agents.values()].flatMap(offersOn)) {
    if (meetsGuarantees()) break
    if (isOwn(offer)) continue
    addToHeld(offer, 1) // The freed resources become available to the role.
    endOffer(api, offer, 'rescind')
  }
}

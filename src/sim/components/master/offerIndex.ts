/** Finds outstanding offers by id, framework or agent. `data.offers` is a list indexed by the number in the id. */
import { valueAt, windowValues } from '#base/window.ts'
import type { Resources } from '#model/resources.ts'
import { sumResources } from '../resourceText.ts'
import type { FrameworkRecord, AgentRecord, OfferRecord, MasterData } from './data.ts'

/** Outstanding offer by id, or undefined. As a fast path, it first tries the offer after the one last found. */
export function findOffer(data: MasterData, id: string): OfferRecord | undefined {
  const guess = valueAt(data.offers, data.lastFoundOfferNumber + 1)
  const offer = guess?.id === id ? guess : valueAt(data.offers, numberAtEnd(id))
  if (offer?.id !== id) return undefined // Another master's offer may have the same number.
  data.lastFoundOfferNumber = offer.number
  return offer
}

const CHAR_CODE_OF_ZERO = 48

/** Number at the end of an id: 17 for `…-O17`. */
function numberAtEnd(id: string): number {
  let number = 0
  let place = 1
  for (let i = id.length - 1; i >= 0; i -= 1) {
    const digit = id.charCodeAt(i) - CHAR_CODE_OF_ZERO
    if (digit < 0 || digit > 9) break
    number += digit * place
    place *= 10
  }
  return number
}

/** Offers of a framework, oldest first. */
export function offersOf(data: MasterData, framework: FrameworkRecord): OfferRecord[] {
  if (framework.offerCount === 0) return []
  return windowValues(data.offers).filter((offer) => offer.framework === framework)
}

/** Offers of an agent, oldest first. */
export function offersOn({ offer, furtherOffers }: AgentRecord): OfferRecord[] {
  if (offer === null) return []
  return furtherOffers === null ? [offer] : [offer, ...furtherOffers]
}

export function offeredOn(agent: AgentRecord): Resources {
  return sumResources(offersOn(agent).map(({ resources }) => resources))
}

/** An agent mostly has one offer, so only a second one allocates the list `furtherOffers`. */
export function addOfferToAgent(agent: AgentRecord, offer: OfferRecord): void {
  if (agent.offer === null) agent.offer = offer
  else if (agent.furtherOffers === null) agent.furtherOffers = [offer]
  else agent.furtherOffers.push(offer)
}

export function removeOfferFromAgent(agent: AgentRecord, offer: OfferRecord): void {
  const rest = agent.furtherOffers?.filter((other) => other !== offer)
  if (agent.offer === offer) agent.offer = rest?.shift() ?? null
  agent.furtherOffers = rest?.length ? rest : null
}

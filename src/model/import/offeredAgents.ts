/** Reconstructs a cluster's agents from the unused offers in a saved response of Marathon's `GET /v2/queue`. */
import type { Fields } from '#base/json.ts'
import { formatResources, mergeRanges, normalise, type Range, type Resource, toMilli } from '../resources.ts'
import type { AgentDocument } from '../scenario/document.ts'
import { withExplicitPorts } from '../scenario/leaves.ts'
import { UniqueIds } from './dump/names.ts'
import { firstAttributes, objectAt, objectsAt, numberOf, textAt } from './dump/values.ts'
import type { Notes } from './note.ts'

/** The agents that made unused offers, each with the resources of its newest offer. */
export function offeredAgents(queueEntries: readonly Fields[], notes: Notes): readonly AgentDocument[] {
  const unused = queueEntries.flatMap((entry) => objectsAt(entry, 'lastUnusedOffers'))
  const offers = unused
    .toSorted((a, b) => Date.parse(textAt(a, 'timestamp')) - Date.parse(textAt(b, 'timestamp')) || 0)
    .map((entry) => objectAt(entry, 'offer'))
    .filter((offer) => Array.isArray(offer['resources']))
  const newestByAgent = new Map(offers.map((offer) => [textAt(offer, 'agentId', /* or else */ 'hostname'), offer]))
  const uniqueIds = new UniqueIds()
  uniqueIds.idFor('marathon') // Reserves the framework's id, so that no agent gets it.
  return [...newestByAgent].map(([agentId, offer]) => {
    const hostname = textAt(offer, 'hostname') || agentId
    const id = uniqueIds.idFor(hostname)
    const text = formatResources(normalise(objectsAt(offer, 'resources').flatMap(resourceOf)))
    const entries = objectsAt(offer, 'attributes').flatMap((attribute) => {
      const value = attribute['text'] ?? attribute['scalar']
      return typeof value === 'string' || typeof value === 'number'
        ? [[textAt(attribute, 'name'), String(value)] as const]
        : []
    })
    const { attributes, repeatedAttributes } = firstAttributes(entries)
    for (const attribute of repeatedAttributes) notes.add('attributeRepeated', `${id} (${attribute})`)
    return {
      id,
      resources: withExplicitPorts(text), // An offer without ports must not get an agent's default range.
      ...(entries.length === 0 ? {} : { attributes }),
      ...(hostname === id || hostname === '' ? {} : { hostname }),
    }
  })
}

/** A resource of an offer; `[]`, for `flatMap`, if its name or role is malformed. Source: offer.raml, OfferResource. */
function resourceOf(entry: Fields): Resource | [] {
  const [name, role] = [textAt(entry, 'name'), textAt(entry, 'role') || '*']
  if (!/^[A-Za-z][\w.-]*$/.test(name) || !/^[^\s(){}[\];:]+$/.test(role)) return []
  const ranges = objectsAt(entry, 'ranges').flatMap(({ begin, end }): readonly Range[] => {
    const [low, high] = [numberOf(begin), numberOf(end)]
    return low !== null && high !== null && low <= high ? [[low, high]] : []
  })
  const base = { name, role, revocable: false }
  return ranges.length > 0
    ? { ...base, milli: 0, ranges: mergeRanges(ranges) }
    : { ...base, milli: toMilli(numberOf(entry['scalar']) ?? 0), ranges: null }
}

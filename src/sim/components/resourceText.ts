/**
 * Converts resources between text (`cpus:2;mem:512`), used in messages, and arrays of entries, used in computations.
 * Both directions are cached, because an offer is sent, returned and sent again. The cache never changes a result.
 */
import {
  addResources,
  formatResources,
  resourcesOf,
  subtractResources,
  type Resources,
  withRole,
  NO_RESOURCES,
} from '#model/resources.ts'

const MAX_CACHED_TEXTS = 20_000
const entriesOf = new Map<string, Resources>()
const textOf = new WeakMap<Resources, string>()
/** The last conversion: consecutive calls are mostly for agents with equal resources. */
let newestEntries: Resources | null = null
let newestText = ''

/** Converts resources to text and caches both directions. */
export function resourceText(resources: Resources): string {
  if (resources === newestEntries) return newestText
  let text = textOf.get(resources)
  if (text === undefined) {
    text = formatResources(resources)
    textOf.set(resources, text)
    if (!entriesOf.has(text)) remember(text, resources)
  }
  newestEntries = resources
  newestText = text
  return text
}

/** Parses a text that our own code wrote. Throws if it is invalid. */
export function toResources(text: string): Resources {
  if (newestEntries !== null && text === newestText) return newestEntries
  let resources = entriesOf.get(text)
  if (resources === undefined) {
    resources = resourcesOf(text)
    remember(text, resources)
  }
  newestEntries = resources
  newestText = text
  return resources
}

function remember(text: string, resources: Resources): void {
  if (entriesOf.size >= MAX_CACHED_TEXTS) entriesOf.clear()
  entriesOf.set(text, resources)
}

/** Total resources of an agent after a reservation. Source: messages.proto, CheckpointResourcesMessage. */
export function withReserved(total: Resources, reserved: Resources): Resources {
  if (reserved.length === 0) return total
  return addResources(subtractResources(total, withRole(reserved, '*')), reserved)
}

export function sumResources(all: Iterable<Resources>): Resources {
  let sum = NO_RESOURCES
  for (const resources of all) sum = addResources(sum, resources)
  return sum
}

/** Values of Mesos in the format of its endpoints. Source: common/http.cpp, json. */
import { pushTo } from '#base/collections.ts'
import { parseAttributeValue } from '#model/attributes.ts'
import type { JsonObject } from '#model/marathon/jsonText.ts'
import { mergeRanges, type Range, type Resources, type Resource } from '#model/resources.ts'

function rangesText(ranges: readonly Range[]): string {
  return `[${ranges.map(([low, high]) => `${low}-${high}`).join(', ')}]`
}

/** Amounts by name, summed over all roles. Always contains cpus, gpus, mem and disk, even if they are 0. */
export function resourcesJson(resources: Resources): JsonObject {
  const milli: Record<string, number> = { cpus: 0, gpus: 0, mem: 0, disk: 0 }
  const rangesByName: Record<string, readonly Range[]> = {}
  for (const entry of resources) {
    const name = entry.revocable ? `${entry.name}_revocable` : entry.name
    if (entry.ranges) rangesByName[name] = mergeRanges([...(rangesByName[name] ?? []), ...entry.ranges])
    else milli[name] = (milli[name] ?? 0) + entry.milli
  }
  return {
    ...Object.fromEntries(Object.entries(milli).map(([name, amount]) => [name, amount / 1000])),
    ...Object.fromEntries(Object.entries(rangesByName).map(([name, ranges]) => [name, rangesText(ranges)])),
  }
}

export function unreservedOf(resources: Resources): Resources {
  return resources.filter(({ role }) => role === '*')
}

/** Reserved resources by role. */
export function reservedByRole(resources: Resources): ReadonlyMap<string, Resources> {
  const roles = new Map<string, Resource[]>()
  for (const entry of resources) if (entry.role !== '*') pushTo(roles, entry.role, entry)
  return roles
}

/** Attributes as JSON. A text that is a number becomes a number. Source: attributes.cpp, parse; values.cpp, parse. */
export function attributesJson(attributes: Readonly<Record<string, string>>): JsonObject {
  return Object.fromEntries(
    Object.entries(attributes).map(([name, text]) => {
      const parsed = parseAttributeValue(text)
      return [name, parsed.type === 'scalar' ? parsed.value : text]
    }),
  )
}

export function domainJson({ region, zone }: { readonly region: string; readonly zone: string }): JsonObject {
  return { fault_domain: { region: { name: region }, zone: { name: zone } } }
}

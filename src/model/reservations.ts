/** Dynamic reservations, whose labels make otherwise equal resources differ. Source: mesos.proto, ReservationInfo. */
import { findLabel, parseLabels, normalise, type Resource, type Resources, subtractResources } from './resources.ts'

/** Labels of Marathon's reservations. The second has an instance's id; its name dates from when tasks had reservations. */
export const FRAMEWORK_LABEL = 'marathon_framework_id'
export const INSTANCE_LABEL = 'marathon_task_id'

function isDedicated({ labels, volume }: Resource): boolean {
  if (volume !== undefined) return true
  return labels !== undefined && [FRAMEWORK_LABEL, INSTANCE_LABEL].some((key) => findLabel(labels, key) !== null)
}

/**
 * Resources that any task of their role may use: no volumes, and nothing that a Marathon has reserved for an instance.
 * Source: ResourceMatcher.scala, WithoutReservationLabels.
 */
export function undedicatedResources(offered: Resources): Resources {
  return offered.some(isDedicated) ? offered.filter((entry) => !isDedicated(entry)) : offered
}

export function withoutLabels(resources: Resources): Resources {
  if (resources.every(({ labels }) => labels === undefined)) return resources
  return normalise(resources.map(({ labels: _labels, ...entry }) => entry))
}

/** Restores the reservation labels on `taken`, which was matched against `withoutLabels(offered)`. */
export function restoreLabels(taken: Resources, offered: Resources): Resources {
  if (offered.every(({ labels }) => labels === undefined)) return taken
  let wanted = taken
  const restored: Resource[] = []
  for (const { labels, ...entry } of offered) {
    // a − (a − b) is the intersection of a and b.
    const part = subtractResources([entry], subtractResources([entry], wanted))
    wanted = subtractResources(wanted, part)
    for (const resource of part) restored.push(labels === undefined ? resource : { ...resource, labels })
  }
  return restored
}

export interface ReservedAmounts {
  readonly role: string
  /** Absent for resources that are not dynamically reserved. */
  readonly labels?: Readonly<Record<string, string>>
  /** Without role and labels. */
  readonly amounts: Resources
}

/** Splits resources into one part for each combination of role and labels. */
export function splitByReservation(resources: Resources): readonly ReservedAmounts[] {
  const parts = new Map<string, ReservedAmounts>()
  for (const { labels, ...entry } of resources) {
    const key = JSON.stringify([entry.role, labels])
    const amounts = [...(parts.get(key)?.amounts ?? []), { ...entry, role: '*' }]
    parts.set(key, { role: entry.role, ...(labels === undefined ? {} : { labels: parseLabels(labels) }), amounts })
  }
  return [...parts.values()]
}

/** A resource's reservation as JSON, in the older and the newer form. Source: resources_utils.cpp, convertResourceFormat. */
export function reservationJson({ role, labels }: Pick<Resource, 'role' | 'labels'>) {
  if (role === '*') return {}
  if (labels === undefined) return { reservations: [{ role, type: 'STATIC' }] }
  const list = Object.entries(parseLabels(labels)).map(([key, value]) => ({ key, value }))
  const reservation = list.length === 0 ? {} : { labels: { labels: list } }
  return { reservation, reservations: [{ role, type: 'DYNAMIC', ...reservation }] }
}

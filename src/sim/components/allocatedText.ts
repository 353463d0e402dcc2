import { diskText, formatMilli, formatRanges, type Resource, type Resources } from '#model/resources.ts'

/**
 * Formats allocated resources as in Mesos' messages: `cpus(allocated: *):1; mem(allocated: *):64`. `dynamic`: resources
 * that were reserved at run time. Source: resources.cpp, operator<<.
 */
export function allocatedText(resources: Resources, role: string, dynamic: Resources): string {
  return resources.length === 0 ? '{}' : resources.map((entry) => entryText(entry, role, dynamic)).join('; ')
}

function entryText(entry: Resource, role: string, dynamic: Resources): string {
  const { name, revocable, ranges, milli } = entry
  const disk = diskText(entry)
  const amount = ranges === null ? formatMilli(milli) : formatRanges(ranges)
  return `${name}(allocated: ${role})${reservationText(entry, dynamic)}${disk}${revocable ? '{REV}' : ''}:${amount}`
}

function reservationText({ name, role, labels }: Resource, dynamic: Resources): string {
  if (role === '*') return ''
  const type = dynamic.some((entry) => entry.name === name && entry.role === role) ? 'DYNAMIC' : 'STATIC'
  return `(reservations: [(${type},${role}${labels ? `,{${labels}}` : ''})])`
}

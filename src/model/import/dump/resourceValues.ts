/** Reads resources from saved HTTP responses, in Mesos' summary form and in its protobuf form. */
import { asObjects, type Fields, isPlainObject } from '#base/json.ts'
import { mergeRanges, normalise, type Range, type Resource, type Resources, toMilli } from '../../resources.ts'
import { numberOf, objectAt, objectsAt, textAt } from './values.ts'

const RANGE = /(\d+)\s*-\s*(\d+)/g

/** Parses ranges such as `[31000-31005, 31007-31007]`, in any order and with overlaps. */
export function parseRangeText(text: string): readonly Range[] {
  return mergeRanges([...text.matchAll(RANGE)].map(([, low, high]): Range => [Number(low), Number(high)]))
}

const NAME = /^[A-Za-z][\w.-]*$/
const REVOCABLE = '_revocable'

/** One entry of the summary form, whose keys mark revocable resources by a suffix: `cpus_revocable`. */
function summaryEntry(key: string, role: string, value: unknown): Resource | null {
  const revocable = key.endsWith(REVOCABLE)
  const name = revocable ? key.slice(0, -REVOCABLE.length) : key
  if (!NAME.test(name)) return null
  const amount = numberOf(value)
  if (amount !== null && amount >= 0) return { name, role, revocable, milli: toMilli(amount), ranges: null }
  if (typeof value !== 'string' || !value.startsWith('[')) return null
  return { name, role, revocable, milli: 0, ranges: parseRangeText(value) }
}

/** Parses amounts such as `{ "cpus": 4, "ports": "[1-21, 23-5050]" }`. */
export function parseSummaryResources(value: unknown, role = '*'): Resources {
  if (!isPlainObject(value)) return []
  return normalise(Object.entries(value).flatMap(([name, amount]) => summaryEntry(name, role, amount) ?? []))
}

/** Role of a resource's reservation, and whether it is dynamic. Source: mesos.proto, Resource; both of its formats. */
function reservationOf(resource: Fields): { readonly role: string; readonly dynamic: boolean } {
  const last = objectsAt(resource, 'reservations').at(-1)
  if (last) return { role: textAt(last, 'role') || '*', dynamic: last['type'] === 'DYNAMIC' }
  return { role: textAt(resource, 'role') || '*', dynamic: isPlainObject(resource['reservation']) }
}

function protobufEntry(resource: Fields): Resource | null {
  const name = textAt(resource, 'name')
  const { role } = reservationOf(resource)
  const revocable = 'revocable' in resource
  if (!NAME.test(name)) return null
  const ranges = objectsAt(resource['ranges'], 'range').map(({ begin, end }): Range => [Number(begin), Number(end)])
  if (ranges.length > 0) return { name, role, revocable, milli: 0, ranges: mergeRanges(ranges) }
  const amount = Number(objectAt(resource, 'scalar')['value'] ?? 0)
  return amount > 0 ? { name, role, revocable, milli: toMilli(amount), ranges: null } : null
}

export function parseProtobufResources(value: unknown): Resources {
  return normalise(asObjects(value).flatMap((resource) => protobufEntry(resource) ?? []))
}

/** Dynamically reserved resources of a list. */
export function dynamicReservations(value: unknown): Resources {
  return parseProtobufResources(asObjects(value).filter((resource) => reservationOf(resource).dynamic))
}

/** Parses resources in summary or protobuf form. */
export function parseAnyResources(value: unknown): Resources {
  return Array.isArray(value) ? parseProtobufResources(value) : parseSummaryResources(value)
}

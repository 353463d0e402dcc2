/**
 * Converts resources between the JSON of Mesos' HTTP API and the simulator's text form, such as
 * `cpus:1;disk(prod){key:value}[ID:PATH]:10`. Source: include/mesos/v1/mesos.proto, Resource.
 */
import { asList, asObject, asObjects, asText, type Fields, memberAt } from '#base/json.ts'
import { parseDiskSource, diskSourceJson } from '../diskJson.ts'
import type { JsonObject } from '../marathon/jsonText.ts'
import { reservationJson } from '../reservations.ts'
import {
  formatResources,
  formatVolume,
  labelsText,
  normalise,
  overlappingEntry,
  parseVolume,
  type Range,
  type Resource,
  type Resources,
  toMilli,
} from '../resources.ts'
import { type ParseErrors } from './reader.ts'

const NAME = /^[A-Za-z][\w.-]*$/
/** Role names that the text form of resources can represent. */
const ROLE = /^[^\s(){}[\];:]{1,255}$/

/** Parses resources to the text form. `allocation_info` is ignored, because the master knows the offer's role. */
export function readResources(errors: ParseErrors, list: unknown): string {
  const entries = asObjects(list).flatMap((entry) => readResource(errors, entry))
  // Ranges that overlap stay as they are, so that the master rejects them.
  const unmerged = formatResources(entries)
  return overlappingEntry(unmerged) === undefined ? formatResources(normalise(entries)) : unmerged
}

const rangeOf = ({ begin, end }: Fields): Range => [Number(begin), Number(end)]

/** Parses one resource. An invalid one adds an error and gives `[]`, which `flatMap` drops. */
function readResource(errors: ParseErrors, entry: Fields): Resource | [] {
  const name = asText(entry['name']) ?? ''
  const role = roleIn(entry)
  const isRanges = entry['type'] === 'RANGES' || entry['ranges'] !== undefined
  const ranges = isRanges ? asObjects(memberAt(entry, ['ranges', 'range'])).map(rangeOf) : null
  // No simulated agent has a set. It counts as the number of its items, so that the master finds it missing.
  const value = Number(memberAt(entry, ['scalar', 'value']) ?? asList(memberAt(entry, ['set', 'item'])).length)
  const isValidAmount = value >= 0 && Number.isFinite(value) && (ranges ?? []).every(([begin, end]) => begin <= end)
  const [labels, volume, source] = [labelsIn(errors, entry), volumeIn(entry), parseDiskSource(entry['disk'])]
  const fitsTextForm = NAME.test(name) && ROLE.test(role)
  if (!isValidAmount || !fitsTextForm) {
    errors.push(`Invalid resource: ${JSON.stringify(entry).slice(0, 200)}`)
    return []
  }
  return {
    name,
    role,
    revocable: entry['revocable'] !== undefined,
    milli: ranges ? 0 : toMilli(value),
    ranges,
    ...(labels === undefined ? {} : { labels }),
    ...(volume === undefined ? {} : { volume }),
    ...(source === undefined ? {} : { source }),
  }
}

/** Role of a resource; the newer `reservations` take precedence over `role`. */
function roleIn(entry: Fields): string {
  const last = asObjects(entry['reservations']).at(-1)
  return asText(last?.['role']) ?? asText(entry['role']) ?? '*'
}

function labelsIn(errors: ParseErrors, entry: Fields): string | undefined {
  const reservation = asObject(asObjects(entry['reservations']).at(-1) ?? entry['reservation'])
  if (!reservation || reservation['type'] === 'STATIC') return undefined
  const list = asObjects(asObject(reservation['labels'])?.['labels'])
  const labels = new Map(list.map(({ key, value }) => [String(key), String(value ?? '')]))
  if (labels.size < list.length) errors.push('Labels of a reservation with the same key are not simulated')
  return labelsText(Object.fromEntries(labels))
}

function volumeIn(entry: Fields): string | undefined {
  const id = asText(memberAt(entry, ['disk', 'persistence', 'id']))
  const path = asText(memberAt(entry, ['disk', 'volume', 'container_path'])) ?? ''
  return id === undefined ? undefined : formatVolume(id, path)
}

/** Disk information of a volume `ID:PATH`. */
function diskJson({ volume, source }: Resource): object {
  if (volume === undefined) return source === undefined ? {} : { disk: diskSourceJson(source) }
  const { id, path } = parseVolume(volume)
  return { disk: { persistence: { id }, volume: { mode: 'RW', container_path: path }, ...diskSourceJson(source) } }
}

/**
 * Resources as protobufs in JSON. `role` is written in addition to `reservations`, for both older and newer clients.
 * Source: resources_utils.cpp, convertResourceFormat.
 */
export function resourcesProtobuf(resources: Resources, allocatedTo?: string): readonly JsonObject[] {
  return resources.map((entry) => ({
    name: entry.name,
    ...(entry.ranges
      ? { type: 'RANGES', ranges: { range: entry.ranges.map(([begin, end]) => ({ begin, end })) } }
      : { type: 'SCALAR', scalar: { value: entry.milli / 1000 } }),
    role: entry.role,
    ...reservationJson(entry),
    ...(entry.revocable ? { revocable: {} } : {}),
    ...diskJson(entry),
    ...(allocatedTo === undefined ? {} : { allocation_info: { role: allocatedTo } }),
  }))
}

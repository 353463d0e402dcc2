/**
 * Arithmetic, printing and parsing of Mesos resources. Scalars are whole thousandths (`milli`), so that sums are exact;
 * ports are inclusive ranges. Source: values.cpp, resources.cpp.
 */
import { compareText } from '#base/naturalOrder.ts'
import { type Result, err, ok } from '#base/result.ts'
import { type CodedError, coded } from './errors/coded.ts'

export type Range = readonly [low: number, high: number]

export interface Resource {
  readonly name: string
  /** Role that the resource is reserved for; `*` is unreserved. */
  readonly role: string
  readonly revocable: boolean
  /** Amount of a scalar in thousandths, above 0; 0 for ranges. */
  readonly milli: number
  /** Sorted, disjoint, not adjacent; null for a scalar. */
  readonly ranges: readonly Range[] | null
  /**
   * Labels of the reservation, as `labelsText` prints them; empty for a reservation over HTTP without labels, absent
   * for other resources without them. Source: mesos.proto, ReservationInfo.
   */
  readonly labels?: string
  /** Persistent volume on this disk, `ID:PATH`; absent for a plain disk. Source: mesos.proto, DiskInfo. */
  readonly volume?: string
  /** `MOUNT:ROOT` or `PATH:ROOT` for a disk other than the root disk. Source: mesos.proto, DiskInfo.Source. */
  readonly source?: string
}

/** Normalised list: sorted, with one non-empty entry per (name, role, revocable, labels, source, volume). */
export type Resources = readonly Resource[]

export const NO_RESOURCES: Resources = []

const NAME_ORDER = ['cpus', 'gpus', 'mem', 'disk', 'ports']

function nameRank(name: string): number {
  const rank = NAME_ORDER.indexOf(name)
  return rank < 0 ? NAME_ORDER.length : rank
}

function compareKeys(a: Resource, b: Resource): number {
  return (
    nameRank(a.name) - nameRank(b.name) ||
    compareText(a.name, b.name) ||
    compareText(a.role, b.role) ||
    Number(a.revocable) - Number(b.revocable) ||
    compareText(a.labels ?? '', b.labels ?? '') ||
    compareText(a.source ?? '', b.source ?? '') ||
    compareText(a.volume ?? '', b.volume ?? '')
  )
}

/** Whether two entries can be added, that is whether they differ only in the amount. Source: resources.cpp, addable. */
export function sameKey(a: Resource, b: Resource): boolean {
  return (
    a.name === b.name &&
    a.role === b.role &&
    a.revocable === b.revocable &&
    (a.ranges === null) === (b.ranges === null) &&
    a.labels === b.labels &&
    a.source === b.source &&
    a.volume === b.volume
  )
}

/** Sorts ranges and merges overlapping and adjacent ones. */
export function mergeRanges(ranges: readonly Range[]): readonly Range[] {
  const sorted = [...ranges].sort((a, b) => a[0] - b[0])
  const merged: [number, number][] = []
  for (const [low, high] of sorted) {
    const last = merged.at(-1)
    if (last && low <= last[1] + 1) last[1] = Math.max(last[1], high)
    else merged.push([low, high])
  }
  return merged
}

/** Sorts and merges ranges only if they overlap or are out of order, which saves a copy in the usual case. */
function sorted(ranges: readonly Range[]): readonly Range[] {
  for (let at = 1; at < ranges.length; at += 1)
    if ((ranges[at] as Range)[0] <= (ranges[at - 1] as Range)[1]) return mergeRanges(ranges)
  return ranges
}

/** Subtracts ranges in one pass over both lists: an agent with thousands of tasks has thousands of ranges in use. */
export function subtractRanges(from: readonly Range[], taken: readonly Range[]): readonly Range[] {
  const holes = sorted(taken)
  const rest: Range[] = []
  let at = 0
  for (const [low, high] of sorted(from)) {
    while (at < holes.length && (holes[at] as Range)[1] < low) at += 1
    let start = low
    for (let next = at; next < holes.length && (holes[next] as Range)[0] <= high; next += 1) {
      const [first, last] = holes[next] as Range
      if (first > start) rest.push([start, first - 1])
      start = Math.max(start, last + 1)
    }
    if (start <= high) rest.push([start, high])
  }
  return rest
}

export function containsRanges(whole: readonly Range[], part: readonly Range[]): boolean {
  const candidates = sorted(whole)
  let at = 0
  return sorted(part).every(([low, high]) => {
    while (at < candidates.length && (candidates[at] as Range)[1] < low) at += 1
    const candidate = candidates[at]
    return candidate !== undefined && candidate[0] <= low && high <= candidate[1]
  })
}

export function countRanges(ranges: readonly Range[]): number {
  return ranges.reduce((sum, [low, high]) => sum + high - low + 1, 0)
}

function isEmpty(resource: Resource): boolean {
  return resource.ranges === null ? resource.milli <= 0 : resource.ranges.length === 0
}

/** Merges entries with equal keys, removes empty ones, and sorts. */
export function normalise(entries: readonly Resource[]): Resources {
  const merged: Resource[] = []
  for (const entry of entries) {
    const at = merged.findIndex((other) => sameKey(other, entry))
    const other = merged[at]
    if (other === undefined) merged.push(entry.ranges ? { ...entry, ranges: mergeRanges(entry.ranges) } : entry)
    else if (other.ranges && entry.ranges)
      merged[at] = { ...other, ranges: mergeRanges([...other.ranges, ...entry.ranges]) }
    else merged[at] = { ...other, milli: other.milli + entry.milli }
  }
  return merged.filter((entry) => !isEmpty(entry)).sort(compareKeys)
}

export function addResources(a: Resources, b: Resources): Resources {
  if (a.length === 0) return b
  if (b.length === 0) return a
  return normalise([...a, ...b])
}

/** Subtracts resources. An entry is removed if nothing or less than nothing remains (resources.cpp, subtract). */
export function subtractResources(from: Resources, taken: Resources): Resources {
  if (taken.length === 0) return from
  if (taken === from) return NO_RESOURCES
  const rest = from.map((entry) => {
    const part = taken.find((other) => sameKey(other, entry))
    if (!part) return entry
    if (entry.ranges && part.ranges) return { ...entry, ranges: subtractRanges(entry.ranges, part.ranges) }
    return { ...entry, milli: Math.max(0, entry.milli - part.milli) }
  })
  return rest.filter((entry) => !isEmpty(entry))
}

/** Whether every entry of `part` fits into the entry of `whole` with the same key. */
export function containsResources(whole: Resources, part: Resources): boolean {
  if (whole === part) return true
  return part.every((entry) => {
    const candidate = whole.find((other) => sameKey(other, entry))
    if (!candidate) return false
    return entry.ranges ? containsRanges(candidate.ranges ?? [], entry.ranges) : candidate.milli >= entry.milli
  })
}

export function equalResources(a: Resources, b: Resources): boolean {
  return a === b || (a.length === b.length && containsResources(a, b) && containsResources(b, a))
}

/** Sum of one scalar over all roles, in thousandths. */
export function scalarMilli(resources: Resources, name: string): number {
  return resources.reduce((sum, entry) => (entry.name === name && entry.ranges === null ? sum + entry.milli : sum), 0)
}

export function portRanges(resources: Resources): readonly Range[] {
  return mergeRanges(resources.flatMap((entry) => (entry.name === 'ports' && entry.ranges ? entry.ranges : [])))
}

/** The same amounts in another role and without labels, as RESERVE and UNRESERVE create them. */
export function withRole(resources: Resources, role: string): Resources {
  return normalise(resources.map((entry) => withoutLabelsAndVolume(entry, role)))
}

function withoutLabelsAndVolume({ name, revocable, milli, ranges, source }: Resource, role: string): Resource {
  const entry = { name, role, revocable, milli, ranges }
  return source === undefined ? entry : { ...entry, source }
}

/** The same amounts reserved for a role, with labels. */
export function withLabels(resources: Resources, role: string, labels: string): Resources {
  return normalise(resources.map((entry) => ({ ...withoutLabelsAndVolume(entry, role), labels })))
}

/** Replaces volumes by the plain disk below them, as CREATE consumes it and DESTROY returns it. */
export function withoutVolumes(resources: Resources): Resources {
  return normalise(resources.map(({ volume: _volume, ...entry }) => entry))
}

/** Percent-encodes the characters that have a meaning in the text of resources. */
const escaped = (text: string, special: RegExp): string =>
  text.replaceAll(special, (character) => `%${character.charCodeAt(0).toString(16)}`)

/** Prints labels as `key:value` joined by commas, sorted by key; Mesos prints the same between braces. */
export function labelsText(labels: Readonly<Record<string, string>>): string {
  const entries = Object.entries(labels).map(
    ([key, value]) => `${escaped(key, /[%,;(){}[\]:]/g)}:${escaped(value, /[%,;(){}[\]]/g)}`,
  )
  return entries.sort(compareText).join(',')
}

/** The inverse of `labelsText`. */
export function parseLabels(text: string): Readonly<Record<string, string>> {
  const unescaped = (part: string) =>
    part.replaceAll(/%([\da-f]{2})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
  const pairs = text === '' ? [] : text.split(',').map((pair) => pair.split(/:(.*)/s)) // at the first colon
  return Object.fromEntries(pairs.map(([key = '', value = '']) => [unescaped(key), unescaped(value)]))
}

/** Value of a label in the output of `labelsText`, or null. */
export function findLabel(labels: string, key: string): string | null {
  const all = parseLabels(labels)
  return Object.hasOwn(all, key) ? (all[key] ?? null) : null
}

/** Amounts by name over all roles: thousandths; for ranges the number of their values × 1000. */
export function quantities(resources: Resources): ReadonlyMap<string, number> {
  const sums = new Map<string, number>()
  for (const entry of resources) {
    const amount = entry.ranges ? countRanges(entry.ranges) * 1000 : entry.milli
    sums.set(entry.name, (sums.get(entry.name) ?? 0) + amount)
  }
  return sums
}

export function scalar(name: string, milli: number, role = '*'): Resource {
  return { name, role, revocable: false, milli, ranges: null }
}

export function ports(ranges: readonly Range[], role = '*'): Resource {
  return { name: 'ports', role, revocable: false, milli: 0, ranges: mergeRanges(ranges) }
}

/** Converts a number to thousandths, rounded as Mesos does (values.cpp). */
export function toMilli(value: number): number {
  return Math.round(value * 1000)
}

/** Prints thousandths as a decimal number: `1500` → `1.5`. */
export function formatMilli(milli: number): string {
  return String(milli / 1000)
}

export function formatRanges(ranges: readonly Range[]): string {
  return `[${ranges.map(([low, high]) => `${low}-${high}`).join(',')}]`
}

function formatEntry(entry: Resource): string {
  const role = entry.role === '*' ? '' : `(${entry.role})`
  const braces = entry.revocable ? REVOCABLE : entry.labels
  const value = entry.ranges ? formatRanges(entry.ranges) : formatMilli(entry.milli)
  return `${entry.name}${role}${braces === undefined ? '' : `{${braces}}`}${diskText(entry)}:${value}`
}

/** `[MOUNT:/mnt/a,ID:PATH]`, with either part or none. Source: resources.cpp, operator<< of DiskInfo. */
export function diskText({ source, volume }: Resource): string {
  if (source === undefined) return volume === undefined ? '' : `[${volume}]`
  return volume === undefined ? `[${source}]` : `[${source},${volume}]`
}

const DISK_SOURCE_AND_VOLUME = /^((?:MOUNT|PATH):[^,]+)(?:,(.*))?$/

function parseDisk(name: string, text: string | undefined): Pick<Resource, 'source' | 'volume'> {
  if (text === undefined) return {}
  const [, source, volume] = (name === 'disk' ? DISK_SOURCE_AND_VOLUME.exec(text) : null) ?? []
  if (source === undefined) return { volume: text }
  return volume === undefined ? { source } : { source, volume }
}

const REVOCABLE = 'REV'

/**
 * Prints resources: `cpus:2;mem:1024;ports:[31000-32000]`, `disk(prod){key:value}[ID:PATH]:10`; no resources are the
 * empty string.
 */
export function formatResources(resources: Resources): string {
  return resources.map(formatEntry).join(';')
}

/** Captures the five parts of `name(role){labels or REV}[disk]:value`; the middle three are optional. */
const ENTRY = /^([A-Za-z][\w.-]*)\s*(?:\(([^)]*)\))?\s*(?:\{([^}]*)\})?(?:\[([^\]]*)\])?\s*:\s*(.+)$/

function parseRanges(text: string, allowsOverlap: boolean): Result<readonly Range[], CodedError> {
  const ranges: Range[] = []
  for (const part of text.slice(1, -1).split(',')) {
    const match = /^\s*(\d+)\s*-\s*(\d+)\s*$/.exec(part)
    if (!match) return err(coded('badRange', { text: part.trim() }))
    const low = Number(match[1])
    const high = Number(match[2])
    if (low > high) return err(coded('invertedRange', { low, high }))
    if (!allowsOverlap && ranges.some(([a, b]) => low <= b && a <= high))
      return err(coded('overlappingRange', { low, high }))
    ranges.push([low, high])
  }
  return ok(ranges)
}

function parseEntry(text: string, allowsOverlap = false): Result<Resource, CodedError> {
  const match = ENTRY.exec(text)
  if (!match) return err(coded('badResource', { text }))
  const [, name = '', roleText, braces, disk, value = ''] = match
  const role = roleText === undefined || roleText.trim() === '' ? '*' : roleText.trim()
  const base = {
    name,
    role,
    revocable: braces === REVOCABLE,
    ...(braces === undefined || braces === REVOCABLE ? {} : { labels: braces }),
    ...parseDisk(name, disk),
  }
  if (value.startsWith('[') && value.endsWith(']')) {
    const ranges = parseRanges(value, allowsOverlap)
    return ranges.ok
      ? ok({ ...base, milli: 0, ranges: mergeRanges(ranges.value) })
      : err(coded('inResource', { name, error: ranges.error }))
  }
  if (!/^\d+(\.\d+)?$/.test(value.trim())) return err(coded('badNumber', { name, text: value.trim() }))
  return ok({ ...base, milli: toMilli(Number(value)), ranges: null })
}

/**
 * Parses `cpus:2;mem(prod):1024;ports:[31000-32000]`; `(*)` is unreserved; a zero amount equals an absent one.
 * Labels and volumes are not supported, because only API calls create them.
 */
export function parseResources(text: string): Result<Resources, CodedError> {
  const entries = readResources(text, { allowsOverlap: false })
  const apiOnly = entries.ok && entries.value.find(({ labels, volume }) => labels !== undefined || volume !== undefined)
  return apiOnly ? err(coded('badResource', { text: formatEntry(apiOnly) })) : entries
}

function readResources(text: string, { allowsOverlap }: { allowsOverlap: boolean }): Result<Resources, CodedError> {
  const entries: Resource[] = []
  for (const part of text.split(';')) {
    if (part.trim() === '') continue
    const entry = parseEntry(part.trim(), allowsOverlap)
    if (!entry.ok) return entry
    entries.push(entry.value)
  }
  return ok(normalise(entries))
}

/** The first entry whose ranges overlap, such as `ports:[53-53,53-53]`, in a text that `formatResources` has printed. */
export function overlappingEntry(text: string): string | undefined {
  // Printed text fails to parse only because of an overlap, which takes two ranges and thus a comma.
  return text.includes(',') ? text.split(';').find((part) => !parseEntry(part).ok) : undefined
}

/** `parseResources` for text from our own code: throws if it is invalid. Merges ranges that overlap. */
export function resourcesOf(text: string): Resources {
  const parsed = readResources(text, { allowsOverlap: true })
  if (!parsed.ok) throw new Error(`Broken assumption: resources '${text}': ${parsed.error.code}`)
  return parsed.value
}

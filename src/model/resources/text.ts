/** Prints and parses Mesos resources in the form `cpus:2;mem(prod):1024`. Source: values.cpp, resources.cpp. */
import { getOrAdd } from '#base/collections.ts'
import { compareText } from '#base/naturalOrder.ts'
import { type Result, err, ok } from '#base/result.ts'
import { type CodedError, coded } from '../errors/coded.ts'
import { normalise, type Resource, type Resources, toMilli } from './arithmetic.ts'
import { mergeRanges, type Range } from './ranges.ts'

const REVOCABLE = 'REV'

/**
 * Prints resources: `cpus:2;mem:1024;ports:[31000-32000]`, `disk(prod){key:value}[ID:PATH]:10`; no resources are the
 * empty string.
 */
export function formatResources(resources: Resources): string {
  return resources.map(formatEntry).join(';')
}

function formatEntry(entry: Resource): string {
  const role = entry.role === '*' ? '' : `(${entry.role})`
  const labelsOrRev = entry.revocable ? REVOCABLE : entry.labels
  const value = entry.ranges ? formatRanges(entry.ranges) : formatMilli(entry.milli)
  return `${entry.name}${role}${labelsOrRev === undefined ? '' : `{${labelsOrRev}}`}${diskText(entry)}:${value}`
}

/** Prints thousandths as a decimal number: `1500` → `1.5`. */
export function formatMilli(milli: number): string {
  return String(milli / 1000)
}

export function formatRanges(ranges: readonly Range[]): string {
  return `[${ranges.map(([low, high]) => `${low}-${high}`).join(',')}]`
}

/** `[MOUNT:/mnt/a,ID:PATH]`, with either part or none. Source: resources.cpp, operator<< of DiskInfo. */
export function diskText({ source, volume }: Resource): string {
  if (source === undefined) return volume === undefined ? '' : `[${volume}]`
  return volume === undefined ? `[${source}]` : `[${source},${volume}]`
}

/**
 * Parses `cpus:2;mem(prod):1024;ports:[31000-32000]`; `(*)` is unreserved; a zero amount equals an absent one.
 * This is for the user's input. It rejects labels and volumes, which only RESERVE and CREATE operations can make.
 */
export function parseResources(text: string): Result<Resources, CodedError> {
  const entries = parseEntries(text, { allowsOverlap: false })
  const forbidden =
    entries.ok && entries.value.find(({ labels, volume }) => labels !== undefined || volume !== undefined)
  return forbidden ? err(coded('badResource', { text: formatEntry(forbidden) })) : entries
}

const MAX_CACHED = 1000
/** Offers, filters and snapshots repeat the same few texts. */
const resourcesByText = new Map<string, Resources>()

/** `parseResources` for text from our own code: throws if it is invalid. Merges ranges that overlap. */
export function resourcesOf(text: string): Resources {
  if (resourcesByText.size >= MAX_CACHED) resourcesByText.clear()
  return getOrAdd(resourcesByText, text, () => {
    const parsed = parseEntries(text, { allowsOverlap: true })
    if (!parsed.ok) throw new Error(`Broken assumption: resources '${text}': ${parsed.error.code}`)
    return parsed.value
  })
}

/** The first entry whose ranges overlap, such as `ports:[53-53,53-53]`, in a text that `formatResources` has printed. */
export function overlappingEntry(text: string): string | undefined {
  // Printed text fails to parse only because of an overlap, which takes two ranges and thus a comma.
  return text.includes(',') ? text.split(';').find((part) => !parseEntry(part).ok) : undefined
}

function parseEntries(text: string, { allowsOverlap }: { allowsOverlap: boolean }): Result<Resources, CodedError> {
  const entries: Resource[] = []
  for (const part of text.split(';')) {
    if (part.trim() === '') continue
    const entry = parseEntry(part.trim(), allowsOverlap)
    if (!entry.ok) return entry
    entries.push(entry.value)
  }
  return ok(normalise(entries))
}

/** Captures the five parts of `name(role){labels or REV}[disk]:value`; the middle three are optional. */
const ENTRY = /^([A-Za-z][\w.-]*)\s*(?:\(([^)]*)\))?\s*(?:\{([^}]*)\})?(?:\[([^\]]*)\])?\s*:\s*(.+)$/

function parseEntry(text: string, allowsOverlap = false): Result<Resource, CodedError> {
  const match = ENTRY.exec(text)
  if (!match) return err(coded('badResource', { text }))
  const [, name = '', roleText, labelsOrRev, disk, value = ''] = match
  const role = roleText?.trim() || '*'
  const base = {
    name,
    role,
    revocable: labelsOrRev === REVOCABLE,
    ...(labelsOrRev === undefined || labelsOrRev === REVOCABLE ? {} : { labels: labelsOrRev }),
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

const DISK_SOURCE_AND_VOLUME = /^((?:MOUNT|PATH):[^,]+)(?:,(.*))?$/

function parseDisk(name: string, text: string | undefined): Pick<Resource, 'source' | 'volume'> {
  if (text === undefined) return {}
  const [, source, volume] = (name === 'disk' ? DISK_SOURCE_AND_VOLUME.exec(text) : null) ?? []
  if (source === undefined) return { volume: text }
  return volume === undefined ? { source } : { source, volume }
}

/** Percent-encodes the characters that have a meaning in the text of resources. */
const escaped = (text: string, special: RegExp): string =>
  text.replaceAll(special, (character) => `%${character.charCodeAt(0).toString(16)}`)

const unescaped = (text: string): string =>
  text.replaceAll(/%([\da-f]{2})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))

/** Prints a volume as `ID:PATH`. Mesos allows a colon in the id too. Source: common/validation.cpp, validateID. */
export function formatVolume(id: string, path: string): string {
  return `${escaped(id, /[%;[\]:]/g)}:${escaped(path, /[%;[\]]/g)}`
}

export function parseVolume(text: string): { readonly id: string; readonly path: string } {
  const [id = '', path = ''] = text.split(/:(.*)/s) // At the first colon.
  return { id: unescaped(id), path: unescaped(path) }
}

/** Prints labels as `key:value` joined by commas, sorted by key; Mesos prints the same between braces. */
export function labelsText(labels: Readonly<Record<string, string>>): string {
  const entries = Object.entries(labels).map(
    ([key, value]) => `${escaped(key, /[%,;(){}[\]:]/g)}:${escaped(value, /[%,;(){}[\]]/g)}`,
  )
  return entries.sort(compareText).join(',')
}

/** The inverse of `labelsText`. */
export function parseLabels(text: string): Readonly<Record<string, string>> {
  const pairs = text === '' ? [] : text.split(',').map((pair) => pair.split(/:(.*)/s)) // at the first colon
  return Object.fromEntries(pairs.map(([key = '', value = '']) => [unescaped(key), unescaped(value)]))
}

/** Value of a label in the output of `labelsText`, or null. */
export function findLabel(labels: string, key: string): string | null {
  const all = parseLabels(labels)
  return Object.hasOwn(all, key) ? (all[key] ?? null) : null
}

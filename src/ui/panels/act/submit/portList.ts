/**
 * The form shows only the numbers of an app's ports, as in `80, 443`. This finds out which port each number stands for
 * after an edit, so that a port keeps its name and labels. A gap is an entry without a number, as in `, 443`.
 */
import { asList, asObject, type Fields, memberAt } from '#base/json.ts'
import { bridgePortsOf, type EditedPort, withBridgePorts } from './bridgePorts.ts'
import { parseNumber, textOf, withValue } from './fieldValues.ts'

export const hasGap = (text: string): boolean => text.split(',').some((entry) => entry.trim() === '')

/** Leaves a gap for each port that was deleted at the caret. Otherwise `0, 0` to `0` would not tell which one it was. */
export function withGapsAtCaret(before: string, text: string, caret: number): string {
  const deleted = before.split(',').length - text.split(',').length
  const head = text.slice(0, caret)
  const tail = text.slice(caret)
  const isBetweenPorts = /(?:^|,)\s*$/.test(head) || /^\s*(?:,|$)/.test(tail)
  return deleted > 0 && isBetweenPorts ? head + ','.repeat(deleted) + tail : text
}

const entriesOf = (text: string): readonly unknown[] => text.split(',').map((entry) => parseNumber(entry.trim()))

/** For each entry, the index of the old one that it stands for, or -1. It goes by the number, or else the position. */
function originsOf(old: readonly unknown[], entries: readonly unknown[]): readonly number[] {
  const arePositionsKept = old.length === entries.length
  const origins = entries.map((port, index) => (arePositionsKept && port === old[index] ? index : -1))
  // 0 means any port, so a further 0 is as likely to be a new one.
  const gainsPorts = entries.filter((port) => port !== undefined).length > old.length
  for (const [index, port] of entries.entries()) {
    if (origins[index] !== -1 || port === undefined || (port === 0 && gainsPorts)) continue
    origins[index] = old.findIndex((one, from) => one === port && !origins.includes(from))
  }
  const isRetyped = origins.every((from) => from === -1)
  const isPositionFree = (index: number): boolean => index < old.length && !origins.includes(index)
  return origins.map((from, index) =>
    from === -1 && (arePositionsKept || isRetyped) && isPositionFree(index) ? index : from,
  )
}

function editedPorts(old: readonly unknown[], text: string, previousText = ''): readonly EditedPort[] {
  const entries = entriesOf(text)
  // The previous text may have had a gap for a new port, which the document lacks.
  const previous = entriesOf(previousText)
  const positions = [...previous.keys()].filter((index) => previous[index] !== undefined)
  const fillsGap = positions.length === old.length && previous.length === entries.length
  const origins = fillsGap
    ? originsOf(previous, entries).map((from) => positions.indexOf(from))
    : originsOf(old, entries)
  return entries.map((port, index) => ({ port, from: origins[index] ?? -1 })).filter(({ port }) => port !== undefined)
}

/** The numbers of an app's ports, or an invalid value of `ports`. */
function portsOf(doc: Fields): unknown {
  const { portDefinitions, ports = bridgePortsOf(doc) } = doc
  return Array.isArray(portDefinitions) ? portDefinitions.map((item) => memberAt(item, ['port']) ?? 0) : ports
}

function withPorts(doc: Fields, ports: readonly EditedPort[], isUpdate?: boolean): Fields {
  if (doc['ports'] !== undefined)
    return withValue(
      doc,
      ['ports'],
      ports.map(({ port }) => port),
    )
  if (bridgePortsOf(doc) && !doc['portDefinitions']) return withBridgePorts(doc, ports)
  const old = asList(doc['portDefinitions'])
  const definitions = ports.map(({ port, from }) => ({ ...(asObject(old[from]) ?? { protocol: 'tcp' }), port }))
  // Without the key an app gets one port, so an update needs the empty list to remove its ports.
  return isUpdate ? { ...doc, portDefinitions: definitions } : withValue(doc, ['portDefinitions'], definitions)
}

export const readPorts = (doc: Fields): string => [portsOf(doc)].flat().map(textOf).join(', ')

/** Marathon checks the first port unless a check names another. */
function checkedPortIndex(check: unknown): unknown {
  const usesIndex = memberAt(check, ['protocol']) !== 'COMMAND' && memberAt(check, ['port']) === undefined
  return memberAt(check, ['portIndex']) ?? (usesIndex ? 0 : undefined)
}

/**
 * A health check follows its port to a new position. If its port is deleted and another moves up, it gets an index
 * past the last port, so that Marathon's error asks the user to choose one.
 */
export function writePorts(doc: Fields, text: string, isUpdate?: boolean, previousText?: string): Fields {
  const ports = editedPorts(asList(portsOf(doc)), text, previousText)
  let changed = withPorts(doc, ports, isUpdate)
  for (const [n, check] of asList(doc['healthChecks']).entries()) {
    const before = checkedPortIndex(check)
    if (typeof before !== 'number') continue
    const moved = ports.findIndex(({ from }) => from === before)
    const isTakenByOther = (ports[before]?.from ?? -1) >= 0
    const ifDeleted = isTakenByOther ? ports.length : before
    const after = moved >= 0 ? moved : ifDeleted
    if (after !== before) changed = withValue(changed, ['healthChecks', n, 'portIndex'], after)
  }
  return changed
}

/** Warns of attributes that a real agent would read differently from how they are written, or would not start with. */
import { asList, asObject, fieldOf } from '#base/json.ts'
import { formatRanges, parseAttributeValue, refusedAttribute, valueInMesos } from '../attributes.ts'
import { splitAttributes } from '../scenario/attributesFlag.ts'
import { childPath } from '../scenario/read.ts'
import { warning, type Warning } from './warning.ts'

/** The `attributes` of all agents, overrides and added agents of a scenario, which need not be valid. */
function* attributesIn(document: unknown): Generator<readonly [path: string, attributes: unknown]> {
  const agents = [
    ...asList(fieldOf(document, 'agents')).map((agent, i) => [`/agents/${i}`, agent] as const),
    ...asList(fieldOf(document, 'actions')).map((one, i) => [`/actions/${i}/agent`, fieldOf(one, 'agent')] as const),
  ]
  for (const [path, agent] of agents) {
    yield [`${path}/attributes`, fieldOf(agent, 'attributes')]
    for (const [number, override] of Object.entries(asObject(fieldOf(agent, 'overrides')) ?? {}))
      yield [`${childPath(`${path}/overrides`, number)}/attributes`, fieldOf(override, 'attributes')]
  }
}

/** Spaces between ranges are no change: the master prints them itself. */
function isChanged(written: string, inMesos: string): boolean {
  const parsed = parseAttributeValue(written)
  return inMesos !== (parsed.type === 'ranges' ? formatRanges(parsed.ranges) : written)
}

function* objectWarnings(path: string, attributes: unknown): Generator<Warning> {
  for (const [name, given] of Object.entries(asObject(attributes) ?? {})) {
    const [value, at] = [String(given), childPath(path, name)]
    const inMesos = valueInMesos(value)
    if (name.trim() !== '' && name !== name.trim()) yield warning('attributeName', at, { name, trimmed: name.trim() })
    const entry = refusedAttribute({ [name]: value })
    if (entry !== null) yield warning('attributeRefused', at, { entry })
    if (inMesos !== null && isChanged(value, inMesos)) yield warning('attributeDiffers', at, { value, inMesos })
  }
}

/** For a scenario as it is stored, whose attributes are objects. */
export function attributeWarnings(document: unknown): readonly Warning[] {
  return [...attributesIn(document)].flatMap(([path, attributes]) => [...objectWarnings(path, attributes)])
}

function* flagWarnings(path: string, flag: string): Generator<Warning> {
  const written = splitAttributes(flag)
  if (!written.ok) return
  for (const [name, value] of Object.entries(written.value)) {
    const inMesos = valueInMesos(value)
    if (inMesos !== null && isChanged(value, inMesos)) yield warning('attributeChanged', path, { name, value, inMesos })
  }
}

/** For a scenario as it is written: what is lost when its attribute strings are converted to objects. */
export function attributeFlagWarnings(written: unknown): readonly Warning[] {
  return [...attributesIn(written)].flatMap(([path, flag]) =>
    typeof flag === 'string' ? [...flagWarnings(path, flag)] : [],
  )
}

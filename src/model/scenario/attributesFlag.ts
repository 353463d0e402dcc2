/** An agent's attributes as Mesos' `--attributes` flag spells them: `rack:a;zone:west`. */
import { isPlainObject } from '#base/json.ts'
import { err, ok, type Result } from '#base/result.ts'
import { valueInMesos } from '../attributes.ts'
import { type CodedError, coded } from '../errors/coded.ts'

type Attributes = Readonly<Record<string, string>>

/** The entries of the flag, without empty ones. */
const entriesOfFlag = (text: string): readonly string[] => text.split(/;|\r?\n/).filter((entry) => entry !== '')

/**
 * Names and values as they are written, with their spaces. A value may contain colons. A name may not repeat, because
 * an agent has one value per name here.
 */
export function splitAttributes(text: string): Result<Attributes, CodedError> {
  const attributes = new Map<string, string>()
  for (const entry of entriesOfFlag(text)) {
    if (entry.trim() === '') {
      attributes.set(entry, '') // The agent refuses to start with an entry of only spaces.
      continue
    }
    const [name = '', value = ''] = entry.split(/:(.*)/s, 2)
    if (!name.trim() || !value.trim() || attributes.has(name)) return err(coded('badAttributes'))
    attributes.set(name, value)
  }
  return ok(Object.fromEntries(attributes))
}

/** Reads the flag as an agent does. A value that would stop the agent stays as it is written, and gets a warning. */
export function parseAttributes(text: string): Result<Attributes, CodedError> {
  const written = splitAttributes(text)
  if (!written.ok) return written
  const entries = Object.entries(written.value).map(([name, value]) => [name, valueInMesos(value) ?? value.trim()])
  return ok(Object.fromEntries(entries))
}

/** Returns its argument itself if there is nothing to convert, because caches are keyed by documents. */
type Convert = (value: unknown) => unknown

function convertMember(value: unknown, key: string, convert: Convert): unknown {
  if (!isPlainObject(value)) return value
  const member = convert(value[key])
  return member === value[key] ? value : { ...value, [key]: member }
}

function convertEach(members: unknown, convert: Convert): unknown {
  if (typeof members !== 'object' || members === null) return members
  const before = Object.values(members)
  const after = before.map(convert)
  if (after.every((member, i) => member === before[i])) return members
  return Array.isArray(members) ? after : Object.fromEntries(Object.keys(members).map((key, i) => [key, after[i]]))
}

function toObject(attributes: unknown): unknown {
  const parsed = typeof attributes === 'string' ? parseAttributes(attributes) : null
  return parsed?.ok ? parsed.value : attributes
}

const inEntry: Convert = (entry) => convertMember(entry, 'attributes', toObject)
const inAgent: Convert = (agent) => convertMember(inEntry(agent), 'overrides', (all) => convertEach(all, inEntry))
const inAction: Convert = (action) => convertMember(action, 'agent', inAgent)

/** Converts the attribute strings of an unvalidated scenario to objects. Malformed ones stay for the parser to report. */
export function withAttributeObjects<T>(document: T): T {
  const withAgents = convertMember(document, 'agents', (agents) => convertEach(agents, inAgent))
  return convertMember(withAgents, 'actions', (actions) => convertEach(actions, inAction)) as T
}

/**
 * Finds the keys of an app, group or pod that Marathon ignores. The known keys are those that the readers ask for, so there
 * is no second list to maintain.
 */
import { closest } from '../scenario/closest.ts'
import type { Json } from './jsonText.ts'
import { readGroup, readUpdate } from './read.ts'
import { readPod } from './readPod.ts'

export interface UnknownKey {
  /** Keys and indexes from the document to the unknown key, which is the last. */
  readonly path: readonly string[]
  /** The known key that was probably meant. */
  readonly meant: string | null
}

interface Access {
  readonly path: readonly string[]
  readonly asked: Set<string>
  /** Whether all keys were listed, as for `env`. */
  isListed: boolean
}

function observed(value: unknown, path: readonly string[], accesses: Map<object, Access>): unknown {
  if (typeof value !== 'object' || value === null) return value
  const access = accesses.get(value) ?? { path, asked: new Set(), isListed: Array.isArray(value) }
  accesses.set(value, access)
  // The target is a copy, because a proxy must return the very members of a frozen object.
  return new Proxy(Array.isArray(value) ? [...value] : { ...value }, {
    get(target, key) {
      const member: unknown = Reflect.get(target, key)
      if (typeof key !== 'string') return member
      access.asked.add(key)
      return observed(member, [...path, key], accesses)
    },
    getOwnPropertyDescriptor(target, key) {
      if (typeof key === 'string') access.asked.add(key)
      return Reflect.getOwnPropertyDescriptor(target, key)
    },
    ownKeys(target) {
      access.isListed = true
      return Reflect.ownKeys(target)
    },
  })
}

const READERS = { app: readUpdate, group: readGroup, pod: readPod }

export function unknownKeysOf(document: unknown, kind: keyof typeof READERS): readonly UnknownKey[] {
  const accesses = new Map<object, Access>()
  READERS[kind](observed(document, [], accesses) as Json)
  return [...accesses].flatMap(([value, { path, asked, isListed }]) => {
    if (isListed || asked.size === 0) return []
    const unknown = Object.keys(value).filter((key) => !asked.has(key))
    return unknown.map((key) => ({ path: [...path, key], meant: closest(key, [...asked]) }))
  })
}

/**
 * Finds the keys of an app, group or pod that Marathon ignores. The known keys are those that the readers ask for, so there
 * is no second list to maintain.
 */
import { getOrAdd } from '#base/collections.ts'
import { valueAt } from '../pointer.ts'
import { closest } from '../scenario/closest.ts'
import type { Json } from './jsonText.ts'
import { readGroup, readUpdate } from './read.ts'
import { readPod } from './readPod.ts'

export interface UnknownKey {
  /** Keys and indexes from the document to the unknown key, which is the last. */
  readonly path: readonly string[]
  /** The known key that was probably meant. */
  readonly meant: string | null
  /** The object that has such a key, as `container.docker`; empty for the top level of the app or pod. */
  readonly belongs: string | null
}

interface Access {
  readonly path: readonly string[]
  readonly asked: Set<string>
  /** Whether all keys were listed, as for `env`. */
  isListed: boolean
}

function trackAccess(value: unknown, path: readonly string[], accesses: Map<object, Access>): unknown {
  if (typeof value !== 'object' || value === null) return value
  const access = getOrAdd(accesses, value, () => ({ path, asked: new Set<string>(), isListed: Array.isArray(value) }))
  // The target is a copy, because a proxy must return the very members of a frozen object.
  return new Proxy(Array.isArray(value) ? [...value] : { ...value }, {
    get(target, key) {
      const member: unknown = Reflect.get(target, key)
      if (typeof key !== 'string') return member
      access.asked.add(key)
      return trackAccess(member, [...path, key], accesses)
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

type Kind = keyof typeof READERS

function accessesOf(document: unknown, kind: Kind): ReadonlyMap<object, Access> {
  const accesses = new Map<object, Access>()
  READERS[kind](trackAccess(document, [], accesses) as Json)
  return accesses
}

/** The objects that users put keys into by mistake, or leave out. */
const SKELETONS = {
  app: {
    container: { docker: {}, portMappings: [{}] },
    healthChecks: [{}],
    upgradeStrategy: {},
    unreachableStrategy: {},
  },
  pod: {
    containers: [{ resources: {}, image: {}, exec: { command: {} }, healthCheck: {} }],
    scaling: {},
    scheduling: { placement: {}, backoff: {}, upgrade: {} },
  },
}
const HOMES = new Map<Kind, readonly Access[]>()

/**
 * Where an unknown key belongs. For `container.docker.mem` the top level asks for `mem`, so the result is empty; for
 * `image` it is `container.docker`. The shallowest object counts, unless it has that key already.
 */
function homeOf(document: unknown, path: readonly string[], kind: 'app' | 'pod'): string | null {
  const homes = getOrAdd(HOMES, kind, () =>
    [...accessesOf(SKELETONS[kind], kind)]
      .flatMap(([value, access]) => (Array.isArray(value) ? [] : access))
      .sort((a, b) => a.path.length - b.path.length),
  )
  const key = path.at(-1) as string
  const home = homes.find(({ asked }) => asked.has(key))?.path
  // In the list that the key is in, its own item is meant.
  const own = home?.map((part, k) => (part === '0' && path[k - 1] === home[k - 1] ? (path[k] ?? part) : part))
  return own && valueAt(document, [...own, key]) === undefined ? own.join('.').replace(/\.(\d+)/g, '[$1]') : null
}

export function unknownKeysOf(document: unknown, kind: Kind): readonly UnknownKey[] {
  return [...accessesOf(document, kind)].flatMap(([value, { path, asked, isListed }]) => {
    if (isListed || asked.size === 0) return []
    const belongs = (key: string): string | null => (kind === 'group' ? null : homeOf(document, [...path, key], kind))
    const unknown = Object.keys(value).filter((key) => !asked.has(key))
    return unknown.map((key) => ({ path: [...path, key], meant: closest(key, [...asked]), belongs: belongs(key) }))
  })
}

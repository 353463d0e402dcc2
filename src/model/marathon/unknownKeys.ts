/**
 * Finds the keys of an app, group or pod that Marathon ignores. The parser runs on a Proxy of the document that records
 * each key it reads; all other keys are unknown. Thus there is no second list of keys to maintain.
 */
import { getOrAdd } from '#base/collections.ts'
import { valueAt } from '../pointer.ts'
import { closestName } from '../scenario/closest.ts'
import { ValidationErrors } from './errors.ts'
import type { Json } from './jsonText.ts'
import { groupDocument, appUpdateDocument } from './read.ts'
import { podDocument } from './readPod.ts'

export interface UnknownKey {
  /** Keys and indexes from the document to the unknown key, which is the last. */
  readonly path: readonly string[]
  /** The known key that was probably meant. */
  readonly meant: string | null
  /** Where a misplaced key is valid, such as `container.docker`. Empty for the top level; null if there is no place. */
  readonly belongs: string | null
}

/** One object or list in the document, with the keys that the parser has read from it. */
interface Access {
  readonly path: readonly string[]
  readonly readKeys: Set<string>
  /** Whether the parser iterated over all keys, as for `env`; then any key is valid. */
  acceptsAnyKey: boolean
}

const READERS = { app: appUpdateDocument, group: groupDocument, pod: podDocument }

type Kind = keyof typeof READERS

export function unknownKeysOf(document: unknown, kind: Kind): readonly UnknownKey[] {
  return [...accessesOf(document, kind)].flatMap(([value, { path, readKeys, acceptsAnyKey }]) => {
    // If the parser asked for no key, it expected no object here: that is a type error, not an unknown key.
    if (acceptsAnyKey || readKeys.size === 0) return []
    const unknown = Object.keys(value).filter((key) => !readKeys.has(key))
    return unknown.map((key) => ({
      path: [...path, key],
      meant: closestName(key, [...readKeys]),
      belongs: kind === 'group' ? null : findProperParent(document, [...path, key], kind),
    }))
  })
}

function accessesOf(document: unknown, kind: Kind): ReadonlyMap<object, Access> {
  const accesses = new Map<object, Access>()
  READERS[kind](trackAccess(document, [], accesses) as Json, '', new ValidationErrors())
  return accesses
}

function trackAccess(value: unknown, path: readonly string[], accesses: Map<object, Access>): unknown {
  if (typeof value !== 'object' || value === null) return value
  const access = getOrAdd(accesses, value, () => ({
    path,
    readKeys: new Set<string>(),
    acceptsAnyKey: Array.isArray(value),
  }))
  // The target is a copy, because a proxy must return the members of a frozen target unwrapped.
  return new Proxy(Array.isArray(value) ? [...value] : { ...value }, {
    get(target, key) {
      const member: unknown = Reflect.get(target, key)
      if (typeof key !== 'string') return member
      access.readKeys.add(key)
      return trackAccess(member, [...path, key], accesses)
    },
    getOwnPropertyDescriptor(target, key) {
      if (typeof key === 'string') access.readKeys.add(key)
      return Reflect.getOwnPropertyDescriptor(target, key)
    },
    ownKeys(target) {
      access.acceptsAnyKey = true
      return Reflect.ownKeys(target)
    },
  })
}

/** Empty documents with the nested objects that users confuse. Parsing them reveals the valid keys of each object. */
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
const KNOWN_KEYS_CACHE = new Map<Kind, readonly Access[]>()

function objectsByDepth(document: unknown, kind: Kind): readonly Access[] {
  const objects = [...accessesOf(document, kind)].filter(([value]) => !Array.isArray(value))
  return objects.map(([, access]) => access).sort((a, b) => a.path.length - b.path.length)
}

/** An app can list its ports in several places, always in the same order. */
const PORT_LISTS: ReadonlySet<string> = new Set(['portDefinitions', 'portMappings', 'ports'])

/** The index with which a path enters a list of this name, or another list of the same things. */
function indexInList(path: readonly string[], list: string): string | undefined {
  const isSameList = (name = ''): boolean => name === list || (PORT_LISTS.has(name) && PORT_LISTS.has(list))
  return path.find((part, depth) => /^\d+$/.test(part) && isSameList(path[depth - 1]))
}

/**
 * Path of the shallowest object in which a misplaced key is valid: '' (the top level) for `container.docker.mem`,
 * 'container.docker' for `image`. Null if there is no such object, or if it already has the key.
 */
function findProperParent(document: unknown, path: readonly string[], kind: 'app' | 'pod'): string | null {
  const key = path.at(-1) as string
  const skeletonObjects = getOrAdd(KNOWN_KEYS_CACHE, kind, () => objectsByDepth(SKELETONS[kind], kind))
  const pathInSkeleton = skeletonObjects.find(({ readKeys }) => readKeys.has(key))?.path
  if (!pathInSkeleton) return null
  // The skeleton's lists have one item. A key in `containers[2]` belongs in `containers[2].resources`, not in `[0]`.
  const parentPath = pathInSkeleton.map((part, depth) =>
    part === '0' ? (indexInList(path, pathInSkeleton[depth - 1] ?? '') ?? part) : part,
  )
  if (valueAt(document, [...parentPath, key]) !== undefined) return null
  return parentPath.join('.').replace(/\.(\d+)/g, '[$1]') // `a.0.b` becomes `a[0].b`
}

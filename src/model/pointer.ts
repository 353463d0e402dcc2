/** JSON pointers (RFC 6901). */
import { isPlainObject } from '#base/json.ts'

/** Unescaped keys and indices of a JSON pointer, or null if `path` is not a valid pointer. */
export function pointerParts(path: string): readonly string[] | null {
  if (path === '') return []
  if (!path.startsWith('/') || /~(?![01])/.test(path)) return null
  return path
    .slice(1)
    .split('/')
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'))
}

/** One step of a pointer, with its slash. Parsers call it for every key, and few keys need escaping. */
export function pointerStep(part: string | number): string {
  const key = String(part)
  return key.includes('~') || key.includes('/') ? `/${key.replaceAll('~', '~0').replaceAll('/', '~1')}` : `/${key}`
}

/** JSON pointer made of keys and indices. */
export function pointer(...parts: readonly (string | number)[]): string {
  return parts.map(pointerStep).join('')
}

/** Index in `list` that `part` denotes, or null. `allowsAppend` also accepts the index after the last entry. */
export function parseListIndex(list: readonly unknown[], part: string, allowsAppend: boolean): number | null {
  if (allowsAppend && part === '-') return list.length
  if (!/^(0|[1-9]\d{0,8})$/.test(part)) return null
  const index = Number(part)
  return index < list.length + (allowsAppend ? 1 : 0) ? index : null
}

/** Value at a path of keys and indices, or `undefined` if there is none. */
export function valueAt(root: unknown, parts: readonly string[]): unknown {
  let value = root
  for (const part of parts) {
    if (Array.isArray(value)) {
      const index = parseListIndex(value, part, /* allowsAppend */ false)
      if (index === null) return undefined
      value = value[index]
    } else if (isPlainObject(value) && Object.hasOwn(value, part)) value = value[part]
    else return undefined
  }
  return value
}

/** JSON pointers (RFC 6901). */

/** Unescaped keys and indices of a JSON pointer, or null if the text is none. */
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

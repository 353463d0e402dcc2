/** Generates scenario ids for external schedulers from their names. */
const MAX_LENGTH = 40

/**
 * Id for a framework's name: `My Framework 1.0` → `my-framework-1.0`. `isTaken`: whether another component or
 * framework has the id.
 */
export function frameworkIdFor(name: string, isTaken: (id: string) => boolean): string {
  const slug = name
    .toLowerCase()
    .replace(/[^a-z0-9.]+/g, '-')
    .replace(/^[-.]+|[-.]+$/g, '')
    .slice(0, MAX_LENGTH)
  const id = slug === '' ? 'framework' : slug
  for (let n = 1; ; n += 1) {
    const candidate = n === 1 ? id : `${id}-${n}`
    if (!isTaken(candidate)) return candidate
  }
}

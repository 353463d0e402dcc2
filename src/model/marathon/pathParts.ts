/**
 * Splits a path: `/healthChecks(0)/command/value` → `healthChecks`, `0`, `command`, `value`. Source: Marathon's Path
 * of its validators.
 */
export function pathParts(path: string): readonly string[] {
  return path.split('/').flatMap((part) => {
    const indexes = [...part.matchAll(/\((\d+)\)/g)].map(([, index = '']) => index)
    const name = part.replace(/(?:\(\d+\))+$/, '')
    return name === '' ? indexes : [name, ...indexes]
  })
}

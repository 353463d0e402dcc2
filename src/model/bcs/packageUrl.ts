/** The parts of a package's URL that BCS uses. Source: docs/reference/bcs.md#packages. */

/** The path of a package in the registry. */
export function packagePath(url: string): string {
  return url.replace(/^[a-z]+:\/\/[^/]*/i, '')
}

export function packageFileName(url: string): string {
  return url.slice(url.lastIndexOf('/') + 1)
}

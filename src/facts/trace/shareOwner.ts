import type { Series, TraceStore } from '#model/trace/store.ts'

export interface ShareOwner {
  readonly role: string
  /** Null for the share of the role itself. */
  readonly framework: string | null
}

/**
 * Role and framework of a series `share/…`. The name alone is ambiguous, because nested roles contain slashes; only
 * the points of a role have a weight.
 */
export function shareOwner(trace: TraceStore, series: Series): ShareOwner {
  const path = series.name.slice('share/'.length)
  const last = path.lastIndexOf('/')
  const body = trace.pointBody(series, 0) as { readonly weight?: number } | null
  if (last < 0 || body?.weight !== undefined) return { role: path, framework: null }
  return { role: path.slice(0, last), framework: path.slice(last + 1) }
}

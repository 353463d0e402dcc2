/** Chooses the host ports of a launch. Source: PortsMatcher.scala; docs/reference/marathon.md#ports. */
import { nextInt, shuffle, type RngState } from '#base/rng.ts'
import { type PortNeed, repeatedHostPort } from '#model/marathon/task.ts'
import type { App } from '#model/marathon/shape.ts'
import { type Range, type Resource, type Resources, sizeOfRanges, formatResources, ports } from '#model/resources.ts'
import { resourceText } from '../resourceText.ts'

export interface PortMatch {
  /** Host port for each requested port; null if it needs none. */
  readonly hostPorts: readonly (number | null)[]
  readonly taken: readonly Resource[]
}

/**
 * Returns null if the offer lacks ports. Each of `needs` is a fixed host port, 0 for any free port, or null for no host
 * port. `offered`: the port resources of the roles that the app accepts.
 */
export function matchPorts(rng: RngState, needs: readonly PortNeed[], offered: readonly Resource[]): PortMatch | null {
  const ranges = offered.flatMap((resource) => resource.ranges ?? [])
  const roleOf = (port: number) => offered.find((resource) => hasPort(resource, port))?.role
  const fixed = needs.flatMap((need) => (need === null || need === 0 ? [] : [need]))
  if (fixed.some((port) => roleOf(port) === undefined)) return null
  const count = needs.filter((need) => need === 0).length
  const dynamic = dynamicPorts(rng, ranges, count, new Set(fixed))
  if (dynamic.length < count) return null
  const hostPorts = needs.map((need) => (need === 0 ? (dynamic.shift() ?? null) : need))
  const taken = hostPorts.filter((port) => port !== null).map((port) => ports([[port, port]], roleOf(port)))
  return { hostPorts, taken }
}

function hasPort({ ranges }: Resource, port: number): boolean {
  return (ranges ?? []).some(([low, high]) => low <= port && port <= high)
}

/**
 * Returns consecutive ports from a random position in the shuffled ranges, continuing at the start after the end. This
 * avoids quick reuse and splits as few ranges as possible. Draws no random numbers if no dynamic port is needed.
 */
function dynamicPorts(rng: RngState, offered: readonly Range[], count: number, skip: ReadonlySet<number>): number[] {
  if (count === 0) return []
  const ranges = shuffle(rng, [...offered])
  const total = sizeOfRanges(ranges)
  if (total === 0) return []
  const start = nextInt(rng, 0, total - 1)
  const found: number[] = []
  for (let step = 0; step < total && found.length < count; step += 1) {
    const port = portAt(ranges, (start + step) % total)
    if (!skip.has(port)) found.push(port)
  }
  return found
}

function portAt(ranges: readonly Range[], index: number): number {
  let left = index
  for (const range of ranges) {
    const size = sizeOfRanges([range])
    if (left < size) return range[0] + left
    left -= size
  }
  throw new RangeError(`The ranges have no port at index ${index}`)
}

/**
 * The resources of a launch or a reservation, as Marathon sends them. It does not merge the ranges of a host port that
 * is mapped twice, so the master rejects them. Source: PortsMatcher.scala, createPortsResources.
 */
export function requestedResources(app: App, taken: Resources): string {
  const port = repeatedHostPort(app)
  if (port === undefined) return resourceText(taken)
  const withRepeatedPort = (resource: Resource): Resource =>
    hasPort(resource, port) ? { ...resource, ranges: [...(resource.ranges ?? []), [port, port]] } : resource
  return formatResources(taken.map(withRepeatedPort))
}

/** Data of Marathon's leading instance and the current time, for read requests. */
import type { SimTime } from '#base/units.ts'
import { hostnamesAt, type Hosts } from '#model/marathon/hostnames.ts'
import type { WorldView } from '../../../kernel/definition.ts'
import type { LiveServerInfo } from '../../served.ts'
import type { MarathonData } from '../data.ts'

export interface MarathonView {
  readonly data: MarathonData
  readonly now: SimTime
  readonly hosts: Hosts
  /** Null unless the simulator serves its APIs on a real port. */
  readonly served: LiveServerInfo | null
}

/** Returns null while no Marathon process leads. `FRAMEWORK~2` is the id of a framework's second scheduler process. */
export function marathonView(
  world: WorldView,
  framework: string,
  served: LiveServerInfo | null = null,
): MarathonView | null {
  const leader = [`${framework}~2`, framework].find((id) => world.stateOf(id)?.startsWith('leading') ?? false)
  const data = leader === undefined ? null : (world.dataOf(leader) as MarathonData | null)
  return data && { data, now: world.now, hosts: hostnamesAt(world.scenario, world.now), served }
}

/** Subtracts what the instances of an app would take (`demand` each) from an agent's free resources. */
import { acceptedResources, type Demand } from '#model/demand.ts'
import { mergeRanges, normalise, ports, portRanges, type Resources, subtractResources } from '#model/resources.ts'
import type { AgentSnapshot } from './agentSnapshots.ts'
import { demandOfMany, disksTaken } from './packing.ts'
import type { AgentFit } from './search.ts'

/** The agent after `count` launches. They take from `free`, the part of `freeInAnyRole` that their role may use. */
export function afterLaunches(demand: Demand, { snapshot, free }: AgentFit, count: number): AgentSnapshot {
  if (count === 0) return snapshot
  const total = demandOfMany(demand, count)
  // An entry with a `source` is a path or mount disk, which `disksTaken` handles.
  const entries = acceptedResources(demand, free).filter(({ source }) => source === undefined)
  const scalars = entries.filter((entry) => entry.ranges === null)
  const ranges = entries.filter((entry) => entry.ranges !== null)
  const taken = [...takeScalars(total, scalars), ...takePorts(total, ranges), ...disksTaken(demand, free, count).flat()]
  return { ...snapshot, freeInAnyRole: subtractResources(snapshot.freeInAnyRole, normalise(taken)) }
}

/** A demand of 3 CPUs takes `cpus(a):2; cpus:1` from `cpus(a):2; cpus:4`. `milli` is an amount in thousandths. */
function takeScalars({ scalars }: Demand, entries: Resources): Resources {
  const missing = new Map(Object.entries(scalars))
  return entries.map((entry) => {
    const needed = missing.get(entry.name) ?? 0
    missing.set(entry.name, Math.max(0, needed - entry.milli))
    return { ...entry, milli: Math.min(entry.milli, needed) }
  })
}

/** Takes the fixed ports, and the lowest others: port 81 and any two ports take [80-82] from [80-90]. */
function takePorts({ fixedPorts, anyPorts }: Demand, entries: Resources): Resources {
  const fixedRanges = fixedPorts.map((port) => [port, port] as const)
  let missing = anyPorts
  return entries.map((entry) => {
    const taken = [...fixedRanges]
    const otherPorts = subtractResources([entry], [ports(fixedRanges, entry.role)])
    for (const [low, high] of portRanges(otherPorts)) {
      const count = Math.min(missing, high - low + 1)
      if (count > 0) taken.push([low, low + count - 1])
      missing -= count
    }
    return { ...entry, ranges: mergeRanges(taken) }
  })
}

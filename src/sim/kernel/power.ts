/**
 * Powers hosts off and on. When a process ends, its operating system closes its connections. A host without power
 * cannot, so they stay half-open until it is back and answers the next packet with a reset.
 */
import { addLink, endProcess, removeLink } from './processes.ts'
import { drawArrivalTime } from './links.ts'
import { enqueueJob, type Sim } from './sim.ts'

export function powerOff(sim: Sim, host: string): void {
  const { world } = sim
  const processes = [...world.processes.values()].filter((process) => process.host === host)
  const components = processes.flatMap((process) => [...process.components])
  const links = components.flatMap((peer) =>
    [...(world.watchersByPeer.get(peer) ?? [])].map((watcher) => ({ watcher, peer })),
  )
  // Without its link, a watcher is not told of the end.
  for (const { watcher, peer } of links) removeLink(world, watcher, peer)
  for (const { name } of processes) endProcess(sim, name)
  for (const { watcher, peer } of links) if (world.instances.has(watcher)) addLink(world, watcher, peer)
  world.poweredOff.set(host, components)
}

/** Starts no process. Simplified: the half-open connections are reset at once. */
export function powerOn(sim: Sim, host: string): void {
  const { world, cause } = sim
  for (const peer of world.poweredOff.get(host) ?? [])
    for (const watcher of world.watchersByPeer.get(peer) ?? []) {
      removeLink(world, watcher, peer)
      enqueueJob(sim, drawArrivalTime(sim, peer, watcher), { kind: 'exited', watcher, peer, cause, isPeerAlive: false })
    }
  world.poweredOff.delete(host)
}

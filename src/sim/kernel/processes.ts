/** Simulated processes: components (state machines) that start and end together. Watchers are told of their end. */
import { getOrAdd } from '#base/collections.ts'
import type { ProcessPlan } from './definition.ts'
import { drawArrivalTime, dropFlight, drawStreamCloseTime, directionKey } from './network.ts'
import { enqueue, type Sim } from './sim.ts'
import { spawnMachine } from './spawn.ts'
import type { Instance, Process, World } from './world.ts'

export function startProcess(sim: Sim, plan: ProcessPlan): void {
  const { world } = sim
  if (world.processes.has(plan.process)) return
  world.restarts.delete(plan.process)
  if (plan.wiped === true) world.disks.delete(plan.process)
  world.processes.set(plan.process, { name: plan.process, host: plan.host, members: new Set(), machines: [] })
  for (const member of plan.members) {
    for (const to of member.links ?? []) addLink(world, member.id, to)
    spawnMachine(sim, member, plan.process, member.id)
  }
}

/** Ends a process, and starts it again after a delay. Starting or ending it in the meantime cancels the restart. */
export function restartProcess(sim: Sim, plan: ProcessPlan, delayMs: number): void {
  const at = sim.world.now + delayMs
  endProcess(sim, plan.process)
  sim.world.restarts.set(plan.process, at)
  enqueue(sim, at, { kind: 'restart', plan, cause: sim.cause })
}

/** Subscribes `watcher` to the end of the process of `to`. */
export function addLink({ links, watching }: World, watcher: string, to: string): void {
  getOrAdd(links, to, () => new Set()).add(watcher)
  getOrAdd(watching, watcher, () => new Set()).add(to)
}

/** Removes a machine and its timers without notifying any component. */
export function removeInstance(sim: Sim, instance: Instance): void {
  const { world } = sim
  if (!instance.unlisted) world.instances.delete(instance.id)
  instance.gone = true
  removeFromProcess(world.processes.get(instance.process), instance)
  world.pending -= instance.anonymousTimers
  if (instance.timers) for (const timer of instance.timers.values()) if (!timer.periodic) world.pending -= 1
  instance.timers = null
  for (const flight of instance.mail?.inbox?.splice(0) ?? []) dropFlight(sim, flight, 'nobody there')
  // Only the end of a component (which owns itself) is recorded, as the state ''; that of its child machines is not.
  if (instance.owner === instance.id)
    sim.recorder.state(world.now, instance.traceId, instance.state.value, '', 'gone', sim.cause)
}

/** Removes a machine from its process. The last machine of the list takes its place. */
function removeFromProcess(process: Process | undefined, { id, indexInProcess }: Instance): void {
  if (!process) return
  if (indexInProcess < 0) {
    // A component, not a child machine.
    process.members.delete(id)
    return
  }
  const last = process.machines.pop() as Instance
  if (last.indexInProcess === indexInProcess) return
  process.machines[indexInProcess] = last
  last.indexInProcess = indexInProcess
}

/** Removes all links from and to a component. The cost depends only on the number of its links. */
function unlink({ links, watching, streamLinks }: World, id: string): void {
  for (const watcher of links.get(id) ?? []) {
    watching.get(watcher)?.delete(id)
    streamLinks.delete(directionKey(id, watcher))
  }
  for (const watched of watching.get(id) ?? []) {
    links.get(watched)?.delete(id)
    streamLinks.delete(directionKey(watched, id))
  }
  links.delete(id)
  watching.delete(id)
}

/** Closes the connection of `watcher` to `peer`. The watcher receives `exited`, as at the end of the peer's process. */
export function hangUp(sim: Sim, peer: string, watcher: string): void {
  const { links, watching } = sim.world
  if (links.get(peer)?.delete(watcher) !== true) return
  watching.get(watcher)?.delete(peer)
  enqueue(sim, drawArrivalTime(sim, peer, watcher), {
    kind: 'exited',
    of: watcher,
    peer,
    cause: sim.cause,
    lives: true, // The peer still runs.
  })
}

function noticedAt(sim: Sim, peer: string, watcher: string): number {
  const isStream = sim.world.streamLinks.has(directionKey(peer, watcher))
  return isStream ? drawStreamCloseTime(sim, peer, watcher) : drawArrivalTime(sim, peer, watcher)
}

/** Ends a process. Watchers of its components in other processes are notified after a latency. */
export function endProcess(sim: Sim, name: string): void {
  const { world } = sim
  world.restarts.delete(name)
  const process = world.processes.get(name)
  if (!process) return
  const cause = sim.cause
  const members = new Set(process.members)
  const arrivals = [...members].flatMap((peer) =>
    [...(world.links.get(peer) ?? [])].map((watcher) => ({ watcher, peer, at: noticedAt(sim, peer, watcher) })),
  )
  for (const id of members) {
    const instance = world.instances.get(id)
    if (instance) removeInstance(sim, instance)
    unlink(world, id)
  }
  while (process.machines.length > 0) removeInstance(sim, process.machines.at(-1) as Instance)
  world.processes.delete(name)
  for (const { watcher, peer, at } of arrivals) {
    if (!members.has(watcher)) enqueue(sim, at, { kind: 'exited', of: watcher, peer, cause, lives: false })
  }
}

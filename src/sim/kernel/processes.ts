/**
 * Starts and ends simulated processes. A process contains components (such as the master), and a component may own
 * child machines (such as one per offer). An `Instance` is one running state machine of either sort. As in libprocess,
 * a component (the watcher) can link to another (the peer), and receives `exited` when the peer's process ends.
 * That event takes a random network latency, which the `draw…` functions pick.
 */
import { getOrAdd } from '#base/collections.ts'
import type { ProcessPlan } from './definition.ts'
import { dropFlight } from './network.ts'
import { enqueueJob, type Sim } from './sim.ts'
import { spawnMachine } from './spawn.ts'
import { type Instance, isComponent, type Process, type World } from './world.ts'
import { drawArrivalTime, drawStreamCloseTime, directionKey } from './links.ts'

export function startProcess(sim: Sim, plan: ProcessPlan): void {
  const { world } = sim
  if (world.processes.has(plan.process)) return
  world.restarts.delete(plan.process)
  if (plan.wiped === true) world.disks.delete(plan.process) // It starts without the files of its earlier runs.
  world.processes.set(plan.process, { name: plan.process, host: plan.host, components: new Set(), childMachines: [] })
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
  enqueueJob(sim, at, { kind: 'restart', plan, cause: sim.cause })
}

/** Subscribes `watcher` to the end of the process of `peer`. */
export function addLink(world: World, watcher: string, peer: string): void {
  getOrAdd(world.watchersByPeer, peer, () => new Set()).add(watcher)
  getOrAdd(world.peersByWatcher, watcher, () => new Set()).add(peer)
}

export function removeLink(world: World, watcher: string, peer: string): void {
  world.watchersByPeer.get(peer)?.delete(watcher)
  world.peersByWatcher.get(watcher)?.delete(peer)
  world.streamLinks.delete(directionKey(peer, watcher))
}

/** Removes a machine and its timers without notifying any component. */
export function removeInstance(sim: Sim, instance: Instance): void {
  const { world } = sim
  // Very numerous machines, such as those of offers, are anonymous: for speed, they are not registered by id.
  if (!instance.isAnonymous) world.instances.delete(instance.id)
  instance.gone = true
  removeFromProcess(world.processes.get(instance.process), instance)
  abandonTimers(world, instance)
  const unreadMessages = instance.mail?.inbox?.splice(0) ?? []
  for (const message of unreadMessages) dropFlight(sim, message, 'nobody there')
  if (!isComponent(instance)) return
  // The trace shows the end of a component as a last change of its state.
  sim.recorder.state(world.now, instance.nameId, instance.state.value, /* after */ '', /* event */ 'gone', sim.cause)
}

/**
 * A removed machine's timers stay in the event queue and are ignored when due. They must no longer count among the
 * `foregroundEntries`, the queued events that keep the run from ending. Background timers were never counted.
 */
function abandonTimers(world: World, instance: Instance): void {
  world.foregroundEntries -= instance.unnamedTimerCount // The number of timers without a name; `timers` has the others.
  if (!instance.timers) return
  for (const timer of instance.timers.values()) if (!timer.isBackground) world.foregroundEntries -= 1
  instance.timers = null
}

/** Removes a machine from its process. For a child, the last child fills the gap, so that the list need not shift. */
function removeFromProcess(process: Process | undefined, instance: Instance): void {
  if (!process) return
  if (isComponent(instance)) return void process.components.delete(instance.id)
  const { indexInProcess } = instance
  const last = process.childMachines.pop() as Instance
  if (last.indexInProcess === indexInProcess) return
  process.childMachines[indexInProcess] = last
  last.indexInProcess = indexInProcess
}

/** Removes all links from and to a component. The cost depends only on the number of its links. */
function removeAllLinks(world: World, id: string): void {
  for (const watcher of world.watchersByPeer.get(id) ?? []) removeLink(world, watcher, id)
  for (const peer of world.peersByWatcher.get(id) ?? []) removeLink(world, id, peer)
  world.watchersByPeer.delete(id)
  world.peersByWatcher.delete(id)
}

/** The peer closes the watcher's connection. The watcher receives `exited`, although the peer still runs. */
export function hangUp(sim: Sim, peer: string, watcher: string): void {
  if (!sim.world.watchersByPeer.get(peer)?.has(watcher)) return
  removeLink(sim.world, watcher, peer)
  const at = drawArrivalTime(sim, peer, watcher)
  enqueueJob(sim, at, { kind: 'exited', watcher, peer, cause: sim.cause, isPeerAlive: true })
}

/** When `exited` arrives: after the peer's last message, unless the link is a separate HTTP stream. */
function drawExitedTime(sim: Sim, peer: string, watcher: string): number {
  const isStream = sim.world.streamLinks.has(directionKey(peer, watcher))
  return isStream ? drawStreamCloseTime(sim, peer, watcher) : drawArrivalTime(sim, peer, watcher)
}

/** Ends a process. Watchers of its components in other processes are notified after a latency. */
export function endProcess(sim: Sim, name: string): void {
  const { world, cause } = sim
  world.restarts.delete(name)
  const process = world.processes.get(name)
  if (!process) return
  const components = new Set(process.components)
  // Collected first, because the loop below removes the links.
  const exitNotices = [...components].flatMap((peer) =>
    [...(world.watchersByPeer.get(peer) ?? [])].map((watcher) => ({
      watcher,
      peer,
      at: drawExitedTime(sim, peer, watcher),
    })),
  )
  for (const id of components) {
    const instance = world.instances.get(id)
    if (instance) removeInstance(sim, instance)
    removeAllLinks(world, id)
  }
  while (process.childMachines.length > 0) removeInstance(sim, process.childMachines.at(-1) as Instance)
  world.processes.delete(name)
  const disk = world.disks.get(name)
  if (disk) disk['endedAtMs'] = world.now
  for (const { watcher, peer, at } of exitNotices) {
    if (!components.has(watcher)) enqueueJob(sim, at, { kind: 'exited', watcher, peer, cause, isPeerAlive: false })
  }
}

/**
 * Finds and handles the simulation's next event, which is either an action of the scenario or the first entry of the
 * queue: a message ("flight"), a timer or a job of the kernel. Of one instant, the actions come first. "Foreground"
 * entries are all but periodic timers. `sim.cause` is the index of the trace record that is being handled, or -1.
 */
import { assert } from '#base/assert.ts'
import type { Action } from '#model/scenario/types.ts'
import { performAction } from './actions.ts'
import { awaitMessagesOfInstant } from './awaitedMessages.ts'
import { fireTimer, stepInstance } from './machines.ts'
import { handleArrival, finishService } from './network.ts'
import { startProcess } from './processes.ts'
import { dropFirst } from './queue.ts'
import { instanceOf, type Sim } from './sim.ts'
import type { KernelJob, QueueEntry } from './world.ts'

/** Time of the next event, or `Infinity` if there is none. */
export function nextEventAt(sim: Sim, firstEntry: QueueEntry | undefined): number {
  const entryAt = firstEntry?.at ?? Infinity
  const action = nextAction(sim)
  return action === null ? entryAt : Math.min(entryAt, Math.max(action.atMs, sim.world.now))
}

function nextAction({ world, scenario }: Sim): Action | null {
  return world.nextActionIndex < scenario.actions.length ? (scenario.actions[world.nextActionIndex] as Action) : null
}

export function handleNextEvent(sim: Sim, at: number, firstEntry: QueueEntry | undefined): void {
  const { world } = sim
  if (at > world.now && world.foregroundEntries > 0) world.busyUntil = at // `isQuiet` counts idle time from here.
  world.now = at
  world.events += 1
  sim.cause = -1
  const action = nextAction(sim)
  if (action !== null && action.atMs <= at) {
    awaitMessagesOfInstant(sim)
    world.nextActionIndex += 1
    world.busyUntil = at // An action may finish within its millisecond, and still free resources.
    return performAction(sim, action)
  }
  assert(firstEntry !== undefined, 'something is due')
  dropFirst(world.queue)
  if (firstEntry.kind === 'timer') return fireTimer(sim, firstEntry) // Timers update `foregroundEntries` themselves.
  world.foregroundEntries -= 1
  if (firstEntry.kind === 'flight') handleArrival(sim, firstEntry)
  else handleJob(sim, firstEntry.job)
}

function handleJob(sim: Sim, job: KernelJob): void {
  switch (job.kind) {
    case 'exited': {
      const { watcher, peer, cause, isPeerAlive } = job // As in libprocess, a broken link also counts as an exit.
      const instance = instanceOf(sim, watcher)
      if (!instance) return
      sim.cause = sim.recorder.add({ at: sim.world.now, type: 'exited', from: watcher, to: peer, cause })
      return void stepInstance(sim, instance, { type: 'exited', peer, lives: isPeerAlive })
    }
    case 'service':
      return finishService(sim, job.receiver, job.flight, job.cause) // A slow receiver is done with a message.
    case 'boot':
      return startProcess(sim, job.plan)
    case 'restart':
      sim.cause = job.cause
      // The restart may have been cancelled or rescheduled since this job was queued.
      if (sim.world.restarts.get(job.plan.process) === sim.world.now) startProcess(sim, job.plan)
  }
}

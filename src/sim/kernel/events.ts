/**
 * Finds and handles the simulation's next event, which is either an action of the scenario or the first entry of the
 * queue: a message ("flight"), a timer or a job of the kernel. Of one instant, the actions come first. "Foreground"
 * entries are all but periodic timers. `sim.cause` is the index of the trace record that is being handled, or -1.
 */
import { assert } from '#base/assert.ts'
import { isSilentFault, TRAITS } from '#model/actions/traits.ts'
import type { Action, Scenario } from '#model/scenario/types.ts'
import { performAction } from './actions.ts'
import type { Definition } from './definition.ts'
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

/**
 * Whether the run may end, because only periodic timers were left for two allocation intervals. That wait lets the
 * periodic allocation offer the resources that were freed last.
 */
export function isQuiet(sim: Sim, at: number): boolean {
  const { world, scenario } = sim
  if (world.foregroundEntries > 0 || nextAction(sim) !== null) return false
  if (at - world.busyUntil <= 2 * scenario.master.allocationIntervalMs) return false
  return !awaitsPings(scenario, at) && !awaitsTimeoutAfterLoss(sim) && !awaitsChecks(sim)
}

function someScheduler(sim: Sim, test: (definition: Definition, data: object) => boolean | undefined): boolean {
  return sim.scenario.frameworks.some(({ id }) => {
    const scheduler = instanceOf(sim, id)
    const kind = scheduler && sim.kinds.get(scheduler.kind)
    return kind && scheduler.data && test(kind.definition, scheduler.data)
  })
}

function awaitsChecks(sim: Sim): boolean {
  const healthSetAtMs = sim.scenario.actions.findLast((action) => action.do === 'setHealth')?.atMs ?? -Infinity
  return someScheduler(sim, ({ awaitsCheck }, data) => awaitsCheck?.(data, sim.world.now, healthSetAtMs))
}

/** A scheduler's periodic check repairs a lost launch. After a crash or a cut link, its retries might never end. */
function awaitsTimeoutAfterLoss(sim: Sim): boolean {
  const lastFault = sim.scenario.actions.findLast((action) => TRAITS[action.do].kind === 'fault')
  if (!lastFault || TRAITS[lastFault.do].subject !== 'message') return false
  return someScheduler(sim, ({ awaitsTimeout }, data) => awaitsTimeout?.(data, sim.world.now))
}

/** Pings are periodic, but they are how master and agent learn that their link was cut or repaired, or a host died. */
function awaitsPings({ actions, master }: Scenario, at: number): boolean {
  const linkChange = actions.findLast((action) => isSilentFault(action) || action.do === 'healLink')
  const detectionMs = master.agentPingTimeoutMs * (master.maxAgentPingTimeouts + 1)
  return linkChange !== undefined && at - linkChange.atMs <= detectionMs
}

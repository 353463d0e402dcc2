/** Decides when a run without an end is over. Periodic timers never stop, so each component says if its own still matter. */
import { isSilentFault } from '#model/actions/traits.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { NetworkView } from './definition.ts'
import { isCut, losesNext } from './links.ts'
import { kindOf, type Sim, viewOf } from './sim.ts'

/**
 * Whether the run may end, because only periodic timers were left for two allocation intervals. That wait lets the
 * periodic allocation offer the resources that were freed last.
 */
export function isQuiet(sim: Sim, at: number): boolean {
  const { world, scenario } = sim
  if (world.foregroundEntries > 0 || world.nextActionIndex < scenario.actions.length) return false
  if (at - world.busyUntil <= 2 * scenario.master.allocationIntervalMs) return false
  return !isWithinPingTimeout(scenario, at) && !awaitsTimer(sim)
}

function awaitsTimer(sim: Sim): boolean {
  const view: NetworkView = {
    ...viewOf(sim),
    areConnected: (a, b) => sim.world.instances.has(b) && !isCut(sim, a, b) && !isCut(sim, b, a),
    losesNext: (from, to, name) => losesNext(sim, from, to, name),
  }
  for (const instance of sim.world.instances.values())
    if (instance.data && kindOf(sim, instance).definition.awaitsTimer?.(instance.data, view)) return true
  return false
}

/** A change that closes no connection is played for a whole ping timeout, also if that shows that nothing follows. */
function isWithinPingTimeout({ actions, master }: Scenario, at: number): boolean {
  const linkChange = actions.findLast((action) => isSilentFault(action) || action.do === 'healLink')
  const detectionMs = master.agentPingTimeoutMs * (master.maxAgentPingTimeouts + 1)
  return linkChange !== undefined && at - linkChange.atMs <= detectionMs
}

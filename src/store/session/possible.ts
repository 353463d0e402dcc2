/**
 * Decides which entries of the fault menus are disabled at the cursor (the playback position), and why: a crashed agent
 * cannot crash again. The simulator checks each action itself; this only spares the user actions without effect. The
 * trace is the run's list of records, and an ordinal is an index in it.
 */
import { historyOf } from '#facts/history/history.ts'
import { stepsUntil } from '#facts/history/steps.ts'
import type { Component, ComponentState } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { blockedDirections } from '#model/actions/cutWays.ts'
import { actsOn, killsHost, takesDown } from '#model/actions/traits.ts'
import { agentOf } from '#model/roles.ts'
import type { ActionKeys } from '#model/actions/actions.ts'
import type { ActionName } from '#model/scenario/types.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { addedAgents } from './scenarioFacts.ts'

/** An action, such as `{ do: 'crashAgent', agent: 'agent-1' }`, without its time. */
export type ActionDraft = { [A in ActionName]: { readonly do: A } & ActionKeys[A] }[ActionName]

export type ClusterStatus = ReturnType<typeof clusterStatusAt>

const directionKey = ([from, to]: readonly string[]): string => `${from}>${to}`
const isAway = (state: ComponentState): boolean => state === 'disconnected' || state === 'unreachable'

/**
 * The status of a master, agent or scheduler at a record. Each of its `steps` is a change, and lists all abnormal
 * `states` that hold from then on, such as `draining`.
 */
function flagsAt({ kind, steps }: Component, ordinal: number) {
  const pastSteps = stepsUntil(steps, ordinal)
  const { states = [], down: downReason, isMarkedGone } = pastSteps.at(-1) ?? {}
  // A recovering master does not lead yet, but its process runs and can crash.
  const isProcessDown = downReason !== undefined && downReason !== 'recovering'
  // A drain or deactivation stays in force while the agent is disconnected or unreachable.
  const lastConnectedStates = pastSteps.findLast((step) => !step.states.some(isAway))?.states ?? []
  return {
    down: isProcessDown || (kind === 'scheduler' && states.includes('removed')),
    poweredOff: downReason === 'powerOff',
    removed: states.includes('removed'),
    gone: isMarkedGone,
    draining: lastConnectedStates.includes('draining'),
    deactivated: lastConnectedStates.includes('draining') || lastConnectedStates.includes('deactivated'),
  }
}

/** State of the cluster at the end of the cursor's millisecond, where a new action would be inserted. */
export function clusterStatusAt(moment: TraceMoment) {
  const { trace, scenario, at: timeMs } = moment
  const ordinal = Math.max(moment.ordinal, trace.ordinalAt(timeMs)) // Several records may share that millisecond.
  const { components, links } = historyOf(moment)
  const flagged = components.map((component) => ({ id: component.id, flags: flagsAt(component, ordinal) }))
  const idsThatAre = (name: keyof ReturnType<typeof flagsAt>) =>
    new Set(flagged.filter(({ flags }) => flags[name]).map(({ id }) => id))
  return {
    scenario,
    agents: [...scenario.agents.map(({ id }) => id), ...addedAgents(scenario, timeMs)],
    down: idsThatAre('down'),
    poweredOff: idsThatAre('poweredOff'),
    draining: idsThatAre('draining'),
    deactivated: idsThatAre('deactivated'),
    removed: idsThatAre('removed'),
    gone: idsThatAre('gone'),
    /** Directions of links that are cut, `FROM>TO`. */
    cut: new Set(links.waysCutAt(ordinal).map(directionKey)),
  }
}

export type NoEffectReason =
  | 'isUp'
  | 'isDown'
  | 'isGone'
  | 'isCut'
  | 'isWhole' // The link is not cut.
  | 'isDraining'
  | 'isInactive'
  | 'isActive'

function agentNoEffectReason(draft: ActionDraft, status: ClusterStatus): NoEffectReason | null {
  if (!('agent' in draft) || typeof draft.agent !== 'string') return null // `addAgent` has an object there.
  const { down, gone, draining, deactivated } = status
  const { agent } = draft
  if (draft.do === 'restartAgent') return down.has(agent) ? null : 'isUp'
  if (gone.has(agent)) return 'isGone'
  if (killsHost(draft) || actsOn(draft, 'daemon')) return status.poweredOff.has(agent) ? 'isDown' : null
  // The master refuses these calls for an agent that has unregistered.
  if (status.removed.has(agent) && ['drainAgent', 'deactivateAgent', 'reactivateAgent'].includes(draft.do))
    return 'isDown'
  if (draft.do === 'reactivateAgent') return deactivated.has(agent) ? null : 'isActive'
  if (draft.do === 'drainAgent' && draining.has(agent)) return 'isDraining'
  if (draft.do === 'deactivateAgent' && deactivated.has(agent)) return 'isInactive'
  if (actsOn(draft, 'agent') && takesDown(draft)) return down.has(agent) ? 'isDown' : null
  return null
}

/** Reason why an action would have no effect now, or null. */
export function noEffectReason(draft: ActionDraft, status: ClusterStatus): NoEffectReason | null {
  const { down, cut } = status
  const isCut = (direction: readonly string[]): boolean => cut.has(directionKey(direction))
  switch (draft.do) {
    case 'crashMaster':
      return down.has('master') ? 'isDown' : null
    case 'restartMaster':
      return down.has('master') ? null : 'isUp'
    case 'crashScheduler':
      return down.has(draft.framework) ? 'isDown' : null
    case 'restartScheduler':
      // In a takeover, a second scheduler replaces one that may still be running.
      return down.has(draft.framework) || draft.takeover === true ? null : 'isUp'
    case 'healLink':
      return [draft.between, draft.between.toReversed()].some(isCut) ? null : 'isWhole'
    default: {
      // Only an action that cuts links has directions to block.
      const directions = blockedDirections(draft)
      return directions.length > 0 && directions.every(isCut) ? 'isCut' : agentNoEffectReason(draft, status)
    }
  }
}

const MAX_EXECUTORS = 24

/** The executors that the menus offer to crash: the newest ones that are alive at a record, as `ID@AGENT`. */
export function executorsAt(trace: TraceStore, ordinal: number): readonly string[] {
  const alive = new Set<string>()
  const lastOrdinal = Math.min(ordinal, trace.count - 1)
  for (let i = 0; i <= lastOrdinal; i += 1) {
    if (trace.type[i] !== RECORD.state) continue
    const stateMachineId = trace.machineAt(i)
    if (!stateMachineId.startsWith('executor:')) continue
    const id = stateMachineId.slice('executor:'.length)
    if (agentOf(stateMachineId) === null) continue // The id lacks `@AGENT`.
    // An empty new state means that the executor has exited.
    if (trace.newStateAt(i) === '') alive.delete(id)
    else alive.add(id)
  }
  return [...alive].slice(-MAX_EXECUTORS)
}

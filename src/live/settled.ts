/** Checks whether a live cluster has finished starting up ("settled"), so that clients find everything registered. */
import { actsOn, takesDown } from '#model/actions/traits.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { instanceIds } from '#sim/components/schedulerInstances.ts'
import type { WorldView } from '#sim/kernel/definition.ts'

/** States of a master, agent or scheduler that has started. `hoarding` is that of a scheduler that keeps all offers. */
const UP = /^(?:running|serving|leading)(?:\.registered)?$|^hoarding$/

/** Ids of the agents and frameworks that the document itself stops before a given time; they are not waited for. */
function stoppedByScenario({ actions = [] }: ScenarioDocument, now: number): ReadonlySet<unknown> {
  const outages = actions.filter((action) => (action.atMs ?? 0) <= now && takesDown(action))
  // `agentUse` is the subject of actions such as deactivating an agent.
  const stops = outages.filter((action) => actsOn(action, 'agent', 'agentUse', 'machine', 'scheduler'))
  return new Set(stops.flatMap((action) => [action['agent'], action['framework']]))
}

/** Whether all masters, agents and schedulers that should run do, and the client receives Marathon's events. */
export function isSettled(world: WorldView, start: ScenarioDocument): boolean {
  const stoppedIds = stoppedByScenario(start, world.now)
  const isDue = ({ id, startAtMs }: { readonly id: string; readonly startAtMs: number }): boolean =>
    startAtMs <= world.now && !stoppedIds.has(id)
  const agents = world.scenario.agents.filter(isDue)
  // External schedulers may connect and disconnect at any time.
  const frameworks = world.scenario.frameworks.filter((framework) => framework.kind !== 'external' && isDue(framework))
  const isUp = (id: string) => UP.test(world.stateOf(id) ?? '')
  const isUpOrReplaced = (id: string) => instanceIds(id).some(isUp) // A second scheduler may have taken over.
  if (!isUp('master') || ![...agents, ...frameworks].every(({ id }) => isUpOrReplaced(id))) return false
  const areActive = agents.every(({ id }) => world.stateOf(`master/agent:${id}`) === 'registered.connected.active')
  const marathons = frameworks.filter(({ kind }) => kind === 'marathon')
  return areActive && marathons.every(({ id }) => world.stateOf(`client/connection:${id}`) === 'listening')
}

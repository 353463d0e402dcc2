/** The agent that "Add agent" creates. */
import { formatResources } from '#model/resources.ts'
import type { AgentDocument } from '#model/scenario/document.ts'
import { flagsOfFirstAgent, nextAgentIdInRack } from '#facts/additions/additions.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { agentsStartedBy } from '#facts/why/agentSnapshots.ts'
import { placeInRack, smallestRack } from './places.ts'

/** It has the size and the flags of the first agent, and by default joins the rack that is smallest at the time `at`. */
export function nextAgent(
  { scenario, at }: Pick<TraceMoment, 'scenario' | 'at'>,
  rack = smallestRack(agentsStartedBy({ scenario, at })),
): AgentDocument {
  const [first] = scenario.agents
  return {
    id: nextAgentIdInRack(scenario, rack?.members.map(({ id }) => id) ?? []),
    ...(first && { resources: formatResources(first.resources) }),
    ...flagsOfFirstAgent(scenario),
    ...(rack && placeInRack(rack)),
  }
}

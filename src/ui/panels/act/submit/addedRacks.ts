/** In a cluster without racks, an app that is balanced by rack brings two racks along when it is submitted. */
import { asList } from '#base/json.ts'
import { RACK } from '#model/scenario/racks.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import { isLive } from '#store/live/live.ts'
import { agentsStartedBy } from '#facts/why/agentSnapshots.ts'
import { playbackMoment, type Session } from '#store/session/session.ts'
import type { AppJson } from './appForm.ts'

export const isRack = (field: string): boolean => /rack/i.test(field)

/** The agents at the cursor; before any has started, those of the scenario. */
export function agentsAtCursor(session: Session): readonly AgentSpec[] {
  const moment = playbackMoment(session)
  const started = agentsStartedBy(moment)
  return started.length > 0 ? started : moment.scenario.agents
}

export function canAddRacks(session: Session): boolean {
  const agents = agentsAtCursor(session)
  return !isLive(session) && agents.length > 1 && !agents.some(({ attributes }) => Object.keys(attributes).some(isRack))
}

export function hasRackConstraint(app: AppJson | null): boolean {
  return asList(app?.['constraints']).some((constraint) => asList(constraint)[0] === RACK)
}

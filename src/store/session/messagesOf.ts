import { componentsOf, LaneRegistry } from '#derive/diagram/lanes.ts'
import { MessageLooks } from '#derive/diagram/messages.ts'
import { currentBranch, type Session } from './session.ts'

/** The names of the current run's messages, and the lanes of its components at the view's depth. */
export function messagesOf(session: Session) {
  const { trace, scenario } = currentBranch(session)
  const lanes = new LaneRegistry(componentsOf(scenario), session.view)
  return { trace, scenario, lanes, looks: new MessageLooks(trace, lanes) }
}

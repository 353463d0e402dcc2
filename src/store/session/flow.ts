/** Whether the view Flow is shown. It lies over the Overview, whose chapters and results it uses. */
import { componentsOf } from '#facts/trace/components.ts'
import { currentBranch, type Session } from './session.ts'

export const MAX_FLOW_HOSTS = 24

/** With the hosts that the scenario's actions add. */
export const hostCountOf = (session: Session): number => componentsOf(currentBranch(session).scenario).agents.length

export const fitsFlow = (session: Session): boolean =>
  session.branchIds.length > 0 && hostCountOf(session) <= MAX_FLOW_HOSTS

/** A comparison, What if and the map of lost messages take its place while they are open. */
export function showsFlow(session: Session): boolean {
  const { view, comparedWith, selection } = session
  const isCovered = comparedWith !== null || selection?.kind === 'whatIf' || selection?.kind === 'losses'
  return view.isFlow === true && !isCovered && fitsFlow(session)
}

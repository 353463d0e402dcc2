import { sameJson } from '#base/json.ts'
import { currentBranch, type Session } from '../session/session.ts'

/** Set if the current branch ends with the loss of a message that its parent has. */
export function lossBranchOf(session: Session) {
  const { scenario, parent: parentId } = currentBranch(session)
  const parent = session.branches[parentId ?? '']
  const loss = scenario.actions.at(-1)
  if (!parent || loss?.do !== 'loseMessage') return null
  const isInParent = parent.scenario.actions.some((other) => sameJson(other, loss))
  return isInParent ? null : { loss, parent }
}

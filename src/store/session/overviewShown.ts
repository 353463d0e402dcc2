import { comparedBranch, comparing } from '../compare/comparing.ts'
import type { Session } from './session.ts'

/** Whether the Overview is on the screen: a comparison always shows two detailed diagrams. */
export function isOverviewShown(session: Session): boolean {
  return session.view.figure === 'overview' && comparedBranch(session, comparing.getState().with) === null
}

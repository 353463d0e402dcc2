import type { Session } from './session.ts'

export function isOverviewShown(session: Session): boolean {
  return session.view.figure === 'overview'
}

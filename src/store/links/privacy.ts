/** Decides whether the page's URL may contain the open scenario. Described in docs/privacy.md. */
import { redactForSharing } from '#content/scenarios/redaction.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { liveStore } from '../live/live.ts'
import { branchInComparison } from '../compare/comparing.ts'
import { currentBranch, type Session } from '../session/session.ts'
import { builtIn } from './builtIn.ts'

/** The documents that a link to the session contains: the current one, and the one that it is compared with. */
export function documentsOnScreen(session: Session): readonly ScenarioDocument[] {
  const other = branchInComparison(session)
  return [currentBranch(session).document, ...(other ? [other.document] : [])]
}

/** Private are imported scenarios, live clusters, and values that Share replaces, but no unchanged built-in scenario. */
export function isPrivate(session: Session): boolean {
  const isUserData = session.isImported === true || liveStore.getState().shownIn?.workspace === session.workspace
  const original = builtIn(session.base)
  return documentsOnScreen(session).some(
    (document) => document !== original && (isUserData || redactForSharing(document).replaced.length > 0),
  )
}

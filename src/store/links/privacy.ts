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

/** The documents on the screen that are not an unchanged built-in scenario. */
function ownDocuments(session: Session): readonly ScenarioDocument[] {
  return documentsOnScreen(session).filter((document) => document !== builtIn(session.base))
}

/** Whether the screen shows an imported scenario or a live cluster, of which even the names stay out of the URL. */
export function showsRealData(session: Session): boolean {
  const isFromOutside = session.isImported === true || liveStore.getState().shownIn?.workspace === session.workspace
  return isFromOutside && ownDocuments(session).length > 0
}

/** Whether the screen shows real data, or values that Share replaces. */
export function isPrivate(session: Session): boolean {
  if (showsRealData(session)) return true
  return ownDocuments(session).some((document) => redactForSharing(document).replaced.length > 0)
}

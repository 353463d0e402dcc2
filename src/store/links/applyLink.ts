/**
 * Shows a decoded link: its scenario, view, markers, comparison, lesson and position. The user may already have work on
 * that scenario in a workspace, which holds a scenario's variants (branches). So the link's document is shown in the
 * first of these that has it:
 * 1. the open workspace;
 * 2. the workspace that the browser's history entry names, after Back, Forward or a reload;
 * 3. the newest stored workspace;
 * 4. a new workspace.
 */
import { LANGS } from '#content/locales/languages.ts'
import type { LinkCompared, LinkPosition, DecodedLink } from '#model/link/types.ts'
import { initialCursorOf, titleOf } from './builtIn.ts'
import { compareWith } from '../compare/comparing.ts'
import { addBranch, openDocument, switchBranch, undoOrRedoTo } from '../session/branches.ts'
import { mergeMarkers, parseMarkers } from '../session/markers.ts'
import { restoreWorkspace } from '../persistence/restore.ts'
import { currentBranch, type Cursor, type Session } from '../session/session.ts'
import { parseSelection, viewFromLink } from './linkView.ts'
import { preferredFigure } from './preferredView.ts'
import { seekToLinkPosition } from './linkPosition.ts'
import { findBranchByDocument, findWorkspace, type Opener, playFromStart, sameDocument } from './opening.ts'

export interface OpenLinkOptions {
  /** Whether to search the stored workspaces for the scenario. */
  readonly restore: boolean
  /** Id of the workspace in the state of the history entry. */
  readonly workspace?: string | null
  /** The page has just been loaded or reloaded, so the stored workspace may be newer than the address. */
  readonly isPageLoad?: boolean
  /** Position at which the page was left before a reload; it overrides the position in the address. */
  readonly savedPosition?: LinkPosition | null
  /** Whether a scenario that opens at its very start begins to play. */
  readonly autoplay?: boolean
}

/** A document, and the id of the built-in scenario (`base`) that it was derived from. */
type LinkedScenario = NonNullable<DecodedLink['scenario']>

interface Destination extends LinkedScenario {
  /** Where the cursor waits until `seekToLinkPosition` has found the exact record. Null if the link names none. */
  readonly cursor: Cursor | null
}

export async function applyLink(opener: Opener, link: DecodedLink, options: OpenLinkOptions): Promise<void> {
  const { writer, intents } = opener
  const { scenario, view } = link
  if (!scenario) return
  const position = options.savedPosition ?? link.position
  // A hand-written link may omit the time, which is then negative.
  const cursor = position ? { ordinal: position.ordinal, at: Math.max(0, position.at) } : null
  const destination = { ...scenario, cursor }
  // The view comes first, so that only the code of the link's view is downloaded.
  intents.setView(viewFromLink(link, preferredFigure(opener.storage, writer.session.embed)))
  const isShown = fitsOpenWorkspace(writer.session, scenario, options) && tryShowInOpenWorkspace(opener, destination)
  if (!isShown) await showInOtherWorkspace(opener, destination, options)

  if (view.markers !== undefined)
    intents.setMarkers(mergeMarkers(currentBranch(writer.session).markers, parseMarkers(view.markers)))
  const lang = LANGS.find((known) => known === view.lang)
  if (lang) intents.setLang(lang)
  intents.select(parseSelection(view.selection))
  compareWith(link.compared ? prepareComparison(opener, link.compared) : null)
  const positionReached = position ? seekToLinkPosition(opener, position) : null
  opener.openLesson(link, positionReached)
  // Playing would distract from what the link's author wants to show, such as a note (`briefing`).
  const pointsAtSomething = [position, link.lesson, link.briefing, link.compared, view.selection].some(Boolean)
  if (options.autoplay && !pointsAtSomething) playFromStart(opener)
}

function fitsOpenWorkspace(session: Session, { base }: LinkedScenario, { workspace }: OpenLinkOptions): boolean {
  const namesOtherWorkspace = Boolean(workspace) && workspace !== session.workspace
  return session.branchIds.length > 0 && session.base === base && !namesOtherWorkspace
}

/** Switches to the document's branch, or reaches the document by undo and redo. Returns false if neither is possible. */
function tryShowInOpenWorkspace({ writer, intents }: Opener, { document, base, cursor }: Destination): boolean {
  const branchId = findBranchByDocument(writer.session, document)
  if (branchId !== null) switchBranch(writer, branchId)
  const isShown = branchId !== null || undoOrRedoTo(writer, (other) => sameDocument(other, document))
  if (!isShown) return false
  intents.setPlaying(false)
  intents.seek(cursor ?? initialCursorOf(base))
  return true
}

/** Steps 2 to 4 of the list above. */
async function showInOtherWorkspace(opener: Opener, destination: Destination, options: OpenLinkOptions): Promise<void> {
  const { writer, persistence } = opener
  const { document, base, cursor } = destination
  if (options.workspace) {
    const workspaces = await persistence.workspaceStore()
    const fromHistory = await workspaces.open(options.workspace)
    if (fromHistory && restoreWorkspace(writer, fromHistory)) {
      // After a reload, a different document has edits that had not reached the URL yet. They must not be undone.
      const hasNewerEdits = options.isPageLoad && !sameDocument(currentBranch(writer.session).document, document)
      if (hasNewerEdits || tryShowInOpenWorkspace(opener, destination)) return
    }
  }
  const newest = options.restore ? await findWorkspace(opener, document, base) : null
  if (newest && restoreWorkspace(writer, newest, cursor)) return
  const name = titleOf(document, writer.session.lang)
  openDocument(writer, document, { name, base, at: cursor ?? initialCursorOf(base) })
}

/**
 * A link may compare its scenario with a second document, and name both sides. Returns the id of the second document's
 * branch, which is added if needed; null if that is the current branch. A name that the user has chosen stays.
 */
function prepareComparison({ writer, intents }: Opener, { document, names }: LinkCompared): string | null {
  const [currentName, comparedName] = names
  const current = currentBranch(writer.session)
  const hasDefaultName = current.parent === null && current.isNamed !== true
  if (currentName !== null && hasDefaultName) intents.renameBranch(current.id, currentName)
  const existingId = findBranchByDocument(writer.session, document)
  return existingId === current.id ? null : (existingId ?? addBranch(writer, document, comparedName))
}

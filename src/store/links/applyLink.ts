/**
 * Makes the page show what a link describes: a scenario document, a position in its run, and view settings. `Opener`
 * gives access to the page: `writer.session` is its state, and `intents` are the commands that change it.
 *
 * A workspace holds the user's variants (branches) of a scenario, and is stored in the browser. So that the user finds
 * their earlier work again, the link's document is shown in the first of these that contains it:
 * 1. the open workspace;
 * 2. the workspace that the browser's history entry names, after Back, Forward or a reload;
 * 3. the newest stored workspace;
 * 4. a new workspace.
 */
import { LANGS } from '#content/locales/languages.ts'
import type { LinkCompared, LinkPosition, DecodedLink } from '#model/link/types.ts'
import { initialCursorOf, titleOf } from './builtIn.ts'
import { compareWith } from '../compare/comparing.ts'
import { addBranch, openDocument } from '../session/branches.ts'
import { mergeMarkers, parseMarkers } from '../session/markers.ts'
import { restoreWorkspace } from '../persistence/restore.ts'
import { currentBranch, type Cursor, type Session } from '../session/session.ts'
import { parseSelection, viewFromLink } from './linkView.ts'
import { preferredFigure } from './preferredView.ts'
import { seekToLinkPosition } from './linkPosition.ts'
import { findBranchByDocument, findWorkspace, playFromStart, sameDocument, switchToDocument } from './opening.ts'
import type { Opener } from './opening.ts'

export interface OpenLinkOptions {
  /** Whether to search the stored workspaces for the document (step 3). */
  readonly restore: boolean
  /** Id of the workspace that the history entry names (step 2). */
  readonly workspace?: string | null
  /** The page has just been loaded or reloaded, so the stored workspace may be newer than the URL. */
  readonly isPageLoad?: boolean
  /** Position at which the page was left before a reload; it overrides the position in the URL. */
  readonly savedPosition?: LinkPosition | null
  /** Whether a scenario that opens at its very start begins to play. */
  readonly autoplay?: boolean
}

/** A document, and the id of the built-in scenario (`base`) that it was derived from. */
type LinkedScenario = NonNullable<DecodedLink['scenario']>

interface Destination extends LinkedScenario {
  /** The playback position to start with; null if the link has none. */
  readonly cursor: Cursor | null
}

export async function applyLink(opener: Opener, link: DecodedLink, options: OpenLinkOptions): Promise<void> {
  const { writer, intents } = opener
  const { scenario, view } = link
  if (!scenario) return
  const position = options.savedPosition ?? link.position
  const destination = { ...scenario, cursor: position ? provisionalCursor(position) : null }
  // The view is set before the scenario opens, so that the page does not download the code of another diagram.
  const defaultDiagram = preferredFigure(opener.storage, writer.session.embed)
  intents.setView(viewFromLink(link, defaultDiagram))
  const isShown = mayUseOpenWorkspace(writer.session, scenario, options) && tryShowInOpenWorkspace(opener, destination)
  if (!isShown) await showInOtherWorkspace(opener, destination, options)

  applyViewDetails(opener, link)
  // The seek may need a long simulation, so we do not await it. Only the link's guided lesson waits for it.
  const positionReached = position ? seekToLinkPosition(opener, position) : null
  opener.openLesson(link, positionReached)
  // Playing would distract from what the link's author wants to show, such as a note (`briefing`).
  const pointsAtSomething = [position, link.lesson, link.briefing, link.compared, view.selection].some(Boolean)
  if (options.autoplay && !pointsAtSomething) playFromStart(opener)
}

/** The playback position (index of a trace record, and time) until `seekToLinkPosition` has found the exact one. */
function provisionalCursor({ ordinal, at }: LinkPosition): Cursor {
  return { ordinal, at: Math.max(0, at) } // `at` is -1 if the link gives only the index of the record.
}

/** Applies the link's timeline markers, language, selection and comparison to the scenario that is now open. */
function applyViewDetails(opener: Opener, { view, compared }: DecodedLink): void {
  const { writer, intents } = opener
  if (view.markers !== undefined)
    intents.setMarkers(mergeMarkers(currentBranch(writer.session).markers, parseMarkers(view.markers)))
  const lang = LANGS.find((known) => known === view.lang)
  if (lang) intents.setLang(lang)
  intents.select(parseSelection(view.selection))
  compareWith(compared ? prepareComparison(opener, compared) : null)
}

/** Whether a workspace is open that stems from the same built-in scenario, and the history entry names no other. */
function mayUseOpenWorkspace(session: Session, { base }: LinkedScenario, { workspace }: OpenLinkOptions): boolean {
  const namesOtherWorkspace = Boolean(workspace) && workspace !== session.workspace
  return session.branchIds.length > 0 && session.base === base && !namesOtherWorkspace
}

/** Switches to the document's branch, or reaches the document by undo and redo. Returns false if neither works. */
function tryShowInOpenWorkspace(opener: Opener, { document, base, cursor }: Destination): boolean {
  if (!switchToDocument(opener, document)) return false
  opener.intents.setPlaying(false)
  opener.intents.seek(cursor ?? initialCursorOf(base))
  return true
}

/** Tries the history entry's workspace, then the newest stored one, and otherwise creates one (steps 2 to 4). */
async function showInOtherWorkspace(opener: Opener, destination: Destination, options: OpenLinkOptions): Promise<void> {
  const { writer, persistence } = opener
  const { document, base, cursor } = destination
  if (options.workspace) {
    const workspaces = await persistence.workspaceStore()
    const fromHistory = await workspaces.open(options.workspace)
    const isRestored = fromHistory && restoreWorkspace(writer, fromHistory)
    // The URL lags behind edits. So if the documents differ after a reload, the stored one is newer and stays.
    if (isRestored && options.isPageLoad && !sameDocument(currentBranch(writer.session).document, document)) return
    if (isRestored && tryShowInOpenWorkspace(opener, destination)) return
  }
  const newestStored = options.restore ? await findWorkspace(opener, document, base) : null
  if (newestStored && restoreWorkspace(writer, newestStored, cursor)) return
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
  const isUnnamedRoot = current.parent === null && current.isNamed !== true
  if (currentName !== null && isUnnamedRoot) intents.renameBranch(current.id, currentName)
  const existingId = findBranchByDocument(writer.session, document)
  return existingId === current.id ? null : (existingId ?? addBranch(writer, document, comparedName))
}

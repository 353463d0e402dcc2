/**
 * Opens the fragment of a URL, and reports the parts that could not be opened. There are three kinds:
 * - an empty fragment opens the default scenario;
 * - `#/kept/ID` names a workspace: a scenario with the user's variants of it (branches), stored in this browser;
 * - any other fragment is a link that names or contains a scenario (`applyLink.ts`).
 *
 * A query may follow, with the view (the diagram's settings) and the position in the run. The `Opener` gives access to
 * the state of the page (`writer.session`) and to storage. A branch's `document` is its scenario as JSON.
 */
import { workspaceIdInFragment } from './workspaceAddress.ts'
import { FIRST_APP_ID, loadAllBuiltIns, PLAYGROUND } from './builtIn.ts'
import { loadCodec } from './codec.ts'
import { START_CURSOR } from '../session/sessionWriter.ts'
import { compareWith } from '../compare/comparing.ts'
import { switchBranch, undoOrRedoTo } from '../session/branches.ts'
import { currentBranch } from '../session/session.ts'
import { hasVisitedPlayground } from './preferredView.ts'
import { seekToLinkPosition } from './linkPosition.ts'
import { resumeOrOpenBuiltIn, type Opener, openStoredWorkspace, playFromStart } from './opening.ts'
import { applyLink, type OpenLinkOptions } from './applyLink.ts'
import type { WorkspaceQuery } from './workspaceQuery.ts'

/** If the fragment cannot be opened and the page is still empty, opens the default scenario. */
export async function openLink(opener: Opener, fragment: string, options: OpenLinkOptions): Promise<void> {
  if (['', '#', '/', '#/'].includes(fragment)) {
    await openDefaultScenario(opener)
    if (options.autoplay) playFromStart(opener)
    return
  }
  const workspaceId = workspaceIdInFragment(fragment)
  if (workspaceId === null) await openScenarioLink(opener, fragment, options)
  else await openWorkspace(opener, workspaceId, fragment, options)
  const isPageEmpty = opener.writer.session.branchIds.length === 0
  if (isPageEmpty) await openDefaultScenario(opener)
}

/** A user who has been to the playground returns there, unless the page is embedded. Others get the first example. */
function openDefaultScenario(opener: Opener): Promise<void> {
  const prefersPlayground = !opener.writer.session.embed && hasVisitedPlayground(opener.storage)
  return resumeOrOpenBuiltIn(opener, prefersPlayground ? PLAYGROUND : FIRST_APP_ID)
}

async function openScenarioLink(opener: Opener, fragment: string, options: OpenLinkOptions): Promise<void> {
  // Built-in scenarios are downloaded only if the link may name one, or a stored workspace may be based on one.
  const containsScenario = fragment.startsWith('#/d/')
  const needsBuiltIn = !containsScenario || opener.persistence.mayHaveWorkspaces()
  const [{ decodeFragment }] = await Promise.all([loadCodec(), needsBuiltIn && loadAllBuiltIns()])
  const link = await decodeFragment(fragment)
  for (const { code, about, issues, cause } of link.problems) {
    const details = issues ? { details: issues } : {}
    opener.writer.notify({ key: `notice.link.${code}`, params: { about }, tone: 'error', cause, ...details })
  }
  await applyLink(opener, link, options)
}

async function openWorkspace(opener: Opener, id: string, fragment: string, options: OpenLinkOptions) {
  const [{ parseWorkspaceQuery }] = await Promise.all([loadCodec(), loadAllBuiltIns()])
  const workspaces = await opener.persistence.workspaceStore()
  // If two tabs edit one workspace, this tab may have saved its version under a new id. The URL may have the old id.
  const isInThisBrowser = await openStoredWorkspace(opener, workspaces.currentIdOf(id))
  if (!isInThisBrowser) return opener.writer.notify({ key: 'notice.keep.elsewhere', params: {}, tone: 'error' })
  const query = parseWorkspaceQuery(fragment)
  if (options.isPageLoad) resumeAfterPageLoad(opener, query, options)
  else returnToHistoryEntry(opener, query)
}

/**
 * The stored workspace may be newer than the URL, so its branch and document stay as they are. `savedPosition` is where
 * the user left the page before a reload.
 */
function resumeAfterPageLoad(opener: Opener, query: WorkspaceQuery, { savedPosition }: OpenLinkOptions): void {
  applyViewAndSelection(opener, query)
  const isUrlUpToDate = query.matchesDocument(currentBranch(opener.writer.session).document)
  const position = savedPosition ?? (isUrlUpToDate ? query.position : null)
  if (position) void seekToLinkPosition(opener, position)
}

/** After Back or Forward the URL decides: edits are undone or redone until the document has the hash in the URL. */
function returnToHistoryEntry(opener: Opener, query: WorkspaceQuery): void {
  const { writer, intents } = opener
  if (query.branch !== null) switchBranch(writer, query.branch)
  if (!query.matchesDocument(currentBranch(writer.session).document)) undoOrRedoTo(writer, query.matchesDocument)
  applyViewAndSelection(opener, query)
  intents.setPlaying(false)
  const hasQuery = query.view !== null
  if (query.position) void seekToLinkPosition(opener, query.position)
  else if (hasQuery) intents.seek(START_CURSOR) // A query omits the position if it is the start of the run.
}

function applyViewAndSelection({ intents }: Opener, { view, selection, comparedWith }: WorkspaceQuery): void {
  if (!view) return // Earlier releases wrote URLs without a query.
  intents.setView(view)
  intents.select(selection)
  compareWith(comparedWith)
}

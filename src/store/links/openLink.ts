/**
 * Opens the fragment of a URL, and reports the parts that could not be opened. There are three kinds:
 * - an empty fragment opens the default scenario;
 * - `#/kept/ID` names a workspace: a scenario with the user's variants of it (branches), stored in this browser;
 * - any other fragment is a link that names or contains a scenario (`applyLink.ts`).
 */
import { workspaceIdInFragment } from './workspaceAddress.ts'
import { FIRST_APP_ID, loadBuiltIn, PLAYGROUND } from './builtIn.ts'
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
  else await openWorkspaceAddress(opener, workspaceId, fragment, options)
  if (opener.writer.session.branchIds.length === 0) await openDefaultScenario(opener)
}

function openDefaultScenario(opener: Opener): Promise<void> {
  const prefersPlayground = !opener.writer.session.embed && hasVisitedPlayground(opener.storage)
  return resumeOrOpenBuiltIn(opener, prefersPlayground ? PLAYGROUND : FIRST_APP_ID)
}

async function openScenarioLink(opener: Opener, fragment: string, options: OpenLinkOptions): Promise<void> {
  // A `#/d/` link contains its whole scenario. It needs the built-in ones only to restore work based on them.
  const needsBuiltIn = !fragment.startsWith('#/d/') || opener.persistence.mayHaveWorkspaces()
  const [{ decodeFragment }] = await Promise.all([loadCodec(), needsBuiltIn && loadBuiltIn()])
  const link = await decodeFragment(fragment)
  for (const { code, about, issues, cause } of link.problems) {
    const details = issues ? { details: issues } : {}
    opener.writer.notify({ key: `notice.link.${code}`, params: { about }, tone: 'error', cause, ...details })
  }
  await applyLink(opener, link, options)
}

async function openWorkspaceAddress(opener: Opener, id: string, fragment: string, options: OpenLinkOptions) {
  const [{ parseWorkspaceQuery }] = await Promise.all([loadCodec(), loadBuiltIn()])
  // Another tab may have changed the workspace, which then has a new id in this one.
  const currentId = (await opener.persistence.workspaceStore()).currentIdOf(id)
  const isOpened = await openStoredWorkspace(opener, currentId)
  if (!isOpened) return opener.writer.notify({ key: 'notice.keep.elsewhere', params: {}, tone: 'error' })
  const query = parseWorkspaceQuery(fragment)
  if (options.isPageLoad) resumeAfterPageLoad(opener, query, options)
  else returnToHistoryEntry(opener, query)
}

/** The stored workspace may be newer than the address, so its branch and document stay as they are. */
function resumeAfterPageLoad(opener: Opener, query: WorkspaceQuery, { savedPosition }: OpenLinkOptions): void {
  applyView(opener, query)
  const isAddressUpToDate = query.matchesDocument(currentBranch(opener.writer.session).document)
  const position = savedPosition ?? (isAddressUpToDate ? query.position : null)
  if (position) void seekToLinkPosition(opener, position)
}

/** After Back or Forward the address decides: edits are undone or redone until the document is the addressed one. */
function returnToHistoryEntry(opener: Opener, query: WorkspaceQuery): void {
  const { writer, intents } = opener
  if (query.branch !== null) switchBranch(writer, query.branch)
  if (!query.matchesDocument(currentBranch(writer.session).document)) undoOrRedoTo(writer, query.matchesDocument)
  applyView(opener, query)
  intents.setPlaying(false)
  if (query.position) void seekToLinkPosition(opener, query.position)
  else if (query.view) intents.seek(START_CURSOR) // An address with a view omits the position at the start.
}

function applyView({ intents }: Opener, { view, selection, comparedWith }: WorkspaceQuery): void {
  // An address of an earlier release has only the workspace's id, so the view stays as it is.
  if (!view) return
  intents.setView(view)
  intents.select(selection)
  compareWith(comparedWith)
}

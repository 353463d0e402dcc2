/**
 * Opens the fragment of a URL, and reports the parts that could not be opened. There are three kinds:
 * - an empty fragment opens the link inside a saved web page, or else the default scenario;
 * - `#/kept/ID` names a workspace: a scenario with the user's variants of it (branches), stored in this browser;
 * - any other fragment is a link that names or contains a scenario (`applyLink.ts`). If it is redacted, it may refer to
 *   its stored original (`originalRun.ts`).
 *
 * A query may follow, with the view (the diagram's settings) and the position in the run. The `Opener` gives access to
 * the state of the page (`writer.session`) and to storage. A branch's `document` is its scenario as JSON.
 */
import type { DecodedLink } from '#model/link/types.ts'
import { workspaceIdInFragment } from './workspaceAddress.ts'
import { FIRST_APP_ID } from './builtIn.ts'
import { decodeFragment } from './link.ts'
import { embeddedLink, STORES_WORK } from '../standalone.ts'
import { START_CURSOR } from '../session/sessionWriter.ts'
import { switchBranch, undoOrRedoTo } from '../session/branches.ts'
import { currentBranch } from '../session/session.ts'
import { openLinkedPanel } from './linkPanel.ts'
import { seekToLinkPosition } from './linkPosition.ts'
import { withOriginals } from './originalRun.ts'
import {
  resumeOrOpenBuiltIn,
  type Opener,
  type OpeningResult,
  openStoredWorkspace,
  playFromStart,
  sameDocument,
} from './opening.ts'
import { applyLink, type OpenLinkOptions } from './applyLink.ts'
import { parseWorkspaceQuery, type WorkspaceQuery } from './workspaceQuery.ts'

/** If the fragment cannot be opened and the page is still empty, opens the default scenario. */
export async function openLink(opener: Opener, fragment: string, options: OpenLinkOptions): Promise<OpeningResult> {
  if (['', '#', '/', '#/'].includes(fragment)) {
    const embedded = embeddedLink()
    if (embedded) return openLink(opener, embedded, { ...options, isSavedPage: true })
    const result = await resumeOrOpenBuiltIn(opener, FIRST_APP_ID)
    if (result === 'opened' && options.autoplay) playFromStart(opener)
    return result
  }
  const workspaceId = workspaceIdInFragment(fragment)
  if (workspaceId === null) return openScenarioLink(opener, fragment, options)
  const result = await openWorkspace(opener, workspaceId, fragment, options)
  if (result === 'missing') await openDefaultIfEmpty(opener)
  return result
}

export async function openDefaultIfEmpty(opener: Opener): Promise<void> {
  if (opener.writer.session.branchIds.length === 0) await resumeOrOpenBuiltIn(opener, FIRST_APP_ID)
}

async function openScenarioLink(opener: Opener, fragment: string, options: OpenLinkOptions): Promise<OpeningResult> {
  const loading = Promise.all([
    decodeFragment(fragment, options.isFromWebPage).then((link) =>
      withOriginals(opener, link, fragment, options.workspace),
    ),
    options.workspace ? currentIdOf(opener, options.workspace) : null,
  ])
  const loaded = await opener.writer.lifetimes.loadForOpening(loading)
  if (loaded === 'superseded') return loaded
  const [link, workspace] = loaded
  const { writer } = opener
  if (options.throwsOnProblems && link.problems.length > 0) throw new Error(problemsText(opener, link))
  writer.set({ notices: writer.session.notices.filter(({ key }) => !key.startsWith('notice.link.')) })
  const result = await applyLink(opener, link, { ...options, workspace, fragment })
  if (result === 'superseded') return result
  if (result !== 'opened') await openDefaultIfEmpty(opener)
  if (result === 'deleted') writer.notify({ key: 'notice.keep.deleted', params: {}, tone: 'warning' })
  // Only now, because opening a run removes the notices about links. After a reload, newer stored work may have opened.
  const { document } = currentBranch(writer.session)
  if (link.lacksOriginals && link.scenario && sameDocument(document, link.scenario.document))
    writer.notify({ key: 'notice.link.redacted', params: {}, tone: 'warning' })
  for (const { code, about, issues, cause } of link.problems) {
    const details = issues ? { details: issues } : {}
    writer.notify({ key: `notice.link.${code}`, params: { about }, tone: 'error', cause, ...details })
  }
  return result
}

function problemsText({ writer }: Opener, { problems }: DecodedLink): string {
  const lines = problems.flatMap(({ code, about, issues = [] }) => [
    writer.session.words.t(`notice.link.${code}`, { about }),
    ...issues.map(({ path, message }) => `${path || '/'}: ${message}`),
  ])
  return lines.join('\n')
}

/** If two tabs edit one workspace, this tab may have saved its version under a new id. The history has the old id. */
async function currentIdOf({ persistence }: Opener, id: string): Promise<string> {
  return (await persistence.workspaceStore()).currentIdOf(id)
}

async function openWorkspace(opener: Opener, id: string, fragment: string, options: OpenLinkOptions) {
  const loaded = await opener.writer.lifetimes.loadForOpening(currentIdOf(opener, id))
  const mayUndo = Boolean(options.workspace) && loaded === opener.writer.session.workspace
  // Copied addresses contain the id, and the parent of an embed can read the open run.
  const isForeign = opener.writer.session.embed && loaded !== opener.writer.session.workspace
  const result = loaded === 'superseded' ? loaded : isForeign ? 'missing' : await openStoredWorkspace(opener, loaded)
  if (result === 'missing' && !STORES_WORK) return openEmbeddedInstead(opener, parseWorkspaceQuery(fragment), options)
  if (result === 'missing') opener.writer.notify({ key: 'notice.keep.elsewhere', params: {}, tone: 'error' })
  if (result !== 'opened') return result
  const query = parseWorkspaceQuery(fragment)
  if (options.prefersStored) {
    resumeAfterPageLoad(opener, query, options)
    return result
  }
  const positionReached = returnToHistoryEntry(opener, query, { mayUndo })
  const lesson = options.workspace && !mayUndo ? opener.leftLessons.get(loaded) : null
  if (lesson) opener.openLesson({ lesson }, positionReached)
  return result
}

/** A reload has emptied the memory of a saved web page. If the address named its unchanged run, the position stays. */
async function openEmbeddedInstead(
  opener: Opener,
  query: WorkspaceQuery,
  options: OpenLinkOptions,
): Promise<OpeningResult> {
  const link = await opener.writer.lifetimes.loadForOpening(decodeFragment(embeddedLink() ?? ''))
  if (link === 'superseded') return link
  const isSameRun = query.view !== null && link.scenario !== undefined && query.matchesDocument(link.scenario.document)
  const result = await applyLink(opener, link, {
    ...options,
    workspace: null,
    isSavedPage: true,
    savedPosition: isSameRun ? query.position : null,
  })
  if (result === 'superseded') return result
  // The ids of branches do not survive a reload, so the comparison is that of the link.
  if (isSameRun) applyViewAndSelection(opener, { ...query, comparedWith: opener.writer.session.comparedWith })
  else opener.writer.notify({ key: 'notice.keep.gone', params: {}, tone: 'warning' })
  return result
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

/**
 * After Back or Forward the URL decides: edits are undone or redone until the document has the hash in the URL. A pasted
 * address, or the entry of a workspace that was not open, undoes nothing. Returns the seek to the position, if any.
 */
function returnToHistoryEntry(opener: Opener, query: WorkspaceQuery, { mayUndo }: { readonly mayUndo: boolean }) {
  const { writer, intents } = opener
  if (query.branch !== null) switchBranch(writer, query.branch)
  const isSameDocument =
    query.matchesDocument(currentBranch(writer.session).document) ||
    undoOrRedoTo(writer, query.matchesDocument, { mayUndo })
  applyViewAndSelection(opener, query)
  intents.setPlaying(false)
  if (!isSameDocument) return null // The position belongs to another run.
  if (query.position) return seekToLinkPosition(opener, query.position)
  const hasQuery = query.view !== null
  if (hasQuery) intents.seek(START_CURSOR) // A query omits the position if it is the start of the run.
  return null
}

function applyViewAndSelection({ intents }: Opener, { view, selection, comparedWith, panel }: WorkspaceQuery): void {
  if (!view) return // Earlier releases wrote URLs without a query.
  intents.setView(view)
  intents.select(selection)
  intents.compareWith(comparedWith)
  openLinkedPanel(panel)
}

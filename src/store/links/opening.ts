/**
 * Opens links, built-in scenarios and documents, and reports the parts that could not be opened. A branch is one
 * variant of a scenario document. A workspace is a scenario with all the user's branches, stored in the browser. `base`
 * is the id of the built-in scenario that a document was derived from.
 */
import { LANGS } from '#content/locales/languages.ts'
import { sameJson } from '#base/json.ts'
import { type LinkCompared, type LinkPosition, type DecodedLink, UNTIMED } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import type { Workspace } from '../persistence/workspace.ts'
import { workspaceIdInFragment } from './workspaceAddress.ts'
import { builtIn, FIRST_APP_ID, loadBuiltIn, PLAYGROUND, initialCursorOf, titleOf } from './builtIn.ts'
import { loadCodec } from './codec.ts'
import type { SessionWriter } from '../session/sessionWriter.ts'
import { compareWith } from '../compare/comparing.ts'
import { addBranch, openDocument, switchBranch, undoOrRedoTo } from '../session/edits.ts'
import type { Intents } from '../session/intents.ts'
import { mergeMarkers, parseMarkers } from '../session/markers.ts'
import type { Persistence } from '../persistence/persistence.ts'
import type { LocalStorage } from '../persistence/persist.ts'
import { openWorkspace } from '../persistence/restore.ts'
import { currentBranch, type Cursor, type Session } from '../session/session.ts'
import { parseSelection, viewFromLink } from './linkView.ts'
import { hasVisitedPlayground, preferredFigure } from './preferredView.ts'

/** Passed as the cursor of `openWorkspace` to use the stored one. */
const STORED_CURSOR = null

export interface Opener {
  readonly writer: SessionWriter
  readonly intents: Intents
  readonly storage: LocalStorage
  readonly persistence: Persistence
  /** Plays the lesson of a link whose run is open, or ends the one that plays. `settled`: the link's moment is shown. */
  readonly openLesson: (link: DecodedLink, settled: Promise<void> | null) => void
}

/** Context of a fragment to open. */
export interface OpenLinkOptions {
  /** Whether to restore the stored branches of the scenario. */
  readonly restore: boolean
  /** Workspace in the state of the history entry. */
  readonly workspace?: string | null
  /** The page was reloaded: the stored session is newer than the address. */
  readonly isReload?: boolean
  /** Position at which the page was left; it overrides the position in the address. */
  readonly savedPosition?: LinkPosition | null
  /** Whether a scenario that opens at its very start begins to play. */
  readonly autoplay?: boolean
}

/** Opens a built-in scenario by its id; returns false if there is none. */
export async function openBuiltIn(opener: Opener, id: string): Promise<boolean> {
  await loadBuiltIn()
  return openLoadedBuiltIn(opener, id)
}

/** Opens the user's stored workspace for a built-in scenario where it was left, or else the scenario at its start. */
export async function chooseBuiltIn(opener: Opener, id: string): Promise<void> {
  await loadBuiltIn()
  await restoreOrOpenBuiltIn(opener, id)
}

async function restoreOrOpenBuiltIn(opener: Opener, id: string): Promise<void> {
  const document = builtIn(id)
  const stored = document ? await storedWorkspace(opener, document, id) : null
  if (!stored || !openWorkspace(opener.writer, stored, STORED_CURSOR)) openLoadedBuiltIn(opener, id)
}

/** Starts playback if the cursor is still at the very beginning of the run. */
export function playFromStart({ writer, intents }: Opener): void {
  const { branchIds, cursor } = writer.session
  if (branchIds.length > 0 && cursor.ordinal < 0 && cursor.at === 0) intents.setPlaying(true)
}

function openLoadedBuiltIn({ writer }: Opener, id: string): boolean {
  const document = builtIn(id)
  if (!document) return false
  openDocument(writer, document, { name: titleOf(document, writer.session.lang), base: id, at: initialCursorOf(id) })
  return true
}

/** Opens a scenario given as JSON text or value. An invalid one changes nothing; its issues are returned. */
export function openScenarioInput({ writer }: Opener, input: unknown): readonly ParseIssue[] {
  const read = readScenario(input)
  if (!read.ok) return read.error
  const { document } = read.value
  const name = titleOf(document, writer.session.lang) || document.frameworks.map(({ id }) => id).join(', ')
  return openDocument(writer, document, { name, base: null })
}

export function sameDocument(a: ScenarioDocument, b: ScenarioDocument): boolean {
  return a === b || sameJson(minimalDocument(a), minimalDocument(b))
}

/** Id of the branch with an equal document, or null. */
export function findBranchByDocument(session: Session, document: ScenarioDocument): string | null {
  if (sameDocument(currentBranch(session).document, document)) return session.current
  return (
    session.branchIds.find((id) => sameDocument(session.branches[id]?.document as typeof document, document)) ?? null
  )
}

/** Opens the scenario that a fragment refers to. If that fails on an empty page, opens the first built-in one. */
export async function openLink(opener: Opener, fragment: string, options: OpenLinkOptions): Promise<void> {
  const { writer } = opener
  const workspaceId = workspaceIdInFragment(fragment)
  if (workspaceId !== null) return openWorkspaceAddress(opener, workspaceId, fragment, options)
  const isEmptyFragment = /^#?\/?$/.test(fragment)
  if (isEmptyFragment) {
    await openDefaultScenario(opener)
    return options.autoplay ? playFromStart(opener) : undefined
  }
  // A `#/d/` link contains its whole scenario. It needs the built-in ones only to restore work based on them.
  const needsBuiltIn = !fragment.startsWith('#/d/') || opener.persistence.mayHaveWorkspaces()
  const [{ decodeFragment }] = await Promise.all([loadCodec(), needsBuiltIn && loadBuiltIn()])
  const link = await decodeFragment(fragment)
  for (const { code, about, issues, cause } of link.problems) {
    const details = issues ? { details: issues } : {}
    writer.notify({ key: `notice.link.${code}`, params: { about }, tone: 'error', cause, ...details })
  }
  if (!link.scenario) {
    if (writer.session.branchIds.length === 0) await openDefaultScenario(opener)
    return
  }
  await applyLink(opener, link, link.scenario, options)
}

function openDefaultScenario(opener: Opener): Promise<void> {
  const prefersPlayground = !opener.writer.session.embed && hasVisitedPlayground(opener.storage)
  return restoreOrOpenBuiltIn(opener, prefersPlayground ? PLAYGROUND : FIRST_APP_ID)
}

/** The newest stored workspace that has a branch with this document. */
async function storedWorkspace(
  { persistence }: Opener,
  document: ScenarioDocument,
  base: string | null,
): Promise<Workspace | null> {
  return persistence.mayHaveWorkspaces() ? (await persistence.workspaceStore()).find(document, base) : null
}

/** Opens an address `#/kept/ID`: a workspace stored in this browser, because it is private or too large for a link. */
async function openWorkspaceAddress(
  opener: Opener,
  id: string,
  fragment: string,
  options: OpenLinkOptions,
): Promise<void> {
  const { writer, intents } = opener
  const [{ parseWorkspaceQuery }] = await Promise.all([loadCodec(), loadBuiltIn()])
  // Another tab may have changed the workspace, which then has a new id in this one.
  const currentId = options.isReload ? id : (await opener.persistence.workspaceStore()).currentIdOf(id)
  if (!(await openStoredWorkspace(opener, currentId))) {
    writer.notify({ key: 'notice.keep.elsewhere', params: {}, tone: 'error' })
    if (writer.session.branchIds.length === 0) await openDefaultScenario(opener)
    return
  }
  const { view, position, selection, branch, comparedWith, isDocument } = parseWorkspaceQuery(fragment)
  const isAddressedDocument = (): boolean => isDocument?.(currentBranch(writer.session).document) ?? true
  // After a reload the stored workspace is newer than the address.
  if (!options.isReload && branch !== null) switchBranch(writer, branch)
  if (!options.isReload && isDocument && !isAddressedDocument()) undoOrRedoTo(writer, isDocument)
  if (view) {
    intents.setView(view)
    intents.select(selection)
    compareWith(comparedWith)
  }
  if (!options.isReload) intents.setPlaying(false)
  const place = options.savedPosition ?? (isAddressedDocument() || !options.isReload ? position : null)
  if (place) void seekToLinkPosition(opener, place)
  else if (view && !options.isReload) intents.seek({ ordinal: -1, at: 0 })
}

/** Opens a stored workspace as it was left; returns false if this browser does not have it. */
export async function openStoredWorkspace({ writer, persistence }: Opener, id: string): Promise<boolean> {
  const workspaceStore = await persistence.workspaceStore()
  if (writer.session.branchIds.length > 0 && writer.session.workspace === id) return true
  const stored = await workspaceStore.open(id)
  return stored !== null && openWorkspace(writer, stored, STORED_CURSOR)
}

type OpenedScenario = NonNullable<DecodedLink['scenario']>

async function applyLink(
  opener: Opener,
  link: DecodedLink,
  { document, base }: OpenedScenario,
  options: OpenLinkOptions,
): Promise<void> {
  const { writer, intents } = opener
  const { view } = link
  const position = options.savedPosition ?? link.position
  const at = position ? { ordinal: position.ordinal, at: Math.max(0, position.at) } : null
  const { branchIds, workspace } = writer.session
  const isOpen = branchIds.length > 0 && writer.session.base === base && (options.workspace ?? workspace) === workspace
  // The view comes first, so that only the view of the link is loaded.
  intents.setView(viewFromLink(link, preferredFigure(opener.storage, writer.session.embed)))
  if (!isOpen || !switchTo(opener, document, at ?? initialCursorOf(base)))
    await restoreOrOpenDocument(opener, { document, base, at, options })
  if (view.markers !== undefined)
    intents.setMarkers(mergeMarkers(currentBranch(writer.session).markers, parseMarkers(view.markers)))
  const lang = LANGS.find((one) => one === view.lang)
  if (lang) intents.setLang(lang)
  intents.select(parseSelection(view.selection))
  compareWith(link.compared ? comparedBranchOf(opener, link.compared) : null)
  opener.openLesson(link, position ? seekToLinkPosition(opener, position) : null)
  const isScenarioOnly = !(position ?? link.lesson ?? link.briefing ?? link.compared ?? view.selection)
  if (options.autoplay && isScenarioOnly) playFromStart(opener)
}

/** Id of the branch that a link compares with: an existing one or a new one. Null if it is the current branch. */
function comparedBranchOf({ writer, intents }: Opener, { document, names: [own, other] }: LinkCompared): string | null {
  const { isNamed, parent, id } = currentBranch(writer.session)
  if (own !== null && parent === null && isNamed !== true) intents.renameBranch(id, own)
  const existingId = findBranchByDocument(writer.session, document)
  return existingId === id ? null : (existingId ?? addBranch(writer, document, other))
}

/** Switches to a document within the open workspace: to its branch, or by undo and redo. */
function switchTo({ writer, intents }: Opener, document: ScenarioDocument, at: Cursor): boolean {
  const existingId = findBranchByDocument(writer.session, document)
  if (existingId !== null) switchBranch(writer, existingId)
  else if (!undoOrRedoTo(writer, (other) => sameDocument(other, document))) return false
  intents.setPlaying(false)
  intents.seek(at)
  return true
}

interface DocumentToOpen extends Pick<OpenedScenario, 'document' | 'base'> {
  /** Null if the link names no moment: a stored workspace then opens where the user left it. */
  readonly at: Cursor | null
  readonly options: OpenLinkOptions
}

async function restoreOrOpenDocument(opener: Opener, { document, base, at, options }: DocumentToOpen): Promise<void> {
  const { writer, persistence } = opener
  const { workspace, restore, isReload = false } = options
  const fromHistory = workspace ? await (await persistence.workspaceStore()).open(workspace) : null
  if (fromHistory && openWorkspace(writer, fromHistory, STORED_CURSOR)) {
    const isStoredNewer = isReload && !sameDocument(currentBranch(writer.session).document, document)
    if (isStoredNewer || switchTo(opener, document, at ?? initialCursorOf(base))) return
  }
  const stored = restore ? await storedWorkspace(opener, document, base) : null
  if (stored && openWorkspace(writer, stored, at)) return
  const name = titleOf(document, writer.session.lang)
  openDocument(writer, document, { name, base, at: at ?? initialCursorOf(base) })
}

/** Seeks to a link's record once it is simulated. Shows a notice if that record has moved or no longer exists. */
export async function seekToLinkPosition({ writer, intents }: Opener, position: LinkPosition): Promise<void> {
  const { locateInBranch } = await loadCodec()
  const id = writer.session.current
  const hasLeftBranch = (): boolean => writer.session.current !== id || !writer.session.branches[id]
  const findRecord = () => (hasLeftBranch() ? null : locateInBranch(currentBranch(writer.session), position))
  const isCancelled = (): boolean => hasLeftBranch() || (writer.session.replayTarget ?? null) === null
  if (findRecord() === null) {
    writer.set({ replayTarget: position.ordinal })
    await waitForSession(writer, () => isCancelled() || findRecord() !== null)
    const stopped = isCancelled()
    writer.set({ replayTarget: null })
    if (stopped) return
  }
  const found = findRecord()
  if (!found) return
  const { trace } = currentBranch(writer.session)
  const { ordinal, how } = found
  intents.seek({ ordinal, at: ordinal < 0 ? 0 : (trace.at[ordinal] as number) })
  if (how === 'same') return
  const at = position.at === UNTIMED ? (trace.at[ordinal] ?? 0) : position.at
  const params = { event: position.ordinal + 1, seconds: at / 1000 }
  writer.notify({ key: how === 'moved' ? 'notice.moved' : 'notice.lost', params, tone: 'warning' })
}

/** Resolves when `holds` returns true; it is called after each change of the session. */
export function waitForSession(writer: SessionWriter, holds: () => boolean): Promise<void> {
  if (holds()) return Promise.resolve()
  return new Promise((resolve) => {
    const stop = writer.subscribe(() => {
      if (!holds()) return
      stop()
      resolve()
    })
  })
}

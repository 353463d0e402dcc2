/**
 * Opens built-in scenarios, documents and stored workspaces. A branch is one variant of a scenario document. A
 * workspace is a scenario with all the user's branches, stored in the browser. `base` is the id of the built-in
 * scenario that a document was derived from. Links are opened by `openLink.ts`.
 */
import { sameJson } from '#base/json.ts'
import type { DecodedLink, LinkLesson } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import type { Workspace } from '../persistence/workspace.ts'
import { builtIn, initialCursorOf, reopeningCursorOf, titleOf } from './builtIn.ts'
import type { SessionWriter } from '../session/sessionWriter.ts'
import { openDocument, switchBranch, undoOrRedoTo } from '../session/branches.ts'
import type { Intents } from '../session/intents.ts'
import { acceptOrReport, type OnRefused } from '../session/refusal.ts'
import type { Persistence } from '../persistence/persistence.ts'
import type { LocalStorage } from '../persistence/versioned.ts'
import { restoreWorkspace } from '../persistence/restore.ts'
import { currentBranch, type Session } from '../session/session.ts'

/** The parts of the app that opening a scenario needs. */
export interface Opener {
  /** Holds and updates the `session`, the page's live state. */
  readonly writer: SessionWriter
  /** The user's commands, such as play and seek. */
  readonly intents: Intents
  readonly storage: LocalStorage
  readonly persistence: Persistence
  /** Called once a link's run is open. Starts the link's lesson or, if it has none, ends the current lesson. */
  readonly openLesson: (link: LessonParts, positionReached: Promise<void> | null) => void
  /** By workspace: the user's own lesson that was playing when it was left. A `#/kept/` address does not hold it. */
  readonly leftLessons: ReadonlyMap<string, LinkLesson<object> | null>
}

/** The parts of a link from which its lesson is made. */
export type LessonParts = Pick<DecodedLink, 'lesson' | 'briefing' | 'position' | 'scenario'>

/**
 * `superseded`: the user has asked for another run while this one was loading. `deleted`: the history entry is that of
 * a run that the user has deleted.
 */
export type OpeningResult = 'opened' | 'missing' | 'superseded' | 'deleted'

/** Opens a built-in scenario at its start, without the user's stored work. */
export function openBuiltIn({ writer }: Pick<Opener, 'writer'>, id: string): OpeningResult {
  const document = builtIn(id)
  if (!document) return 'missing'
  openDocument(writer, document, { name: titleOf(document, writer.session.lang), base: id, at: initialCursorOf(id) })
  return 'opened'
}

/** Continues the user's stored work on a built-in scenario, or else opens the scenario at its start. */
export async function resumeOrOpenBuiltIn(opener: Opener, id: string): Promise<OpeningResult> {
  const document = builtIn(id)
  if (!document) return 'missing'
  const stored = await opener.writer.lifetimes.loadForOpening(findWorkspace(opener, document, id))
  if (stored === 'superseded') return stored
  // A workspace that began with a link would start again at the sender's example.
  const isOwn = stored !== null && sameDocument(stored.opened ?? document, document)
  return isOwn && restoreWorkspace(opener.writer, stored, reopeningCursorOf(id, document))
    ? 'opened'
    : openBuiltIn(opener, id)
}

const hasOpenScenario = ({ branchIds }: Session): boolean => branchIds.length > 0

/** Starts playback if its cursor is still at time 0, before the first record of the trace. Flow starts anywhere. */
export function playFromStart({ writer, intents }: Opener): void {
  const { cursor, view } = writer.session
  const isAtStart = cursor.ordinal < 0 && cursor.at === 0
  if (hasOpenScenario(writer.session) && (isAtStart || view.isFlow)) intents.setPlaying(true)
}

/** Opens a scenario given as JSON text or value. An invalid one changes nothing, and false is returned. */
export function openScenarioInput({ writer }: Opener, input: unknown, onRefused?: OnRefused): boolean {
  const read = readScenario(input)
  if (!read.ok) return acceptOrReport(writer, read.error, onRefused)
  const { document } = read.value
  const name = titleOf(document, writer.session.lang) || document.frameworks.map(({ id }) => id).join(', ')
  return openDocument(writer, document, { name, base: null, onRefused })
}

/** Whether two documents are equal, apart from default values that one of them spells out. */
export function sameDocument(a: ScenarioDocument, b: ScenarioDocument): boolean {
  return a === b || sameJson(minimalDocument(a), minimalDocument(b))
}

/** Id of the branch with an equal document, or null. */
export function findBranchByDocument(session: Session, document: ScenarioDocument): string | null {
  if (sameDocument(currentBranch(session).document, document)) return session.current
  const branches = session.branchIds.flatMap((id) => session.branches[id] ?? [])
  return branches.find((branch) => sameDocument(branch.document, document))?.id ?? null
}

/** Switches to the branch that has this document, or reaches it by `undoOrRedoTo`. False if neither works. */
export function switchToDocument({ writer }: Opener, document: ScenarioDocument, { mayUndo = false } = {}): boolean {
  const branchId = findBranchByDocument(writer.session, document)
  if (branchId === null) return undoOrRedoTo(writer, (other) => sameDocument(other, document), { mayUndo })
  switchBranch(writer, branchId)
  return true
}

/** The newest stored workspace that has a branch with this document. */
export async function findWorkspace(
  { persistence }: Opener,
  document: ScenarioDocument,
  base: string | null,
): Promise<Workspace | null> {
  return persistence.mayHaveWorkspaces() ? (await persistence.workspaceStore()).find(document, base) : null
}

/** Opens a stored workspace as it was left. */
export async function openStoredWorkspace({ writer, persistence }: Opener, id: string): Promise<OpeningResult> {
  const isOpen = hasOpenScenario(writer.session) && writer.session.workspace === id
  const reading = persistence.workspaceStore().then((workspaces) => (isOpen ? null : workspaces.open(id)))
  const stored = await writer.lifetimes.loadForOpening(reading)
  if (stored === 'superseded') return stored
  return isOpen || (stored && restoreWorkspace(writer, stored)) ? 'opened' : 'missing'
}

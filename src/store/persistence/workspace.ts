/**
 * Defines, writes and parses the format in which the browser stores a workspace: a scenario with all that the user
 * has made from it. Users have stored entries already, so the field names cannot change.
 *
 * A workspace has branches, which are variants of the scenario. Each branch has a scenario document with its undo
 * history, markers (bookmarks in its run), and possibly frames (captioned pictures of the diagram, which form a
 * storyboard). A parser that returns a list gives one item, or none for invalid input, for use with `flatMap`.
 */
import { asList, asObject, asObjects, asText, type Fields, isPlainObject } from '#base/json.ts'
import type { Change } from '#narration/pauses/outcome.ts'
import { parseRelation } from '#model/link/relation.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { builtIn } from '../links/builtIn.ts'
import { parseGeneratedName } from '../session/branchName.ts'
import { MAX_MARKER_NAME_LENGTH, MAX_MARKERS } from '../session/markers.ts'
import type { Branch, Cursor, Marker, Restart, SavedFrame, Session } from '../session/session.ts'
import type { RunTitle } from '../session/title.ts'
import type { Puts } from './storage.ts'
import { summaryOf } from './summary.ts'

/** The version of this format, as opposed to the `edition` of one workspace. */
export const WORKSPACE_VERSION = 1
/** Limit of frames in a storyboard: many programs cannot open the picture of a longer one. */
export const MAX_FRAMES = 24
export const MAX_CAPTION_LENGTH = 300
const MAX_BRANCH_NAME_LENGTH = 200
const BRANCH_ID = /^b\d{1,6}$/
const MAX_FRAME_PX = 20_000
/** Number of edits that can be undone after a reload. */
const MAX_UNDO_EDITS = 50

/** The fields of a branch that simulation cannot recompute. Entries of the first release lack the optional ones. */
export interface SavedBranch extends Pick<
  Branch,
  'id' | 'name' | 'parent' | 'relation' | 'forkedAtMs' | 'document' | 'markers' | 'frames' | 'restarts' | 'leftOut'
> {
  /** Whether the user typed the name. */
  readonly isNamed?: boolean
  /** The ingredients of an automatic name, from which it is generated again in another language. */
  readonly made?: Branch['made']
  /** The user's position, as the index (`ordinal`) and time of a trace record. */
  readonly cursor: Cursor
  /** The highest ordinal that the cursor has reached. */
  readonly seen?: number
  readonly undo?: readonly ScenarioDocument[]
  readonly redo?: readonly ScenarioDocument[]
  /** The change whose result the cursor has not reached yet. Play pauses at that result. */
  readonly pendingChange?: Change
}

/** A branch that was closed. It is stored so that the user can still bring it back after a reload. */
interface ClosedBranch {
  readonly branch: SavedBranch
  /** Whether Undo or Redo brings it back. */
  readonly to: 'undo' | 'redo'
  /** Its former position in the list of branches. */
  readonly index: number
  /** The length of each branch's undo stack when this one was closed, by id. Undo reverts any later edits first. */
  readonly edits: Readonly<Record<string, number>>
}

export interface Workspace {
  readonly id: string
  /** Counts the user's saved changes. A tab overwrites an entry only if this number is the one that it last saw. */
  readonly edition: number
  /** Id of the built-in scenario that the workspace started from. */
  readonly base: string | null
  /** The document as it was opened. Absent if `impliedOpened` gives it, and in entries of earlier releases. */
  readonly opened?: ScenarioDocument
  readonly savedAtMs: number
  /** Id of the branch on the screen. */
  readonly current: string
  readonly branches: readonly SavedBranch[]
  /** Unsubmitted text of forms, by form. */
  readonly drafts: Readonly<Record<string, string>>
  /** Whether the scenario comes from the user's files or from a live session, and must thus stay out of the URL. */
  readonly isImported?: boolean
  /** Whether it began as a link. */
  readonly isReceived?: boolean
  readonly title?: RunTitle | null
  readonly lessonKind?: Session['lessonKind']
  /** Whether it was saved beside another tab's version of the same workspace. */
  readonly isFork?: boolean
  readonly closed?: readonly ClosedBranch[]
  /** The branches that the browser's Back has left, and to which Redo returns. */
  readonly left?: readonly { readonly id: string; readonly edits: ClosedBranch['edits'] }[]
  /** Stored branches that this release cannot parse. They are written back unchanged, so that no work is lost. */
  readonly unread: readonly unknown[]
}

function toSavedBranch(branch: Branch, { ordinal, at }: Cursor): SavedBranch {
  const { id, name, isNamed = false, made, parent, forkedAtMs, document, markers, frames, seen, undo, redo } = branch
  const cursor = { ordinal, at: Math.floor(at) }
  const stacks = { undo: undo.slice(-MAX_UNDO_EDITS), redo: redo.slice(-MAX_UNDO_EDITS) }
  const droppedEdits = undo.length - stacks.undo.length
  const restarts = (branch.restarts ?? [])
    .map((one) => ({ ...one, editCount: one.editCount - droppedEdits }))
    .filter(({ editCount }) => editCount > 0)
  const { target } = branch
  const optionalFields = {
    ...(target?.change && (target.ordinal ?? Infinity) > ordinal && { pendingChange: target.change }),
    ...(restarts.length > 0 && { restarts }),
    ...(branch.leftOut?.length ? { leftOut: branch.leftOut } : {}),
    ...(branch.relation && { relation: branch.relation }),
    ...(frames ? { frames } : {}),
    ...(made ? { made } : {}),
  }
  return { id, name, isNamed, parent, forkedAtMs, document, cursor, seen, markers, ...optionalFields, ...stacks }
}

/** What a workspace without `opened` has begun with: its built-in scenario, or the first state of its first branch. */
export function impliedOpened({
  base,
  branches: [first],
}: Pick<Workspace, 'base' | 'branches'>): ScenarioDocument | undefined {
  return builtIn(base) ?? first?.undo?.[0] ?? first?.document
}

/** The parts of a workspace that come from the session, in their stored form. */
export function savedWork(session: Session): Omit<Workspace, 'id' | 'edition' | 'savedAtMs' | 'unread'> {
  const { base, opened, current, drafts, branchIds, cursor, isImported = false, isReceived, branchSteps = [] } = session
  const openBranches = branchIds.flatMap((id) => session.branches[id] ?? [])
  const branches = openBranches.map((branch) => toSavedBranch(branch, branch.id === current ? cursor : branch.cursor))
  // The session keeps each closed branch inside the undo or redo step that would reopen it.
  const closed = branchSteps
    .filter((step) => step.does === 'reopen')
    .map(({ to, index, edits, branch }) => ({ to, index, edits, branch: toSavedBranch(branch, branch.cursor) }))
  const left = branchSteps.filter((step) => step.does === 'show').map(({ branch, edits }) => ({ id: branch.id, edits }))
  // An imported document can have megabytes, so it is not stored twice.
  const isImplied = !opened || opened === impliedOpened({ base, branches })
  return {
    base,
    ...(!isImplied && { opened }),
    current,
    branches,
    drafts,
    isImported,
    ...(isReceived && { isReceived }),
    ...(session.title && { title: session.title }),
    ...(session.lessonKind && { lessonKind: session.lessonKind }),
    closed,
    ...(left.length > 0 && { left }),
  }
}

function integerOr(value: unknown, fallback: number): number {
  return Number.isInteger(value) ? (value as number) : fallback
}

function parseMarker({ ordinal, at, name }: Fields): Marker[] {
  if (!Number.isInteger(ordinal) || !Number.isInteger(at) || typeof name !== 'string') return []
  return [{ ordinal: ordinal as number, at: at as number, name: name.slice(0, MAX_MARKER_NAME_LENGTH) }]
}

function isFrameSize(value: unknown): value is number {
  return typeof value === 'number' && value > 0 && value < MAX_FRAME_PX
}

/** `z` is the frame's picture, as compressed SVG. */
export function parseSavedFrame({ caption, ordinal, at, width, height, z }: Fields): SavedFrame[] {
  if (typeof caption !== 'string' || typeof z !== 'string' || !isFrameSize(width) || !isFrameSize(height)) return []
  if (!Number.isInteger(ordinal) || typeof at !== 'number') return []
  return [{ caption: caption.slice(0, MAX_CAPTION_LENGTH), ordinal: ordinal as number, at, width, height, z }]
}

function parseUndoStack(value: unknown): readonly ScenarioDocument[] {
  return asObjects(value) as unknown as ScenarioDocument[] // -- Each is validated when Undo or Redo reaches it.
}

/** `document` is the branch's first one, to which the actions can be added. */
function parseLeftOut(document: ScenarioDocument, value: unknown): readonly Action[] {
  const leftOut = asObjects(value) as unknown as Action[] // -- Validated below.
  return parseScenario({ ...document, actions: [...asList(document.actions), ...leftOut] }).ok ? leftOut : []
}

function parseRestart({ editCount, name, made, parent, forkedAtMs, cursor }: Fields): Restart {
  const { ordinal, at } = asObject(cursor) ?? {}
  return {
    editCount: integerOr(editCount, 0),
    name: (asText(name) ?? '').slice(0, MAX_BRANCH_NAME_LENGTH),
    made: parseGeneratedName(made),
    parent: asText(parent) ?? null,
    forkedAtMs: typeof forkedAtMs === 'number' ? forkedAtMs : null,
    cursor: { ordinal: integerOr(ordinal, -1), at: typeof at === 'number' ? at : 0 },
  }
}

function parsePendingChange(value: unknown): Pick<SavedBranch, 'pendingChange'> {
  const { atMs, worksAtMs } = asObject(value) ?? {}
  if (typeof atMs === 'number') return { pendingChange: { atMs } }
  return typeof worksAtMs === 'number' ? { pendingChange: { worksAtMs } } : {}
}

function parseBranch(value: unknown): SavedBranch | null {
  if (!isPlainObject(value)) return null
  const { id, name, isNamed, parent, forkedAtMs, document, cursor, seen, markers, frames, undo, redo } = value
  if (typeof id !== 'string' || !BRANCH_ID.test(id) || typeof name !== 'string') return null
  if (!parseScenario(document).ok) return null
  const made = parseGeneratedName(value['made'])
  const position = asObject(cursor) ?? {}
  const ordinal = integerOr(position['ordinal'], -1)
  return {
    id,
    name: name.slice(0, MAX_BRANCH_NAME_LENGTH),
    isNamed: isNamed === true,
    ...(made ? { made } : {}),
    ...parseRelation(value['relation'], name),
    parent: asText(parent) ?? null,
    forkedAtMs: typeof forkedAtMs === 'number' ? forkedAtMs : null,
    document: document as ScenarioDocument,
    cursor: { ordinal, at: integerOr(position['at'], 0) },
    seen: integerOr(seen, ordinal),
    markers: asObjects(markers).slice(0, MAX_MARKERS).flatMap(parseMarker),
    ...(Array.isArray(frames) ? { frames: asObjects(frames).slice(0, MAX_FRAMES).flatMap(parseSavedFrame) } : {}),
    ...('restarts' in value && { restarts: asObjects(value['restarts']).map(parseRestart) }),
    ...('leftOut' in value && {
      leftOut: parseLeftOut(parseUndoStack(undo)[0] ?? (document as ScenarioDocument), value['leftOut']),
    }),
    ...parsePendingChange(value['pendingChange']),
    undo: parseUndoStack(undo),
    redo: parseUndoStack(redo),
  }
}

/** The stored undo stacks are cut to `MAX_UNDO_EDITS`, so their recorded lengths must be too. */
function parseEditCounts(value: unknown): ClosedBranch['edits'] {
  const undoLengths = Object.entries(asObject(value) ?? {})
  return Object.fromEntries(undoLengths.map(([id, count]) => [id, Math.min(integerOr(count, 0), MAX_UNDO_EDITS)]))
}

function parseClosedBranch(value: Fields): ClosedBranch[] {
  const branch = parseBranch(value['branch'])
  const edits = parseEditCounts(value['edits'])
  const to = value['to'] === 'redo' ? 'redo' : 'undo'
  return branch ? [{ branch, to, index: integerOr(value['index'], 0), edits }] : []
}

function parseTitle(value: unknown): RunTitle | null {
  const { text, isProposed, isReceived } = asObject(value) ?? {}
  if (typeof text !== 'string') return null
  return { text, isProposed: isProposed === true, isReceived: isReceived === true }
}

/** Whether a newer release wrote the entry, which must then stay unchanged. */
export function isFromNewerVersion(value: unknown): boolean {
  return isPlainObject(value) && typeof value['version'] === 'number' && value['version'] > WORKSPACE_VERSION
}

/** Parses a workspace and its readable branches; returns null if there are none. */
export function parseWorkspace(value: unknown, id: string): Workspace | null {
  if (!isPlainObject(value) || value['version'] !== WORKSPACE_VERSION || !Array.isArray(value['branches'])) return null
  const parsed = value['branches'].map(parseBranch)
  const branches = parsed.filter((branch) => branch !== null)
  const unreadable = asList(value['branches']).filter((_, i) => parsed[i] === null)
  const first = branches[0]
  if (!first) return null
  const { lessonKind } = value
  const drafts = Object.entries(asObject(value['drafts']) ?? {})
  return {
    id,
    edition: integerOr(value['edition'], 1),
    base: asText(value['base']) ?? null,
    ...(isPlainObject(value['opened']) &&
      parseScenario(value['opened']).ok && { opened: value['opened'] as ScenarioDocument }),
    savedAtMs: integerOr(value['savedAtMs'], 0),
    current: branches.some((branch) => branch.id === value['current']) ? String(value['current']) : first.id,
    branches,
    drafts: Object.fromEntries(drafts.filter((entry): entry is [string, string] => typeof entry[1] === 'string')),
    isImported: value['isImported'] === true,
    ...(value['isReceived'] === true && { isReceived: true }),
    ...('title' in value && { title: parseTitle(value['title']) }),
    ...((lessonKind === 'builtIn' || lessonKind === 'other') && { lessonKind }),
    ...(value['isFork'] === true && { isFork: true }),
    closed: asObjects(value['closed']).flatMap(parseClosedBranch),
    left: asObjects(value['left']).map((step) => ({ id: String(step['id']), edits: parseEditCounts(step['edits']) })),
    unread: [...asList(value['unread']), ...unreadable],
  }
}

/** The two storage entries of a workspace, by key. `tab`: id of the browser tab that writes them. */
export function entriesOf(workspace: Workspace & { readonly tab?: string }): Puts {
  const { id } = workspace
  return { [`workspace/${id}`]: { version: WORKSPACE_VERSION, ...workspace }, [`summary/${id}`]: summaryOf(workspace) }
}

/** The edition of a stored entry: 0 if there is no entry, and 1 if it has none recorded. */
export function editionOf(stored: unknown): number {
  return stored === undefined ? 0 : Number(asObject(stored)?.['edition'] ?? 1)
}

/**
 * Edits of the scenario document. The current branch is edited in place if the user has not seen records after the
 * cursor; else the edit creates a branch named after the action, and the original stays unchanged. A branch is one
 * variant of the scenario with its own trace; `seen` is the index of the last record viewed in it. Each document sent
 * to the worker gets a new `epoch` (0: not sent yet).
 */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs, withAction } from '#model/scenario/edit.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Action, ParseIssue } from '#model/scenario/types.ts'
import { TraceStore } from '#model/trace/store.ts'
import { type BranchName, branchNameFields } from './branchName.ts'
import { LOOK_AHEAD_MS } from './lookAhead.ts'
import { START_CURSOR, type SessionWriter } from './sessionWriter.ts'
import { currentBranch, type Branch, type Cursor, type Session } from './session.ts'

/** If an action lies after `untilMs`, the run is extended to this long after the action. */
const AFTER_ACTION_MS = 30_000

type Parsed = Pick<Branch, 'document' | 'scenario'>

/** Calls `apply` if the document is valid. Returns its validation issues, so an empty list means success. */
export function ifValid(document: ScenarioDocument, apply: (parsed: Parsed) => void): readonly ParseIssue[] {
  const parsed = parseScenario(document)
  if (parsed.ok) apply({ document, scenario: parsed.value })
  return parsed.ok ? [] : parsed.error
}

/** Playback and the selection do not carry over to another run. */
export const PAUSED_AND_DESELECTED = { playing: false, playUntil: null, selection: null } as const

export function createBranch(id: string, name: BranchName, parsed: Parsed): Branch {
  return {
    id,
    ...branchNameFields(name),
    parent: null,
    forkedAtMs: null,
    ...parsed,
    undo: [],
    redo: [],
    epoch: 0,
    trace: new TraceStore(),
    revision: 0,
    simulatedUntilMs: 0,
    halted: null,
    seen: -1,
    markers: [],
    cursor: START_CURSOR,
  }
}

/** Adds the action 1 ms after the time `at`, and extends a run that would end too soon after the action. */
export function withActionAfter(
  document: ScenarioDocument,
  action: Omit<Action, 'atMs'>,
  at: number,
): ScenarioDocument {
  const atMs = Math.floor(at) + 1
  const edited = withAction(document, { ...action, atMs } as Action)
  const { untilMs } = document
  return typeof untilMs === 'number' ? { ...edited, untilMs: Math.max(untilMs, atMs + AFTER_ACTION_MS) } : edited
}

/** How a document is opened. */
export interface OpenDocumentOptions {
  /** Name of its branch. */
  readonly name: string
  /** Id of the built-in scenario that it came from. */
  readonly base: string | null
  /** Initial cursor; absent: the start. */
  readonly at?: Cursor
}

/** Closes all branches, and starts simulating `current`. By default it is the only branch of a new workspace. */
export function replaceBranches(writer: SessionWriter, current: Branch, state: Partial<Session>): void {
  for (const id of writer.session.branchIds) writer.close(id)
  const branch = { ...current, epoch: writer.nextEpoch() }
  writer.set({
    ...PAUSED_AND_DESELECTED,
    branchIds: [branch.id],
    workspace: randomWorkspaceId(),
    isImported: false,
    branchSteps: [],
    drafts: {},
    ...state,
    branches: { ...state.branches, [branch.id]: branch },
    current: branch.id,
    opening: true,
  })
  writer.sendToWorker(branch)
}

/** Closes all branches and opens a document. An invalid document changes nothing; its issues are returned. */
export function openDocument(writer: SessionWriter, document: ScenarioDocument, options: OpenDocumentOptions) {
  const { name, base, at: cursor = START_CURSOR } = options
  const before = writer.session.view
  // Reset the diagram's app or instance filter (`follow`) and its expanded rows (`open`): they refer to the old run.
  const view = { ...before, follow: before.follow?.kind === 'all' ? before.follow : null, open: [] }
  return ifValid(document, (parsed) =>
    replaceBranches(writer, createBranch('b0', name, parsed), { view, cursor, base }),
  )
}

/**
 * Replaces the document, in place or in a new branch. The branch `inPlaceId` is edited in place even if later records
 * were already viewed: an open editor passes the branch that it has created. Returns the validation issues.
 */
export function edit(writer: SessionWriter, document: ScenarioDocument, name: BranchName, inPlaceId?: string | null) {
  const { id, seen } = currentBranch(writer.session)
  return applyEdit(writer, document, name, id === inPlaceId || seen <= writer.session.cursor.ordinal)
}

/**
 * Replaces the document by one that differs from `atMs` on, which may be before the cursor. The branch is edited in
 * place if the user has seen no record from that time on; else a new branch is created.
 */
export function editFrom(writer: SessionWriter, document: ScenarioDocument, atMs: number, name: BranchName) {
  const { trace, seen } = currentBranch(writer.session)
  return applyEdit(writer, document, name, seen < recordsBefore(trace, atMs))
}

function applyEdit(writer: SessionWriter, document: ScenarioDocument, name: BranchName, isInPlace: boolean) {
  const branch = currentBranch(writer.session)
  if (!isInPlace) return ifValid(document, (parsed) => forkAtCursor(writer, branch, parsed, name))
  return replaceDocument(writer, { ...branch, undo: [...branch.undo, branch.document], redo: [] }, document)
}

/** Number of records before a time: an edit at that time leaves them valid. */
function recordsBefore(trace: TraceStore, ms: number): number {
  return trace.ordinalAt(ms - 1) + 1
}

/** Number of records before `ms` that an edited run can reuse. Excludes a final `halted`, which an edit may move. */
function sharedRecords(trace: TraceStore, ms: number): number {
  const count = recordsBefore(trace, ms)
  return ms < Infinity && count > 0 && trace.typeOf(count - 1) === 'halted' ? count - 1 : count
}

function replaceDocument(writer: SessionWriter, branch: Branch, document: ScenarioDocument): readonly ParseIssue[] {
  return ifValid(document, (parsed) => {
    const sameUntilMs = identicalUntilMs(branch.document, document)
    // The new run is unknown after this time, so playing waits for it.
    const simulatedUntilMs = Math.min(branch.simulatedUntilMs, Math.max(0, sameUntilMs - 1))
    const changed = { ...branch, ...parsed, epoch: writer.nextEpoch(), halted: null, simulatedUntilMs }
    writer.setBranch(branch.id, changed)
    writer.sendToWorker(changed, { resumeFrom: branch.id, validRecords: sharedRecords(branch.trace, sameUntilMs) })
  })
}

/** Random id for a workspace: unique across browser tabs. */
export function randomWorkspaceId(): string {
  return [...crypto.getRandomValues(new Uint32Array(3))].map((part) => part.toString(36)).join('')
}

export function unusedBranchId(writer: SessionWriter): string {
  const { branches } = writer.session
  let n = Object.keys(branches).length
  while (branches[`b${n}`]) n += 1
  return `b${n}`
}

/** Copies the current branch at the cursor into a new branch. */
export function branchHere(writer: SessionWriter, name: BranchName): void {
  const branch = currentBranch(writer.session)
  forkAtCursor(writer, branch, { document: branch.document, scenario: branch.scenario }, name)
}

function forkAtCursor(writer: SessionWriter, parent: Branch, parsed: Parsed, name: BranchName): void {
  const { cursor } = writer.session
  const sameUntilMs = identicalUntilMs(parent.document, parsed.document)
  const sharedCount = sharedRecords(parent.trace, sameUntilMs)
  // An edit of the past copies the outdated records too: they stay on the screen until the worker replaces them.
  const changesPast = sharedCount <= cursor.ordinal
  const branch: Branch = {
    ...createBranch(unusedBranchId(writer), name, parsed),
    trace: parent.trace.fork(changesPast ? parent.trace.count : sharedCount),
    forkedAtMs: Math.min(Math.floor(cursor.at), sameUntilMs),
    seen: cursor.ordinal,
    // Records after the fork belong to the parent's future.
    markers: parent.markers.filter(({ ordinal }) => ordinal <= cursor.ordinal),
    cursor,
  }
  switchToNewChild(writer, branch, { selection: null }, sharedCount)
}

/** Adds a child of the current branch and shows it. Its first `validRecords` records are known to equal the parent's. */
export function switchToNewChild(
  writer: SessionWriter,
  child: Branch,
  state: Partial<Session>,
  validRecords = 0,
): void {
  const { cursor, branchIds, branches, current } = writer.session
  const branch = { ...child, parent: current, epoch: writer.nextEpoch() }
  writer.set({
    ...state,
    branches: { ...branches, [current]: { ...currentBranch(writer.session), cursor }, [branch.id]: branch },
    branchIds: [...branchIds, branch.id],
    current: branch.id,
    cursor: branch.cursor,
  })
  writer.sendToWorker(branch, { resumeFrom: current, validRecords })
  writer.notify({ key: 'notice.branched', params: { name: branch.name }, tone: 'info' })
}

/**
 * Adds a branch that is simulated only once the user opens it. Returns its id, or null for an invalid document. With a
 * name it is a child of the current branch. Without one it has no parent, and so is shown as the main branch.
 */
export function addBranch(writer: SessionWriter, document: ScenarioDocument, name: string | null): string | null {
  const parsed = parseScenario(document)
  if (!parsed.ok) return null
  const { session } = writer
  const id = unusedBranchId(writer)
  const fresh = createBranch(id, name ?? '', { document, scenario: parsed.value })
  const branch = { ...fresh, parent: name === null ? null : session.current }
  writer.set({ branches: { ...session.branches, [id]: branch }, branchIds: [...session.branchIds, id] })
  return id
}

/** Undoes or redoes the last edit of the current branch. */
export function undoOrRedoEdit(writer: SessionWriter, from: 'undo' | 'redo'): void {
  const branch = currentBranch(writer.session)
  const document = branch[from].at(-1)
  if (!document) return
  const other = from === 'undo' ? 'redo' : 'undo'
  const moved = { ...branch, [from]: branch[from].slice(0, -1), [other]: [...branch[other], branch.document] }
  replaceDocument(writer, moved, document)
}

/** Undoes or redoes edits of any branch until its document satisfies `matches`; returns false if no document does. */
export function undoOrRedoTo(writer: SessionWriter, matches: (document: ScenarioDocument) => boolean): boolean {
  const { session } = writer
  for (const id of [session.current, ...session.branchIds]) {
    const branch = session.branches[id] as Branch
    for (const direction of ['undo', 'redo'] as const) {
      const n = branch[direction].findLastIndex(matches)
      if (n < 0) continue
      switchBranch(writer, id)
      for (let step = branch[direction].length; step > n; step -= 1) undoOrRedoEdit(writer, direction)
      return true
    }
  }
  return false
}

/** Imported data may be private, so this mark keeps it out of the URL. Call it synchronously with the edit or opening. */
export function markImported(writer: SessionWriter): void {
  if (writer.session.isImported !== true) writer.set({ isImported: true })
}

/** Replaces the document by the newer one of a live cluster; the change cannot be undone. */
export function applyLiveDocument(writer: SessionWriter, document: ScenarioDocument): void {
  markImported(writer)
  replaceDocument(writer, currentBranch(writer.session), document)
}

/** Extends a run that ended at its `untilMs`. */
export function extendEndedRun(writer: SessionWriter): void {
  const branch = currentBranch(writer.session)
  replaceDocument(writer, branch, { ...branch.document, untilMs: branch.simulatedUntilMs + LOOK_AHEAD_MS })
}

export function switchBranch(writer: SessionWriter, id: string): void {
  const { session } = writer
  const target = session.branches[id]
  if (!target || id === session.current) return
  const previous = currentBranch(session)
  writer.set({
    branches: { ...session.branches, [previous.id]: { ...previous, cursor: session.cursor } },
    current: id,
    cursor: target.cursor,
    ...PAUSED_AND_DESELECTED,
  })
  if (target.epoch > 0) return writer.lookAhead.update()
  const sent = { ...target, epoch: writer.nextEpoch() }
  writer.setBranch(id, sent)
  writer.sendToWorker(sent, { resumeFrom: previous.id })
}

/**
 * Edits of the scenario document. The current branch is edited in place if the user has not seen records after the
 * cursor; else the edit creates a branch named after the action, and the original stays unchanged. A branch is one
 * variant of the scenario with its own trace; `seen` is the index of the last record viewed in it. Each document sent
 * to the worker gets a new `epoch` (0: not sent yet).
 */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs, withAction } from '#model/scenario/edit.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Action, ParseIssue, Scenario } from '#model/scenario/types.ts'
import { TraceStore } from '#model/trace/store.ts'
import { type BranchName, branchNameFields } from './branchName.ts'
import { LOOK_AHEAD_MS, START_CURSOR, type SessionWriter } from './sessionWriter.ts'
import { currentBranch, type Branch, type Cursor, type Marker } from './session.ts'

/** If an action lies after `untilMs`, the run is extended to this long after the action. */
const AFTER_ACT_MS = 30_000

interface Parsed {
  readonly document: ScenarioDocument
  readonly scenario: Scenario
}

export function createBranch(id: string, name: BranchName, parsed: Parsed, trace: TraceStore, epoch: number): Branch {
  return {
    id,
    ...branchNameFields(name),
    parent: null,
    forkedAtMs: null,
    ...parsed,
    undo: [],
    redo: [],
    epoch,
    trace,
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
  const acted = withAction(document, { ...action, atMs } as Action)
  const { untilMs } = document
  return typeof untilMs === 'number' ? { ...acted, untilMs: Math.max(untilMs, atMs + AFTER_ACT_MS) } : acted
}

/** How a document is opened. */
export interface OpenDocumentOptions {
  /** Name of its branch. */
  readonly name: string
  /** Id of the built-in scenario that it came from. */
  readonly base: string | null
  /** Initial cursor; absent: the start. */
  readonly at?: Cursor
  readonly markers?: readonly Marker[]
}

/** Closes all branches and opens a document. An invalid document changes nothing; its issues are returned. */
export function openDocument(
  writer: SessionWriter,
  document: ScenarioDocument,
  opening: OpenDocumentOptions,
): readonly ParseIssue[] {
  const parsed = parseScenario(document)
  if (!parsed.ok) return parsed.error
  for (const id of writer.session.branchIds) writer.close(id)
  const at = opening.at ?? START_CURSOR
  const next = { document, scenario: parsed.value }
  const fresh = createBranch('b0', opening.name, next, new TraceStore(), writer.nextEpoch())
  const branch = { ...fresh, markers: opening.markers ?? [] }
  const { view } = writer.session
  writer.set({
    // Instances and ordinals mean nothing in another run.
    view: { ...view, follow: view.follow?.kind === 'all' ? view.follow : null, open: [] },
    branches: { b0: branch },
    branchIds: ['b0'],
    current: 'b0',
    cursor: at,
    base: opening.base,
    workspace: randomWorkspaceId(),
    isImported: false,
    branchSteps: [],
    drafts: {},
    playing: false,
    playUntil: null,
    selection: null,
    opening: true,
  })
  writer.sendToWorker(branch, null)
  return []
}

/**
 * Replaces the document, in place or in a new branch. `own`: branch created by this editing session; it is edited in
 * place even if later records were already viewed. An invalid document changes nothing; its issues are returned.
 */
export function edit(
  writer: SessionWriter,
  document: ScenarioDocument,
  name: BranchName,
  own: string | null = null,
): readonly ParseIssue[] {
  const parsed = parseScenario(document)
  if (!parsed.ok) return parsed.error
  const branch = currentBranch(writer.session)
  const next = { document, scenario: parsed.value }
  if (branch.id === own || branch.seen <= writer.session.cursor.ordinal) replaceDocument(writer, branch, next, true)
  else makeBranch(writer, branch, next, name)
  return []
}

/**
 * Replaces the document by one that differs from `atMs` on, which may be before the cursor. The branch is edited in
 * place if the user has seen no record from that time on; else a new branch is created.
 */
export function editFrom(
  writer: SessionWriter,
  document: ScenarioDocument,
  atMs: number,
  name: BranchName,
): readonly ParseIssue[] {
  const parsed = parseScenario(document)
  if (!parsed.ok) return parsed.error
  const branch = currentBranch(writer.session)
  const next = { document, scenario: parsed.value }
  if (branch.seen < recordsBefore(branch.trace, atMs)) replaceDocument(writer, branch, next, true)
  else makeBranch(writer, branch, next, name)
  return []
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

function replaceDocument(writer: SessionWriter, branch: Branch, parsed: Parsed, undoable: boolean): void {
  const sameUntilMs = identicalUntilMs(branch.document, parsed.document)
  const changed: Branch = {
    ...branch,
    ...parsed,
    undo: undoable ? [...branch.undo, branch.document] : branch.undo,
    redo: undoable ? [] : branch.redo,
    epoch: writer.nextEpoch(),
    halted: null,
    // The new run is unknown after this time, so playing waits for it.
    simulatedUntilMs: Math.min(branch.simulatedUntilMs, Math.max(0, sameUntilMs - 1)),
  }
  writer.setBranch(branch.id, changed)
  writer.sendToWorker(changed, branch.id, sharedRecords(branch.trace, sameUntilMs))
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
  makeBranch(writer, branch, { document: branch.document, scenario: branch.scenario }, name)
}

function makeBranch(writer: SessionWriter, parent: Branch, parsed: Parsed, name: BranchName): void {
  const { cursor, branchIds: order, branches } = writer.session
  const id = unusedBranchId(writer)
  const sameUntilMs = identicalUntilMs(parent.document, parsed.document)
  const sharedCount = sharedRecords(parent.trace, sameUntilMs)
  // Outdated records before the cursor stay on the screen until the worker replaces them.
  const copy = parent.trace.fork(sharedCount > cursor.ordinal ? sharedCount : parent.trace.count)
  const branch: Branch = {
    ...createBranch(id, name, parsed, copy, writer.nextEpoch()),
    parent: parent.id,
    forkedAtMs: Math.min(Math.floor(cursor.at), sameUntilMs),
    seen: cursor.ordinal,
    // Records after the fork belong to the parent's future.
    markers: parent.markers.filter(({ ordinal }) => ordinal <= cursor.ordinal),
    cursor,
  }
  writer.set({
    branches: { ...branches, [parent.id]: { ...parent, cursor }, [id]: branch },
    branchIds: [...order, id],
    current: id,
    selection: null,
  })
  writer.sendToWorker(branch, parent.id, sharedCount)
  writer.notify({ key: 'notice.branched', params: { name: branchNameFields(name).name }, tone: 'info' })
}

/**
 * Adds a branch in the background; it is simulated once the user opens it. Returns its id, or null if the document is
 * invalid.
 */
export function addBranch(writer: SessionWriter, document: ScenarioDocument, name: string | null): string | null {
  const parsed = parseScenario(document)
  if (!parsed.ok) return null
  const { session } = writer
  const id = unusedBranchId(writer)
  const fresh = createBranch(id, name ?? '', { document, scenario: parsed.value }, new TraceStore(), 0)
  const branch = { ...fresh, parent: name === null ? null : session.current }
  writer.set({ branches: { ...session.branches, [id]: branch }, branchIds: [...session.branchIds, id] })
  return id
}

/** Undoes or redoes the last edit of the current branch. */
export function undoOrRedo(writer: SessionWriter, from: 'undo' | 'redo'): void {
  const branch = currentBranch(writer.session)
  const document = branch[from].at(-1)
  if (!document) return
  const parsed = parseScenario(document)
  if (!parsed.ok) return
  const other = from === 'undo' ? 'redo' : 'undo'
  const moved = { ...branch, [from]: branch[from].slice(0, -1), [other]: [...branch[other], branch.document] }
  replaceDocument(writer, moved, { document, scenario: parsed.value }, false)
}

/** Undoes or redoes edits of any branch until its document satisfies `fits`; returns false if no document does. */
export function undoOrRedoTo(writer: SessionWriter, fits: (document: ScenarioDocument) => boolean): boolean {
  const { session } = writer
  for (const id of [session.current, ...session.branchIds]) {
    const branch = session.branches[id] as Branch
    for (const way of ['undo', 'redo'] as const) {
      const n = branch[way].findLastIndex(fits)
      if (n < 0) continue
      switchBranch(writer, id)
      for (let step = branch[way].length; step > n; step -= 1) undoOrRedo(writer, way)
      return true
    }
  }
  return false
}

/** Keeps the open workspace out of the address from now on. Call it in the same task as the edit or the opening. */
export function markImported(writer: SessionWriter): void {
  if (writer.session.isImported !== true) writer.set({ isImported: true })
}

/** Replaces the document by the newer one of a live cluster; the change cannot be undone. */
export function applyLiveDocument(writer: SessionWriter, document: ScenarioDocument): void {
  const parsed = parseScenario(document)
  markImported(writer)
  if (parsed.ok) replaceDocument(writer, currentBranch(writer.session), { document, scenario: parsed.value }, false)
}

/** Extends a run that ended at its `untilMs`. */
export function extendEndedRun(writer: SessionWriter): void {
  const branch = currentBranch(writer.session)
  const document = { ...branch.document, untilMs: branch.simulatedUntilMs + LOOK_AHEAD_MS }
  const parsed = parseScenario(document)
  if (parsed.ok) replaceDocument(writer, branch, { document, scenario: parsed.value }, false)
}

export function switchBranch(writer: SessionWriter, id: string): void {
  const { session } = writer
  const target = session.branches[id]
  if (!target || id === session.current) return
  const left = currentBranch(session)
  writer.set({
    branches: { ...session.branches, [left.id]: { ...left, cursor: session.cursor } },
    current: id,
    cursor: target.cursor,
    playing: false,
    playUntil: null,
    selection: null,
  })
  if (target.epoch > 0) return writer.lookAhead()
  const sent = { ...target, epoch: writer.nextEpoch() }
  writer.setBranch(id, sent)
  writer.sendToWorker(sent, left.id)
}

export function removeBranch(writer: SessionWriter, id: string): void {
  const { branchIds: order, current } = writer.session
  if (order.length < 2) return
  if (current === id) switchBranch(writer, order.find((other) => other !== id) as string)
  const { [id]: _closed, ...branches } = writer.session.branches
  writer.set({ branches, branchIds: order.filter((other) => other !== id) })
  writer.close(id)
}

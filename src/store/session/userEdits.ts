/**
 * Applies the user's edits of the scenario without destroying a run that they have watched. A branch is one variant of
 * the scenario with its own trace; its `seen` is the index of the furthest record viewed. For example, a user watches
 * up to 30 s and crashes an agent: the branch is edited in place. If they first go back to 10 s, we fork a new branch.
 */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs, withAction } from '#model/scenario/edit.ts'
import type { Action } from '#model/scenario/types.ts'
import type { BranchName } from './branchName.ts'
import { createBranch, ifValid, replaceDocument, sharedRecords, switchToNewChild, unusedBranchId } from './branches.ts'
import { currentBranch, type Branch } from './session.ts'
import type { SessionWriter } from './sessionWriter.ts'

/** If an action lies after `untilMs`, the run is extended to this long after the action. */
const AFTER_ACTION_MS = 30_000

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

/**
 * Replaces the document, in place or in a new branch. The branch `inPlaceId` is edited in place even if later records
 * were already viewed: an open editor passes the branch that it has created. Returns the validation issues.
 */
export function edit(writer: SessionWriter, document: ScenarioDocument, name: BranchName, inPlaceId?: string | null) {
  const { id, seen } = currentBranch(writer.session)
  const hasSeenFuture = seen > writer.session.cursor.ordinal
  return hasSeenFuture && id !== inPlaceId ? editInNewBranch(writer, document, name) : editInPlace(writer, document)
}

/**
 * Replaces the document by one that differs from `atMs` on, which may be before the cursor. The branch is edited in
 * place if the user has seen no record from that time on; else a new branch is created.
 */
export function editFrom(writer: SessionWriter, document: ScenarioDocument, atMs: number, name: BranchName) {
  const { trace, seen } = currentBranch(writer.session)
  return seen > trace.ordinalAt(atMs - 1) ? editInNewBranch(writer, document, name) : editInPlace(writer, document)
}

function editInNewBranch(writer: SessionWriter, document: ScenarioDocument, name: BranchName) {
  return ifValid(document, (parsed) => forkAtCursor(writer, parsed, name))
}

function editInPlace(writer: SessionWriter, document: ScenarioDocument) {
  const branch = currentBranch(writer.session)
  return replaceDocument(writer, { ...branch, undo: [...branch.undo, branch.document], redo: [] }, document)
}

/** Copies the current branch at the cursor into a new branch. */
export function branchHere(writer: SessionWriter, name: BranchName): void {
  const { document, scenario } = currentBranch(writer.session)
  forkAtCursor(writer, { document, scenario }, name)
}

function forkAtCursor(writer: SessionWriter, parsed: Pick<Branch, 'document' | 'scenario'>, name: BranchName): void {
  const parent = currentBranch(writer.session)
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

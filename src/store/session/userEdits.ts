/**
 * Applies the user's edits of the scenario without destroying a run that they have watched. For example, a user watches
 * up to 30 s and crashes an agent: we edit the scenario in place. If they first go back to 10 s, the edit would replace
 * what they saw after that, so we put it in a new branch. So we do with every edit of a live cluster, whose document
 * belongs to the server.
 *
 * A branch is one variant of the scenario with its trace, the list of records that a web worker simulates. An ordinal
 * is an index in the trace. `branch.seen` is the highest ordinal viewed. `refusal.ts` says what an edit returns.
 * The cursor is the playback position. A branch's `document` is its JSON, and `scenario` is the parsed form of that.
 */
import { forkWithIndexes } from '#facts/trace/perTrace.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs, withAction } from '#model/scenario/edit.ts'
import type { Action } from '#model/scenario/types.ts'
import { isLive } from '../live/live.ts'
import type { BranchName } from './branchName.ts'
import {
  applyNewEdit,
  createBranch,
  ifValid,
  countUnchangedRecords,
  setReturnPoint,
  switchToNewChild,
  unusedBranchId,
} from './branches.ts'
import type { LeaveOutLater } from './laterActions.ts'
import { acceptOrReport, type OnRefused } from './refusal.ts'
import { hasSeenFuture } from './seen.ts'
import { currentBranch, type Branch, type Session } from './session.ts'
import type { SessionWriter } from './sessionWriter.ts'

/** A run lasts at least this long after a new action, so that its consequences can be seen. */
const AFTER_ACTION_MS = 30_000

/** The reader's page keeps the shared run as it is, to return to it and to show it beside an experiment. */
const isOnSharedBranch = ({ arrival, current }: Session): boolean =>
  arrival?.isReading === true && arrival.branch === current

/** Adds the action 1 ms after the time `at`, and extends a run that would end too soon after the action. */
export function withActionAfter(
  document: ScenarioDocument,
  action: Omit<Action, 'atMs'>,
  at: number,
  delayMs = 0,
): ScenarioDocument {
  return withActionAndAftermath(document, { ...action, atMs: Math.floor(at) + 1 } as Action, delayMs + AFTER_ACTION_MS)
}

/** Adds an action, and extends a run that would end less than `aftermathMs` after it. */
export function withActionAndAftermath(document: ScenarioDocument, action: Action, aftermathMs: number) {
  const edited = withAction(document, action)
  const { untilMs } = document
  return typeof untilMs === 'number' ? { ...edited, untilMs: Math.max(untilMs, action.atMs + aftermathMs) } : edited
}

/**
 * Applies an edit that is made at the cursor. An editor that stays open for several edits passes the branch that its
 * first edit created as `inPlaceId`, so that its later edits do not each create a branch.
 */
export function edit(writer: SessionWriter, document: ScenarioDocument, name: BranchName, inPlaceId?: string | null) {
  const { session } = writer
  const createsBranch =
    isLive(session) || ((hasSeenFuture(session) || isOnSharedBranch(session)) && session.current !== inPlaceId)
  return createsBranch ? editInNewBranch(writer, document, name) : editInPlace(writer, document)
}

function hasSeenRecordsFrom(session: Session, atMs: number): boolean {
  const { trace, seen } = currentBranch(session)
  return seen > trace.ordinalAt(atMs - 1)
}

/** Applies an edit that takes effect at `atMs`, wherever the cursor is. */
export function editFrom(writer: SessionWriter, document: ScenarioDocument, atMs: number, name: BranchName) {
  const { session } = writer
  const createsBranch = isLive(session) || isOnSharedBranch(session) || hasSeenRecordsFrom(session, atMs)
  return createsBranch ? editInNewBranch(writer, document, name) : editInPlace(writer, document)
}

export interface ActionOptions {
  /** When the action takes effect; by default at the cursor. */
  readonly fromMs?: number
  readonly onRefused?: OnRefused | undefined
}

/** Applies a document that has gained an action of the user. */
export function applyAction(
  writer: SessionWriter,
  leaveOutLater: LeaveOutLater,
  edited: ScenarioDocument,
  name: BranchName,
  { fromMs, onRefused }: ActionOptions = {},
): boolean {
  const { session } = writer
  const changesSeenRecords = fromMs === undefined ? hasSeenFuture(session) : hasSeenRecordsFrom(session, fromMs)
  if (!changesSeenRecords && !isLive(session) && !isOnSharedBranch(session)) {
    const isApplied = editInPlace(writer, edited, onRefused)
    if (isApplied) setReturnPoint(writer, session.cursor)
    return isApplied
  }
  const { document, leftOut } = leaveOutLater(session, edited)
  const issues = ifValid(document, (parsed) => forkAtCursor(writer, { ...parsed, leftOut }, name))
  return acceptOrReport(writer, issues, onRefused)
}

export function editInNewBranch(
  writer: SessionWriter,
  document: ScenarioDocument,
  name: BranchName,
  onRefused?: OnRefused,
): boolean {
  const issues = ifValid(document, (parsed) => forkAtCursor(writer, parsed, name))
  return acceptOrReport(writer, issues, onRefused)
}

function editInPlace(writer: SessionWriter, document: ScenarioDocument, onRefused?: OnRefused): boolean {
  const branch = currentBranch(writer.session)
  return acceptOrReport(writer, applyNewEdit(writer, [...branch.undo, branch.document], document), onRefused)
}

/** Copies the current branch at the cursor into a new branch. */
export function branchHere(writer: SessionWriter, name: BranchName): void {
  const { document, scenario } = currentBranch(writer.session)
  forkAtCursor(writer, { document, scenario }, name)
}

function forkAtCursor(
  writer: SessionWriter,
  parsed: Pick<Branch, 'document' | 'scenario' | 'leftOut'>,
  name: BranchName,
): void {
  const parent = currentBranch(writer.session)
  const at = Math.min(writer.session.cursor.at, parsed.document.untilMs ?? Infinity)
  const cursor = at < writer.session.cursor.at ? { at, ordinal: parent.trace.ordinalAt(at) } : writer.session.cursor
  const sameUntilMs = identicalUntilMs(parent.document, parsed.document)
  const unchangedRecordCount = countUnchangedRecords(parent.trace, sameUntilMs)
  // If the edit changes records up to the cursor, the unchanged ones alone would leave nothing to show there. The new
  // branch then starts with the parent's whole trace, until the worker has simulated the new records.
  const changesPast = unchangedRecordCount <= cursor.ordinal
  const branch: Branch = {
    ...createBranch(unusedBranchId(writer), name, parsed),
    trace: changesPast ? parent.trace.fork(parent.trace.count) : forkWithIndexes(parent.trace, unchangedRecordCount),
    forkedAtMs: Math.min(Math.floor(cursor.at), sameUntilMs),
    seen: cursor.ordinal,
    markers: parent.markers.filter(({ ordinal }) => ordinal <= cursor.ordinal),
    cursor,
  }
  switchToNewChild(writer, branch, /* session changes */ { selection: null }, unchangedRecordCount)
}

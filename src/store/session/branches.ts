/**
 * Creates, changes and switches branches, and keeps the simulation worker in step. A branch is one variant of the
 * scenario with its own trace. Each document sent to the worker gets a new `epoch` (0: not sent yet), by
 * which outdated results are dropped. With `resumeFrom`, the worker reuses another run instead of starting from 0 ms.
 */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import { TraceStore } from '#model/trace/store.ts'
import { type BranchName, branchNameFields } from './branchName.ts'
import { LOOK_AHEAD_MS } from './lookAhead.ts'
import { START_CURSOR, type SessionWriter } from './sessionWriter.ts'
import { currentBranch, type Branch, type Cursor, type Session } from './session.ts'

type ParsedDocument = Pick<Branch, 'document' | 'scenario'>

/** Calls `apply` if the document is valid. Returns its validation issues, so an empty list means success. */
export function ifValid(document: ScenarioDocument, apply: (parsed: ParsedDocument) => void): readonly ParseIssue[] {
  const parsed = parseScenario(document)
  if (parsed.ok) apply({ document, scenario: parsed.value })
  return parsed.ok ? [] : parsed.error
}

/** Playback and the selection do not carry over to another run. */
export const PAUSED_AND_DESELECTED = { playing: false, playUntil: null, selection: null } as const

export function createBranch(id: string, name: BranchName, parsed: ParsedDocument): Branch {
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
    seen: -1, // No record has been viewed yet.
    markers: [],
    cursor: START_CURSOR,
  }
}

export interface OpenDocumentOptions {
  /** Name of its branch. */
  readonly name: string
  /** Id of the built-in scenario that it came from. */
  readonly base: string | null
  /** Initial cursor; absent: the start. */
  readonly at?: Cursor
}

/** Closes all branches, and starts simulating `current`. By default it is the only branch of a new workspace. */
export function replaceBranches(writer: SessionWriter, current: Branch, overrides: Partial<Session>): void {
  for (const id of writer.session.branchIds) writer.close(id)
  const branch = { ...current, epoch: writer.nextEpoch() }
  writer.set({
    ...PAUSED_AND_DESELECTED,
    branchIds: [branch.id],
    workspace: randomWorkspaceId(),
    isImported: false,
    branchSteps: [],
    drafts: {},
    ...overrides,
    branches: { ...overrides.branches, [branch.id]: branch },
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

/** Number of records that an edit at `ms` (Infinity: no edit) keeps. An edit may move the end marker, so that goes. */
export function countUnchangedRecords(trace: TraceStore, ms: number): number {
  const count = trace.ordinalAt(ms - 1) + 1
  const includesEndMarker = count > 0 && trace.typeOf(count - 1) === 'halted'
  return includesEndMarker && ms < Infinity ? count - 1 : count
}

/** Gives a branch an edited document, and has the worker simulate it again from the first difference. */
export function replaceDocument(writer: SessionWriter, branch: Branch, document: ScenarioDocument) {
  return ifValid(document, (parsed) => {
    const sameUntilMs = identicalUntilMs(branch.document, document)
    // The new run is unknown after this time, so playing waits for it.
    const simulatedUntilMs = Math.min(branch.simulatedUntilMs, Math.max(0, sameUntilMs - 1))
    const changed = { ...branch, ...parsed, epoch: writer.nextEpoch(), halted: null, simulatedUntilMs }
    writer.setBranch(branch.id, changed)
    writer.sendToWorker(changed, {
      resumeFrom: branch.id,
      validRecords: countUnchangedRecords(branch.trace, sameUntilMs),
    })
  })
}

/** A workspace is the stored set of a scenario's branches. Its id is random, to be unique across browser tabs. */
export function randomWorkspaceId(): string {
  return [...crypto.getRandomValues(new Uint32Array(3))].map((part) => part.toString(36)).join('')
}

export function unusedBranchId(writer: SessionWriter): string {
  const { branches } = writer.session
  let n = Object.keys(branches).length
  while (branches[`b${n}`]) n += 1
  return `b${n}`
}

/** Adds a child of the current branch and shows it. Its first `validRecords` records are known to equal the parent's. */
export function switchToNewChild(
  writer: SessionWriter,
  child: Branch,
  overrides: Partial<Session>,
  validRecords = 0,
): void {
  const { cursor, branchIds, branches, current } = writer.session
  const branch = { ...child, parent: current, epoch: writer.nextEpoch() }
  writer.set({
    ...overrides,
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

/** Undoes or redoes the last edit of the current branch, by moving a document between its two stacks. */
export function undoOrRedoEdit(writer: SessionWriter, from: 'undo' | 'redo'): void {
  const branch = currentBranch(writer.session)
  const document = branch[from].at(-1)
  if (!document) return
  const to = from === 'undo' ? 'redo' : 'undo'
  const moved = { ...branch, [from]: branch[from].slice(0, -1), [to]: [...branch[to], branch.document] }
  replaceDocument(writer, moved, document)
}

/** Undoes or redoes edits of any branch until its document satisfies `matches`; returns false if no document does. */
export function undoOrRedoTo(writer: SessionWriter, matches: (document: ScenarioDocument) => boolean): boolean {
  const { session } = writer
  for (const id of [session.current, ...session.branchIds]) {
    const branch = session.branches[id] as Branch
    for (const direction of ['undo', 'redo'] as const) {
      const index = branch[direction].findLastIndex(matches)
      if (index < 0) continue
      switchBranch(writer, id)
      for (let step = branch[direction].length; step > index; step -= 1) undoOrRedoEdit(writer, direction)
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
  const isKnownToWorker = target.epoch > 0
  if (isKnownToWorker) return writer.lookAhead.update()
  const sent = { ...target, epoch: writer.nextEpoch() }
  writer.setBranch(id, sent)
  writer.sendToWorker(sent, { resumeFrom: previous.id })
}

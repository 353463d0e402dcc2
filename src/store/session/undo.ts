/**
 * Undo and redo. Each branch (a variant of the scenario) has its own stack of documents. If an edit created the branch,
 * undoing that edit closes it. Closing or reopening a branch leaves a `BranchStep`, which reverses that change:
 *
 *     the user closes B   leaves { to: 'undo', does: 'reopen' }, read as "to undo this, reopen B"
 *     undo reopens B      leaves { to: 'redo', does: 'close' }
 *     undo closes B       leaves { to: 'redo', does: 'reopen' }
 */
import { TraceStore } from '#model/trace/store.ts'
import { unusedBranchId, switchBranch, undoOrRedoEdit } from './branches.ts'
import { type Branch, type BranchStep, currentBranch, type Session } from './session.ts'
import type { SessionWriter } from './sessionWriter.ts'

type Direction = 'undo' | 'redo'

/** Limit of closed branches that can be brought back, in each direction. */
const MAX_STEPS = 10

export function canUndoOrRedo(session: Session, direction: Direction): boolean {
  const hasEdit = currentBranch(session)[direction].length > 0
  return hasEdit || nextBranchStep(session, direction) !== undefined || (direction === 'undo' && hasOpenParent(session))
}

/** Undoes or redoes the last edit, the closing of a branch, or the action that made the current one. */
export function undoOrRedoOneStep(writer: SessionWriter, direction: Direction): void {
  const { session } = writer
  const step = nextBranchStep(session, direction)
  if (step) {
    writer.set({ branchSteps: (session.branchSteps ?? []).filter((other) => other !== step) })
    if (step.does === 'reopen') reopen(writer, step)
    else closeBranch(writer, step.branch.id, /* reopenedBy */ 'undo')
  } else if (currentBranch(session)[direction].length > 0) undoOrRedoEdit(writer, direction)
  else if (direction === 'undo' && hasOpenParent(session)) closeBranch(writer, session.current, /* reopenedBy */ 'redo')
}

function pushBranchStep(writer: SessionWriter, direction: Direction, step: Omit<BranchStep, 'edits' | 'to'>): void {
  const { branchIds, branches, branchSteps = [] } = writer.session
  const undoDepths = Object.fromEntries(branchIds.map((id) => [id, branches[id]?.undo.length ?? 0]))
  const sameDirection = branchSteps.filter(({ to }) => to === direction)
  const otherDirection = branchSteps.filter(({ to }) => to !== direction)
  sameDirection.push({ ...step, to: direction, edits: undoDepths })
  writer.set({ branchSteps: [...otherDirection, ...sameDirection.slice(-MAX_STEPS)] })
}

/** Closes a branch, unless it is the only one. */
export function closeBranch(writer: SessionWriter, id: string, reopenedBy: Direction): void {
  const { branchIds, branches, current, cursor } = writer.session
  const branch = branches[id]
  if (!branch || branchIds.length < 2) return
  if (id === current && branch.parent !== null) switchBranch(writer, branch.parent)
  // A branch without an open parent gives way to the first other one.
  const otherIds = branchIds.filter((other) => other !== id)
  if (id === writer.session.current) switchBranch(writer, otherIds[0] as string)
  const { [id]: _closed, ...others } = writer.session.branches
  writer.set({ branches: others, branchIds: otherIds })
  writer.close(id)
  // The trace is dropped and simulated again if the branch comes back.
  const withoutRun = { epoch: 0, trace: new TraceStore(), simulatedUntilMs: 0, halted: null }
  const closed = { ...branch, ...withoutRun, cursor: id === current ? cursor : branch.cursor }
  pushBranchStep(writer, reopenedBy, { does: 'reopen', branch: closed, index: branchIds.indexOf(id) })
  writer.notify({ key: `notice.closed.${reopenedBy}`, params: { name: branch.name }, tone: 'info' })
}

function reopen(writer: SessionWriter, step: BranchStep): void {
  const { branches, branchIds } = writer.session
  const id = branches[step.branch.id] ? unusedBranchId(writer) : step.branch.id
  const branch: Branch = { ...step.branch, id }
  writer.set({ branches: { ...branches, [id]: branch }, branchIds: branchIds.toSpliced(step.index, 0, id) })
  switchBranch(writer, id)
  // A branch that redo brought back needs no step: undo closes it like any new branch.
  if (step.to === 'undo') pushBranchStep(writer, 'redo', { does: 'close', branch, index: step.index })
}

/**
 * Whether a step is next, rather than an edit of the current branch. `step.edits` has the length of each undo stack at
 * that step. Edit A (length 1), close B, edit A (length 2): undo reopens B only once A's length is back at 1.
 */
function isStepDue(step: BranchStep, { id, undo, redo }: Branch): boolean {
  const depthAtStep = step.edits[id]
  const redoesCreation = step.to === 'redo' && step.does === 'reopen'
  if (redoesCreation && redo.length === 0) return true // No edit competes with the step.
  if (depthAtStep === undefined) return false // The current branch is newer than the step.
  if (step.to === 'undo') return undo.length <= depthAtStep // All later edits are undone.
  if (redoesCreation) return undo.length >= depthAtStep // All earlier edits are redone.
  // Redo closes a reopened branch again only while that branch is shown and unchanged.
  return step.branch.id === id && undo.length === depthAtStep
}

function nextBranchStep(session: Session, direction: Direction): BranchStep | undefined {
  const newest = session.branchSteps?.findLast(({ to }) => to === direction)
  return newest && isStepDue(newest, currentBranch(session)) ? newest : undefined
}

function hasOpenParent(session: Session): boolean {
  const { parent, id } = currentBranch(session)
  // Ids of closed branches are reused, so only an older branch can be the real parent.
  const parentIndex = parent === null ? -1 : session.branchIds.indexOf(parent)
  return parentIndex >= 0 && parentIndex < session.branchIds.indexOf(id)
}

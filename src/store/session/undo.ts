/**
 * Undo and redo. Each branch (a variant of the scenario) has its own stack of documents. If an edit created the branch,
 * undoing that edit closes it. Closing a branch can be undone too: a `BranchStep` keeps the closed branch.
 *
 *     crash an agent (creates branch B), scale an app, undo, undo (closes B), redo (reopens B)
 */
import { TraceStore } from '#model/trace/store.ts'
import { unusedBranchId, removeBranch, switchBranch, undoOrRedo } from './edits.ts'
import { type Branch, type BranchStep, currentBranch, type Session } from './session.ts'
import type { SessionWriter } from './sessionWriter.ts'

type Direction = 'undo' | 'redo'

/** Limit of closed branches that can be brought back, in each direction. */
const MAX_STEPS = 10

function pushBranchStep(writer: SessionWriter, to: Direction, step: Omit<BranchStep, 'edits' | 'to'>): void {
  const { branchIds, branches, branchSteps = [] } = writer.session
  const edits = Object.fromEntries(branchIds.map((id) => [id, branches[id]?.undo.length ?? 0]))
  const sameDirection = [...branchSteps.filter((one) => one.to === to), { ...step, to, edits }].slice(-MAX_STEPS)
  writer.set({ branchSteps: [...branchSteps.filter((one) => one.to !== to), ...sameDirection] })
}

/** Closes a branch; `to` is the direction that opens it again. */
function close(writer: SessionWriter, id: string, to: Direction): void {
  const { branchIds, branches, current, cursor } = writer.session
  const branch = branches[id]
  if (!branch || branchIds.length < 2) return
  if (id === current && branch.parent !== null) switchBranch(writer, branch.parent)
  removeBranch(writer, id)
  // The trace is dropped and simulated again if the branch comes back.
  const dormant = { epoch: 0, trace: new TraceStore(), simulatedUntilMs: 0, halted: null }
  const closed = { ...branch, ...dormant, cursor: id === current ? cursor : branch.cursor }
  pushBranchStep(writer, to, { does: 'reopen', branch: closed, index: branchIds.indexOf(id) })
  writer.notify({ key: `notice.closed.${to}`, params: { name: branch.name }, tone: 'info' })
}

export function closeBranch(writer: SessionWriter, id: string): void {
  close(writer, id, 'undo')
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

/** The newest step of a direction, unless an edit of the current branch comes first. */
function nextBranchStep(session: Session, to: Direction): BranchStep | undefined {
  const { id, undo, redo } = currentBranch(session)
  const step = session.branchSteps?.findLast((one) => one.to === to)
  if (!step) return undefined
  // The length of this branch's undo stack when the step was recorded places the step among the branch's edits.
  const editsAtStep = step.edits[id]
  if (to === 'undo') return editsAtStep !== undefined && undo.length <= editsAtStep ? step : undefined
  if (step.does === 'close') return step.branch.id === id && undo.length === editsAtStep ? step : undefined
  return redo.length === 0 || undo.length >= (editsAtStep ?? Infinity) ? step : undefined
}

function hasParent(session: Session): boolean {
  const { parent, id } = currentBranch(session)
  // The id of a closed parent may have gone to a later branch.
  const parentIndex = parent === null ? -1 : session.branchIds.indexOf(parent)
  return parentIndex >= 0 && parentIndex < session.branchIds.indexOf(id)
}

export function canUndoOrRedo(session: Session, to: Direction): boolean {
  const isEdited = currentBranch(session)[to].length > 0
  return isEdited || nextBranchStep(session, to) !== undefined || (to === 'undo' && hasParent(session))
}

/** Undoes or redoes the last edit, the closing of a branch, or the action that made the current one. */
export function undoOrRedoOneStep(writer: SessionWriter, to: Direction): void {
  const { session } = writer
  const step = nextBranchStep(session, to)
  if (step) {
    writer.set({ branchSteps: (session.branchSteps ?? []).filter((one) => one !== step) })
    if (step.does === 'reopen') reopen(writer, step)
    else close(writer, step.branch.id, 'undo')
  } else if (currentBranch(session)[to].length > 0) undoOrRedo(writer, to)
  else if (to === 'undo' && hasParent(session)) close(writer, session.current, 'redo')
}

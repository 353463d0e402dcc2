/**
 * The Undo and Redo commands. A branch is a variant of the scenario, and there are two kinds of history:
 * - Each branch has its own `undo` and `redo` stacks for the edits of its document.
 * - `session.branchSteps` lists the closings and reopenings of whole branches that Undo or Redo can perform:
 *
 *     what happened                                   the step that reverses it
 *     the user closed a branch                        { to: 'undo', does: 'reopen' }, read "to undo, reopen it"
 *     Undo reopened that branch                       { to: 'redo', does: 'close' }
 *     Undo closed a branch to revert its creation     { to: 'redo', does: 'reopen' }
 *     the browser's Back left a branch for its parent { to: 'redo', does: 'show' }
 *
 * To merge the two histories, a step stores in `edits` how many edits each branch had when the step was made. Say the
 * user edits A, closes B (`edits: { A: 1 }`), and edits A again. A now has 2 edits, so the first Undo reverts an edit.
 * Then A is back at 1, so the step is due, and the second Undo reopens B.
 */
import { TraceStore } from '#model/trace/store.ts'
import { unusedBranchId, switchBranch, undoOrRedoEdit } from './branches.ts'
import { type Branch, type BranchStep, currentBranch, type Session } from './session.ts'
import type { SessionWriter } from './sessionWriter.ts'

type Direction = 'undo' | 'redo'

/** Limit of closed branches that can be brought back, in each direction. */
const MAX_STEPS = 10
/** A branch's `epoch` numbers the versions of its document that the simulation worker has received, from 1. */
const NOT_SENT_TO_WORKER = 0

export function canUndoOrRedo(session: Session, direction: Direction): boolean {
  if (nextBranchStep(session, direction) || hasEditOnStack(session, direction)) return true
  return direction === 'undo' && hasOpenParent(session)
}

export function undoOrRedoOneStep(writer: SessionWriter, direction: Direction): void {
  const { session } = writer
  const step = nextBranchStep(session, direction)
  if (step) performBranchStep(writer, step)
  else if (hasEditOnStack(session, direction)) undoOrRedoEdit(writer, direction)
  // When all edits of a child branch are undone, only its creation is left to undo.
  else if (direction === 'undo' && hasOpenParent(session)) closeBranch(writer, session.current, /* reopenedBy */ 'redo')
}

const hasEditOnStack = (session: Session, direction: Direction): boolean => currentBranch(session)[direction].length > 0

function performBranchStep(writer: SessionWriter, step: BranchStep): void {
  const { branchSteps = [] } = writer.session
  writer.set({ branchSteps: branchSteps.filter((other) => other !== step) })
  if (step.does === 'reopen') reopen(writer, step)
  else if (step.does === 'show') switchBranch(writer, step.branch.id)
  else closeBranch(writer, step.branch.id, /* reopenedBy */ 'undo')
}

/** Lets Redo return to a branch that the browser's Back has left open. */
export function addRedoToBranch(writer: SessionWriter, branch: Branch): void {
  const { branchIds, branchSteps = [] } = writer.session
  writer.set({ branchSteps: branchSteps.filter((step) => step.does !== 'show' || step.branch.id !== branch.id) })
  pushBranchStep(writer, 'redo', { does: 'show', branch, index: branchIds.indexOf(branch.id) })
}

function pushBranchStep(writer: SessionWriter, direction: Direction, step: Omit<BranchStep, 'edits' | 'to'>): void {
  const { branchIds, branches, branchSteps = [] } = writer.session
  const editCounts = Object.fromEntries(branchIds.map((id) => [id, branches[id]?.undo.length ?? 0]))
  const sameDirection = branchSteps.filter(({ to }) => to === direction)
  const otherDirection = branchSteps.filter(({ to }) => to !== direction)
  sameDirection.push({ ...step, to: direction, edits: editCounts })
  writer.set({ branchSteps: [...otherDirection, ...sameDirection.slice(-MAX_STEPS)] })
}

/** Closes a branch, unless it is the only one. */
export function closeBranch(writer: SessionWriter, id: string, reopenedBy: Direction): void {
  const { branchIds, branches, current: currentId, cursor } = writer.session
  const branch = branches[id]
  if (!branch || branchIds.length < 2) return
  const otherIds = branchIds.filter((other) => other !== id)
  const parentOrFirst = otherIds.find((other) => other === branch.parent) ?? (otherIds[0] as string)
  if (id === currentId) switchBranch(writer, parentOrFirst)
  const { [id]: _closed, ...others } = writer.session.branches
  const { comparedWith } = writer.session
  writer.set({ branches: others, branchIds: otherIds, comparedWith: comparedWith === id ? null : comparedWith })
  // The simulation worker and the page both drop the branch's run. It is simulated again if the branch is reopened.
  writer.closeInWorker(id)
  const withoutRun = {
    epoch: NOT_SENT_TO_WORKER,
    trace: new TraceStore({ isEditable: true }),
    simulatedUntilMs: 0,
    halted: null,
  }
  const closed = { ...branch, ...withoutRun, cursor: id === currentId ? cursor : branch.cursor }
  pushBranchStep(writer, reopenedBy, { does: 'reopen', branch: closed, index: branchIds.indexOf(id) })
  writer.notify({ key: `notice.closed.${reopenedBy}`, params: { name: branch.name }, tone: 'info' })
}

function reopen(writer: SessionWriter, step: BranchStep): void {
  const { branches, branchIds } = writer.session
  const isIdTaken = step.branch.id in branches
  const id = isIdTaken ? unusedBranchId(writer) : step.branch.id
  const branch: Branch = { ...step.branch, id }
  writer.set({ branches: { ...branches, [id]: branch }, branchIds: branchIds.toSpliced(step.index, 0, id) })
  switchBranch(writer, id)
  // A branch that redo brought back needs no step: undo closes it like any new branch.
  if (step.to === 'undo') pushBranchStep(writer, 'redo', { does: 'close', branch, index: step.index })
}

/** The newest branch step in this direction, unless an edit of the current branch comes first. */
function nextBranchStep(session: Session, direction: Direction): BranchStep | undefined {
  const isPossible = ({ does, branch }: BranchStep): boolean =>
    does !== 'show' || session.branches[branch.id]?.parent === session.current
  const step = session.branchSteps?.findLast((one) => one.to === direction && isPossible(one))
  return step && isDue(step, currentBranch(session)) ? step : undefined
}

/** Whether the step comes before the current branch's next edit. Has one rule for each row of the header's table. */
function isDue(step: BranchStep, current: Branch): boolean {
  const editsNow = current.undo.length
  const editsThen = step.edits[current.id]
  const existedThen = editsThen !== undefined
  // Undoing a closing: all later edits must be undone first, and so must the creation of a later branch.
  if (step.to === 'undo') return existedThen && editsNow <= editsThen
  // Redoing a closing: the branch must be on the screen, and have as many edits as when it was reopened.
  if (step.does === 'close') return step.branch.id === current.id && editsNow === editsThen
  // Reopening or showing a branch: all earlier edits must be redone first, as far as they still can be.
  const areEarlierEditsRedone = existedThen && editsNow >= editsThen
  return areEarlierEditsRedone || current.redo.length === 0
}

function hasOpenParent(session: Session): boolean {
  const { parent, id } = currentBranch(session)
  // Ids of closed branches are reused, so only an older branch can be the real parent.
  const parentIndex = parent === null ? -1 : session.branchIds.indexOf(parent)
  return parentIndex >= 0 && parentIndex < session.branchIds.indexOf(id)
}

/** Opens a stored workspace: a scenario with the user's variants (branches). Only the current branch is simulated. */
import { parseScenario } from '#model/scenario/parse.ts'
import type { SessionWriter } from '../session/sessionWriter.ts'
import { createBranch, replaceBranches } from '../session/branches.ts'
import { withMigratedNotes } from '../session/note.ts'
import type { Branch, BranchStep, Cursor } from '../session/session.ts'
import { impliedOpened, type SavedBranch, type Workspace } from './workspace.ts'

/** Empty if the document is invalid. `seen` is the index of the furthest trace record that the user has viewed. */
function restoreBranch({ pendingChange: change, ...saved }: SavedBranch): Branch[] {
  const { id, name, document, cursor, seen = cursor.ordinal } = saved
  const parsed = parseScenario(document)
  if (!parsed.ok) return []
  const target = change ? { ordinal: null, isFinal: false, change, from: { ordinal: cursor.ordinal, seen } } : null
  return [{ ...createBranch(id, name, { document, scenario: parsed.value }), ...saved, seen, target }]
}

/** Undo or Redo can bring closed branches back, and Redo returns to those that Back has left. */
function restoreSteps({ closed = [], left = [] }: Workspace, branches: readonly Branch[]): BranchStep[] {
  const reopening = closed.flatMap((step) =>
    restoreBranch(step.branch).map((branch): BranchStep => ({ ...step, does: 'reopen', branch })),
  )
  const showing = left.flatMap(({ id, edits }): BranchStep[] => {
    const branch = branches.find((one) => one.id === id)
    return branch ? [{ to: 'redo', does: 'show', branch, index: branches.indexOf(branch), edits }] : []
  })
  return [...reopening, ...showing]
}

/** Replaces the open workspace. `at`: cursor instead of the stored one. Returns false if no branch can be opened. */
export function restoreWorkspace(writer: SessionWriter, workspace: Workspace, at: Cursor | null = null): boolean {
  const { id, base, lessonKind, isImported = false, isReceived = false, title = null } = workspace
  const branches = workspace.branches.flatMap(restoreBranch)
  const current = branches.find((branch) => branch.id === workspace.current) ?? branches[0]
  if (!current) return false
  const cursor = at ?? current.cursor
  // A link or an example starts a new viewing, in which the rest of the run is still unseen.
  const shown = at ? { ...current, cursor, seen: -1, target: null } : current
  replaceBranches(writer, shown, {
    branches: Object.fromEntries(branches.map((branch) => [branch.id, branch])),
    branchIds: branches.map((branch) => branch.id),
    cursor,
    base,
    opened: workspace.opened ?? impliedOpened(workspace),
    workspace: id,
    isImported,
    isReceived,
    title,
    lessonKind,
    branchSteps: restoreSteps(workspace, branches),
    drafts: withMigratedNotes(workspace),
  })
  return true
}

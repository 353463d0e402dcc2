/** Opens a stored workspace as it was left. Only the current branch is simulated at once. */
import { parseScenario } from '#model/scenario/parse.ts'
import { TraceStore } from '#model/trace/store.ts'
import type { SessionWriter } from '../session/sessionWriter.ts'
import { createBranch } from '../session/edits.ts'
import type { Branch, Cursor } from '../session/session.ts'
import type { SavedBranch, Workspace } from './workspace.ts'

function restoreBranch(saved: SavedBranch): Branch[] {
  const { id, name, document, cursor, seen = cursor.ordinal } = saved
  const parsed = parseScenario(document)
  if (!parsed.ok) return []
  return [{ ...createBranch(id, name, { document, scenario: parsed.value }, new TraceStore(), 0), ...saved, seen }]
}

/** Replaces the open workspace. `at`: cursor instead of the stored one. Returns false if no branch can be opened. */
export function openWorkspace(writer: SessionWriter, workspace: Workspace, at: Cursor | null): boolean {
  const { id, base, drafts, isImported = false, closed = [] } = workspace
  const branches = workspace.branches.flatMap(restoreBranch)
  const current = branches.find((branch) => branch.id === workspace.current) ?? branches[0]
  if (!current) return false
  for (const one of writer.session.branchIds) writer.close(one)
  const cursor = at ?? current.cursor
  const seen = Math.max(current.seen, cursor.ordinal)
  const here: Branch = { ...current, cursor, seen, epoch: writer.nextEpoch() }
  writer.set({
    branches: { ...Object.fromEntries(branches.map((branch) => [branch.id, branch])), [here.id]: here },
    branchIds: branches.map((branch) => branch.id),
    current: here.id,
    cursor,
    base,
    workspace: id,
    isImported,
    branchSteps: closed.flatMap((step) =>
      restoreBranch(step.branch).map((branch) => ({ ...step, does: 'reopen', branch })),
    ),
    drafts,
    playing: false,
    playUntil: null,
    selection: null,
    opening: true,
  })
  writer.sendToWorker(here, null)
  return true
}

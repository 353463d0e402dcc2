/** Applies a decision from the exercise "Now you decide" on a new branch (a copy of the run), and switches back. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withAction } from '#model/scenario/edit.ts'
import type { Action } from '#model/scenario/types.ts'
import type { App } from '../app.ts'
import { findBranchByDocument, sameDocument } from '../links/opening.ts'
import type { BranchName } from '../session/branchName.ts'
import { switchBranch, undoOrRedoTo } from '../session/branches.ts'
import { currentBranch } from '../session/session.ts'

/** Minimum length of the run after the decision, ms. */
const AFTER_MS = 60_000

/** Returns false if the scenario refuses the action; a notice then shows the reason. */
export function branchWithDecision(app: App, action: Action, name: BranchName): boolean {
  const { document } = currentBranch(app.store.getState())
  const acted = withAction(document, action)
  const { untilMs } = document
  const longer = typeof untilMs === 'number' ? { ...acted, untilMs: Math.max(untilMs, action.atMs + AFTER_MS) } : acted
  const issues = app.intents.editFrom(longer, action.atMs, name)
  if (issues.length > 0) app.intents.notify({ key: 'notice.refused', params: {}, tone: 'error', details: issues })
  return issues.length === 0
}

/** Switches to a document in the open workspace, by its branch or by undo and redo; false if it has none. */
export function switchToDocument({ opener: { writer } }: App, document: ScenarioDocument): boolean {
  const known = findBranchByDocument(writer.session, document)
  if (known === null) return undoOrRedoTo(writer, (other) => sameDocument(other, document))
  switchBranch(writer, known)
  return true
}

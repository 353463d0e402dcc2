/** Applies a decision from the exercise "Now you decide" on a new branch (a copy of the run). */
import type { Action } from '#model/scenario/types.ts'
import type { App } from '../app.ts'
import type { BranchName } from './branchName.ts'
import { currentBranch } from './session.ts'
import { withActionAndAftermath } from './userEdits.ts'

/** Minimum length of the run after the decision, ms. */
const AFTER_MS = 60_000

/** Returns false if the scenario refuses the action; a notice then shows the reason. */
export function branchWithDecision(app: App, action: Action, name: BranchName): boolean {
  const { document } = currentBranch(app.store.getState())
  return app.intents.editFrom(withActionAndAftermath(document, action, AFTER_MS), action.atMs, name)
}

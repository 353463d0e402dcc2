/** Compares the current run with what would have happened without some of its actions. */
import { sameJson } from '#base/json.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '../app.ts'
import { findBranchByDocument } from '../links/opening.ts'
import { addBranch } from '../session/branches.ts'
import { currentBranch } from '../session/session.ts'
import { startComparison } from './comparing.ts'

/** Compares with a branch that lacks `actions`, matched by JSON equality. Creates it as `name` if there is none. */
export function compareWithout(app: App, actions: readonly Action[], name: string): void {
  const session = app.store.getState()
  const { document } = currentBranch(session)
  const remaining = (document.actions ?? []).filter((action) => !actions.some((other) => sameJson(action, other)))
  compareWithDocument(app, { ...document, actions: remaining }, name)
}

/** The id of the branch with an older version of the current one. It is created as `name` if there is none. */
export function olderBranchOf({ store, opener }: App, document: ScenarioDocument, name: string): string | null {
  const session = store.getState()
  const id = findBranchByDocument(session, document) ?? addBranch(opener.writer, document, name)
  if (id === null || id === session.current) return null
  if (store.getState().branches[id]?.parent === session.current) opener.writer.setBranch(id, { relation: 'older' })
  return id
}

/** Compares with an older version of the current branch. */
export function compareWithDocument(app: App, document: ScenarioDocument, name: string): void {
  const id = olderBranchOf(app, document, name)
  if (id !== null) startComparison(app, id)
}

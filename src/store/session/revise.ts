/**
 * Revises the past of the current branch, such as the size of an agent or an earlier action. Unlike an action at the
 * cursor, a revision never forks: the run is replayed in place, and the cursor keeps its time.
 */
import { sameJson } from '#base/json.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import { applyNewEdit } from './branches.ts'
import { currentBranch } from './session.ts'
import type { SessionWriter } from './sessionWriter.ts'

/** With `amends`, the revision joins the previous one's step of Undo. An invalid document changes nothing. */
export function revise(
  writer: SessionWriter,
  document: ScenarioDocument,
  { amends = false } = {},
): readonly ParseIssue[] {
  const branch = currentBranch(writer.session)
  const undo = amends ? branch.undo : [...branch.undo, branch.document]
  const isBackAtStart = sameJson(undo.at(-1), document)
  return applyNewEdit(writer, isBackAtStart ? undo.slice(0, -1) : undo, document)
}

/**
 * Revises the past of the current branch, such as the size of an agent or an earlier action. Unlike an action at the
 * cursor, a revision replays the run in place, and the cursor keeps its time. Only a live cluster's opens a branch.
 */
import { memberAt, sameJson } from '#base/json.ts'
import { changedValues } from '#views/compare/edits.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { isLive } from '../live/live.ts'
import { applyNewEdit, setReturnPoint } from './branches.ts'
import { type BranchName, branchNameFields } from './branchName.ts'
import { acceptOrReport, type OnRefused } from './refusal.ts'
import { type Branch, currentBranch, type Session } from './session.ts'
import type { SessionWriter } from './sessionWriter.ts'
import { editInNewBranch } from './userEdits.ts'

interface ReviseOptions {
  /** Whether the revision joins the previous one's step of Undo. */
  readonly amends?: boolean
  readonly onRefused?: OnRefused | undefined
}

export function revise(
  writer: SessionWriter,
  document: ScenarioDocument,
  { amends = false, onRefused }: ReviseOptions = {},
): boolean {
  if (isLive(writer.session)) return editInNewBranch(writer, document, editedName(writer.session), onRefused)
  const branch = currentBranch(writer.session)
  const undo = amends ? branch.undo : [...branch.undo, branch.document]
  const isBackAtStart = sameJson(undo.at(-1), document)
  const issues = applyNewEdit(writer, isBackAtStart ? undo.slice(0, -1) : undo, document)
  if (issues.length > 0) return acceptOrReport(writer, issues, onRefused)
  if (branch.relation === 'older' || outdatesName(writer.session, branch, document)) {
    setReturnPoint(writer, writer.session.cursor) // Undo brings the name back.
    writer.setBranch(branch.id, branchNameFields(editedName(writer.session)))
  }
  return true
}

function editedName({ words }: Session): BranchName {
  const key = 'editor.branch'
  return { text: words.t(key), lang: words.lang, from: { is: 'key', key, params: {} } }
}

/** Whether the revision overwrites a value that the branch is named after, such as "Missed pings: 1". */
function outdatesName({ branches }: Session, { parent, made, document }: Branch, revised: ScenarioDocument): boolean {
  const original = branches[parent ?? '']?.document
  if (!original || (made?.from.is !== 'text' && made?.from.is !== 'fix')) return false
  // A list of another length differs as a whole, which says nothing about its values.
  const ownValues = changedValues(original, document).filter(({ path }) => path.length > 1)
  return ownValues.some(({ path, right }) => !sameJson(right, memberAt(revised, path)))
}

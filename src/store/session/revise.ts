/**
 * Revises the past of the current branch, such as the size of an agent or an earlier action. Unlike an action at the
 * cursor, a revision replays the run in place, and the cursor keeps its time. Only a live cluster's opens a branch.
 */
import { sameJson } from '#base/json.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { isLive } from '../live/live.ts'
import { applyNewEdit } from './branches.ts'
import { acceptOrReport, type OnRefused } from './refusal.ts'
import { currentBranch } from './session.ts'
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
  if (isLive(writer.session)) {
    const { words } = writer.session
    const key = 'editor.branch'
    const name = { text: words.t(key), lang: words.lang, from: { is: 'key', key, params: {} } } as const
    return editInNewBranch(writer, document, name, onRefused)
  }
  const branch = currentBranch(writer.session)
  const undo = amends ? branch.undo : [...branch.undo, branch.document]
  const isBackAtStart = sameJson(undo.at(-1), document)
  const issues = applyNewEdit(writer, isBackAtStart ? undo.slice(0, -1) : undo, document)
  return acceptOrReport(writer, issues, onRefused)
}

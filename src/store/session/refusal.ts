/**
 * Editing or opening a scenario returns only whether it worked. If not, a notice gives the reasons, unless the caller
 * passes `onRefused` to show them itself.
 */
import type { ParseIssue } from '#model/scenario/types.ts'
import type { SessionWriter } from './sessionWriter.ts'

export type OnRefused = (issues: readonly ParseIssue[]) => void

/** Returns true if there are no issues. Otherwise reports them. */
export function acceptOrReport(writer: SessionWriter, issues: readonly ParseIssue[], onRefused?: OnRefused): boolean {
  if (issues.length === 0) return true
  if (onRefused) onRefused(issues)
  else writer.notify({ key: 'notice.refused', params: {}, tone: 'error', details: issues })
  return false
}

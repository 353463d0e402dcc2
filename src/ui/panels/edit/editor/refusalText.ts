/** Says why the form refuses a change. An action that stands in the way is named as in the timeline. */
import { translatedError } from '#content/locales/errorText.ts'
import type { Words } from '#content/locales/words.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import { actionLabel } from '../../../acting/actionLabel.ts'

const MAX_LISTED = 3

export function refusalText(words: Words, { actions }: ScenarioDocument, issues: readonly ParseIssue[]): string {
  const { t } = words.with('editing')
  const actionAt = ({ path }: ParseIssue) => actions?.[Number(/^\/actions\/(\d+)/.exec(path)?.[1])]
  const placeOf = (issue: ParseIssue): string => {
    const action = actionAt(issue)
    return action ? t('actionAt', { action: actionLabel(words, action), s: action.atMs / 1000 }) : issue.path
  }
  const reasons = issues.slice(0, MAX_LISTED).map((issue) => `${placeOf(issue)}: ${translatedError(words, issue)}`)
  if (issues.length > MAX_LISTED) reasons.push(t('more', { count: issues.length - MAX_LISTED }))
  const why = reasons.join('; ')
  return issues.some(actionAt) ? words.with('editor').t('blockedByAction', { why }) : t('error.refused', { why })
}

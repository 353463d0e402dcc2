/** Says why the form refuses a change. An action that stands in the way is named as in the timeline. */
import { translatedError } from '#content/locales/errorText.ts'
import type { Words } from '#content/locales/words.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import { actionLabel } from '../../../acting/actionLabel.ts'

const MAX_LISTED = 3
/** The errors of an action whose agent or framework is gone, or has become unsuitable. */
const LOST_TARGET: ReadonlySet<unknown> = new Set([
  'unknownAgent',
  'unknownFramework',
  'unknownComponent',
  'wrongFrameworkKind',
])

export function refusalText(words: Words, { actions = [] }: ScenarioDocument, issues: readonly ParseIssue[]): string {
  const { t } = words.with('editing')
  const shortened = (texts: readonly string[]): readonly string[] =>
    texts.length > MAX_LISTED ? [...texts.slice(0, MAX_LISTED), t('more', { count: texts.length - MAX_LISTED })] : texts
  const lostTargets = issues.filter(({ cause }) => LOST_TARGET.has(cause?.code))
  const actionPaths = new Set(lostTargets.map(({ path }) => path.split('/', 3).join('/')))
  const blocking = actions.filter((_, index) => actionPaths.has(`/actions/${index}`))
  // If the value itself is invalid, as an empty id is, deleting the actions would not help.
  const otherIssues = issues.filter((issue) => !lostTargets.includes(issue))
  if (blocking.length === 0 || otherIssues.length > 0) {
    const shown = otherIssues.length > 0 ? otherIssues : issues
    const reasons = shown.map((issue) => `${issue.path}: ${translatedError(words, issue)}`)
    return t('error.refused', { why: shortened(reasons).join('; ') })
  }
  const names = blocking.map((action) => t('actionAt', { action: actionLabel(words, action), s: action.atMs / 1000 }))
  return words.with('editor').t('blockedByAction', { list: words.list(shortened(names)), count: blocking.length })
}

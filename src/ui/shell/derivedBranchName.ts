/** Generates a branch's name again after a language switch, from the action or fix that created the branch. */
import type { Words } from '#content/locales/words.ts'
import type { BranchNameOrigin } from '#store/session/branchName.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import type { Branch } from '#store/session/session.ts'
import { hostsActionLabel } from '../acting/actionLabel.ts'
import {
  branchNameAfterStep,
  branchNameFromAction,
  featureSentence,
  formatBranchTemplate,
} from '../acting/branchName.ts'
import { fixBranchName } from '../panels/explain/why/displayText.ts'

/** Returns an empty text if a stored cause is damaged; the branch then keeps its name. */
export function derivedBranchName(words: Words, from: BranchNameOrigin, branch: Branch): string {
  try {
    return nameOf(words, from, branch)
  } catch {
    return ''
  }
}

function nameOf(words: Words, from: BranchNameOrigin, branch: Branch): string {
  switch (from.is) {
    case 'action': {
      const action = from.action as ActionDraft
      if (from.step) return branchNameAfterStep(words, action, from.step).text
      if (!from.hosts) return branchNameFromAction(words, action).text
      return hostsActionLabel(words, action, { scenario: branch.scenario, at: branch.forkedAtMs ?? 0 }, from.hosts)
    }
    case 'fix':
      return fixBranchName(words, from)
    case 'key':
      return words.maybe(from.key, from.params, '')
    case 'text':
      return formatBranchTemplate(words.with(from.feature), featureSentence(words, from.feature, from.key), from.parts)
    case 'sentence':
      return formatBranchTemplate(words, from[words.documentLang], from.parts)
  }
}

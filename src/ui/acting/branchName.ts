/** Builds names of branches (forks of a run). Each keeps its origin in `from`, so that it can be translated later. */
import type { Key, FeatureTexts, Sentence, Texts, Words } from '#content/locales/words.ts'
import type { Action } from '#model/scenario/types.ts'
import type { BranchName, BranchNameParam, SentenceOrigin } from '#store/session/branchName.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { actionLabel } from './actionLabel.ts'

export function branchNameFromAction(words: Words, action: ActionDraft): BranchName {
  const from = { is: 'action', action: action as Omit<Action, 'atMs'> } as const
  return { text: actionLabel(words, action), lang: words.lang, from }
}

/** Names a branch by a key of the shared translations. */
export function branchNameFromKey(words: Words, key: Key): BranchName {
  return { text: words.maybe(key, {}, /* fallback */ ''), lang: words.lang, from: { is: 'key', key, params: {} } }
}

/** Names a branch by a key of one feature's translations. `parts`: the values of its placeholders. */
export function branchNameFromFeatureText<D extends Texts>(
  words: Words,
  texts: FeatureTexts<D>,
  key: keyof D,
  parts: Readonly<Record<string, BranchNameParam>> = {},
): BranchName {
  const from: SentenceOrigin = { is: 'sentence', en: texts.en[key] as Sentence, zh: texts.zh[key], parts }
  return { text: formatBranchTemplate(words, from), lang: words.lang, from }
}

export function formatBranchTemplate(words: Words, from: SentenceOrigin): string {
  const parts = Object.entries(from.parts ?? {}).map(([name, part]) => [name, valueOf(words, part)] as const)
  return words.say(from[words.documentLang], Object.fromEntries(parts))
}

/** The value of a placeholder, which is given as a literal, as a key to translate or as a list. */
function valueOf(words: Words, part: BranchNameParam): string | number {
  if (typeof part !== 'object') return part
  return 'key' in part ? words.maybe(part.key, {}, part.key) : words.list(part)
}

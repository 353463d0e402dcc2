/** Builds branch names. Each records what it was derived from, so that it can be translated later. */
import type { Key, FeatureTexts, Sentence, Texts, Words } from '#content/locales/words.ts'
import type { Action } from '#model/scenario/types.ts'
import type { BranchName, Origin, Part } from '#store/session/branchName.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { actionLabel } from './actionLabel.ts'

type SentenceOrigin = Extract<Origin, { readonly is: 'sentence' }>

export function actionBranch(words: Words, action: ActionDraft): BranchName {
  return {
    text: actionLabel(words, action),
    lang: words.lang,
    from: { is: 'action', action: action as Omit<Action, 'atMs'> },
  }
}

/** Named by a sentence of the dictionary. */
export function keyBranch(words: Words, key: Key): BranchName {
  return { text: words.maybe(key, {}, ''), lang: words.lang, from: { is: 'key', key, params: {} } }
}

/** Named by a text that exists in all languages. */
export function textBranch(
  words: Words,
  text: { readonly en: Sentence; readonly zh: Sentence },
  parts: Readonly<Record<string, Part>> = {},
): BranchName {
  const from: SentenceOrigin = { is: 'sentence', en: text.en, zh: text.zh, parts }
  return { text: sentenceName(words, from), lang: words.lang, from }
}

/** Named by an entry of a feature's own texts. */
export function partBranch<D extends Texts>(
  words: Words,
  texts: FeatureTexts<D>,
  key: keyof D,
  parts: Readonly<Record<string, Part>> = {},
): BranchName {
  return textBranch(words, { en: texts.en[key] as Sentence, zh: texts.zh[key] }, parts)
}

export function sentenceName(words: Words, from: SentenceOrigin): string {
  const parts = Object.entries(from.parts ?? {}).map(([place, part]) => [place, valueOf(words, part)] as const)
  return words.say(from[words.documentLang], Object.fromEntries(parts))
}

function valueOf(words: Words, part: Part): string | number {
  if (typeof part !== 'object') return part
  return 'key' in part ? words.maybe(part.key, {}, part.key) : words.list(part)
}

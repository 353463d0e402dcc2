/** The texts of a comparison, which call each side by the name of its branch. */
import type { FeatureWords } from '#content/locales/words.ts'
import { type Both, forBothSides } from '#views/compare/chapters.ts'
import { editsBetween } from '#views/compare/edits.ts'
import { Phrases, roundedTime } from '#narration/text/phrases.ts'
import type { Action } from '#model/scenario/document.ts'
import type { Branch } from '#store/session/session.ts'
import { createContext, use, useMemo } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { firstActionGroup } from './sideNames.ts'

export type Runs = Both<Pick<Branch, 'document' | 'scenario'>>

export type CompareWords = FeatureWords<'compare'> & {
  /** For headings, and in quotation marks for sentences. */
  readonly names: Both<string>
  readonly quoted: Both<string>
  /** A duration, rounded as in a result. */
  readonly span: (ms: number) => string
}

/** A branch that a fix has made is named by a whole sentence. */
const shortened = (name: string): string =>
  name.replace(/^(.{30}).{3,}$/su, (_, start: string) => `${start.trimEnd()}…`)

export function compareWords(words: FeatureWords<'compare'>, branchNames: Both<string>): CompareWords {
  const short = forBothSides((side) => shortened(branchNames[side]))
  const names = short.left === short.right ? { left: `(1) ${short.left}`, right: `(2) ${short.right}` } : short
  const span = (ms: number): string => roundedTime(new Phrases(words), ms)
  return { ...words, names, span, quoted: forBothSides((side) => words.t('quoted', { name: names[side] })) }
}

/** The actions that only one side has, if its name says them all. The summary does not repeat them. */
export function actionsInNames(words: CompareWords, runs: Runs): Both<readonly Action[]> {
  const edits = editsBetween(runs.left.document, runs.right.document)
  return forBothSides((side) => {
    const group = firstActionGroup(words, runs[side].scenario, edits[side])
    const isNamed = group && [group.label, group.labelWithTime].includes(words.names[side])
    return isNamed && group.actions.length === edits[side].length ? group.actions : []
  })
}

export const BranchNames = createContext<Both<string>>({ left: '', right: '' })

export function useCompareWords(): CompareWords {
  const [words, names] = [useWords('compare'), use(BranchNames)]
  return useMemo(() => compareWords(words, names), [words, names])
}

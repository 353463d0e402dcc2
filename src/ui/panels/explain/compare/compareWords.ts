/** The texts of a comparison, which call each side by the name of its branch. */
import type { FeatureWords } from '#content/locales/words.ts'
import { type Both, forBothSides } from '#derive/compare/chapters.ts'
import { createContext, use, useMemo } from 'react'
import { useWords } from '../../../widgets/context.ts'

export type CompareWords = FeatureWords<'compare'> & {
  /** For headings, and in quotation marks for sentences. */
  readonly names: Both<string>
  readonly quoted: Both<string>
}

/** A branch that a fix has made is named by a whole sentence. */
const shortened = (name: string): string =>
  name.replace(/^(.{30}).{3,}$/su, (_, start: string) => `${start.trimEnd()}…`)

export function compareWords(words: FeatureWords<'compare'>, branchNames: Both<string>): CompareWords {
  const short = forBothSides((side) => shortened(branchNames[side]))
  const names = short.left === short.right ? { left: `(1) ${short.left}`, right: `(2) ${short.right}` } : short
  return { ...words, names, quoted: forBothSides((side) => words.t('quoted', { name: names[side] })) }
}

export const BranchNames = createContext<Both<string>>({ left: '', right: '' })

export function useCompareWords(): CompareWords {
  const [words, names] = [useWords('compare'), use(BranchNames)]
  return useMemo(() => compareWords(words, names), [words, names])
}

/** Texts of “Now you decide”, filled with amounts and names. */
import { DECIDE_TEXTS } from '#content/locales/features/decide.ts'
import type { Words } from '#content/locales/words.ts'
import type { CpusAndMemory } from '#derive/story/amount.ts'
import type { BranchName } from '#store/session/branchName.ts'
import { cpusAndMemoryText } from '#derive/text/amounts.ts'
import { branchNameFromFeatureText } from '../../../acting/branchName.ts'
import { useWords } from '../../../widgets/context.ts'

export type DecideWords = ReturnType<typeof useDecideWords>

/** Name of the branch that continues with the user's answer to an offer. */
export function answerBranchName(words: Words, launch: readonly string[]): BranchName {
  return launch.length > 0
    ? branchNameFromFeatureText(words, DECIDE_TEXTS, 'branch', { apps: launch })
    : branchNameFromFeatureText(words, DECIDE_TEXTS, 'branch.declined')
}

export function useDecideWords() {
  const words = useWords(DECIDE_TEXTS)
  return {
    ...words,
    /** `2 CPUs, 5 GB` */
    amount: ({ cpus, memMb }: CpusAndMemory): string => cpusAndMemoryText(words, cpus, memMb),
  }
}

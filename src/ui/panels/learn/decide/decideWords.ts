/** Texts of “Now you decide”, filled with amounts and names. */
import type { CpusAndMemory } from '#narration/launchSteps/amount.ts'
import { cpusAndMemoryText } from '#narration/text/amounts.ts'
import { useWords } from '../../../widgets/context.ts'

export type DecideWords = ReturnType<typeof useDecideWords>

export function useDecideWords() {
  const words = useWords('decide')
  return {
    ...words,
    /** `2 CPUs, 5 GB` */
    amount: ({ cpus, memMb }: CpusAndMemory): string => cpusAndMemoryText(words, cpus, memMb),
  }
}

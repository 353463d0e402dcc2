import { termText } from '#content/glossary/termText.ts'
import type { ReactNode } from 'react'
import { useWords } from '../widgets/context.ts'

/** A term of the glossary with its meaning. */
export function Definition({ id }: { readonly id: string }): ReactNode {
  const words = useWords()
  const { name, meaning } = termText(words, id)
  return `${name}${words.colon}${meaning}`
}

import { TERMS } from '#content/glossary/terms.ts'
import type { ReactNode } from 'react'
import { useWords } from '../widgets/context.ts'

/** A term of the glossary with its meaning. */
export function Definition({ id }: { readonly id: string }): ReactNode {
  const { lang, colon } = useWords()
  const term = TERMS.find((one) => one.id === id)
  return term && `${term[lang]}${colon}${term.meaning[lang]}`
}

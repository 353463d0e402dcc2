/** Terms of the glossary with their meanings. */
import type { Term } from '#content/glossary/terms.ts'
import { termText } from '#content/glossary/termText.ts'
import { LANGUAGES } from '#content/locales/languages.ts'
import type { ReactNode } from 'react'
import { useWords } from './context.ts'

interface TermListProps {
  readonly terms: readonly Term[]
  /** Whether each term is also given in a second language. */
  readonly isBilingual?: boolean
  readonly className?: string | undefined
}

export function TermList({ terms, isBilingual = false, className }: TermListProps): ReactNode {
  const words = useWords()
  const { lang, colon } = words
  const other = lang === 'en' ? 'zh' : 'en'
  return (
    <dl className={className}>
      {terms.map((term) => (
        <div key={term.id}>
          <dt>
            {termText(words, term.id).name}{' '}
            {isBilingual && term[other] !== termText(words, term.id).name ? (
              <span lang={LANGUAGES[other].tag}>{term[other]}</span>
            ) : null}
          </dt>
          <dd>
            {termText(words, term.id).meaning}
            {term.kubernetes ? <i>{` (Kubernetes${colon}${term.kubernetes})`}</i> : null}
          </dd>
        </div>
      ))}
    </dl>
  )
}

import { termPatterns } from '#content/glossary/termText.ts'
import { Fragment, type ReactNode } from 'react'
import { useWords } from '../widgets/context.ts'
import { Unbroken } from '../widgets/Unbroken.tsx'
import { Term } from './Term.tsx'

/** Renders a text in which the first use of each glossary term offers its definition. */
export function WithTerms({ text }: { readonly text: string }): ReactNode {
  const found = termPatterns(useWords())
    .flatMap(([id, pattern]) => {
      const match = pattern.exec(text)
      if (!match) return []
      const end = match.index + match[0].length
      // If the pattern has a group, the term is only that last part of the match.
      const start = end - (match[1] ?? match[0]).length
      const punctuation = /^[.,;:?)”，。；：、）]*/.exec(text.slice(end))?.[0] ?? ''
      // A part of a name such as /executor-test is no term.
      return /[/-]/.test(`${text[start - 1] ?? ''}${text[end] ?? ''}`)
        ? []
        : [{ id, start, end, next: end + punctuation.length }]
    })
    .sort((a, b) => a.start - b.start)
  return (
    <>
      {found.map(({ id, start, end, next }, k) => (
        <Fragment key={id}>
          <Unbroken text={text.slice(found[k - 1]?.next ?? 0, start)} />
          {/* A line could otherwise break between the term's button and its comma. */}
          <span style={{ whiteSpace: 'nowrap' }}>
            <Term id={id}>{text.slice(start, end)}</Term>
            {text.slice(end, next)}
          </span>
        </Fragment>
      ))}
      <Unbroken text={text.slice(found.at(-1)?.next ?? 0)} />
    </>
  )
}

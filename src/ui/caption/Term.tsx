/** Terms of the glossary that explain themselves on hover, focus or touch. */
import { termPatterns, TERMS } from '#content/glossary/terms.ts'
import { Fragment, type ReactNode, useId, useState } from 'react'
import { useWords } from '../widgets/context.ts'
import { Unbroken } from '../widgets/Unbroken.tsx'
import styles from './term.module.css'

/** Half of the definition's greatest width, with its margin to the window, px. */
const HALF_PX = 136

interface TermProps {
  readonly id: string
  readonly children: ReactNode
  /** Called on a click, besides showing the definition. */
  readonly onClick?: () => void
}

export function Term({ id, children, onClick }: TermProps): ReactNode {
  const { lang, colon } = useWords()
  const [box, setBox] = useState<DOMRect | null>(null)
  const tip = useId()
  const term = TERMS.find((one) => one.id === id)
  if (!term) return children
  const show = ({ currentTarget }: { readonly currentTarget: Element }): void =>
    setBox(currentTarget.getBoundingClientRect())
  const hide = (): void => setBox(null)
  const left = box ? Math.max(HALF_PX, Math.min(innerWidth - HALF_PX, box.left + box.width / 2)) : 0
  return (
    <>
      <button
        type="button"
        className={styles.term}
        aria-describedby={box ? tip : undefined}
        onPointerMove={(event) => (event.pointerType === 'mouse' && !box ? show(event) : undefined)}
        onFocus={(event) => (event.currentTarget.matches(':focus-visible') ? show(event) : undefined)}
        onClick={(event) => {
          show(event)
          onClick?.()
        }}
        onPointerLeave={(event) => (event.pointerType === 'mouse' ? hide() : undefined)}
        onBlur={hide}
        onKeyDown={(event) => (event.key === 'Escape' ? hide() : undefined)}
      >
        {children}
      </button>
      {box ? (
        <span id={tip} role="tooltip" className={styles.definition} style={{ left, top: box.bottom + 4 }}>
          {`${term[lang]}${colon}${term.meaning[lang]}`}
        </span>
      ) : null}
    </>
  )
}

/** A text in which the first use of each term explains itself. */
export function WithTerms({ text }: { readonly text: string }): ReactNode {
  const found = termPatterns(useWords().lang)
    .flatMap(([id, words]) => {
      const match = words.exec(text)
      if (!match) return []
      const end = match.index + match[0].length
      const start = end - (match[1] ?? match[0]).length
      // A part of a name such as /executor-test is no term.
      return /[/-]/.test(`${text[start - 1] ?? ''}${text[end] ?? ''}`) ? [] : [{ id, start, end }]
    })
    .sort((a, b) => a.start - b.start)
  return (
    <>
      {found.map(({ id, start, end }, k) => (
        <Fragment key={id}>
          <Unbroken text={text.slice(found[k - 1]?.end ?? 0, start)} />
          <Term id={id}>{text.slice(start, end)}</Term>
        </Fragment>
      ))}
      <Unbroken text={text.slice(found.at(-1)?.end ?? 0)} />
    </>
  )
}

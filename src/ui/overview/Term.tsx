/** Terms of the glossary that explain themselves on hover, focus or touch. */
import { TERMS } from '#content/glossary/terms.ts'
import { Fragment, type ReactNode, useId, useState } from 'react'
import { useWords } from '../widgets/context.ts'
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
  const { documentLang: lang, colon } = useWords()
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
        onPointerEnter={show}
        onFocus={show}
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

/** Terms that captions explain, with the words by which they appear in English and Chinese sentences. */
const MARKED: readonly (readonly [id: string, words: RegExp])[] = [
  ['allocation', /\ballocation (?:round|run)s?\b|分配周期/],
  ['share', /\bdominant share\b|主导份额/],
  ['offer', /\b(?:an|the|its|next|no|\d+) (offers?)\b|邀约/],
  ['framework', /\bframeworks?\b|框架/],
  ['scheduler', /\bschedulers?\b|调度器/],
  ['executor', /\bexecutors?\b|执行器/],
  ['backoff', /\bbackoff\b|退避/],
  ['quota', /\bquota\b|配额/],
  ['reservation', /\breservations?\b|预留/],
]

/** A text in which the first use of each term explains itself. */
export function WithTerms({ text }: { readonly text: string }): ReactNode {
  const found = MARKED.flatMap(([id, words]) => {
    const match = words.exec(text)
    if (!match) return []
    const end = match.index + match[0].length
    const start = end - (match[1] ?? match[0]).length
    // A part of a name such as /executor-test is no term.
    return /[/-]/.test(`${text[start - 1] ?? ''}${text[end] ?? ''}`) ? [] : [{ id, start, end }]
  }).sort((a, b) => a.start - b.start)
  return (
    <>
      {found.map(({ id, start, end }, k) => (
        <Fragment key={id}>
          {text.slice(found[k - 1]?.end ?? 0, start)}
          <Term id={id}>{text.slice(start, end)}</Term>
        </Fragment>
      ))}
      {text.slice(found.at(-1)?.end ?? 0)}
    </>
  )
}

/** A syntax error in a field of the form, with a translated message and a marker at its position. */
import { SWEEP_TEXTS } from '#content/locales/features/sweep.ts'
import type { SyntaxIssue } from '#model/sweep/grammar.ts'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import styles from './sweep.module.css'

/** Number of characters shown on each side of the error's position. */
const CONTEXT_CHARS = 24

export function FieldError({ text, issue }: { readonly text: string; readonly issue: SyntaxIssue }): ReactNode {
  const { t } = useWords(SWEEP_TEXTS)
  const { at, code, about } = issue
  const key = code === 'missing' && about === '' ? 'error.missingValue' : (`error.${code}` as const)
  const what = key === 'error.missingValue' ? t(key) : t(key, { about })
  const before = text.slice(Math.max(0, at - CONTEXT_CHARS), at)
  const rest = text.slice(at, at + CONTEXT_CHARS)
  return (
    <p className={styles.fieldError}>
      {t('place', { at: String(at + 1), what })}
      <code aria-hidden="true">
        {at > CONTEXT_CHARS ? '…' : ''}
        {before}
        <mark>{rest === '' ? ' ' : rest}</mark>
      </code>
    </p>
  )
}

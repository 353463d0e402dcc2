/**
 * A text field that applies its value on blur or Enter, as an incomplete id would make the scenario invalid. A refused
 * value stays in the field, together with the reason.
 */
import { type ReactNode, useEffect, useId, useRef, useState } from 'react'
import styles from './editor.module.css'

interface FieldProps {
  readonly label: string
  readonly value: string
  readonly wide?: boolean
  /** Whether the field has several lines in a monospaced font, for JSON. */
  readonly code?: boolean
  /** Whether only whole numbers or an empty value are allowed. */
  readonly whole?: boolean
  /** Applies the value; returns the reason if it is refused, else null. */
  readonly onChange: (value: string) => string | null
}

export function Field({ label, value, wide = false, code = false, whole = false, onChange }: FieldProps): ReactNode {
  const id = useId()
  const [typed, setTyped] = useState<string | null>(null)
  const [error, setError] = useState<string | null>(null)
  const shown = typed ?? value
  const isWhole = !whole || /^\d{0,15}$/.test(shown)
  const take = (): void => {
    if (typed === null || !isWhole) return
    const why = typed === value ? null : onChange(typed)
    setError(why)
    if (why === null) setTyped(null)
  }
  const last = useRef(take)
  useEffect(() => {
    last.current = take
  })
  // The value is also applied if the form closes while the field has the focus.
  useEffect(() => () => last.current(), [])
  const input = {
    value: shown,
    'aria-invalid': !isWhole || error !== null,
    'aria-describedby': error === null ? undefined : id,
    spellCheck: false,
    onChange: (event: { target: { value: string } }) => {
      setTyped(event.target.value)
      setError(null)
    },
    onBlur: take,
  }
  return (
    <div className={styles.field} data-wide={wide || code || undefined}>
      <label>
        {label}
        {code ? (
          <textarea rows={Math.min(8, shown.split('\n').length)} {...input} />
        ) : (
          <input
            inputMode={whole ? 'numeric' : undefined}
            onKeyDown={(event) => {
              if (event.key === 'Enter') take()
            }}
            {...input}
          />
        )}
      </label>
      {error === null ? null : (
        <p className={styles.fieldError} id={id} role="alert">
          {error}
        </p>
      )}
    </div>
  )
}

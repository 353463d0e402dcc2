/** A field that edits the run: a step applies at once, a typed value on Enter or on leaving the field. */
import { currentBranch } from '#store/session/session.ts'
import { isCatchingUpTo } from '#store/session/simulated.ts'
import { type ReactNode, useEffect, useEffectEvent, useId, useRef, useState } from 'react'
import { useApp } from '../widgets/context.ts'
import { Stepper } from '../widgets/Stepper.tsx'
import { useListener } from '../widgets/useListener.ts'
import styles from './editing.module.css'

interface EditFieldProps {
  readonly label: string
  readonly value: string
  readonly unit?: string | undefined
  readonly placeholder?: string
  /** `next` steps from the field's text, which may be typed and invalid. */
  readonly steps?: { readonly less: string; readonly more: string; readonly next: (text: string, by: 1 | -1) => string }
  /** Returns why the text is refused, or null. All steps of a field have the same `series`. */
  readonly apply: (text: string, series?: object) => string | null
}

interface Typed {
  readonly text: string
  /** The value that was shown before. If Undo brings another one, the typed text is obsolete. */
  readonly replaces: string
  readonly error?: string
}

export function EditField({ value, unit, steps, apply, ...field }: EditFieldProps): ReactNode {
  const { store, intents } = useApp()
  const isReplaying = (): boolean => isCatchingUpTo(currentBranch(store.getState()), store.getState().cursor.at)
  const errorId = useId()
  const input = useRef<HTMLInputElement>(null)
  const [typed, setTyped] = useState<Typed | null>(null)
  if (typed && typed.replaces !== value) setTyped(null)
  const { text = value, error } = typed ?? {}
  const commit = (next: string, series?: object): void => {
    const refusal = next === value ? null : apply(next, series)
    setTyped(refusal === null ? null : { text: next, replaces: value, error: refusal })
  }
  // The error would disappear with the field, so a notice repeats it.
  const reportRefusal = useEffectEvent(() => {
    if (error)
      intents.notify({ key: 'notice.edit.value', params: { label: field.label, text, why: error }, tone: 'warning' })
  })
  useEffect(() => () => reportRefusal(), [])
  // A click on a picture takes no focus, yet may close the field's card.
  useListener(document, 'pointerdown', ({ target }) => typed && !error && target !== input.current && commit(text))
  return (
    <>
      <Stepper
        {...field}
        {...(steps && { steps: { ...steps, onStep: (by: 1 | -1) => commit(steps.next(text, by), input) } })}
        ref={input}
        value={text}
        unit={/[a-z]/i.test(text) ? undefined : unit}
        enterKeyHint="done"
        aria-invalid={error !== undefined}
        aria-describedby={error && errorId}
        onChange={(next) => setTyped({ text: next, replaces: value })}
        onBlur={() => commit(text)}
        onKeyDown={(event) => {
          // Each step restarts the replay. A held key waits for it, or nothing would be drawn until its release.
          if (event.repeat && /^Arrow(?:Up|Down)$/.test(event.key) && isReplaying()) event.preventDefault()
          if (event.key === 'Enter') commit(text)
          if (event.key !== 'Escape' || !typed) return
          event.stopPropagation()
          setTyped(null)
        }}
      />
      {error ? (
        <p id={errorId} className={styles.error} role="alert">
          {error}
        </p>
      ) : null}
    </>
  )
}

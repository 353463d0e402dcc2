/** A labelled number between − and +, as two cells of a grid. The arrow keys step too. */
import { type ComponentProps, type ReactNode, useId } from 'react'
import styles from './stepper.module.css'

interface StepperProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  readonly label: string
  readonly onChange: (text: string) => void
  /** Accessible labels and handler of the − and + buttons. If omitted, the input is a plain text field. */
  readonly steps?: { readonly less: string; readonly more: string; readonly onStep: (by: 1 | -1) => void }
  readonly unit?: string | undefined
}

export function Stepper({ label, onChange, steps, unit, onKeyDown, ...input }: StepperProps): ReactNode {
  const id = useId()
  const button = (by: 1 | -1): ReactNode =>
    steps ? (
      <button
        type="button"
        data-not-exported
        tabIndex={-1}
        aria-label={by === 1 ? steps.more : steps.less}
        onClick={() => steps.onStep(by)}
      >
        {by === 1 ? '+' : '−'}
      </button>
    ) : null
  return (
    <>
      <label htmlFor={id}>{label}</label>
      <div className={styles.stepper}>
        {button(-1)}
        <input
          id={id}
          inputMode={steps ? 'decimal' : 'text'}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          {...input}
          onChange={(event) => onChange(event.target.value)}
          onKeyDown={(event) => {
            onKeyDown?.(event)
            if (!steps || event.defaultPrevented || (event.key !== 'ArrowUp' && event.key !== 'ArrowDown')) return
            event.preventDefault()
            steps.onStep(event.key === 'ArrowUp' ? 1 : -1)
          }}
        />
        {unit ? <span>{unit}</span> : null}
        {button(1)}
      </div>
    </>
  )
}

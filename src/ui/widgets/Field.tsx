/** The fields of all forms: a label, a control, and optionally a hint and errors, linked for screen readers. */
import { Field } from '@base-ui/react/field'
import { type ComponentProps, createElement, type InputHTMLAttributes, type ReactNode, useId, useState } from 'react'
import styles from './field.module.css'

/** Further attributes, such as `inputMode` or `onBlur`, go to the control. */
interface FieldProps<T> extends Omit<InputHTMLAttributes<HTMLInputElement>, 'value' | 'onChange' | 'size'> {
  readonly label: ReactNode
  /** The label is then only for screen readers. */
  readonly hidesLabel?: boolean | undefined
  readonly value: T
  readonly onChange?: (value: T) => void
  readonly hint?: string | undefined
  /** Why the value was refused. Screen readers announce it at once. */
  readonly error?: ReactNode
  /** Results of checks that run with every keystroke, and so are not announced. */
  readonly errors?: readonly string[] | undefined
  /** For a field whose error is shown elsewhere. */
  readonly isInvalid?: boolean | undefined
  /** Width in a `FieldRow`. In a grid, a wide field takes a whole row. */
  readonly size?: 'narrow' | 'wide' | undefined
}

function LabelledControl({ tag, className = '', ...field }: FieldProps<string> & { readonly tag: string }): ReactNode {
  const { label, hidesLabel, value, onChange, hint, error, errors = [], isInvalid, size, ...rest } = field
  const invalid = Boolean(isInvalid || error) || errors.length > 0
  return (
    <Field.Root className={`${styles.field} ${className}`} invalid={invalid} data-size={size}>
      <Field.Label className={hidesLabel ? 'unseen' : undefined}>{label}</Field.Label>
      <Field.Control render={createElement(tag, rest)} value={value} onValueChange={(next) => onChange?.(next)} />
      {hint ? <Field.Description render={<small />}>{hint}</Field.Description> : null}
      <Field.Error match={errors.length > 0} render={<ErrorList errors={errors} />} />
      <Field.Error match={Boolean(error)} className={styles.errors} role="alert">
        {error}
      </Field.Error>
    </Field.Root>
  )
}

interface TextFieldProps extends FieldProps<string> {
  /** Makes it a field of several lines. So does a value with a line break, which an `<input>` would remove. */
  readonly rows?: number | undefined
  readonly suggestions?: readonly string[]
}

const NO_TYPING_AIDS = { autoComplete: 'off', autoCapitalize: 'off', autoCorrect: 'off', spellCheck: false }

const MAX_VISIBLE_LINES = 6

/** The `rows` of a field that grows with its text. */
export const rowsFor = (text: string): number => Math.min(MAX_VISIBLE_LINES, text.split('\n').length)

export function TextField({ suggestions = [], rows: givenRows, ...field }: TextFieldProps): ReactNode {
  const id = useId()
  // It stays a textarea, because another element would lose the focus.
  const [hadLineBreak, setHadLineBreak] = useState(false)
  if (!hadLineBreak && /[\r\n]/.test(field.value)) setHadLineBreak(true)
  const rows = givenRows ?? (hadLineBreak ? rowsFor(field.value) : undefined)
  const list = suggestions.length > 0 ? id : undefined
  return (
    <>
      <LabelledControl tag={rows ? 'textarea' : 'input'} {...{ ...NO_TYPING_AIDS, list, rows }} {...field} />
      {list ? <datalist id={list}>{optionsOf(suggestions)}</datalist> : null}
    </>
  )
}

interface SelectFieldProps<T> extends FieldProps<T> {
  readonly options?: readonly T[]
  /** Without it, an option is shown as its value. */
  readonly nameOf?: (option: T) => string
}

/** `children`: groups of options, which follow `options`. */
export function SelectField<T extends string>(props: SelectFieldProps<T>): ReactNode {
  const { options = [], nameOf, onChange, children, ...field } = props
  const choose = (value: string): void => onChange?.(value as T) // -- a select has only the values of its options
  return (
    <LabelledControl tag="select" {...field} onChange={choose}>
      {optionsOf(options, nameOf)}
      {children}
    </LabelledControl>
  )
}

function optionsOf<T extends string>(values: readonly T[], nameOf: (value: T) => string = String): ReactNode {
  return values.map((value) => (
    <option key={value} value={value}>
      {nameOf(value)}
    </option>
  ))
}

/** Fields and buttons side by side, in as many lines as they need. */
export function FieldRow({ children }: { readonly children: ReactNode }): ReactNode {
  return <div className={styles.row}>{children}</div>
}

export function ErrorList({
  errors,
  ...list
}: { readonly errors: readonly ReactNode[] } & ComponentProps<'ul'>): ReactNode {
  if (errors.length === 0) return null
  return (
    <ul {...list} className={styles.errors}>
      {errors.map((error, index) => (
        <li key={index}>{error}</li>
      ))}
    </ul>
  )
}

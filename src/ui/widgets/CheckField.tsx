/** A checkbox with its label. The first screen has one, and must not load the library behind `Field.tsx` for it. */
import type { ComponentProps, ReactNode } from 'react'
import styles from './field.module.css'

interface CheckFieldProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  readonly label: string
  readonly onChange: (checked: boolean) => void
}

export function CheckField({ label, onChange, ...input }: CheckFieldProps): ReactNode {
  return (
    <label className={styles.check}>
      <input type="checkbox" {...input} onChange={(event) => onChange(event.target.checked)} />
      {label}
    </label>
  )
}

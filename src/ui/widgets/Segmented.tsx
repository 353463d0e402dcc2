/** A choice between a few visible options: radio buttons styled as a switch. */
import { useId, type ReactNode } from 'react'
import styles from './segmented.module.css'

export interface ChoiceProps<T extends string | number> {
  readonly label: string
  readonly value: T
  readonly options: readonly T[]
  readonly nameOf: (option: T) => string
  readonly onChange: (value: T) => void
}

export function Segmented<T extends string | number>(
  props: ChoiceProps<T> & { readonly tipOf?: (option: T) => string },
): ReactNode {
  const { label, value, options, nameOf, tipOf, onChange } = props
  const name = useId()
  return (
    <div role="radiogroup" aria-label={label} className={styles.segmented}>
      {options.map((option) => (
        <label key={option} className={styles.choice} data-tip={tipOf?.(option)}>
          <input
            type="radio"
            aria-describedby={tipOf && `${name}-${option}`}
            name={name}
            value={option}
            checked={option === value}
            onChange={() => onChange(option)}
          />
          {nameOf(option)}
        </label>
      ))}
      {tipOf
        ? options.map((option) => <span key={option} id={`${name}-${option}`} aria-label={tipOf(option)} hidden />)
        : null}
    </div>
  )
}

/** A framed list of things to do next, one button in each row. */
import type { ReactNode } from 'react'
import styles from './choiceList.module.css'
import { onSingleClick } from './doubleClick.ts'
import { Icon } from './Icon.tsx'
import { Unbroken } from './Unbroken.tsx'

export interface Choice {
  readonly label: string
  /** For screen readers, if it says more than the visible texts, which it must contain. */
  readonly name?: string
  /** What the choice achieved in a trial, and what it cost. */
  readonly effect?: string
  readonly price?: string | null
  readonly run?: (() => void) | undefined
}

interface ListProps {
  readonly choices: readonly Choice[]
}

function ChoiceButton(props: Choice): ReactNode {
  const { label, name, effect, price, run } = props
  const hasDescription = Boolean(effect || price)
  return (
    <button type="button" aria-label={name} onClick={run && onSingleClick(run)}>
      <span>
        <Unbroken text={label} />
        {hasDescription ? (
          <small>
            {' '}
            {effect} {price ? <strong>{price}</strong> : null}
          </small>
        ) : null}
      </span>
      <Icon name="right" />
    </button>
  )
}

export function ChoiceList({ choices }: ListProps): ReactNode {
  return (
    <ul className={styles.list}>
      {choices.map((choice) => (
        <li key={choice.name ?? choice.label} data-has-effect={choice.effect === undefined ? undefined : ''}>
          <ChoiceButton {...choice} />
        </li>
      ))}
    </ul>
  )
}

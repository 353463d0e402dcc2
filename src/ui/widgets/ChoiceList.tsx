/** A framed list of things to do next, one button in each row. */
import { type ReactNode, useId, useRef } from 'react'
import styles from './choiceList.module.css'
import { useRefocusOnRemoval } from './focus.ts'
import { Icon } from './Icon.tsx'
import { Unbroken } from './Unbroken.tsx'

export interface Choice {
  readonly label: string
  /** For screen readers, if it says more than the label. */
  readonly name?: string
  /** What the choice achieved in a trial, and what it cost. */
  readonly effect?: string
  readonly price?: string | null
  readonly run?: (() => void) | undefined
}

interface ListProps {
  readonly choices: readonly Choice[]
  /** A dialog restores the focus by itself when the focused choice is removed. */
  readonly isInDialog?: boolean | undefined
}

function ChoiceButton(props: Choice & Pick<ListProps, 'isInDialog'>): ReactNode {
  const { label, name = label, effect, price, run, isInDialog } = props
  const button = useRef<HTMLButtonElement>(null)
  useRefocusOnRemoval(button)
  const descriptionId = useId()
  const hasDescription = Boolean(effect ?? price)
  return (
    <button
      ref={isInDialog ? null : button}
      type="button"
      aria-label={name}
      aria-describedby={hasDescription ? descriptionId : undefined}
      // The second click of a double click may land on the list of the next result.
      onClick={({ detail: clickCount }) => (clickCount > 1 ? undefined : run?.())}
    >
      <span>
        <Unbroken text={label} />
        {hasDescription ? (
          <small id={descriptionId}>
            {effect} {price ? <strong>{price}</strong> : null}
          </small>
        ) : null}
      </span>
      <Icon name="right" />
    </button>
  )
}

export function ChoiceList({ choices, isInDialog }: ListProps): ReactNode {
  return (
    <ul className={styles.list}>
      {choices.map((choice) => (
        <li key={`${choice.label} ${choice.effect}`}>
          <ChoiceButton {...choice} isInDialog={isInDialog} />
        </li>
      ))}
    </ul>
  )
}
